/** A project in progress. Its cluster is the learner's own and has no goals: a stage is done when a try has passed it. */
import type { Lesson } from '../format/lesson/lesson.ts';
import type { Stage } from '../format/lesson/project.ts';
import { Run } from '../run/run.ts';
import type { Prepared } from '../start/prepare.ts';

export class ProjectRun extends Run {
  readonly #passed: ReadonlySet<string>;
  /** Called when the learner reaches a stage for the first time. */
  onArrival: ((stage: Stage) => void) | undefined;

  /** @param passed  ids of the stages that were passed; the caller adds to it */
  constructor(lesson: Lesson, entered: Prepared, passed: ReadonlySet<string>) {
    super(lesson, entered);
    this.#passed = passed;
  }

  get stages(): readonly Stage[] {
    return this.lesson.project?.stages ?? [];
  }

  /** Undefined on a page of text. */
  get stage(): Stage | undefined {
    return this.stages.find((stage) => this.stepOf(stage) === this.state.stepIndex);
  }

  /** The stages up to this step, and at least the first. */
  get stagesSoFar(): readonly Stage[] {
    return this.stages.filter((stage, index) => index === 0 || this.stepOf(stage) <= this.state.stepIndex);
  }

  get firstOpenStage(): Stage | undefined {
    return this.stages.find(({ id }) => !this.#passed.has(id));
  }

  stepOf(stage: Stage): number {
    return this.lesson.steps.findIndex(({ id }) => id === stage.id);
  }

  override isStepDone(): boolean {
    return this.stage ? this.#passed.has(this.stage.id) : super.isStepDone();
  }

  override isSolved(): boolean {
    return this.firstOpenStage === undefined;
  }

  override isFinished(): boolean {
    return this.isSolved() && super.isFinished();
  }

  override next(): void {
    const { farthest } = this.state;
    super.next();
    if (this.stage && this.state.farthest > farthest) this.onArrival?.(this.stage);
  }

  override async observe(): Promise<boolean> {
    return false;
  }

  override async lookAhead(): Promise<void> {}

  /** They are about the learner's own files and programs, which a copy lacks. */
  protected override canTryCommands(): boolean {
    return false;
  }
}
