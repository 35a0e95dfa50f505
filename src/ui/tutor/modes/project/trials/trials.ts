/** The tries of an open project, and the cluster of the last one: in the picture, and opened by `look`. */

import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import type { ProgramCopy, StageResult, TryNews } from '../../../../../lessons/format/lesson/project.ts';
import { PROVED_SEEDS } from '../../../../../lessons/format/lesson/seeds.ts';
import { areSameFiles, textsOf } from '../../../../../lessons/projects/files.ts';
import { takesCommand } from '../../../../../lessons/projects/outside-command.ts';
import type { ProjectRun } from '../../../../../lessons/projects/project-run.ts';
import type { WaitNews } from '../../../../../lessons/projects/start-wait.ts';
import { tryStages } from '../../../../../lessons/projects/try-stages.ts';
import type { RequestLog } from '../../../../../shell/laptop/background/request-log.ts';
import type { ScriptLog, ScriptLogEntry } from '../../../../../shell/laptop/background/script-log.ts';
import type { ShellOptions } from '../../../../../shell/laptop/prompt/shell.ts';
import type { World } from '../../../../../sim/cluster/world.ts';
import type { ProgramView } from '../../../../cluster/parts-view.ts';
import { literal } from '../../../../words/markdown.ts';
import type { Attach } from '../../../live-cluster/provider.ts';
import type { FilesOptions, LearnerFiles } from '../files/learner-files.ts';
import { remark, stageName, type Telling } from '../notes.ts';
import { programViews } from '../programs/program-views.ts';
import type { TrialView, TryViewer } from '../project-view.ts';
import { openTrialCluster, type TrialCluster } from './trial-cluster.ts';
import { TrialPace } from './trial-pace.ts';
import { drawingsOfTrial, focusOfTrial } from './trial-picture.ts';
import type { Try } from './try.ts';

export interface TrialsOptions extends FilesOptions {
  readonly shellOptions: ShellOptions;
  /** Absent in a browser. */
  readonly attach?: Attach | undefined;
}

interface DrawnTrial extends Pick<TrialView, 'drawings' | 'requests'> {
  readonly id: string;
  /** The step at which the learner has typed `try`. */
  readonly stepIndex: number;
}

const redrawEveryMs = 100;

export class Trials {
  last: Try | undefined;
  /** Set during `look`. */
  opened: (TrialCluster & { readonly result: StageResult }) | undefined;
  /** From a try until the learner turns to their own cluster, also in a medium without a picture. */
  isInFront = false;
  /** Of the trial that has begun last. */
  #newestLog: ScriptLog | undefined;
  #drawn: DrawnTrial | undefined;
  /** Counts the tries with other files than the try before. It chooses the seed, so that the same files get the same verdict. */
  #versions = 0;
  readonly #files: LearnerFiles;
  readonly #options: TrialsOptions;
  readonly #tell: (...notes: readonly Telling[]) => void;

  constructor(files: LearnerFiles, options: TrialsOptions, tell: (...notes: readonly Telling[]) => void) {
    this.#files = files;
    this.#options = options;
    this.#tell = tell;
  }

  get isRunning(): boolean {
    return this.last?.progress !== undefined;
  }

  /** The output of the trial that runs or was stopped, or else of the one that `look` opens. */
  get log(): readonly ScriptLogEntry[] | undefined {
    return (this.isRunning ? undefined : this.last?.shown?.log) ?? this.#newestLog?.entries;
  }

  /** @returns the trial that the picture shows at this step */
  drawnAt(stepIndex: number): DrawnTrial | undefined {
    return !this.opened && this.#drawn?.stepIndex === stepIndex ? this.#drawn : undefined;
  }

