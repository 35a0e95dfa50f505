import { anySignal } from '../../platform/any-signal.ts';
import type { Gateway } from '../../shell/laptop/gateway/gateway.ts';
import type { Outlook } from '../../sim/lib/linux/outlook.ts';
import { SECOND } from '../../sim/lib/units.ts';

/** Interrupts a command, as with Ctrl-C, that still runs after this much virtual time, so that a check fails instead of hanging. @param outer  interrupts it too */
export function withinLimit<T>(
  gateway: Gateway,
  limitSeconds: number,
  run: (signal: AbortSignal) => Promise<T>,
  outer?: AbortSignal,
): Promise<T> {
  const interrupt = new AbortController();
  const cancel = gateway.alarm(gateway.world.now + limitSeconds * SECOND, () => interrupt.abort());
  return run(anySignal(outer, interrupt.signal)).finally(cancel);
}

/** Even a command that says it will end is interrupted after this time. */
export const MAX_COMMAND_SECONDS = 3_600;

/** How long a command may have each outlook: in virtual seconds, and in rounds of the shell, for a loop that waits for nothing. */
const PATIENCE: Readonly<Record<Outlook, { readonly seconds: number; readonly rounds: number }>> = {
  ends: { seconds: MAX_COMMAND_SECONDS, rounds: 100_000 },
  // The pods of a lost node are evicted after about six minutes, and a rollout gives up after ten.
  polls: { seconds: 660, rounds: 6_000 },
  // A budget lets the next pod go as soon as a replacement is ready.
  blocked: { seconds: 120, rounds: 6_000 },
  endless: { seconds: 60, rounds: 1_000 },
};
const ROUNDS_PER_LOOK = 100;

/** Calls `stop` when the running command has shown that it will not end by itself. @returns a function that cancels the limit */
export function limitEndless(gateway: Gateway, outlook: () => Outlook, stop: () => void): () => void {
  const spent = new Map<Outlook, { seconds: number; rounds: number }>();
  const cancels = { seconds: () => {}, rounds: () => {} };
  const look = (unit: 'seconds' | 'rounds', amount: number) => {
    const now = outlook();
    // A drain that has evicted another pod starts anew.
    if (now !== 'blocked') spent.delete('blocked');
    const sum = spent.get(now) ?? { seconds: 0, rounds: 0 };
    spent.set(now, sum);
    sum[unit] += amount;
    if (sum[unit] >= PATIENCE[now][unit]) stop();
    else arm[unit]();
  };
  const arm = {
    seconds(): void {
      cancels.seconds = gateway.alarm(gateway.world.now + SECOND, () => look('seconds', 1));
    },
    rounds(): void {
      cancels.rounds = gateway.alarmAfterRounds(ROUNDS_PER_LOOK, () => look('rounds', ROUNDS_PER_LOOK));
    },
  };
  arm.seconds();
  arm.rounds();
  return () => {
    cancels.seconds();
    cancels.rounds();
  };
}
