/** The sentences of a replay, which a screen reader gets too. */

import type { Action, Trigger } from '../../../../sim/cluster/observe/close-ups/control-loop.ts';
import type { Bilingual } from '../../../../sim/lib/language.ts';
import { counted, plural } from '../../../../sim/lib/language.ts';
import { spanishVerbs } from './loop-words.ts';

const noun = (kind: string) => (kind === 'Pod' ? 'pod' : kind);

const english = {
  heard: ({ type, kind }: Trigger): string => {
    if (type === 'listed') return 'It heard no events while it was away: it lists what exists now.';
    const news = {
      added: 'was created',
      deleted: 'was deleted',
      scaled: 'was scaled',
      edited: 'was edited',
      relabelled: 'has other labels',
      released: 'has lost its owner',
      adopted: 'has a new owner',
      ended: 'has ended',
      status: 'has a new status',
    };
    return `The watch tells this controller that a ${noun(kind)} ${news[type]}.`;
  },
  timer: 'A timer brings the name back into the queue.',
  cached: 'It updates its cache: it decides from this copy, not from the API.',
  onlyLatest: (wanted: number) => `The cache holds only the latest number, ${wanted}. Earlier ones are lost.`,
  queued: (kind: string) => `The queue gets the ${noun(kind)}’s name, but not what happened.`,
  compared: (wanted: number, found: number) =>
    `It counts afresh: ${wanted} wanted, ${found} found, ${wanted === found ? 'but a pod must change' : `so ${Math.abs(wanted - found)} too ${wanted > found ? 'few' : 'many'}`}.`,
  comparedSet: (wanted: number, found: number) => `The Deployment wants ${wanted}, and its ReplicaSet says ${found}.`,
  noSet: 'No ReplicaSet has the Deployment’s pod template yet.',
  history: 'It has more old ReplicaSets than revisionHistoryLimit allows.',
  rollout: (fresh: number, old: number) =>
    `The current template has ${counted(fresh, 'replica')}, and older ones have ${old}.`,
  mismatch: (kind: string) => `A ${noun(kind)} that it owns no longer matches its selector.`,
  match: (kind: string) => `A ${noun(kind)} without an owner matches its selector.`,
  deletedOwner: (kind: string) => `The ${noun(kind)}’s ownerReference names a deleted owner.`,
  orphanPolicy: 'It was deleted with the policy orphan: what it owns must stay.',
  wrote: ({ verb: action, kind, count: number, replicas }: Action): string => {
    const what = counted(number, noun(kind));
    if (replicas) return `It scales a ReplicaSet from ${replicas.from} to ${replicas.to}, and touches no pod itself.`;
    if (action === 'release') return `It removes the ownerReference from ${what}, and stops nothing.`;
    if (action === 'adopt') return `It adopts ${what} by writing an ownerReference.`;
    return `It asks the API server to ${action} ${what}.`;
  },
  rolled: (from: number, to: number) =>
    to > from
      ? `There is room, so the new ReplicaSet grows from ${from} to ${to}.`
      : `It can spare old pods now: their ReplicaSet goes from ${from} to ${to}.`,
  refused: (status: number) =>
    status === 0 ? 'The write gets no answer.' : `The API server refuses the write with ${status}.`,
  backsOff: 'It never gives up, but waits twice as long after each failure.',
  settled: (pods: number) => `The watch brings the result: ${pods} wanted, ${pods} found. The loop rests.`,
  unsettled: 'It is not done yet, and goes on when the watch brings more news.',
  stored: (wanted: number, found: number) =>
    `The API server only stores it: ${wanted} wanted, and ${counted(found, 'pod')}.`,
  absent: (pods: number) =>
    `The workload is gone, and ${pods === 0 ? 'so are its pods' : `${counted(pods, 'pod is', 'pods are')} still there`}.`,
  stale: 'The news has not reached its cache, so it sees nothing to do.',
  resumed: 'The controller runs, and waits for news.',
  lastRound: 'Its last round:',
  halts: {
    stopped: 'No controller manager runs, so nobody compares or corrects.',
    standby: 'A controller manager runs, but may not act without the Lease.',
    frozen: 'The controller manager is frozen: its cache stays as it was.',
    switchedOff: 'The flag --controllers leaves this controller out.',
    starting: 'The controller manager leads now, and first fills its cache.',
    disconnected: 'Its watch has failed, so its cache stays as it was.',
  },
  namespace: {
    active: 'The namespace is Active, so its controller has nothing to do.',
    waiting: 'The namespace is Terminating: it stays until it is empty.',
    deleting: 'The controller deletes what the namespace holds, pods first.',
    held: 'A finalizer keeps an object, and that keeps the namespace.',
    gone: 'The namespace is not there, so nothing is left to do.',
  },
};

export type NarrationWords = typeof english;

