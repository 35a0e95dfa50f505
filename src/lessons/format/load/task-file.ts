/** Reads a task that has a file of its own, with its texts in both languages: an exam task or an exercise. */

import type { Files } from '../../../platform/files.ts';
import { joinPath } from '../../../platform/path.ts';
import { randomStream } from '../../../sim/kernel/random.ts';
import type { Bilingual, Language } from '../../../sim/lib/language.ts';
import { fields, list, mapped, named, optional, type ReadAll, text } from '../../../sim/lib/schema/shape.ts';
import { readYaml, type SchemaError, type YamlPosition } from '../../../sim/lib/schema/yaml-position.ts';
import { commandsOf, drawField, fixShape, settleField, solutionsField, studyField } from '../schema/fields.ts';
import { goal } from '../schema/predicate-shapes.ts';
import { rulingsShape } from '../schema/short-cut-shapes.ts';
import { overridden, type Rulings } from '../task/rulings.ts';
import { emptyWorld, type Fix, type Task, type Work } from '../task/task.ts';
import { drawValues, NAMES, type Values, withKubectl, withValues } from '../task/values.ts';
import { readBuildOutput } from './build-output.ts';

/** A task whose texts state it without the steps of a lesson. */
export interface StatedTask extends Task {
  /** Ids of the lessons to study. */
  readonly study: readonly string[];
  /** The machine to work on. */
  readonly host: string;
  readonly texts: Bilingual<TaskText>;
}

/** Markdown, except for the title. */
export interface TaskText {
  /** An exam shows it only in the result. */
  readonly title: string;
  readonly situation: string;
  /** What to do, by goal id. */
  readonly goals: Readonly<Record<string, string>>;
  /** The lines of the change log. */
  readonly changes: readonly string[];
  /** Shown at the end, after the solution; may be empty. */
  readonly note: string;
}

export interface TaskFile {
  /** A prefix such as `exam-`, and the name of the file. */
  readonly id: string;
  readonly path: string;
  readonly text: string;
}

/** A folder of `lessons-content` with one file for each task. */
export interface TaskFolder {
  readonly name: string;
  readonly idPrefix: string;
  /** The build output that holds its files. */
  readonly asset: string;
}

/** The file of a task before its placeholders are filled, and their values. */
export interface Template {
  readonly root: YamlPosition;
  readonly values: Values;
}

export const languages = { en: text('In English'), es: text('In Spanish') };

/** How a task begins. */
export const START_FIELDS = {
  title: fields('Shown in the result', languages),
  skills: list('The skills that it takes', text('An id'), 1),
  study: studyField('Lessons to study'),
  draw: drawField,
  cluster: text('As in a lesson', 'single'),
  host: text('Where to work', 'laptop'),
  namespace: optional(text('Where to work; it is created, and `k` in scripts is kubectl there')),
  setup: optional(text('A script that creates what the task begins with')),
  breaks: optional(text('For a repair: a script that causes the fault')),
  settle: settleField('How long the cluster runs after each of the two', 10),
  text: optional(fields('The situation', languages)),
  note: optional(fields('What the result says about the solution', languages)),
};

const replacements = (description: string) =>
  mapped(named(description, text('What replaces it')), (read, place) =>
    Object.entries(read).map(([from, to]) => ({ from, to, place: place.at(from) })),
  );

const parts = named(
  'The parts of the task; each earns the same share',
  fields('What to do, and what is true afterwards', {
    ...languages,
    check: goal,
    diagnosis: optional(text('A script that names a typical mistake with `found` after the check has failed')),
  }),
);

/** The fields that say what the learner must do, and how `verify` proves that. */
export const WORK_FIELDS = {
  goals: mapped(parts, (read, place) => {
    if (Object.keys(read).length === 0) place.complain('needs at least 1');
    return read;
  }),
  solutions: solutionsField('Fixes that earn full credit; the result shows the first', 1),
  alsoRight: replacements('The first solution earns full credit with each of these texts replaced'),
  alsoWrong: replacements('It does not with each of these'),
  decoys: list('Fixes that do not earn full credit', fixShape),
  shortCuts: rulingsShape(['refuse', 'right']),
};

/** A prediction has no work. */
type TaskFields = ReadAll<typeof START_FIELDS> & Partial<ReadAll<typeof WORK_FIELDS>>;

export function taskFiles(files: Files, { name, idPrefix, asset }: TaskFolder): readonly TaskFile[] {
  const { lessonSources } = files;
  if (lessonSources === undefined) return (readBuildOutput(files, asset) as readonly TaskFile[] | undefined) ?? [];
  return (files.list(joinPath(lessonSources, name)) ?? [])
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => ({
      id: `${idPrefix}${file.replace(/\.yaml$/, '')}`,
      path: `${name}/${file}`,
      text: files.read(joinPath(lessonSources, name, file)) ?? '',
    }));
}

/** Fills in the values of this seed, and reads the result. A placeholder that `draw` lacks gets a name. @returns undefined if the file has errors */
export function readDrawn<T>(
  file: TaskFile,
  seed: number,
  complaints: SchemaError[],
  read: (root: YamlPosition, template: Template) => T,
): T | undefined {
  const before = complaints.length;
  const template = readYaml(file.path, file.text, complaints);
  if (template === undefined) return undefined;
  const values = drawValues(drawField.read(template.at('draw')), randomStream(seed, file.id), NAMES);
  const root = complaints.length > before ? undefined : readYaml(file.path, withValues(file.text, values), complaints);
  const value = root && read(root, { root: template, values });
  return complaints.length > before ? undefined : value;
}

/** @param rulings  on the short cuts that the file does not name */
export function taskOf(read: TaskFields, id: string, clusterSeed: number, rulings: Rulings): StatedTask {
  const { study, skills, host, namespace } = read;
  const scripts = [read.setup, read.breaks].flatMap((script) =>
    script ? [`${withKubectl(script, namespace)}\nsleep ${read.settle}`] : [],
  );
  if (namespace) scripts.unshift(`kubectl create namespace ${namespace} && sleep 1`);
  return {
    id,
    study,
    skills,
    host,
    namespace,
    world: emptyWorld(read.cluster, clusterSeed),
    changes: scripts.map((script) => ({ script })),
    ...workOf(read),
    shortCuts: overridden(rulings, read.shortCuts),
    texts: { en: textOf(read, 'en'), es: textOf(read, 'es') },
  };
}

function workOf(read: TaskFields): Work {
  const { goals = {}, solutions = [], decoys = [], alsoRight = [], alsoWrong = [] } = read;
  const first = solutions[0]?.join('\n') ?? '';
  const varied = ({ from, to, place }: (typeof alsoRight)[number]) => {
    if (!first.includes(from)) place.complain('is not in the first solution');
    return commandsOf(first.split(from).join(to));
  };
  const spelledOut = (fix: Fix) => fix.map((command) => withKubectl(command, read.namespace));
  return {
    goals: Object.fromEntries(
      Object.entries(goals).flatMap(([name, { check, diagnosis }]) =>
        check ? [[name, { ...check, ...(diagnosis && { diagnosis }) }]] : [],
      ),
    ),
    solutions: [...solutions, ...alsoRight.map(varied)].map(spelledOut),
    decoys: [...decoys, ...alsoWrong.map(varied)].map(spelledOut),
  };
}

function textOf({ title, text: situation, goals = {}, note }: TaskFields, language: Language): TaskText {
  return {
    title: title[language],
    situation: situation?.[language] ?? '',
    goals: Object.fromEntries(Object.entries(goals).map(([name, part]) => [name, part[language]])),
    changes: [],
    note: note?.[language] ?? '',
  };
}
