/** Runs the trials of a project's stages. Each starts a fresh cluster, gives it the files, and plays its scenario. */

import type { Files } from '../../platform/files.ts';
import type { World } from '../../sim/cluster/world.ts';
import { randomStream } from '../../sim/kernel/random.ts';
import type { Lesson } from '../format/lesson/lesson.ts';
import {
  type FailurePoint,
  type PlacedText,
  type Project,
  type ProjectFiles,
  type Stage,
  type StageResult,
  type TryNews,
  worldOfStage,
} from '../format/lesson/project.ts';
import { drawValues, NAMES } from '../format/task/values.ts';
import { setUp } from '../start/set-up.ts';
import { diagnose, diagnoseLoad } from './diagnosis.ts';
import { filesOf, writeFiles } from './files.ts';
import { lastSigns } from './last-signs.ts';
import { type Manifest, manifestsOf, readManifests } from './manifests.ts';
import { givenManifests, type OutsideCommand, takesCommand } from './outside-command.ts';
import { stopReasonOf } from './program-mistakes.ts';
import { beginScenario, type Scenario, withFound } from './scenario.ts';
import { encodingMistakeIn } from './script-encoding.ts';
import { startProject } from './start-project.ts';
import type { WaitListener } from './start-wait.ts';
import { said } from './words.ts';

export interface TryOptions {
  /** Ids, in the order in which to run them. */
  readonly stages: readonly string[];
  /** For the drawn values. The cluster always has the lesson's seed, so that it comes from a snapshot. */
  readonly seed: number;
  /** Ends the try at once, without a result for the running trial. */
  readonly signal?: AbortSignal | undefined;
  /** The learner's files, also those that are not the project's. One of them may be a manifest with a wrong name. */
  readonly present?: readonly string[] | undefined;
  /** Takes the place of the script, in the stages that allow it. Of the files, only the manifests count there, and starters replace missing ones. */
  readonly command?: OutsideCommand | undefined;
  /** Called while a trial stands still, because the command has not connected yet. */
  readonly onWait?: WaitListener | undefined;
  /** Where snapshots are. */
  readonly platformFiles?: Files | undefined;
}

const PASSED: PlacedText = { en: '', es: '' };
/** `<shop>`, or `<shop>-new`. */
const WORD_WITH_VALUE = /[\w-]*(?:<\w+>[\w-]*)+/g;

/** Works in short slices, so that it never delays a key press. @throws InputError if the project's own cluster or one of its faults is wrong */
export async function* tryStages(
  lesson: Pick<Lesson, 'id' | 'world' | 'project'>,
  given: ProjectFiles,
  { stages, seed, signal, platformFiles, present, onWait, ...options }: TryOptions,
): AsyncGenerator<TryNews, void> {
  const { project } = lesson;
  if (project === undefined) return;
  for (const stage of stages.flatMap((wanted) => project.stages.filter(({ id }) => id === wanted))) {
    const { id } = stage;
    if (signal?.aborted) return;
    const command = takesCommand(project, stage) ? options.command : undefined;
    const files = command ? { ...givenManifests(project, stage), ...manifestsOf(given) } : given;
    const started = { ...project, programs: stage.programs ?? project.programs };
    const mistake = mistakeIn(started, files, present);
    if (mistake) {
      yield { kind: 'result', result: { id, ok: false, detail: mistake } };
      continue;
    }
    yield { kind: 'progress', id, doing: said((words) => words.starting) };
    const start = { id: lesson.id, world: worldOfStage(lesson.world, stage), isWorldShared: true };
    const { world } = (await unlessAborted(setUp(start, platformFiles), signal)) ?? {};
    if (world === undefined) return;
    const drawn = drawValues(project.draw, randomStream(seed, id), NAMES);
    const scenario = await beginScenario(world, { drawn, functions: project.functions, signal, command, onWait });
    let result: StageResult;
    try {
      writeFiles(scenario.prepared.gateway, files);
      yield { kind: 'cluster', id, gateway: scenario.prepared.gateway, programs: scenario.programs };
      const failure = yield* playTrial(scenario, started, stage);
      if (signal?.aborted) return;
      const detail = failure && inLines(encodingMistakeIn(files, started, stage), failure.text);
      const success = stage.success && scenario.filled(stage.success);
      const end = { id, world, log: [...scenario.programs.log.entries], copies: scenario.programs.copies };
      result =
        failure && detail
          ? { ...end, ok: false, detail, failure: failure.point }
          : { ...end, ok: true, detail: PASSED, success, effort: scenario.effort, remarks: scenario.remarks };
    } finally {
      scenario.end();
    }
    yield { kind: 'result', result: command ? { ...result, leftFiles: command.leftFiles() } : result };
  }
}

