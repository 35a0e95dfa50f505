/**
 * The rehearsal of a demo, or of a pack's texts: it plays them once, as a presenter does, and says with file and line what goes wrong.
 * A failure may be the point of a demo, so all of it is warnings.
 */

import type { Files } from '../../../platform/files.ts';
import { joinPath } from '../../../platform/path.ts';
import { hasScriptEnded } from '../../../shell/laptop/prompt/script-end.ts';
import type { ScriptResult } from '../../../shell/laptop/prompt/shell.ts';
import type { LoggedInput } from '../../../sim/cluster/world.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { LANGUAGES, type Language } from '../../../sim/lib/language.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import { privateFilesUsedIn } from '../../demo/pack-demo.ts';
import { SecretWatch } from '../../demo/secret-values.ts';
import { blocksIn } from '../../format/demo/code-blocks.ts';
import { folderOfDemo } from '../../format/demo/demo-folder.ts';
import { textOfDemo } from '../../format/demo/demo-text.ts';
import { loadImages } from '../../format/demo/images/load-images.ts';
import { looksLikeCommands } from '../../format/demo/shell-text.ts';
import type { WrittenLesson } from '../../format/lesson/lesson.ts';
import { isUndoable } from '../../run/rewinds.ts';
import { demonstrationOf, opensEditor, textCommandsAt } from '../../run/script/demonstration.ts';
import { passTime } from '../../run/script/pass-time.ts';
import { playStep } from '../../run/script/play-step.ts';
import { ANSWER } from '../../run/script/unattended.ts';
import { type Prepared, prepare } from '../../start/prepare.ts';
import { commandsIn } from '../../texts/commands-in.ts';
import { nameOf } from '../../texts/quoted.ts';
import { type Check, crashCheck, failedStart, withSeed } from '../proving.ts';
import { notesOnBlockFiles } from './block-file-notes.ts';
import { onePerCause } from './causes.ts';
import { errorIn, problemOf } from './command-problems.ts';
import { CommandWatch } from './command-watch.ts';
import { MASK, noteOnPrivateFiles, withMaskedValues, withoutQuotes } from './discretion.ts';
import { IdleWatch } from './idle-watch.ts';
import { PictureWatch } from './picture-watch.ts';
import { type Place, Places, type Warning } from './places.ts';
import { PodWatch, START_SECONDS } from './pod-watch.ts';
import { RunningWatch } from './running-watch.ts';
import { inBoth } from './words.ts';

export interface RehearsalTrial {
  readonly rehearsed: WrittenLesson;
  /** Its warnings may quote the values of private files and of Secrets. */
  readonly showsSecrets?: boolean;
}

export interface Rehearsal {
  /** How many have run. */
  readonly commands: number;
  /** In the order of their lines. */
  readonly warnings: readonly Warning[];
  /** What is only good to know, in the same order. */
  readonly notes: readonly Warning[];
}

/** After the last command, a pod that runs has this time to crash. */
const LEAST_SECONDS = 15;
const LOOK_SECONDS = 5;

/** @returns only the checks that fail: the cluster does not start, or the simulator has a bug */
export async function rehearse(
  trial: RehearsalTrial,
  files: Files,
): Promise<{ readonly checks: readonly Check[]; readonly rehearsal: Rehearsal }> {
  const lesson = trial.rehearsed;
  const [english, spanish] = LANGUAGES.map((language) => JSON.stringify(linesOf(lesson, language)));
  const first = await playOnce(trial, 'en', files);
  const second = english === spanish ? undefined : await playOnce(trial, 'es', files);
  const all = [
    ...first.warnings,
    ...(second?.warnings ?? []),
    ...notPlayedIn(lesson, files),
    ...(await aboutImages(lesson, files)),
  ];
  const unique = new Map(all.map((warning) => [`${warning.file}:${warning.line} ${warning.message.en}`, warning]));
  const sorted = [...unique.values()].sort((a, b) => a.file.localeCompare(b.file) || a.line - b.line);
  const warnings = sorted.filter(({ isNote }) => !isNote);
  const notes = sorted.filter(({ isNote }) => isNote);
  // The proof of a pack has these checks already.
  const checks = lesson.demo ? withSeed(lesson.world.seed, first.failed) : [];
  return { checks, rehearsal: { commands: first.commands, warnings, notes } };
}

