/** Repairs from the catalogue of incidents: for each area one task, whose cause the exam's seed chooses. As in the real exam, none gets worse by itself. */

import type { Files } from '../../platform/files.ts';
import { nextInt, randomStream } from '../../sim/kernel/random.ts';
import type { Language } from '../../sim/lib/language.ts';
import type { TaskText } from '../format/load/task-file.ts';
import { draftOfCause } from '../incidents/draft.ts';
import type { Catalogue, Draft, Journey, System } from '../incidents/incident.ts';
import { AREAS, type Area } from '../incidents/plan.ts';
import { urlOf } from '../incidents/system-world.ts';
import { taskOfDraft } from '../incidents/task.ts';
import { incidentWords } from '../incidents/words.ts';
import { repairGoals } from './repairs/goals.ts';
import { type StatedSymptom, statedSymptom } from './repairs/symptoms.ts';
import { repairWords } from './repairs/words.ts';
import type { ExamTask, TaskTemplate } from './task.ts';

/** `verify --causes --seeds 1` proves these drafts. */
const PROVED_SEED = 1;
const WEIGHT = 7;
const FOR_DEVELOPERS: readonly Area[] = ['workloads', 'configuration'];
/** The closest competence of CKA. */
const COMPETENCES: Readonly<Record<Area, string>> = {
  network: 'services-and-networking',
  workloads: 'self-healing',
  configuration: 'configuration',
  storage: 'volume-claims',
  nodes: 'clusters-and-nodes',
  'control-plane': 'components',
};

export function repairTemplates(catalogue: Catalogue, files: Files): TaskTemplate[] {
  return AREAS.flatMap((area) => {
    const repairs = catalogue.causes.flatMap((cause) => {
      const draft = cause.area === area && draftOfCause(catalogue, cause, PROVED_SEED);
      const symptom = draft && statedSymptom(draft);
      return symptom ? { draft, symptom } : [];
    });
    const id = `incident-${area}`;
    const certs = ['CKA/troubleshooting', ...(FOR_DEVELOPERS.includes(area) ? ['CKAD/debugging'] : [])];
    const draw = (_seed: number, examSeed = 0): ExamTask => {
      const { draft, symptom } = repairs[nextInt(randomStream(examSeed, id), 0, repairs.length)]!;
      return {
        ...taskOfDraft(draft, files),
        goals: repairGoals(draft, files),
        id,
        // Only the result reads these; the template's words decide which tasks a seed draws.
        certs: [...certs, `CKA/${COMPETENCES[area]}`],
        weight: WEIGHT,
        goalsFrom: { kind: 'incident', draft },
        host: 'laptop',
        study: draft.causes.map(({ lesson }) => lesson),
        lacksEtcdctlSettings: true,
        texts: { en: textOf(draft, symptom, 'en'), es: textOf(draft, symptom, 'es') },
      };
    };
    return repairs.length === 0 ? [] : [{ id, certs, draw }];
  });
}

/** Of the cause, only the note knows more than the symptom. */
function textOf({ system, causes }: Draft, symptom: StatedSymptom, language: Language): TaskText {
  const words = repairWords[language];
  const requests = system.journeys.map((journey, index) =>
    requestOf(journey, index === 0 ? urlOf(system, journey) : journey.path, language),
  );
  const served = words.served(
    requests,
    system.released.map((name) => `\`${name}\``),
  );
  const first: Partial<Record<StatedSymptom['kind'], string>> = { open: words.rule, kubectl: words.api };
  return {
    title: words.title(system.title[language]),
    situation: `${reportOf(symptom, system, language)} ${words.order}`,
    goals: { served: `${first[symptom.kind] ?? ''} ${served}`.trim(), holds: words.holds },
    // The log of this draft has one change, and would give it away.
    changes: [],
    note: causes.map((cause) => cause[language]).join(' '),
  };
}

/** The ticket, with the request that shows its symptom. */
function reportOf({ kind, status, journey, fence }: StatedSymptom, system: System, language: Language): string {
  const words = repairWords[language];
  if (fence) return words.brokenRule(fence[language]);
  if (journey === undefined) return kind === 'kubectl' ? words.noApi : words.hangs;
  const request = words.reported(requestOf(journey, urlOf(system, journey), language));
  return incidentWords[language].found({ kind, status, of: { en: request, es: request } });
}

function requestOf({ send }: Journey, target: string, language: Language): string {
  return send === '' ? `\`${target}\`` : repairWords[language].post(send, target);
}
