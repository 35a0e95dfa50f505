/**
 * The commands that the machine decides from its own state. Each decision is a pure function. All other commands need the cluster, the shell or a
 * file, so the machine emits them as they are.
 */

import type { CommandId } from '../../../words/command-id.ts';
import { ask, effect } from '../../core/outcomes.ts';
import { lessonDecisions, textPageDecisions } from '../../modes/lesson/decisions.ts';
import { seriesModeOf } from '../../modes/practice/practice-view.ts';
import type { Decision, Outcome, Situation } from './outcome.ts';
import { type ViewCommand, viewDecisions } from './view-decisions.ts';

const decisions: Partial<Record<CommandId, Decision>> = { ...lessonDecisions, ...viewDecisions };

/** In an exam, the lesson's words go from task to task. */
const examDecisions: typeof decisions = { next: () => [effect('examNext')], back: () => [effect('examPrevious')] };

/** These views show what the learner of an exercise has to look up. The scene stays empty, and `why` asks for itself. */
const REVEALING: readonly CommandId[] = ['slowly', 'timeline', 'trace', 'xray'];

export type DecidedCommand = keyof typeof lessonDecisions | ViewCommand;

/** @param argument  what followed the word */
export function decide(command: CommandId, argument: string, situation: Situation): Outcome[] {
  const { isConfirmed, screen, state, text } = situation;
  const isHelp = screen === 'lesson' && seriesModeOf(state.lesson)?.areViewsHelp && REVEALING.includes(command);
  if (isHelp && !isConfirmed) return ask(command, text.practice.viewIsHelp, situation);
  return [...(isHelp ? [effect('noteView')] : []), ...outcomesOf(command, argument, situation)];
}

function outcomesOf(command: CommandId, argument: string, situation: Situation): Outcome[] {
  const { screen, state } = situation;
  const onPage = screen === 'textPage' ? textPageDecisions[command] : undefined;
  const inExam = state.exam.phase === 'working' ? examDecisions[command] : undefined;
  const decision = state.viewCommands.includes(command) ? undefined : (onPage ?? inExam ?? decisions[command]);
  return decision?.(situation) ?? [{ type: 'effect', effect: command, how: situation.how, argument }];
}
