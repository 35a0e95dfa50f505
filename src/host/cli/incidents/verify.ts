/** `verify --incidents` proves the incidents of some seeds, and `verify --causes` each cause alone. */
import { loadCatalogue } from '../../../lessons/incidents/catalogue.ts';
import { draftOfCause } from '../../../lessons/incidents/draft.ts';
import type { Catalogue } from '../../../lessons/incidents/incident.ts';
import { incidentId, MAX_LEVEL } from '../../../lessons/incidents/plan.ts';
import type { IncidentFacts, IncidentTrial } from '../../../lessons/incidents/verify.ts';
import type { Lesson } from '../../../lessons/lesson.ts';
import { didYouMean } from '../../../lessons/schema/did-you-mean.ts';
import type { SchemaError } from '../../../lessons/schema/yaml-position.ts';
import type { Files } from '../../../platform/files.ts';
import type { Parsed } from '../flags.ts';
import { levelAndArea } from './plan.ts';

interface IncidentSubject {
  readonly id: string;
  readonly trials: readonly IncidentTrial[];
}

export function catalogueToVerify(
  files: Files,
  packs: readonly string[],
  lessons: readonly Lesson[],
  complaints: SchemaError[],
): Catalogue {
  const catalogue = loadCatalogue(files, packs, complaints);
  for (const { id, lesson } of catalogue.causes)
    if (!lessons.some((each) => each.id === lesson))
      complaints.push({ file: 'causes', line: 0, field: `${id}.lesson`, message: `there is no lesson '${lesson}'` });
  return catalogue;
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

/** @param ids  empty for all. @returns what is wrong, if one is unknown */
export function causeSubjects(
  catalogue: Catalogue,
  seeds: readonly number[],
  ids: readonly string[],
): IncidentSubject[] | string {
  const known = catalogue.causes.map(({ id }) => id);
  const unknown = ids.find((id) => !known.includes(id));
  if (unknown !== undefined) return `there is no cause ${unknown}${didYouMean(unknown, known) || '.'}`;
  const trialsOf = (cause: Catalogue['causes'][number]) =>
    seeds.flatMap((seed) => {
      const draft = draftOfCause(catalogue, cause, seed);
      return draft ? [{ plan: { seed, level: 1 }, draft }] : [];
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
