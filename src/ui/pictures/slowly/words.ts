/** The sentences of `slowly`, in both languages. `actors` is the number of those who act, for the verb's ending. */

import type { Verb } from '../../../sim/cluster/observe/consequences/fact.ts';
import type { Bilingual } from '../../../sim/lib/language.ts';
import { plural } from '../../../sim/lib/language.ts';

const englishPlural = (kind: string) => `${kind.replace(/s$/, 'se').replace(/(?<=[^ae])y$/, 'ie')}s`;

const english = {
  nothing: 'There is nothing to play yet: change something first, for example with `kubectl scale` or `kubectl run`.',
  title: 'Slowly:',
  ahead: 'The rest has not happened yet: a copy of the cluster runs ahead.',
  partial: 'Failures are left out while the task is open: finding them is your part.',
  later: (time: string) => `After ${time},`,
  and: 'and',
  more: (count: number) => `${count} more`,
  objects: (kind: string, names: string, count: number) => `${count === 1 ? kind : englishPlural(kind)} ${names}`,
  counted: (kind: string, count: number) => (count === 1 ? `the ${kind}` : `${count} ${englishPlural(kind)}`),
  aNode: 'a node',
  nodes: (count: number) => `${count} nodes`,
  theNodes: 'the nodes',
  controller: (kind: string) => `The ${kind} controller`,
  manager: 'The controller manager',
  scheduler: 'The scheduler',
  server: 'The API server',
  kubelets: (hosts: string, count: number) => `The ${plural(count, 'kubelet')}${hosts && ` of ${hosts}`}`,
  program: (name: string, hosts: string) => `${name} on ${hosts}`,

  fault: (fault: string, what: string) => `You inject the fault “${fault}”: ${what}.`,
  heal: (fault: string) => `You heal the fault “${fault}”.`,
  unit: (verb: string, unit: string, hosts: string) => `You ask systemd on ${hosts} to ${verb} ${unit}.`,
  signal: (signal: string, process: string, hosts: string) => `You send ${signal} to ${process} on ${hosts}.`,
  file: (path: string, hosts: string) => `You change ${path} on ${hosts}.`,
  machine: (hosts: string) => `You change something on ${hosts}, without the API server.`,

  asked: (verb: Verb, what: string) => `You ask the API server to ${verb} ${what}.`,
  stored: (what: string) => `The API server stores ${what} in etcd, and answers you.`,
  theChange: 'the change',
  theDeletion: 'the deletion',
  refused: (why: string) => `The API server refuses: “${why}”.`,
  unanswered: (why: string) => `You get no answer: “${why}”.`,
  created: (who: string, what: string, actors: number) => `${who} ${plural(actors, 'creates', 'create')} ${what}.`,
  deleted: (who: string, what: string, actors: number) => `${who} ${plural(actors, 'deletes', 'delete')} ${what}.`,
  removed: (who: string, what: string, actors: number) =>
    `${who} ${plural(actors, 'removes', 'remove')} ${what} from the API for good.`,
  scaled: (who: string, what: string, from: string, to: string) => `${who} scales ${what} from ${from} to ${to}.`,
  phase: (who: string, what: string, phase: string) => `${who} marks ${what} as ${phase}.`,
  choice: (node: string, pod: string) => `${node} for ${pod}`,
  bound: (choices: string) => `The scheduler chooses ${choices}.`,
  placed: (what: string, count: number) =>
    `The control plane creates ${what}, and picks a node for ${plural(count, 'it', 'each')}.`,
  binds: (who: string, what: string, nodes: string) => `${who} binds ${what} to ${nodes}.`,
  ran: (who: string, command: string) => `${who} runs ${command}.`,
  pulling: (who: string, images: string, actors: number) =>
    `${who} ${plural(actors, 'has', 'have')} to pull ${images} first.`,
  started: (who: string, what: string, actors: number) => `${who} ${plural(actors, 'starts', 'start')} ${what}.`,
  stopping: (who: string, what: string, actors: number) => `${who} ${plural(actors, 'stops', 'stop')} ${what}.`,
  ended: (what: string, how: string) => `A container of ${what} ends: ${how}.`,
  ready: (who: string, what: string, actors: number, _count: number) =>
    `${who} ${plural(actors, 'reports', 'report')} ${what} as Ready.`,
  unready: (who: string, what: string, actors: number, _count: number) =>
    `${who} ${plural(actors, 'marks', 'mark')} ${what} as not Ready.`,
  nodeLost: (nodes: string) => `The controller manager has heard nothing from ${nodes}: NotReady.`,
  joined: (what: string, services: string) => `The EndpointSlice controller adds ${what} to Service ${services}.`,
  left: (what: string, services: string) => `The EndpointSlice controller takes ${what} out of Service ${services}.`,
  rules: (hosts: string, what: string) => `kube-proxy rewrites the rules for ${what} on ${hosts}.`,
  unschedulable: (what: string, why: string) => `The scheduler finds no node for ${what}: “${why}”.`,
  warning: (who: string, what: string, why: string, actors: number) =>
    `${who} ${plural(actors, 'reports', 'report')} a problem with ${what}: “${why}”.`,
  leader: (who: string) => `${who} becomes the leader.`,
  programEnded: (who: string) => `The process of ${who} ends.`,
  programStarted: (who: string) => `A new process of ${who} starts.`,
  balanced: (hosts: string, isUp: boolean) =>
    `The load balancer ${isUp ? `sends requests to ${hosts} again` : `stops sending requests to ${hosts}`}.`,
  again: (what: string) => `The same steps follow for ${what}.`,

  /** For the scene, if no other sentence fits. The lit place shows who acts. */
  brief: {
    direct: 'You change something on a machine.',
    asked: 'You send your request to the API server.',
    stored: 'The API server stores it in etcd, and answers you.',
    refused: 'The API server refuses your request.',
    unanswered: 'You get no answer.',
    created: 'It creates what is missing.',
    deleted: 'It deletes what is no longer wanted.',
    removed: 'What was deleted is removed from the API for good.',
    scaled: 'The number of replicas changes.',
    phase: 'An object enters a new phase.',
    bound: 'The scheduler chooses a node for each pod.',
    pulling: 'The kubelet has to pull the image first.',
    started: 'The containers start.',
    stopping: 'The containers are stopped.',
    ended: 'A container ends.',
    ready: 'The status changes to Ready.',
    unready: 'The status changes to not Ready.',
    joined: "A controller adds the pods to the Service's endpoints.",
    left: "A controller takes the pods out of the Service's endpoints.",
    rules: 'kube-proxy rewrites its rules.',
    unschedulable: 'The scheduler finds no node, so the pods wait.',
    warning: 'It reports a problem in an event.',
    leader: 'Another copy becomes the leader.',
    programEnded: 'Its process ends.',
    programStarted: 'A new process starts.',
    ran: 'Your program runs a command.',
    balanced: 'The load balancer changes its list of API servers.',
    again: 'The same steps follow for the other pods.',
  },
};

