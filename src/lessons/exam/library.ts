/** Collects the tasks of the practice exam. */

import type { Files } from '../../platform/files.ts';
import type { SchemaError } from '../../sim/lib/schema/yaml-position.ts';
import type { LessonHead } from '../format/lesson/lesson.ts';
import type { OpenedLessons } from '../format/load/open-lessons.ts';
import { type TaskFolder, taskFiles } from '../format/load/task-file.ts';
import { openCatalogue } from '../incidents/catalogue.ts';
import { repairTemplates } from './repairs.ts';
import { readExamTask, type TaskTemplate, templateOfLesson } from './task.ts';

export const EXAM_FOLDER: TaskFolder = { name: 'exam', idPrefix: 'exam-', asset: 'exam-tasks.json' };

export interface ExamLibrary {
  readonly templates: readonly TaskTemplate[];
  /** For the titles of the lessons to study. */
  readonly heads: readonly LessonHead[];
  /** For the snapshots of the worlds that several tasks share. */
  readonly files?: Files;
}

/** @returns the built-in tasks, repairs from the catalogue of incidents, and the lessons of packs */
export function openExamLibrary(
  files: Files,
  { heads, lessonOf }: Pick<OpenedLessons, 'heads' | 'lessonOf'>,
): ExamLibrary {
  const lessons = heads.flatMap(({ id, isFromPack }) => (isFromPack ? (lessonOf(id) ?? []) : []));
  const ofLessons = lessons.flatMap((lesson) => templateOfLesson(lesson) ?? []);
  return {
    templates: [...loadTasks(files), ...repairTemplates(openCatalogue(files), files), ...ofLessons],
    heads,
    files,
  };
}

/**
 * Tasks with errors are left out.
 * @param ids  parse only these; by default all
 */
export function loadTasks(files: Files, complaints: SchemaError[] = [], ids?: readonly string[]): TaskTemplate[] {
  return taskFiles(files, EXAM_FOLDER).flatMap((file) => {
    if (ids?.includes(file.id) === false) return [];
    const sample = readExamTask(file, 1, complaints);
    if (sample === undefined) return [];
    const draw = (seed: number) => {
      const task = readExamTask(file, seed, []);
      if (task === undefined) throw new Error(`${file.id} is not valid with the values of seed ${seed}`);
      return task;
    };
    return [{ id: sample.id, certs: sample.certs, draw }];
  });
}
