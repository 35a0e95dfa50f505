/**
 * Reads a YAML file of settings, such as a cluster file or `lesson.yaml`. It accepts what kubectl accepts, but `no` and `y` stay text until
 * `booleanOf` is asked, because they are also names and answers.
 */
import { CORE_SCHEMA, loadAll, mergeTag, type Schema, YAMLException } from 'js-yaml';
import { errorMessage } from '../engine/error-message.ts';
import { pasteMistakeIn } from './paste-mistakes.ts';

export type Settings =
  /** `value` is undefined for a file without content. `text` is what js-yaml accepted: the same lines, some indented further. */
  | { readonly ok: true; readonly value: unknown; readonly text: string }
  | { readonly ok: false; readonly line: number; readonly problem: string };

const MAX_DEPTH = 30;
/** Aliases of aliases make billions of values out of a few lines. */
const MAX_VALUES = 500_000;
const OUTDENTED = 'deficient indentation';
const MAX_OUTDENTED_LINES = 200;

/** @param schema  the types of unquoted values */
export function readSettings(text: string, schema: Schema = CORE_SCHEMA): Settings {
  const read = documentsIn(text, schema.withTags(mergeTag));
  if (read instanceof YAMLException) return { ok: false, ...causeOf(read, text) };
  const [value, second] = read.documents.filter((document) => document !== null && document !== '');
  if (second !== undefined) return { ok: false, line: 1, problem: 'several documents; remove the --- between them' };
  if (isTooLarge(value)) return { ok: false, line: 1, problem: 'its aliases repeat too much, or contain themselves' };
  return { ok: true, value, text: read.text };
}

/** @returns undefined if kubectl would not read the value as a boolean */
export function booleanOf(value: unknown): boolean | undefined {
  if (typeof value !== 'string') return typeof value === 'boolean' ? value : undefined;
  if (/^(y|Y|yes|Yes|YES|on|On|ON)$/.test(value)) return true;
  return /^(n|N|no|No|NO|off|Off|OFF)$/.test(value) ? false : undefined;
}

/** kubectl accepts any indentation between brackets and quotes, such as a `]` below its key. js-yaml does not, so those lines are indented for it. */
function documentsIn(text: string, schema: Schema): { documents: unknown[]; text: string } | YAMLException {
  const lines = text.split('\n');
  let first: YAMLException | undefined;
  for (let attempt = 0; ; attempt++) {
    try {
      const indented = lines.join('\n');
      return { documents: loadAll(indented, { schema, maxDepth: MAX_DEPTH }), text: indented };
    } catch (error) {
      const problem = error instanceof YAMLException ? error : new YAMLException(errorMessage(error));
      first ??= problem;
      const line = problem.mark?.line ?? lines.length;
      if (problem.reason !== OUTDENTED || line >= lines.length || attempt === MAX_OUTDENTED_LINES) return first;
      lines[line] = `${' '.repeat(80)}${lines[line]}`;
    }
  }
}

function causeOf({ mark, reason }: YAMLException, text: string): { line: number; problem: string } {
  const line = (mark?.line ?? 0) + 1;
  const problem = reason === OUTDENTED ? 'a bracket or a quote before this line is not closed' : reason;
  return pasteMistakeIn(text, line) ?? { line, problem };
}

function isTooLarge(root: unknown): boolean {
  let count = 0;
  const exceeds = (value: unknown, depth: number): boolean =>
    ++count > MAX_VALUES ||
    depth > 2 * MAX_DEPTH ||
    (typeof value === 'object' && value !== null && Object.values(value).some((item) => exceeds(item, depth + 1)));
  return exceeds(root, 0);
}
