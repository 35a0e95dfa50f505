/** What to do now, which stands directly above the prompt: the next command, the open question, or the checklist of goals. */

import { remarksOf } from '../../../lessons/run/step-remarks.ts';
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import type { Action } from '../../tutor/app/views/action.ts';
import { type NextAction, nextActionOf } from '../../tutor/app/views/next-action.ts';
import { hasOpenTask, isLastPage } from '../../tutor/modes/lesson/step.ts';
import { goalSigns } from '../../tutor/modes/lesson/step-markdown.ts';
import { obstaclesOf, statusOf, successOf } from '../../tutor/modes/lesson/to-do.ts';
import type { GoalView } from '../../tutor/modes/lesson/view/task-view.ts';
import { projectOf } from '../../tutor/modes/project/project-view.ts';
import { cells, clip, withLead, wrap } from '../../words/line.ts';
import { literal } from '../../words/markdown.ts';
import { button, joined, type Row, rowsFrom } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { isHigh } from './layout.ts';
import { freeWidth, labelMargin, type RuleLabels, ruleRow } from './rule.ts';
import { areChangesNext } from './step-text.ts';
import { checklistOf, commandRows, goalLines, hanging, keepRows, openGoals, questionRows } from './task.ts';
import { listed, wordsOnOffer } from './words.ts';

/** Text that does not fit into the rows is shown on the rule above them. */
interface LastRows extends RuleLabels {
  readonly rows: readonly Row[];
}

const enter: Action = { kind: 'key', name: 'enter' };
/** Cells between two things in one row. */
const gap = 2;
const mostMessageRows = 6;

const lastPlan = memoizeLast<number>();

/** @param isBrief  for a crowded screen: one row of goals, and nothing that asks for nothing. @returns the rule, and the rows below it */
export function toDoRows(model: TerminalModel, isBrief = false): Row[] {
  const action = actionOf(model);
  const last = lastRows(action, isBrief, model);
  const labels = { ...last, left: last.left ?? placementAdvice(action, model) ?? wayOutOfTry(model) };
  return [...ruleRows(labels, model), ...taskRows(model, isBrief), ...experimentRows(model), ...last.rows];
}

/** @returns the rows that the open page needs for its longest command, its question and its goals, whatever their state */
export function plannedToDoRows(model: TerminalModel): number {
  const { lesson, state, textPage } = model;
  const isLast = isLastPage(state);
  return lastPlan([lesson, textPage, isLast, state.width, state.height, state.language], () => {
    const commands = (lesson?.commands ?? []).map((line) => commandRows(line, model).length);
    const goals = isLast ? checklistOf(model) : [];
    const list = goals.flatMap((goal) => goalLines(goal, model, false, state.width - 2)).length;
    const action = Math.max(0, ...commands);
    const asked = isLast ? keepRows(model).length + questionRows(model).length : 0;
    return 1 + asked + Math.max(1, goals.length > 1 ? list + action : Math.max(list, action));
  });
}

function lastRows(action: NextAction | undefined, isBrief: boolean, model: TerminalModel): LastRows {
  const open = showsGoals(action, model) ? openGoals(model) : [];
  if (open.length > 0) return isBrief ? briefGoalRows(open, action, model) : checklistRows(action, model);
  const last = actionRows(action, model);
  const { lesson, state, step } = model;
  const goals = lesson?.kind === 'do' && isLastPage(state) && !isBrief ? checklistOf(model) : [];
  // A standard terminal needs its rows for the picture of the repair.
  const isListed = goals.length > 1 && step !== 'slowly' && (openGoals(model).length > 0 || isHigh(state));
  if (!isListed) return last;
  const list = listRows(freeWidth(state.width - 2, last.right), model);
  return { ...list, rows: [...list.rows, ...last.rows], right: last.right };
}

/** A task without hints says how to pass on it. */
function placementAdvice(action: NextAction | undefined, { policy, step, theme }: TerminalModel): string | undefined {
  if (step !== 'task' || policy.offersHelp || action?.kind !== 'advice') return undefined;
  return theme.paint('dim', action.markdown.replaceAll('`', ''));
}

function wayOutOfTry({ lesson, text, theme }: TerminalModel): string | undefined {
  return projectOf(lesson)?.trying && theme.paint('dim', text.project.stopsTry);
}

