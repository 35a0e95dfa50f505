/** CPU time of the thread that reads keys. It leaves out V8's compiler and collector threads, and other load on the machine. */
import { existsSync, readFileSync } from 'node:fs';

export const schedulerStatistics = '/proc/thread-self/schedstat';
const hasStatistics = existsSync(schedulerStatistics);

/** @returns milliseconds since the start; outside Linux, those of all threads */
function mainThreadMs(): number {
  // This call also brings the kernel's statistics up to date, which otherwise lag by a tick.
  const { user, system } = process.cpuUsage();
  if (!hasStatistics) return (user + system) / 1_000;
  return Number.parseInt(readFileSync(schedulerStatistics, 'latin1'), 10) / 1_000_000;
}

export async function mainThreadCpuMs(work: () => unknown): Promise<number> {
  const before = mainThreadMs();
  await work();
  return mainThreadMs() - before;
}

/** @returns the most CPU time of one turn of the event loop during `work`, which is how long a key can wait */
export async function longestTaskMs(work: () => Promise<unknown>): Promise<number> {
  let longest = 0;
  let before = mainThreadMs();
  const look = () => {
    const now = mainThreadMs();
    longest = Math.max(longest, now - before);
    before = now;
  };
  const timer = setInterval(look, 1);
  await work().finally(() => clearInterval(timer));
  look();
  return longest;
}
