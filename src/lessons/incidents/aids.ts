/** The simulator's own commands that an incident switches off. */
import { fail, type ShellCommand } from '../../shell/laptop/context/command.ts';
import { incidentWords } from './words.ts';

/** These commands could take the cluster back to before the causes. */
export const TIME_TRAVEL = ['rewind', 'fork'];
/** For programs. A learner may use these, which counts as help. */
export const ALL_AIDS = [...TIME_TRAVEL, 'why', 'explain', 'trace', 'fault'];

/** @returns commands that take their place */
export function without(aids: readonly string[]): ShellCommand[] {
  return aids.map((name) => ({ name, run: (_args, io) => fail(io, incidentWords[io.memory.language()].noAid(name)) }));
}
