/** A practice exam in the interactive shell, for pipes, screen readers and `--json`. */

import { type ExamLibrary, openExamLibrary } from '../../lessons/exam/library.ts';
import { commandWordsOf, type ExamPlan, examNameOf } from '../../lessons/exam/plan.ts';
import { type ExamResult, type GradedTask, resultOf } from '../../lessons/exam/result.ts';
import { beginSitting, gradeAll, type Sitting } from '../../lessons/exam/sitting.ts';
import { openLessons } from '../../lessons/format/load/open-lessons.ts';
import { attemptsOfExam } from '../../lessons/skills/attempt.ts';
import { loadSkills } from '../../lessons/skills/load-skills.ts';
import type { Skill } from '../../lessons/skills/skill.ts';
import { InputError } from '../../platform/input-error.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { Language } from '../../sim/lib/language.ts';
import { examPageLines, type PageLook } from '../../ui/ink/parts/exam/exam-pages.ts';
import { createTheme } from '../../ui/ink/theme.ts';
import type { Text } from '../../ui/tutor/app/text/text.ts';
import { textFor } from '../../ui/tutor/app/text/text.ts';
import { examTaskItems } from '../../ui/tutor/app/views/header.ts';
import { debriefOf, earlierScoresOf, scoreOf } from '../../ui/tutor/modes/exam/pages.ts';
import { describeRules, taskMarkdown } from '../../ui/tutor/modes/exam/sentences.ts';
import {
  disabledAids,
  endCommandOf,
  endWarning,
  examWordOf,
  taskListLines,
} from '../../ui/tutor/modes/exam/typed-commands.ts';
import { ExamStore } from '../../ui/tutor/saving/exam/exam-store.ts';
import { isGraded, planToContinue } from '../../ui/tutor/saving/exam/sitting-file.ts';
import { examScoreOf } from '../../ui/tutor/saving/progress/exam-scores.ts';
import { closeProgress } from '../../ui/tutor/saving/progress/progress-notices.ts';
import { ProgressStore } from '../../ui/tutor/saving/progress/progress-store.ts';
import { neutralise } from '../../ui/words/line.ts';
import { composeMarkdown } from '../../ui/words/markdown-lines.ts';
import { defaultEditor } from '../nodejs/editor/choose-editor.ts';
import { progressDirectory } from '../nodejs/state-folder.ts';
import { type CommandContext, exitStatus } from './command.ts';
import { runInteractiveShell, type ShellHost } from './interactive-shell.ts';
import { returnCommand } from './return-command.ts';
import { chooseSitting, sayNotices, withSaving } from './saved-exam.ts';

/** A screen reader reads them all before each exam. */
const earlierScoresShown = 3;

export interface PlainExamOptions {
  readonly language: Language;
  readonly lessonFolders: readonly string[];
  readonly isJson: boolean;
  readonly hasTerminal: boolean;
  readonly lastingWords?: readonly string[];
  /** Goes on in the plain tutor, which opens the clusters of the saved result. */
  readonly review: () => Promise<number>;
}

interface Output {
  readonly language: Language;
  readonly look: PageLook & { readonly text: Text };
  readonly say: (...lines: readonly string[]) => void;
}

