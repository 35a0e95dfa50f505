/** `verify --incidents` proves the incidents of some seeds, and `verify --causes` each cause alone. */

import type { Lesson } from '../../../lessons/format/lesson/lesson.ts';
import { placeOfStudy } from '../../../lessons/format/schema/fields.ts';
import { loadCatalogue } from '../../../lessons/incidents/catalogue.ts';
import { draftOfCause } from '../../../lessons/incidents/draft.ts';
import type { Catalogue } from '../../../lessons/incidents/incident.ts';
import { incidentId, MAX_LEVEL } from '../../../lessons/incidents/plan.ts';
import type { IncidentFacts, IncidentTrial, SystemTrial } from '../../../lessons/incidents/verify.ts';
import { loadSkills } from '../../../lessons/skills/load-skills.ts';
import type { Files } from '../../../platform/files.ts';
import { didYouMean } from '../../../sim/lib/schema/did-you-mean.ts';
import type { SchemaError, YamlPosition } from '../../../sim/lib/schema/yaml-position.ts';
import type { Parsed } from '../flags.ts';
import { levelAndArea } from './plan.ts';

export interface IncidentSubject {
  readonly id: string;
  readonly trials: readonly IncidentTrial[];
}

export function catalogueToVerify(
  files: Files,
  packs: readonly string[],
  lessons: readonly Lesson[],
  complaints: SchemaError[],
): Catalogue {
  const known = { lesson: lessons.map(({ id }) => id), skill: loadSkills(files).map(({ id }) => id) };
  // The causes stay in the catalogue, because their proof does not depend on these names.
  const check = (kind: keyof typeof known, id: string, { place }: YamlPosition) => {
    if (!known[kind].includes(id))
      misspelt.push({ ...place, message: `there is no ${kind} '${id}'${didYouMean(id, known[kind])}` });
  };
  const misspelt: SchemaError[] = [];
  const catalogue = loadCatalogue(files, packs, complaints, ({ lesson, skills }, place) => {
    if (lesson !== '') check('lesson', lesson, placeOfStudy(place));
    // A source tree without a build has no list of skills.
    for (const skill of known.skill.length > 0 ? skills : []) check('skill', skill, place.at('skills'));
  });
  complaints.push(...misspelt);
  return catalogue;
}

/** A system is proved before its trials, so that no cause is blamed for the mistake of a system. */
export function systemsOf({ sources, systems }: Catalogue): SystemTrial[] {
  return systems.map((system) => ({ system, source: sources[system.id] }));
}

/** A trial without a draft may draw any system. */
export function mayRunIn(trial: IncidentTrial, { system }: SystemTrial): boolean {
  return !('draft' in trial) || trial.draft.system.id === system.id;
}

/** Without `--level`, the seeds take turns among the levels. @returns what is wrong, if a flag is not valid */
export function incidentSubjects(
  catalogue: Catalogue,
  seeds: readonly number[],
  parsed: Parsed,
): IncidentSubject[] | string {
  const kind = levelAndArea(parsed);
  if (typeof kind === 'string') return kind;
  return seeds.map((seed) => {
    const plan = { ...kind, seed, ...(!parsed.values.has('level') && { level: 1 + (seed % MAX_LEVEL) }) };
    return { id: incidentId(plan), trials: [{ plan, catalogue }] };
  });
}

/**
 * @param ids      empty for all
 * @param builtIn  the laws of `why` are checked, with the first seed, where both the cause and its system are in this catalogue.
 *                 Elsewhere, a harmful repair that passes is only a warning
 * @returns        what is wrong, if an id is unknown
 */
export function causeSubjects(
  catalogue: Catalogue,
  seeds: readonly number[],
  ids: readonly string[],
  builtIn?: Catalogue,
): IncidentSubject[] | string {
  const known = catalogue.causes.map(({ id }) => id);
  const unknown = ids.find((id) => !known.includes(id));
  if (unknown !== undefined) return `there is no cause ${unknown}${didYouMean(unknown, known) || '.'}`;
  // A pack may replace an entry, so its id does not tell.
  const ours = new Set(builtIn && [...builtIn.causes, ...builtIn.systems].map((entry) => JSON.stringify(entry)));
  const areOurs = (...entries: readonly object[]) => entries.every((entry) => ours.has(JSON.stringify(entry)));
  const trialsOf = (cause: Catalogue['causes'][number]): IncidentTrial[] =>
    seeds.flatMap((seed, index) => {
      const draft = draftOfCause(catalogue, cause, seed);
      if (draft === undefined) return [];
      const isOurs = areOurs(cause, draft.system);
      const harmful = builtIn && (isOurs ? 'fails' : 'warns');
      return [{ plan: { seed, level: 1 }, draft, withLaws: index === 0 && isOurs, harmful }];
    });
  return catalogue.causes
    .filter(({ id }) => ids.length === 0 || ids.includes(id))
    .map((cause) => ({ id: cause.id, trials: trialsOf(cause) }));
}

/** How the proved incidents divide, each list with the largest number first. */
export function figuresOf(all: readonly IncidentFacts[]) {
  const counted = (keyOf: (facts: IncidentFacts) => string | number | undefined) => {
    const counts = new Map<string, number>();
    for (const key of all.flatMap((facts) => keyOf(facts) ?? []))
      counts.set(String(key), (counts.get(String(key)) ?? 0) + 1);
    return Object.fromEntries([...counts].sort((a, b) => b[1] - a[1]));
  };
  return {
    symptoms: counted(({ symptom }) => symptom),
    draws: counted(({ draws }) => draws),
    blindCures: counted(({ blindCure }) => blindCure),
  };
}

export function figuresText(all: readonly IncidentFacts[]): string {
  const { symptoms, draws, blindCures } = figuresOf(all);
  const shares = (counts: Record<string, number>) =>
    Object.entries(counts)
      .map(([name, count]) => `${name}: ${Math.round((100 * count) / all.length)} %`)
      .join(', ') || 'none';
  return `Symptoms: ${shares(symptoms)}\nDraws needed: ${shares(draws)}\nSolved by a blind cure: ${shares(blindCures)}\n`;
}
