/**
 * Keeps a follower's own lesson at the speaker's step. Leaving a step runs the speaker's commands that the follower has not typed, so that both
 * clusters are alike. Followers who turn pages themselves, or are still working on a repair, stay where they are until they ask to catch up.
 */

import { demonstrationOf, goalLimitUs, readingSeconds } from '../../../lessons/demonstration.ts';
import type { Lesson } from '../../../lessons/lesson.ts';
import { isSlowly } from '../../../lessons/texts/slowly.ts';
import { type Remote, until } from '../medium/remote.ts';
import { textFor } from '../text/language.ts';
import type { LessonRun, LessonView } from '../view.ts';
import type { FollowerReport, SpeakerBeat, SpeakerPosition } from './room.ts';
import type { Scenery } from './scenery.ts';
import { slideOf } from './slide.ts';
import type { StageOption } from './stage-view.ts';

/** The speaker's beat in the follower's language. Its texts are Markdown. */
export interface WatchedBeat extends Pick<SpeakerBeat, 'isPaused' | 'layout'> {
  readonly headline: string;
  readonly text: string;
  readonly options: readonly StageOption[];
  /** The option that the follower has chosen. */
  readonly vote: string | undefined;
  readonly scenery: Scenery;
  readonly output: readonly string[];
}

export interface VoteResult {
  /** Markdown. */
  readonly answer: string;
  /** Undefined if the follower did not vote in time. */
  readonly isRight: boolean | undefined;
}

/** Simulated seconds per real second while catching up. */
const catchUpSpeed = 100;

export class Follower {
  readonly #remote: Remote;
  readonly #lessonOf: (id: string) => Lesson | undefined;
  #isWatching: boolean;
  #speaker: SpeakerPosition | undefined;
  /** Set while the follower's lesson catches up. */
  #moving: Promise<void> | undefined;
  /** Length of the shell's history when the follower came to the step. */
  #typedBefore = 0;
  /** For each cluster, the first step whose commands have not been run yet. */
  readonly #reached = new WeakMap<object, number>();
  /** The chosen option by `LESSON/STEP`, as the room has counted it. */
  readonly #votes = new Map<string, string>();
  #shownOutput = '';

  constructor(remote: Remote, lessonOf: (id: string) => Lesson | undefined, isWatching: boolean) {
    this.#remote = remote;
    this.#lessonOf = lessonOf;
    this.#isWatching = isWatching;
  }

