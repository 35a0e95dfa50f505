/** What a follower's phone shows of a talk, without a browser. */
import { expect, test } from 'vitest';
import type { PageModel } from '../../../../src/ui/web/screens/parts.ts';
import { followedTalkOf } from '../../../../src/ui/web/screens/talk.ts';
import { fakeModel } from '../../ink/fake-cluster.ts';

test("each of the speaker's commands is a block, because a phone scrolls to the beginning of the last block", () => {
  const output = ['$ kubectl rollout status deployment/shop', 'Waiting', '$ curl localhost:8080', 'Empty reply'];
  const beat = { headline: '', layout: 'command', options: [], output, scenery: {}, text: '' };
  const follower = { watched: () => beat } as unknown as PageModel['follower'];
  expect(followedTalkOf({ ...fakeModel(), pixels: 390, follower })?.output).toMatchObject([
    { command: '$ kubectl rollout status deployment/shop', text: 'Waiting' },
    { command: '$ curl localhost:8080', text: 'Empty reply' },
  ]);
});
