/** The tutor's words that the working screen offers at the end of a row. A click on one does what typing it does. */

import { nameOf, type WordCommand } from '../../tutor/core/tutor-words.ts';
import { decliningWordOf } from '../../tutor/modes/lesson/to-do.ts';
import { projectOf } from '../../tutor/modes/project/project-view.ts';
import { projectWordsOf } from '../../tutor/modes/project/to-do.ts';
import { button, joined, type Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';

export function wordButton(command: WordCommand, { state, theme }: TerminalModel): Row {
  const how = nameOf(command, state.language);
  return button(theme.paint('code', how), { kind: 'command', command, how });
}

export function listed(items: readonly (Row | string)[], { theme }: TerminalModel): Row {
  return joined(...items.flatMap((item, index) => (index === 0 ? [item] : [theme.paint('dim', ' · '), item])));
}

/** @returns the words that help now, the most useful first */
export function wordsOnOffer(model: TerminalModel): Row[] {
  const { policy, state, theme } = model;
  const line = (text: string) => button(theme.paint('code', text), { kind: 'line', line: text });
  if (policy.isAfterExam) return [wordButton('solution', model), line('why'), line('exit')];
  if (policy.grading !== 'atEnd') return commandsOnOffer(model).map((command) => wordButton(command, model));
  return [
    ...(state.isZoomed ? [line('exam task')] : []),
    wordButton('next', model),
    wordButton('back', model),
    ...['exam', 'exam flag', 'exam end'].map(line),
    wordButton('help', model),
  ];
}

function commandsOnOffer(model: TerminalModel): WordCommand[] {
  const { lesson, policy, screen, step } = model;
  if (screen === 'sandbox') return ['faults', 'sandboxMenu', 'map', 'undo'];
  if (!lesson || step === 'slowly') return [];
  const declining = decliningWordOf(model);
  if (declining) return lesson.hasMore ? [declining, 'more'] : [declining];
  const isDebrief = lesson.kind === 'debrief';
  if (projectOf(lesson) && !isDebrief) return projectWordsOf(model);
  const offers: readonly (readonly [WordCommand, boolean])[] = [
    ['hint', policy.offersHelp && lesson.needsHelp !== false && (step === 'task' || (policy.canSkip && !isDebrief))],
    ['skip', policy.canSkip && !isDebrief && step !== 'solved'],
    ['study', lesson.explainedBy !== undefined],
    ['more', lesson.hasMore && step !== 'reading'],
  ];
  return offers.flatMap(([command, isOffered]) => (isOffered ? [command] : []));
}
