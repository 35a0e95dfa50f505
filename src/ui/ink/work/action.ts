/** The row above the prompt: what Enter does, and at its end the words that help now. */

import { remarksOf } from '../../../lessons/run/step-remarks.ts';
import type { Action } from '../../tutor/app/views/action.ts';
import { type NextAction, nextActionOf } from '../../tutor/app/views/next-action.ts';
import { successOf } from '../../tutor/modes/lesson/to-do.ts';
import { projectOf } from '../../tutor/modes/project/project-view.ts';
import { firstLineOf } from '../../tutor/prompt/shell/long-commands.ts';
import { cells, neutralise, withLead, wrap } from '../../words/line.ts';
import { literal } from '../../words/markdown.ts';
import { button, joined, type Row, rowsFrom } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import type { Away } from './layout.ts';
import { areChangesNext } from './step-text.ts';
import { hanging } from './task.ts';
import { listed, wordsOnOffer } from './words.ts';

const enter: Action = { kind: 'key', name: 'enter' };
const esc: Action = { kind: 'key', name: 'esc' };
/** Cells between two things in one row. */
const gap = 2;

/** An experiment is marked here, because its mark must outlast every remark. @returns at least one row */
export function actionRows(model: TerminalModel, width: number, away?: Away): Row[] {
  const { lesson, text, theme } = model;
  const action = actionOf(model);
  const marks = remarksOf(lesson, 'experiment').flatMap((remark) =>
    hanging(`${theme.paint('accent', '*')} `, remark, width, theme),
  );
  const offers = [
    ...(action?.kind === 'enter' && action.onEsc ? [button(keySign('Esc', model) + action.onEsc, esc)] : []),
    ...(away ? [button(keySign('Esc', model) + text.lesson.bringBack[away], esc)] : []),
    ...(action?.kind === 'wayOut' ? [] : wordsOnOffer(model)),
  ];
  return [...marks, ...withOffers(rowsOfAction(action, width, model), offers, width, model)];
}

function actionOf(model: TerminalModel): NextAction | undefined {
  const action = nextActionOf(model);
  const leadsToChanges = action?.kind === 'enter' && model.step === 'reading' && areChangesNext(model);
  return leadsToChanges ? { kind: 'enter', label: model.text.lesson.changeLog.toLowerCase() } : action;
}

function rowsOfAction(action: NextAction | undefined, width: number, model: TerminalModel): Row[] {
  const { lesson, policy, step, text, theme } = model;
  // The header announces the end of the lesson.
  const success = lesson?.isFinished ? undefined : successOf(model);
  const lead = success === undefined ? '' : `${theme.paint('success', ` ${success} `)} `;
  const onEnter = lead + keySign(text.prompt.enter, model);
  switch (action?.kind) {
    case 'command': {
      const lines = wrap(neutralise(firstLineOf(action.line)), width - cells(onEnter));
      const code = lines.map((line) => theme.paint('code', line));
      return rowsFrom(withLead(onEnter, code), { kind: 'line', line: action.line });
    }
    case 'wayOut':
      return hanging(lead, action.markdown, width, theme, { kind: 'key', name: action.key });
    case 'enter':
      return hanging(onEnter, literal(action.label), width, theme, enter);
    default: {
      const project = projectOf(lesson);
      // The goals say what to do in a task. One without hints also says how to pass on it.
      const isSaid = action && (step !== 'task' || !policy.offersHelp || project);
      const advice = [isSaid ? action.markdown : '', project?.trying ? text.project.stopsTry : ''].join(' ').trim();
      return advice === '' ? [{ text: lead }] : hanging(lead, advice, width, theme);
    }
  }
}

/** The last offers are dropped until the others fit beside the action. If not even the first one fits, they get a row of their own. */
function withOffers(rows: readonly Row[], offers: readonly Row[], width: number, model: TerminalModel): Row[] {
  const beside = (left: Row) =>
    offers.flatMap((_, dropped) => {
      const right = listed(offers.slice(0, offers.length - dropped), model);
      const space = width - cells(left.text) - cells(right.text);
      return space < gap ? [] : [joined(left, ' '.repeat(space), right)];
    });
  const [last] = beside(rows.at(-1) ?? { text: '' });
  return last ? [...rows.slice(0, -1), last] : [...beside({ text: '' }).slice(0, 1), ...rows];
}

function keySign(key: string, { theme }: TerminalModel): string {
  return theme.paint('key', `${key} ▸ `);
}
