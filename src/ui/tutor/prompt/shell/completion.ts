/** What Tab does to the command line, once the candidates are known. */
import { type Editor, replaceWord } from './line-editor.ts';

export interface CompletionMenu {
  /** Index in the line at which the completed word starts. */
  readonly from: number;
  readonly candidates: readonly string[];
  /** Index of the selected candidate, which is inserted in the line; -1 for none. */
  readonly marked: number;
}

/** Inserts the only candidate, or the start that all candidates share; several candidates open the menu. */
export function withCandidates(
  editor: Editor,
  from: number,
  candidates: readonly string[],
): [Editor, CompletionMenu | undefined] {
  if (candidates.length === 0) return [editor, undefined];
  const common = commonStart(candidates);
  if (candidates.length === 1)
    return [replaceWord(editor, from, /[/=]$/.test(common) ? common : `${common} `), undefined];
  const isLonger = common.length > editor.cursor - from;
  return [isLonger ? replaceWord(editor, from, common) : editor, { from, candidates, marked: -1 }];
}

/** Selects and inserts the next or the previous candidate of the menu. */
export function withNextCandidate(editor: Editor, menu: CompletionMenu, step: -1 | 1): [Editor, CompletionMenu] {
  const count = menu.candidates.length;
  const marked = (Math.max(menu.marked, step < 0 ? 0 : -1) + step + count) % count;
  return [replaceWord(editor, menu.from, menu.candidates[marked] ?? ''), { ...menu, marked }];
}

function commonStart(words: readonly string[]): string {
  const [first = ''] = words;
  let length = first.length;
  for (const word of words) {
    while (!word.startsWith(first.slice(0, length))) length--;
  }
  return first.slice(0, length);
}
