import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { OverloadKinds } from './kinds.ts';

export const overloadEnglish: Sentences<OverloadKinds> = {
  requestIsSlow: ({ subject, client, seconds }) => `${subject} from ${client} is slow: it takes ${seconds} s.`,
  queuesUp: ({ subject, seconds }) => `${subject} is overloaded: requests wait up to ${seconds} s for the CPU.`,
  needsCores: ({ needed, granted }) => `Its traffic needs ${needed} cores, and its pods get ${granted}.`,
  multipliesLoad: ({ subject, request }) => `${subject} multiplies the load: it retries ${request}, which fails.`,
  isThrottled: ({ subject, limit }) => `${subject} is throttled at its CPU limit of ${limit}.`,
  usesOneCore: ({ subject }) => `${subject} has too few pods for this load: each uses one core at most.`,
  fillsNode: ({ subject, node }) => `${subject} has more work on ${node} than that node has cores.`,
  takesCores: ({ subject, namespace, node, cores }) =>
    `${subject}${namespace === undefined ? '' : ` (${namespace})`} takes ${cores} cores of ${node}. A busy node shares its cores by the pods' CPU requests.`,
};
