/** How long a lesson takes, from its words, commands, questions and tasks. */

import { commandsIn, withoutCommands } from '../../texts/commands-in.ts';
import { splitDebrief } from './debrief.ts';
import type { Guidance, Lesson } from './lesson.ts';
import { hasGoals } from './tasks.ts';

/** Technical prose is read more slowly than a novel. */
const WORDS_PER_MINUTE = 150;
/** Minutes to run a command and read its output, to watch a replay, and to choose an answer. */
const MINUTES = { command: 0.25, replay: 0.25, question: 0.2 };
/** A task takes longer the less guidance it has. */
const TASK_MINUTES: Readonly<Record<Guidance, number>> = {
  learn: 1,
  worked: 2,
  faded: 3,
  fix: 3,
  symptom: 6,
  incident: 9,
};

export function minutesOf(lesson: Pick<Lesson, 'id' | 'isFromPack' | 'mode' | 'steps' | 'texts' | 'track'>): number {
  const { options, steps: texts } = lesson.texts.en;
  const ofSteps = lesson.steps.map((step, index) => {
    const text = texts[step.id] ?? '';
    // The further parts of the last step open only with `more`.
    const shown = index === lesson.steps.length - 1 ? splitDebrief(text, lesson)[0].join('\n\n') : text;
    const offered = step.ask?.options.map((option) => options[`${step.id}/${option}`]) ?? [];
    const words = [withoutCommands(shown), ...offered].join(' ').split(/\s+/).length;
    return (
      words / WORDS_PER_MINUTE +
      commandsIn(shown).length * MINUTES.command +
      (step.slowly ? MINUTES.replay : 0) +
      (step.ask ? MINUTES.question : 0) +
      (hasGoals(step) ? TASK_MINUTES[step.symptomOnly ? 'fix' : lesson.mode] : 0)
    );
  });
  const total = ofSteps.reduce((sum, minutes) => sum + minutes, 0);
  return Math.max(1, Math.round(total));
}
