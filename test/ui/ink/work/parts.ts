/** The places of the working screen, as its components select them. */
import type { Row } from '../../../../src/ui/ink/rows.ts';
import type { TerminalModel } from '../../../../src/ui/ink/terminal-model.ts';
import { actionRows } from '../../../../src/ui/ink/work/action.ts';
import { wordsIn } from '../../../../src/ui/ink/work/lesson-words.ts';
import { pictureRows } from '../../../../src/ui/ink/work/picture.ts';
import { shellRows } from '../../../../src/ui/ink/work/shell-place.ts';
import { inputRows, workLayout } from '../../../../src/ui/ink/work/work-layout.ts';
import { withoutColours } from '../../../../src/ui/words/line.ts';

const plain = (rows: readonly Row[]) => rows.map(({ text }) => withoutColours(text).trimEnd());

/** @returns lines without colours; `shell` begins with its rule, and ends with the remark */
export function partsOf(model: TerminalModel) {
  const layout = workLayout(model);
  const { action, away, picture, prompt, shell, words } = layout;
  return {
    layout,
    picture: plain(pictureRows(model, picture)),
    words: plain(wordsIn(model, words.height)),
    shell: plain(shellRows(model, shell)),
    action: plain(actionRows(model, action.width, away).slice(-action.height)),
    prompt: plain(inputRows(model, prompt.width, prompt.height)),
  };
}