const spanishVerbs: Readonly<Record<Verb, string>> = {
  change: 'cambie',
  cordon: 'marque con cordon',
  create: 'cree',
  delete: 'borre',
  evict: 'desaloje',
  scale: 'escale',
  uncordon: 'libere',
};

const spanishNoun = (kind: string, count: number) =>
  `${kind === 'node' ? 'nodo' : kind}${count > 1 && !kind.endsWith('s') ? 's' : ''}`;

const toThe = (what: string) => `a ${what}`.replace(/^a el /, 'al ');

const spanish: SlowlyWords = {
  nothing: 'Todavía no hay nada que mostrar: cambia algo primero, por ejemplo con `kubectl scale` o `kubectl run`.',
  title: 'Despacio:',
  ahead: 'Lo que sigue aún no ha pasado: una copia del clúster se adelanta.',
  partial: 'Mientras la tarea siga abierta se omiten los fallos: encontrarlos te toca a ti.',
  later: (time) => `Tras ${time},`,
  and: 'y',
  more: (count) => `${count} más`,
  objects: (kind, names, count) => `${plural(count, 'el', 'los')} ${spanishNoun(kind, count)} ${names}`,
  counted: (kind, count) => `${count === 1 ? 'el' : count} ${spanishNoun(kind, count)}`,
  aNode: 'un nodo',
  nodes: (count) => `${count} nodos`,
  theNodes: 'los nodos',
  controller: (kind) => `El controlador de ${kind}`,
  manager: 'El controller manager',
  scheduler: 'El scheduler',
  server: 'El API server',
  kubelets: (hosts, count) => `${plural(count, 'El kubelet', 'Los kubelets')}${hosts && ` de ${hosts}`}`,
  program: (name, hosts) => `${name} en ${hosts}`,

  fault: (fault, what) => `Provocas la avería «${fault}»: ${what}.`,
  heal: (fault) => `Reparas la avería «${fault}».`,
  unit: (verb, unit, hosts) => `Pides «${verb} ${unit}» al systemd de ${hosts}.`,
  signal: (signal, process, hosts) => `Envías ${signal} a ${process} en ${hosts}.`,
  file: (path, hosts) => `Cambias ${path} en ${hosts}.`,
  machine: (hosts) => `Cambias algo en ${hosts}, sin pasar por el API server.`,

  asked: (verb, what) => `Pides al API server que ${spanishVerbs[verb]} ${what}.`,
  stored: (what) => `El API server guarda ${what} en etcd y te responde.`,
  theChange: 'el cambio',
  theDeletion: 'el borrado',
  refused: (why) => `El API server se niega: «${why}».`,
  unanswered: (why) => `No recibes respuesta: «${why}».`,
  created: (who, what, actors) => `${who} ${plural(actors, 'crea', 'crean')} ${what}.`,
  deleted: (who, what, actors) => `${who} ${plural(actors, 'borra', 'borran')} ${what}.`,
  removed: (who, what, actors) => `${who} ${plural(actors, 'quita', 'quitan')} ${what} de la API para siempre.`,
  scaled: (who, what, from, to) => `${who} escala ${what} de ${from} a ${to}.`,
  phase: (who, what, phase) => `${who} marca ${what} como ${phase}.`,
  choice: (node, pod) => `${node} para ${pod}`,
  bound: (choices) => `El scheduler elige ${choices}.`,
  placed: (what, count) =>
    `El control plane crea ${what} y ${plural(count, 'le asigna un nodo', 'asigna un nodo a cada uno')}.`,
  binds: (who, what, nodes) => `${who} asigna ${what} a ${nodes}.`,
  ran: (who, command) => `${who} ejecuta ${command}.`,
  pulling: (who, images, actors) => `${who} ${plural(actors, 'tiene', 'tienen')} que descargar primero ${images}.`,
  started: (who, what, actors) => `${who} ${plural(actors, 'arranca', 'arrancan')} ${what}.`,
  stopping: (who, what, actors) => `${who} ${plural(actors, 'detiene', 'detienen')} ${what}.`,
  ended: (what, how) => `Termina un contenedor en ${what}: ${how}.`,
  ready: (who, what, actors, count) =>
    `${who} ${plural(actors, 'marca', 'marcan')} ${what} como ${plural(count, 'listo')}.`,
  unready: (who, what, actors, count) =>
    `${who} ${plural(actors, 'marca', 'marcan')} ${what} como no ${plural(count, 'listo')}.`,
  nodeLost: (nodes) => `El controller manager no sabe nada de ${nodes}: NotReady.`,
  joined: (what, services) => `El controlador de EndpointSlice añade ${what} al Service ${services}.`,
  left: (what, services) => `El controlador de EndpointSlice saca ${what} del Service ${services}.`,
  rules: (hosts, what) => `kube-proxy reescribe en ${hosts} las reglas para ${what}.`,
  unschedulable: (what, why) => `El scheduler no encuentra nodo para ${what}: «${why}».`,
  warning: (who, what, why, actors) =>
    `${who} ${plural(actors, 'avisa', 'avisan')} de un problema con ${what}: «${why}».`,
  leader: (who) => `${who} pasa a ser el líder.`,
  programEnded: (who) => `Termina el proceso de ${who}.`,
  programStarted: (who) => `Arranca un proceso nuevo de ${who}.`,
  balanced: (hosts, isUp) => `El balanceador ${isUp ? 'vuelve a' : 'deja de'} enviar peticiones a ${hosts}.`,
  again: (what) => `Los mismos pasos se repiten con ${what}.`,

  brief: {
    direct: 'Cambias algo en una máquina.',
    asked: 'Envías tu petición al API server.',
    stored: 'El API server lo guarda en etcd y te responde.',
    refused: 'El API server rechaza tu petición.',
    unanswered: 'No recibes respuesta.',
    created: 'Crea lo que falta.',
    deleted: 'Borra lo que sobra.',
    removed: 'Lo borrado sale de la API para siempre.',
    scaled: 'Cambia el número de réplicas.',
    phase: 'Un objeto cambia de fase.',
    bound: 'El scheduler elige un nodo para cada pod.',
    pulling: 'El kubelet tiene que descargar primero la imagen.',
    started: 'Arrancan los contenedores.',
    stopping: 'Se detienen los contenedores.',
    ended: 'Termina un contenedor.',
    ready: 'El estado pasa a «listo».',
    unready: 'El estado pasa a «no listo».',
    joined: 'Un controlador añade los pods a los endpoints del Service.',
    left: 'Un controlador saca los pods de los endpoints del Service.',
    rules: 'kube-proxy reescribe sus reglas.',
    unschedulable: 'El scheduler no encuentra nodo, así que los pods esperan.',
    warning: 'Avisa de un problema en un evento.',
    leader: 'Otra copia pasa a ser el líder.',
    programEnded: 'Termina su proceso.',
    programStarted: 'Arranca un proceso nuevo.',
    ran: 'Tu programa ejecuta un comando.',
    balanced: 'El balanceador cambia su lista de API servers.',
    again: 'Los mismos pasos se repiten con los demás pods.',
  },
};

