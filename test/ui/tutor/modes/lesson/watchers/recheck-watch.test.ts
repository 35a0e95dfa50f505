import { expect, test } from 'vitest';
import { RecheckWatch } from '../../../../../../src/ui/tutor/modes/lesson/watchers/recheck-watch.ts';
import { runAt, tinyLesson, typeIn } from '../../../../../lessons/tiny-lesson.ts';

test('the command that had failed runs again after the repair, until the last step opens', async () => {
  const steps = [{ id: 'fix', goals: ['state'] }, { id: 'end' }];
  const run = runAt(tinyLesson(steps, {}, { success: '```sh\n$ cat state\n```' }));
  const watch = new RecheckWatch(run, () => 'en');
  const outputAfter = async (line: string) => {
    await typeIn(run, line);
    await watch.tick();
    return watch.recheck?.output;
  };
  expect(await outputAfter('echo starting > state')).toBe('starting');
  expect(await outputAfter('echo ready > state')).toBe('starting');
  expect(await outputAfter('sleep 5')).toBe('ready');
  run.next();
  expect(await outputAfter('echo later > state; sleep 30')).toBe('ready');
});
