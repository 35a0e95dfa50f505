/** The sentences of `slowly`, in both languages. `actors` is the number of those who act, for the verb's ending. */

import type { LessonLanguage } from '../../../lessons/lesson.ts';
import type { Verb } from '../../../sim/cluster/observe/consequences/fact.ts';

const english = {
  nothing: 'There is nothing to play yet: change something first, for example with `kubectl scale` or `kubectl run`.',
  title: 'Slowly:',
  ahead: 'The rest has not happened yet: a copy of the cluster runs ahead.',
  partial: 'Failures are left out while the task is open: finding them is your part.',
  later: (time: string) => `After ${time},`,
  and: 'and',
  more: (count: number) => `${count} more`,
  objects: (kind: string, names: string, count: number) =>
    `${
      count === 1
        ? kind
        : kind
            .replace(/s$/, 'se')
            .replace(/(?<=[^ae])y$/, 'ie')
            .concat('s')
    } ${names}`,
  nodes: (count: number) => `${count} nodes`,
  controller: (kind: string) => `The ${kind} controller`,
  manager: 'The controller manager',
  scheduler: 'The scheduler',
  server: 'The API server',
  kubelets: (hosts: string, count: number) => `The ${count === 1 ? 'kubelet' : 'kubelets'} of ${hosts}`,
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
  created: (who: string, what: string, actors: number) => `${who} ${actors === 1 ? 'creates' : 'create'} ${what}.`,
  deleted: (who: string, what: string, actors: number) => `${who} ${actors === 1 ? 'deletes' : 'delete'} ${what}.`,
  removed: (who: string, what: string, actors: number) =>
    `${who} ${actors === 1 ? 'removes' : 'remove'} ${what} from the API for good.`,
  scaled: (who: string, what: string, from: string, to: string) => `${who} scales ${what} from ${from} to ${to}.`,
  phase: (who: string, what: string, phase: string) => `${who} marks ${what} as ${phase}.`,
  choice: (node: string, pod: string) => `${node} for ${pod}`,
  bound: (choices: string) => `The scheduler chooses ${choices}.`,
  pulling: (who: string, images: string, actors: number) =>
    `${who} ${actors === 1 ? 'has' : 'have'} to pull ${images} first.`,
  started: (who: string, what: string, actors: number) => `${who} ${actors === 1 ? 'starts' : 'start'} ${what}.`,
  stopping: (who: string, what: string, actors: number) => `${who} ${actors === 1 ? 'stops' : 'stop'} ${what}.`,
  ended: (what: string, how: string) => `A container of ${what} ends: ${how}.`,
  ready: (who: string, what: string, actors: number) =>
    `${who} ${actors === 1 ? 'reports' : 'report'} ${what} as Ready.`,
  unready: (who: string, what: string, actors: number) =>
    `${who} ${actors === 1 ? 'marks' : 'mark'} ${what} as not Ready.`,
  nodeLost: (nodes: string) => `The controller manager has heard nothing from ${nodes}: NotReady.`,
  joined: (what: string, services: string) => `The EndpointSlice controller adds ${what} to Service ${services}.`,
  left: (what: string, services: string) => `The EndpointSlice controller takes ${what} out of Service ${services}.`,
  rules: (hosts: string, what: string) => `kube-proxy rewrites the rules for ${what} on ${hosts}.`,
  unschedulable: (what: string, why: string) => `The scheduler finds no node for ${what}: “${why}”.`,
  warning: (who: string, what: string, why: string, actors: number) =>
    `${who} ${actors === 1 ? 'reports' : 'report'} a problem with ${what}: “${why}”.`,
  leader: (who: string) => `${who} becomes the leader.`,
  programEnded: (who: string) => `The process of ${who} ends.`,
  programStarted: (who: string) => `A new process of ${who} starts.`,
  balanced: (hosts: string, isUp: boolean) =>
    `The load balancer ${isUp ? `sends requests to ${hosts} again` : `stops sending requests to ${hosts}`}.`,
  again: (what: string) => `The same steps follow for ${what}.`,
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
/** The ending of a Spanish verb in the third person. */
const n = (actors: number) => (actors === 1 ? '' : 'n');

const spanish: SlowlyWords = {
  nothing: 'Todavía no hay nada que mostrar: cambia algo primero, por ejemplo con `kubectl scale` o `kubectl run`.',
  title: 'Despacio:',
  ahead: 'Lo que sigue aún no ha pasado: una copia del clúster se adelanta.',
  partial: 'Mientras la tarea siga abierta se omiten los fallos: encontrarlos te toca a ti.',
  later: (time) => `Tras ${time},`,
  and: 'y',
  more: (count) => `${count} más`,
  objects: (kind, names, count) =>
    `${count === 1 ? 'el' : 'los'} ${kind === 'node' ? 'nodo' : kind}${count > 1 && !kind.endsWith('s') ? 's' : ''} ${names}`,
  nodes: (count) => `${count} nodos`,
  controller: (kind) => `El controlador de ${kind}`,
  manager: 'El controller manager',
  scheduler: 'El scheduler',
  server: 'El API server',
  kubelets: (hosts, count) => `${count === 1 ? 'El kubelet' : 'Los kubelets'} de ${hosts}`,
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
  created: (who, what, actors) => `${who} crea${n(actors)} ${what}.`,
  deleted: (who, what, actors) => `${who} borra${n(actors)} ${what}.`,
  removed: (who, what, actors) => `${who} quita${n(actors)} ${what} de la API para siempre.`,
  scaled: (who, what, from, to) => `${who} escala ${what} de ${from} a ${to}.`,
  phase: (who, what, phase) => `${who} marca ${what} como ${phase}.`,
  choice: (node, pod) => `${node} para ${pod}`,
  bound: (choices) => `El scheduler elige ${choices}.`,
  pulling: (who, images, actors) => `${who} tiene${n(actors)} que descargar primero ${images}.`,
  started: (who, what, actors) => `${who} arranca${n(actors)} ${what}.`,
  stopping: (who, what, actors) => `${who} detiene${n(actors)} ${what}.`,
  ended: (what, how) => `Termina un contenedor en ${what}: ${how}.`,
  ready: (who, what, actors) => `${who} declara${n(actors)} Ready ${what}.`,
  unready: (who, what, actors) => `${who} marca${n(actors)} ${what} como no Ready.`,
  nodeLost: (nodes) => `El controller manager no sabe nada de ${nodes}: NotReady.`,
  joined: (what, services) => `El controlador de EndpointSlice añade ${what} al Service ${services}.`,
  left: (what, services) => `El controlador de EndpointSlice saca ${what} del Service ${services}.`,
  rules: (hosts, what) => `kube-proxy reescribe en ${hosts} las reglas para ${what}.`,
  unschedulable: (what, why) => `El scheduler no encuentra nodo para ${what}: «${why}».`,
  warning: (who, what, why, actors) => `${who} avisa${n(actors)} de un problema con ${what}: «${why}».`,
  leader: (who) => `${who} pasa a ser el líder.`,
  programEnded: (who) => `Termina el proceso de ${who}.`,
  programStarted: (who) => `Arranca un proceso nuevo de ${who}.`,
  balanced: (hosts, isUp) => `El balanceador ${isUp ? 'vuelve a' : 'deja de'} enviar peticiones a ${hosts}.`,
  again: (what) => `Los mismos pasos se repiten con ${what}.`,
};

export type SlowlyWords = typeof english;

export const slowlyWords: Readonly<Record<LessonLanguage, SlowlyWords>> = { en: english, es: spanish };
