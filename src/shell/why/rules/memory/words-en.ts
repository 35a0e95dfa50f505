import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { MemoryKinds } from './kinds.ts';

export const memoryEnglish: Sentences<MemoryKinds> = {
  outOfMemory: ({ subject, victim }) => `${subject} ran out of memory, so its kernel killed a container of ${victim}.`,
  belowOwnLimit: ({ container, limit }) => `The container ${container} had not reached its own limit of ${limit}.`,
  wasEvicted: ({ pod }) => `The kubelet evicted pod/${pod} for lack of memory. That pod has been deleted since.`,
  tookMemory: ({ pod, owner, used, total }) =>
    `The deleted pod/${pod}${owner === undefined ? '' : ` of ${owner}`} took ${used} of the node's ${total}.`,
  takesMemory: ({ subject, namespace, pods, used, total, limit }) => {
    const who = `${subject}${namespace === undefined ? '' : ` (${namespace})`}`;
    const bound = limit === undefined ? 'It has no memory limit' : `Its memory limit of ${limit} allows that`;
    return `${who} took ${used} of the node's ${total}${pods > 1 ? `, with ${pods} pods` : ''}. ${bound}.`;
  },
};
