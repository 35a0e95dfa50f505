/** Messages about unmet goals, one sentence in each language. */
import type { LessonLanguage } from './lesson.ts';

export type LocalizedText = Readonly<Record<LessonLanguage, string>>;

export type Words = typeof english;

const english = {
  nothing: '',
  podsReady: (ready: number, wanted: number) => `${ready} of ${wanted} pods ${ready === 1 ? 'is' : 'are'} Ready.`,
  spread: (nodes: number, wanted: number) => `They run on ${nodes} ${nodes === 1 ? 'node' : 'nodes'}, not ${wanted}.`,
  nodesReady: (ready: number, wanted: number) => `${ready} of ${wanted} nodes ${ready === 1 ? 'is' : 'are'} Ready.`,
  absent: (target: string) => `There is no ${target}.`,
  present: (target: string) => `${target} is still there.`,
  image: (target: string, image: string) => `${target} still asks for ${image}.`,
  updated: (target: string, updated: string, wanted: string) =>
    `${updated} of ${wanted} pods of ${target} have the new version.`,
  fieldMissing: (target: string, field: string) => `${target} has no ${field}.`,
  field: (target: string, field: string, value: string, wanted: string) =>
    `${field} of ${target} is ${value}, not ${wanted}.`,
  setting: (target: string, field: string, value: string) => `${field} of ${target} is ${value}.`,
  notRunning: (process: string) => `${process} is not running.`,
  stopped: (process: string) => `${process} is frozen (SIGSTOP).`,
  state: (process: string, state: string) => `${process} is only ${state}.`,
  containers: (pods: string, running: number, wanted: number, host = 'the nodes') =>
    `${running} ${running === 1 ? 'container' : 'containers'} of ${pods}… on ${host}, not ${wanted}.`,
  fileLacks: (file: string) => `${file} is not right yet.`,
  logLacks: (pods: string, text: string) => `No log of ${pods}… contains “${text}”.`,
  full: (disk: string) => `The disk below ${disk} is full.`,
  noLeader: 'etcd has no leader.',
  members: (running: number, wanted: number) => `${running} of ${wanted} etcd members follow the leader.`,
  catchingUp: 'One etcd member still has to catch up.',
  leads: (machine: string) => `${machine} leads.`,
  unit: (unit: string, running: number, wanted: number) =>
    `${running} of ${wanted} members of ${unit} are together in one cluster.`,
  unitAlone: (unit: string, clusters: number) => `The members of ${unit} have formed ${clusters} clusters, not one.`,
  unitNoLeader: (unit: string) => `The members of ${unit} have no leader.`,
  keyMissing: (key: string) => `There is no key ${key}.`,
  keyPresent: (key: string) => `The key ${key} is still there.`,
  key: (key: string, value: string, wanted: string) => `${key} is ${value}, not ${wanted}.`,
  noRelease: (name: string) => `Helm knows no release ${name}.`,
  release: (name: string, status: string) => `The newest revision of the release ${name} is ${status}.`,
  unresolved: (name: string) => `The name ${name} does not resolve.`,
  refused: (url: string) => `The connection to ${url} is refused.`,
  silent: (url: string) => `Nobody answers at ${url}.`,
  failed: (url: string, error: string) => `The request to ${url} fails: ${error}`,
  answered: (url: string, status: number) => `${url} answers with HTTP ${status}.`,
  share: (text: string, seen: number, wanted: number) =>
    `${seen} % of the requests get “${text}”, not about ${wanted} %.`,
  mayNot: (who: string, verb: string, what: string, where: string) => `${who} may not ${verb} ${what} in ${where}.`,
  may: (who: string, verb: string, what: string, where: string) => `${who} may ${verb} ${what} in ${where}.`,
  serverSilent: 'The API server does not answer your laptop.',
  serverUnsure: 'The API server answers your laptop only now and then.',
  serverRefuses: (message: string) => `The API server refuses your laptop’s changes: ${message}`,
  gone: (target: string) => `${target} is gone. It has to stay.`,
  orphans: (pod: string) => `${pod} belongs to no controller any more: when it dies, nobody replaces it.`,
  tooMuch: (who: string, verb: string, what: string, where: string) =>
    `${who} may now ${verb} ${what} in ${where}. That is more than it needs.`,
};

