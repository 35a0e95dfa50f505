/** The rows of a step's task: its question and its goals. */

import type { Action } from '../../tutor/app/views/action.ts';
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
import { textWidthOf } from './layout.ts';

const goalStyles = { open: 'bold', holding: 'warn', kept: 'dim', met: 'good' } as const;
/** The aims take at most this share of the window's height. */
const shareOfAims = 1 / 6;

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
  const { lesson, state, text, theme } = model;
  const goals = lesson?.goals ?? [];
  if (goals.length === 0) return [];
  const aims = new Map(goals.map((goal) => [goal, aimLines(goal, model)]));
  const heightOf = (some: readonly GoalView[]) => some.flatMap((goal) => aims.get(goal) ?? []).length;
  const longest = Math.max(...goals.map((goal) => heightOf([goal])));
  const room = Math.min(heightOf(goals), Math.max(longest + 1, Math.floor(state.height * shareOfAims)));
  const open = openGoals(model);
  const shown = [...new Set([...open, ...goals])];
  while (heightOf(shown) + Number(shown.length < goals.length) > room) shown.pop();
  const lines = goals
    .filter((goal) => shown.includes(goal))
    .flatMap((goal) => [...(aims.get(goal) ?? []), ...(goal === open[0] ? findingLines(goal, model) : [])]);
  const more = `  ${theme.paint('dim', text.lesson.moreGoals(goals.length - shown.length))}`;
  const others = shown.length < goals.length ? [button(more, { kind: 'command', command: 'goal' })] : [];
  return toHeight([...rowsFrom(lines), ...others], room + findingRowsOf(model));
}

function aimLines(goal: GoalView, { state, text, theme }: TerminalModel): string[] {
  const sign = theme.paint(goalStyles[goal.state], goalSigns[goal.state]);
  const aim = `${text.lesson.aim} ${goal.text.replace(/\.$/, '')}`;
  return withLead(`${sign} `, inlineLines(aim, textWidthOf(state) - 2, theme));
}

/** A finding has its rows also while it is short or gone, so that nothing below it moves. That of an incident may tell of a whole night. */
function findingRowsOf({ lesson }: TerminalModel): number {
  return lesson?.ticket ? 3 : 2;
}

/** `goal` prints a longer finding whole. */
function findingLines(goal: GoalView, model: TerminalModel): string[] {
  const [width, last] = [textWidthOf(model.state) - 2, findingRowsOf(model) - 1];
  const all = wrap(statusOf(goal, model).replace(/\.$/, ''), width);
  const lines = [...all.slice(0, last), clip(all.slice(last).join(' '), width)].filter((line) => line !== '');
  return lines.map((line) => `  ${model.theme.paint('dim', line)}`);
}
