/** Splits a lesson into the beats of a presentation: each keypress shows the next one. */
import { demonstrationOf } from '../../lessons/demonstration.ts';
import type { Lesson } from '../../lessons/lesson.ts';
import type { Language } from '../text/language.ts';

export type Beat =
  /** Show the text of a step. */
  | { readonly kind: 'text'; readonly step: number }
  /** Show the right answer after the audience has voted. */
  | { readonly kind: 'answer'; readonly step: number; readonly option: string }
  /** Type a command; the next keypress runs it. */
  | { readonly kind: 'command'; readonly step: number; readonly line: string }
  /** Let time run until the goals of the step are met. */
  | { readonly kind: 'goals'; readonly step: number };

/** A lesson with its beats. */
export interface Script {
  readonly lesson: Lesson;
  readonly beats: readonly Beat[];
  /** Indexes of the beats that End jumps to. */
  readonly checkpoints: readonly number[];
}

export function scriptOf(lesson: Lesson, language: Language): Script {
  const beats = beatsOf(lesson, language);
  return { lesson, beats, checkpoints: checkpointsOf(lesson, beats) };
}

export function beatsOf(lesson: Lesson, language: Language): readonly Beat[] {
  const commands = demonstrationOf(lesson, language);
  return lesson.steps.flatMap(({ ask, goals }, step): Beat[] => [
    { kind: 'text', step },
    ...(commands[step] ?? []).map((line): Beat => ({ kind: 'command', step, line })),
    ...(ask ? [{ kind: 'answer', step, option: ask.answer } as const] : []),
    ...(goals.length > 0 ? [{ kind: 'goals', step } as const] : []),
  ]);
}

/** @returns the first beats of the lesson's checkpoint steps, or of all steps if it has no checkpoints */
export function checkpointsOf(lesson: Lesson, beats: readonly Beat[]): readonly number[] {
  const { checkpoints } = lesson.presenter;
  return beats.flatMap((beat, index) => {
    const id = lesson.steps[beat.step]?.id ?? '';
    return beat.kind === 'text' && (checkpoints.length === 0 || checkpoints.includes(id)) ? [index] : [];
  });
}
