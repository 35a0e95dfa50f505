/** Reads the flags of a machine's program that uses getopt, and prints what it refuses or ignores. */
import { type GivenFlags, readFlags, simulatedFlagsText } from '../../../../sim/lib/flags/read-flags.ts';
import { type FlagError, flagErrorText } from '../../../../sim/lib/flags/scan.ts';
import { ignoredNotices, type Support } from '../../../../sim/lib/flags/support.ts';
import { type CommandIo, fail, notSimulated } from '../../context/command.ts';

interface Wording {
  /** Flags end at the first operand. */
  readonly stops?: boolean;
  /** Exit status for an invalid flag; default 1. */
  readonly status?: number;
  /** The message for an invalid flag, unless it is glibc's. */
  readonly refusal?: (error: FlagError) => string;
}

/** @returns the exit status if a message or the help has been printed */
export function commandFlags(
  io: CommandIo,
  tool: string,
  support: Support,
  args: readonly string[],
  { stops = false, status = 1, refusal }: Wording = {},
): GivenFlags | number {
  const result = readFlags(support, args, { dialect: 'getopt', stops });
  if (result.kind === 'notSimulated') return notSimulated(io, `${tool} ${result.flag}`);
  if (result.kind === 'error')
    return fail(io, refusal?.(result) ?? `${tool}: ${flagErrorText('getopt', result)}`, status);
  io.stderr(ignoredNotices(tool, result.flags.ignored));
  if (!result.flags.has('--help')) return result.flags;
  io.stdout(`Usage: ${tool} [OPTION]... [ARGUMENT]...\n${simulatedFlagsText(support)}`);
  return 0;
}
