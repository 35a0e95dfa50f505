/** Measures the time of a talk from the first keypress to the end, and plans the time of each step. */

import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import type { Plan } from './board.ts';

/** Seconds spent on each step, by lesson id. */
export type SpentSeconds = Readonly<Record<string, readonly number[]>>;

export interface TalkClock {
  /** Undefined before the first keypress. */
  readonly startedAtMs: number | undefined;
  /** When the current step began. */
  readonly stepAtMs: number;
  start(): void;
  /** Call with the current step; nothing changes if it is the same as before. */
  enter(lesson: string, step: number): void;
  /** @returns the time spent so far */
  spent(): SpentSeconds;
}

/** @param before  time already spent in an interrupted talk */
export function createTalkClock(
  now: () => number,
  before?: { readonly startedAtMs?: number | undefined; readonly spent: SpentSeconds },
): TalkClock {
  let startedAtMs = before?.startedAtMs;
  let stepAtMs = now();
  let current: { readonly lesson: string; readonly step: number } | undefined;
  let closed: SpentSeconds = before?.spent ?? {};

  const spent = (): SpentSeconds => {
    if (!current || startedAtMs === undefined) return closed;
    const { lesson, step } = current;
    const seconds = [...(closed[lesson] ?? [])];
    // Skipped steps took no time.
    while (seconds.length <= step) seconds.push(0);
    seconds[step] = (seconds[step] ?? 0) + Math.round((now() - stepAtMs) / 1_000);
    return { ...closed, [lesson]: seconds };
  };
  return {
    get startedAtMs() {
      return startedAtMs;
    },
    get stepAtMs() {
      return stepAtMs;
    },
    start() {
      if (startedAtMs !== undefined) return;
      startedAtMs = now();
      stepAtMs = startedAtMs;
    },
    enter(lesson, step) {
      if (current?.lesson === lesson && current.step === step) return;
      closed = spent();
      current = { lesson, step };
      stepAtMs = now();
    },
    spent,
  };
}

export interface PlannedLesson {
  readonly lesson: Lesson;
  /** Empty before the first rehearsal. */
  readonly rehearsedSeconds: readonly number[];
}

/**
 * @param minutes  length of the whole talk, to which the rehearsed times are scaled
 * @returns planned time before and for this step; undefined without a rehearsal or a time limit
 */
export function planFor(
  lessons: readonly PlannedLesson[],
  minutes: number | undefined,
  at: { readonly lesson: string; readonly step: number },
): Plan | undefined {
  if (minutes === undefined && lessons.every(({ rehearsedSeconds }) => rehearsedSeconds.length === 0)) return undefined;
  const steps = lessons.map(({ lesson, rehearsedSeconds }) =>
    lesson.steps.map((_, step) =>
      rehearsedSeconds.length > 0 ? (rehearsedSeconds[step] ?? 0) : (lesson.minutes * 60) / lesson.steps.length,
    ),
  );
  const index = lessons.findIndex(({ lesson }) => lesson.id === at.lesson);
  const total = sum(steps.flat());
  const stretch = minutes === undefined || total === 0 ? 1 : (minutes * 60) / total;
  return {
    beforeSeconds: stretch * (sum(steps.slice(0, index).flat()) + sum(steps[index]?.slice(0, at.step) ?? [])),
    stepSeconds: stretch * (steps[index]?.[at.step] ?? 0),
    totalSeconds: stretch * total,
    isStretched: minutes !== undefined,
  };
}

/** Upper limit of speaking speed. */
const maxWordsPerSecond = 6;

/** @returns false if the lesson took less time than reading its text aloud, so that it was only clicked through */
export function isRehearsal({ texts }: Lesson, language: Language, seconds: readonly number[]): boolean {
  const words = Object.values(texts[language].steps).join(' ').split(/\s+/).length;
  return sum(seconds) * maxWordsPerSecond >= words;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, value) => total + value, 0);
}
