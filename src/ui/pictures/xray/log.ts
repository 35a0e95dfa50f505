/** Reads the log of a component or pod, as shown by `journalctl -u` or `crictl logs`. */

import { syslogTime } from '../../../shell/laptop/text/syslog.ts';
import { type Retired, retiredFlags } from '../../../shell/why/retired/then-and-now.ts';
import { containerLog, podLogs, unitLog } from '../../../sim/cluster/observe/logs.ts';
import type { Host, Kernel } from '../../../sim/cluster/world.ts';

export interface LogTab {
  readonly kind: 'log';
  /** The command that prints the same log. */
  readonly command: string;
  /** Newest last. */
  readonly lines: readonly LogLineView[];
  /** Retired flags with which the component failed to start. */
  readonly retired?: readonly Retired[];
}

export interface LogLineView {
  readonly text: string;
  readonly severity: 'bad' | 'plain' | 'warn';
}

/** Maximum number of lines; `command` shows the rest. */
const linesShown = 400;
/** Number of lines in which a component says why it ends. */
const LAST_LINES = 20;

export function partLogOf(kernel: Kernel, host: Host, program: string): LogTab {
  const journal = unitLog(kernel, host, program);
  if (journal === undefined)
    return { kind: 'log', command: `crictl logs ${program}`, lines: lastLines(containerLog(host, program)) };
  const lines = journal
    .slice(-linesShown)
    .map(({ wallMs, identifier, text }) => viewOf(`${syslogTime(wallMs)} ${host.name} ${identifier}: ${text}`));
  return { kind: 'log', command: `journalctl -u ${program}`, lines };
}

/** The log of a component that is not running, with what replaced the flags that it rejects. */
export function lastLogOf(kernel: Kernel, host: Host, program: string): LogTab {
  const log = partLogOf(kernel, host, program);
  const last = log.lines.slice(-LAST_LINES).map(({ text }) => text);
  return { ...log, retired: retiredFlags(program, last.join('\n')) };
}

/** @returns the latest log of each container of a pod */
export function podLogOf(host: Host, namespace: string, pod: string): LogTab {
  const logs = podLogs(host, namespace, pod);
  const lines = [...logs].flatMap(([container, log]) =>
    lastLines(log).map((line) => (logs.size === 1 ? line : { ...line, text: `[${container}] ${line.text}` })),
  );
  return { kind: 'log', command: `kubectl logs ${pod} -n ${namespace}`, lines };
}

function lastLines(log: readonly { readonly text: string }[]): LogLineView[] {
  return log.slice(-linesShown).map(({ text }) => viewOf(text));
}

/** Detects the level: klog lines start with a letter, etcd's are JSON with `level`. */
function viewOf(text: string): LogLineView {
  const level = /"level":"(\w+)"/.exec(text)?.[1] ?? /(?:^|: )([EFW])\d{4} /.exec(text)?.[1] ?? '';
  return {
    text,
    severity: /^(error|fatal|panic|E|F)$/.test(level) ? 'bad' : /^(warn|W)$/.test(level) ? 'warn' : 'plain',
  };
}
