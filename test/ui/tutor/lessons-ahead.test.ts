import { expect, onTestFinished, test } from 'vitest';
import { lessonsAhead } from '../../../src/ui/tutor/lessons/lessons-ahead.ts';
import { openTutor } from '../ink/open-tutor.ts';

test('the lessons to prepare are the recommended one, the marked one, and the one that follows the open one', async () => {
  const tutor = await openTutor(1);
  onTestFinished(tutor.close);
  const { session } = tutor;
  expect(lessonsAhead(session.scene())).toEqual(['first-look']);
  session.give('list');
  expect(lessonsAhead(session.scene())).toEqual(['first-look']);
  tutor.press('down');
  expect(lessonsAhead(session.scene())).toEqual([]);
  session.begin('inside-a-pod');
  expect(lessonsAhead(session.scene())).toEqual([]);
  await tutor.settled();
  expect(lessonsAhead(session.scene())).toEqual(['inside-a-pod', 'first-manifest']);
  const talk = ['first-look', 'inside-a-pod', 'first-job'];
  expect(lessonsAhead({ ...session.scene(), screen: 'talk' }, talk)).toEqual(['inside-a-pod', 'first-job']);
});
