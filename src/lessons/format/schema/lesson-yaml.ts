/** Parses `lesson.yaml`, or returns complaints that say what is wrong, where, and how to fix it. */

import { isRecord } from '../../../sim/lib/is-record.ts';
import { didYouMean } from '../../../sim/lib/schema/did-you-mean.ts';
import { readYaml, type SchemaError, type YamlPosition } from '../../../sim/lib/schema/yaml-position.ts';
import type { Question, WrittenLesson } from '../lesson/lesson.ts';
import type { Program, Project, Stage } from '../lesson/project.ts';
import { hasGoals } from '../lesson/tasks.ts';
import type { Goal, WeakCondition } from '../task/goal.ts';
import type { Mark } from '../task/mark.ts';
import { clearComplaints } from './clear-complaints.ts';
import { LISTING_FIELDS, lessonShape } from './lesson-schema.ts';

/** A lesson without its texts and the contents of referenced files. */
export type LessonData = Omit<WrittenLesson, 'texts' | 'folder' | 'minutes' | 'world' | 'project'> & {
  readonly minutes: number | undefined;
  readonly project?: ProjectData;
  readonly world: Omit<WrittenLesson['world'], 'manifests' | 'files'> & {
    readonly manifests: readonly string[];
    readonly files: readonly string[];
  };
};

export type ProjectData = Omit<Project, 'stages' | 'sources'> & {
  readonly stages: readonly Omit<Stage, 'starters' | 'solution'>[];
};

/** The place that the command of `--run` takes in a project without a script. */
const COMMAND: Program = { file: 'program', hosts: ['laptop'] };

export function readLessonYaml(file: string, text: string, complaints: SchemaError[]): LessonData | undefined {
  const found: SchemaError[] = [];
  const root = readYaml(file, text, found);
  const data = root && readLesson(root);
  complaints.push(...clearComplaints(found));
  return data;
}

function readLesson(root: YamlPosition): LessonData {
  const { world, goals: namedGoals, forbid, steps, project, track, level, mode, ...read } = lessonShape.read(root);
  const stages = steps.flatMap(({ id, stage }) =>
    stage ? [{ id, ...stage, title: stage.title ?? { en: id, es: id } }] : [],
  );
  if (project?.needsRun) checkNeedsRun(root, steps.length);
  else for (const name of LISTING_FIELDS) if (root.at(name).value === undefined) root.at(name).complain('is missing');
  const settings = project?.needsRun ? { ...project, programs: [COMMAND] } : project;
  if (project && stages.length === 0) root.at('project').complain('needs a step with a stage');
  const { breaks, settle, ...restOfWorld } = world;
  const goals: Record<string, Goal> = {};
  for (const [name, goal] of Object.entries(namedGoals)) if (goal) goals[name] = goal;
  const data: LessonData = {
    ...read,
    track: track ?? '',
    level: level ?? 1,
    mode: mode ?? 'learn',
    ...(stages.length > 0 && {
      project: { draw: {}, programs: [], functions: '', invariant: [], ...settings, stages },
    }),
    steps: steps.map(({ stage: _stage, ...step }) => step),
    world: { ...restOfWorld, timeline: breaks, settleSeconds: settle },
    goals,
    forbid: forbid.filter((short) => short !== undefined),
  };
  if (!/^[a-z][a-z0-9-]*$/.test(data.id)) root.at('id').complain('must be lower-case words joined by dashes');
  checkReferences(root, data, Object.keys(namedGoals));
  checkMarks(root, data, Object.keys(namedGoals));
  checkPremises(root, data, Object.keys(namedGoals));
  if (data.project) checkProject(root, data);
  else if (data.steps.some(({ solution }) => solution !== undefined)) checkStepSolutions(root, data);
  else checkLessonSolutions(root, data);
  return data;
}

/** Trials judge a project, so the fields of other tasks would do nothing. The id of a stage names a folder. */
function checkProject(root: YamlPosition, { steps }: LessonData): void {
  const refuse = (map: YamlPosition, names: readonly string[]) => {
    for (const name of names)
      if (map.at(name).value !== undefined)
        map.at(name).complain('has no use in a project, whose stages have trials, hints and solutions');
  };
  refuse(root, ['goals', 'solutions', 'decoys', 'weak', 'forbid', 'hints', 'short', 'premises']);
  for (const [index, { id }] of steps.entries()) {
    const place = root.at('steps').item(index);
    refuse(place, ['solution', 'decoys', 'premise', 'holdClock']);
    if (!/^[a-z0-9][a-z0-9-]*$/.test(id)) place.at('id').complain('must be lower-case words joined by dashes');
  }
}

/** The command is the only program, and no solution exists that a script could edit. */
function checkNeedsRun(root: YamlPosition, steps: number): void {
  const stages = Array.from({ length: steps }, (_, index) => root.at('steps').item(index).at('stage'));
  const unused = stages.flatMap((stage) => ['programs', 'right', 'wrong', 'bashHints'].map((name) => stage.at(name)));
  for (const place of [root.at('project').at('programs'), ...unused])
    if (place.value !== undefined) place.complain('has no use with needsRun, which tests only the command of --run');
}

function checkLessonSolutions(root: YamlPosition, { solutions, steps }: LessonData): void {
  if (solutions.length === 0) root.at('solutions').complain('needs at least 1');
  for (const [index, { decoys }] of steps.entries())
    if (decoys !== undefined) root.at('steps').item(index).at('decoys').complain('needs a solution in the same step');
}

