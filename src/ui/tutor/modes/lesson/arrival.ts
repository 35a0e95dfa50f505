/** What the learner is told when a lesson opens: about the saved cluster, and about the file of a demo. */

import type { Language } from '../../../../sim/lib/language.ts';
import { nameOf } from '../../core/tutor-words.ts';
import { saveWords } from '../../saving/save-words.ts';
import type { LessonRun } from './lesson-run.ts';
import { aboutWarnings } from './own-demo.ts';
import { lessonWords } from './words.ts';

/** @returns '' if there is nothing to say */
export function aboutArrival(run: LessonRun, language: Language): string {
  const { demo } = run.arrivalNotes ?? {};
  return [aboutCluster(run, language), demo && aboutWarnings(demo, language)].filter(Boolean).join('\n');
}

function aboutCluster({ arrival, arrivalNotes }: LessonRun, language: Language): string {
  if (arrival === 'new') return '';
  const [lesson, save] = [lessonWords[language], saveWords[language]];
  const { keptAside, lost = [], hasOldCluster } = arrivalNotes ?? {};
  if (keptAside) return `${lesson.arrival.fresh} ${save.keptAside(keptAside)}`;
  return [
    lost.length === 0 ? lesson.arrival[arrival] : lesson.arrival.partly,
    ...(hasOldCluster ? [lesson.arrival.changed(nameOf('restart', language))] : []),
    ...(lost.length === 0 ? [] : [save.notCarriedOver(lost)]),
  ].join(' ');
}