export async function runPlainExam(
  plan: ExamPlan,
  { hasTerminal, isJson, language, lastingWords = [], lessonFolders, review }: PlainExamOptions,
  context: CommandContext,
): Promise<number> {
  const text = textFor(language);
  const { files } = context.platform;
  const library = openExamLibrary(files, await openLessons(files, lessonFolders));
  // With --json, stdout is for the result alone.
  const talk: CommandContext = isJson
    ? { ...context, stdout: { isTTY: context.stdout.isTTY, write: (words) => context.stderr.write(words) } }
    : context;
  const say = (...lines: readonly string[]) => talk.stdout.write(neutralise(`${lines.join('\n')}\n`, true));
  const look = { width: 80, theme: createTheme({ hasColour: false, isAscii: false, isPlain: true }), text };
  if (hasTerminal && !isJson) {
    const hasResult = await runSavedExam(plan, library, lastingWords, { language, look, say }, context);
    return hasResult && process.stdin.readable ? review() : exitStatus.good;
  }
  const sitting = beginSitting(library, plan, () => Date.now());
  await workOn(sitting, { language, look, say }, talk, (host) => (isJson ? { ...host, output: process.stderr } : host));
  say(text.exam.grading);
  const grades = await gradeAll(sitting);
  const store = new ProgressStore(files, progressDirectory(context.environment));
  const endedAt = new Date().toISOString();
  store.record(attemptsOfExam(sitting, grades, endedAt));
  const skills = loadSkills(files);
  const result = resultOf(sitting, grades, language, skills);
  store.addScore(examScoreOf(result, endedAt));
  if (isJson) context.stdout.write(`${JSON.stringify(result, undefined, 2)}\n`);
  else say(...reportLines(result, skills, look));
  for (const line of closeProgress(store, language)) context.stderr.write(`${line}\n`);
  return exitStatus.good;
}

/**
 * The exam of a person at a terminal. That of a script neither reads nor changes the saved sitting.
 * @returns whether it has printed a result that is saved
 */
async function runSavedExam(
  plan: ExamPlan,
  library: ExamLibrary,
  lastingWords: readonly string[],
  output: Output,
  context: CommandContext,
): Promise<boolean> {
  const { language, look, say } = output;
  const { text } = look;
  const [{ files }, directory] = [context.platform, progressDirectory(context.environment)];
  const store = new ExamStore(files, directory, new ProgressStore(files, directory));
  const saving = { say, store, text };
  const blocks = store.unfinished ? [] : earlierScoresOf(store.saved.scores.slice(0, earlierScoresShown), text.exam);
  if (blocks.length > 0) say(...examPageLines({ blocks, remark: '' }, look), '');
  const saver = await chooseSitting(plan, library, saving);
  sayNotices(saving);
  if (
    saver &&
    (saver.isHandedIn || (await workOn(saver.sitting, output, context, (host) => withSaving(host, saver, saving))))
  ) {
    say(text.exam.grading);
    const grades = await saver.grade();
    sayNotices(saving);
    const skills = loadSkills(files);
    say(...reportLines(resultOf(saver.sitting, grades, language, skills), skills, look));
  }
  const problem = saver?.save();
  const last = store.refresh();
  if (problem) say(text.save.problem(problem));
  else if (saver?.isTaken) say(text.exam.taken);
  else if (last && !isGraded(last)) {
    const words = [...commandWordsOf(planToContinue(last)), ...lastingWords];
    say(text.exam.toContinue(returnCommand(process.argv[1] ?? '', words, language, context)));
  }
  for (const line of closeProgress(store.progress, language)) context.stderr.write(`${line}\n`);
  return saver?.isHandedIn === true && !saver.isTaken && !problem && last !== undefined && isGraded(last);
}

/** Runs the shells of the tasks. @returns false if the learner has left, or the input has ended, before the exam was over */
async function workOn(
  sitting: Sitting,
  output: Output,
  context: CommandContext,
  adapt: (host: ShellHost) => ShellHost,
): Promise<boolean> {
  const {
    look: { text },
    say,
  } = output;
  const { commands, continued, isPractice, onlyTasks, size } = text.exam;
  const introduction = sitting.interruptions > 0 ? continued : describeRules(sitting.certificate, text.exam);
  if (sitting.plannedTasks !== undefined) say(onlyTasks(sitting.tasks.length));
  say(`${size(examNameOf(sitting), sitting.tasks.length, sitting.minutes)}. ${isPractice}`, introduction, '', commands);
  const editor = defaultEditor(context.environment);
  if (process.stdin.isTTY) say(editor === undefined ? text.exam.noEditor : text.exam.editor(editor));
  const { isOver, open, take } = createHost(sitting, output);
  const host = adapt({
    take,
    leftMs: sitting.leftMs,
    settingsOf: (world) => sitting.tasks.find(({ cluster }) => cluster?.prepared.world === world)?.settings,
    // A script's shell keeps the language of its environment.
    language: process.stdin.isTTY ? () => output.language : undefined,
    output: process.stdout,
    replacements: disabledAids(text.language),
  });
  const first = await open(sitting.openIndex);
  if (first !== undefined) await runInteractiveShell(first, context, host);
  return first === undefined || isOver();
}

