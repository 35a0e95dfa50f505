/**
 * Verifies a lesson: the goals are unmet at the start and stay so without action; every solution meets them without a forbidden shortcut,
 * no decoy does; weak fixes trigger their remarks, and pass unless they keep a goal open; all commands in the texts run.
 */
import type { Files } from '../platform/files.ts';
import type { Gateway } from '../shell/gateway.ts';
import type { World } from '../sim/world.ts';
import { commandsIn } from './commands-in.ts';
import { isCreated } from './created.ts';
import { cureProblem } from './cure.ts';
import { commandsAt, readingSeconds } from './demonstration.ts';
import { createEvidenceRecorder } from './evidence.ts';
import { checkGoal } from './goal-check.ts';
import { check } from './goals.ts';
import { firstShortCut, stableSeconds, unmetIn } from './goals-in-copy.ts';
import { findingIn, weakFixRemarks } from './hints.ts';
import { LANGUAGES, type Lesson, type LessonLanguage } from './lesson.ts';
import { enter, type Prepared, prepare } from './prepare.ts';

export interface Check {
  readonly name: string;
  readonly seed: number;
  readonly lang: LessonLanguage | '';
  readonly ok: boolean;
  readonly detail: string;
}

export interface LessonProof {
  readonly id: string;
  readonly ok: boolean;
  readonly checks: readonly Check[];
}

const SECOND = 1_000_000;
/** Interval between two checks of the goals. */
const LOOK_SECONDS = 2;
/** Maximum time for a solution to take effect. */
const PATIENCE_SECONDS = 600;
/** How long to wait after a wrong fix. */
const WATCH_SECONDS = 120;
/** A command that still runs after this time is interrupted, as with Ctrl-C. */
const LONGEST_COMMAND_SECONDS = 3_600;

/** One lesson with one seed. Trials do not depend on each other. */
export interface Trial {
  readonly lesson: Lesson;
  readonly seed: number;
  /** Also run every command of the texts; whether they are well-formed does not depend on the seed. */
  readonly withTexts: boolean;
}

/** @param seeds  the number of seeds to test, beginning with the lesson's own, or a list of them */
export function trialsOf(lesson: Lesson, seeds: number | readonly number[]): Trial[] {
  const list =
    typeof seeds === 'number' ? Array.from({ length: seeds }, (_, index) => lesson.world.seed + index) : seeds;
  return list.map((seed, index) => ({ lesson, seed, withTexts: index === 0 }));
}

export function proofOf({ id }: Lesson, checks: readonly Check[]): LessonProof {
  return { id, ok: checks.every(({ ok }) => ok), checks };
}

export async function verifyLesson(lesson: Lesson, seeds: number | readonly number[]): Promise<LessonProof> {
  const checks: Check[] = [];
  for (const trial of trialsOf(lesson, seeds)) checks.push(...(await runTrial(trial)));
  return proofOf(lesson, checks);
}

