/** Takes the comments out of a shell command. */
import { parse } from 'unbash';

/** The shell has no comments of several lines, so authors give a text to `:`, which does nothing. Either group is that text. */
const BLOCK_COMMENT = /^(?:: +'([^']*)'|:? *<<-? *['"\\]?\w+['"]?\n([\s\S]*)\n.*)$/;
/** The command is parsed again for each. */
const MAX_SIGNS = 200;

/** @param isTaken  gets what may be a comment, with its `#` if it has one, and where that begins */
export function splitShellComments(
  command: string,
  isTaken = (_comment: string, _offset: number) => true,
): { readonly text: string; readonly comments: readonly string[] } {
  const [block, quoted, document] = BLOCK_COMMENT.exec(command) ?? [];
  if (block !== undefined && !/[$`]/.test(document ?? '') && isTaken(quoted ?? document ?? '', 0))
    return { text: '', comments: [quoted ?? document ?? ''] };
  const signs = Array.from(command.matchAll(/(?<=^|[\s;&|()])#/g), ({ index }) => ({
    index,
    candidate: command.slice(index).split('\n', 1)[0] ?? '',
  }))
    .filter(({ candidate, index }) => isTaken(candidate, index))
    .slice(0, MAX_SIGNS);
  const meaning = signs.length > 0 ? meaningOf(command) : '';
  const comments: string[] = [];
  let text = '';
  let offset = 0;
  for (const { candidate, index } of signs) {
    if (index < offset) continue;
    const end = index + candidate.length;
    // It is a comment if spaces in its place make the same command.
    if (meaningOf(command.slice(0, index) + ' '.repeat(candidate.length) + command.slice(end)) !== meaning) continue;
    comments.push(candidate.replace(/^#+/, ''));
    text += command.slice(offset, index).replace(/[ \t]+$/, '');
    offset = end;
  }
  // A comment ends a command, also below a `\`.
  return { text: offset === command.length ? text.replace(/\s*\\\n$/, '') : text + command.slice(offset), comments };
}

/** The syntax tree, without the source text of what has parts: that of `$(…)` has the comments inside. */
function meaningOf(command: string): string {
  return JSON.stringify(parse(command), function (this: object, key, value) {
    const isSource = typeof value === 'string' && (key === 'text' || key === 'value');
    return isSource && Object.values(this).some((part) => typeof part === 'object') ? undefined : value;
  });
}
