/**
 * Shells and their commands run concurrently: virtual time passes only while all of them wait. Each is a task that waits through its own gateway. Only
 * one of them runs at a time, in the order of their start, so that their output and effects have a deterministic order.
 */

export interface Wait {
  /** Virtual microseconds. */
  readonly until: number;
  done(): boolean;
}

export interface ShellTask {
  /** What it waits for now; empty while it runs. */
  readonly waits: Set<Wait>;
  /** False for work that a command or the library runs beside itself. */
  readonly takesTurns: boolean;
}

/** All tasks of a shell. Any waiting task may run the world, and real time decides which does. So no answer here depends on who asks. */
export interface ShellTasks {
  readonly all: Set<ShellTask>;
  /** Whether a task is running or can continue, so that virtual time must not pass. */
  isHeld(now: number): boolean;
  /** Whether a task may continue after this wait. Those that take no turns go first, because nothing can block them. */
  hasTurn(now: number, mine: ShellTask, wait: Wait): boolean;
  /** Virtual time in microseconds when the next task wakes up. */
  nextUs(): number;
}

export function createShellTasks(): ShellTasks {
  const all = new Set<ShellTask>();
  /** @param before  only the waits that began before this one count */
  const isDue = ({ waits }: ShellTask, now: number, before?: Wait) => {
    for (const wait of waits) {
      if (wait === before) break;
      if (now >= wait.until || wait.done()) return true;
    }
    return false;
  };
  return {
    all,
    isHeld(now) {
      for (const task of all) if (task.waits.size === 0 || isDue(task, now)) return true;
      return false;
    },
    hasTurn(now, mine, wait) {
      let isOlder = true;
      for (const task of all) {
        if (task === mine) isOlder = false;
        if (task.takesTurns && mine.takesTurns && task.waits.size === 0) return false;
        const goesFirst = task.takesTurns === mine.takesTurns ? isOlder : mine.takesTurns;
        if (goesFirst && isDue(task, now)) return false;
      }
      return !isDue(mine, now, wait);
    },
    nextUs() {
      let next = Number.MAX_SAFE_INTEGER;
      for (const task of all) for (const { until } of task.waits) next = Math.min(next, until);
      return next;
    },
  };
}
