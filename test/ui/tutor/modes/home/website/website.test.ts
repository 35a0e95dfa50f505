import { expect, test, vi } from 'vitest';
import { textFor } from '../../../../../../src/ui/tutor/app/text/text.ts';
import { openDemo } from '../../../../../../src/ui/tutor/modes/home/website/website.ts';
import { demoKeyOf, switchAfter } from '../../../../../../src/ui/tutor/modes/home/website/website-key.ts';
import { WelcomeDemo } from '../../../../../../src/ui/tutor/modes/home/website/welcome-website.ts';

const apiServer = 'cp-1/kube-apiserver';

test.each([
  [undefined, false, undefined, 'switch a node off', undefined],
  ['node-2', true, 'node-2', 'switch node-2 on again', 'node-2 has no power'],
  ['node-2', false, apiServer, 'remove the API server', 'node-2 has power again'],
  [apiServer, true, apiServer, 'put the API server back', 'The API server is removed'],
  [apiServer, false, undefined, 'switch a node off', 'The manifest is back'],
])('after %s was switched off (%s), the key flips %s and offers to %s', (id, isOff, next, offer, sentence) => {
  const last = id === undefined ? undefined : { id, isOff, line: 'a line' };
  const done = sentence && { line: 'a line', sentence: expect.stringContaining(sentence) };
  expect([switchAfter(last), demoKeyOf(last, textFor('en'))]).toEqual([next, { offer, done }]);
});

test('the demo opens once, its switches run their commands, and a rewind takes a flip back', async () => {
  const onOpened = vi.fn();
  const welcome = new WelcomeDemo(openDemo, onOpened);
  const [demo] = await Promise.all([welcome.open(), welcome.open()]);
  expect([welcome.opened === demo, onOpened.mock.calls.length]).toEqual([true, 1]);
  await demo.flip('node-1', true);
  await demo.flip('no-such-node');
  expect([demo.lastFlip(), demo.view('en').line]).toEqual([undefined, '']);

  const start = demo.cluster.moment();
  await demo.flipNext();
  const id = demo.view('en').touched;
  expect(demo.lastFlip()).toEqual({
    id: expect.stringMatching(/^node-/),
    isOff: true,
    line: `fault inject power ${id}`,
  });
  await demo.flipNext();
  expect(demo.lastFlip()).toMatchObject({ id, isOff: false });
  demo.cluster.returnTo(start);
  expect(demo.lastFlip()).toBeUndefined();

  // A later click drops a deletion that has not begun.
  await Promise.all([demo.deletePod(), demo.flip('node-1', true)]);
  expect(demo.view('en').line).not.toContain('delete');
  const deleted = async () => demo.deletePod().then(() => /web-\S+/.exec(demo.view('en').line)?.[0]);
  const [first, second] = [await deleted(), await deleted()];
  expect([first === second, demo.view('en').output]).toEqual([false, expect.stringContaining(`"${second}" deleted`)]);
});
