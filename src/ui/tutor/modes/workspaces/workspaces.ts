/** Opens and leaves the workspaces: a lesson, a page of text or the sandbox, each with its cluster and its shell. */

import type { ReviewRequest } from '../../../../lessons/exam/review.ts';
import { previewOfIncident } from '../../../../lessons/incidents/ahead/preview.ts';
import { planOfId } from '../../../../lessons/incidents/plan.ts';
import type { OnPreview } from '../../../../lessons/texts/preview.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import type { TutorShell } from '../../../cluster/tutor-shell.ts';
import type { Channel } from '../../core/channel.ts';
import type { CommonModel, CommonState } from '../../core/common-state.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import type { ShellPane } from '../../prompt/shell/shell-pane.ts';
import { chapterOfEnd } from '../course/chapter-end.ts';
import type { LessonSummary } from '../course/lesson-summary.ts';
import type { TextPage } from '../course/text-page.ts';
import { onCallWords } from '../incident/words.ts';
import { aboutArrival } from '../lesson/open/arrival.ts';
import type { LessonRun } from '../lesson/open/open-lesson.ts';
import type { LessonView } from '../lesson/view/step-view.ts';
import { lessonWords } from '../lesson/words/lesson-words.ts';
import { reviewWords } from '../lesson/words/review-words.ts';
import { isSeries } from '../practice/ids.ts';
import { practiceWords } from '../practice/words.ts';
import { controlsOf } from '../project/project-view.ts';
import { projectWords } from '../project/words.ts';
import { enterWebsite } from '../sandbox/commands.ts';
import type { Sandbox, SandboxOptions } from '../sandbox/sandbox.ts';
import { sandboxWords } from '../sandbox/words.ts';
import { websiteWords } from '../website/words.ts';
import type { LessonList } from './lesson-list.ts';
import type { LessonProvider } from './lesson-provider.ts';

interface Workspace {
  readonly cluster: ClusterProvider;
  readonly shell: ShellPane;
  readonly run?: LessonRun;
  readonly page?: TextPage;
}

/** What was open before `leave`: a lesson, or the page of a series. */
export interface Left {
  readonly lesson: LessonView | undefined;
  readonly series: string | undefined;
}

interface WorkspaceModel extends CommonModel {
  readonly state: CommonState & Pick<Left, 'lesson'>;
  readonly allLessons: readonly LessonSummary[];
}

export interface WorkspaceOptions extends Pick<SandboxOptions, 'openWebsite'> {
  readonly lessons: LessonProvider;
  /** The learner cannot leave the first lesson, as in a course page. */
  readonly isOnlyLesson?: boolean;
  /** Start in the sandbox. */
  readonly isSandbox?: boolean;
}

interface WorkspaceParts {
  /** They differ during a talk from the list. */
  readonly options: () => WorkspaceOptions;
  readonly lessonList: LessonList;
  readonly sandbox: Sandbox;
  /** The shell on the screen, which may be the exam's. */
  readonly shell: () => ShellPane | undefined;
  readonly openPrompt: (shell: TutorShell, history: readonly string[]) => ShellPane;
  readonly isPresented: (id: string) => boolean;
  readonly isInChosenTalk: () => boolean;
  /** Opens the screen that follows. */
  readonly onLeft: (left: Left) => void;
}

export class Workspaces {
  readonly #tutor: Channel<WorkspaceModel>;
  readonly #parts: WorkspaceParts;
  #open: Workspace | undefined;
  #sandbox: Workspace | undefined;
  /** The last lesson stays in memory until another lesson is opened. A talk from the list leaves it alone. */
  #lastLesson: Workspace | undefined;
  /** The lines of the last shell, which the next shell can recall. */
  #typedLines: readonly string[] = [];
  /** A tutor with only one lesson cannot leave it, and must not try to replace it again and again. */
  #refused: LessonRun | undefined;

  constructor(tutor: Channel<WorkspaceModel>, parts: WorkspaceParts) {
    this.#tutor = tutor;
    this.#parts = parts;
  }