/** A mistake that needs no cluster to be found. */
function mistakeIn(
  { start, programs }: Project,
  files: ProjectFiles,
  present: TryOptions['present'],
): PlacedText | undefined {
  const read = start === undefined ? readManifests(files, programs.length > 0, present) : undefined;
  return read?.ok === false ? read.problem : undefined;
}

/** @returns what went wrong */
async function* playTrial(
  scenario: Scenario,
  project: Project,
  { id, trial }: Stage,
): AsyncGenerator<TryNews, { readonly text: PlacedText; readonly point: FailurePoint } | undefined> {
  const { limits, prepared, programs, signal } = scenario;
  const { world } = prepared;
  const startsLater = trial.some(({ start }) => start);
  let doing: FailurePoint['doing'];
  for (const [index, part] of [...trial, ...project.invariant].entries()) {
    if (part.doing) {
      doing = scenario.filled(part.doing);
      yield { kind: 'progress', id, doing };
    }
    const point = { doing, sinceUs: world.now, names: [] };
    const starts = startsLater ? part.start : index === 0;
    const refused = starts ? await startProject(prepared, project, programs, () => filesOf(world), signal) : undefined;
    const lack = refused || signal.aborted ? undefined : await scenario.play(part);
    const signs = () => lastSigns(programs, world.now);
    // The manifests are not to blame for a program that had to be stopped.
    if (programs.log.entries.some(stopReasonOf)) return { text: inLines(limits.exceeded, signs()), point };
    if (limits.exceeded)
      return { text: inLines(limits.exceeded, diagnoseLoad(world, manifestsIn(world)), signs()), point };
    if (refused || signal.aborted) return refused && { text: refused, point };
    if (lack === undefined) continue;
    const told = withFound(part.failure && scenario.filled(part.failure), lack.found);
    // The author's sentence, with what the author's check has found.
    const failure = { ...told, mentions: [{ foreignText: told.en }] };
    const { cause, firstLoss, subject } = lack;
    const names = scenario.filled(part.failure?.en.match(WORD_WITH_VALUE) ?? []);
    const text = inLines(cause, failure, diagnose(world, manifestsIn(world), subject), signs());
    return { text, point: { ...point, names, subject, firstLoss } };
  }
  return undefined;
}

function manifestsIn(world: World): readonly Manifest[] {
  const read = readManifests(filesOf(world));
  return read.ok ? read.manifests : [];
}

function inLines(...texts: readonly (PlacedText | undefined)[]): PlacedText {
  const given = texts.filter((text) => text !== undefined);
  return {
    ...given.find(({ place }) => place),
    mentions: given.flatMap(({ mentions = [] }) => mentions),
    en: given.map(({ en }) => en).join('\n'),
    es: given.map(({ es }) => es).join('\n'),
  };
}

/** The work goes on after an abort, and the next try finds its cluster ready. */
function unlessAborted<T>(work: Promise<T>, signal: AbortSignal | undefined): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const leave = () => resolve(undefined);
    if (signal?.aborted) leave();
    signal?.addEventListener('abort', leave);
    work.then(resolve, reject).finally(() => signal?.removeEventListener('abort', leave));
  });
}
