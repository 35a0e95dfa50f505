/** The time in a line of a system log. */

import { formatDate } from '../../../sim/lib/time/strftime.ts';

/** `Jan 01 09:00:00`, as journalctl writes it. */
export function syslogTime(atMs: number): string {
  return formatDate(atMs, '%b %d %T');
}
