/** The order in which the options of a question are shown, so that the right one cannot be told by its place. */
import { randomStream } from '../../../sim/kernel/random.ts';
import { shuffle } from '../task/shuffle.ts';
import type { Lesson } from './lesson.ts';

interface QuestionStep {
  readonly id: string;
  readonly ask?: { readonly options: readonly string[] } | undefined;
}

/**
 * @param seed  of the lesson's cluster; the same seed, lesson and step always give the same order
 * @returns the ids of the step's options; none if it has no question
 */
export function optionOrder(lesson: Pick<Lesson, 'demo' | 'id'>, step: QuestionStep, seed: number): readonly string[] {
  const options = step.ask?.options ?? [];
  // The author of a demo has chosen the order, and may speak of "the second one".
  return lesson.demo ? options : shuffle(options, randomStream(seed, `${lesson.id}/${step.id}`));
}
