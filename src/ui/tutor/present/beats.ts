/** Splits a lesson into the beats of a presentation: each keypress shows the next beat. */
import { demonstrationOf } from '../../../lessons/demonstration.ts';
import type { WrittenLesson } from '../../../lessons/lesson.ts';
import { taskFor } from '../../../lessons/tasks.ts';
import { isHypothesis, observedAt } from '../../../lessons/verdicts.ts';
import type { Language } from '../text/language.ts';
import { slideOf } from './slide.ts';

/** With `awaits`, time then runs until the step's goals and its `waitFor` hold. */
export type Beat =
  /** Show the text of a step, and run these commands without showing them. */
  | { readonly kind: 'text'; readonly step: number; readonly unseen?: readonly string[]; readonly awaits?: true }
  /** Type a command and run it. */
  | { readonly kind: 'command'; readonly step: number; readonly line: string; readonly awaits?: true }
  /** Show the right answer to the question of this or an earlier step. */
  | { readonly kind: 'answer'; readonly step: number; readonly question: number };

/** A lesson with its beats. */
export interface Script {
  readonly lesson: WrittenLesson;
  readonly beats: readonly Beat[];
  /** Indexes of the beats that begin the parts; the first is 0. */
  readonly checkpoints: readonly number[];
}

export function scriptOf(lesson: WrittenLesson, language: Language): Script {
  const beats = beatsOf(lesson, language);
  const { checkpoints: named } = lesson.presenter;
  const checkpoints = beats.flatMap(({ kind, step }, index) =>
    kind === 'text' && (step === 0 || named.length === 0 || named.includes(lesson.steps[step]?.id ?? ''))
      ? [index]
      : [],
  );
  return { lesson, beats, checkpoints };
}

export function beatsOf(lesson: WrittenLesson, language: Language): readonly Beat[] {
  const commands = demonstrationOf(lesson, language);
  const answeredAt = lesson.steps.map(({ ask }, step) => {
    if (!ask) return undefined;
    const { answersAfterOutcome } = taskFor(lesson, step);
    const isLater = !isHypothesis(ask) && (answersAfterOutcome || lesson.presenter.freshParts);
    return isLater ? Math.max(step, observedAt(lesson, step)) : step;
  });
  return lesson.steps.flatMap(({ goals, offstage, waitFor }, step): Beat[] => {
    const lines = commands[step] ?? [];
    const shown = offstage ? [] : lines;
    const wait = (isLast: boolean) => isLast && (goals.length > 0 || waitFor) && ({ awaits: true } as const);
    return [
      { kind: 'text', step, ...(offstage && lines.length > 0 && { unseen: lines }), ...wait(shown.length === 0) },
      ...shown.map((line, at): Beat => ({ kind: 'command', step, line, ...wait(at === shown.length - 1) })),
      ...answeredAt.flatMap((at, question): Beat[] => (at === step ? [{ kind: 'answer', step, question }] : [])),
    ];
  });
}

export function linesOf(beat: Beat): readonly string[] {
  return beat.kind === 'command' ? [beat.line] : (beat.kind === 'text' && beat.unseen) || [];
}

/** Whether the beat runs a command or lets time pass. */
export function acts(beat: Beat): boolean {
  return linesOf(beat).length > 0 || 'awaits' in beat;
}

/** @returns the index of the part with this beat */
export function partOf({ checkpoints }: Script, beat: number): number {
  return checkpoints.findLastIndex((first) => first <= beat);
}

/** @returns the last beat, up to the given beat, that begins in a fresh cluster */
export function freshBeatOf(script: Script, beat: number): number {
  const { checkpoints, freshParts } = script.lesson.presenter;
  return freshParts && checkpoints.length > 0 ? (script.checkpoints[partOf(script, beat)] ?? 0) : 0;
}

export function partTitles({ beats, checkpoints, lesson }: Script, language: Language): readonly string[] {
  return checkpoints.map((first) => {
    const { id = '', ask } = lesson.steps[beats[first]?.step ?? 0] ?? {};
    return slideOf(lesson.texts[language].steps[id] ?? '', ask !== undefined).headline.replace(/[*`]/g, '');
  });
}
