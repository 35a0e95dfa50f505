/** The part of a lesson's view that says in which mode it is open. */

import { POLICIES, type Policy } from '../../../../../src/ui/tutor/core/policy.ts';
import type { Mode } from '../../../../../src/ui/tutor/modes/lesson/mode.ts';
import type { ProjectView } from '../../../../../src/ui/tutor/modes/project/project-view.ts';
import { partOfLesson } from '../../../../../src/ui/tutor/modes/project/to-do.ts';

export function inMode(kind: Mode['kind'], differences: Partial<Policy> = {}): { mode: Mode } {
  return { mode: { kind, policy: { ...POLICIES[kind], ...differences } } };
}

export function inProject(project: object = {}) {
  return partOfLesson(inMode('project').mode, project as ProjectView, 'en');
}

/** @param data  the fields of its `SeriesMode` */
export function inSeries(data: object): { mode: Mode } {
  return { mode: { ...inMode('exercise').mode, ...data } };
}

/** The part of an open lesson that holds these controls of a project. */
export function withProject(controls: object = {}) {
  return { extension: Object.assign(controls, inMode('project')) };
}
