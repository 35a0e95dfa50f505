/** What a project adds to an open lesson: the learner's files, their own cluster, their tries and the solution. */

import type { Lesson } from '../../../../lessons/format/lesson/lesson.ts';
import { pictureAt } from '../../../../lessons/format/lesson/pictures.ts';
import type { LineMessage, Project, ProjectFiles, Stage } from '../../../../lessons/format/lesson/project.ts';
import { savedStep } from '../../../../lessons/format/lesson/step-after-edit.ts';
import { areSameFiles, textsOf } from '../../../../lessons/projects/files.ts';
import { manifestsOf } from '../../../../lessons/projects/manifests.ts';
import { takesCommand } from '../../../../lessons/projects/outside-command.ts';
import { ProjectRun } from '../../../../lessons/projects/project-run.ts';
import { WAITING } from '../../../../lessons/projects/start-wait.ts';
import { parseEntry } from '../../../../lessons/run/picture-entry.ts';
import { openCluster } from '../../../../lessons/start/open-cluster.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import type { Shell } from '../../../../shell/laptop/prompt/shell.ts';
import { isYes } from '../../../../shell/laptop/text/own-words.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import type { ProgramView } from '../../../cluster/parts-view.ts';
import type { Focus } from '../../../pictures/subject/focus.ts';
import { literal } from '../../../words/markdown.ts';
import { POLICIES } from '../../core/policy.ts';
import type { WorldProvider } from '../../live-cluster/provider.ts';
import type { Note } from '../../prompt/shell/scrollback.ts';
import { passedIn } from '../../saving/progress/progress-file.ts';
import { progressOf } from '../../saving/progress/progress-recorder.ts';
import type { ProgressStore } from '../../saving/progress/progress-store.ts';
import type { Mode } from '../lesson/mode.ts';
import { openingStep } from '../lesson/view/lesson-preview.ts';
import type { LessonView } from '../lesson/view/step-view.ts';
import { withOurFiles } from './files/command-files.ts';
import { writtenDrafts } from './files/drafts.ts';
import type { Home } from './files/home.ts';
import { LearnerFiles } from './files/learner-files.ts';
import { finishedSources, ownersNotes, standInsToEdit } from './files/sources.ts';
import { GoSolutionOffer } from './go-solution.ts';
import {
  modelNotes,
  noticeNote,
  remark,
  solutionNotes,
  solutionUsedNote,
  stageName,
  type Telling,
  undoneNotes,
} from './notes.ts';
import { OwnCluster } from './own-cluster.ts';
import { OwnCommand } from './programs/own-command.ts';
import { outputNote } from './programs/program-output.ts';
import { programViews } from './programs/program-views.ts';
import type { ProjectControls, ProjectView, TryViewer } from './project-view.ts';
import { RealCluster } from './real-cluster.ts';
import { changesToSolution, fileToEdit } from './solution.ts';
import { partOfLesson } from './to-do.ts';
import { Trials, type TrialsOptions } from './trials/trials.ts';
import { Try } from './trials/try.ts';
import { projectWords } from './words.ts';

interface ProjectOptions extends TrialsOptions {
  readonly progress: ProgressStore;
}

/** `ProjectControls` describes the methods that the tutor's commands call. */
export class OpenProject implements ProjectControls {
  readonly mode: Mode;
  readonly #options: ProjectOptions;
  readonly #project: Project;
  readonly #files: LearnerFiles;
  readonly #trials: Trials;
  readonly #passed = new Set<string>();
  /** The ids of the stages whose own text has replaced their introduction. */
  readonly #explained = new Set<string>();
  readonly #real: RealCluster;
  readonly #goSolution: GoSolutionOffer | undefined;
  readonly #notes: Telling[] = [];
  /** Set by `begin`. */
  #open: { readonly run: ProjectRun; readonly own: OwnCluster; readonly command: OwnCommand | undefined } | undefined;
  #isShown = false;
  /** Gives the starters and starts the files. Set while the offer of a folder waits for its answer. */
  #arrive: (() => Promise<void>) | undefined;
  /** The id of the stage whose solution was shown last. */
  #shownSolution: string | undefined;
  #revision = 0;
  readonly #lastFocus = memoizeLast<Focus>();