  get #options(): WorkspaceOptions {
    return this.#parts.options();
  }

  get #language(): Language {
    return this.#tutor.state.language;
  }

  /** Undefined on the first screen and in the lists. */
  get open(): Workspace | undefined {
    return this.#open;
  }

  /** Creates a prompt for a shell, at which the tutor's words work. */
  openShell(shell: TutorShell, history = this.#parts.shell()?.terminal.editor.history ?? this.#typedLines): ShellPane {
    return this.#parts.openPrompt(shell, history);
  }

  /**
   * Opens a lesson, an incident or a series of exercises; without an id, the sandbox.
   * @param sharedMark  of the catalogue of the person who has shared this incident
   */
  begin(id: string | undefined, sharedMark?: string): void {
    const tutor = this.#tutor;
    const { allLessons, isLoading } = tutor.model();
    const last = this.#parts.isInChosenTalk() ? undefined : this.#lastLesson;
    const chapter = chapterOfEnd(id ?? '');
    if (isLoading) return;
    if (this.#options.isOnlyLesson && this.#open) tutor.say(lessonWords[this.#language].onlyLesson);
    else if (id === undefined) {
      const isFirstVisit = !this.#sandbox && !this.#options.isSandbox;
      this.#enterSandbox();
      if (isFirstVisit && this.#parts.sandbox.hasOtherClusters) tutor.say(sandboxWords[this.#language].lastKept);
    } else if (last?.run?.id === id && !last.run.isFinished && !last.run.isContinuedElsewhere()) {
      this.#enter(last);
      this.#compareMark(sharedMark);
    } else if (chapter && this.#open) this.#enterPage(this.#parts.lessonList.endOf(chapter, id, this.#open.cluster));
    else if (isSeries(id) && !allLessons.some((lesson) => lesson.id === id))
      void this.#loadSeries(id, (this.#open?.run?.id ?? this.#open?.page?.series) === id);
    else void this.loadLesson(id, sharedMark);
  }

  /** Replaces an incident or an exercise that has failed its late proof, but not in the middle of a command. */
  replaceIfRefused(): void {
    const tutor = this.#tutor;
    const { run, shell } = this.#open ?? {};
    if (run === this.#refused || !run?.isRefused()) return;
    const { isLoading, overlay, screen } = tutor.model();
    if (isLoading || overlay || screen !== 'lesson' || shell?.terminal.isBusy || shell?.terminal.editor.line) return;
    this.#refused = run;
    this.#lastLesson = undefined;
    // There may be nothing to replace it with.
    if (!this.#options.isOnlyLesson) this.leave();
    void (isSeries(run.id) ? this.#loadSeries(run.id, false) : this.loadLesson(run.id)).then(() => {
      if (this.#open?.run && this.#open.run !== run) tutor.say(onCallWords[this.#language].redrawn);
    });
  }

  /** Opens the sandbox with a new prompt, after its cluster was replaced. */
  readonly enterNewSandbox = (): void => {
    this.#sandbox = undefined;
    this.#enterSandbox();
  };

  /** Opens the sandbox with the website of the first screen, unless the sandbox has a cluster to go back to. */
  beginWithWebsite(): void {
    const tutor = this.#tutor;
    const { isOnlyLesson, isSandbox, openWebsite } = this.#options;
    const hasCluster = this.#sandbox || isSandbox || this.#parts.sandbox.isChanged;
    if (hasCluster || isOnlyLesson || !openWebsite || tutor.model().isLoading) {
      tutor.begin(undefined);
      return;
    }
    const opening = enterWebsite(tutor, this.#parts.sandbox, this.enterNewSandbox).then(() => {
      if (this.#parts.sandbox.hasOtherClusters) tutor.say(sandboxWords[this.#language].lastKept);
    });
    void tutor.load(opening, websiteWords[this.#language].preparing);
  }

  restart(): void {
    const tutor = this.#tutor;
    const { page, run } = this.#open ?? {};
    if (tutor.model().isLoading) return;
    if (page) {
      this.#enterPage(page);
      tutor.say(lessonWords[this.#language].restarted);
    }
    if (!run) return;
    this.#interrupt();
    const isForSolution = tutor.state.lesson?.offersRestart;
    void tutor.load(
      run.restart().then(() => {
        if (this.#open?.run !== run) return;
        this.#enterLesson(run);
        const { restarted } = (controlsOf(run) ? projectWords : lessonWords)[this.#language];
        tutor.say(tutor.model().policy.isAfterExam ? reviewWords[this.#language].asItStarts : restarted);
        if (isForSolution) tutor.give('solution');
      }),
    );
  }

  leave(): void {
    const tutor = this.#tutor;
    const left = { lesson: tutor.state.lesson, series: this.#open?.page?.series };
    if (this.#options.isOnlyLesson) {
      tutor.say(lessonWords[this.#language].onlyLesson);
      return;
    }
    this.#interrupt();
    this.#options.lessons.keep();
    this.#typedLines = this.#open?.shell.terminal.editor.history ?? this.#typedLines;
    this.#setOpen(undefined);
    this.#parts.onLeft(left);
  }

  /** Unlike `begin`, it never returns to the lesson that is still in memory. */
  loadLesson(id: string, sharedMark?: string, linkedStep?: number): Promise<void> {
    const tutor = this.#tutor;
    const onShare = (share: number) => this.#showShare(lessonWords[this.#language].comingBack, share);
    const opening = this.#options.lessons.start(id, onShare, this.#showPreview, linkedStep).then((run) => {
      if (!run) return;
      this.#enterLesson(run);
      this.#compareMark(sharedMark);
    });
    const plan = planOfId(id);
    const loading = tutor.load(opening);
    const preview = linkedStep === undefined ? this.#options.lessons.previewOf(id) : undefined;
    if (preview) this.#showPreview(preview);
    else if (plan) this.#showPreview(previewOfIncident(plan), 0);
    return loading;
  }

  /** Opens a task of a graded exam. @param isWanted  whether the learner still looks at its result when it has loaded */
  async loadReview(request: ReviewRequest, isWanted: () => boolean): Promise<void> {
    // From now on, the provider no longer saves that lesson.
    this.#lastLesson = undefined;
    const run = await this.#options.lessons.review(request);
    if (!run || !isWanted()) return;
    this.#enter({ ...this.#withShell(run.cluster), run });
    this.#tutor.say(reviewWords[this.#language][request.isBegun ? 'asLeft' : 'asItStarts']);
  }

  #compareMark(sharedMark: string | undefined): void {
    if (sharedMark !== undefined && sharedMark !== this.#open?.run?.view(this.#language).catalogueMark)
      this.#tutor.say(onCallWords[this.#language].otherCatalogue);
  }

  readonly #showPreview: OnPreview = (preview, share) => {
    this.#tutor.send({ type: 'loading.previewed', preview });
    if (share !== undefined) this.#showShare(onCallWords[this.#language].preparing, share);
  };

  #showShare(describe: (percent: number) => string, share: number): void {
    this.#tutor.send({ type: 'loading.progressed', sticky: describe(Math.floor(100 * share)) });
  }

  async #loadSeries(id: string, isContinued: boolean): Promise<void> {
    const request = {
      isContinued,
      onPreview: this.#showPreview,
      language: this.#language,
      cluster: () => this.#parts.sandbox.cluster,
    };
    const opening = this.#options.lessons
      .practise(id, request)
      .then((next) => next && ('series' in next ? this.#enterPage(next) : this.#enterLesson(next)));
    await this.#tutor.load(opening, practiceWords[this.#language].preparing);
  }

  #enter(workspace: Workspace): void {
    const { page, run } = workspace;
    this.#interrupt();
    this.#setOpen(workspace);
    this.#parts.sandbox.wasOpenedLast = !page && !run;
    // An exercise cannot be presented.
    const screen = page ? 'textPage' : !run ? 'sandbox' : this.#parts.isPresented(run.id) ? 'talk' : 'lesson';
    this.#tutor.send({ type: 'workspace.opened', screen });
  }

  #setOpen(workspace: Workspace | undefined): void {
    controlsOf(this.#open?.run)?.setShown(false);
    this.#open = workspace;
    controlsOf(this.#open?.run)?.setShown(true);
  }

  #interrupt(): void {
    this.#parts.shell()?.interrupt();
    controlsOf(this.#open?.run)?.stopTry();
  }

  #withShell(cluster: ClusterProvider, shell = cluster.shell()): Workspace {
    return { cluster, shell: this.openShell(shell) };
  }

  #enterLesson(run: LessonRun): void {
    const workspace = { ...this.#withShell(run.cluster, controlsOf(run) && shellOfShownCluster(run)), run };
    // The lists lead to the learner's own lesson, not to the one that a link has opened.
    if (!this.#parts.isInChosenTalk() && !run.view(this.#language).mode.policy.isVisit) this.#lastLesson = workspace;
    this.#enter(workspace);
    const news = aboutArrival(run, this.#language);
    if (news !== '') this.#tutor.say(news);
  }

  #enterPage(page: TextPage): void {
    this.#lastLesson = undefined;
    this.#enter({ ...this.#withShell(page.cluster), page });
  }

  #enterSandbox(): void {
    const isNew = this.#sandbox === undefined;
    this.#sandbox ??= this.#withShell(this.#parts.sandbox.cluster);
    const { about, closeUps } = sandboxWords[this.#language];
    // The website has an invitation of its own.
    const markdown = this.#parts.sandbox.isWebsite ? closeUps : `${about} ${closeUps}`;
    if (isNew) this.#sandbox.shell.tell({ tone: 'info', markdown });
    this.#enter(this.#sandbox);
  }
}

/** As after `ssh`, the output stays on the screen when the lines go to another cluster. */
function shellOfShownCluster(run: LessonRun): TutorShell {
  const shell = () => run.cluster.shell();
  return {
    prompt: () => shell().prompt(),
    place: () => shell().place(),
    kubectlFailure: () => shell().kubectlFailure?.(),
    run: (...command) => shell().run(...command),
    complete: (...line) => shell().complete(...line),
  };
}
