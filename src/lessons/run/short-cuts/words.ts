/** What the tutor says about a short cut, as plain text. Each sentence must be true in any lesson. */
import { localizer } from '../../texts/localized-text.ts';

const english = {
  newWorkload: (name: string) =>
    `You deleted ${name} and created it again. Deleting a workload stops all its pods at once; a change in place replaces them one by one.`,
  newService: (name: string) =>
    `You deleted ${name} and created it again. It has a new cluster IP, so clients that keep the old one fail.`,
  newClaim: (name: string) => `You deleted ${name} and created it again. It has another volume, without the old data.`,
  impostor: (pod: string) =>
    `The pod ${pod} has the labels of the real ones, but belongs to no controller: when it is lost, nobody replaces it.`,
  wideGrant: (subject: string, role: string, namespace: string) =>
    `${subject} now has the role ${role} in ${namespace || 'the whole cluster'}, which allows far more than it needs. Grant only the verbs and resources that it uses.`,
  noPolicies: (kind: string, namespace: string) =>
    `${namespace || 'The cluster'} has no ${kind} any more, so nothing enforces their rules. Correct a rule instead of deleting it.`,
  hugeLimit: (name: string, resource: string, limit: string) =>
    `The ${resource} limit of ${name} is ${limit}, more than any node has, so it limits nothing.`,
  tinyRequest: (name: string, request: string) =>
    `${name} requests ${request} of memory, less than a megabyte, so the scheduler reserves next to nothing for it. Check the unit.`,
  hugeQuota: (name: string, field: string, value: string) =>
    `The quota ${name} allows ${field}=${value}, so the nodes are likely to be full before it stops anything. Choose a value near what is needed.`,
  slowProbe: (name: string, probe: string, minutes: number) =>
    `The ${probe} of ${name} may take ${minutes} minutes to fail, so a program that hangs goes unnoticed that long.`,
  manyReplicas: (name: string, count: number, needed: number) =>
    `${name} asks for ${count} pods, and the task needs ${needed}. The others take room from other work.`,
  overNodes: (range: string) =>
    `The range ${range} overlaps the network of the nodes, so an address could be given out that a machine already has.`,
  overPods: (range: string) =>
    `The Services' range ${range} overlaps the pod network, so a Service and a pod could get the same address.`,
  publicRange: (range: string) =>
    `The range ${range} has addresses of the internet, and a Service would hide the real owner of its address. Choose a private range.`,
  reboot: (machines: string) =>
    `You rebooted ${machines}. A reboot stops all pods there, and can erase a fault's evidence. Find the cause, and repair only that.`,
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
    `El pod ${pod} tiene las etiquetas de los pods de verdad, pero no pertenece a ningún controlador: si se pierde, nadie lo reemplaza.`,
  wideGrant: (subject, role, namespace) =>
    `Ahora ${subject} tiene el rol ${role} en ${namespace || 'todo el clúster'}, que permite mucho más de lo que necesita. Concede solo los verbos y recursos que usa.`,
  noPolicies: (kind, namespace) =>
    `En ${namespace || 'el clúster'} ya no quedan ${kind}, así que nada aplica sus reglas. Corrige una regla en vez de borrarla.`,
  hugeLimit: (name, resource, limit) =>
    `El límite de ${resource} de ${name} es ${limit}, más de lo que tiene cualquier nodo, así que no limita nada.`,
  tinyRequest: (name, request) =>
    `${name} pide ${request} de memoria, menos de un megabyte, así que el scheduler no le reserva casi nada. Revisa la unidad.`,
  hugeQuota: (name, field, value) =>
    `La cuota ${name} permite ${field}=${value}, así que los nodos pueden llenarse antes de que frene nada. Elige un valor cercano al necesario.`,
  slowProbe: (name, probe, minutes) =>
    `La ${probe} de ${name} puede tardar ${minutes} minutos en fallar, y en ese tiempo nadie nota si el programa se cuelga.`,
  manyReplicas: (name, count, needed) =>
    `${name} pide ${count} pods, y la tarea necesita ${needed}. Los demás quitan espacio a otros trabajos.`,
  overNodes: (range) =>
    `El rango ${range} se solapa con la red de los nodos, así que podría asignarse una dirección que ya tiene una máquina.`,
  overPods: (range) =>
    `El rango de Services ${range} se solapa con la red de pods, así que un Service y un pod podrían recibir la misma dirección.`,
  publicRange: (range) =>
    `El rango ${range} tiene direcciones de internet, y un Service taparía al verdadero dueño de su dirección. Elige un rango privado.`,
  reboot: (machines) =>
    `Reiniciaste ${machines}. Eso detiene todos sus pods, y puede borrar las pruebas de un fallo. Busca la causa, y arregla solo eso.`,
  untilRestart: (outcome) => `Esto solo dura hasta un reinicio: en una copia de tu clúster, ${outcome}.`,
  restartInDoubt: (outcome, trouble) =>
    `Tras un reinicio en una copia de tu clúster, ${outcome}. Aun así, tu arreglo puede estar bien, porque ${trouble}.`,
  noNewPod: (workload) => `${workload} no pudo crear un pod nuevo`,
  newPodWithoutNode: (workload) => `un pod nuevo de ${workload} se quedó en Pending, sin nodo`,
  newPodUnready: (workload) => `un pod nuevo de ${workload} seguía sin estar listo a los dos minutos`,
  newPodIn: (workload, status) => `un pod nuevo de ${workload} estaba en ${status} a los dos minutos`,
  goalsLost: (workloads) => `los pods nuevos de ${workloads} arrancaron, pero el objetivo dejó de cumplirse`,
  noPodStarts: 'tampoco arrancan otros pods nuevos',
  nodeTakesNoPods: (node) => `ahora ${node} no acepta pods nuevos`,
};

export type Phrase = (words: typeof english) => string;

export const localized = localizer({ en: english, es: spanish });
