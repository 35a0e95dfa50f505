/** Replaces the paths among a command's operands with the ids of the lessons that it has loaded from them. */
import { join, resolve, sep } from 'node:path';
import { type OpenedLessons, runOnlyText } from '../../lessons/format/load/open-lessons.ts';
import { InputError } from '../../platform/input-error.ts';
import { formatSchemaError } from '../../sim/lib/schema/yaml-position.ts';
import { exitStatus } from './command.ts';
import type { Parsed } from './flags.ts';
import { isPath } from './lesson-roots.ts';

type Loaded = Pick<OpenedLessons, 'complaints' | 'lessons' | 'runOnly'>;

/** @throws InputError if no lesson of a path could be loaded, or if only `try --run` can use what an operand names */
export function withRootsAsIds(parsed: Parsed, loaded: Loaded): Parsed {
  const runOnly = loaded.runOnly.find(({ id }) => parsed.operands.includes(id));
  if (runOnly) throw new InputError(runOnlyText(runOnly), exitStatus.usage);
  return {
    ...parsed,
    operands: parsed.operands.flatMap((operand) => (isPath(operand) ? idsIn(operand, loaded) : operand)),
  };
}

function idsIn(root: string, { complaints, lessons, runOnly }: Loaded): string[] {
  const isInRoot = (path: string) => join(resolve(path), sep).startsWith(join(resolve(root), sep));
  const own = lessons().filter(({ demo, folder, isFromPack }) =>
    demo ? resolve(demo.file) === resolve(root) : isFromPack && isInRoot(folder),
  );
  const complaint = complaints.find(({ file }) => isInRoot(file));
  if (complaint && own.length === 0) throw new InputError(formatSchemaError(complaint), exitStatus.failed);
  const unusable = runOnly.find(({ folder }) => isInRoot(folder));
  if (unusable && own.length === 0) throw new InputError(runOnlyText(unusable), exitStatus.usage);
  return own.map(({ id }) => id);
}