/** Each goal belongs to one task, and each task has a solution. */
function checkStepSolutions(root: YamlPosition, { goals, solutions, steps }: LessonData): void {
  const last = steps.findLastIndex(hasGoals);
  for (const [index, step] of steps.entries()) {
    const place = root.at('steps').item(index);
    if (!hasGoals(step) && (step.solution ?? step.decoys) !== undefined)
      place.complain('has a solution or decoys, so it needs goals');
    if (hasGoals(step) && step.solution === undefined && (index < last || solutions.length === 0))
      place.complain('needs a solution, because another step has one');
  }
  for (const goal of Object.keys(goals))
    if (steps.filter((step) => step.goals.includes(goal)).length !== 1)
      root.at('goals').at(goal).complain('must belong to exactly one step, because steps have solutions');
}

/** A mark belongs to a task, and names only a goal of it. */
function checkMarks(root: YamlPosition, { marks, steps }: LessonData, goals: readonly string[]): void {
  const check = (place: YamlPosition, written: readonly Mark[] | undefined, known: readonly string[]) => {
    if (written && known.length === 0) return place.complain('needs goals, which tell when a cause is gone');
    for (const [index, { goal }] of written?.entries() ?? [])
      if (goal !== undefined)
        must((Array.isArray(place.value) ? place.item(index) : place).at('goal'), 'goal', goal, known);
  };
  check(root.at('marks'), marks, goals);
  for (const [index, step] of steps.entries()) check(root.at('steps').item(index).at('marks'), step.marks, step.goals);
}

/** A step names premises and goals alike, so their names must differ. */
function checkPremises(root: YamlPosition, { premises = {}, steps }: LessonData, goals: readonly string[]): void {
  // Premises of the wrong type have their complaint, and no names.
  if (root.at('premises').value !== undefined && !isRecord(root.at('premises').value)) return;
  const names = Object.keys(premises);
  for (const name of names)
    if (goals.includes(name)) root.at('premises').at(name).complain('is also the name of a goal; choose another name');
  for (const [index, { premise = [] }] of steps.entries())
    for (const name of premise) must(root.at('steps').item(index).at('premise'), 'premise', name, [...names, ...goals]);
}

function must(place: YamlPosition, kind: string, name: string, known: readonly string[]): void {
  if (known.includes(name)) return;
  place.complain(`there is no ${kind} '${name}'${didYouMean(name, known) || `; there is: ${known.join(', ')}`}`);
}

/** Checks that all references within the file exist. */
function checkReferences(
  root: YamlPosition,
  { steps, hints, weak, presenter, short }: LessonData,
  goals: readonly string[],
): void {
  const ids = steps.map(({ id }) => id);
  const checkGoals = (place: YamlPosition, conditions: readonly WeakCondition[] = []) => {
    for (const condition of conditions) if (condition.kind === 'goal') must(place, 'goal', condition.goal, goals);
  };
  for (const [index, { id, goals: wanted, ask, shortCuts }] of steps.entries()) {
    const place = root.at('steps').item(index);
    if (shortCuts && wanted.length === 0) place.at('shortCuts').complain('needs goals in the same step');
    if (ids.indexOf(id) !== index) place.at('id').complain(`there are two steps '${id}'`);
    for (const goal of wanted) must(place.at('goals'), 'goal', goal, goals);
    if (ask) checkQuestion(place.at('ask'), ask, ids);
    checkGoals(place.at('ask').at('testedBy'), ask?.testedBy);
  }
  for (const [index, hint] of hints.entries()) {
    const place = root.at('hints').item(index);
    checkGoals(place.at('when').at('goal'), hint.when);
    checkGoals(place.at('until').at('goal'), hint.until);
    for (const goal of hint.goals ?? []) must(place.at('goals'), 'goal', goal, goals);
  }
  for (const [index, { when, keepsOpen }] of weak.entries()) {
    const place = root.at('weak').item(index);
    checkGoals(place.at('when'), when);
    if (keepsOpen !== undefined) must(place.at('keepsOpen'), 'goal', keepsOpen, goals);
  }
  for (const step of short?.steps ?? []) must(root.at('short').at('steps'), 'step', step, ids);
  for (const { id, ask } of steps)
    if (ask?.observeAt !== undefined && short?.steps.includes(id) && !short.steps.includes(ask.observeAt))
      root.at('short').at('steps').complain(`has the question '${id}', so it needs '${ask.observeAt}' too`);
  if (presenter.freshParts && presenter.checkpoints.length === 0)
    root.at('presenter').at('freshParts').complain('needs checkpoints: the steps that begin the parts');
  for (const step of presenter.checkpoints) must(root.at('presenter').at('checkpoints'), 'step', step, ids);
}

function checkQuestion(
  place: YamlPosition,
  { options, answer, observeAt, evidence, shownBy, also }: Question,
  steps: readonly string[],
): void {
  must(place.at('answer'), 'option', answer, options);
  if (observeAt !== undefined) must(place.at('observeAt'), 'step', observeAt, steps);
  for (const [index, other] of also.entries())
    must(place.at('also').item(index).at('answer'), 'option', other.answer, options);
  if (evidence.some((text) => text.trim() === '')) place.at('evidence').complain('must not be empty text');
  if (shownBy.some((text) => text.trim() === '')) place.at('shownBy').complain('must not be empty text');
  if (shownBy.length > 0 && observeAt === undefined) place.at('shownBy').complain('needs observeAt: where it is seen');
}
