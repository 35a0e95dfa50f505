/** `/var/log/syslog`: rsyslog writes the messages of all services and of the kernel into it. */

import type { World } from '../cluster/world.ts';
import { formatDate } from '../lib/time/strftime.ts';
import { journal } from '../linux/systemd/systemd-units.ts';

export const SYSLOG = '/var/log/syslog';

/** @param writtenMs  when somebody changed the file; what was logged before is no longer in it */
export function syslogSince({ kernel }: World, host: string, writtenMs: number): string {
  const messages = (kernel.state.hosts.get(host)?.logs.get('dmesg') ?? []).map(({ at, wallMs, text }) => ({
    wallMs,
    identifier: 'kernel',
    text: `[${(at / 1e6).toFixed(6).padStart(12)}] ${text}`,
  }));
  return [...journal(kernel, host), ...messages]
    .filter(({ wallMs }) => wallMs > writtenMs)
    .sort((a, b) => a.wallMs - b.wallMs)
    .map(({ wallMs, identifier, text }) => `${formatDate(wallMs, '%b %e %T')} ${host} ${identifier}: ${text}\n`)
    .join('');
}

/** `Jan 01 09:00:00`, as journalctl writes it. */
export function syslogTime(atMs: number): string {
  return formatDate(atMs, '%b %d %T');
}