  /** Resolves when the follower has arrived, or at once if they stay behind. */
  async speakerAt(place: SpeakerPosition): Promise<void> {
    const comesAlong = this.#speaker === undefined || this.#isWatching || (this.#isAtSpeaker && !this.#isRepairing);
    this.#speaker = place;
    this.#showOutput();
    this.#remote.redraw();
    await (comesAlong ? this.catchUp() : this.#moving);
  }

  catchUp(): Promise<void> {
    this.#moving ??= this.#travel().finally(() => {
      this.#moving = undefined;
      this.#showOutput();
    });
    return this.#moving;
  }

  isFollowing(): boolean {
    return this.#moving !== undefined || this.#isAtSpeaker;
  }

  /** @returns the speaker's scenery, while the follower only watches the commands of this step */
  scenery(): Scenery | undefined {
    return this.#isAtSpeaker && this.#typedHere.length === 0 ? this.#speaker?.scenery : undefined;
  }

  /** @returns undefined unless the speaker is showing the answer to a question */
  voteResult(): VoteResult | undefined {
    const speaker = this.#speaker;
    const lesson = speaker && this.#lessonOf(speaker.lesson);
    const step = lesson?.steps[speaker?.revealed ?? -1];
    if (!lesson || !step?.ask) return undefined;
    const vote = this.#votes.get(`${lesson.id}/${speaker?.revealed}`);
    return {
      answer: lesson.texts[this.#remote.language()].options[`${step.id}/${step.ask.answer}`] ?? '',
      isRight: vote === undefined ? undefined : vote === step.ask.answer,
    };
  }

  /** @returns undefined while the follower looks at their own cluster, and after the talk */
  watched(): WatchedBeat | undefined {
    const speaker = this.#speaker;
    const lesson = speaker && this.#lessonOf(speaker.lesson);
    if (!this.#isWatching || !lesson || !speaker.beat || speaker.isOver) return undefined;
    // An incident that follows the talk is the follower's own.
    if (this.#view && this.#view.id !== lesson.id && !this.#moving) return undefined;
    const { isBefore, isPaused, layout, options, page } = speaker.beat;
    const index = speaker.revealed ?? speaker.step;
    const asked = lesson.steps[index];
    const step = layout === 'answer' ? asked : lesson.steps[speaker.step];
    if (!step || !asked) return undefined;
    const texts = lesson.texts[this.#remote.language()];
    const before = isBefore ? texts.before?.[step.id] : undefined;
    const { headline, pages } = slideOf(before ?? texts.steps[step.id] ?? '', step.ask !== undefined);
    const hasOutput = layout === 'command' || layout === 'improvise';
    return {
      layout,
      isPaused,
      headline,
      text: hasOutput || layout === 'answer' ? '' : (pages[Math.min(page, pages.length - 1)]?.text ?? ''),
      options: options.map((option) => ({ ...option, text: texts.options[`${asked.id}/${option.id}`] ?? '' })),
      vote: this.#votes.get(`${lesson.id}/${index}`),
      scenery: speaker.scenery ?? {},
      output: hasOutput ? (speaker.output ?? []) : [],
    };
  }

  /** Chooses between the speaker's beat and the follower's own cluster. */
  watch(isWatching: boolean): void {
    this.#isWatching = isWatching;
    if (isWatching) void this.catchUp();
  }

  /** Counts at once, also while the follower's own cluster is still catching up. */
  vote(option: string): void {
    const speaker = this.#speaker;
    if (speaker?.beat?.layout === 'vote') this.#votes.set(`${speaker.lesson}/${speaker.step}`, option);
  }

  /** @returns undefined while the follower is at another step */
  report(): FollowerReport | undefined {
    const here = this.#isAtSpeaker && !this.#moving ? this.#view : undefined;
    if (!this.#speaker || (!here && !this.#isWatching)) return undefined;
    const { lesson, revealed, step } = this.#speaker;
    const key = `${lesson}/${step}`;
    const chosen = here?.question?.chosen;
    if (chosen && !this.#isWatching && revealed !== step) this.#votes.set(key, chosen);
    const guess = this.#lessonOf(lesson)?.steps[step]?.ask?.options.indexOf(this.#votes.get(key) ?? '') ?? -1;
    const isSolved = here !== undefined && here.goals.length > 0 && here.isStepDone;
    return { lesson, step, guess: guess < 0 ? undefined : guess, isSolved };
  }

  get #view(): LessonView | undefined {
    return this.#remote.run()?.view(this.#remote.language());
  }

  get #isAtSpeaker(): boolean {
    const view = this.#view;
    return view?.id === this.#speaker?.lesson && view?.stepIndex === this.#speaker?.step;
  }

  get #typedHere(): readonly string[] {
    return this.#remote.typed().slice(this.#typedBefore);
  }

  get #isRepairing(): boolean {
    const view = this.#view;
    return view?.kind === 'do' && !view.isStepDone && this.#typedHere.length > 0;
  }

  /** The speaker may move on meanwhile, so the target is read again for each step. */
  async #travel(): Promise<void> {
    const remote = this.#remote;
    while (this.#speaker && !this.#isAtSpeaker) {
      const lesson = this.#lessonOf(this.#speaker.lesson);
      const [run, here] = [remote.run(), this.#view];
      if (!lesson || this.#speaker.step >= lesson.steps.length) return;
      if (!run || here?.id !== lesson.id) await remote.open(lesson.id);
      else if (here.stepIndex > this.#speaker.step) remote.turn('back');
      else await this.#leaveStep(run, lesson, here.stepIndex);
      this.#typedBefore = remote.typed().length;
      if (this.#view?.id === here?.id && this.#view?.stepIndex === here?.stepIndex) return;
    }
  }

  async #leaveStep(run: LessonRun, lesson: Lesson, step: number): Promise<void> {
    const { cluster } = run;
    if (step >= (this.#reached.get(cluster) ?? 0)) {
      const { speed } = cluster.clock();
      cluster.setSpeed(catchUpSpeed);
      cluster.setPaused(false);
      await this.#runCommands(run, lesson);
      cluster.setSpeed(speed);
      this.#reached.set(cluster, step + 1);
    }
    if (this.#remote.run() === run && this.#view?.stepIndex === step) this.#remote.turn('next');
  }

  /** Runs the speaker's commands of this step that the follower has not typed. */
  async #runCommands(run: LessonRun, lesson: Lesson): Promise<void> {
    const remote = this.#remote;
    const { stepIndex, isStepDone } = run.view(remote.language());
    const hasGoals = (lesson.steps[stepIndex]?.goals.length ?? 0) > 0;
    if (hasGoals && isStepDone) return;
    const lines = (demonstrationOf(lesson, remote.language())[stepIndex] ?? []).filter((line) => !isSlowly(line));
    const typed = this.#typedHere;
    // The speaker's solution counts as help, like a solution that the learner asks for.
    if (hasGoals) run.peek();
    for (const line of hasGoals ? lines : lines.slice(lines.findLastIndex((each) => typed.includes(each)) + 1)) {
      if (remote.run() !== run) return;
      await remote.type(line);
      await this.#letPass(run, readingSeconds * 1_000_000);
    }
    if (hasGoals) await this.#letPass(run, goalLimitUs, () => run.view(remote.language()).isStepDone);
  }

  #letPass({ cluster }: LessonRun, us: number, isEnough = () => false): Promise<void> {
    const endUs = cluster.clock().atUs + us;
    return until(() => {
      const { atUs, isPaused } = cluster.clock();
      return atUs >= endUs || isPaused || this.#remote.cluster() !== cluster || isEnough();
    });
  }

  #showOutput(): void {
    const speaker = this.#speaker;
    const output = (this.#isAtSpeaker && speaker?.beat?.layout !== 'vote' && speaker?.output) || [];
    if (output.join('\n') === this.#shownOutput) return;
    this.#shownOutput = output.join('\n');
    const markdown = `**${textFor(this.#remote.language()).present.speakersOutput}**`;
    this.#remote.replaceNote('speaker', output.length > 0 ? { tone: 'hint', markdown, output } : undefined);
  }
}