/** @param files  see `bootedWorld` */
export async function runTrial({ lesson, seed, withTexts }: Trial, files?: Files): Promise<readonly Check[]> {
  const checks: Check[] = [];
  const say = (name: string, ok: boolean, detail = '', lang: Check['lang'] = '') =>
    checks.push({ name, seed, lang, ok, detail });
  const worlds: World[] = [];
  let start: Prepared;
  try {
    start = await prepare(lesson, seed, {}, files);
    worlds.push(start.world);
  } catch (problem) {
    say('starts', false, problem instanceof Error ? problem.message : String(problem));
    return checks;
  }
  const again = () => {
    const prepared = enter(start.world.fork());
    worlds.push(prepared.world);
    return prepared;
  };
  const graded = Object.keys(lesson.goals).length > 0;
  if (graded) {
    const broken = await isBroken(again(), lesson);
    say(
      'broken at the start',
      broken,
      broken
        ? ''
        : 'every goal is met although nobody repaired anything: the fault healed by itself, or the goals do not notice it',
    );
    const idle = again();
    idle.world.advance(WATCH_SECONDS * SECOND);
    const staysBroken = await isBroken(idle, lesson);
    const healed = `after ${WATCH_SECONDS} s every goal is met, and nobody has done anything`;
    say('doing nothing does not pass', staysBroken, staysBroken ? '' : healed);
  }
  for (const [index, script] of lesson.solutions.entries()) {
    const prepared = again();
    const output = await type(prepared, script);
    const met = !graded || (await metWithin(prepared, lesson, PATIENCE_SECONDS));
    const cut = await shortCut(prepared, lesson);
    say(
      `solution ${index + 1} passes`,
      met && cut === undefined,
      met ? (cut ?? '') : `${await unmet(prepared, lesson)}; ${output}`,
    );
    if (met && index === 0 && LANGUAGES.some((lang) => commandsIn(lesson.texts[lang].success).length > 0)) {
      const problem = await cureProblem(lesson, start.world, prepared.world);
      say('the command of success shows the repair', problem === undefined, problem);
    }
    if (!met || lesson.weak.length === 0) continue;
    const left = await leftBehind(prepared, lesson, script);
    say(`solution ${index + 1} needs no remark`, left.length === 0, left.join(', '));
  }
  for (const { say: remark, run: script, keepsOpen } of lesson.weak) {
    const prepared = again();
    const output = await type(prepared, script);
    if (keepsOpen !== undefined) {
      const isSaid = await bringsReason(prepared, lesson, keepsOpen, remark);
      const detail = isSaid ? '' : `${(await unmet(prepared, lesson)) || 'every goal is met'}; ${output}`;
      say(`weak fix ${remark} brings its remark`, isSaid, detail);
      const passes = await metWithin(prepared, lesson, WATCH_SECONDS);
      say(`weak fix ${remark} does not pass`, !passes, passes ? script.join('; ') : '');
      continue;
    }
    const cut = await shortCut(prepared, lesson);
    const met = await metWithin(prepared, lesson, PATIENCE_SECONDS);
    const detail = met ? (cut ?? '') : `${await unmet(prepared, lesson)}; ${output}`;
    say(`weak fix ${remark} passes`, met && cut === undefined, detail);
    const left = await leftBehind(prepared, lesson, script);
    const isSaid = left.includes(remark);
    say(`weak fix ${remark} brings its remark`, isSaid, isSaid ? '' : `brings ${left.join(', ') || 'none'}`);
  }
  for (const [index, script] of lesson.decoys.entries()) {
    const prepared = again();
    await type(prepared, script);
    const met = await metWithin(prepared, lesson, WATCH_SECONDS);
    const refused = !met || (await shortCut(prepared, lesson)) !== undefined;
    say(`decoy ${index + 1} does not pass`, refused, refused ? '' : script.join('; '));
  }
  // Both languages usually have the same commands, which then run once.
  const areSame = JSON.stringify(commandsOf(lesson, 'en')) === JSON.stringify(commandsOf(lesson, 'es'));
  const languages = withTexts && !areSame ? LANGUAGES : LANGUAGES.slice(0, 1);
  if (withTexts) for (const lang of languages) checks.push(...(await commandsRun(again(), lesson, seed, lang)));
  for (const [what, wasCreated] of await created(again, lesson))
    say(
      `${what} is created by its step`,
      wasCreated,
      wasCreated ? '' : 'it exists from the start, or not even afterwards',
    );
  for (const lang of languages)
    for (const { id, ask } of lesson.steps) {
      if (ask === undefined || ask.evidence.length === 0) continue;
      const isSeen = await canBeSeen(again, lesson, id, ask.evidence, lang);
      const detail = isSeen
        ? ''
        : `no command of the texts up to this step, nor of a solution, prints ${ask.evidence.join(' or ')}`;
      say(`evidence for ${id} can be seen`, isSeen, detail, lang);
    }
  for (const lang of languages)
    for (const { id, ask } of lesson.steps) {
      if (ask === undefined || ask.shownBy.length === 0) continue;
      const isShown = await canBeShown(again(), lesson, id, lang);
      const detail = `no command after it, up to ${ask.observeAt}, prints ${ask.shownBy.join(' or ')}`;
      say(`how ${id} went can be seen`, isShown, isShown ? '' : detail, lang);
    }
  const [crash] = worlds.flatMap(({ crashes }) => crashes);
  if (crash !== undefined)
    say('no process of the cluster fails by a bug of ours', false, `${crash.process}: ${crash.error}`);
  return checks;
}

