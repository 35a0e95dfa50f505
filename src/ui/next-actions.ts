/** The most likely next actions, shown first in the footer. */

import type { Scene } from '../tutor/scene.ts';
import { nextOffered } from './command-offer.ts';
import type { ActionId } from './input/keymap.ts';

export function nextActions({ lesson, state }: Pick<Scene, 'lesson' | 'state'>): readonly ActionId[] {
  if (!lesson) return [];
  const { question, goals, isStepDone, commands, isFinished } = lesson;
  if (isFinished) return ['back', 'leaveShell'];
  if (question?.isOpen) return ['answer'];
  if (isStepDone || goals.length === 0) return ['nextStep'];
  const { editor } = state.terminal;
  // Nothing while the learner types; a hint once all commands of the text have run.
  if (editor.line !== '') return [];
  return nextOffered(commands, state.commandOffer, editor) < commands.length
    ? ['takeCommand']
    : lesson.canHint
      ? ['hint']
      : [];
}