function actionOf(model: TerminalModel): NextAction | undefined {
  const action = nextActionOf(model);
  const leadsToChanges = action?.kind === 'enter' && model.step === 'reading' && areChangesNext(model);
  return leadsToChanges ? { kind: 'enter', label: model.text.lesson.changeLog.toLowerCase() } : action;
}

function showsGoals(action: NextAction | undefined, model: TerminalModel): boolean {
  const { lesson, step } = model;
  if (action?.kind === 'wayOut' || action?.kind === 'command') return false;
  // The page of a ticket has goals only while a repair is judged.
  if (lesson?.ticket && lesson.kind === 'read') return true;
  if (step === 'reading') return hasOpenTask(lesson) && areChangesNext(model);
  return step === 'task' || step === 'waiting' || step === 'skippedTask';
}

/** The rows above the last one. A crowded screen keeps only those that ask for something. */
function taskRows(model: TerminalModel, isBrief: boolean): Row[] {
  const { lesson, theme } = model;
  if (!isLastPage(model.state)) return [];
  if (!lesson) return questionRows(model);
  return [
    ...(isBrief ? [] : keepRows(model)),
    ...(isBrief && !lesson.question?.isOpen ? [] : questionRows(model)),
    ...obstaclesOf(lesson, model).flatMap((reason) => hanging(`${theme.paint('bad', '✗')} `, reason, model)),
  ];
}

function experimentRows(model: TerminalModel): Row[] {
  return remarksOf(model.lesson, 'experiment').flatMap((remark) =>
    hanging(`${model.theme.paint('accent', '*')} `, remark, model),
  );
}

/** While a task offers a command, its first open goal stands on the rule. */
function actionRows(action: NextAction | undefined, model: TerminalModel): LastRows {
  const rows = rowsOfAction(action, model);
  const words = action?.kind === 'wayOut' ? [] : wordsOnOffer(model);
  const last = rows.at(-1) ?? { text: '' };
  const choices = words.map((_, dropped) => atEnds(last, listed(words.slice(0, words.length - dropped), model), model));
  const fitting = choices.find((row) => row !== undefined);
  const [goal] = model.lesson?.kind === 'do' && isLastPage(model.state) ? openGoals(model) : [];
  const [left, longerLeft] = [false, true].map((hasStatus) => goal && goalLines(goal, model, hasStatus).join(' '));
  return { rows: [...rows.slice(0, -1), fitting ?? last], left, longerLeft, right: fitting ? undefined : words[0] };
}

function rowsOfAction(action: NextAction | undefined, model: TerminalModel): Row[] {
  switch (action?.kind) {
    case 'command':
      return commandRows(action.line, model);
    case 'wayOut':
      return hanging('', action.markdown, model, { kind: 'key', name: action.key });
    case 'enter':
      if (action.onEsc !== undefined) return replayRows(action.label, action.onEsc, model);
      return hanging(enterSign(model), literal(action.label), model, enter);
    default:
      return action && (model.step === 'question' || projectOf(model.lesson))
        ? hanging('', action.markdown, model)
        : [];
  }
}

function replayRows(onEnter: string, onEsc: string, model: TerminalModel): Row[] {
  const next = button(enterSign(model) + onEnter, enter);
  const skip = button(model.theme.paint('key', 'Esc ▸ ') + onEsc, { kind: 'key', name: 'esc' });
  const row = atEnds(next, skip, model);
  return row ? [row] : [next, skip];
}

function enterSign({ text, theme }: TerminalModel): string {
  return theme.paint('key', `${text.prompt.enter} ▸ `);
}

/** An incident has two goals. Once the first is met, it is shown on the rule. */
function firstResultOf(model: TerminalModel): string | undefined {
  const [first] = model.lesson?.ticket ? model.lesson.goals : [];
  if (first?.state !== 'met' && first?.state !== 'kept') return undefined;
  return model.theme.paint('good', `${goalSigns.met} ${first.text.replace(/[,:].*|\.$/, '')}`);
}

function offersBeside(action: NextAction | undefined, model: TerminalModel): Row[] {
  return action?.kind === 'enter' ? [button(enterSign(model) + action.label, enter)] : wordsOnOffer(model);
}

/**
 * Each goal says what is found instead, unless an earlier one has said it, or it would need a further row and so move the output.
 * The finding of the first open goal then stands on the rule, and takes that row only if it is too long for the rule.
 */
