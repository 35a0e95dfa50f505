/** Runs a lesson's commands for a text without a tutor, such as a handout. `slowly` prints its sentences there. */

import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import { demonstrate } from '../../../../../lessons/run/script/demonstration.ts';
import { isSlowly } from '../../../../../lessons/texts/slowly.ts';
import { runAllSteps } from '../../../../../sim/cluster/world.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import type { Typed } from '../../../../pictures/mechanism/change.ts';
import { filmOfLast, findReplay, sentenceOf } from '../../../../pictures/slowly/replay.ts';
import { subjectOf } from '../../../../pictures/subject/subject.ts';
import { focusOf } from './lesson-frame.ts';

/** @returns a function like `demonstrate` */
export function createDemonstrator(run: LessonPlay, language: Language) {
  const { lesson, prepared } = run;
  const typed: Typed[] = [];
  const replayAfter = (line: string) => {
    if (!isSlowly(line) && !lesson.steps[run.state.stepIndex]?.slowly) return undefined;
    const subject = subjectOf(prepared.world, focusOf(run, language), language);
    return runAllSteps(isSlowly(line) ? findReplay(subject, typed, false) : filmOfLast(subject, typed));
  };
  return async (line: string, write: (text: string) => void): Promise<void> => {
    typed.push({ line, inputs: prepared.world.inputCount });
    await demonstrate(prepared, line, write);
    const replay = replayAfter(line);
    if (replay) for (const index of replay.hops.keys()) write(`${index + 1}. ${sentenceOf(replay, index, language)}\n`);
  };
}
