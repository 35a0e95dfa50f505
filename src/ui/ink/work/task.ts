/** The rows of a step's task: its question and its goals. */

import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import type { Action } from '../../tutor/app/views/action.ts';
import { markdownOf } from '../../tutor/app/views/next-action.ts';
import { openGoals } from '../../tutor/modes/lesson/open-goals.ts';
import { goalSigns } from '../../tutor/modes/lesson/step-markdown.ts';
import { statusOf, usualQuestion } from '../../tutor/modes/lesson/to-do.ts';
import { splitQuestion } from '../../tutor/modes/lesson/view/sentences.ts';
import type { GoalView } from '../../tutor/modes/lesson/view/task-view.ts';
import { cells, clip, withLead, wrap } from '../../words/line.ts';
import { literal } from '../../words/markdown.ts';
import { composeMarkdown, inlineLines } from '../../words/markdown-lines.ts';
import { button, type Row, rowsFrom, toHeight } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import type { Theme } from '../theme.ts';
import { findingRows, pageSizeIn, textWidthOf } from './layout.ts';
import { markdownRows } from './pages.ts';
import { expectsPicture, plannedPictureRows } from './picture-place.ts';

const goalStyles = { open: 'bold', holding: 'warn', kept: 'dim', met: 'good' } as const;
/** The aims take at most this share of the window's height. */
const shareOfAims = 1 / 6;

const lastTextRows = memoizeLast<number>();

/** Markdown after a sign, with the following rows indented to match. */
export function hanging(sign: string, markdown: string, width: number, theme: Theme, click?: Action): Row[] {
  return rowsFrom(withLead(sign, composeMarkdown(markdown, width - cells(sign), theme)), click);
}

export function taskRows(model: TerminalModel): Row[] {
  return [...questionRows(model), ...goalRows(model)];
}

/** The question of a step, or the choices at the end of a page of text. */
function questionRows(model: TerminalModel): Row[] {
  const { lesson, textPage, theme } = model;
  if (textPage?.choices) {
    const { options, question } = textPage.choices;
    return numberedRows(
      question,
      options.map(({ title }) => [' ', literal(title)]),
      model,
    );
  }
  if (!lesson?.question || lesson.stepAfterRepair !== undefined) return [];
  const { answer, chosen, options } = lesson.question;
  const asked = splitQuestion(lesson.text)[1] || usualQuestion(lesson.question, model);
  const signOf = (id: string) => {
    if (id === answer) return theme.paint('good', '✓');
    return id !== chosen ? ' ' : answer === undefined ? theme.paint('accent', '▸') : theme.paint('bad', '✗');
  };
  return numberedRows(
    asked,
    options.map(({ id, text }) => [signOf(id), text]),
    model,
  );
}

function numberedRows(
  asked: string,
  options: readonly [sign: string, markdown: string][],
  { state, theme }: TerminalModel,
): Row[] {
  const width = textWidthOf(state);
  return [
    ...hanging('', asked, width, theme).map(({ text }) => ({ text: theme.paint('bold', text) })),
    ...options.flatMap(([sign, text], index) => {
      const how = String(index + 1);
      const click: Action = { kind: 'command', command: 'answer', how };
      return hanging(`${sign} ${theme.paint('key', how)}  `, text, width, theme, click);
    }),
  ];
}

/** A goal is an aim, and the first open one also has its finding. If there are too many, the open ones are shown and the others counted. */
function goalRows(model: TerminalModel): Row[] {
  const { lesson, text, theme } = model;
  const goals = lesson?.goals ?? [];
  if (goals.length === 0) return [];
  const aims = new Map(goals.map((goal) => [goal, aimLines(goal, model)]));
  const heightOf = (some: readonly GoalView[]) => some.flatMap((goal) => aims.get(goal) ?? []).length;
  const longest = Math.max(...goals.map((goal) => heightOf([goal])));
  const room = goalRoomOf({ all: heightOf(goals), longest }, model);
  const open = openGoals(model);
  const shown = [...new Set([...open, ...goals])];
  while (heightOf(shown) + Number(shown.length < goals.length) > room.aims) shown.pop();
  const finding = open[0] ? findingLines(open[0], room.finding, model) : [];
  const lines = goals
    .filter((goal) => shown.includes(goal))
    .flatMap((goal) => [...(aims.get(goal) ?? []), ...(goal === open[0] ? finding : [])]);
  const more = `  ${theme.paint('dim', text.lesson.moreGoals(goals.length - shown.length))}`;
  const others = shown.length < goals.length ? [button(more, { kind: 'command', command: 'goal' })] : [];
  return toHeight([...rowsFrom(lines), ...others], room.aims + room.finding);
}

/**
 * A finding has its rows also while it is short or gone, so that nothing below it moves. That of an incident may tell of a whole night.
 * The goals give up rows if the step then fits on one page: first those of the finding, and then those of the other aims.
 * @param all      the rows of all aims
 * @param longest  the rows of the longest one
 */
function goalRoomOf({ all, longest }: Record<'all' | 'longest', number>, model: TerminalModel) {
  const { lesson, state, theme } = model;
  const fewest = Math.min(all, longest + 1);
  const aims = Math.min(all, Math.max(fewest, Math.floor(state.height * shareOfAims)));
  const usual = { aims, finding: findingRows + (lesson?.ticket ? 1 : 0) };
  if (lesson?.ticket || !expectsPicture(model)) return usual;
  const { borrowed, rows, width } = pageSizeIn(state, { pictureRows: plannedPictureRows(model), taskRows: 0 });
  const markdown = markdownOf(model);
  const left = rows - lastTextRows([markdown, width], () => markdownRows(markdown, width, theme).length);
  if (left >= aims + usual.finding || left + borrowed <= fewest) return usual;
  return { aims: Math.max(fewest, Math.min(aims, left - 1)), finding: 1 };
}

function aimLines(goal: GoalView, { state, text, theme }: TerminalModel): string[] {
  const sign = theme.paint(goalStyles[goal.state], goalSigns[goal.state]);
  const aim = `${text.lesson.aim} ${goal.text.replace(/\.$/, '')}`;
  return withLead(`${sign} `, inlineLines(aim, textWidthOf(state) - 2, theme));
}

/** `goal` prints a longer finding whole. */
function findingLines(goal: GoalView, rows: number, model: TerminalModel): string[] {
  const [width, last] = [textWidthOf(model.state) - 2, rows - 1];
  const all = wrap(statusOf(goal, model).replace(/\.$/, ''), width);
  const lines = [...all.slice(0, last), clip(all.slice(last).join(' '), width)].filter((line) => line !== '');
  return lines.map((line) => `  ${model.theme.paint('dim', line)}`);
}