/** Runs the commands in order; returns the last error, for reports. */
async function type({ gateway, shell }: Prepared, script: readonly string[]): Promise<string> {
  let complaint = '';
  for (const line of script) {
    const { exitCode, stderr } = await withinLimit(gateway, (signal) => shell.runScript(line, { signal }));
    if (exitCode !== 0) complaint = `${line}: ${stderr.trim().split('\n')[0] ?? ''} (exit ${exitCode})`;
  }
  return complaint;
}

/** Interrupts a command that waits for something that never happens, so that the check fails instead of hanging. */
function withinLimit<T>(gateway: Gateway, run: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const interrupt = new AbortController();
  const cancel = gateway.alarm(gateway.world.now + LONGEST_COMMAND_SECONDS * SECOND, () => interrupt.abort());
  return run(interrupt.signal).finally(cancel);
}

async function areAllGoalsMet({ gateway }: Prepared, lesson: Lesson): Promise<boolean> {
  return (await unmetIn(gateway, lesson).next()).done === true;
}

/** A goal that holds only intermittently also counts as broken. */
async function isBroken(prepared: Prepared, lesson: Lesson): Promise<boolean> {
  return (
    !(await areAllGoalsMet(prepared, lesson)) ||
    !(await metWithin(prepared, lesson, stableSeconds(lesson) + LOOK_SECONDS))
  );
}

/** True if all goals hold at the same time, each for its required duration. */
async function metWithin(prepared: Prepared, lesson: Lesson, seconds: number): Promise<boolean> {
  const stable = stableSeconds(lesson);
  const end = prepared.world.now + seconds * SECOND;
  let since: number | undefined;
  while (prepared.world.now < end) {
    if (!(await areAllGoalsMet(prepared, lesson))) since = undefined;
    else since ??= prepared.world.now;
    if (since !== undefined && prepared.world.now - since >= stable * SECOND) return true;
    // Too little time is left for the goals to hold long enough.
    if (since === undefined && stable > 0 && prepared.world.now + stable * SECOND >= end) return false;
    prepared.world.advance(LOOK_SECONDS * SECOND);
  }
  return false;
}

/** True if the goal shows this remark as its reason before it has held long enough to count. */
async function bringsReason({ world }: Prepared, lesson: Lesson, id: string, remark: string): Promise<boolean> {
  const end = world.now + PATIENCE_SECONDS * SECOND;
  let since: number | undefined;
  while (world.now < end) {
    const { met, reason } = await checkGoal(lesson, id, (predicate) => check(world, predicate));
    if (reason === remark) return true;
    since = met ? (since ?? world.now) : undefined;
    if (since !== undefined && world.now - since >= (lesson.goals[id]?.stableForSeconds ?? 0) * SECOND) return false;
    world.advance(LOOK_SECONDS * SECOND);
  }
  return false;
}

/** Keys of the remarks that this fix triggers. */
function leftBehind({ world }: Prepared, lesson: Lesson, typed: readonly string[]): Promise<readonly string[]> {
  return weakFixRemarks(lesson, { given: [], ...findingIn(world), typed, isMet: () => true });
}

async function unmet({ world }: Prepared, lesson: Lesson): Promise<string> {
  const texts: string[] = [];
  for (const id of Object.keys(lesson.goals)) {
    const { met, detail, reason } = await checkGoal(lesson, id, (predicate) => check(world, predicate));
    if (!met) texts.push(`${id}: ${reason === undefined ? detail.en || 'not met' : `kept open by weak fix ${reason}`}`);
  }
  return texts.join(', ');
}

