/** Compares a line of the learner with the commands of a lesson: by what it does, not by how it is spelled. */
import { equalLines, kubectlSpellings } from '../../shell/laptop/prompt/shell.lazy.ts';
import type { KernelState } from '../../sim/cluster/world.ts';

const MAX_CACHED = 2_000;
const spellings = new Map<string, readonly string[]>();

/**
 * @param state  the cluster before the line runs, for its namespace, custom kinds and pods
 * @returns      those of the commands that the line is equal to
 */
export function commandsEqualTo(line: string, commands: readonly string[], state?: KernelState): string[] {
  return equalLines(line, commands, state);
}

/** Whether the line, in any spelling, matches a pattern such as `delete … kube-scheduler`: these texts in this order, with anything in between. */
export function matchesCommand(line: string, pattern: string): boolean {
  return spellingsOf(line).some((spelling) => hasParts(spelling, pattern));
}

/** Cached, because the conditions of hints read every line of a lesson at each check. */
function spellingsOf(line: string): readonly string[] {
  const known = spellings.get(line) ?? [line, ...kubectlSpellings(line)];
  if (spellings.size >= MAX_CACHED) spellings.clear();
  spellings.set(line, known);
  return known;
}

function hasParts(line: string, pattern: string): boolean {
  let from = 0;
  for (const part of pattern.split(' … ')) {
    const at = line.indexOf(part, from);
    if (at < 0) return false;
    from = at + part.length;
  }
  return true;
}
