/**
 * What an unmet goal says, one short sentence in each language. It names the symptom, never a field, a file or a value that the learner
 * has to find.
 */
import type { LessonLanguage } from '../lesson.ts';

export type LocalizedText = Readonly<Record<LessonLanguage, string>>;

export type Words = typeof english;

/** Writes a lesson's KIND/NAMESPACE/NAME as KIND/NAME, the form that kubectl accepts, followed by the namespace. */
function located(target: string, preposition: string): string {
  return target.replace(/^([^/]+)\/([^/]+)\/([^/]+)$/, `$1/$3 ${preposition} $2`);
}

const english = {
  nothing: '',
  podsReady: (ready: number, wanted: number) => `${ready} of ${wanted} pods ${ready === 1 ? 'is' : 'are'} Ready.`,
  spread: (nodes: number, wanted: number) => `They run on ${nodes} ${nodes === 1 ? 'node' : 'nodes'}, not ${wanted}.`,
  unowned: 'Pods that you create by hand do not count.',
  otherProgram: 'The Ready pods run a different image or command.',
  otherProbe: 'The Ready pods lack the required readiness probe.',
  nodesReady: (ready: number, wanted: number) => `${ready} of ${wanted} nodes ${ready === 1 ? 'is' : 'are'} Ready.`,
  absent: (target: string) => `There is no ${located(target, 'in')}.`,
  present: 'It is still there.',
  updated: (updated: string, wanted: string) => `${updated} of ${wanted} pods are of the new version.`,
  replicas: (seen: string, wanted: string) =>
    `${seen === '1' ? 'There is 1 pod' : `There are ${seen} pods`}, not ${wanted}.`,
  phase: (phase: string) => `It is ${phase}.`,
  waiting: (reason: string) => `Its status is ${reason}.`,
  stillRunning: (running: number) => `${running} ${running === 1 ? 'container still runs' : 'containers still run'}.`,
  containers: (running: number, wanted: number) => `${running} of ${wanted} containers run.`,
  logLacks: 'The log does not show it.',
  full: 'There is not enough free space.',
  noLeader: 'etcd has no leader.',
  members: (running: number, wanted: number) => `${running} of ${wanted} etcd members follow the leader.`,
  catchingUp: 'One etcd member still has to catch up.',
  leads: (machine: string) => `${machine} leads.`,
  unit: (unit: string, running: number, wanted: number) =>
    `${running} of ${wanted} members of ${unit} are together in one cluster.`,
  unitAlone: (unit: string, clusters: number) => `The members of ${unit} have formed ${clusters} clusters, not one.`,
  unitNoLeader: (unit: string) => `The members of ${unit} have no leader.`,
  keyMissing: 'The key does not exist.',
  keyPresent: 'The key is still there.',
  encrypted: (done: number, all: number) => `${done} of ${all} objects are stored that way.`,
  unreserved: (pods: number) => `Pods without a reservation of their own: ${pods}.`,
  otherValue: 'The key has another value.',
  noRelease: (name: string) => `Helm knows no release ${name}.`,
  unresolved: (name: string) => `The name ${name} does not resolve.`,
  refused: 'The connection is refused.',
  silent: 'Nobody answers.',
  failed: 'The request fails.',
  answered: (status: number) => `The answer is HTTP ${status}.`,
  otherPage: 'The answer is a different page.',
  share: (seen: number) => `${seen} % of the requests get that page.`,
  mayNot: 'It is forbidden.',
  may: 'It is still allowed.',
  serverSilent: 'The API server does not answer your laptop.',
  serverUnsure: 'The API server answers only now and then.',
  serverRefuses: 'The API server refuses changes.',
  gone: (target: string) => `${target} is gone. It has to stay.`,
  orphans: (pod: string) => `${pod} belongs to no controller any more: when it dies, nobody replaces it.`,
  tooMuch: (who: string, verb: string, what: string, where: string) =>
    `${who} may now ${verb} ${what} in ${where}. That is more than it needs.`,
};

const spanish: Words = {
  nothing: '',
  podsReady: (ready, wanted) => `${ready} de ${wanted} pods ${ready === 1 ? 'está' : 'están'} Ready.`,
  spread: (nodes, wanted) => `Están en ${nodes} ${nodes === 1 ? 'nodo' : 'nodos'}, no en ${wanted}.`,
  unowned: 'Los pods que creas a mano no cuentan.',
  otherProgram: 'Los pods Ready ejecutan otra imagen u otro comando.',
  otherProbe: 'A los pods Ready les falta la readiness probe requerida.',
  nodesReady: (ready, wanted) => `${ready} de ${wanted} nodos ${ready === 1 ? 'está' : 'están'} Ready.`,
  absent: (target) => `No existe ${located(target, 'en')}.`,
  present: 'Sigue ahí.',
  updated: (updated, wanted) => `${updated} de ${wanted} pods son de la versión nueva.`,
  replicas: (seen, wanted) => `Hay ${seen} ${seen === '1' ? 'pod' : 'pods'}, no ${wanted}.`,
  phase: (phase) => `Está en ${phase}.`,
  waiting: (reason) => `Su estado es ${reason}.`,
  stillRunning: (running) => `${running} ${running === 1 ? 'contenedor sigue' : 'contenedores siguen'} en marcha.`,
  containers: (running, wanted) => `${running} de ${wanted} contenedores están en marcha.`,
  logLacks: 'El log no lo muestra.',
  full: 'No hay suficiente espacio libre.',
  noLeader: 'etcd no tiene líder.',
  members: (running, wanted) => `${running} de ${wanted} miembros de etcd siguen al líder.`,
  catchingUp: 'Un miembro de etcd todavía tiene que ponerse al día.',
  leads: (machine) => `${machine} es el líder.`,
  unit: (unit, running, wanted) => `${running} de ${wanted} miembros de ${unit} están juntos en un clúster.`,
  unitAlone: (unit, clusters) => `Los miembros de ${unit} han formado ${clusters} clústeres, no uno.`,
  unitNoLeader: (unit) => `Los miembros de ${unit} no tienen leader.`,
  keyMissing: 'La clave no existe.',
  keyPresent: 'La clave sigue ahí.',
  encrypted: (done, all) => `${done} de ${all} objetos están guardados así.`,
  unreserved: (pods) => `Pods sin reserva propia: ${pods}.`,
  otherValue: 'La clave tiene otro valor.',
  noRelease: (name) => `Helm no conoce ningún release ${name}.`,
  unresolved: (name) => `El nombre ${name} no se resuelve.`,
  refused: 'La conexión se rechaza.',
  silent: 'No contesta nadie.',
  failed: 'La petición falla.',
  answered: (status) => `La respuesta es HTTP ${status}.`,
  otherPage: 'La respuesta es otra página.',
  share: (seen) => `El ${seen} % de las peticiones recibe esa página.`,
  mayNot: 'Está prohibido.',
  may: 'Todavía está permitido.',
  serverSilent: 'El API server no contesta a tu portátil.',
  serverUnsure: 'El API server contesta solo de vez en cuando.',
  serverRefuses: 'El API server rechaza los cambios.',
  gone: (target) => `${target} ya no existe, y tiene que quedarse.`,
  orphans: (pod) => `${pod} ya no pertenece a ningún controller: si muere, nadie lo reemplaza.`,
  tooMuch: (who, verb, what, where) =>
    `Ahora ${who} puede hacer ${verb} de ${what} en ${where}. Es más de lo que necesita.`,
};

/** Builds the sentence in both languages. */
export function localized(sentence: (words: Words) => string): LocalizedText {
  return { en: sentence(english), es: sentence(spanish) };
}
