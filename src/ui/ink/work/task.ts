/** The rows of a step's task: its question, its goals, its next command, and the sentence to keep. */

import type { Action } from '../../tutor/app/views/action.ts';
import { goalSigns } from '../../tutor/modes/lesson/step-markdown.ts';
import { statusOf, usualQuestion } from '../../tutor/modes/lesson/to-do.ts';
import { splitQuestion } from '../../tutor/modes/lesson/view/sentences.ts';
import type { GoalView } from '../../tutor/modes/lesson/view/task-view.ts';
import { firstLineOf } from '../../tutor/prompt/shell/long-commands.ts';
import { cells, neutralise, withLead, wrap } from '../../words/line.ts';
import { literal } from '../../words/markdown.ts';
import { composeMarkdown, inlineLines } from '../../words/markdown-lines.ts';
import { type Row, rowsFrom } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { isHigh } from './layout.ts';

const goalStyles = { open: 'bold', holding: 'warn', kept: 'dim', met: 'good' } as const;

/** Markdown after a sign, with the following rows indented to match. */
export function hanging(sign: string, markdown: string, { state, theme }: TerminalModel, click?: Action): Row[] {
  return rowsFrom(withLead(sign, composeMarkdown(markdown, state.width - 2 - cells(sign), theme)), click);
}

/** @returns the row that offers a command, or several for a long one; of a here-document only the first line */
export function commandRows(command: string, { state, text, theme }: TerminalModel): Row[] {
  const lead = `${text.prompt.enter} ▸ `;
  const lines = wrap(neutralise(firstLineOf(command)), state.width - 2 - cells(lead));
  const code = lines.map((line) => theme.paint('code', line));
  return rowsFrom(withLead(theme.paint('key', lead), code), { kind: 'line', line: command });
}

export function keepRows(model: TerminalModel): Row[] {
  const { lesson, theme } = model;
  if (!lesson?.isFinished || lesson.keep === '') return [];
  return hanging(`${theme.paint('good', '→')} `, `**${lesson.keep.replaceAll('**', '')}**`, model);
}

/** The question of a step, or the choices at the end of a page of text. */
export function questionRows(model: TerminalModel): Row[] {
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
  model: TerminalModel,
): Row[] {
  const { theme } = model;
  return [
    ...hanging('', asked, model).map(({ text }) => ({ text: theme.paint('bold', text) })),
    ...options.flatMap(([sign, text], index) => {
      const how = String(index + 1);
      const click: Action = { kind: 'command', command: 'answer', how };
      return hanging(`${sign} ${theme.paint('key', how)}  `, text, model, click);
    }),
  ];
}

/**
 * A goal that is met, or that has been true from the start, needs no attention.
 * One whose long check is under way comes first, and one that time alone will meet comes last.
 */
export function openGoals({ lesson }: TerminalModel): GoalView[] {
  const needsWork = ({ comesInSeconds, state }: GoalView) => state === 'open' && comesInSeconds === undefined;
  const open = (lesson?.goals ?? []).filter(({ state }) => state === 'open' || state === 'holding');
  const checked = open.filter(({ checkedPercent }) => checkedPercent !== undefined);
  return [...new Set([...checked, ...open.filter(needsWork), ...open])];
}

/** The goals in their order. Those that have been true from the start are listed only in a high window. */
export function checklistOf({ lesson, state }: TerminalModel): readonly GoalView[] {
  return (lesson?.goals ?? []).filter((goal) => goal.state !== 'kept' || isHigh(state));
}

/** @returns the goal after its sign, and what is found instead; in one line unless a width is given */
export function goalLines(goal: GoalView, model: TerminalModel, hasStatus: boolean, width = Number.POSITIVE_INFINITY) {
  const { theme } = model;
  const status = hasStatus ? shortStatus(goal, model) : '';
  const sign = theme.paint(goalStyles[goal.state], goalSigns[goal.state]);
  // Every incident has the same goals, so their first clause is enough beside a finding.
  const sentence = goal.text.replace(model.lesson?.ticket && status !== '' ? /[,:].*|\.$/ : /\.$/, '');
  const lines = inlineLines(status === '' ? sentence : `${sentence}:`, width - 2, theme);
  const last = lines.at(-1) ?? '';
  const dim = (text: string) => theme.paint('dim', text);
  if (status === '') return withLead(`${sign} `, lines);
  const fits = cells(last) + 1 + cells(status) <= width - 2;
  const end = fits ? [`${last} ${dim(status)}`] : [...lines.slice(-1), ...wrap(status, width - 2).map(dim)];
  return withLead(`${sign} `, [...lines.slice(0, -1), ...end]);
}

/** @returns the status as the end of the goal's sentence */
function shortStatus(goal: GoalView, model: TerminalModel): string {
  const status = statusOf(goal, model).replace(`${model.text.lesson.now} `, '').replace(/\.$/, '');
  // After `Eight pods are Ready`, the count of `2 of 8 pods are Ready` says it all.
  const [, count, lastWord] = /^(\d+ \p{L}+ \d+) [\p{L} ]+ (\p{L}+)$/u.exec(status) ?? [];
  if (count !== undefined && goal.text.endsWith(` ${lastWord}.`)) return count;
  const isKind = (word: string) => word in model.text.glossary.explanations;
  return status.replace(/^\p{Lu}\p{Ll}*(?= )/u, (word) => (isKind(word) ? word : word.toLowerCase()));
}
