/** The levels of syslog, from 0 to 7, as `dmesg --level` names them. */
export const LOG_LEVELS = ['emerg', 'alert', 'crit', 'err', 'warn', 'notice', 'info', 'debug'];

/** The kernel's log stores only text, so the level follows from the message. */
export function kernelLevel(message: string): number {
  if (/^(Memory cgroup o|O)ut of memory/.test(message)) return 3;
  if (message.startsWith('audit')) return 5;
  return /^(oom-kill:|memory: usage|Tasks in )/.test(message) ? 6 : 4;
}
