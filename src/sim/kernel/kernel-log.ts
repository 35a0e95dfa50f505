/** The log of a machine's kernel. It keeps the lines of earlier boots, as /var/log/syslog does. */

import type { LogLine } from './state.ts';

export const KERNEL_LOG = 'dmesg';
/** Has an empty line for each time that the machine was switched on again. */
export const BOOT_LOG = 'boots';

type ReadLog = (name: string) => readonly LogLine[] | undefined;

/** The lines of all boots. `at` counts from the boot that has written the line. */
export function kernelLines(read: ReadLog): LogLine[] {
  const boots = read(BOOT_LOG) ?? [];
  return (read(KERNEL_LOG) ?? []).map((line) => ({
    ...line,
    at: line.at - (boots.findLast(({ at }) => at <= line.at)?.at ?? 0),
  }));
}

/** What `dmesg` prints: the lines since the last boot. */
export function ringBuffer(read: ReadLog): LogLine[] {
  const bootedAt = read(BOOT_LOG)?.at(-1)?.at ?? 0;
  return (read(KERNEL_LOG) ?? []).flatMap((line) => (line.at < bootedAt ? [] : { ...line, at: line.at - bootedAt }));
}
