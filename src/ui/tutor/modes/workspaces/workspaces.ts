/** Opens and leaves the workspaces: a lesson, a page of text or the sandbox, each with its cluster and its shell. */
import type { ReviewRequest } from '../../../../lessons/exam/review.ts';
import { previewOfIncident } from '../../../../lessons/incidents/ahead/preview.ts';
import { planOfId } from '../../../../lessons/incidents/plan.ts';
import type { OnPreview } from '../../../../lessons/texts/preview.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { TutorShell } from '../../../cluster/tutor-shell.ts';
import { openPrompt } from '../../app/open-prompt.ts';
import type { Tutor } from '../../app/tutor.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import type { ShellPane } from '../../prompt/shell/shell-pane.ts';
import { chapterOfEnd } from '../course/chapter-end.ts';
import { returnToList } from '../course/list-state.ts';
import { lessonAfter } from '../course/next-lesson.ts';
import type { TextPage } from '../course/text-page.ts';
import { showRow } from '../home/lists/show-list.ts';
import { aboutArrival } from '../lesson/arrival.ts';
import type { LessonRun } from '../lesson/lesson-run.ts';
import { isSeries } from '../practice/ids.ts';

export interface Workspace {
  readonly cluster: ClusterProvider;
  readonly shell: ShellPane;
  readonly run?: LessonRun;
  readonly page?: TextPage;
}

export class Workspaces {
  readonly #tutor: Tutor;
  #open: Workspace | undefined;
  #sandbox: Workspace | undefined;
  /** The last lesson stays in memory until another lesson is opened. A talk from the list leaves it alone. */
  #lastLesson: Workspace | undefined;
  /** The lines of the last shell, which the next shell can recall. */
  #typedLines: readonly string[] = [];
  /** A tutor with only one lesson cannot leave it, and must not try to replace it again and again. */
  #refused: LessonRun | undefined;

  constructor(tutor: Tutor) {
    this.#tutor = tutor;
  }

  /** Undefined on the first screen and in the lists. */
  get open(): Workspace | undefined {
    return this.#open;
  }