export type SlowlyWords = typeof english;

export const slowlyWords: Bilingual<SlowlyWords> = { en: english, es: spanish };

/** In an outline, the control plane and the nodes act in the place of their components. */
export const outlineWords: Bilingual<SlowlyWords> = {
  en: {
    ...english,
    controller: () => 'The control plane',
    manager: 'The control plane',
    scheduler: 'The control plane',
    server: 'The control plane',
    kubelets: (_, count) => `The ${plural(count, 'node')}`,
    asked: (verb, what) => `You ask the control plane to ${verb} ${what}.`,
    refused: (why) => `The control plane refuses: “${why}”.`,
    bound: (choices) => `The control plane picks ${choices}.`,
    unschedulable: (what, why) => `The control plane finds no node for ${what}: “${why}”.`,
    nodeLost: (nodes) => `The control plane has heard nothing from ${nodes}: NotReady.`,
    joined: (what, services) => `The Service ${services} now sends requests to ${what}.`,
    left: (what, services) => `The Service ${services} stops sending requests to ${what}.`,
  },
  es: {
    ...spanish,
    controller: () => 'El control plane',
    manager: 'El control plane',
    scheduler: 'El control plane',
    server: 'El control plane',
    kubelets: (_, count) => plural(count, 'El nodo', 'Los nodos'),
    asked: (verb, what) => `Pides al control plane que ${spanishVerbs[verb]} ${what}.`,
    refused: (why) => `El control plane se niega: «${why}».`,
    bound: (choices) => `El control plane elige ${choices}.`,
    unschedulable: (what, why) => `El control plane no encuentra nodo para ${what}: «${why}».`,
    nodeLost: (nodes) => `El control plane no sabe nada de ${nodes}: NotReady.`,
    joined: (what, services) => `El Service ${services} ya envía peticiones ${toThe(what)}.`,
    left: (what, services) => `El Service ${services} deja de enviar peticiones ${toThe(what)}.`,
  },
};
