/** Runs a lesson's commands for a text without a tutor, such as a handout. `slowly` prints its sentences there. */
import { demonstrate } from '../../../lessons/demonstration.ts';
import type { LessonLanguage } from '../../../lessons/lesson.ts';
import type { Prepared } from '../../../lessons/start/prepare.ts';
import { isSlowly } from '../../../lessons/texts/slowly.ts';
import { runAllSteps } from '../../../sim/cluster/world.ts';
import type { Typed } from './change.ts';
import { sentenceAt } from './sentences.ts';
import { findStory } from './story.ts';

/** @returns a function like `demonstrate` */
export function createDemonstrator(prepared: Prepared, language: LessonLanguage) {
  const typed: Typed[] = [];
  return async (line: string, write: (text: string) => void): Promise<void> => {
    typed.push({ line, inputs: prepared.world.inputCount });
    await demonstrate(prepared, line, write);
    const story = isSlowly(line) ? runAllSteps(findStory(prepared.world, typed, false)) : undefined;
    if (story) for (const index of story.beats.keys()) write(`${index + 1}. ${sentenceAt(story, index, language)}\n`);
  };
}
