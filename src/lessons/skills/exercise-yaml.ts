/** Reads the file of an exercise: a task with hints, or a prediction. `lessons-content/exercises/README.md` is for authors. */

import type { Files } from '../../platform/files.ts';
import { fields, flag, list, named, number, optional, text } from '../../sim/lib/schema/shape.ts';
import type { SchemaError, YamlPosition } from '../../sim/lib/schema/yaml-position.ts';
import {
  languages,
  readDrawn,
  START_FIELDS,
  type StatedTask,
  type TaskFile,
  type TaskFolder,
  type Template,
  taskFiles,
  taskOf,
  WORK_FIELDS,
} from '../format/load/task-file.ts';
import { onlyOne, studyField } from '../format/schema/fields.ts';
import { rulingForAll } from '../format/task/rulings.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import type { ExerciseHead } from './skill.ts';
import { type HiddenValues, hiddenValuesOf } from './to-find.ts';

export const EXERCISE_FOLDER: TaskFolder = { name: 'exercises', idPrefix: 'exercise-', asset: 'exercises.json' };

/** An exercise with the values of one seed. */
export interface Exercise {
  readonly head: ExerciseHead;
  readonly seed: number;
  /** A prediction has no goals and no solutions. */
  readonly task: StatedTask;
  readonly hints: readonly LocalizedText[];
  readonly picture: readonly string[];
  readonly hidden: HiddenValues;
  readonly prediction?: Prediction;
}

/** No file names its answer: it is the option whose text the commands print. */
export interface Prediction {
  readonly options: Readonly<Record<string, LocalizedText & { readonly shows: string }>>;
  readonly run: readonly string[];
}

/** Only the values change with the seed, so that a booted cluster can be used again. */
const CLUSTER_SEED = 1;
const PREDICTION_MINUTES = 0.5;
const LEAST_OPTIONS = 3;

const common = {
  ...START_FIELDS,
  skills: onlyOne(START_FIELDS.skills, 'its result rates that skill'),
  study: studyField('The lessons that teach it; the end of the exercise leads to the first'),
  hints: list('From where to look to what to type', fields('A hint', languages), 1),
  picture: list('As in a lesson; the scene is shown once the exercise is solved', text('An object')),
  lacksEtcdctlSettings: flag('etcdctl needs its certificates after the set-up, as in an exam', false),
  note: fields('What to keep, shown at the end', languages),
};

const typedShape = fields('A drill or a repair', {
  ...common,
  ...WORK_FIELDS,
  find: list('The values that the learner has to look up', text('A value')),
  minutes: number('How long it takes somebody who knows how', 1, 5),
  hardening: optional(number('Its place among the hardening drills', 1, 99)),
});

const predictionShape = fields('A prediction', {
  ...common,
  text: fields('The situation and the question', languages),
  options: named(
    'What may happen',
    fields('An outcome', { ...languages, shows: text('What the commands print if it happens, and only then') }),
  ),
  run: list('The commands that try it', text('A command'), 1),
});

/** @returns undefined if the file has errors */
export function readExercise(file: TaskFile, seed: number, complaints: SchemaError[]): Exercise | undefined {
  return readDrawn(file, seed, complaints, (root, template) => exerciseAt(root, template, file.id, seed));
}

function exerciseAt(root: YamlPosition, template: Template, id: string, seed: number): Exercise {
  const read = root.at('options').value === undefined ? typedShape.read(root) : predictionShape.read(root);
  const { skills, study, hints, picture, lacksEtcdctlSettings } = read;
  const task = { ...taskOf(read, id, CLUSTER_SEED, rulingForAll('remark')), lacksEtcdctlSettings };
  const head = { id, skill: skills[0] ?? '', lesson: study[0] ?? '', alsoTaughtBy: study.slice(1) };
  const exercise = { seed, task, hints, picture, hidden: hiddenValuesOf(template) };
  if (!('options' in read)) {
    const { minutes, hardening, breaks } = read;
    return { ...exercise, head: { ...head, kind: breaks ? 'repair' : 'drill', minutes, hardening } };
  }
  const { options, run } = read;
  if (Object.keys(options).length < LEAST_OPTIONS) root.at('options').complain(`needs at least ${LEAST_OPTIONS}`);
  return {
    ...exercise,
    head: { ...head, kind: 'prediction', minutes: PREDICTION_MINUTES },
    prediction: { options, run },
  };
}

export function exerciseFiles(files: Files): readonly TaskFile[] {
  return taskFiles(files, EXERCISE_FOLDER);
}
