/** What the learner is told when a lesson opens: about the saved cluster, and about the file of a demo. */

import type { DemoSource } from '../../../../../lessons/format/lesson/lesson.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { nameOf } from '../../../core/tutor-words.ts';
import type { KeptAside } from '../../../saving/clusters/unopened-session.ts';
import { saveWords } from '../../../saving/save-words.ts';
import { aboutWarnings } from '../view/own-demo.ts';
import { lessonWords } from '../words/lesson-words.ts';

/** Whether the cluster is new, restored (`back`), played up to a step (`linked`), new because the saved one could not be restored (`lost`), or new because the lesson was completed before (`again`). */
export type Arrival = 'again' | 'back' | 'linked' | 'lost' | 'new';

/** What an edit of the lesson has meant for the saved one. */
export interface LessonEdit {
  /** The lesson would make another cluster now. */
  readonly hasOldCluster: boolean;
  /** The learner's step is gone. */
  readonly isMoved?: boolean;
  /** The saved cluster no longer fits the steps. This is its name in the sandbox's menu. */
  readonly movedTo?: string;
}

export interface ArrivalNotes extends LessonEdit {
  /** The saved file, if it could not be opened. */
  readonly keptAside: KeptAside | undefined;
  /** What could not be carried over from the saved cluster. */
  readonly lost: readonly string[];
  /** The name in the sandbox's menu of an experiment that could not stay with the lesson. */
  readonly movedExperiment?: string | undefined;
  /** Set if it is a demo from the user's own file. */
  readonly demo?: DemoSource | undefined;
}

interface Arrived {
  readonly arrival: Arrival;
  readonly arrivalNotes: ArrivalNotes;
}

/** @returns '' if there is nothing to say */
export function aboutArrival(run: Arrived, language: Language): string {
  const { demo } = run.arrivalNotes;
  return [aboutCluster(run, language), demo && aboutWarnings(demo, language)].filter(Boolean).join('\n');
}

function aboutCluster({ arrival, arrivalNotes }: Arrived, language: Language): string {
  if (arrival === 'new') return '';
  const [lesson, save] = [lessonWords[language], saveWords[language]];
  const { keptAside, lost, hasOldCluster, isMoved, movedExperiment, movedTo } = arrivalNotes;
  if (keptAside) return `${lesson.arrival.fresh} ${save.keptAside(keptAside)}`;
  if (movedTo !== undefined) return lesson.arrival.replaced(movedTo);
  return [
    lost.length === 0 ? lesson.arrival[arrival] : lesson.arrival.partly,
    ...(hasOldCluster ? [lesson.arrival.changed(nameOf('restart', language))] : []),
    ...(isMoved && !hasOldCluster ? [lesson.arrival.moved] : []),
    ...(movedExperiment === undefined ? [] : [lesson.arrival.movedExperiment(movedExperiment)]),
    ...(lost.length === 0 ? [] : [save.notCarriedOver(lost)]),
  ].join(' ');
}
