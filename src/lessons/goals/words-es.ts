/** The sentences that explain why a goal is not met, in Spanish. */
import { counted, plural } from '../../sim/lib/language.ts';
import type { Named } from './names.ts';
import type { Words } from './words-en.ts';

/** The kinds of the API keep their English names. */
const NOUNS: Readonly<Record<string, string>> = {
  node: 'nodo',
  container: 'contenedor',
  file: 'archivo',
  machine: 'máquina',
  user: 'usuario',
  group: 'grupo',
};

const isFeminine = (kind: string) => /(Account|Policy|Class|Quota|Configuration|^release|^machine)$/.test(kind);
const noun = (kind: string) => NOUNS[kind] ?? kind;
const none = (kind: string) => `${isFeminine(kind) ? 'ninguna' : 'ningún'} ${noun(kind)}`;
const inNamespace = (namespace: string | undefined) => (namespace ? ` en el namespace ${namespace}` : '');
const capital = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** `de el pod` → `del pod` */
const de = (phrase: string) => `de ${phrase}`.replace(/^de el /, 'del ');
const a = (phrase: string) => `a ${phrase}`.replace(/^a el /, 'al ');

/** `el Deployment web en el namespace shop`, or without a name `ningún Deployment` */
function el({ kind, name, namespace, of }: Named): string {
  if (name === '') return `${none(kind)}${inNamespace(namespace)}`;
  const holder = of === undefined ? '' : ` ${de(of.kind === 'file' ? of.name : el(of))}`;
  return `${isFeminine(kind) ? 'la' : 'el'} ${noun(kind)} ${name}${holder}${inNamespace(namespace)}`;
}

const El = (what: Named) => capital(el(what));
const Al = (what: Named) => capital(a(el(what)));
const containers = (count: number) => counted(count, 'contenedor', 'contenedores');
const isReady = (count: number) => plural(count, 'está listo', 'están listos');
const machine = (host: string) => (host === 'laptop' ? 'tu laptop' : host);
const sender = (from: Named) => (from.kind === 'machine' && from.name === 'laptop' ? 'Tu laptop' : El(from));
const labels = (selector: string) => `${selector.includes(',') ? 'las etiquetas' : 'la etiqueta'} ${selector}`;
const instead = (wanted: string | number | undefined) => (wanted === undefined ? '' : `, no ${wanted}`);
const because = (message: string) => (message ? `: ${message}` : '.');

/** `node-1/kubelet` → `proceso kubelet de node-1` */
const program = (id: string) => `proceso ${id.replace(/^([^/]+)\/(.+)$/, '$2 de $1')}`;

