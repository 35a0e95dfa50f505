/**
 * The commands that the machine decides from its own state. Each decision is a pure function. All other commands need the cluster, the shell or a
 * file, so the machine emits them as they are.
 */

import type { CommandId } from '../../../words/command-id.ts';
import { seriesModeOf } from '../../modes/practice/practice-view.ts';
import { ask, type LessonCommand, lessonDecisions, textPageDecisions } from './lesson-decisions.ts';
import { type Decision, effect, type Outcome, type Situation } from './outcome.ts';
import { type ViewCommand, viewDecisions } from './view-decisions.ts';

const decisions: Partial<Record<CommandId, Decision>> = { ...lessonDecisions, ...viewDecisions };

/** These views show what the learner of an exercise has to look up. The scene stays empty, and `why` asks for itself. */
const REVEALING: readonly CommandId[] = ['slowly', 'timeline', 'trace', 'xray'];

export type DecidedCommand = LessonCommand | ViewCommand;

/** @param argument  what followed the word */
export function decide(command: CommandId, argument: string, situation: Situation): Outcome[] {
  const { isConfirmed, screen, state, text } = situation;
  const isHelp = screen === 'lesson' && seriesModeOf(state.lesson)?.areViewsHelp && REVEALING.includes(command);
  if (isHelp && !isConfirmed) return ask(command, text.practice.viewIsHelp, situation);
  return [...(isHelp ? [effect('noteView')] : []), ...outcomesOf(command, argument, situation)];
}

function outcomesOf(command: CommandId, argument: string, situation: Situation): Outcome[] {
  const onPage = situation.screen === 'textPage' ? textPageDecisions[command] : undefined;
  const decision = situation.state.viewCommands.includes(command) ? undefined : (onPage ?? decisions[command]);
  return decision?.(situation) ?? [{ type: 'effect', effect: command, how: situation.how, argument }];
}