/** By step. At a task, a presenter of a pack types only the solution, but a learner may type the commands of the text first. */
function linesOf(lesson: WrittenLesson, language: Language): string[][] {
  return demonstrationOf(lesson, language).map((lines, step) => [
    ...textCommandsAt(lesson, step, language).filter((line) => !lines.includes(line)),
    ...lines,
  ]);
}

async function playOnce({ rehearsed: lesson, showsSecrets }: RehearsalTrial, language: Language, files: Files) {
  const places = new Places(lesson, language, files);
  const warnings: Warning[] = [];
  const onBreak = (script: string, result: ScriptResult) => warnings.push(...failedBreak(script, result, places));
  let prepared: Prepared;
  try {
    prepared = await prepare(lesson, lesson.world.seed, {}, files, onBreak);
  } catch (problem) {
    return { commands: 0, warnings, failed: [failedStart(problem)] };
  }
  const { shell, world } = prepared;
  world.stopKeyframes();
  const pods = new PodWatch(world, (workload) => placeInStart(lesson, workload, places));
  const pictures = new PictureWatch(lesson, world);
  const running = new RunningWatch(shell.second());
  // A pack may begin with an object that nothing acts on, and its goals tell whether that matters.
  const idle = lesson.demo && new IdleWatch(world);
  const judged = new CommandWatch(world, pods, idle, Object.values(lesson.demo?.outputs ?? {}).flat());
  const secrets = new SecretWatch(world);
  const privateFiles = () => (showsSecrets ? [] : privateFilesUsedIn(shell));
  /** The places of the commands since the first one that has used a private file. */
  const sincePrivate: Place[] = [];
  let commands = 0;
  let inputs = world.inputCount;
  let lastChange: Place | undefined;
  const look = () => {
    pods.look(lastChange);
    idle?.look(lastChange);
    pictures.look();
    running.look();
    if (!showsSecrets) secrets.look();
  };
  for (const [step, lines] of linesOf(lesson, language).entries()) {
    const typed: string[] = [];
    await playStep(prepared, lesson, step, lines, async (command) => {
      const place = places.ofCommand(step, command.line, typed.filter((line) => line === command.line).length);
      typed.push(command.line);
      running.typed(command.line, place);
      commands++;
      if (place && privateFiles().length > 0) sincePrivate.push(place);
      const own = world.inputsSince(inputs);
      if (own.some(isUndoable)) lastChange = place ?? places.search(places.mainFile, command.line);
      inputs = world.inputCount;
      look();
      if (place && hasScriptEnded(world.kernel.state))
        warnings.push({ ...place, kind: 'notPlayed', message: inBoth((words) => words.scriptEnds) });
      // In a pack, an editor is the learner's work.
      if (!place || (!lesson.demo && opensEditor(command.line))) return;
      if (command.stopped === 'input' && ANSWER.test(lines[typed.length] ?? '?')) return;
      const problem = problemOf(command, shell, (text) => pods.hasMet(text), own.some(cutsPower));
      judged.add(place, command, places.pasteBelow(step, place), problem);
    });
    look();
  }
  const isUndecided = () => pods.isUndecided || idle?.isUndecided === true;
  for (let waited = 0; waited < LEAST_SECONDS || (isUndecided() && waited < START_SECONDS); waited += LOOK_SECONDS) {
    await passTime(prepared, LOOK_SECONDS * SECOND);
    look();
  }
  await shell.second()?.endAll();
  const { pastes } = judged;
  const hasPrivate = privateFiles().length > 0;
  const isPublic = hasPrivate ? await publicWordsOf(lesson, files) : () => true;
  const unquoted = (warning: Warning) => (hasPrivate ? withoutQuotes(warning, isPublic) : warning);
  const isSincePrivate = (warning: Warning) => sincePrivate.some(({ line }) => line === warning.line);
  const ofObjects = [...(idle?.warnings(pastes) ?? []), ...pods.warnings(pastes)];
  const ofCommands = judged.warnings();
  if (hasPrivate && (ofObjects.length > 0 || ofCommands.some(isSincePrivate)))
    warnings.push(noteOnPrivateFiles(sincePrivate[0] ?? { file: places.mainFile, line: 0 }, privateFiles()));
  const found = [
    ...ofObjects.map(unquoted),
    ...ofCommands.map((each) => (isSincePrivate(each) ? unquoted(each) : each)),
  ];
  warnings.push(
    ...[...onePerCause(found), ...running.warnings()].map((each) => withMaskedValues(each, secrets.values)),
  );
  warnings.push(...pictures.warnings(places), ...notesOnBlockFiles(lesson, shell));
  const crashes = world.crashes.map((crash) => (hasPrivate ? { ...crash, process: MASK, error: MASK } : crash));
  return { commands, warnings, failed: crashCheck(crashes) };
}

