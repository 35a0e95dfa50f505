/** Counts the audience's votes, by hands and from its browsers, and keeps them until the answer is shown. */

import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import { optionOrder } from '../../../../../lessons/format/lesson/option-order.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import type { QuestionView } from '../../lesson/view/task-view.ts';
import { slideOf } from '../script/slide.ts';
import type { BigScreenState } from './big-screen-state.ts';

type Cast = Pick<BigScreenState, 'guesses' | 'votes'>;

/** @returns the votes by option id */
export function votesOn({ options }: QuestionView, { guesses = [], votes }: Cast): Record<string, number> {
  return Object.fromEntries(
    options.map(({ id, place }, index) => [id, (votes[id] ?? 0) + (guesses[place ?? index] ?? 0)]),
  );
}

/** Votes by step id and option id. */
export type VoteCounts = Readonly<Record<string, Readonly<Record<string, number>>>>;

/** The votes on the questions of one lesson, by the index of their step. */
export interface Ballots {
  keep(step: number, question: QuestionView, cast: Cast): void;
  handsAt(step: number): BigScreenState['votes'];
  reveal(step: number, language: Language): BigScreenState['reveal'];
  counts(): VoteCounts;
}

/** @param saved  the votes from before the talk was interrupted */
export function createBallots(lesson: Lesson, saved: VoteCounts = {}): Ballots {
  const kept = new Map<number, Cast & { readonly question: QuestionView }>();
  const counts = () => {
    const all = { ...saved };
    for (const [step, ballot] of kept) {
      const votes = votesOn(ballot.question, ballot);
      if (Object.values(votes).some(Boolean)) all[lesson.steps[step]?.id ?? ''] = votes;
    }
    return all;
  };
  return {
    counts,
    keep(step, question, { guesses, votes }) {
      // Followers do not vote again when the speaker passes the question a second time.
      kept.set(step, { question, votes, guesses: guesses?.some(Boolean) ? guesses : kept.get(step)?.guesses });
    },
    handsAt: (step) => kept.get(step)?.votes ?? {},
    reveal(step, language) {
      const { id = '', ask } = lesson.steps[step] ?? {};
      const [ballot, texts] = [kept.get(step), lesson.texts[language]];
      const votes = counts()[id] ?? {};
      const order = ballot?.question.options.map(({ id }) => id) ?? optionOrder(lesson, { id, ask }, lesson.world.seed);
      const options = order.map((option) => ({
        id: option,
        text: texts.options[`${id}/${option}`] ?? option,
        votes: votes[option] ?? 0,
        isRight: option === ask?.answer,
      }));
      return { step, question: slideOf(texts.steps[id] ?? '', true).headline, options };
    },
  };
}