function listRows(ruleRoom: number, model: TerminalModel): LastRows {
  const [first] = openGoals(model);
  const finding = first ? statusOf(first, model) : '';
  const goals = checklistOf(model);
  const forms = goals.map((goal) => {
    const isRepeated = goal.state === 'open' && goal !== first && statusOf(goal, model) === finding;
    const [plain = [], whole = []] = [false, !isRepeated].map((has) =>
      goalLines(goal, model, has, model.state.width - 2),
    );
    const fits = whole.length <= plain.length;
    const isOnRule = !fits && goal === first && cells(finding) <= ruleRoom;
    return { isOnRule, lines: fits || (goal === first && !isOnRule) ? whole : plain };
  });
  const left = forms.some(({ isOnRule }) => isOnRule) ? model.theme.paint('dim', finding) : undefined;
  return { rows: rowsFrom(forms.flatMap(({ lines }) => lines)), left };
}

function checklistRows(action: NextAction | undefined, model: TerminalModel): LastRows {
  const words = listed(offersBeside(action, model), model);
  const listWith = (right?: Row) =>
    listRows(placementAdvice(action, model) ? 0 : freeWidth(model.state.width - 2, right), model);
  const { left, rows } = listWith();
  const last = atEnds(rows.at(-1) ?? { text: '' }, words, model);
  return last ? { left, rows: [...rows.slice(0, -1), last] } : { ...listWith(words), right: words };
}

/** As many open goals as fit in one row. Only an incident's second result may take several rows. */
function briefGoalRows(goals: readonly GoalView[], action: NextAction | undefined, model: TerminalModel): LastRows {
  const { state, text, theme } = model;
  const width = state.width - 2;
  const offers = offersBeside(action, model);
  const wordsAfter = (shown: number) => {
    const more = theme.paint('dim', text.lesson.moreGoals(goals.length - shown));
    return listed(
      shown < goals.length ? [button(more, { kind: 'command', command: 'goal' }), ...offers] : offers,
      model,
    );
  };
  const reached = firstResultOf(model);
  const lines = goals.map((goal) => goalLines(goal, model, true).join(' '));
  for (let shown = lines.length; shown > 0; shown--) {
    const row = atEnds({ text: lines.slice(0, shown).join('    ') }, wordsAfter(shown), model);
    if (row) return { rows: [row], left: reached };
  }
  const [goal] = goals;
  if (!goal) return { rows: [] };
  const whole = goalLines(goal, model, true, width);
  const isWhole = reached !== undefined || whole.length === 1;
  const rows = rowsFrom(isWhole ? whole : [clip(goalLines(goal, model, false).join(' '), width)]);
  const last = atEnds(rows.at(-1) ?? { text: '' }, wordsAfter(1), model);
  const labels = isWhole ? { left: reached } : { longerLeft: theme.paint('dim', statusOf(goal, model)) };
  return last ? { rows: [...rows.slice(0, -1), last], ...labels } : { rows, ...labels, right: wordsAfter(1) };
}

/** @returns undefined if they do not fit in one row */
function atEnds(left: Row, right: Row, { state }: TerminalModel): Row | undefined {
  const space = state.width - 2 - cells(left.text) - cells(right.text);
  return space < gap ? undefined : joined(left, ' '.repeat(space), right);
}

/** The rule carries a message until the next key, and announces success. */
function ruleRows(labels: RuleLabels, model: TerminalModel): Row[] {
  const { state, theme } = model;
  const width = state.width - 2;
  const message = (state.message || state.sticky).replaceAll('`', '');
  if (message !== '') {
    const sign = theme.paint('warn', '▲');
    const lines = message.split('\n').flatMap((line) => wrap(line, width - 2));
    if (lines.length === 1 && cells(message) + 2 + labelMargin <= width)
      return [ruleRow({ left: `${sign} ${message}` }, width, theme)];
    return [ruleRow({}, width, theme), ...rowsFrom(withLead(`${sign} `, lines.slice(0, mostMessageRows)))];
  }
  const success = successOf(model);
  if (success === undefined) return [ruleRow(labels, width, theme)];
  const label = ` ${success} `;
  return [{ text: theme.paint('success', label) + theme.paint('good', '━'.repeat(Math.max(0, width - cells(label)))) }];
}
