/** Repairs from the catalogue of incidents: for each area one task, whose cause the exam's seed chooses. As in the real exam, none gets worse by itself. */

import type { Files } from '../../platform/files.ts';
import { nextInt, randomStream } from '../../sim/kernel/random.ts';
import { draftOfCause } from '../incidents/draft.ts';
import type { Catalogue, Draft } from '../incidents/incident.ts';
import { AREAS, type Area } from '../incidents/plan.ts';
import { taskOfDraft } from '../incidents/task.ts';
import { incidentWords } from '../incidents/words.ts';
import type { LessonLanguage } from '../lesson.ts';
import type { TaskText } from '../task/task-file.ts';
import type { ExamTask, TaskTemplate } from './task.ts';

/** `verify --causes --seeds 1` proves these drafts. */
const PROVED_SEED = 1;
const WEIGHT = 7;
const FOR_DEVELOPERS: readonly Area[] = ['workloads', 'configuration'];

export function repairTemplates(catalogue: Catalogue, files: Files): TaskTemplate[] {
  return AREAS.flatMap((area) => {
    const drafts = catalogue.causes.flatMap(
      (cause) => (cause.area === area && !cause.develops && draftOfCause(catalogue, cause, PROVED_SEED)) || [],
    );
    const id = `incident-${area}`;
    const certs = ['CKA/troubleshooting', ...(FOR_DEVELOPERS.includes(area) ? ['CKAD/debugging'] : [])];
    const draw = (_seed: number, examSeed = 0): ExamTask => {
      const draft = drafts[nextInt(randomStream(examSeed, id), 0, drafts.length)]!;
      return {
        ...taskOfDraft(draft, files, false),
        id,
        certs,
        weight: WEIGHT,
        host: 'laptop',
        study: draft.causes.map(({ lesson }) => lesson),
        lacksEtcdctlSettings: true,
        texts: { en: textOf(draft, 'en'), es: textOf(draft, 'es') },
      };
    };
    return drafts.length === 0 ? [] : [{ id, certs, draw }];
  });
}

function textOf({ system, causes }: Draft, language: LessonLanguage): TaskText {
  const words = incidentWords[language];
  return {
    title: words.subject(system),
    situation: `${words.somethingBroke(system)} ${words.where(system)}`,
    goals: words.goals,
    // The log of this draft has one change, and would give it away.
    changes: [],
    note: causes.map((cause) => cause[language]).join(' '),
  };
}
