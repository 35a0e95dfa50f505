/** Finds what a click on the working screen means. */
import type { Action } from '../../tutor/app/views/action.ts';
import { clickAt, type Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { actionRows } from './action.ts';
import { workHeader } from './header.ts';
import type { Area } from './layout.ts';
import { wordsIn } from './lesson-words.ts';
import { pictureRows } from './picture.ts';
import { shellRows } from './shell-place.ts';
import { workLayout } from './work-layout.ts';

export function workClick(model: TerminalModel, row: number, column: number): Action | undefined {
  const { action, away, picture, shell, words } = workLayout(model);
  const within = ({ height, left, top }: Area, content: readonly Row[]) =>
    row - top < height ? clickAt(content[row - top], column - 1 - left) : undefined;
  const click =
    within({ ...picture, top: 0, height: 1 }, [workHeader(model)]) ??
    within(picture, pictureRows(model, picture)) ??
    within(words, wordsIn(model, words.height)) ??
    within(shell, shellRows(model, shell)) ??
    within(action, actionRows(model, action.width, away).slice(-action.height));
  return withoutTypedLine(click, model);
}

/** A row names what Enter does on an empty prompt; the key itself would run a half-typed command. */
export function withoutTypedLine(click: Action | undefined, { step }: TerminalModel): Action | undefined {
  return click?.kind === 'key' && click.name === 'enter' && step !== 'command' ? { kind: 'enter' } : click;
}