  /** Creates a prompt for a shell, at which the tutor's words work. */
  openShell(shell: TutorShell): ShellPane {
    return openPrompt(this.#tutor, shell, this.#tutor.shell?.terminal.editor.history ?? this.#typedLines);
  }

  /**
   * Opens a lesson, an incident or a series of exercises; without an id, the sandbox.
   * @param sharedMark  of the catalogue of the person who has shared this incident
   */
  begin(id: string | undefined, sharedMark?: string): void {
    const tutor = this.#tutor;
    const { allLessons, isLoading, text } = tutor.model();
    const last = tutor.chosenTalk ? undefined : this.#lastLesson;
    const chapter = chapterOfEnd(id ?? '');
    if (isLoading) return;
    if (tutor.options.isOnlyLesson && this.#open) tutor.say(text.lesson.onlyLesson);
    else if (id === undefined) {
      const isFirstVisit = !this.#sandbox && !tutor.options.isSandbox;
      this.#enterSandbox();
      if (isFirstVisit && tutor.sandbox.hasLastCluster) tutor.say(text.sandbox.lastKept);
    } else if (last?.run?.id === id && !last.run.isFinished && !last.run.isContinuedElsewhere?.()) {
      this.#enter(last);
      this.#compareMark(sharedMark);
    } else if (chapter && this.#open) this.#enterPage(tutor.lessonList.endOf(chapter, id, this.#open.cluster));
    else if (isSeries(id) && !allLessons.some((lesson) => lesson.id === id))
      void this.#loadSeries(id, (this.#open?.run?.id ?? this.#open?.page?.series) === id);
    else void this.loadLesson(id, sharedMark);
  }

  /** Replaces an incident or an exercise that has failed its late proof, but not in the middle of a command. */
  replaceIfRefused(): void {
    const tutor = this.#tutor;
    const { run, shell } = this.#open ?? {};
    if (run === this.#refused || !run?.isRefused?.()) return;
    const { isLoading, overlay, screen } = tutor.model();
    if (isLoading || overlay || screen !== 'lesson' || shell?.terminal.isBusy || shell?.terminal.editor.line) return;
    this.#refused = run;
    this.#lastLesson = undefined;
    // There may be nothing to replace it with.
    if (!tutor.options.isOnlyLesson) this.leave();
    void (isSeries(run.id) ? this.#loadSeries(run.id, false) : this.loadLesson(run.id)).then(() => {
      if (tutor.run && tutor.run !== run) tutor.say(tutor.text().incident.redrawn);
    });
  }

  /** Opens the sandbox with this world. @param isOld  true for a saved world, which starts paused */
  openSandbox(world: World, isOld: boolean, lost: readonly string[] = []): void {
    this.#tutor.sandbox.replaceCluster(world, isOld, lost);
    this.#sandbox = undefined;
    this.#enterSandbox();
  }

  /** Opens the sandbox with the website of the first screen, unless the sandbox has a cluster to go back to. */
  beginWithWebsite(): void {
    const tutor = this.#tutor;
    const { isOnlyLesson, isSandbox, openWebsite } = tutor.options;
    const hasCluster = this.#sandbox || isSandbox || tutor.sandbox.hasUnsavedChanges;
    if (hasCluster || isOnlyLesson || !openWebsite || tutor.model().isLoading) {
      tutor.begin(undefined);
      return;
    }
    const opening = this.openWebsite().then(() => {
      if (tutor.sandbox.hasLastCluster) tutor.say(tutor.text().sandbox.lastKept);
    });
    void tutor.load(opening, tutor.text().website.preparing);
  }

  /** Replaces the sandbox's cluster with a new copy of the first screen's, and opens the sandbox. */
  async openWebsite(): Promise<void> {
    const tutor = this.#tutor;
    await tutor.sandbox.replaceByWebsite();
    this.#sandbox = undefined;
    this.#enterSandbox();
    tutor.say(tutor.text().sandbox.invitation);
  }

  restart(): void {
    const tutor = this.#tutor;
    const { page, run } = this.#open ?? {};
    if (tutor.model().isLoading) return;
    if (page) {
      this.#enterPage(page);
      tutor.say(tutor.text().lesson.restarted);
    }
    if (!run) return;
    this.#interrupt();
    const isForSolution = tutor.state.lesson?.offersRestart;
    void tutor.load(
      run.restart().then(() => {
        if (tutor.run !== run) return;
        this.#enterLesson(run);
        const { policy, text } = tutor.model();
        const { restarted } = text[run.project ? 'project' : 'lesson'];
        tutor.say(policy.isAfterExam ? text.review.asItStarts : restarted);
        if (isForSolution) tutor.give('solution');
      }),
    );
  }

  /** Gives the learner the cluster that the open step expects. */
  takeExpectedCluster(): void {
    const tutor = this.#tutor;
    if (!tutor.model().isLoading) this.#exchangeCluster((run) => run.takeExpectedCluster?.(), 'taken');
  }

  /** @returns false if the learner has not left a cluster of their own in this lesson */
  returnToOwnCluster(): boolean {
    return this.#tutor.model().isLoading || this.#exchangeCluster((run) => run.returnToOwnCluster?.(), 'returned');
  }

  /** Goes back to a list, or from a review to the exam's result. After a lesson, it selects that lesson, or the one after it if it is finished. */
  leave(): void {
    const tutor = this.#tutor;
    const { lessonList, options, state } = tutor;
    const { arrangement, language, lesson } = state;
    if (options.isOnlyLesson) {
      tutor.say(tutor.text().lesson.onlyLesson);
      return;
    }
    this.#interrupt();
    options.lessons.keep();
    const finished = lesson?.isFinished ? lesson.id : this.#open?.page?.series;
    this.#typedLines = this.#open?.shell.terminal.editor.history ?? this.#typedLines;
    this.#setOpen(undefined);
    if (tutor.chosenTalk) {
      this.#endChosenTalk();
      return;
    }
    if (lesson?.mode.policy.isAfterExam) {
      tutor.send({ type: 'screen.opened', screen: 'examResult' });
      return;
    }
    lessonList.invalidate();
    const lessons = lessonList.all(language);
    const left = lessons.find(({ id }) => id === lesson?.id);
    const staysInList = arrangement === 'present' || (arrangement === 'practice' && !left);
    const selected = (finished && lessonAfter(lessons, finished, arrangement, tutor.text())) || left;
    tutor.send({ type: 'filter.changed', target: 'lessons', query: '' });
    if (staysInList || !selected) returnToList(tutor);
    else showRow(tutor, [arrangement, 'course', 'pack'], (row) => row.lesson?.id === selected.id);
  }

  /** Unlike `begin`, it never returns to the lesson that is still in memory. */
  loadLesson(id: string, sharedMark?: string, linkedStep?: number): Promise<void> {
    const tutor = this.#tutor;
    const onShare = (share: number) =>
      tutor.send({ type: 'loading.progressed', sticky: tutor.text().lesson.comingBack(Math.floor(100 * share)) });
    const opening = tutor.options.lessons.start(id, onShare, this.#showPreview, linkedStep).then((run) => {
      if (!run) return;
      this.#enterLesson(run);
      this.#compareMark(sharedMark);
    });
    const plan = planOfId(id);
    const loading = tutor.load(opening);
    const preview = linkedStep === undefined ? tutor.options.lessons.previewOf?.(id) : undefined;
    if (preview) this.#showPreview(preview);
    else if (plan) this.#showPreview(previewOfIncident(plan), 0);
    return loading;
  }

  /** Opens the task whose page of the exam's result is shown. */
  async loadReview(request: ReviewRequest): Promise<void> {
    const tutor = this.#tutor;
    const { page } = tutor.state.exam;
    // From now on, the provider no longer saves that lesson.
    this.#lastLesson = undefined;
    const run = await tutor.options.lessons.review?.(request);
    if (!run || tutor.model().screen !== 'examResult' || tutor.state.exam.page !== page) return;
    this.#enter({ ...this.#withShell(run.cluster), run });
    tutor.say(tutor.text().review[request.isBegun ? 'asLeft' : 'asItStarts']);
  }

  #exchangeCluster(exchange: (run: LessonRun) => Promise<void> | undefined, news: 'returned' | 'taken'): boolean {
    const tutor = this.#tutor;
    const { run } = tutor;
    const exchanging = run && exchange(run);
    if (!exchanging) return false;
    this.#interrupt();
    const entering = exchanging.then(() => {
      if (tutor.run !== run) return;
      this.#enterLesson(run);
      tutor.say(tutor.text().learning.difference[news]);
    });
    void tutor.load(entering);
    return true;
  }

  /** The list is still as the speaker has left it. */
  #endChosenTalk(): void {
    const tutor = this.#tutor;
    returnToList(tutor);
    tutor.talk?.getSnapshot().context.presenter.close();
    tutor.chosenTalk = undefined;
    tutor.send({ type: 'talk.ended' });
  }

