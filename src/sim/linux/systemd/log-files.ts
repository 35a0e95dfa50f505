/** The files below /var/log of a node. They are not stored, but written from its logs when they are read. */

import { criLogLine } from '../../k8s/api/protocols/cri.ts';
import { kernelLines } from '../../kernel/kernel-log.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import type { ContainerdDisk } from '../containerd/containerd-state.ts';
import type { JournalLine, Logs } from './systemd-units.ts';

/** rsyslog writes the messages of all services and of the kernel into it. */
export const SYSLOG = '/var/log/syslog';

/** The kubelet's second name for each container's log, which log collectors read → the first. */
function containerLogs(containerd: ContainerdDisk | undefined): Map<string, string> {
  const names = new Map<string, string>();
  for (const { id, sandboxId, config } of containerd?.containers.values() ?? []) {
    const pod = containerd?.sandboxes.get(sandboxId)?.config;
    if (pod !== undefined)
      names.set(
        `/var/log/containers/${pod.name}_${pod.namespace}_${config.name}-${id}.log`,
        `${pod.logDirectory}/${config.logPath}`,
      );
  }
  return names;
}

/** The log to which a link in /var/log/containers leads. */
export function containerLogTarget(containerd: ContainerdDisk | undefined, path: string): string | undefined {
  return path.startsWith('/var/log/containers/') ? containerLogs(containerd).get(path) : undefined;
}

/** The paths of the containers' logs. */
export function containerLogPaths(logs: Logs, containerd: ContainerdDisk | undefined): string[] {
  const known = containerLogs(containerd);
  return [...new Set([...logs.keys(), ...known.values(), ...known.keys()])].filter((name) => name.startsWith('/'));
}

export function containerLogText(logs: Logs, containerd: ContainerdDisk | undefined, path: string): string | undefined {
  const known = containerLogs(containerd);
  const name = known.get(path) ?? path;
  return logs.get(name)?.map(criLogLine).join('') ?? ([...known.values()].includes(name) ? '' : undefined);
}

/** @param writtenMs  when somebody changed the file; what was logged before is no longer in it */
export function syslogText(host: string, logs: Logs, journal: readonly JournalLine[], writtenMs = 0): string {
  const messages = kernelLines((name) => logs.get(name)).map(({ at, wallMs, text }) => ({
    wallMs,
    identifier: 'kernel',
    text: `[${(at / 1e6).toFixed(6).padStart(12)}] ${text}`,
  }));
  return [...journal, ...messages]
    .filter(({ wallMs }) => wallMs > writtenMs)
    .sort((a, b) => a.wallMs - b.wallMs)
    .map(({ wallMs, identifier, text }) => `${formatDate(wallMs, '%b %e %T')} ${host} ${identifier}: ${text}\n`)
    .join('');
}