export const spanish: Words = {
  podsReady: (ready, wanted, whose = '') =>
    ready === 0
      ? `Ningún pod${whose && ` de ${whose}`} está listo.`
      : `Solo ${ready} de los ${wanted} pods${whose && ` de ${whose}`} ${isReady(ready)}.`,
  readyCount: (ready, wanted, whose = '') =>
    ready === 0
      ? `Ningún pod${whose && ` de ${whose}`} está listo.`
      : `Solo hay ${counted(ready, 'pod listo', 'pods listos')}${whose && ` de ${whose}`}, no ${wanted}.`,
  spread: (nodes, wanted) => `Los pods están en ${counted(nodes, 'nodo')}, no en ${wanted}.`,
  unowned: 'Los pods que creas a mano no cuentan.',
  otherProgram: 'Los pods listos ejecutan otra imagen u otro comando.',
  otherProbe: 'A los pods listos les falta la sonda de readiness que se pide.',
  nodesReady: (ready, all) =>
    ready === 0 ? 'Ningún nodo está listo.' : `Solo ${ready} de los ${all} nodos ${isReady(ready)}.`,
  nodesDown: (count, names) => `${plural(count, 'El nodo', 'Los nodos')} ${names} no ${isReady(count)}.`,
  nodeCount: (all, wanted) => `El clúster tiene ${counted(all, 'nodo')}, no ${wanted}.`,
  absent: (what) => `No existe ${el(what)}.`,
  present: (what) => `${El(what)} todavía existe.`,
  admits: (node, pods) => `El nodo ${node} admite ${pods} pods.`,
  updated: (updated, wanted, whose) =>
    updated === 0
      ? `Ningún pod de ${whose} está actualizado.`
      : `Solo ${updated} de los ${wanted} pods de ${whose} ${plural(updated, 'está actualizado', 'están actualizados')}.`,
  replicas: (what, seen, wanted) => `${El(what)} tiene ${counted(seen, 'pod')}, no ${wanted}.`,
  asksFor: (what, seen, wanted) => `${El(what)} pide ${counted(seen, 'pod')}${instead(wanted)}.`,
  status: (what, status, message = '') => `${El(what)} está en estado ${status}${because(message)}`,
  stillRunning: (running, whose) => `Los nodos todavía ejecutan ${containers(running)} de ${whose}.`,
  containers: (running, wanted, whose) =>
    running === 0
      ? `No hay ningún contenedor de ${whose} en marcha.`
      : `Los nodos ejecutan ${containers(running)} de ${whose}, no ${wanted}.`,
  full: 'No hay suficiente espacio libre.',
  noLeader: 'El clúster de etcd no tiene líder.',
  members: (running, all) =>
    `Solo ${plural(running, 'funciona', 'funcionan')} ${running} de los ${all} miembros de etcd.`,
  memberCount: (all, wanted, cluster = 'etcd') =>
    `El clúster de ${cluster} tiene ${counted(all, 'miembro')}, no ${wanted}.`,
  catchingUp: 'Un miembro de etcd todavía tiene que ponerse al día.',
  leads: (host) => `El líder de etcd es ${host}.`,
  unit: (unit, running, wanted) =>
    `El clúster de ${unit} tiene ${counted(running, 'miembro')} en marcha, no ${wanted}.`,
  unitAlone: (unit, clusters) => `Los miembros de ${unit} han formado ${clusters} clústeres, no uno.`,
  unitNoLeader: (unit) => `Los miembros de ${unit} no tienen líder.`,
  keyMissing: 'La clave no existe.',
  keyPresent: 'La clave sigue ahí.',
  encrypted: (done, all) =>
    done === 0
      ? 'Ningún objeto está cifrado como pide el objetivo.'
      : `Solo ${done} de los ${all} objetos ${plural(done, 'está cifrado', 'están cifrados')} como pide el objetivo.`,
  unreserved: (pods) => `El nodo tiene ${counted(pods, 'pod')} sin dirección reservada.`,
  unresolved: (name) => `El nombre ${name} no se resuelve.`,
  refused: 'La conexión se rechaza.',
  silent: 'La petición no recibe respuesta.',
  oneUnanswered: 'Una petición quedó sin respuesta.',
  failed: 'La petición falla.',
  answered: (status) => `La respuesta es HTTP ${status}.`,
  otherPage: 'La página dice otra cosa.',
  share: (seen) => `El ${seen} % de las peticiones recibe esa página.`,
  mayNot: 'El API server prohíbe la petición.',
  may: 'El API server todavía permite la petición.',
  serverSilent: 'El API server no contesta a tu laptop.',
  serverUnsure: 'El API server contesta solo de vez en cuando.',
  serverRefuses: 'El API server rechaza los cambios.',
  gone: (what) => `${El(what)} ya no existe, y tiene que quedarse.`,
  orphans: (pod) => `El pod ${pod} ya no pertenece a ningún controlador: si muere, nadie lo reemplaza.`,
  tooMuch: (who, right) => `Ahora ${el(who)} tiene ${right}. Es más de lo que necesita.`,
  unsteady: 'El objetivo se cumple de momento, pero aún no has cambiado nada.',
  elsewhere: (what, namespace) =>
    `No existe ${el({ ...what, namespace: what.namespace ?? 'default' })}, solo en ${namespace}.`,
  instead: (what, other) => `No existe ${el(what)}, pero sí ${el(other)}.`,
  deleting: (what) => `${El(what)} se está borrando.`,
  notReady: (what, message = '') =>
    `${El(what)} no está ${isFeminine(what.kind) ? 'lista' : 'listo'}${because(message)}`,
  notRolledOut: (what) => `${Al(what)} aún le quedan pods por reemplazar.`,
  notComplete: (what) => `${El(what)} no se ha completado.`,
  lacksCondition: (what, condition) => `${El(what)} no informa de «${condition}».`,
  cannotScale: (what) => `${El(what)} no tiene ninguna medición con la que escalar.`,
  fixedTarget: (what, amount, resource) =>
    `${El(what)} apunta a un valor fijo, ${amount} de ${resource}, no a un porcentaje.`,
  noNode: (what) => `${El(what)} no tiene nodo.`,
  field: (key, block) => `el campo ${key}${block ? ` ${de(block)}` : ''}`,
  fieldIs: (what, field, seen, wanted) => `En ${el(what)}, ${field} es ${seen}${instead(wanted)}.`,
  fieldAbsent: (what, field, wanted) => `${Al(what)} le falta ${field}${wanted ? `, que debe ser ${wanted}` : ''}.`,
  fieldMisspelled: (what, field, similar) => `${El(what)} tiene ${similar}, pero no ${field}.`,
  fieldLacks: (what, field, wanted) => `En ${el(what)}, ${field} no tiene ${wanted}.`,
  fieldWithout: (what, field, seen, part) => `En ${el(what)}, ${field} es ${seen}, que no contiene «${part}».`,
  fieldHas: (what, field, seen) => `En ${el(what)}, ${field} tiene ${seen}.`,
  fieldEmpty: (what, field) => `En ${el(what)}, ${field} no tiene nada.`,
  fieldStillHas: (what, field, part) => `En ${el(what)}, ${field} todavía tiene ${part}.`,
  fieldAlsoHas: (what, field, seen) => `En ${el(what)}, ${field} también tiene ${seen}.`,
  fieldOmits: (what, field, part) => `En ${el(what)}, ${field} no menciona ${part}.`,
  readsNothing: (what, source) => `${El(what)} no toma ninguna variable ${de(el(source))}.`,
  has: (what, part) => `${El(what)} tiene ${el(part)}.`,
  hasNo: (what, part) => `${El(what)} no tiene ${el(part)}.`,
  anotherEntry: 'otra entrada',
  fieldStillSet: (what, field) => `${El(what)} todavía tiene ${field}.`,
  fieldOther: (what, field) => `En ${el(what)}, ${field} tiene otro valor.`,
  or: ' o ',
  noPods: (selector, namespace) => `Ningún pod${inNamespace(namespace)} tiene ${labels(selector)}.`,
  emptyNamespace: (namespace) => `No hay pods${inNamespace(namespace)}.`,
  podsElsewhere: (namespace, selector, other) =>
    `Los pods con ${selector} están en el namespace ${other}, no en ${namespace}.`,
  labelled: (pod, label, selector) => `${El(pod)} tiene la etiqueta ${label}, no ${selector}.`,
  runsUnready: (pod) => `${El(pod)} está en marcha, pero no está listo.`,
  runs: (pod, seen, wanted) => `${El(pod)} ejecuta ${seen}${instead(wanted)}.`,
  noProbe: (pod) => `${El(pod)} no tiene sonda de readiness.`,
  probes: (seen, wanted) => `La sonda de readiness comprueba ${seen}${instead(wanted)}.`,
  probeFails: (pod, seen) => `${El(pod)} no ha pasado su sonda, que comprueba ${seen}.`,
  stranger: (pod, owner) => `${El(pod)} no es ${de(el(owner))}.`,
  strangerServes: (pod, owners) =>
    `El Service envía peticiones a ${pod}, que no es ${owners.map((owner) => de(el(owner))).join(' ni ')}.`,
  onlyThesePods: (service, label) => `${El(service)} busca ${label}, y los próximos pods pueden no tener esa etiqueta.`,
  selectsNothing: (service, selector) => `${El(service)} busca pods con ${selector}, y no hay ninguno.`,
  noEndpoints: (service) => `${El(service)} no tiene endpoints listos.`,
  noPort: (service, port, ports) => `${El(service)} no tiene el puerto ${port}, solo ${ports}.`,
  forwards: (service, port) => `${El(service)} reenvía al puerto ${port}, pero no llega respuesta.`,
  justStarted: (service) => `${El(service)} lleva a pods que acaban de arrancar.`,
  oneTooMany: (what) => `Sobra ${el(what)}.`,
  notAmong: (what) => `${El(what)} aún no está como pide el objetivo.`,
  counted: (seen, wanted, kind, many) =>
    seen === 0
      ? `No hay ${none(kind)} como pide el objetivo.`
      : `Hay ${counted(seen, noun(kind), many)} como pide el objetivo, no ${wanted}.`,
  moreRights: (who) => `${El(who)} tiene permisos de más.`,
  fewerRights: (who) => `${Al(who)} le faltan permisos.`,
  right: (verb, resource, namespace) =>
    `el permiso ${verb} sobre ${resource} ${namespace ? `en ${namespace}` : 'en todo el clúster'}`,
  extraRight: (who, right, binding) => `${El(who)} también tiene ${right}, por ${el(binding)}.`,
  hasRight: (who, right) => `${El(who)} todavía tiene ${right}.`,
  lacksRight: (who, right) => `${El(who)} no tiene ${right}.`,
  noFile: (path, host) => `No existe ${path} en ${machine(host)}.`,
  emptyFile: (path) => `El archivo ${path} está vacío.`,
  wrongAnswer: (path, seen) => `El archivo ${path} dice «${seen}», y esa no es la respuesta.`,
  fileLacks: (path, wanted) => `Al archivo ${path} le falta «${wanted}».`,
  commentedOut: (path, seen) => `En ${path}, «${seen}» es solo un comentario.`,
  fileStillHas: (path, line, seen) => `La línea ${line} de ${path} todavía tiene «${seen}».`,
  rejected: (path, error) => `El archivo ${path} no se puede aplicar: ${error}`,
  notInFile: (path, what, other) =>
    `El archivo ${path} ${other ? `describe ${el(other)}, no` : 'no describe'} ${el(what)}.`,
  notApplied: (path) => `El clúster no tiene lo que dice ${path}.`,
  onlyInCluster: (path) => `El clúster tiene el cambio, pero ${path} no.`,
  emptyLog: (pods) => `El log de ${pods} todavía está vacío.`,
  logStale: (pods, seconds) => `El log de ${pods} lleva más de ${seconds} s sin líneas nuevas.`,
  lastLine: (pods, line) => `El log de ${pods} termina con «${line}».`,
  programSays: (command, line) => `El comando ${command} dice «${line}».`,
  noPath: (path) => `No existe ${path}.`,
  notRunning: (process) => `El ${program(process)} no está en marcha.`,
  runsWith: (process, setting) => `El ${program(process)} se ejecuta con ${setting}.`,
  runsWithout: (process, name) => `El ${program(process)} se ejecuta sin ${name}.`,
  nested: (setting, block) => `«${setting}» dentro de ${block}`,
  lostAtRestart: (process, name) => `Un reinicio del ${program(process)} volvería a cambiar ${name}.`,
  wouldNotRestart: (process) => `El ${program(process)} no volvería a arrancar con sus archivos actuales.`,
  frozen: (process) => `El ${program(process)} está congelado.`,
  inState: (process, seen, wanted) => `El ${program(process)} está en estado ${seen}, no ${wanted}.`,
  noStore: 'No hay datos del clúster en etcd.',
  leaked: (addresses) =>
    `El nodo tiene ${counted(addresses, 'dirección reservada', 'direcciones reservadas')} sin pod.`,
  keyDiffers: (key, other) => `La clave ${key} no coincide con ${other}.`,
  keyAlone: (key, other) => `La clave ${key} existe, pero ${other} no.`,
  keyIs: (key, seen) => `La clave ${key} vale «${seen}».`,
  stillAnswers: (from, status) => `${sender(from)} todavía recibe respuesta, con HTTP ${status}.`,
  pageSays: (seen, wanted) => `La página dice «${seen}»${wanted ? `, no «${wanted}»` : ''}.`,
  ofLanguage: (_en, es) => es,
  heldAtTimes: 'El objetivo solo se cumplió a ratos.',
  nothing: '(nada)',
  quoted: (text) => `«${text}»`,
  noType: (type) => `El clúster no tiene el tipo de recurso ${type}.`,
  onlyOthers: (what, names) => `No existe ${el(what)}, solo ${names}.`,
  stillOn: (what, node) => `${El(what)} sigue en ${node}.`,
  unasked: (what, content) => `La tarea no permite ${el(what)}${content && `: tiene ${content}`}.`,
  changed: (what) => `${El(what)} se modificó, y tenía que quedar como estaba.`,
  fieldForbidden: (what, field, seen) => `En ${el(what)}, ${field} tiene ${seen}, y la tarea no lo permite.`,
  fieldNeeds: (what, field, wanted) => `${Al(what)} le falta ${field}${wanted && `, que necesita ${wanted}`}.`,
  fieldHasOther: (what, field, seen, wanted) => `En ${el(what)}, ${field} tiene ${seen}, pero no ${wanted}.`,
  fieldMisplaced: (what, seen, wanted) => `${El(what)} define ${seen}, pero no ${wanted}.`,
  noEntry: (what, field, wanted) => `En ${el(what)}, ninguna entrada ${de(field)} tiene ${wanted}.`,
  otherThan: (value) => `distinto de ${value}`,
  atLeast: (value) => `al menos ${value}`,
  reports: (what, message) => `${El(what)} informa: ${message}`,
  paused: (what) => `El rollout ${de(el(what))} está en pausa.`,
  rollout: (what, wanted, updated, ready) =>
    `${El(what)} pide ${counted(wanted, 'pod')}, y tiene ${counted(updated, 'actualizado')} y ${counted(ready, 'listo')}.`,
  cannotPull: (what, image) => `${El(what)} no puede descargar la imagen ${image}.`,
  containerEnded: (what, container, code, cause) =>
    `En ${el(what)}, el contenedor ${container} terminó con el código ${code}: ${cause}`,
  unbound: (what, request) => `${El(what)} está en Pending. Ningún volumen se vinculó a lo que pide: ${request}.`,
  volumeTaken: (what, claim) =>
    `${El(what)} está en Pending, porque el claimRef de su volumen todavía nombra a ${claim}.`,
  fileElsewhere: (path, host, other) => `No existe ${path} en ${machine(host)}, pero sí en ${machine(other)}.`,
  fileInstead: (path, host, other) => `No existe ${path} en ${machine(host)}, pero sí ${other}.`,
  emptyAnswer: (path, wanted) => `El archivo ${path} está vacío. La respuesta es «${wanted}».`,
  otherAnswer: (path, seen, wanted) => `El archivo ${path} dice «${seen}», no «${wanted}».`,
  longerAnswer: (path, extra) => `El archivo ${path} tiene algo más que la respuesta: «${extra}».`,
  containersOn: (pods, host, running, wanted) =>
    `El nodo ${host} ejecuta ${containers(running)} de ${pods}, no ${wanted}.`,
  logLacks: (pods, wanted, line) => `Al log de ${pods} le falta «${wanted}». Termina con «${line}».`,
  stillReaches: (from, url) => `${sender(from)} todavía llega a ${url}, y la tarea no lo permite.`,
  requests: (from, url) => `${sender(from)} pide ${url}.`,
  noAnswerWithin: (seconds) => `El clúster no contestó en ${seconds} s.`,
  bindsOther: (binding, subject) => `${El(binding)} da sus permisos a otro sujeto: ${el(subject)}.`,
  volumeDiffers: (claim, volume, asked, offered) =>
    `${El(claim)} está en Pending: pide ${asked}, pero el volumen libre ${volume} tiene ${offered}.`,
  noBinding: 'No aparece en ningún binding.',
  ownBindings: (bindings) => `Solo tiene ${bindings.map(el).join(', ')}.`,
  notStatic: (what) => `${El(what)} no es un static pod: no viene de un archivo del kubelet.`,
  extraEntry: (what, field, seen) => `En ${el(what)}, ${a(field)} le sobra una entrada, con ${seen}.`,
  covers: (what, selector, pods) => `${El(what)} selecciona ${selector}, y cubre ${counted(pods, 'pod')}.`,
  noPodOn: (what, node, taints) => `${El(what)} no tiene pod en ${node}${taints && `, que tiene el taint ${taints}`}.`,
  restarted: (what, message) => `El kubelet reinicia ${el(what)}: ${message}`,
  initRuns: (what, container) => `${El(what)} sigue esperando a que termine su init container ${container}.`,
  unscheduled: (what) => `${El(what)} está en Pending, y ningún scheduler ha intentado asignarlo.`,
};
