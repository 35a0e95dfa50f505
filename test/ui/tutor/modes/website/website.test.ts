import { expect, test, vi } from 'vitest';
import { textFor } from '../../../../../src/ui/tutor/app/text/text.ts';
import { openWelcomeWebsite } from '../../../../../src/ui/tutor/modes/website/website.ts';
import { switchAfter, websiteKeyOf } from '../../../../../src/ui/tutor/modes/website/website-key.ts';
import { WelcomeWebsite } from '../../../../../src/ui/tutor/modes/website/welcome-website.ts';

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
  expect([switchAfter(last), websiteKeyOf(last, textFor('en').website)]).toEqual([next, { offer, done }]);
});

test('the website opens once, its switches run their commands, and a rewind takes a flip back', async () => {
  const onOpened = vi.fn();
  const welcome = new WelcomeWebsite(openWelcomeWebsite, onOpened);
  const [website] = await Promise.all([welcome.open(), welcome.open()]);
  expect([welcome.opened === website, onOpened.mock.calls.length]).toEqual([true, 1]);
  await website.flip('node-1', true);
  await website.flip('no-such-node');
  expect([website.lastFlip(), website.view('en').line]).toEqual([undefined, '']);

  const start = website.cluster.moment();
  await website.flipNext();
  const id = website.view('en').touched;
  expect(website.lastFlip()).toEqual({
    id: expect.stringMatching(/^node-/),
    isOff: true,
    line: `fault inject power ${id}`,
  });
  await website.flipNext();
  expect(website.lastFlip()).toMatchObject({ id, isOff: false });
  website.cluster.returnTo(start);
  expect(website.lastFlip()).toBeUndefined();

  // A later click drops a deletion that has not begun.
  await Promise.all([website.deletePod(), website.flip('node-1', true)]);
  expect(website.view('en').line).not.toContain('delete');
  const deleted = async () => website.deletePod().then(() => /web-\S+/.exec(website.view('en').line)?.[0]);
  const [first, second] = [await deleted(), await deleted()];
  expect([first === second, website.view('en').output]).toEqual([
    false,
    expect.stringContaining(`"${second}" deleted`),
  ]);
});
