import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { MemoryKinds } from './kinds.ts';

export const memorySpanish: Sentences<MemoryKinds> = {
  outOfMemory: ({ subject, victim }) =>
    `${subject} se quedó sin memoria, así que su kernel mató un contenedor de ${victim}.`,
  belowOwnLimit: ({ container, limit }) => `El contenedor ${container} no había llegado a su límite de ${limit}.`,
  wasEvicted: ({ pod }) => `El kubelet desalojó pod/${pod} por falta de memoria. Ese pod ya fue eliminado.`,
  tookMemory: ({ pod, owner, used, total }) =>
    `pod/${pod}${owner === undefined ? '' : ` de ${owner}`}, ya eliminado, ocupó ${used} de los ${total} del nodo.`,
  takesMemory: ({ subject, namespace, pods, used, total, limit }) => {
    const who = `${subject}${namespace === undefined ? '' : ` (${namespace})`}`;
    const bound = limit === undefined ? 'No tiene límite de memoria' : `Su límite de memoria de ${limit} lo permite`;
    return `${who} ocupó ${used} de los ${total} del nodo${pods > 1 ? `, con ${pods} pods` : ''}. ${bound}.`;
  },
};