const spanish: Words = {
  nothing: '',
  podsReady: (ready, wanted) => `${ready} de ${wanted} pods ${ready === 1 ? 'está' : 'están'} Ready.`,
  spread: (nodes, wanted) => `Están en ${nodes} ${nodes === 1 ? 'nodo' : 'nodos'}, no en ${wanted}.`,
  nodesReady: (ready, wanted) => `${ready} de ${wanted} nodos ${ready === 1 ? 'está' : 'están'} Ready.`,
  absent: (target) => `No existe ${target}.`,
  present: (target) => `${target} sigue ahí.`,
  image: (target, image) => `${target} todavía pide ${image}.`,
  updated: (target, updated, wanted) => `${updated} de ${wanted} pods de ${target} tienen la versión nueva.`,
  fieldMissing: (target, field) => `${target} no tiene ${field}.`,
  field: (target, field, value, wanted) => `${field} de ${target} es ${value}, no ${wanted}.`,
  setting: (target, field, value) => `${field} de ${target} es ${value}.`,
  notRunning: (process) => `${process} no está en marcha.`,
  stopped: (process) => `${process} está congelado (SIGSTOP).`,
  state: (process, state) => `${process} solo está en ${state}.`,
  containers: (pods, running, wanted, host = 'los nodos') =>
    `${running} ${running === 1 ? 'contenedor' : 'contenedores'} de ${pods}… en ${host}, no ${wanted}.`,
  fileLacks: (file) => `${file} aún no está bien.`,
  logLacks: (pods, text) => `Ningún log de ${pods}… contiene «${text}».`,
  full: (disk) => `El disco de ${disk} está lleno.`,
  noLeader: 'etcd no tiene leader.',
  members: (running, wanted) => `${running} de ${wanted} miembros de etcd siguen al leader.`,
  catchingUp: 'Un miembro de etcd todavía tiene que ponerse al día.',
  leads: (machine) => `${machine} es el leader.`,
  unit: (unit, running, wanted) => `${running} de ${wanted} miembros de ${unit} están juntos en un clúster.`,
  unitAlone: (unit, clusters) => `Los miembros de ${unit} han formado ${clusters} clústeres, no uno.`,
  unitNoLeader: (unit) => `Los miembros de ${unit} no tienen leader.`,
  keyMissing: (key) => `No existe la clave ${key}.`,
  keyPresent: (key) => `La clave ${key} sigue ahí.`,
  key: (key, value, wanted) => `${key} es ${value}, no ${wanted}.`,
  noRelease: (name) => `Helm no conoce ningún release ${name}.`,
  release: (name, status) => `La última revisión del release ${name} está en ${status}.`,
  unresolved: (name) => `El nombre ${name} no se resuelve.`,
  refused: (url) => `La conexión con ${url} se rechaza.`,
  silent: (url) => `En ${url} no contesta nadie.`,
  failed: (url, error) => `La petición a ${url} falla: ${error}`,
  answered: (url, status) => `${url} contesta con HTTP ${status}.`,
  share: (text, seen, wanted) => `El ${seen} % de las peticiones recibe «${text}», no alrededor del ${wanted} %.`,
  mayNot: (who, verb, what, where) => `${who} no puede hacer ${verb} de ${what} en ${where}.`,
  may: (who, verb, what, where) => `${who} puede hacer ${verb} de ${what} en ${where}.`,
  serverSilent: 'El API server no contesta a tu portátil.',
  serverUnsure: 'El API server contesta a tu portátil solo de vez en cuando.',
  serverRefuses: (message) => `El API server rechaza los cambios de tu portátil: ${message}`,
  gone: (target) => `${target} ya no existe, y tiene que quedarse.`,
  orphans: (pod) => `${pod} ya no pertenece a ningún controller: si muere, nadie lo reemplaza.`,
  tooMuch: (who, verb, what, where) =>
    `Ahora ${who} puede hacer ${verb} de ${what} en ${where}. Es más de lo que necesita.`,
};

/** Builds the sentence in both languages. */
export function localized(sentence: (words: Words) => string): LocalizedText {
  return { en: sentence(english), es: sentence(spanish) };
}
