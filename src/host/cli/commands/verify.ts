/** `verify`: tests that lessons, exam tasks and exercises start unsolved, that every solution solves them and that no decoy does. It also proves incidents, and rehearses demos. */

import { availableParallelism } from 'node:os';
import { loadTasks } from '../../../lessons/exam/library.ts';
import type { TaskTemplate } from '../../../lessons/exam/task.ts';
import { taskTrialsOf } from '../../../lessons/exam/verify.ts';
import type { WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import { PROVED_SEEDS } from '../../../lessons/format/lesson/seeds.ts';
import { shortVersionOf } from '../../../lessons/format/lesson/short-version.ts';
import { loadLibrary } from '../../../lessons/format/load/library.ts';
import { runOnlyText } from '../../../lessons/format/load/open-lessons.ts';
import { loadCatalogue, openCatalogue } from '../../../lessons/incidents/catalogue.ts';
import type { Catalogue } from '../../../lessons/incidents/incident.ts';
import { exerciseFiles, readExercise } from '../../../lessons/skills/exercise-yaml.ts';
import { loadSkills, unknownSkills } from '../../../lessons/skills/load-skills.ts';
import { causeOfExercise } from '../../../lessons/skills/skill.ts';
import { type Seeds, seedList } from '../../../lessons/verify/proving.ts';
import { trialsOf } from '../../../lessons/verify/verify.ts';
import type { Files } from '../../../platform/files.ts';
import { parseClusterSpec } from '../../../sim/cluster/world.ts';
import { formatSchemaError, type SchemaError } from '../../../sim/lib/schema/yaml-position.ts';
import { decideLanguage } from '../../../ui/words/decide-language.ts';
import { type CommandContext, complain, exitStatus, withPlainOutput } from '../command.ts';
import { checkDemoCluster } from '../demo-flags.ts';
import { givenDemoFolder } from '../demo-folders.ts';
import type { Parsed } from '../flags.ts';
import {
  catalogueToVerify,
  causeSubjects,
  figuresOf,
  figuresText,
  type IncidentSubject,
  incidentSubjects,
  systemsOf,
} from '../incidents/verify.ts';
import { isPath, lessonRootsOf } from '../lesson-roots.ts';
import { noSuchLesson } from '../no-such-lesson.ts';
import { numberRange, wholeNumber } from '../numbers.ts';
import { withRootsAsIds } from '../root-ids.ts';
import { type Incidents, type Proof, proveIncidents, proveSubjects, type Subject, SYSTEMS } from '../verify-order.ts';
import { jsonOf, reportOf } from '../verify-report.ts';
import { openVerifiers } from '../verify-threads.ts';

const MAX_SEEDS = 1_000;
const MAX_JOBS = 64;
/** Each thread needs some hundred megabytes, so the default does not use every core of a large machine. */
const MAX_JOBS_UNASKED = 8;

/** @returns the seeds of a range such as `50..69` */
function seedRange(text: string): readonly number[] | undefined {
  const range = numberRange(text);
  if (range === undefined || range.last - range.first >= MAX_SEEDS) return undefined;
  return Array.from({ length: range.last - range.first + 1 }, (_, index) => range.first + index);
}

export const runVerify = withPlainOutput(async (parsed, context) => {
  const wanted = parsed.values.get('seeds') ?? String(PROVED_SEEDS);
  const seeds = wholeNumber(wanted, 1, MAX_SEEDS) ?? seedRange(wanted);
  if (seeds === undefined)
    return complain(context, '--seeds takes a number from 1 to 1000, or a range such as 50..69.', exitStatus.usage);
  const cores = Math.min(availableParallelism(), MAX_JOBS_UNASKED);
  const jobs = wholeNumber(parsed.values.get('jobs') ?? String(cores), 1, MAX_JOBS);
  if (jobs === undefined)
    return complain(context, `--jobs takes a whole number from 1 to ${MAX_JOBS}.`, exitStatus.usage);
  const language = decideLanguage(parsed.values.get('lang'), context.environment) ?? 'en';
  const { files } = context.platform;
  const packs = lessonRootsOf(parsed, context.environment);
  const { lessons: loaded, runOnly, complaints: aboutLessons } = loadLibrary(files, packs);
  const withIds = withRootsAsIds(parsed, { lessons: () => loaded, runOnly, complaints: aboutLessons });
  if (parsed.operands.every(isPath))
    for (const lesson of runOnly) complain(context, `not verified: ${runOnlyText(lesson)}`, exitStatus.good);
  const chosen = withIds.operands.map((id) => loaded.find((lesson) => lesson.id === id) ?? { id });
  checkDemoCluster(parsed, chosen.length > 0 ? chosen : loaded.filter(({ isFromPack }) => isFromPack), context);
  const folder = givenDemoFolder(context, loaded);
  // Each thread opens the folder that its lesson names.
  const lessons = loaded.map((lesson) => (lesson.demo && folder !== undefined ? { ...lesson, folder } : lesson));
  const complaints = [...aboutLessons];
  const isOfIncidents = parsed.switches.has('causes') || parsed.values.has('incidents');
  const subjects = isOfIncidents
    ? incidentsToProve(withIds, seeds, files, () => catalogueToVerify(files, packs, lessons, complaints))
    : lessonsToProve(withIds, seeds, lessons, complaints, context);
  for (const complaint of complaints) complain(context, formatSchemaError(complaint), exitStatus.failed);
  if (typeof subjects === 'string') return complain(context, subjects, exitStatus.usage);
  const isJson = parsed.switches.has('json');
  const proofs: Proof[] = [];
  const warn = (warning: string) => complain(context, `warning: ${warning}`, exitStatus.good);
  for await (const proof of prove(subjects, jobs, warn)) {
    proofs.push(proof);
    if (!isJson) context.stdout.write(reportOf(proof, language, lessons.find(({ id }) => id === proof.id)?.demo?.file));
  }
  // The JSON lists unhealthy systems first.
  proofs.sort((a, b) => Number(b.id.startsWith(SYSTEMS)) - Number(a.id.startsWith(SYSTEMS)));
  const ok = complaints.length === 0 && proofs.every((proof) => proof.ok);
  const facts = parsed.values.has('incidents') ? proofs.flatMap(({ drawn = [] }) => drawn) : undefined;
  const listed = proofs.map((proof) => jsonOf(proof, language));
  if (isJson)
    context.stdout.write(`${JSON.stringify({ lessons: listed, ok, ...(facts && figuresOf(facts)) }, undefined, 2)}\n`);
  else if (facts) context.stdout.write(figuresText(facts));
  return ok ? exitStatus.good : exitStatus.failed;
});

/** @returns what is wrong, if the command line is not valid */
function incidentsToProve(parsed: Parsed, seeds: Seeds, files: Files, load: () => Catalogue): Incidents | string {
  const withSystems = (subjectsIn: (catalogue: Catalogue) => IncidentSubject[] | string) => {
    const catalogue = load();
    const subjects = subjectsIn(catalogue);
    return typeof subjects === 'string' ? subjects : { systems: systemsOf(catalogue), subjects };
  };
  const { operands, switches, values } = parsed;
  const range = values.get('incidents');
  const listed = typeof seeds === 'number' ? Array.from({ length: seeds }, (_, index) => index + 1) : seeds;
  if (range === undefined)
    return (
      misuseOfKind(parsed) ??
      withSystems((catalogue) => causeSubjects(catalogue, listed, operands, loadCatalogue(files, [], [])))
    );
  if (switches.has('causes') || values.has('seeds') || operands.length > 0)
    return '--incidents names all that it proves: leave out --causes, --seeds and lessons.';
  const drawn = seedRange(range.includes('..') ? range : `${range}..${range}`);
  return drawn
    ? withSystems((catalogue) => incidentSubjects(catalogue, drawn, parsed))
    : `--incidents takes a range of at most ${MAX_SEEDS} seeds, such as 1..50.`;
}

function misuseOfKind({ values }: Parsed): string | undefined {
  return values.has('level') || values.has('area') ? '--level and --area belong to --incidents A..B.' : undefined;
}

/** @returns what is wrong, if the command line is not valid */
function lessonsToProve(
  parsed: Parsed,
  seeds: Seeds,
  lessons: readonly WrittenLesson[],
  complaints: SchemaError[],
  context: CommandContext,
): readonly Subject[] | string {
  const misuse = misuseOfKind(parsed);
  if (misuse !== undefined) return misuse;
  const { files } = context.platform;
  const named = parsed.operands.length > 0 ? parsed.operands : undefined;
  const known = [...lessons, ...loadTasks(files, complaints, named)];
  // The tutor proves each exercise again with the seed that a learner gets.
  const exercises = exerciseSubjects(files, parsed.values.has('seeds') ? seeds : 1, named, complaints);
  const chosen: (WrittenLesson | TaskTemplate)[] = [];
  for (const id of parsed.operands) {
    const subject = known.find((candidate) => candidate.id === id);
    if (subject) chosen.push(subject);
    else if (exercises.some((exercise) => exercise.id === id)) continue;
    else if (!complaints.some(({ file }) => file.includes(pathOf(id)) || file.includes(id)))
      return noSuchLesson(id, [...lessons, ...loadTasks(files)]);
  }
  const proved = (named ? chosen : known).flatMap((subject) =>
    [subject, ('world' in subject && shortVersionOf(subject)) || []].flat(),
  );
  for (const { id, world } of proved.filter((subject) => 'world' in subject)) {
    const cluster = parseClusterSpec(world.cluster);
    for (const warning of cluster.ok ? cluster.warnings : [])
      complain(context, `${id}: world.cluster: ${warning}.`, exitStatus.good);
  }
  const inPacks = lessons.filter(({ isFromPack }) => isFromPack);
  if (inPacks.some(({ skills }) => skills.length > 0)) complaints.push(...unknownSkills(inPacks, loadSkills(files)));
  // A short version is not among `lessons`; the laws are checked in the whole one.
  const withLaws = (lesson: WrittenLesson) => !lesson.isFromPack && lessons.includes(lesson);
  const showsSecrets = parsed.switches.has('with-secrets');
  const trialsFor = (subject: WrittenLesson | TaskTemplate): Subject['trials'] => {
    if (!('world' in subject)) return taskTrialsOf(subject, seeds);
    const rehearsal = inPacks.includes(subject) && !subject.project ? [{ rehearsed: subject, showsSecrets }] : [];
    return subject.demo ? rehearsal : [...trialsOf(subject, seeds, withLaws(subject)), ...rehearsal];
  };
  if (parsed.values.has('seeds') && chosen.some((subject) => 'world' in subject && subject.demo))
    complain(context, '--seeds has no effect on a demo, which always plays with the same seed.', exitStatus.good);
  return [...proved.map((subject) => ({ id: subject.id, trials: trialsFor(subject) })), ...exercises];
}

const pathOf = (id: string) => id.replace(/^exam-/, 'exam/').replace(/^exercise-/, 'exercises/');

/** The repairs from the catalogue are proved only if they are named; `--causes` proves all of them. */
function exerciseSubjects(
  files: Files,
  seeds: Seeds,
  named: readonly string[] | undefined,
  complaints: SchemaError[],
): readonly Subject[] {
  const listed = seedList(seeds, 1);
  const written = exerciseFiles(files)
    .filter(({ id }) => named?.includes(id) !== false)
    .flatMap((file) => {
      if (readExercise(file, 1, complaints) === undefined) return [];
      const exercises = listed.flatMap((seed) => readExercise(file, seed, complaints) ?? []);
      return [{ id: file.id, trials: exercises.map((exercise) => ({ exercise })) }];
    });
  const repairs = (named ?? []).flatMap((id) => {
    const cause = causeOfExercise(id);
    const found = cause === undefined ? [] : causeSubjects(openCatalogue(files), listed, [cause]);
    return typeof found === 'string' ? [] : found.map((subject) => ({ ...subject, id }));
  });
  return [...written, ...repairs];
}

async function* prove(
  work: readonly Subject[] | Incidents,
  jobs: number,
  warn: (warning: string) => void,
): AsyncGenerator<Proof> {
  const subjects: readonly Subject[] = 'systems' in work ? work.subjects : work;
  const verifiers = openVerifiers(Math.min(jobs, subjects.flatMap(({ trials }) => trials).length));
  try {
    yield* 'systems' in work ? proveIncidents(work, verifiers, warn) : proveSubjects(work, verifiers);
  } finally {
    await verifiers.close();
  }
}
