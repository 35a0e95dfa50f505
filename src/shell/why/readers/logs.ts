/** Reads what the containers of a pod have logged. */

import { containerOfLog } from '../../../sim/cluster/observe/limits/met-limits.ts';
import type { Pod } from '../../../sim/k8s/api/types.ts';
import type { LogLine } from '../../../sim/kernel/state.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import { type Finding, type Investigation, machineOfNode, remark } from '../core/finding.ts';

/** Enough for a server's messages at its start. */
const LAST_LINES = 20;
const RECENT_US = 120 * SECOND;

/** As servers, database clients, scripts and the runtimes of languages write them. */
const ERROR =
  /\[(error|crit|emerg|\w+:error)\]|\b(ERROR|FATAL|E(CONN[A-Z]+|NOTFOUND|TIMEDOUT))\b|([Ee]rror|Exception|fatal|panic):|level"?[=:]"?(error|fatal)|^([Ee]rror\b|(wget|curl|nc): )|Access denied|NOAUTH|WRONGPASS|([Cc]ould not|[Cc]an(no|')t|[Uu]nable to|[Ff]ailed to) (connect|open|resolve)|Connection refused|: (Permission denied|not found)$/;

export interface LoggedError {
  readonly container: string;
  readonly text: string;
}

/** The newest error of each container that runs, sidecars included. One that has restarted may have logged it in the run before. */
export function loggedErrors(context: Investigation, pod: Pod): readonly LoggedError[] {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const sidecars = initContainerStatuses.filter(({ state }) => state?.terminated?.exitCode !== 0);
  const since = context.askedUs - RECENT_US;
  const errorIn = (lines: readonly LogLine[]) =>
    lines.findLast(({ at, text }, i) => (at >= since || i >= lines.length - LAST_LINES) && ERROR.test(text));
  return [...sidecars, ...containerStatuses].flatMap(({ name, ready, restartCount = 0 }) => {
    const before = ready === true ? [] : linesOf(context, pod, `${name}/${restartCount - 1}`);
    const line = errorIn(linesOf(context, pod, name)) ?? errorIn(before);
    return line === undefined ? [] : { container: name, text: line.text };
  });
}

/** An error beside a failing probe is no proof, so it is a remark. @param said  what the user reads already */
export function remarksOn(errors: readonly LoggedError[], said: string): readonly Finding[] {
  return errors
    .filter(({ text }) => !said.includes(text.trim()))
    .map(({ container, text }) => remark({ kind: 'containerLogged', container, error: text }));
}

/** The last lines of a container; by default, of the pod's newest one. */
export function logOf(context: Investigation, pod: Pod, container?: string): readonly string[] {
  return linesOf(context, pod, container)
    .slice(-LAST_LINES)
    .map(({ text }) => text);
}

/** @param container  its name, or `NAME/RESTARTS` for an earlier run */
export function linesOf(context: Investigation, { metadata, spec }: Pod, container?: string): readonly LogLine[] {
  const logs = context.state.hosts.get(machineOfNode(context, spec.nodeName))?.logs;
  const matches = (path: string) =>
    container === undefined || containerOfLog(path)?.container === container || path.endsWith(`/${container}.log`);
  const name = [...(logs?.keys() ?? [])].findLast(
    (each) => each.includes(`/${metadata.namespace}_${metadata.name}_`) && matches(each),
  );
  return logs?.get(name ?? '') ?? [];
}