const spanish: NarrationWords = {
  heard: ({ type, kind }) => {
    if (type === 'listed') return 'No oyó nada mientras no estaba: lista lo que existe ahora.';
    const news = {
      added: 'se creó',
      deleted: 'se borró',
      scaled: 'se escaló',
      edited: 'se editó',
      relabelled: 'tiene otras etiquetas',
      released: 'perdió su dueño',
      adopted: 'tiene nuevo dueño',
      ended: 'terminó',
      status: 'cambió de estado',
    };
    return `El watch avisa a este controlador: un ${noun(kind)} ${news[type]}.`;
  },
  timer: 'Un temporizador devuelve el nombre a la cola.',
  cached: 'Actualiza su caché: decide con esta copia, sin preguntar a la API.',
  onlyLatest: (wanted) => `La caché solo tiene el último número, ${wanted}. Los anteriores no cuentan.`,
  queued: (kind) => `La cola recibe el nombre del ${noun(kind)}, pero no lo que pasó.`,
  compared: (wanted, found) => {
    const difference = Math.abs(wanted - found);
    const result = `así que ${wanted > found ? plural(difference, 'falta', 'faltan') : plural(difference, 'sobra', 'sobran')} ${difference}`;
    return `Cuenta de nuevo: pide ${wanted} y tiene ${found}, ${difference === 0 ? 'pero un pod debe cambiar' : result}.`;
  },
  comparedSet: (wanted, found) => `El Deployment pide ${wanted}, y su ReplicaSet dice ${found}.`,
  noSet: 'Ningún ReplicaSet tiene aún la plantilla del Deployment.',
  history: 'Tiene más ReplicaSets antiguos que su revisionHistoryLimit.',
  rollout: (fresh, old) => `La plantilla actual tiene ${counted(fresh, 'réplica')}, y las anteriores, ${old}.`,
  mismatch: (kind) => `Un ${noun(kind)} suyo ya no coincide con su selector.`,
  match: (kind) => `Un ${noun(kind)} sin dueño coincide con su selector.`,
  deletedOwner: (kind) => `La ownerReference del ${noun(kind)} nombra a un dueño borrado.`,
  orphanPolicy: 'Se borró con la política orphan: lo que posee debe quedarse.',
  wrote: ({ verb: action, kind, count: number, replicas }) => {
    const what = counted(number, noun(kind));
    if (replicas) return `Escala un ReplicaSet de ${replicas.from} a ${replicas.to}, sin tocar ningún pod.`;
    if (action === 'release') return `Quita la ownerReference de ${what}, y no detiene nada.`;
    if (action === 'adopt') return `Adopta ${what} escribiendo una ownerReference.`;
    return `Pide al API server ${spanishVerbs[action]} ${what}.`;
  },
  rolled: (from, to) =>
    to > from
      ? `Hay margen, así que el ReplicaSet nuevo crece de ${from} a ${to}.`
      : `Ya puede quitar pods antiguos: su ReplicaSet baja de ${from} a ${to}.`,
  refused: (status) =>
    status === 0 ? 'La escritura no recibe respuesta.' : `El API server rechaza la escritura con ${status}.`,
  backsOff: 'Nunca se rinde, pero espera el doble después de cada fallo.',
  settled: (pods) => `El watch trae el resultado: pide ${pods} y tiene ${pods}. El bucle descansa.`,
  unsettled: 'Aún no termina: seguirá cuando el watch traiga más avisos.',
  stored: (wanted, found) => `El API server solo lo guarda: pide ${wanted}, y hay ${counted(found, 'pod')}.`,
  absent: (pods) =>
    `La carga de trabajo ya no existe, y ${pods === 0 ? 'sus pods tampoco' : `aún ${plural(pods, 'queda', 'quedan')} ${counted(pods, 'pod')}`}.`,
  stale: 'El aviso no ha llegado a su caché, así que no ve nada que hacer.',
  resumed: 'El controlador funciona y espera avisos.',
  lastRound: 'Su última vuelta:',
  halts: {
    stopped: 'Sin controller manager, nadie compara ni corrige.',
    standby: 'Hay un controller manager, pero no puede actuar sin el Lease.',
    frozen: 'El controller manager está congelado: su caché no cambia.',
    switchedOff: 'El flag --controllers deja fuera a este controlador.',
    starting: 'El controller manager ya es líder, y primero llena su caché.',
    disconnected: 'Su watch falló, así que su caché se queda como estaba.',
  },
  namespace: {
    active: 'El namespace está Active: su controlador no tiene trabajo.',
    waiting: 'El namespace está Terminating: se queda hasta estar vacío.',
    deleting: 'El controlador borra lo que contiene, primero los pods.',
    held: 'Un finalizer retiene un objeto, y este retiene el namespace.',
    gone: 'El namespace no existe, así que no queda nada que hacer.',
  },
};

export const narrationWords: Bilingual<NarrationWords> = { en: english, es: spanish };
