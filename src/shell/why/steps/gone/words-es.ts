import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { GoneKinds, Sender } from './kinds.ts';

export const goneSpanish: Sentences<GoneKinds> = {
  gone: ({ subject, namespace }) => `${subject} ya no existe${inNamespace(namespace)}.`,
  deletedBy: ({ subject, sender, isEviction }) => `${who(sender)} ${isEviction ? 'desalojó' : 'borró'} ${subject}`,
  deletedByOwner: ({ subject, owner }) => `${owner} borró su ${subject}`,
  scaledAway: ({ subject, owner }) => `${owner} redujo sus réplicas y borró ${subject}`,
  deletedWith: ({ subject, sender, whole }) => `${who(sender)} borró ${subject} junto con ${whole}`,
  ownerless: ({ subject, owner, namespace }) =>
    `el recolector de basura borró ${subject}: no encontró a su dueño ${owner} con ese uid${inNamespace(namespace)}`,
  ttlExpired: ({ subject }) => `el controlador de TTL borró ${subject}: había pasado su ttlSecondsAfterFinished`,
  taintEvicted: ({ subject, node }) =>
    `el controlador de desalojo por taints borró ${subject}: ${node} tenía un taint NoExecute`,
  preempted: ({ subject, error }) =>
    `el scheduler borró ${subject} para un pod de mayor prioridad${error && `: ${error}`}`,
  deletionEnded: ({ sender, finalizers }) =>
    `${who(sender)} ${finalizers === '' ? '' : `quitó el finalizer ${finalizers}, y así `}completó el borrado`,
  deleterUnknown: ({ subject }) => `No hay registro del borrado de ${subject}.`,
  lastEvent: ({ reason, error }) => `Último evento: ${reason}: ${error}`,
};

const CONTROLLERS = new Map([
  ['generic-garbage-collector', 'el recolector de basura'],
  ['apiserver', 'el API server'],
]);

function who(sender: Sender): string {
  if (sender.is === 'controller') return CONTROLLERS.get(sender.controller) ?? `el ${sender.controller}`;
  if (sender.is === 'kubelet') return `el kubelet de ${sender.node}`;
  return `el usuario ${sender.user}${sender.client === '' ? '' : ` (${sender.client})`}`;
}

function inNamespace(namespace: string): string {
  return namespace === '' ? '' : ` en el namespace ${namespace}`;
}