async function shortCut({ world }: Prepared, lesson: Lesson): Promise<string | undefined> {
  return (await firstShortCut(world, lesson))?.en;
}

/** True if the commands shown before a question, or a solution's own checks, print its evidence. */
export async function canBeSeen(
  again: () => Prepared,
  lesson: Lesson,
  question: string,
  evidence: readonly string[],
  lang: LessonLanguage,
): Promise<boolean> {
  const witness = createEvidenceRecorder(lesson);
  const before = lesson.steps.slice(0, lesson.steps.findIndex(({ id }) => id === question) + 1);
  const shown = before.flatMap(({ id }) => commandsIn(lesson.texts[lang].steps[id] ?? ''));
  for (const script of [shown, ...lesson.solutions]) {
    const prepared = again();
    for (const line of script) {
      witness.hear(`${(await typed(prepared, line)).output}\n`);
      if (witness.seen(evidence) !== undefined) return true;
    }
  }
  return false;
}

/** True if the commands between a prediction and the end of the step with its outcome print what the verdict waits for. */
async function canBeShown(
  prepared: Prepared,
  lesson: Lesson,
  question: string,
  lang: LessonLanguage,
): Promise<boolean> {
  const witness = createEvidenceRecorder(lesson);
  const from = lesson.steps.findIndex(({ id }) => id === question);
  const { shownBy = [], observeAt } = lesson.steps[from]?.ask ?? {};
  for (const [index, { id }] of lesson.steps.entries()) {
    for (const line of commandsAt(lesson, index, lang)) witness.hear(`${(await typed(prepared, line)).output}\n`);
    if (index === from) witness.predicted(shownBy);
    if (id === observeAt || (index > from && witness.shown(shownBy) !== undefined)) break;
  }
  return witness.shown(shownBy) !== undefined;
}

/** Runs a command in the learner's shell, which keeps variables and the current directory. */
async function typed({ gateway, shell, world }: Prepared, line: string): Promise<{ exitCode: number; output: string }> {
  let output = '';
  const write = (text: string) => {
    output += text;
  };
  const exitCode = await withinLimit(gateway, (signal) => shell.run(line, write, signal));
  world.advance(readingSeconds * SECOND);
  return { exitCode, output };
}

/** Checks the `creates` of each step: [object, whether its commands created it]. */
async function created(
  again: () => Prepared,
  { steps, texts }: Lesson,
): Promise<readonly (readonly [string, boolean])[]> {
  if (steps.every(({ creates }) => creates.length === 0)) return [];
  const prepared = again();
  const exists = (what: string) => isCreated(prepared.world.kernel.state, what);
  const found: [string, boolean][] = [];
  for (const { creates, id } of steps) {
    const before = creates.map(exists);
    for (const line of commandsIn(texts.en.steps[id] ?? '')) await typed(prepared, line);
    found.push(...creates.map((object, index): [string, boolean] => [object, !before[index] && exists(object)]));
  }
  return found;
}

/** The commands of each step, hint and note. */
function commandsOf({ texts }: Lesson, lang: LessonLanguage): string[][] {
  const { steps, hints, notes } = texts[lang];
  return [steps, hints, notes].flatMap((part) => Object.values(part)).map(commandsIn);
}

/** Checks that all commands in the texts exist and are well-formed. They may fail: in a broken cluster that is often the point. */
async function commandsRun(prepared: Prepared, lesson: Lesson, seed: number, lang: LessonLanguage): Promise<Check[]> {
  const all = commandsOf(lesson, lang).flat();
  const checks: Check[] = [];
  for (const command of new Set(all)) {
    const { exitCode, output } = await typed(prepared, command);
    const wrong = [2, 64, 126, 127].includes(exitCode) || (exitCode !== 0 && /unknown (flag|command)/.test(output));
    checks.push({
      name: 'command in the text runs',
      seed,
      lang,
      ok: !wrong,
      detail: wrong ? `${command}: ${output.trim().split('\n')[0]}` : command,
    });
  }
  return checks;
}
