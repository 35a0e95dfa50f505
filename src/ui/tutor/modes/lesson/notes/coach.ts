/** Remarks on the lines that the learner runs, and remembers what it has explained. */

import { type Watcher, Watchers } from '../../../../../lessons/run/watchers.ts';
import { HOME } from '../../../../../shell/laptop/home/real-files.ts';
import { isAtShell, isOnMachine, laptopPlace } from '../../../../../shell/laptop/terminals/place.ts';
import { baseName } from '../../../../../sim/lib/paths.ts';
import type { ClusterFacts } from '../../../../cluster/cluster-facts.ts';
import type { Channel } from '../../../core/channel.ts';
import { readWord } from '../../../core/tutor-words.ts';
import {
  type Advice,
  adviceOf,
  afterTrial,
  INTERRUPTED,
  needsTrial,
  type Remark,
} from '../../../prompt/coach/advice.ts';
import { code, namesIn } from '../../../prompt/coach/evidence.ts';
import { conveniencesIn, errorIn, statesIn, statesInReason } from '../../../prompt/coach/explanations.ts';
import { aboutEmptied, aboutUnapplied } from '../../../prompt/coach/files.ts';
import { isHint } from '../../../prompt/coach/is-hint.ts';
import { type Deletion, deletionsIn, missedDeletion } from '../../../prompt/coach/kubectl/deletions.ts';
import {
  aboutManifest,
  type RefusedFile,
  refusedFileOf,
  withAdvice,
  withLineMessage,
} from '../../../prompt/coach/manifests.ts';
import { remarkOn, wrongShell } from '../../../prompt/coach/mistakes.ts';
import { aboutPlainWords, isSentence, meaningIn } from '../../../prompt/coach/plain-speech.ts';
import { ShellPast } from '../../../prompt/coach/shell-past.ts';
import type { Explanation, Situation } from '../../../prompt/coach/situation.ts';
import { coachWords, corrections } from '../../../prompt/coach/words.ts';
import { LAPTOP, wayTo } from '../../../prompt/shell/place.ts';
import { remarksInSight } from '../../../prompt/shell/remarks.ts';
import type { EndedLine, ShellPane } from '../../../prompt/shell/shell-pane.ts';
import type { TextDocument } from '../../../prompt/text-editor/document.ts';
import { knownLessons } from '../../course/known-lessons.ts';
import type { ListState } from '../../course/list-state.ts';
import type { LessonEvent } from '../lesson.machine.ts';
import type { LessonRun } from '../open/open-lesson.ts';
import type { LessonModel } from '../step.ts';
import { isUnanswered } from '../step.ts';
import { obstaclesOf } from '../to-do.ts';
import type { NoteHost } from './note-host.ts';
import { wayOutOf } from './way-out.ts';

interface CoachModel extends LessonModel {
  readonly state: LessonModel['state'] & Pick<ListState, 'arrangement'>;
}

interface CoachedLine extends EndedLine {
  /** The index of the step's command that the line was taken for. */
  readonly index: number | undefined;
}

/** What the coach remembers of one shell. */
interface Memory {
  /** States that were seen before a question, and are explained after its answer. */
  waiting: readonly Explanation[];
  /** The states that the goals name now, and since when. */
  reasonsSinceUs: ReadonlyMap<string, number>;
  failuresInARow: number;
  /** The objects that the learner's own commands have deleted. */
  readonly deleted: Deletion[];
  createdAtUs: number;
  readonly past: ShellPast;
  /** The words of the steps that the learner has been at. */
  readonly taskWords: Set<string>;
  /** The latest remarks. A command that one of them has named counts as taught. */
  remarks: readonly string[];
  stepIndex: number | undefined;
  /** The learner's latest commands in that step. */
  stepLines: readonly string[];
}

const longestLine = 400;
const longestOutput = 8_000;
/** A pod that was created this recently may still be starting. */
const startUs = 15_000_000;
/** A state that passes sooner is not worth a remark. */
const settleUs = 4_000_000;
/** A shell in a container does not report the status of its commands. */
const failure =
  /: (command )?not found$|: No such file|can't open|syntax error|^(curl: \(\d|wget: |not simulated)|: (Permission denied|Is a directory|Read-only file system)/im;

