/** Commands about virtual time, which passes only while a command waits. */

import { formatDate } from '../../../sim/lib/time/strftime.ts';
import { parseDuration } from '../../../sim/lib/time/time.ts';
import { fail, type ShellCommand } from '../context/command.ts';
import { INTERRUPTED } from '../terminals/ctrl-c.ts';

/** Converts `30`, `30s`, `1.5m`, `2h` or `1m30s` to milliseconds. @returns undefined if it is not a duration */
export function durationMs(text: string): number | undefined {
  const us = parseDuration(text);
  return us === undefined ? undefined : us / 1_000;
}

const advance: ShellCommand = {
  name: 'advance',
  async run(args, io) {
    const ms = durationMs(args.join(''));
    if (ms === undefined) return fail(io, 'advance: expected a duration, for example: advance 30s', 2);
    // `advance` skips time at full speed, even in slow motion.
    await io.gateway.skip(ms, io.signal);
    return io.signal.aborted ? INTERRUPTED : 0;
  },
};

const clock: ShellCommand = {
  name: 'clock',
  run(_args, io) {
    const { world } = io.gateway;
    const seconds = (world.now / 1e6).toFixed(3);
    io.stdout(
      `${formatDate(io.gateway.now(io.host), '%Y-%m-%dT%H:%M:%S.%3NZ')}  ${seconds} s since the cluster was created\n`,
    );
    for (const { name, clockSkewMs } of world.kernel.state.hosts.values()) {
      if (clockSkewMs !== 0) io.stdout(`${name}: ${clockSkewMs > 0 ? '+' : ''}${clockSkewMs / 1_000} s off\n`);
    }
    return 0;
  },
};

export const clockCommands: readonly ShellCommand[] = [advance, clock];
