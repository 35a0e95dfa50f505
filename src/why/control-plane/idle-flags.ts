/** Mentions flags of the API server that the simulator accepts, but does not act on. */
import { NOT_SIMULATED } from '../../k8s/apiserver/start/startup.ts';
import { type Finding, type Investigation, processesOf, remark } from '../finding.ts';

export function flagsWithoutEffect(context: Investigation): readonly Finding[] {
  return processesOf(context, 'kube-apiserver').flatMap(({ host, args }) => {
    const flags = args.map((arg) => arg.replace(/=.*/s, '')).filter((flag) => NOT_SIMULATED.has(flag.slice(2)));
    if (flags.length === 0) return [];
    return remark((words) => words.flagsWithoutEffect(`${host}/kube-apiserver`, [...new Set(flags)].join(', ')));
  });
}