  /** A trial stays in the picture after its end, until the learner turns to another cluster. */
  leavePicture(): void {
    if (this.isRunning) return;
    this.isInFront = false;
    if (!this.#drawn) return;
    this.#drawn = undefined;
    this.#tell();
  }

  /** The caller ends the try. */
  async play(now: Try, run: ProjectRun, { onNews, picture }: TryViewer): Promise<void> {
    const { command, files: platformFiles } = this.#options;
    const [{ lesson }, { stepIndex }, { order: stages, signal }] = [run, run.state, now];
    let sent: RequestLog | undefined;
    const draw = (id: string, world: World, copies: () => readonly ProgramCopy[], result?: StageResult) => {
      const programs = () => this.#programsOf(lesson, id, copies());
      const drawings = drawingsOfTrial(world, lesson, programs, result?.ok ? 'passed' : result?.failure);
      const hasPrograms = (now.stages.at(-1)?.programs ?? lesson.project?.programs ?? []).length > 0;
      const requests = hasPrograms && result?.ok !== false ? () => sent?.entries ?? [] : undefined;
      this.#drawn = picture && { id, stepIndex, drawings, requests };
    };
    const follow = (news: TryNews) => {
      if (news.kind === 'cluster') this.#newestLog = news.programs.log;
      if (news.kind === 'cluster' && news.id === stages[0] && picture) {
        const { gateway, id, programs } = news;
        sent = programs.requests;
        draw(id, gateway.world, () => programs.copies);
        // A command runs in real time already.
        const isRealTime = command && lesson.project && takesCommand(lesson.project, now.stages.at(-1));
        if (!isRealTime) gateway.pace = new TrialPace(gateway.world, () => programs.copies, picture.speed);
      } else if (news.kind === 'result') {
        const { copies = [], id, ok, world } = news.result;
        if (!ok) run.endHintPause();
        if (world && now.shown?.id === id) draw(id, world, () => copies, news.result);
      }
    };
    this.#begin(now);
    onNews();
    const seed = lesson.world.seed + (this.#versions % PROVED_SEEDS);
    const onWait = (news: WaitNews) => {
      if (signal.aborted) return;
      this.#tell(...now.takeWait(news));
      onNews();
    };
    const options = { stages, seed, signal, command, onWait, platformFiles, present: this.#files.visiblePaths };
    const redrawing = picture && setInterval(() => now.hasVerdict || picture.redraw(), redrawEveryMs);
    try {
      for await (const news of tryStages(lesson, textsOf(now.files), options)) {
        if (signal.aborted) break;
        this.#tell(...now.take(news));
        follow(news);
        onNews();
        // With a command, each further failure would take up to a minute.
        if (now.failure && (now.isBrief || command)) break;
      }
    } finally {
      clearInterval(redrawing);
    }
  }

  /** @returns whether a try was running */
  stop(): boolean {
    if (!this.isRunning) return false;
    this.last?.end();
    // `output` still shows what the stopped trial has printed.
    if (!this.last?.hasVerdict) this.#drawn = undefined;
    this.#tell(remark((words) => words.stopped));
    return true;
  }

  look(lesson: Lesson): void {
    const { shown, files = new Map(), stages = [] } = this.last ?? {};
    if (!shown?.world) {
      const withoutVerdict = this.isRunning ? 'isTrying' : 'nothingToLookAt';
      this.#tell(remark((words) => words[shown ? 'noTrialCluster' : withoutVerdict]));
      return;
    }
    const { copies = [], id, ok, world } = shown;
    const focus = focusOfTrial(lesson, this.#programsOf(lesson, id, copies));
    const cluster = openTrialCluster(world, {
      attach: this.#options.attach,
      files,
      focus: focus && (() => focus),
      onSaved: () => this.#tell(remark((words) => words.keptInLook)),
      shellOptions: this.#options.shellOptions,
      store: this.#files.store,
    });
    this.opened = { ...cluster, result: shown };
    this.#tell(remark((words, language) => words.lookBegins(literal(stageName(stages, id, language)), ok)));
  }

  /** Returns to the learner's own cluster. */
  close(): void {
    this.opened = undefined;
    this.leavePicture();
  }

  #begin(now: Try): void {
    const before = this.last;
    if (before && !areSameFiles(textsOf(before.files), textsOf(now.files))) this.#versions++;
    else if (before?.failure && !this.#options.command) this.#tell(remark((words) => words.sameFiles));
    this.close();
    this.last = now;
    this.isInFront = true;
    this.#tell();
  }

  #programsOf({ project }: Lesson, stageId: string, copies: readonly ProgramCopy[]): ProgramView[] {
    const ofStage = project?.stages.find(({ id }) => id === stageId)?.programs;
    // A stage may start only some of the project's programs. The components of the others are out all the same.
    const others = project?.programs.filter(({ replaces }) => !ofStage || replaces) ?? [];
    const programs = [...(ofStage ?? []), ...others];
    return programViews(programs, copies, 'unstarted', this.#options.command?.line);
  }
}
