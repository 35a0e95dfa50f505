/** Polling, as kubeadm does it. */
import { RawExit } from '../../../../sim/k8s/kubectl/errors.ts';
import type { CommandIo } from '../../context/command.ts';

/** @returns how long it took in milliseconds; undefined if the condition was not met in time */
export async function until(
  io: CommandIo,
  patienceMs: number,
  periodMs: number,
  isMet: () => Promise<boolean>,
): Promise<number | undefined> {
  for (let tookMs = 0; tookMs <= patienceMs; tookMs += periodMs) {
    if (await isMet()) return tookMs;
    await io.gateway.sleep(periodMs, io.signal);
    if (io.signal.aborted) throw new RawExit('', 130);
  }
  return undefined;
}
