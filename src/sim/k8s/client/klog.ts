/** Log lines in the format of Kubernetes components: severity, date, time, thread, source, message. Models k8s.io/klog/v2. */

import type { Io } from '../../kernel/io.ts';
import { goQuote } from '../../lib/go-quote.ts';
import { civilTime } from '../../lib/time/time.ts';

export type Severity = 'I' | 'W' | 'E' | 'F';

/** Writes a line to the process's log: `I0101 09:00:00.000000       1 server.go:199] "Version info"`. */
export function klog(io: Io, severity: Severity, source: string, message: string): void {
  io.log(klogLine(io, severity, source, message, 1));
}

/** The value of a key in a structured line. One with several lines is indented between `<` and `>`. */
export function klogValue(text: string): string {
  return text.includes('\n') ? `<\n\t${text.replace(/\n$/, '').replaceAll('\n', '\n\t')}\n >` : goQuote(text);
}

/** @param pid  default: that of a program started in a terminal */
export function klogLine(io: Io, severity: Severity, source: string, message: string, pid = 4242): string {
  const ms = io.wallMs();
  const t = civilTime(ms);
  const two = (n: number) => String(n).padStart(2, '0');
  const micros = String((((ms % 1_000) + 1_000) % 1_000) * 1_000 + (io.now % 1_000)).padStart(6, '0');
  const time = `${two(t.hour)}:${two(t.minute)}:${two(t.second)}.${micros}`;
  return `${severity}${two(t.month)}${two(t.day)} ${time} ${String(pid).padStart(7)} ${source}] ${message}`;
}
