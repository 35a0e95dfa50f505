/** Puts a beat into the tutor's state, from which `stageViewOf` makes the screen, and turns the pages of its text and its output. */

import type { StageState } from '../state.ts';
import { isLastPage } from '../step.ts';
import type { Tutor } from '../tutor.ts';
import { partOf, partTitles, type Script } from './beats.ts';
import { pagesOfStep } from './stage-view.ts';
import { createBallots, type VoteCounts } from './votes.ts';

export interface Projector {
  show(beat: number, isAtEnd: boolean, firstLine: number): void;
  /** Call when the language has changed. */
  translate(): void;
  /** Both return false if there is no page in that direction. */
  pageOn(): boolean;
  pageBack(): boolean;
  /** Shows an output that is longer than its pane from its beginning. */
  scrollToStart(): void;
  /** @param index  of the option as shown, from 0 */
  vote(index: number): void;
  voteCounts(): VoteCounts;
  /** @returns the number of characters on the page; undefined if the beat is not one to read */
  lengthToRead(): number | undefined;
}

export function createProjector(tutor: Tutor, script: Script, savedVotes?: VoteCounts): Projector {
  const { beats, lesson } = script;
  const ballots = createBallots(lesson, savedVotes);
  let shown = 0;
  const stage = (change: Partial<StageState>) => tutor.send({ type: 'stage.change', stage: change });
  const pages = () => pagesOfStep(tutor.model());
  const page = () => Math.min(tutor.state.stage.page ?? 0, pages().length - 1);
  const isText = () => beats[shown]?.kind === 'text';
  const overflow = () => tutor.view.overflow?.(tutor.model());

  /** On a small screen, the view divides a page further. */
  const turnPage = (to: number, isAtEnd: boolean) => {
    stage({ page: to, pane: beats[shown]?.kind === 'command' ? 'shell' : 'lesson' });
    tutor.refresh();
    tutor.send({ type: 'page.turn', page: isAtEnd ? Number.POSITIVE_INFINITY : 0 });
  };
  const turnWithin = (by: number) => tutor.send({ type: 'page.turn', page: tutor.state.reading.page + by });

  const translate = () => {
    const [now, { language }] = [beats[shown], tutor.state];
    stage({
      parts: { titles: partTitles(script, language), current: partOf(script, shown) },
      reveal: now?.kind === 'answer' ? ballots.reveal(now.question, language) : undefined,
    });
  };
  const turnTo = (step: number) => {
    const { run } = tutor;
    let index = run?.view(tutor.state.language).stepIndex ?? step;
    for (; index < step; index++) run?.next();
    for (; index > step; index--) run?.back();
  };
  /** After the pages of a debrief come those that a learner opens with `more`. */
  const showMore = (isShown: boolean) => {
    tutor.run?.showMore(isShown);
    tutor.refresh();
    turnPage(isShown ? 0 : pages().length - 1, !isShown);
  };
  let isOpened = false;

  return {
    show(beat, isAtEnd, firstLine) {
      const now = beats[beat];
      if (!now) return;
      const { lesson: left, stage: cast } = tutor.state;
      if (isOpened && left?.question && cast.answer === undefined) ballots.keep(left.stepIndex, left.question, cast);
      isOpened = true;
      shown = beat;
      turnTo(now.step);
      const isAnswered = beats.slice(0, beat + 1).some((each) => each.kind === 'answer' && each.question === now.step);
      const answer = isAnswered ? lesson.steps[now.step]?.ask?.answer : undefined;
      if (answer !== undefined) tutor.run?.answer(answer);
      tutor.send({ type: 'talk.resume' });
      tutor.send({ type: 'zoom.changed', isZoomed: false });
      // The pages of the new step must be known before one is turned to.
      tutor.refresh();
      stage({
        ...{ answer, firstLine, cover: undefined, guesses: undefined, markedPart: undefined },
        progress: beat / Math.max(1, beats.length - 1),
        votes: ballots.handsAt(now.step),
      });
      translate();
      if (now.kind === 'text' && !isAtEnd) turnPage(0, false);
      else turnPage(pages().length - 1, true);
    },
    translate,
    pageOn() {
      const below = tutor.shell?.terminal.scrollback.offset ?? 0;
      if (below > 0 && tutor.state.stage.pane === 'shell')
        tutor.shell?.scrollTo(Math.max(0, below - Math.max(1, overflow()?.height ?? below)), 0);
      else if (!isText()) return false;
      else if (!isLastPage(tutor.state)) turnWithin(1);
      else if (page() < pages().length - 1) turnPage(page() + 1, false);
      else if (tutor.state.lesson?.hasMore) showMore(true);
      else return false;
      return true;
    },
    pageBack() {
      if (!isText()) return false;
      if (tutor.state.reading.page > 0) turnWithin(-1);
      else if (page() > 0) turnPage(page() - 1, true);
      else if (tutor.state.lesson?.showsMore) showMore(false);
      else return false;
      return true;
    },
    scrollToStart: () => tutor.shell?.scrollTo(overflow()?.above ?? 0, 0),
    vote(index) {
      const option = tutor.state.lesson?.question?.options[index];
      const { answer, cover, reveal, votes } = tutor.state.stage;
      if (!option || answer !== undefined || reveal || cover) return;
      stage({ votes: { ...votes, [option.id]: (votes[option.id] ?? 0) + 1 } });
      turnPage(pages().length - 1, true);
      // A hypothesis has commands between its question and its answer.
      stage({ pane: 'lesson' });
    },
    voteCounts: ballots.counts,
    lengthToRead() {
      const { headline = '', text = '' } = pages()[page()] ?? {};
      const options = tutor.state.lesson?.question?.options.map((option) => option.text) ?? [];
      return isText() ? [headline, text, ...options].join('').length : undefined;
    },
  };
}
