/** Draws what to do now, which stands directly above the prompt: the question, the goals, and what Enter does. */

import { wayOutOf } from '../../tutor/coach/way-out.ts';
import type { Action } from '../../tutor/input/action.ts';
import { goalSigns, splitQuestion } from '../../tutor/lessons/step-markdown.ts';
import { isCommandInPrompt, nextActionOf, obstaclesOf, statusOf, usualQuestion } from '../../tutor/lessons/to-do.ts';
import { cells, neutralise, wrap } from '../../tutor/line.ts';
import { composeMarkdown } from '../../tutor/medium/markdown-lines.ts';
import { literal } from '../../tutor/notes.ts';
import { isLastPage } from '../../tutor/step.ts';
import type { GoalView, QuestionView } from '../../tutor/task-view.ts';
import type { LessonView } from '../../tutor/view.ts';
import { type Row, rowsFrom } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import type { Style } from '../theme.ts';

const enter: Action = { kind: 'key', name: 'enter' };
const goalStyles: Readonly<Record<GoalView['state'], Style>> = {
  open: 'bold',
  holding: 'info',
  kept: 'dim',
  met: 'good',
};

export function pinnedRows(model: TerminalModel, width: number): Row[] {
  const { lesson } = model;
  const isTaskInView = isLastPage(model.state);
  const news = lesson && isTaskInView ? obstacleRows(lesson, model, width) : [];
  const task = isTaskInView ? taskRows(model, width) : [];
  const status = statusWithoutRoom(model, width);
  if (!status) return [...task, ...news, ...actionRows(model, width)];
  return [...task.slice(0, status.at), ...status.rows, ...task.slice(status.at), ...news];
}

/** The first status that does not fit beside its goal. It stands under that goal, and replaces the row of advice. */
function statusWithoutRoom(model: TerminalModel, width: number): { at: number; rows: Row[] } | undefined {
  if (model.step !== 'task' || isCommandInPrompt(model) || wayOutOf(model)) return undefined;
  // Until the learner has tried something, the advice says how to pass on a drill of the placement.
  if (!model.policy.offersHelp && model.terminal?.lastOutput === undefined) return undefined;
  let at = 0;
  for (const goal of model.lesson?.goals ?? []) {
    const rows = goalRows(goal, model, width);
    const status = statusOf(goal, model);
    at += rows.length;
    if (goal.state === 'open' && !rows.at(-1)?.text.includes(status))
      return { at, rows: hanging('  ', literal(status), model, width) };
  }
  return undefined;
}

/** The question, the goals, or the sentence to keep. Their height does not depend on the state of the cluster. */
export function taskRows(model: TerminalModel, width: number): Row[] {
  const { lesson, theme } = model;
  if (!lesson) return [];
  if (lesson.isFinished && lesson.keep !== '')
    return hanging(`${theme.paint('good', '◆')} `, `**${lesson.keep.replaceAll('**', '')}**`, model, width);
  const question =
    lesson.question && lesson.stepAfterRepair === undefined ? questionRows(lesson, lesson.question, model, width) : [];
  return [...lesson.goals.flatMap((goal) => goalRows(goal, model, width)), ...question];
}

/** @returns the row that offers a command, or several for a long one; of a here-document only the first line */
export function commandRows(command: string, { text, theme }: TerminalModel, width: number): Row[] {
  const lead = `${text.prompt.enter} ▸ `;
  const lines = wrap(neutralise(command.replace(/\n.*/s, ' …')), width - cells(lead)).map(
    (line, row) => (row === 0 ? theme.paint('key', lead) : ' '.repeat(cells(lead))) + theme.paint('code', line),
  );
  return rowsFrom(lines, { kind: 'line', line: command });
}

/** Markdown after a sign, with the following rows indented to match. */
function hanging(sign: string, markdown: string, { theme }: TerminalModel, width: number, click?: Action): Row[] {
  const lines = composeMarkdown(markdown, width - cells(sign), theme);
  return rowsFrom(
    lines.map((line, row) => (row === 0 ? sign : ' '.repeat(cells(sign))) + line),
    click,
  );
}

function questionRows(lesson: LessonView, question: QuestionView, model: TerminalModel, width: number): Row[] {
  const { theme } = model;
  const [, asked] = splitQuestion(lesson.text);
  const head = hanging('', asked || usualQuestion(question, model), model, width).map(({ text: line }) => ({
    text: theme.paint('bold', line),
  }));
  const { answer, chosen, options } = question;
  const signOf = (id: string) => {
    if (id === answer) return theme.paint('good', '✓');
    return id !== chosen ? ' ' : answer === undefined ? theme.paint('accent', '▸') : theme.paint('bad', '✗');
  };
  return [
    ...head,
    ...options.flatMap(({ id, text: option }, index) => {
      const how = String(index + 1);
      return hanging(`${signOf(id)} ${theme.paint('key', how)}  `, option, model, width, {
        kind: 'command',
        command: 'answer',
        how,
      });
    }),
  ];
}

/** The status stands beside the goal if there is room; if not, `statusWithoutRoom` places it. */
function goalRows(goal: GoalView, model: TerminalModel, width: number): Row[] {
  const sign = model.theme.paint(goalStyles[goal.state], goalSigns[goal.state]);
  const rows = hanging(`${sign} `, goal.text, model, width);
  const last = `${rows.at(-1)?.text}   ${model.theme.paint('dim', statusOf(goal, model))}`;
  return statusOf(goal, model) !== '' && cells(last) <= width ? [...rows.slice(0, -1), { text: last }] : rows;
}

function obstacleRows(lesson: LessonView, model: TerminalModel, width: number): Row[] {
  return obstaclesOf(lesson, model).flatMap((reason) =>
    hanging(`${model.theme.paint('bad', '✗')} `, reason, model, width),
  );
}

function actionRows(model: TerminalModel, width: number): Row[] {
  const action = nextActionOf(model);
  if (!action) return [];
  if (action.kind === 'command') return commandRows(action.line, model, width);
  if (action.kind === 'wayOut') return hanging('', action.markdown, model, width, { kind: 'key', name: action.key });
  if (action.kind === 'advice') return hanging('', action.markdown, model, width);
  return hanging(model.theme.paint('key', `${model.text.prompt.enter} ▸ `), literal(action.label), model, width, enter);
}
