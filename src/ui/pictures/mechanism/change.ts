/** Finds the user's last changes in a world's input log. */
import { isProgramStart } from '../../../shell/laptop/gateway/background.ts';
import { type Input, type InputLog, inputsBetween, isChange, type LoggedInput } from '../../../sim/cluster/world.ts';
import { text } from '../../../sim/lib/fields.ts';

export interface Change {
  /** The command as it was typed. */
  readonly line: string;
  readonly atUs: number;
  /** Time of its last input. */
  readonly endUs: number;
  readonly inputs: readonly LoggedInput[];
  /** The change's first input that does not go through the API, such as a fault. */
  readonly direct: Input | undefined;
  /** The machines that such inputs have touched. */
  readonly hosts: readonly string[];
}

/** A command line, and the number of inputs before it. */
export interface Typed {
  readonly line: string;
  readonly inputs: number;
}

/**
 * Only typed commands count. The inputs before them have set up the lesson, and would give its cause away.
 * @param machines   the names of all machines
 * @param withReads  a command that only asks or sends something counts too
 * @returns          newest first
 */
export function changesIn(
  log: InputLog,
  typed: readonly Typed[],
  machines: readonly string[],
  withReads = false,
): Change[] {
  const changes = typed.flatMap((command, index) => {
    if (command.inputs < (log.forgotten?.count ?? 0)) return [];
    const own = inputsBetween(log, command.inputs, typed[index + 1]?.inputs).filter(
      ({ command, input, refused }) =>
        refused !== true && (isChange(input) ? !isOnLaptop(input) : withReads) && command?.program === undefined,
    );
    const [first, last] = [own[0], own.at(-1)];
    if (!first || !last) return [];
    const direct = own.flatMap(({ input }) =>
      input.type === 'request' || input.type === 'feed' || !isChange(input) ? [] : input,
    );
    const hosts = [...new Set(direct.flatMap((input) => hostsOf(input, machines)))];
    return { line: command.line, atUs: first.at, endUs: last.at, inputs: own, direct: direct[0], hosts };
  });
  return [...lastStartIn(log), ...changes].sort((a, b) => a.atUs - b.atUs).reverse();
}

/** Saving a program starts it, which counts as a change too. */
function lastStartIn(log: InputLog): Change[] {
  const { at, command } = inputsBetween(log, log.forgotten?.count ?? 0).findLast(isProgramStart) ?? {};
  return command && at !== undefined
    ? [{ line: command.line, atUs: at, endUs: at, inputs: [], direct: undefined, hosts: [] }]
    : [];
}

/** A file that the user saves changes nothing in the cluster. */
function isOnLaptop(input: Input): boolean {
  return input.type !== 'request' && text(input, 'host') === 'laptop';
}

export function hostsOf(input: Input, machines: readonly string[]): string[] {
  const values = Object.values(input.type === 'fault' ? input.fault : input).flat();
  const named = values.map((value) => String(value).split('/', 1)[0]);
  return machines.filter((machine) => named.includes(machine));
}
