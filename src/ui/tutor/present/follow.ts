/**
 * Keeps a follower's own lesson at the speaker's step. Leaving a step runs the speaker's commands that the follower has not typed, so that both
 * clusters are alike. Followers who turn pages themselves, or are still working on a repair, stay where they are until they ask to catch up.
 */

import { demonstrationOf, goalLimitUs, readingSeconds } from '../../../lessons/demonstration.ts';
import type { Lesson } from '../../../lessons/lesson.ts';
import { isSlowly } from '../../../lessons/texts/slowly.ts';
import { type Remote, until } from '../remote.ts';
import { textFor } from '../text/language.ts';
import type { LessonRun } from '../view.ts';
import type { FollowerReport, SpeakerPosition } from './room.ts';

export interface Follower {
  /** Resolves when the follower has arrived, or at once if they stay behind. */
  speakerAt(place: SpeakerPosition): Promise<void>;
  catchUp(): Promise<void>;
  isFollowing(): boolean;
  /** @returns undefined while the follower is at another step */
  report(): FollowerReport | undefined;
  /** @returns the speaker's picture, while the follower only watches the commands of this step */
  picture(): SpeakerPosition['picture'];
  /** @returns undefined unless the speaker is showing the answer to a question */
  verdict(): VoteVerdict | undefined;
}

export interface VoteVerdict {
  /** Markdown. */
  readonly answer: string;
  /** Undefined if the follower did not vote in time. */
  readonly isRight: boolean | undefined;
}

/** Simulated seconds per real second while catching up. */
const catchUpSpeed = 100;

export function createFollower(remote: Remote, lessonOf: (id: string) => Lesson | undefined): Follower {
  let speaker: SpeakerPosition | undefined;
  let moving: Promise<void> | undefined;
  /** Length of the shell's history when the follower came to the step. */
  let typedBefore = 0;
  /** The first step of each run whose commands have not been run yet. */
  const reached = new WeakMap<object, number>();
  /** The chosen option by `LESSON/STEP`, as the room has counted it. */
  const votes = new Map<string, string>();
  let shownOutput = '';

  const view = () => remote.run()?.view(remote.language());
  const isAt = (place: SpeakerPosition | undefined) =>
    view()?.id === place?.lesson && view()?.stepIndex === place?.step;
  const typedHere = () => remote.typed().slice(typedBefore);
  const isRepairing = () => view()?.kind === 'do' && view()?.isStepDone === false && typedHere().length > 0;

  const letPass = (run: LessonRun, us: number, isEnough = () => false) => {
    const { cluster } = run;
    const endUs = cluster.clock().atUs + us;
    return until(() => {
      const { atUs, isPaused } = cluster.clock();
      return atUs >= endUs || isPaused || remote.cluster() !== cluster || isEnough();
    });
  };
  const doStep = async (run: LessonRun, lesson: Lesson) => {
    const { stepIndex, isStepDone } = run.view(remote.language());
    const hasGoals = (lesson.steps[stepIndex]?.goals.length ?? 0) > 0;
    if (hasGoals && isStepDone) return;
    const lines = (demonstrationOf(lesson, remote.language())[stepIndex] ?? []).filter((line) => !isSlowly(line));
    const typed = typedHere();
    // The speaker's solution is help, like one that the learner asks for.
    if (hasGoals) run.peek();
    for (const line of hasGoals ? lines : lines.slice(lines.findLastIndex((each) => typed.includes(each)) + 1)) {
      if (remote.run() !== run) return;
      await remote.type(line);
      await letPass(run, readingSeconds * 1_000_000);
    }
    if (hasGoals) await letPass(run, goalLimitUs, () => run.view(remote.language()).isStepDone);
  };
  const leaveStep = async (run: LessonRun, lesson: Lesson, step: number) => {
    const { cluster } = run;
    if (step >= (reached.get(cluster) ?? 0)) {
      const { speed } = cluster.clock();
      cluster.setSpeed(catchUpSpeed);
      cluster.setPaused(false);
      await doStep(run, lesson);
      cluster.setSpeed(speed);
      reached.set(cluster, step + 1);
    }
    if (remote.run() === run && view()?.stepIndex === step) remote.turn('next');
  };
  /** The speaker may move on meanwhile, so the target is read again for each page. */
  const travel = async () => {
    while (speaker && !isAt(speaker)) {
      const lesson = lessonOf(speaker.lesson);
      const [run, here] = [remote.run(), view()];
      if (!lesson || speaker.step >= lesson.steps.length) return;
      if (!run || here?.id !== lesson.id) await remote.open(lesson.id);
      else if (here.stepIndex > speaker.step) remote.turn('back');
      else await leaveStep(run, lesson, here.stepIndex);
      typedBefore = remote.typed().length;
      if (view()?.id === here?.id && view()?.stepIndex === here?.stepIndex) return;
    }
  };
  const showOutput = () => {
    const output = (isAt(speaker) && speaker?.output) || [];
    if (output.join('\n') === shownOutput) return;
    shownOutput = output.join('\n');
    const markdown = `**${textFor(remote.language()).present.speakersOutput}**`;
    remote.replaceNote('speaker', output.length > 0 ? { tone: 'hint', markdown, output } : undefined);
  };
  const catchUp = () => {
    moving ??= travel().finally(() => {
      moving = undefined;
      showOutput();
    });
    return moving;
  };

  return {
    async speakerAt(place) {
      const comesAlong = speaker === undefined || (isAt(speaker) && !isRepairing());
      speaker = place;
      showOutput();
      await (comesAlong ? catchUp() : moving);
    },
    catchUp,
    isFollowing: () => moving !== undefined || isAt(speaker),
    picture: () => (isAt(speaker) && typedHere().length === 0 ? speaker?.picture : undefined),
    verdict() {
      const lesson = speaker && lessonOf(speaker.lesson);
      const step = lesson?.steps[speaker?.revealed ?? -1];
      if (!lesson || !step?.ask) return undefined;
      const vote = votes.get(`${lesson.id}/${speaker?.revealed}`);
      return {
        answer: lesson.texts[remote.language()].options[`${step.id}/${step.ask.answer}`] ?? '',
        isRight: vote === undefined ? undefined : vote === step.ask.answer,
      };
    },
    report() {
      const here = view();
      if (!here || !isAt(speaker) || moving) return undefined;
      const { question, goals, isStepDone } = here;
      if (question?.chosen && speaker?.revealed !== here.stepIndex)
        votes.set(`${here.id}/${here.stepIndex}`, question.chosen);
      return {
        lesson: here.id,
        step: here.stepIndex,
        guess: question?.options.find(({ id }) => id === question.chosen)?.place,
        isSolved: goals.length > 0 && isStepDone,
      };
    },
  };
}
