/** Which of the pane's controls are shown. A lesson of level 1 has only those that its step needs; the menu and the typed words reach the others. */

import type { PaneTab } from '../../../tutor/app/views/action.ts';
import { isBeginnerLesson, type ViewModel } from '../../../tutor/app/views/view-model.ts';
import { readWord } from '../../../tutor/core/tutor-words.ts';

const views = ['xray', 'timeline', 'trace', 'why'] as const;

export function neededTabs(model: ViewModel): PaneTab[] {
  if (!isForBeginners(model)) return ['scene', ...views];
  const { lesson, state } = model;
  // A view that asks before it opens needs its tab for the second tap.
  const needed = [...namedCommands(model), ...(lesson?.show ?? []), ...state.overlays, state.asking];
  return ['scene', ...views.filter((view) => needed.includes(view))];
}

export function needsClock(model: ViewModel): boolean {
  if (!isForBeginners(model)) return true;
  const { isPaused, speed } = model.cluster.clock();
  // `slowly` has its own buttons.
  if ((isPaused || speed !== 1) && !model.state.isSlowly) return true;
  return namedCommands(model).some((command) => command === 'pause' || command === 'speed');
}

function isForBeginners(model: ViewModel): boolean {
  return model.screen === 'lesson' && isBeginnerLesson(model);
}

/** @returns the commands in the step's code spans and blocks. A word of the tutor gives its command's id, in either language */
function namedCommands({ lesson }: ViewModel): string[] {
  if (!lesson) return [];
  const spans = [...lesson.text.matchAll(/`([^`\n]+)`/g)].map(([, code = '']) => code);
  return [...spans, ...lesson.commands].map((line) => readWord(line)?.word.command ?? line.replace(/\s.*/s, ''));
}
