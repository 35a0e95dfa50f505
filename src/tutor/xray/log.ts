/** Reads the log of a component or pod, as shown by `journalctl -u` or `crictl logs`. */

import type { Kernel } from '../../kernel/kernel.ts';
import type { Host } from '../../kernel/state.ts';
import { journal } from '../../linux/systemd/systemd-units.ts';
import { syslogTime } from '../../terminal/syslog.ts';
import { type Retired, retiredFlags } from '../../why/then-and-now.ts';

export interface LogTab {
  readonly tab: 'log';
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
const podLogs = '/var/log/pods/';

export function partLogOf(kernel: Kernel, host: Host, program: string): LogTab {
  const unit = `${program}.service`;
  if (host.logs.has(unit)) {
    const lines = journal(kernel, host.name, unit).slice(-linesShown);
    const texts = lines.map(
      ({ wallMs, identifier, text }) => `${syslogTime(wallMs)} ${host.name} ${identifier}: ${text}`,
    );
    return { tab: 'log', command: `journalctl -u ${program}`, lines: texts.map(viewOf) };
  }
  // The most recent container of this name, running or not.
  const path = newest(host, (name) => name.startsWith(podLogs) && name.includes(`/${program}/`));
  return { tab: 'log', command: `crictl logs ${program}`, lines: path === undefined ? [] : linesOf(host, path) };
}

/** The log of a component that is not running, with what replaced the flags that it rejects. */
export function lastLogOf(kernel: Kernel, host: Host, program: string): LogTab {
  const log = partLogOf(kernel, host, program);
  const last = log.lines.slice(-LAST_LINES).map(({ text }) => text);
  return { ...log, retired: retiredFlags(program, last.join('\n')) };
}

/** @returns the latest log of each container of a pod */
export function podLogOf(host: Host, namespace: string, pod: string): LogTab {
  const start = `${podLogs}${namespace}_${pod}_`;
  const containers = new Set(
    [...host.logs.keys()].flatMap((name) =>
      name.startsWith(start) ? [name.slice(start.length).split('/')[1] ?? ''] : [],
    ),
  );
  const lines = [...containers].flatMap((container) => {
    const path = newest(host, (name) => name.startsWith(start) && name.includes(`/${container}/`));
    const own = path === undefined ? [] : linesOf(host, path);
    return containers.size === 1 ? own : own.map((line) => ({ ...line, text: `[${container}] ${line.text}` }));
  });
  return { tab: 'log', command: `kubectl logs ${pod} -n ${namespace}`, lines };
}

function newest(host: Host, isWanted: (name: string) => boolean): string | undefined {
  let found: string | undefined;
  let at = -1;
  for (const [name, lines] of host.logs) {
    const last = lines.at(-1)?.at ?? 0;
    if (!isWanted(name) || last < at) continue;
    found = name;
    at = last;
  }
  return found;
}

function linesOf(host: Host, path: string): LogLineView[] {
  return (host.logs.get(path) ?? []).slice(-linesShown).map(({ text }) => viewOf(text));
}

/** Detects the level: klog lines start with a letter, etcd's are JSON with `level`. */
function viewOf(text: string): LogLineView {
  const level = /"level":"(\w+)"/.exec(text)?.[1] ?? /(?:^|: )([EFW])\d{4} /.exec(text)?.[1] ?? '';
  return {
    text,
    severity: /^(error|fatal|panic|E|F)$/.test(level) ? 'bad' : /^(warn|W)$/.test(level) ? 'warn' : 'plain',
  };
}
