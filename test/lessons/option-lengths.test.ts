/** The right answer cannot be told by its length. */

import { describe, expect, test } from 'vitest';
import { isHypothesis } from '../../src/lessons/run/verdicts.ts';
import { LANGUAGES, type Language } from '../../src/sim/lib/language.ts';
import { lessons } from './all-lessons.ts';

const COMPONENT_TRACKS = ['apiserver', 'controllers', 'scheduler', 'kubelet', 'pod-network', 'proxy', 'etcd'];
const RANKS = ['longest', 'middle', 'shortest'] as const;
/** How far a count may be from chance, in standard deviations. */
const TOLERANCE = 2;
/** By how many characters the right option may exceed the longest wrong one. */
const MAX_LEAD = 10;
/** A row of 80 columns, less the margins and the option's number. */
const MAX_LENGTH = 72;

const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);

function questionsIn(language: Language) {
  return lessons.flatMap(({ id, steps, texts, track }) =>
    steps.flatMap(({ ask, id: step }) => {
      if (!ask) return [];
      const lengthOf = (option: string) => texts[language].options[`${step}/${option}`]!.replaceAll('`', '').length;
      return {
        name: `${id}/${step}`,
        track,
        kind: isHypothesis(ask) ? 'hypotheses' : 'predictions',
        right: lengthOf(ask.answer),
        longestFirst: ask.options.map(lengthOf).sort((a, b) => b - a),
      };
    }),
  );
}

type Question = ReturnType<typeof questionsIn>[number];

/** Whether the right option has this rank, and how likely that is. Options of equal length share their ranks. */
function shareOf({ longestFirst, right }: Question, rank: (typeof RANKS)[number]) {
  const ofRank = {
    longest: longestFirst.slice(0, 1),
    middle: longestFirst.slice(1, -1),
    shortest: longestFirst.slice(-1),
  }[rank];
  const ties = (lengths: readonly number[]) => lengths.filter((length) => length === right).length;
  return { found: ties(ofRank) / ties(longestFirst), chance: ofRank.length / longestFirst.length };
}

describe.each(LANGUAGES)('in %s', (language) => {
  const questions = questionsIn(language);

  describe.each([
    ['all lessons', questions],
    ["the components' tracks", questions.filter(({ track }) => COMPONENT_TRACKS.includes(track))],
  ])('in %s', (_, group) => {
    test.each(['hypotheses', 'predictions'])('the right option of %s has each rank as often as by chance', (kind) => {
      for (const rank of RANKS) {
        const shares = group.filter((question) => question.kind === kind).map((question) => shareOf(question, rank));
        const count = sum(shares.map(({ found }) => found));
        const expected = sum(shares.map(({ chance }) => chance));
        const deviation = Math.sqrt(sum(shares.map(({ chance }) => chance * (1 - chance))));
        const message = `${rank} in ${count.toFixed(1)} of ${shares.length}; by chance in ${expected.toFixed(1)}`;
        expect.soft(Math.abs(count - expected), message).toBeLessThan(TOLERANCE * deviation);
      }
    });
  });

  test('no right option is much longer than all the others', () => {
    const obvious = questions.filter(({ longestFirst: [, second = 0], right }) => right - second > MAX_LEAD);
    expect(obvious.map(({ name }) => name)).toEqual([]);
  });

  test('each option fits one row', () => {
    const tooLong = questions.filter(({ longestFirst: [longest = 0] }) => longest > MAX_LENGTH);
    expect(tooLong.map(({ name }) => name)).toEqual([]);
  });
});
