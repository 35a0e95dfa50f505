/** The speaker's buttons while a talk starts, without a browser. */
import { expect, test } from 'vitest';
import { talkOf } from '../../../../src/ui/web/screens/talk.ts';
import { fakeModel } from '../../ink/fake-cluster.ts';

test.each([
  [true, []],
  [false, ['Previous beat', 'Next beat']],
])('a talk offers only buttons that act (loading: %s)', (isLoading, labels) => {
  const { talk } = talkOf({ ...fakeModel(), isLoading, pixels: 390, follower: undefined }, undefined);
  expect(talk?.speaker?.buttons.map(({ label }) => label)).toEqual(labels);
});