/** @returns whether the demo, or an ordinary file of its folder, has a word */
async function publicWordsOf(lesson: WrittenLesson, files: Files): Promise<(word: string) => boolean> {
  const content = (await folderOfDemo(lesson, files)).read();
  const ordinary = 'files' in content ? [...content.files.values()].filter(({ isPrivate }) => !isPrivate) : [];
  const texts = [textOfDemo(lesson), ...ordinary.map(({ text }) => text)];
  return (word) => texts.some((text) => text.includes(word));
}

function cutsPower({ input }: LoggedInput): boolean {
  return input.type === 'fault' && input.fault.kind === 'power';
}

/** A script has only the status of its last command, so an error of an earlier one counts too. */
function failedBreak(script: string, { exitCode, stderr }: ScriptResult, places: Places): Warning[] {
  const error = errorIn(stderr) ?? (exitCode === 0 ? undefined : stderr.trim().split('\n')[0]);
  if (error === undefined) return [];
  const [first = ''] = script.trim().split('\n');
  // YAML may have escaped the quotes.
  const place = places.search(places.mainFile, first.replace(/["'\\].*/, ''));
  return [
    {
      ...place,
      kind: 'fails',
      message: inBoth((words) => `world.breaks: ${words.fails(nameOf(script.trim()))}: ${error}`),
    },
  ];
}

/** The line of a manifest that names the workload. */
function placeInStart({ folder, world }: WrittenLesson, workload: KubeObject | undefined, places: Places): Place {
  const name = workload?.metadata.name ?? '';
  const manifests = workload ? world.manifests.filter(({ text }) => text.includes(`kind: ${workload.kind}`)) : [];
  const found = [
    ...manifests.map((manifest) => places.search(joinPath(folder, manifest.name), 'name:', name)),
    places.search(places.mainFile, workload ? name : 'cluster:'),
  ];
  return found.find(({ line }) => line > 0) ?? { file: places.mainFile, line: 0 };
}

async function aboutImages({ demo }: WrittenLesson, files: Files): Promise<Warning[]> {
  const { notes = [], problems = [] } = demo ? loadImages(demo, files) : {};
  return [...problems, ...notes].map((warning) => ({ ...warning, kind: 'notPlayed' }));
}

function notPlayedIn(lesson: WrittenLesson, files: Files): Warning[] {
  const kind = 'notPlayed';
  if (lesson.demo) {
    const { commandLines, file, warnings } = lesson.demo;
    const left = warnings.map((warning): Warning => ({ ...warning, kind }));
    const message = inBoth((words) => words.noCommands);
    return Object.values(commandLines).flat().length > 0 ? left : [...left, { file, line: 1, kind, message }];
  }
  const message = inBoth((words) => words.notPlayedInPack);
  return LANGUAGES.flatMap((language) => {
    const places = new Places(lesson, language, files);
    const file = places.textFile;
    const text = places.linesOf(file);
    return blocksIn(text)
      .filter(({ isShell, lines }) => isShell && looksLikeCommands(lines))
      .filter(({ end, start }) => commandsIn(text.slice(start, end + 1).join('\n')).length === 0)
      .map(({ start }): Warning => ({ file, line: start + 1, kind, message }));
  });
}
