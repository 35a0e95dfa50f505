/** A task of the practice exam: a file of `lessons-content/exam` with its drawn values, or the task of a pack's lesson. */

import type { Language } from '../../sim/lib/language.ts';
import { fields, list, number, text } from '../../sim/lib/schema/shape.ts';
import type { SchemaError } from '../../sim/lib/schema/yaml-position.ts';
import type { WrittenLesson } from '../format/lesson/lesson.ts';
import { standaloneTask } from '../format/lesson/tasks.ts';
import {
  readDrawn,
  START_FIELDS,
  type StatedTask,
  type TaskFile,
  type TaskText,
  taskOf,
  WORK_FIELDS,
} from '../format/load/task-file.ts';
import type { Predicate } from '../format/task/goal.ts';
import type { Rulings } from '../format/task/rulings.ts';
import { type Work, withClusterSeed } from '../format/task/task.ts';
import type { Draft } from '../incidents/incident.ts';
import { prohibitionsOf, withWeakFixesAsChecks } from './repairs/lesson-rules.ts';

/** Saved sittings contain its JSON, so its fields and those of its goals keep their names and their meaning. */
export interface ExamTask extends StatedTask {
  readonly certs: readonly string[];
  /** Its size beside the other tasks of its domain. */
  readonly weight: number;
  /** A goal of the kind `judged` is a function, which JSON cannot hold. A saved task gets its goals again from this data. */
  readonly goalsFrom?:
    | { readonly kind: 'incident'; readonly draft: Draft }
    | { readonly kind: 'lesson'; readonly work: Work; readonly texts: WrittenLesson['texts'] };
}

/** A task before its names and values are drawn. */
export interface TaskTemplate extends Pick<ExamTask, 'id' | 'certs'> {
  /** @param examSeed  for a template that stands for many proved tasks */
  draw(seed: number, examSeed?: number): ExamTask;
}

const LESSON_WEIGHT = 5;
/** As in the real exams, only the final state counts. */
const EXAM_RULINGS: Rulings = { recreate: 'right' };

const examTaskShape = fields('A task of the practice exam', {
  ...START_FIELDS,
  certs: list('Competences; the first one of a certificate decides the domain', text('CKA/rbac'), 1),
  weight: number('Its size beside the other tasks of its domain', 2, 9),
  ...WORK_FIELDS,
});

/** @returns the task with the values of this seed; undefined if the file has errors */
export function readExamTask(file: TaskFile, seed: number, complaints: SchemaError[]): ExamTask | undefined {
  return readDrawn(file, seed, complaints, (root) => {
    const { certs, weight, ...read } = examTaskShape.read(root);
    return { ...taskOf(read, file.id, seed, EXAM_RULINGS), certs, weight, lacksEtcdctlSettings: true };
  });
}

/** Only a repair with one task can be set without the lesson's steps. @returns undefined for other lessons */
export function templateOfLesson(lesson: WrittenLesson): TaskTemplate | undefined {
  const { id, certs, skills, world, mode } = lesson;
  const work = standaloneTask(lesson);
  if (mode === 'learn' || mode === 'worked' || !work || Object.keys(work.goals).length === 0) return undefined;
  const texts = { en: textOf(lesson, work, 'en'), es: textOf(lesson, work, 'es') };
  const task: ExamTask = {
    ...work,
    ...withWeakFixesAsChecks(work, lesson.texts),
    id,
    certs,
    skills,
    world,
    texts,
    weight: LESSON_WEIGHT,
    goalsFrom: { kind: 'lesson', work, texts: lesson.texts },
    study: [id],
    host: 'laptop',
  };
  return { id, certs, draw: (seed) => withClusterSeed(task, seed) };
}

function textOf({ goals, steps, changeLog, texts }: WrittenLesson, work: Work, language: Language): TaskText {
  const words = texts[language];
  const sentences = Object.entries(goals).map(([name, { predicate }]) => [
    name,
    `${words.goals[name] ?? name}${requestOf(predicate)}`,
  ]);
  return {
    title: words.title,
    situation: [words.summary, ...prohibitionsOf(work, language)].join(' '),
    goals: Object.fromEntries(sentences),
    changes: changeLog.map((entry) => entry[language]),
    note: words.steps[steps.at(-1)?.id ?? ''] ?? '',
  };
}

/** A lesson's goal speaks of its setting. Without the lesson's steps, the learner needs the request that tests it. */
function requestOf(predicate: Predicate): string {
  const isRequest = predicate.kind === 'reach' || predicate.kind === 'share';
  return isRequest ? ` (\`${predicate.from}\` → \`${predicate.to}\`)` : '';
}