/** The status of a pipeline is that of its last command. */
const hiddenFailure = /^(bash: \S+: command not found$|error: (unknown|the server doesn't))/;
const stuckAfter = 3;
const mostRemarks = 20;
const mostLines = 50;

/** Helps a learner who is lost. */
export class Coach implements Watcher<CoachedLine> {
  /** The prompt reports to it. It lasts through all lessons and the sandbox, and its commands are whole lines. */
  readonly watchers = new Watchers<CoachedLine>();
  readonly #tutor: Channel<CoachModel, LessonEvent>;
  readonly #host: NoteHost;
  readonly #hasToDoLine: boolean;
  readonly #memories = new WeakMap<ShellPane, Memory>();
  /** Ids of the states that were explained since the start. */
  readonly #explained = new Set<string>();
  /** The editor opens this text at its faulty line. */
  #refusedFile: RefusedFile | undefined;
  /** A line has ended, and its own remark comes before any other. */
  #isJudging = false;

  /** @param hasToDoLine  a line above the prompt names the way out of an unfinished command. The page has a button instead */
  constructor(tutor: Channel<CoachModel, LessonEvent>, host: NoteHost, hasToDoLine: boolean) {
    this.#tutor = tutor;
    this.#host = host;
    this.#hasToDoLine = hasToDoLine;
    this.watchers.add(this);
  }

  /** The remark on the last line is still to come. */
  get isTrying(): boolean {
    return this.watchers.awaitsResult;
  }

  /** @returns the meaning of a word that the glossary lacks, such as a pod's state, Markdown */
  meaningOf(term: string): string | undefined {
    return meaningIn(term, this.#tutor.state.language);
  }

  /** @returns the document, with advice beside each of its errors */
  adviseOn(document: TextDocument): TextDocument {
    const { lesson, policy, state } = this.#tutor.model();
    if (!policy.hasCoach) return document;
    const faulty = lesson?.faultyLine;
    if (faulty && document.path === HOME + faulty.file) return withLineMessage(document, faulty, state.language);
    return withAdvice(document, coachWords[state.language].title, state.language, this.#refusedFile);
  }

  /** Notes the laptop's files before the line can change them. */
  commandBegan(): void {
    const [{ cluster }, shell] = [this.#tutor, this.#host.shell()];
    if (shell && cluster.facts && this.#tutor.model().policy.hasCoach)
      this.#memoryOf(shell, cluster.facts).past.beforeLine(cluster.facts);
  }

  commandEnded({ index, ...ended }: CoachedLine): void {
    const tutor = this.#tutor;
    const [{ cluster }, shell, run] = [tutor, this.#host.shell(), this.#host.run()];
    const { policy } = tutor.model();
    if (!shell || !cluster.facts || !policy.hasCoach) {
      tutor.refresh();
      return;
    }
    const memory = this.#memoryOf(shell, cluster.facts);
    // A project's files are applied by `try`.
    if (policy.grading !== 'onTry') memory.past.compareFiles(cluster.facts);
    this.#readStep(memory);
    const situation = situationOf(ended, tutor.model(), run, cluster.facts, memory);
    const { hasFailed, line, output, place } = situation;
    memory.past.findEmptied(cluster.facts, ended.line, hasFailed);
    const { commands = [], hosts = [] } = tutor.state.lesson ?? {};
    const isOffered = situation.cluster.commandsEqualTo(ended.line, commands).length > 0;
    const isMisplaced = index !== undefined && wayTo(hosts[index], place) !== undefined;
    const isOwn = !isOffered || isMisplaced;
    const accident = isOwn ? undefined : accidentOf(situation, memory, cluster.clock().atUs);
    const isOpen = shell.terminal.place.kind === 'unfinished';
    const isAstray = (hasFailed || isOpen) && isOwn;
    if (index !== undefined && (isAstray || accident !== undefined)) tutor.send({ type: 'command.failed', index });
    // Verdicts come first, and no explanation replaces them.
    this.#isJudging = true;
    tutor.refresh();
    this.#isJudging = false;

    if (/ created$/m.test(output)) memory.createdAtUs = cluster.clock().atUs;
    if (!isOffered) memory.deleted.push(...deletionsIn(output));
    const isUnread = isOpen || place.kind === 'program' || place.kind === 'question';
    const remark = isUnread
      ? this.#aboutUnread(situation, isOpen)
      : (accident ?? (isOwn ? this.#aboutOwn(situation, memory) : undefined));
    this.#refusedFile = refusedFileOf(situation) ?? this.#refusedFile;
    memory.past.addOutput(output, line);
    // This warning waits for no trial, which the next line would cancel. A project reports its own files.
    const warning = isOwn && policy.grading !== 'onTry' ? aboutEmptied(situation) : undefined;
    if (warning) this.#tell(shell, memory, warning, true);
    if (!isSentence(line)) memory.stepLines = [...memory.stepLines, line].slice(-mostLines);
    if (remark) this.#tryAndAdvise(shell, situation, adviceOf(remark)).catch(tutor.onBug);
    else if (!isUnread && line !== '') this.#explainOutput(shell, situation, ended);
  }

  #readStep(memory: Memory): void {
    const { goals = [], hints = [], solution = [], stepIndex, text = '' } = this.#tutor.state.lesson ?? {};
    if (memory.stepIndex !== stepIndex) memory.stepLines = [];
    memory.stepIndex = stepIndex;
    for (const word of namesIn([text, ...goals.map((goal) => goal.text), ...hints, ...solution].join(' ')))
      memory.taskWords.add(word);
  }

  #aboutOwn(situation: Situation, memory: Memory): Remark | undefined {
    memory.failuresInARow = situation.hasFailed ? memory.failuresInARow + 1 : 0;
    return remarkOn(situation, this.#tutor.state.lesson?.hasQuestionAhead);
  }

  /** The prompt does not wait for the trial. */
  async #tryAndAdvise(shell: ShellPane, situation: Situation, advice: Advice): Promise<void> {
    const run = this.#host.run();
    if (!run || !needsTrial(advice)) return this.#advise(shell, situation, advice);
    return this.watchers.start({
      outdatedBy: ['commandBegan', 'stepOpened'],
      run: () => afterTrial(advice, situation, async (lines) => run.tryInCopy(lines)),
      keep: (tried) => {
        if (!tried || this.#host.shell() !== shell) return;
        this.#advise(shell, situation, tried);
        this.#host.longOutput.makeRoom();
      },
    });
  }

  #advise(shell: ShellPane, situation: Situation, advice: Advice): void {
    const { cluster, hasFailed, hasHints, language } = situation;
    const memory = this.#memoryOf(shell, cluster);
    const isStuck = hasFailed && hasHints && memory.failuresInARow === stuckAfter && !advice.namesHintWord;
    this.#tell(shell, memory, isStuck ? `${advice.markdown} ${coachWords[language].stuck}` : advice.markdown, true);
    const { lesson } = this.#tutor.state;
    const isQuestion = isSentence(situation.line);
    if (lesson?.kind === 'do' && !lesson.isStepDone && isHint(advice, situation, isQuestion, memory.stepLines))
      this.#host.run()?.noteAdvice(isQuestion && advice.isAnswer ? 'answer' : 'remark');
  }

  /** Explains the states that had to wait for an answer, or the state that a goal names. */
  goalsChecked(): void {
    const shell = this.#host.shell();
    const { cluster, lesson, policy, state } = this.#tutor.model();
    if (!shell || shell.terminal.isBusy || this.#isJudging || this.isTrying || !policy.hasCoach || !cluster.facts)
      return;
    const { goals = [], hasQuestionAhead } = lesson ?? {};
    const memory = this.#memoryOf(shell, cluster.facts);
    this.#readStep(memory);
    const { atUs } = cluster.clock();
    const details = goals.flatMap((goal) => (goal.state === 'open' ? goal.detail : []));
    const named = statesInReason(details.join('\n'), state.language);
    const sinceUs = (id: string) => memory.reasonsSinceUs.get(id) ?? atUs;
    memory.reasonsSinceUs = new Map(named.map(({ id }) => [id, sinceUs(id)]));
    if (hasRemarkInSight(shell, this.#tutor.model())) return;
    const candidates = [...memory.waiting, ...named.filter(({ id }) => atUs - sinceUs(id) >= settleUs)];
    // Only one is explained now, and the others when they appear again.
    if (!hasQuestionAhead) memory.waiting = [];
    this.#explain(shell, memory, candidates);
  }

  #memoryOf(shell: ShellPane, cluster: ClusterFacts): Memory {
    const memory = this.#memories.get(shell) ?? {
      waiting: [],
      reasonsSinceUs: new Map(),
      failuresInARow: 0,
      deleted: [],
      createdAtUs: Number.NEGATIVE_INFINITY,
      past: new ShellPast(cluster),
      taskWords: new Set(),
      remarks: [],
      stepIndex: undefined,
      stepLines: [],
    };
    this.#memories.set(shell, memory);
    return memory;
  }

  /** @param mayCover  the output is only the complaint that the remark is about */
  #tell(shell: ShellPane, memory: Memory, markdown: string, mayCover: boolean): void {
    shell.tell({
      tone: 'hint',
      markdown: `**${coachWords[this.#tutor.state.language].title}:** ${markdown}`,
      mayCover,
      // Advice on a line does not replace the warning about the file that it has emptied, nor a project's report on it.
      continues: remarksInSight(shell.terminal.scrollback).some((note) => note.mayCover || note.continues),
    });
    memory.remarks = [...memory.remarks, markdown].slice(-mostRemarks);
  }

  /** Tells the first of the explanations that the learner has not had yet. Nobody has asked for it, so it replaces no remark. */
  #explain(shell: ShellPane, memory: Memory, candidates: readonly Explanation[]): void {
    const { lesson } = this.#tutor.state;
    const progress = this.#host.progress();
    const isNew = ({ id }: Explanation) => !this.#explained.has(id) && !progress.explained().includes(id);
    // The meaning of a state may be the answer. A step that names a state, or has introduced a term in bold, explains it itself.
    const mayAnswer = lesson?.hasQuestionAhead || isOpenExercise(this.#tutor.model());
    const isTaught = (id: string) =>
      lesson?.text.includes(code(id)) || lesson?.readTexts?.some((text) => text.includes(`**${id}**`));
    const isDue = ({ id }: Explanation) => id === 'ssh' || id === 'etcdctl' || !(mayAnswer || isTaught(id));
    const first = candidates.filter(isNew).find(isDue);
    if (!first || hasRemarkInSight(shell, this.#tutor.model())) return;
    this.#tell(shell, memory, first.markdown, false);
    this.#explained.add(first.id);
    progress.keepExplained(first.id);
  }

  /** After a line that needs no remark: reminds of a file that was not applied, or explains a state in the output. */
  #explainOutput(shell: ShellPane, situation: Situation, { isTouched }: EndedLine): void {
    const { hasFailed, language, line, output } = situation;
    const memory = this.#memoryOf(shell, situation.cluster);
    const isLooking = /^(sleep \S+ )?k(ubectl)? (get|describe|logs|exec|rollout status) [^>]*$/.test(line);
    const reminder = isLooking && memory.past.isReminderDue ? aboutUnapplied(situation) : undefined;
    if (reminder !== undefined) {
      memory.past.isReminderDue = false;
      this.#tryAndAdvise(shell, situation, reminder).catch(this.#tutor.onBug);
      return;
    }
    const notice = hasFailed ? undefined : errorIn(situation);
    const states = statesIn(output, language);
    // A deletion names its namespace only in passing, so a later remark on that word would seem to come from nowhere.
    const lasting = states.filter(({ id }) => id !== 'namespace');
    if (this.#tutor.state.lesson?.hasQuestionAhead && lasting.length > 0) memory.waiting = lasting;
    // Remarks on how a command is typed wait for a later line, because the picture needs their room.
    const conveniences =
      isTouched || this.#tutor.state.lesson?.mode.policy.isPictureFirst ? [] : conveniencesIn(situation);
    this.#explain(shell, memory, [...conveniences, ...(notice ? [notice] : []), ...states]);
  }

  /** @returns the remark on a line that bash has not run, because it belongs to an unfinished command or to a program */
  #aboutUnread(situation: Situation, isOpen: boolean): Remark | undefined {
    const tutor = this.#tutor;
    const { language, line, place } = situation;
    if (isAtShell(place) && !this.#hasToDoLine) return wayOutOf(tutor.model())?.markdown;
    if (isAtShell(place)) return isSentence(line) ? aboutPlainWords(situation) : undefined;
    const word = readWord(line)?.word;
    const words = coachWords[language];
    const namesHintWord = word?.command === 'hint';
    // A program has its own `help` and `quit`, and a here-document may hold any word.
    if (place.kind !== 'unfinished')
      return word && !word.takes && !/^(help|quit)$/.test(line)
        ? { markdown: words.notForProgram(code(line)), namesHintWord }
        : undefined;
    const isAnswer = /^\d$/.test(line) && isUnanswered(tutor.state.lesson);
    return isOpen && (word || isAnswer || line === 'exit')
      ? { markdown: words.swallowed(code(line)), namesHintWord }
      : undefined;
  }
}

function hasRemarkInSight({ terminal }: ShellPane, model: CoachModel): boolean {
  const obstacles = model.lesson ? obstaclesOf(model.lesson, model) : [];
  return remarksInSight(terminal.scrollback).length + obstacles.length > 0;
}

/** An exercise asks the learner to look, so nothing may do that for them. */
function isOpenExercise({ lesson, policy }: CoachModel): boolean {
  return policy.withholdsScene && lesson?.isSolved === false;
}

function situationOf(
  ended: EndedLine,
  model: CoachModel,
  run: LessonRun | undefined,
  cluster: ClusterFacts,
  memory: Memory,
): Situation {
  const { exitCode, line, output, place } = ended;
  const { lesson, policy, state } = model;
  const start =
    output.length > longestOutput ? `${output.slice(0, longestOutput)}${output.slice(-longestLine)}` : output;
  const isSecret = lesson?.isSecret === true;
  // Ctrl-C on a request that has had no answer is the learner's own timeout.
  const hasGivenUp = exitCode === INTERRUPTED && /\b(curl|wget) /.test(line) && /^(\^C|\s)*$/.test(output);
  return {
    line: line.trim().slice(0, longestLine),
    output: hasGivenUp ? 'timed out' : start,
    hasFailed:
      exitCode === INTERRUPTED
        ? hasGivenUp || line.trim() === 'yes'
        : (exitCode !== 0 && !/^(exit|logout)\b/.test(line.trim())) ||
          (place.kind === 'container' ? failure : hiddenFailure).test(start),
    kubectlFailure: ended.kubectlFailure,
    place,
    policy,
    language: state.language,
    corrections: corrections[state.language],
    cluster,
    isSecret,
    task: {
      words: memory.taskWords,
      offered: lesson?.commands ?? [],
      solution: lesson?.kind === 'do' && !lesson.isStepDone ? (run?.autoplay.commands ?? []) : [],
      isSearch: isSecret || isOpenExercise(model) || lesson?.question?.isOpen === true,
    },
    past: memory.past,
    hasHints: policy.offersHelp && lesson?.hintInSeconds !== undefined,
    options: lesson?.question?.isOpen ? lesson.question.options.map(({ text }) => text) : [],
    course: {
      lessons: model.allLessons,
      known: knownLessons(model.allLessons, lesson?.id, state.arrangement),
      open: lesson,
      project: lesson?.ownComputer,
      remarks: memory.remarks,
    },
  };
}

/** A lesson does not say which of its commands fail. @returns why this command did, if no lesson could intend the reason */
function accidentOf(situation: Situation, { createdAtUs, deleted }: Memory, nowUs: number): Remark | undefined {
  const { hasFailed, language, output, place } = situation;
  const missed = missedDeletion(situation, deleted);
  if (missed) return coachWords[language].deleted(code(missed.name));
  const isStarting = /ContainerCreating|PodInitializing|container not found \(|not have a host assigned/.test(output);
  if (hasFailed && isStarting && nowUs - createdAtUs < startUs) return coachWords[language].tooEarly;
  const isEdited = situation.past.unapplied.some((path) => situation.line.includes(baseName(path)));
  if (hasFailed && isEdited) return aboutManifest(situation, language) ?? errorIn(situation);
  const hasLeftHome = isOnMachine(place, LAPTOP) && place.directory !== laptopPlace.directory;
  return hasLeftHome && hasFailed ? wrongShell(situation) : undefined;
}
