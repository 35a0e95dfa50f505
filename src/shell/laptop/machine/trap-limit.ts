/** Limits how long the traps of an interrupted script run. */
import type { Gateway } from '../gateway/gateway.ts';

/** Real time, for a person who has pressed Ctrl-C and watches the cluster at its pace. */
const PATIENCE_MS = 2_000;
/** Without a pace, the limits are the same on every computer. */
const LIMIT_MS = 60_000;
const LIMIT_ROUNDS = 500;

/** @returns a function that cancels the limit */
export function limitTraps(gateway: Gateway, end: () => void): () => void {
  if (gateway.pace !== undefined) {
    const timer = setTimeout(end, PATIENCE_MS);
    return () => clearTimeout(timer);
  }
  const over = new AbortController();
  const cancelAlarm = gateway.alarmAfterRounds(LIMIT_ROUNDS, end);
  // An alarm would never ring for a trap that waits for input, because no time passes then.
  void gateway.runInTurn(async (own) => {
    await own.sleep(LIMIT_MS, over.signal);
    if (!over.signal.aborted) end();
  });
  return () => {
    cancelAlarm();
    over.abort();
  };
}
