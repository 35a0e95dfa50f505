/** What a project adds to an open lesson: the learner's files, their tries, and the cluster of a failed trial. */

import type { Lesson } from '../../../lessons/lesson.ts';
import { pictureAt } from '../../../lessons/pictures.ts';
import { areSameFiles, textsOf } from '../../../lessons/projects/files.ts';
import type { LineMessage, Project, ProjectFiles } from '../../../lessons/projects/project.ts';
import { ProjectRun } from '../../../lessons/projects/project-run.ts';
import { tryStages } from '../../../lessons/projects/try-stages.ts';
import { PROVED_SEEDS } from '../../../lessons/seeds.ts';
import { openCluster } from '../../../lessons/start/open-cluster.ts';
import { savedStep } from '../../../lessons/step-after-edit.ts';
import { loadLazyFiles } from '../../../platform/lazy-files.ts';
import type { SaveProblem } from '../../../platform/save-problem.ts';
import { isYes } from '../../../shell/laptop/own-messages.ts';
import type { Shell, ShellOptions } from '../../../shell/laptop/shell.ts';
import type { ProgramView } from '../cluster/parts-view.ts';
import type { WorldProvider } from '../cluster/provider.ts';
import { openingStep } from '../lessons/lesson-preview.ts';
import { literal } from '../notes.ts';
import { passedIn } from '../saving/progress-file.ts';
import { progressOf } from '../saving/progress-recorder.ts';
import type { ProgressStore } from '../saving/progress-store.ts';
import type { Focus } from '../scene/focus.ts';
import type { Note } from '../shell/scrollback.ts';
import { type Language, textFor } from '../text/language.ts';
import type { LessonView } from '../view.ts';
import { writtenDrafts } from './drafts.ts';
import type { Home } from './home.ts';
import { type FilesOptions, LearnerFiles } from './learner-files.ts';
import {
  explanationNote,
  noticeNote,
  remark,
  solutionNotes,
  solutionUsedNote,
  stageName,
  type Telling,
  undoneNotes,
} from './notes.ts';
import { OwnCluster } from './own-cluster.ts';
import { outputNote } from './program-output.ts';
import type { ProjectControls, ProjectView } from './project-view.ts';
import { RealCluster } from './real-cluster.ts';
import { changesToSolution, fileToEdit } from './solution.ts';
import { finishedSources, ownersNotes } from './sources.ts';
import { openTrialCluster, type TrialCluster } from './trial-cluster.ts';
import { Try } from './try.ts';

type FocusReader = ((language: Language) => Focus) | undefined;

export interface ProjectOptions extends FilesOptions {
  readonly progress: ProgressStore;
  readonly shellOptions: ShellOptions;
}

/** `ProjectControls` describes the methods that the tutor's commands call. */
export class OpenProject implements ProjectControls {
  readonly #options: ProjectOptions;
  readonly #files: LearnerFiles;
  readonly #passed = new Set<string>();
  /** The ids of the stages whose own text has replaced their story. */
  readonly #explained = new Set<string>();
  readonly #real: RealCluster;
  readonly #notes: Telling[] = [];
  /** Set by `begin`. */
  #open: { readonly run: ProjectRun; readonly own: OwnCluster } | undefined;
  /** Gives the starters and starts the files. Set while the offer of a folder waits for its answer. */
  #arrive: (() => Promise<void>) | undefined;
  #lastTry: Try | undefined;
  /** Counts the tries with other files than the try before. It chooses the seed, so that the same files get the same verdict. */
  #versions = 0;
  #trial: TrialCluster | undefined;
  /** The id of the stage whose solution was shown last. */
  #shownSolution: string | undefined;
  #focus: FocusReader;
  #revision = 0;

  constructor(id: string, project: Project, options: ProjectOptions) {
    this.#options = options;
    this.#files = new LearnerFiles(id, project, options);
    this.#real = new RealCluster(options.files, () => this.#tell());
  }

  /** Changes whenever the view may have changed, or there is a note. */
  get revision(): number {
    return this.#revision;
  }

