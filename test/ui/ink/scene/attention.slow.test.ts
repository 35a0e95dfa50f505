/** In a lesson on a terminal, commands and the step's text point at things of the scene. */

import { expect, onTestFinished, test } from 'vitest';
import { openTutor } from '../open-tutor.ts';

test('the pods that a selector has deleted keep their places and their ticks until the next command', async () => {
  const tutor = await openTutor(1, 'en', { lessonId: 'first-labels' });
  onTestFinished(tutor.close);
  await tutor.settled();
  const gone = () => [...tutor.screen().matchAll(/◌ (\S+)/g)].map(([, name]) => name);
  await tutor.run('kubectl delete pods -l env=test; sleep 30');
  expect(gone()).toEqual(['menu', 'web-test']);
  expect(tutor.screen()).toMatch(/✓ env=test.*✓ env=test.*env=test picks 2 of 4 pods: menu, web-test/s);
  await tutor.run('true');
  expect(gone()).toEqual([]);
});

test('a selector lights its pods until the next step, whose text has their names in bold', async () => {
  const tutor = await openTutor(1, 'en', { lessonId: 'first-labels' });
  onTestFinished(tutor.close);
  await tutor.settled();
  const { theme } = tutor.app.model();
  const litName = (name: string) => theme.paint('selected', theme.paint('accent', theme.paint('bold', name)));
  const lit = () =>
    ['cache', 'menu', 'web', 'web-test'].filter((name) => tutor.frame().join('\n').includes(litName(name)));
  expect(lit()).toEqual([]);
  await tutor.run('kubectl get pods -l app=web');
  expect([lit(), tutor.screen()]).toEqual([
    ['web', 'web-test'],
    expect.stringContaining('app=web picks 2 of 4 pods: web, web-test'),
  ]);
  for (const _ of ['show the labels', 'try a selector']) {
    await tutor.run('kubectl get pods');
    expect(lit()).toHaveLength(4);
    await tutor.run('next');
    expect(lit()).toEqual([]);
  }
  expect(tutor.frame().join('\n')).toContain(`pod ${theme.paint('bold', theme.paint('code', 'cache'))}`);
});
