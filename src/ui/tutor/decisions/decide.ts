/**
 * The commands that the machine decides from its own state. Each decision is a pure function. All other commands need the cluster, the shell or a
 * file, so the machine emits them as they are.
 */
import type { CommandId } from '../commands/commands.ts';
import { type LessonCommand, lessonDecisions, textPageDecisions } from './lesson.ts';
import type { Decision, Outcome, Situation } from './outcome.ts';
import { type ViewCommand, viewDecisions } from './views.ts';

const decisions: Partial<Record<CommandId, Decision>> = { ...lessonDecisions, ...viewDecisions };

export type DecidedCommand = LessonCommand | ViewCommand;

/** @param argument  what followed the word */
export function decide(command: CommandId, argument: string, situation: Situation): Outcome[] {
  const onPage = situation.screen === 'textPage' ? textPageDecisions[command] : undefined;
  const decision = situation.state.viewCommands.includes(command) ? undefined : (onPage ?? decisions[command]);
  return decision?.(situation) ?? [{ type: 'effect', effect: command, how: situation.how, argument }];
}
