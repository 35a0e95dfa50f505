/** Mentions flags of the API server that the simulator accepts, but does not act on. */
import { unsimulatedFlags } from '../../cluster/observe/components.ts';
import { type Finding, type Investigation, processesOf, remark } from '../finding.ts';

export function flagsWithoutEffect(context: Investigation): readonly Finding[] {
  return processesOf(context, 'kube-apiserver').flatMap((process) => {
    const flags = unsimulatedFlags(process);
    if (flags.length === 0) return [];
    return remark((words) => words.flagsWithoutEffect(`${process.host}/kube-apiserver`, flags.join(', ')));
  });
}
