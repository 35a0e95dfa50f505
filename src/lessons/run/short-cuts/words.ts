/** What the tutor says about a short cut, as plain text. Each sentence must be true in any lesson. */
import { localizer } from '../../texts/localized-text.ts';

const english = {
  newWorkload: (name: string) =>
    `You deleted ${name} and created it again. Deleting a workload stops all its pods at once; a change in place replaces them one by one.`,
  newService: (name: string) =>
    `You deleted ${name} and created it again. It has a new cluster IP, so clients that keep the old one fail.`,
  newClaim: (name: string) => `You deleted ${name} and created it again. It has another volume, without the old data.`,
  impostor: (pod: string) =>
    `The pod ${pod} stands in for the real ones, but belongs to no controller: when it is lost, nobody replaces it.`,
  wideGrant: (subject: string, role: string, namespace: string) =>
    `${subject} now has the role ${role} in ${namespace || 'the whole cluster'}, which allows far more than it needs. Grant only the verbs and resources that it uses.`,
  noPolicies: (kind: string, namespace: string) =>
    `${namespace || 'The cluster'} has no ${kind} any more, so nothing enforces their rules. Correct a rule instead of deleting it.`,
  untilRestart: (outcome: string) => `This holds only until a restart: in a copy of your cluster, ${outcome}.`,
  restartInDoubt: (outcome: string, trouble: string) =>
    `After a restart in a copy of your cluster, ${outcome}. Your fix may still be right, because ${trouble}.`,
  noNewPod: (workload: string) => `${workload} could not create a new pod`,
  newPodWithoutNode: (workload: string) => `a new pod of ${workload} stayed Pending, without a node`,
  newPodUnready: (workload: string) => `a new pod of ${workload} was not Ready after two minutes`,
  newPodIn: (workload: string, status: string) => `a new pod of ${workload} showed ${status} after two minutes`,
  goalsLost: (workloads: string) => `the new pods of ${workloads} started, but the goal was no longer met`,
  noPodStarts: 'other new pods do not start either',
  nodeTakesNoPods: (node: string) => `${node} takes no new pods now`,
};

const spanish: typeof english = {
  newWorkload: (name) =>
    `Borraste ${name} y lo creaste de nuevo. Al borrarlo se paran todos sus pods a la vez; si lo modificas, se reemplazan uno a uno.`,
  newService: (name) =>
    `Borraste ${name} y lo creaste de nuevo. Tiene otra IP de clúster, y los clientes que conservan la anterior fallan.`,
  newClaim: (name) => `Borraste ${name} y lo creaste de nuevo. Tiene otro volumen, sin los datos de antes.`,
  impostor: (pod) =>
    `El pod ${pod} ocupa el lugar de los de verdad, pero no pertenece a ningún controlador: si se pierde, nadie lo reemplaza.`,
  wideGrant: (subject, role, namespace) =>
    `Ahora ${subject} tiene el rol ${role} en ${namespace || 'todo el clúster'}, que permite mucho más de lo que necesita. Concede solo los verbos y recursos que usa.`,
  noPolicies: (kind, namespace) =>
    `En ${namespace || 'el clúster'} ya no quedan ${kind}, así que nada aplica sus reglas. Corrige una regla en vez de borrarla.`,
  untilRestart: (outcome) => `Esto solo dura hasta un reinicio: en una copia de tu clúster, ${outcome}.`,
  restartInDoubt: (outcome, trouble) =>
    `Tras un reinicio en una copia de tu clúster, ${outcome}. Aun así, tu arreglo puede estar bien, porque ${trouble}.`,
  noNewPod: (workload) => `${workload} no pudo crear un pod nuevo`,
  newPodWithoutNode: (workload) => `un pod nuevo de ${workload} se quedó en Pending, sin nodo`,
  newPodUnready: (workload) => `un pod nuevo de ${workload} seguía sin estar Ready a los dos minutos`,
  newPodIn: (workload, status) => `un pod nuevo de ${workload} estaba en ${status} a los dos minutos`,
  goalsLost: (workloads) => `los pods nuevos de ${workloads} arrancaron, pero el objetivo dejó de cumplirse`,
  noPodStarts: 'tampoco arrancan otros pods nuevos',
  nodeTakesNoPods: (node) => `ahora ${node} no acepta pods nuevos`,
};

export type Phrase = (words: typeof english) => string;

export const localized = localizer({ en: english, es: spanish });