  get files(): ProjectFiles {
    return textsOf(this.#files.own);
  }

  get isTrying(): boolean {
    return this.#lastTry?.progress !== undefined;
  }

  get isLooking(): boolean {
    return this.#trial !== undefined;
  }

  /** While it is open, it takes the place of the learner's own cluster. */
  get trialCluster(): WorldProvider | undefined {
    return this.#trial?.cluster;
  }

  /** The programs of the cluster that is open. One that could not be started counts as stopped. */
  get programs(): ProgramView[] {
    const { own, run } = this.#open ?? {};
    const all = run?.lesson.project?.programs ?? [];
    const copies = (this.#trial ? this.#lastTry?.failure?.copies : own?.copies) ?? [];
    const unstarted = all.flatMap(({ file, hosts }) =>
      hosts.map((host) => ({ file, host, state: 'stopped' as const })),
    );
    return (copies.length > 0 || this.#trial ? copies : unstarted).map((copy) => ({
      ...copy,
      replaces: all.find(({ file }) => file === copy.file)?.replaces,
    }));
  }

  /** Opens a new cluster with the learner's files, at the first stage that is not passed. */
  async begin(lesson: Lesson, project: Project): Promise<ProjectRun> {
    const { files, progress, shellOptions } = this.#options;
    const isFirst = this.#open === undefined;
    this.keep();
    if (isFirst) await this.#files.findFolder();
    const known = progressOf(progress, lesson.id);
    for (const id of passedIn(known)) this.#passed.add(id);
    await loadLazyFiles();
    const prepared = await openCluster(lesson, lesson.world.seed, shellOptions, files);
    const own = new OwnCluster(prepared, project, this.#files, (note) => this.#tell(note));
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
    this.#open = { run, own };
    this.#trial = undefined;
    return run;
  }

  /** The cluster of a failed trial has the scene of the open step too, if programs stand in it. */
  showTrialsWith(focus: FocusReader): void {
    this.#focus = focus;
  }

  keep(): SaveProblem | undefined {
    if (!this.#arrive) this.#home?.sync();
    return this.#files.store.problem;
  }

  async try(onNews: () => void): Promise<void> {
    if (!this.#open) return;
    const { own, run } = this.#open;
    if (this.#arrive) await this.#answerOffer(false);
    this.keep();
    this.#trial = undefined;
    const before = this.#lastTry;
    if (before && !areSameFiles(textsOf(before.files), this.files)) this.#versions++;
    else if (before?.failure) this.#tell(remark((words) => words.sameFiles));
    const story = this.#storyOf(run, 'en');
    const now = new Try(this.#files.own, run.stagesSoFar, story !== undefined);
    const { order: stages, signal } = now;
    const seed = run.lesson.world.seed + (this.#versions % PROVED_SEEDS);
    this.#lastTry = now;
    const report = (notes: readonly Telling[] = []) => {
      this.#tell(...notes);
      onNews();
    };
    try {
      report();
      const options = { stages, seed, signal, present: this.#files.visiblePaths, platformFiles: this.#options.files };
      for await (const news of tryStages(run.lesson, textsOf(now.files), options)) {
        if (news.kind === 'result' && !news.result.ok) run.endHintPause();
        report(now.take(news));
        if (now.isBrief && now.failure) break;
      }
      if (now.hasPassed) {
        this.#pass(run.lesson, stages);
        own.forgetApplied();
      }
    } finally {
      now.end();
      const explains = story !== undefined && now.hasVerdict;
      if (explains) this.#explained.add(story.id);
      report(explains && run.stage?.id === story.id ? [explanationNote(run.lesson, story.id)] : []);
    }
    // Files that were saved outside run here too. The try has said all about them.
    if (!this.#trial) await own.start();
  }

  stopTry(): boolean {
    if (!this.isTrying) return false;
    this.#lastTry?.end();
    this.#tell(remark((words) => words.stopped));
    return true;
  }

  look(): void {
    const { failure, files = new Map(), stages = [] } = this.#lastTry ?? {};
    if (!failure?.world) {
      const reason = failure ? 'noTrialCluster' : this.isTrying ? 'isTrying' : 'nothingToLookAt';
      this.#tell(remark((words) => words[reason]));
      return;
    }
    this.keep();
    const onSaved = () => this.#tell(remark((words) => words.keptInLook));
    const { shellOptions } = this.#options;
    const focus = failure.copies?.length ? this.#focus : undefined;
    this.#trial = openTrialCluster(failure.world, { files, focus, onSaved, shellOptions, store: this.#files.store });
    this.#tell(remark((words, language) => words.lookBegins(literal(stageName(stages, failure.id, language)))));
  }

  async endLook(): Promise<void> {
    if (!this.#trial) return;
    this.keep();
    this.#trial = undefined;
    this.#tell(remark((words) => words.lookEnds));
    await this.#open?.own.startAndTell();
  }

  showOutput(): void {
    const log = this.#trial ? this.#lastTry?.failure?.log : this.#open?.own.programs.log.entries;
    this.#tell(outputNote(log ?? [], this.isLooking));
  }

  showSolution(): void {
    const stage = this.#open?.run.stagesSoFar.at(-1);
    this.keep();
    this.#shownSolution = stage?.id;
    this.#explained.add(stage?.id ?? '');
    if (stage) this.#tell(...solutionNotes(this.files, stage.solution));
  }

  async takeSolution(line: string): Promise<void> {
    if (this.#arrive) await this.#answerOffer(false);
    const { id = '', solution = {} } = this.#open?.run.stagesSoFar.at(-1) ?? {};
    this.#explained.add(id);
    this.#shownSolution = undefined;
    const outcomes = this.#home?.change(() => changesToSolution(this.#files.own, solution), line) ?? [];
    this.#tell(solutionUsedNote(outcomes.flatMap(({ keptAs }) => keptAs ?? [])));
    if (!this.#trial) await this.#open?.own.startAndTell();
  }

  async undoFiles(): Promise<void> {
    const undone = this.#home?.undo();
    if (undone) this.#tell(...undoneNotes(undone));
    if (undone?.restored.length && !this.#trial) await this.#open?.own.start();
  }

  takeNotes(language: Language): Note[] {
    return [...this.#files.store.takeNotices().map(noticeNote), ...this.#notes.splice(0)].map((note) => note(language));
  }

  /** @param view  of the step as that of a lesson without goals */
  viewOf(view: LessonView, language: Language): LessonView {
    if (!this.#open) return view;
    const { run } = this.#open;
    const words = textFor(language).project;
    const { firstOpenStage, stage, stages, stagesSoFar } = run;
    const project = this.#projectView(run, language);
    const story = this.#storyOf(run, language);
    const needsHelp = stage !== undefined && (!view.isStepDone || project.hasFailed);
    return {
      ...view,
      ...(story && { text: story.text, commands: [] }),
      title: this.#trial ? `${view.title} · ${words.trialCluster}` : view.title,
      subject: this.#trial || !stage ? '' : words.stage(stageName(stages, stage.id, language)),
      ranBefore: [...(view.ranBefore ?? []), ...writtenDrafts(view.commands, this.files, stage?.solution ?? {})],
      kind: stage ? 'do' : view.kind,
      hints: needsHelp ? view.hints : [],
      needsHelp,
      allGoals: stagesSoFar.map(({ id }) => literal(stageName(stages, id, language))),
      taskStep: firstOpenStage ? run.stepOf(firstOpenStage) : 0,
      project,
    };
  }

  /** @param focus  of the step as that of any lesson */
  focusOf(focus: Focus): Focus {
    const { lesson, state } = this.#open?.run ?? {};
    const isLast = lesson !== undefined && state?.stepIndex === lesson.steps.length - 1;
    const showsReal = isLast && focus.lesson.picture.some((entry) => entry.startsWith('close-up/'));
    // The trial has other pods than those that the picture names.
    if (this.#trial) return { ...focus, lesson: { ...focus.lesson, picture: ['machines'] }, programs: this.programs };
    return { ...focus, programs: this.programs, real: showsReal ? this.#real.of(lesson) : undefined };
  }

  get #home(): Home | undefined {
    return (this.#trial ?? this.#open?.own)?.home;
  }

  /** @param isNew  the learner has not been at this stage before */
  async #startFiles(run: ProjectRun, own: OwnCluster, project: Project, isNew: boolean): Promise<void> {
    const open = run.firstOpenStage;
    // A program runs on the pages before the first stage too.
    const { starters = {} } = run.stage ?? (project.programs.length > 0 ? open : undefined) ?? {};
    if (open) own.giveStarters(starters, isNew);
    run.onArrival = ({ id, starters }) => this.#passed.has(id) || own.giveStarters(starters);
    const isUntouched = areSameFiles(this.files, starters);
    const { store } = this.#files;
    const sources = await finishedSources(project, textsOf(store.files), this.#options);
    own.home.change(() => sources);
    if (store.folder && sources.length > 0) store.notify({ kind: 'sources', paths: sources.map(({ path }) => path) });
    this.#files.introduce();
    this.#tell(...ownersNotes(project, this.files));
    const note = await own.start();
    if (note && !isUntouched) this.#tell(note);
  }

  /** The first line answers the offer of a folder. A command declines it, and runs. */
  async #runLine(own: OwnCluster, ...[line, write, signal]: Parameters<Shell['run']>): Promise<number> {
    if (this.#arrive) {
      await this.#answerOffer(isYes(line));
      if (isYes(line) || /^no?$/i.test(line.trim())) return 0;
    }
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
  #storyOf(run: ProjectRun, language: Language): { readonly id: string; readonly text: string } | undefined {
    const id = run.stage?.id ?? '';
    const text = run.lesson.texts[language].before?.[id];
    const isExplained = this.#explained.has(id) || this.#passed.has(id) || run.currentHints().length > 0;
    return text === undefined || isExplained ? undefined : { id, text };
  }

  #projectView(run: ProjectRun, language: Language): ProjectView {
    const { lesson, stage, stages, stagesSoFar } = run;
    const picture = pictureAt(lesson, run.state.stepIndex);
    const { failure, progress, stages: tried = [] } = this.#lastTry ?? {};
    const isOfThisStage = tried.length === stagesSoFar.length;
    const faultyLine = this.#faultyLine(isOfThisStage ? failure?.detail.place : undefined);
    return {
      stageId: stage?.id,
      faultyLine,
      file:
        faultyLine?.file ??
        fileToEdit(
          this.files,
          stagesSoFar,
          (isOfThisStage && failure?.detail.en) || '',
          lesson.texts.en.steps[stage?.id ?? ''],
        ),
      hasFolder: this.#files.store.folder !== undefined,
      offersFolder: this.#arrive !== undefined,
      hasPrograms: (lesson.project?.programs.length ?? 0) > 0,
      showsPanorama: !this.#trial && picture.includes('stage'),
      isBeforeTry: this.#storyOf(run, language) !== undefined,
      trying: progress && { stage: stageName(stages, progress.id, language), doing: progress.doing[language] },
      hasFailed: isOfThisStage && failure !== undefined,
      canLook: isOfThisStage && failure?.world !== undefined,
      isLooking: this.isLooking,
      isSolutionShown: this.#shownSolution === stagesSoFar.at(-1)?.id,
    };
  }

  /** @param tried  the line that the last trial has named, which counts until its file changes */
  #faultyLine(tried: LineMessage | undefined): LineMessage | undefined {
    const isCurrent = tried && this.#lastTry?.files.get(tried.file)?.text === this.#files.own.get(tried.file)?.text;
    return (this.#trial ? undefined : this.#open?.own.refusedLine) ?? (isCurrent ? tried : undefined);
  }

  #pass({ id }: Lesson, stages: readonly string[]): void {
    const { progress } = this.#options;
    // Another tutor may have passed more.
    for (const stage of [...passedIn(progressOf(progress, id)), ...stages]) this.#passed.add(stage);
    progress.changeLesson(id, { passed: [...this.#passed] });
  }

  #tell(...notes: readonly Telling[]): void {
    this.#notes.push(...notes);
    this.#revision++;
  }
}
