/**
 * Fails a test file that leaves a simulation running, such as a shell's job that never ends. Files share their worker, so that job would take half
 * the time of all later files, and would freeze one that stops the real clock.
 */
import { scheduler, setTimeout } from 'node:timers/promises';
import { afterAll, vi } from 'vitest';

const PATIENCE_MS = 60_000;

/** A running simulation always waits for its next turn of the event loop. */
async function isWorking(): Promise<boolean> {
  await setTimeout(1);
  return process.getActiveResourcesInfo().includes('Immediate');
}

/** Withholds that turn, so that the later files can pass. */
async function stopWork(): Promise<void> {
  const turn = vi.spyOn(scheduler, 'yield').mockReturnValue(new Promise(() => {}));
  await setTimeout(1_000);
  turn.mockRestore();
}

afterAll(async () => {
  const patience = AbortSignal.timeout(PATIENCE_MS);
  while (await isWorking()) {
    if (!patience.aborted) continue;
    await stopWork();
    throw new Error('A simulation still runs after the last test. End its jobs, or call `end` of its laptop.');
  }
});