/** Answers the command `exam`, and switches between the clusters. */
function createHost(sitting: Sitting, { language, look, say }: Output) {
  const { leftMs, tasks } = sitting;
  const text = look.text.exam;
  let isOver = false;
  let isEnding = false;
  const timeLeft = () => text.left(Math.ceil(leftMs() / 60_000));
  const open = async (index: number): Promise<World | undefined> => {
    const task = tasks[index];
    if (task === undefined) return undefined;
    if (!task.cluster) say('', text.preparing);
    const world = await worldOf(task, say);
    if (world === undefined) return index + 1 < tasks.length ? open(index + 1) : undefined;
    sitting.openIndex = index;
    const items = examTaskItems(tasks, index, leftMs(), look.text).map((item) =>
      item.role === 'countdown' ? item.rounded : item.text,
    );
    const heading = `── ${items.join(' · ')} ${'─'.repeat(30)}`;
    say('', heading, ...composeMarkdown(taskMarkdown(task, language), look.width, look.theme));
    return world;
  };
  const obey = async (word: string, line: string): Promise<World | undefined> => {
    const at = sitting.openIndex;
    const task = tasks[at];
    if (word === '') say(...taskListLines(tasks, at, text), timeLeft());
    else if (word === 'end') say(endWarning(tasks, endCommandOf(line), text));
    else if (word === 'task') return open(at);
    else if (word === 'flag' && task) {
      task.isFlagged = !task.isFlagged;
      say(task.isFlagged ? text.flagged : text.unflagged);
    } else if (word === 'next') return open((at + 1) % tasks.length);
    else if (word === 'back') return open((at + tasks.length - 1) % tasks.length);
    else if (tasks[Number(word) - 1]) return open(Number(word) - 1);
    else say(text.noTask(tasks.length));
    return undefined;
  };
  const stay = async () => (await tasks[sitting.openIndex]!.open()).world;
  return {
    open,
    isOver: () => isOver,
    take(line, isOutermost) {
      const word = examWordOf(line, isOutermost);
      const isTimeUp = leftMs() === 0;
      if (isTimeUp) say(text.timeIsUp);
      isOver = isTimeUp || (word === 'end' && isEnding);
      if (isOver) return Promise.resolve('leave' as const);
      isEnding = word === 'end';
      return word === undefined ? undefined : obey(word, line).then((next) => next ?? stay());
    },
  } satisfies Pick<ShellHost, 'take'> & { open: typeof open; isOver(): boolean };
}

/** @returns undefined if the task cannot be set up, after printing why */
async function worldOf(task: Sitting['tasks'][number], say: Output['say']): Promise<World | undefined> {
  try {
    return (await task.open()).world;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    say(error.message);
    return undefined;
  }
}

function reportLines(result: ExamResult, skills: readonly Skill[], look: Output['look']): string[] {
  const debriefs = result.tasks.flatMap((task) => [
    '',
    `── ${look.text.exam.task(task.task, result.tasks.length)}: ${task.title} · ${Math.round(100 * task.credit)} % ${'─'.repeat(20)}`,
    ...examPageLines(debriefOf(task, look.text.language, skills), look),
  ]);
  const howToRepeat = ({ lesson, title }: GradedTask) => `${title}: k8s-descompuesto learn ${lesson}`;
  return [...debriefs, '', ...examPageLines(scoreOf(result, look.text.language, skills, howToRepeat), look)];
}
