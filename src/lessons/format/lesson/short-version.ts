/** The short version of a lesson: the steps that its `short` lists, as a lesson of its own with the id `ID-short`. */
import { controlsOfStep } from './controls.ts';
import type { Step, WrittenLesson } from './lesson.ts';
import { hasGoals } from './tasks.ts';

const suffix = '-short';

/** @returns undefined if the lesson has none */
export function shortVersionOf(lesson: WrittenLesson): WrittenLesson | undefined {
  const { short, presenter } = lesson;
  if (!short) return undefined;
  const steps = lesson.steps.filter(({ id }) => short.steps.includes(id));
  const dropped = lesson.steps.filter((step) => !steps.includes(step)).flatMap(({ goals }) => goals);
  const isKept = (goal: string | undefined) => goal === undefined || !dropped.includes(goal);
  const ofSteps = (texts: Readonly<Record<string, string>>) =>
    Object.fromEntries(Object.entries(texts).filter(([id]) => short.steps.includes(id)));
  const hasLastTask = steps.findLast(hasGoals) === lesson.steps.findLast(hasGoals);
  // A part begins with its first step that is left.
  const partOf = (step: Step) =>
    lesson.steps.slice(0, lesson.steps.indexOf(step) + 1).findLast(({ id }) => presenter.checkpoints.includes(id));
  const parts = steps.map(partOf);
  const checkpoints = steps.filter((_, at) => parts[at] !== parts[at - 1]).map(({ id }) => id);
  const textIn = (language: keyof WrittenLesson['texts']) => {
    const text = lesson.texts[language];
    const names = steps.map((step) => [step.id, text.parts?.[(partOf(step) ?? step).id] ?? '']);
    return { ...text, steps: ofSteps(text.steps), notes: ofSteps(text.notes), parts: Object.fromEntries(names) };
  };
  return {
    ...lesson,
    id: `${lesson.id}${suffix}`,
    minutes: short.minutes,
    short: undefined,
    // A dropped step may have begun or ended the controls.
    steps: steps.map((step) => ({ ...step, controls: controlsOfStep(lesson, lesson.steps.indexOf(step)) })),
    goals: Object.fromEntries(Object.entries(lesson.goals).filter(([id]) => isKept(id))),
    hints: lesson.hints.filter(({ goals }) => goals?.every(isKept) ?? hasLastTask),
    weak: lesson.weak.filter(({ keepsOpen }) => (keepsOpen === undefined ? hasLastTask : isKept(keepsOpen))),
    marks: lesson.marks?.filter(({ goal }) => (goal === undefined ? hasLastTask : isKept(goal))),
    ...(!hasLastTask && { solutions: [], decoys: [], forbid: [] }),
    presenter: { ...presenter, checkpoints },
    texts: { en: textIn('en'), es: textIn('es') },
  };
}

/** @returns a function that also finds short versions by their ids */
export function withShortVersions(lessonOf: (id: string) => WrittenLesson | undefined): typeof lessonOf {
  return (id) => {
    const lesson = lessonOf(id);
    const whole = !lesson && id.endsWith(suffix) ? lessonOf(id.slice(0, -suffix.length)) : undefined;
    return whole ? shortVersionOf(whole) : lesson;
  };
}

/** @returns the versions whose length together is nearer to `minutes`: all short ones that there are, or all whole ones */
export function versionsFor(lessons: readonly WrittenLesson[], minutes: number): readonly WrittenLesson[] {
  const short = lessons.map((lesson) => shortVersionOf(lesson) ?? lesson);
  const distance = (versions: readonly WrittenLesson[]) =>
    Math.abs(versions.reduce((sum, lesson) => sum + lesson.minutes, 0) - minutes);
  return distance(short) <= distance(lessons) ? short : lessons;
}