  constructor(id: string, project: Project, options: ProjectOptions) {
    this.mode = { kind: 'project', policy: POLICIES[project.programs.length > 0 ? 'project' : 'projectOfManifests'] };
    this.#options = options;
    this.#files = new LearnerFiles(id, project, options);
    this.#project = project;
    this.#trials = new Trials(this.#files, options, (...notes) => this.#tell(...notes));
    this.#goSolution = options.command?.solution && new GoSolutionOffer(options.command.solution);
    this.#real = new RealCluster(options.files, () => this.#tell());
  }

  get revision(): number {
    return this.#revision;
  }

  get files(): ProjectFiles {
    return textsOf(this.#files.own);
  }

  get isTrying(): boolean {
    return this.#trials.isRunning;
  }

  get isLooking(): boolean {
    return this.#trials.opened !== undefined;
  }

  /** While it is open, it takes the place of the learner's own cluster. */
  get cluster(): WorldProvider | undefined {
    return this.#trials.opened?.cluster;
  }

  /** The programs of the learner's own cluster. One that could not be started counts as stopped. */
  get programs(): ProgramView[] {
    const { command, own, run } = this.#open ?? {};
    const programs = run?.lesson.project?.programs ?? [];
    return programViews(programs, own?.copies ?? [], command?.state ?? 'stopped', this.#options.command?.line);
  }

  /** Opens a new cluster with the learner's files, at the first stage that is not passed. */
  async begin(lesson: Lesson, project: Project): Promise<ProjectRun> {
    const { command, files, progress, shellOptions } = this.#options;
    const isFirst = this.#open === undefined;
    this.keep();
    if (isFirst && !command) await this.#files.findFolder();
    if (isFirst && command) this.#tell(remark((words) => words.ownCommand.runsHere(literal(command.line))));
    const known = progressOf(progress, lesson.id);
    for (const id of passedIn(known)) this.#passed.add(id);
    const prepared = await openCluster(lesson, lesson.world.seed, shellOptions, files);
    const own = new OwnCluster(prepared, command ? { ...project, programs: [] } : project, this.#files, (note) =>
      this.#tell(note),
    );
    const shell: Shell = { ...prepared.shell, run: (...command) => this.#runLine(own, ...command) };
    const run = new ProjectRun(lesson, { ...prepared, shell }, this.#passed);
    const leftAt = known && savedStep(lesson, known);
    const step = openingStep(lesson, known, [...this.#passed]);
    while (run.state.stepIndex < step) run.next();
    const isNew = () => leftAt === undefined || leftAt < run.state.stepIndex || (isFirst && this.#files.own.size === 0);
    const arrive = () => this.#startFiles(run, own, project, isNew());
    const { offered } = this.#files;
    if (offered === undefined) await arrive();
    else {
      this.#arrive = arrive;
      this.#tell(remark((words) => words.offerFolder(literal(offered))));
    }
    if (isFirst && !command && known?.usesCommand === true)
      this.#tell(remark((words) => words.withoutCommand(lesson.id)));
    this.#open?.command?.follow(false);
    const hooks = { tell: this.#tell.bind(this), onSaved: () => this.#trials.leavePicture() };
    this.#open = { run, own, command: command && new OwnCommand(command, prepared.world, hooks) };
    this.#trials.close();
    return run;
  }

  setShown(isShown: boolean): void {
    this.#isShown = isShown;
    this.#placeCommand();
  }

  noteAttach(): void {
    const { command } = this.#open ?? {};
    if (!command) return;
    // Only one cluster is served at a time, so the learner's own is no longer attached during `look`.
    command.isLeftToLearner = !this.isLooking && !command.isLeftToLearner;
    const sentence = this.isLooking ? 'inTrial' : command.isLeftToLearner ? 'leftToLearner' : 'takenBack';
    this.#tell(remark((words) => words.ownCommand[sentence]));
    this.#trials.leavePicture();
    this.#placeCommand();
  }

  keep(): SaveProblem | undefined {
    if (!this.#arrive) this.#home?.sync();
    return this.#files.store.problem;
  }

  async try(viewer: TryViewer): Promise<void> {
    if (!this.#open) return;
    const { own, run } = this.#open;
    if (this.#arrive) await this.#answerOffer(false);
    this.keep();
    this.#files.readBesideCommand();
    if (this.#options.command) this.#options.progress.changeLesson(run.lesson.id, { usesCommand: true });
    const introduction = this.#introductionOf(run, 'en');
    const { used } = this.#files;
    const files = this.#options.command ? withOurFiles(used, run.stagesSoFar) : used;
    const now = new Try(this.#project, files, run.stagesSoFar, introduction !== undefined, this.#runsCommand);
    this.#open.command?.follow(false);
    this.#open.command?.keepQuietUntilSaved();
    try {
      await this.#trials.play(now, run, viewer);
      if (now.hasPassed) {
        this.#pass(run.lesson, now.order);
        own.forgetApplied();
      }
    } finally {
      now.end();
      if (introduction !== undefined && now.hasVerdict) this.#explained.add(introduction.id);
      this.#revision++;
      viewer.onNews();
    }
    // Files that were saved outside run here too. The try has said all about them.
    if (!this.isLooking) await own.start();
    this.#placeCommand();
  }

  stopTry(): boolean {
    return this.#trials.stop();
  }

  look(): void {
    this.keep();
    if (this.#open) this.#trials.look(this.#open.run.lesson);
    this.#placeCommand();
  }

  async endLook(): Promise<void> {
    if (!this.isLooking) return;
    this.keep();
    this.#trials.close();
    this.#tell(remark((words) => words.lookEnds));
    await this.#open?.own.startAndTell();
    this.#placeCommand();
  }

  showOutput(): void {
    const { isInFront, log, opened } = this.#trials;
    const { command, own } = this.#open ?? {};
    if (opened) this.#tell(outputNote(opened.result.log ?? [], true));
    else if (command && isInFront && log) this.#tell(outputNote(log, true));
    else this.#tell(outputNote((command ?? own?.programs)?.log.entries ?? [], false));
  }

  showSolution(): void {
    const stage = this.#open?.run.stagesSoFar.at(-1);
    this.keep();
    this.#shownSolution = this.#runsCommand ? undefined : stage?.id;
    this.#explained.add(stage?.id ?? '');
    if (!stage) return;
    this.#files.readBesideCommand();
    if (this.#runsCommand) this.#tell(...(this.#goSolution?.show() ?? modelNotes(stage)));
    else {
      if (this.#goSolution) this.#tell(remark((words) => words.fitsScript));
      this.#tell(...solutionNotes(textsOf(this.#files.used), this.#solutionOf(stage)));
    }
  }

  async takeSolution(line: string): Promise<void> {
    if (this.#arrive) await this.#answerOffer(false);
    const stage = this.#open?.run.stagesSoFar.at(-1);
    if (!stage) return;
    if (this.#runsCommand) return this.#tell(...(this.#goSolution?.write() ?? [remark((words) => words.onlyModel)]));
    const solution = this.#solutionOf(stage);
    this.#files.readBesideCommand();
    const beside = Object.entries(this.#files.besideCommand).flatMap(([path, text]) =>
      text === solution[path] ? [] : path,
    );
    if (beside.length > 0) return this.#tell(remark((words) => words.editYourself(literal(beside.join(', ')))));
    this.#trials.leavePicture();
    this.#explained.add(stage.id);
    this.#shownSolution = undefined;
    const outcomes = this.#home?.change(() => changesToSolution(this.#files.own, solution), line) ?? [];
    this.#tell(solutionUsedNote(outcomes.flatMap(({ keptAs }) => keptAs ?? [])));
    if (!this.isLooking) await this.#open?.own.startAndTell();
  }

  async undoFiles(): Promise<void> {
    this.#trials.leavePicture();
    const undone = this.#home?.undo();
    if (undone) this.#tell(...undoneNotes(undone));
    if (undone?.restored.length && !this.isLooking) await this.#open?.own.start();
  }

  takeNotes(language: Language): Note[] {
    return [...this.#files.store.takeNotices().map(noticeNote), ...this.#notes.splice(0)].map((note) => note(language));
  }

  /** @param view  of the step as that of a lesson without goals */
  viewOf(view: LessonView, language: Language): LessonView {
    if (!this.#open) return view;
    const { run } = this.#open;
    const words = projectWords[language];
    const { firstOpenStage, stage, stages, stagesSoFar } = run;
    const project = this.#projectView(run, language);
    const introduction = this.#introductionOf(run, language);
    const needsHelp = stage !== undefined && (!view.isStepDone || project.hasFailed);
    return {
      ...view,
      ...(introduction && { text: introduction.text, commands: [] }),
      title: this.isLooking ? `${view.title} · ${words.trialCluster}` : view.title,
      subject:
        this.isLooking || !stage
          ? ''
          : words.stage(stages.findIndex(({ id }) => id === stage.id) + 1, stage.title[language]),
      ranBefore: [...(view.ranBefore ?? []), ...writtenDrafts(view.commands, this.files, stage?.solution ?? {})],
      kind: stage ? 'do' : view.kind,
      hints: needsHelp ? view.hints : [],
      needsHelp,
      allGoals: stagesSoFar.map(({ id }) => literal(stageName(stages, id, language))),
      taskStep: firstOpenStage ? run.stepOf(firstOpenStage) : 0,
      ...partOfLesson(view.mode, project, language),
    };
  }

  focusOf(focus: Focus): Focus {
    const { lesson, state } = this.#open?.run ?? {};
    const isLast = lesson !== undefined && state?.stepIndex === lesson.steps.length - 1;
    const showsReal = isLast && focus.lesson.picture.some((entry) => parseEntry(entry).kind === 'closeUp');
    const { programs } = this;
    return this.#lastFocus([focus, this.#revision, JSON.stringify(programs)], () => ({
      ...focus,
      programs,
      real: showsReal ? this.#real.of(lesson) : undefined,
    }));
  }

  get #home(): Home | undefined {
    return (this.#trials.opened ?? this.#open?.own)?.home;
  }

  /** The command of `--run` is the program of the open stage. */
  get #runsCommand(): boolean {
    return this.#options.command !== undefined && takesCommand(this.#project, this.#open?.run.stagesSoFar.at(-1));
  }

  #placeCommand(): void {
    this.#open?.command?.follow(this.#isShown && !this.isTrying && !this.isLooking);
  }

  #solutionOf({ solution }: Stage): ProjectFiles {
    return this.#options.command ? manifestsOf(solution) : solution;
  }

  #tellIfInPod(stage: Stage | undefined): void {
    const [script] = this.#project.programs;
    if (script && this.#options.command && !takesCommand(this.#project, stage))
      this.#tell(remark((words) => words.needsPod(script.file)));
  }

  /** @param isNew  the learner has not been at this stage before */
  async #startFiles(run: ProjectRun, own: OwnCluster, project: Project, isNew: boolean): Promise<void> {
    const open = run.firstOpenStage;
    // A program runs on the pages before the first stage too.
    const { starters = {} } = run.stage ?? (project.programs.length > 0 ? open : undefined) ?? {};
    if (open) own.giveStarters(starters, isNew);
    this.#tellIfInPod(run.stage);
    const { store } = this.#files;
    const giveStandIns = () => own.giveStarters(standInsToEdit(project, run.stagesSoFar.at(-1), textsOf(store.files)));
    run.onArrival = (stage) => {
      giveStandIns();
      if (!this.#passed.has(stage.id)) own.giveStarters(stage.starters);
      this.#tellIfInPod(stage);
    };
    const isUntouched = areSameFiles(this.files, starters);
    const sources = await finishedSources(project, textsOf(store.files), this.#options);
    own.home.change(() => sources);
    if (store.folder && sources.length > 0) store.notify({ kind: 'sources', paths: sources.map(({ path }) => path) });
    this.#files.introduce();
    this.#tell(...ownersNotes(project, this.files));
    giveStandIns();
    const note = await own.start();
    if (note && (this.#options.command ? own.refusedLine : !isUntouched)) this.#tell(note);
  }

  /** The first line answers the offer of a folder. A command declines it, and runs. */
  async #runLine(own: OwnCluster, ...[line, write, signal]: Parameters<Shell['run']>): Promise<number> {
    if (this.#arrive) {
      await this.#answerOffer(isYes(line));
      if (isYes(line) || /^no?$/i.test(line.trim())) return 0;
    }
    this.#trials.leavePicture();
    return own.run(line, write, signal);
  }

  async #answerOffer(isAccepted: boolean): Promise<void> {
    const arrive = this.#arrive;
    const path = literal(this.#files.offered ?? '');
    this.#arrive = undefined;
    this.#files.answerOffer(isAccepted);
    this.#tell(remark((words) => (isAccepted ? words.inFolder(path) : words.withoutFolder)));
    await arrive?.();
  }

  /** @returns the text that stands for the open stage's own until the learner has tried it or asked for help */
  #introductionOf(run: ProjectRun, language: Language): { readonly id: string; readonly text: string } | undefined {
    const id = run.stage?.id ?? '';
    const text = run.lesson.texts[language].before?.[id];
    const isExplained = this.#explained.has(id) || this.#passed.has(id) || run.currentHints().length > 0;
    return text === undefined || isExplained ? undefined : { id, text };
  }

  #projectView(run: ProjectRun, language: Language): ProjectView {
    const { lesson, stage, stages, stagesSoFar } = run;
    const picture = pictureAt(lesson, run.state.stepIndex);
    const { failure, isWaiting, progress, shown, stages: tried = [] } = this.#trials.last ?? {};
    const isOfThisStage = tried.length === stagesSoFar.length;
    const faultyLine = this.#faultyLine(isOfThisStage && !this.#runsCommand ? failure?.detail.place : undefined);
    const { command } = this.#options;
    const files = command ? manifestsOf(this.files) : this.files;
    const failed = isOfThisStage ? failure?.detail : undefined;
    const likely = this.#runsCommand
      ? undefined
      : fileToEdit(files, stagesSoFar, failed, lesson.texts.en.steps[stage?.id ?? '']);
    const file = faultyLine?.file ?? likely;
    const drawn = this.#trials.drawnAt(run.state.stepIndex);
    const verdict = shown?.ok ? 'passed' : 'failed';
    return {
      stageId: stage?.id,
      faultyLine,
      file,
      isFileOutside: file !== undefined && Object.hasOwn(this.#files.besideCommand, file),
      drawnTrial: drawn && {
        drawings: drawn.drawings,
        requests: drawn.requests,
        stage: stageName(stages, drawn.id, language),
        state: shown ? verdict : 'running',
      },
      takesCommand: takesCommand(this.#project),
      hasCommand: command !== undefined,
      runsCommand: this.#runsCommand,
      hasFolder: this.#files.store.folder !== undefined,
      offersFolder: this.#arrive !== undefined,
      hasPrograms: (lesson.project?.programs.length ?? 0) > 0,
      showsStage: !this.isLooking && !drawn && picture.includes('stage'),
      isBeforeTry: this.#introductionOf(run, language) !== undefined,
      trying: progress && {
        stage: stageName(stages, progress.id, language),
        doing: (isWaiting ? WAITING : progress.doing)[language],
      },
      hasFailed: isOfThisStage && failure !== undefined,
      canLook: isOfThisStage && shown?.world !== undefined,
      isLooking: this.isLooking,
      isSolutionShown: this.#shownSolution === stagesSoFar.at(-1)?.id,
    };
  }

  /** @param tried  the line that the last trial has named, which counts until its file changes */
  #faultyLine(tried: LineMessage | undefined): LineMessage | undefined {
    const isCurrent =
      tried && this.#trials.last?.files.get(tried.file)?.text === this.#files.used.get(tried.file)?.text;
    return (this.isLooking ? undefined : this.#open?.own.refusedLine) ?? (isCurrent ? tried : undefined);
  }

  #pass({ id }: Lesson, stages: readonly string[]): void {
    const { command, progress } = this.#options;
    // Another tutor may have passed more.
    for (const stage of [...passedIn(progressOf(progress, id)), ...stages]) this.#passed.add(stage);
    progress.changeLesson(id, { passed: [...this.#passed], usesCommand: command ? true : undefined });
  }

  #tell(...notes: readonly Telling[]): void {
    this.#notes.push(...notes);
    this.#revision++;
  }
}