  #compareMark(sharedMark: string | undefined): void {
    const tutor = this.#tutor;
    if (sharedMark !== undefined && sharedMark !== tutor.run?.view(tutor.state.language).catalogueMark)
      tutor.say(tutor.text().incident.otherCatalogue);
  }

  readonly #showPreview: OnPreview = (preview, share) => {
    const tutor = this.#tutor;
    tutor.send({ type: 'loading.previewed', preview });
    if (share !== undefined)
      tutor.send({ type: 'loading.progressed', sticky: tutor.text().incident.preparing(Math.floor(100 * share)) });
  };

  async #loadSeries(id: string, isContinued: boolean): Promise<void> {
    const tutor = this.#tutor;
    const request = {
      isContinued,
      onPreview: this.#showPreview,
      language: tutor.state.language,
      cluster: () => tutor.sandbox.cluster,
    };
    const opening = tutor.options.lessons
      .practise?.(id, request)
      .then((next) => next && ('series' in next ? this.#enterPage(next) : this.#enterLesson(next)));
    if (opening) await tutor.load(opening, tutor.text().practice.preparing);
  }

  #enter(workspace: Workspace): void {
    const tutor = this.#tutor;
    const { page, run } = workspace;
    this.#interrupt();
    this.#setOpen(workspace);
    // An exercise cannot be presented.
    const screen = page ? 'textPage' : !run ? 'sandbox' : tutor.options.talk?.lessonOf(run.id) ? 'talk' : 'lesson';
    tutor.send({ type: 'workspace.opened', screen });
  }

  #setOpen(workspace: Workspace | undefined): void {
    this.#tutor.project?.setShown(false);
    this.#open = workspace;
    this.#tutor.project?.setShown(true);
  }

  #interrupt(): void {
    this.#tutor.shell?.interrupt();
    this.#tutor.project?.stopTry();
  }

  #withShell(cluster: ClusterProvider, shell = cluster.shell()): Workspace {
    return { cluster, shell: this.openShell(shell) };
  }

  #enterLesson(run: LessonRun): void {
    const tutor = this.#tutor;
    const workspace = { ...this.#withShell(run.cluster, run.project && shellOfShownCluster(run)), run };
    // The lists lead to the learner's own lesson, not to the one that a link has opened.
    if (!tutor.chosenTalk && !run.view(tutor.state.language).mode.policy.isVisit) this.#lastLesson = workspace;
    this.#enter(workspace);
    const news = aboutArrival(run, tutor.state.language);
    if (news !== '') tutor.say(news);
  }

  #enterPage(page: TextPage): void {
    this.#lastLesson = undefined;
    this.#enter({ ...this.#withShell(page.cluster), page });
  }

  #enterSandbox(): void {
    const tutor = this.#tutor;
    const isNew = this.#sandbox === undefined;
    this.#sandbox ??= this.#withShell(tutor.sandbox.cluster);
    this.#enter(this.#sandbox);
    const aside = isNew ? tutor.sandbox.claimFile() : undefined;
    const { save } = tutor.text();
    if (aside) tutor.say(`${save.lastCluster} ${save.keptAside(aside)}`);
  }
}

/** As after `ssh`, the output stays on the screen when the lines go to another cluster. */
function shellOfShownCluster(run: LessonRun): TutorShell {
  const shell = () => run.cluster.shell();
  return {
    prompt: () => shell().prompt(),
    isNested: () => shell().isNested?.() === true,
    kubectlFailure: () => shell().kubectlFailure?.(),
    run: (...command) => shell().run(...command),
    complete: (...line) => shell().complete(...line),
  };
}
