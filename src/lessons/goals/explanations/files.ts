/** Explains that a file is missing, or holds another answer. */
import { fileOn, pathsOn } from '../../../sim/cluster/observe/machines.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { baseName } from '../../../sim/lib/paths.ts';
import { similarTo } from '../../../sim/lib/schema/did-you-mean.ts';
import { excerpt, type Sentence } from '../lack.ts';

/** Where a file lands by mistake. */
const USUAL_DIRECTORIES = ['/opt', '/root', '/tmp', '/home'];
const ANSWER_LENGTH = 50;

export function explainMissingFile({ kernel: { state } }: World, host: string, path: string): Sentence {
  const hosts = [...new Set([host, ...state.hosts.keys()])];
  const other = hosts.find((each) => each !== host && fileOn(state, each, path) !== undefined);
  if (other !== undefined) return (words) => words.fileElsewhere(path, host, other);
  const files = hosts.flatMap((machine) =>
    USUAL_DIRECTORIES.flatMap((directory) => pathsOn(state, machine, directory))
      .filter((each) => !each.includes('/.') && !each.includes('/bin/'))
      .map((each) => ({ machine, path: each, name: baseName(each) })),
  );
  const similar = similarTo(
    baseName(path),
    files.map(({ name }) => name),
  );
  const near = files.find(({ name }) => name === similar);
  if (near === undefined) return (words) => words.noFile(path, host);
  const place = near.machine === host ? near.path : `${near.machine}:${near.path}`;
  return (words) => words.fileInstead(path, host, place);
}

export function explainAnswer(
  path: string,
  content: string,
  seen: readonly string[],
  wanted: readonly string[],
): Sentence {
  const short = (items: readonly string[]) => excerpt(items.join(' '), ANSWER_LENGTH);
  if (seen.length === 0) return (words) => words.emptyAnswer(path, excerpt(wanted.join(' '), 2 * ANSWER_LENGTH));
  const [extra, missing] = [without(seen, wanted), without(wanted, seen)];
  if (extra.length > 0 && missing.length === 0) return (words) => words.longerAnswer(path, short(extra));
  if (missing.length > 0 && extra.length === 0) return (words) => words.fileLacks(path, short(missing));
  // Two long answers may differ only in the part that is cut off.
  if (extra.length > 0 && [seen, wanted].some((items) => items.join(' ').length > ANSWER_LENGTH))
    return (words) => words.otherAnswer(path, short(extra), short(missing));
  const written = excerpt(content.trim().replace(/\r?\n/g, '\\n'), 2 * ANSWER_LENGTH);
  return (words) => words.otherAnswer(path, written, short(wanted));
}

/** Removes each of the others once, so a repeated word remains. */
function without(items: readonly string[], others: readonly string[]): readonly string[] {
  const left = [...items];
  for (const other of others) if (left.includes(other)) left.splice(left.indexOf(other), 1);
  return left;
}
