/** Lets a command take a file or a folder where it takes the id of a lesson: `learn talk.md` is `learn talk-md --lessons talk.md`. */
import { loadLibrary } from '../../lessons/library.ts';
import { lessonFoldersIn, loadLessons } from '../../lessons/load.ts';
import type { Files } from '../../platform/files.ts';
import { InputError } from '../../platform/input-error.ts';
import { joinPath } from '../../platform/path.ts';
import { formatSchemaError } from '../../sim/lib/schema/yaml-position.ts';
import { exitStatus } from './command.ts';
import type { Parsed } from './flags.ts';
import { isPath } from './lesson-roots.ts';

/** @throws InputError if a path has no lesson */
export function withPathsAsLessons(parsed: Parsed, files: Files): Parsed {
  const roots = new Map(parsed.operands.filter(isPath).map((path) => [path, rootOf(path, files)]));
  const operands = parsed.operands.flatMap((operand) => {
    const root = roots.get(operand);
    return root === undefined ? [operand] : idsIn(root, files);
  });
  const lessons = new Set([...(parsed.lists.get('lessons') ?? []), ...roots.values()]);
  return { ...parsed, operands, lists: new Map([...parsed.lists, ['lessons', [...lessons]]]) };
}

/** A folder without lessons means its only Markdown file. */
function rootOf(path: string, files: Files): string {
  const names = files.list(path);
  if (names === undefined || lessonFoldersIn(files, path).length > 0) return path;
  const [only, other] = names.filter((name) => /\.md$/i.test(name)).map((name) => joinPath(path, name));
  if (only !== undefined && other === undefined) return only;
  const advice =
    only === undefined ? 'and no Markdown file.' : `and several Markdown files; name one, such as ${only}.`;
  throw new InputError(`${path} has no lesson.yaml, ${advice}`, exitStatus.usage);
}

function idsIn(root: string, files: Files): string[] {
  // A pack's lesson may continue a built-in one. A demo cannot, so it is read without them.
  const { lessons, complaints } = files.list(root) ? loadLibrary(files, [root]) : loadLessons(files, [root]);
  const ids = lessons.filter(({ demo, isFromPack }) => demo ?? isFromPack).map(({ id }) => id);
  if (complaints[0] && ids.length === 0) throw new InputError(formatSchemaError(complaints[0]), exitStatus.failed);
  return ids;
}
