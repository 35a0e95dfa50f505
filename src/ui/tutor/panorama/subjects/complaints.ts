/** What the cluster itself says about a pod or a component in trouble: the last error in its log, or its last warning. */

import { containerLog, podLogs, unitLog } from '../../../../sim/cluster/observe/logs.ts';
import { storedObject } from '../../../../sim/cluster/observe/revisions.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { eventsTabOf } from '../../xray/events.ts';
import { podKey } from '../subject.ts';

const longestComplaint = 62;
const lastLines = 6;
const errorWords =
  /error|fail|fatal|cannot|could not|can't|denied|refused|forbidden|not found|unknown|invalid|bad |timed? ?out/i;

/** The end of a message names its cause. */
export function endOf(message: string): string {
  const text = message.trim().replace(/\s+/g, ' ');
  return text.length <= longestComplaint ? text : `…${text.slice(1 - longestComplaint).replace(/^\S{0,14} /, '')}`;
}

/** @returns empty if its last lines report no error */
export function lastErrorOf({ kernel }: World, { metadata, spec }: Pod, container: string): string {
  const host = kernel.state.hosts.get(spec.nodeName ?? '');
  const lines = (host && podLogs(host, metadata.namespace ?? '', metadata.name).get(container)) ?? [];
  return endOf(lines.slice(-lastLines).findLast(({ text }) => errorWords.test(text.slice(0, 1_000)))?.text ?? '');
}

export function lastWarningOf({ kernel }: World, { metadata }: Pod): { reason: string; message: string } | undefined {
  const stored = storedObject(kernel.state, podKey(metadata));
  const event =
    stored && eventsTabOf(stored).events.find(({ isWarning, reason }) => isWarning && reason !== 'FailedScheduling');
  return event && { reason: event.reason, message: endOf(event.message) };
}

/** An error that ends a component, and one that it logs and goes on. */
const fatalLine = /^(Error|error|F\d{4})|command failed|"level":"(fatal|panic)"|flag provided but not defined/;
const errorLine = /^E\d{4}/;

/**
 * @param isRunning  its last error counts; otherwise only the one that it ended with, because a stopped component may have logged old ones
 * @returns          empty if there is none
 */
export function lastErrorOfPart({ kernel }: World, machine: string, program: string, isRunning: boolean): string {
  const host = kernel.state.hosts.get(machine);
  const lines = (host && (unitLog(kernel, host, program) ?? containerLog(host, program))) ?? [];
  const found = lines.slice(-lastLines).findLast(({ text }) => (isRunning ? errorLine : fatalLine).test(text));
  return endOf(found?.text.replace(/^.*?\berr="(.*?[^\\])".*$/, '$1').replaceAll('\\"', '"') ?? '');
}
