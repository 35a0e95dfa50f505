/** A talk that is started from the list of a running tutor. */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startChosenTalk } from '../../../src/ui/tutor/app/chosen-talk.ts';
import { showList } from '../../../src/ui/tutor/modes/home/show-list.ts';
import { VARIATION } from '../../support/sweep.ts';
import { openTutor } from './open-tutor.ts';

const patience = { timeout: 180_000 };

async function openList() {
  const app = await openTutor(1_000);
  const { tutor } = app;
  onTestFinished(app.close);
  tutor.give('list');
  const has = (name: string) => existsSync(join(dirname(tutor.options.progressPath), name));
  const present = async (id: string) => {
    void startChosenTalk(tutor, id);
    await app.settled();
    await expect.poll(() => has('talk.json') && has('presentation.json'), patience).toBe(true);
  };
  return { app, tutor, has, present };
}

test('a talk from the list leaves the learner’s lesson and progress as they were', patience, async () => {
  const { app, tutor, has, present } = await openList();
  tutor.begin('first-labels');
  await app.settled();
  const { run } = tutor;
  await app.run('next');
  await app.run('lessons');
  const progress = readFileSync(tutor.options.progressPath, 'utf8');
  const list = app.screen();

  await present('first-labels');
  expect(tutor.model()).toMatchObject({ screen: 'talk', lesson: { stepIndex: 0 } });
  expect(tutor.run).not.toBe(run);
  app.press('q');
  expect(app.screen()).toContain('q again ends the talk');
  app.press('q');
  expect(app.screen()).toBe(list);
  expect([has('talk.json'), has('presentation.json')]).toEqual([false, false]);
  expect(readFileSync(tutor.options.progressPath, 'utf8')).toBe(progress);

  tutor.begin('first-labels');
  expect(tutor.model().screen).toBe('lesson');
  expect(tutor.run).toBe(run);
  expect(app.bug()).toBeUndefined();
});

test('an interrupted talk continues, and only D discards it for another one', VARIATION, async () => {
  const { app, tutor, has, present } = await openList();
  await present('first-labels');
  tutor.give('lessons');

  void startChosenTalk(tutor, 'first-look');
  await app.sees('Another talk was interrupted');
  expect(tutor.model().screen).toBe('list');

  await present('first-labels');
  await app.sees('Your interrupted talk continues');

  tutor.give('lessons');
  app.press('D');
  await app.sees('Discard the interrupted talk?');
  showList(tutor, 'present');
  for (const _press of [1, 2]) {
    app.press('enter');
    await app.sees('Another talk was interrupted');
    await app.settled();
  }
  expect([tutor.model().screen, has('talk.json')]).toEqual(['list', true]);
  app.press('D');
  await app.sees('The interrupted talk is discarded');
  await present('first-look');
  expect(tutor.model()).toMatchObject({ screen: 'talk', lesson: { id: 'first-look' } });
});

test('the minutes choose the version of the talk', patience, async () => {
  const { tutor } = await openList();
  const load = vi.spyOn(tutor.workspaces, 'loadLesson').mockResolvedValue();
  await startChosenTalk(tutor, 'descomponiendo', 10);
  expect(load).toHaveBeenCalledWith('descomponiendo-short');
  // A lesson that does not open ends the talk.
  expect([tutor.talk, tutor.options.talk, tutor.state.bigScreen.cover]).toEqual([undefined, undefined, undefined]);
});
