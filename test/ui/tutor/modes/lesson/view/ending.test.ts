import { expect, test } from 'vitest';
import { endPagesOf } from '../../../../../../src/ui/tutor/modes/lesson/view/ending.ts';
import { tinyLesson } from '../../../../../lessons/tiny-lesson.ts';
import { tinyTutor } from '../open/tiny-provider.ts';

const SUCCESS = 'Keep **this**.\n\n```sh\n$ ls done\n```';
const RECHECK = '**After your change:** `$ ls done`\n\n```text\ndone\n```';
const REPORT = '**This time.** You solved the task yourself, unaided.';
const teaching = (...commands: string[]) => ({ teaches: { commands, terms: [] } });

function lessonOf(debrief: string, more: object = {}, words: object = {}) {
  const steps = [
    { id: 'task', goals: ['done'] },
    { id: 'end', text: `${debrief}\n\n**History.** Long ago.` },
  ];
  return tinyLesson(steps, more, { success: SUCCESS, ...words });
}

async function finished(...parts: Parameters<typeof lessonOf>) {
  const open = await tinyTutor(lessonOf(...parts)).open();
  await open.type('touch done; sleep 1', 'true');
  open.run.next();
  return open;
}

test('after a repair, the cause and the output come on a page before the ending', async () => {
  const { run, view } = await finished('**Cause.** One.\n\n**How it works.** Two.', teaching('nano', 'unknown'));
  const cause = { endPage: 'cause', stepIndex: 1, text: `**Cause.** One.\n\n**How it works.** Two.\n\n${RECHECK}` };
  expect(view()).toMatchObject(cause);
  run.next();
  expect(view()).toMatchObject({
    endPage: 'ending',
    text: '**Keep this.**\n\n| You can now use | |\n|---|---|\n| `nano` | edit a file |',
  });
  run.showMore();
  expect(view().text).toBe(`**History.** Long ago.\n\n${REPORT}`);
  run.back();
  expect(view()).toMatchObject(cause);
  run.back();
  expect([view().stepIndex, view().endPage]).toEqual([0, undefined]);
});

test('the output is that of the last repair, not of one that was undone', async () => {
  const lesson = lessonOf('One.', {}, { success: 'Keep this.\n\n```sh\n$ cat done\n```' });
  const { run, type, view } = await tinyTutor(lesson).open();
  await type('echo first > done; sleep 1', 'true');
  run.cluster.undo('paused', false);
  await type('echo second > done; sleep 1', 'true');
  run.next();
  expect(view().text).toMatch(/text\nsecond\n/);
});

test.each([
  [[], '**Keep this.**\n\nBuilt.', `**History.** Long ago.\n\n${RECHECK}\n\n${REPORT}`],
  [
    ['nano', 'ssh', 'scp', 'sysctl', 'openssl', 'etcd', 'kubelet'],
    '**Keep this.**\n\n**You can now use** `nano`, `ssh`, `scp`, `sysctl`, `openssl`, `etcd`, `kubelet`.',
    `Built.\n\n**History.** Long ago.\n\n${RECHECK}\n\n${REPORT}`,
  ],
])('without a repair, a lesson that teaches %j has only its ending', async (commands, text, more) => {
  const { run, view } = await finished('Built.', { mode: 'learn', ...teaching(...commands) });
  expect(view()).toMatchObject({ endPage: 'ending', text });
  run.showMore();
  expect(view().text).toBe(more);
  run.back();
  expect(view().stepIndex).toBe(0);
});

test('a bare flag is left out beside a command that has it', async () => {
  const commands = teaching('kubectl -l', 'kubectl -n', 'kubectl get pods -l');
  const { view } = await finished('Built.', { mode: 'learn', ...commands });
  expect(view().text.match(/`.*`/g)).toEqual(['`kubectl -n`', '`kubectl get pods -l`']);
});

test('a command is left out beside one of its subcommands', async () => {
  const { view } = await finished('Built.', { mode: 'learn', ...teaching('kubectl set', 'kubectl set image', 'ssh') });
  expect(view().text.match(/`.*`/g)).toEqual(['`kubectl set image`', '`ssh`']);
});

test.each<[string, object, object, boolean, string[]]>([
  ['an opener', { id: 'etcd' }, {}, false, ['ending']],
  ['a lesson with a marked cause', { mode: 'learn', marks: [{ at: 'laptop' }] }, {}, false, ['cause', 'ending']],
  ['a lesson without a sentence to keep', {}, { success: '' }, false, []],
  ['an incident', {}, { ticket: {} }, false, []],
  ['a talk', {}, {}, true, []],
])('%s ends with its own pages', (_name, more, words, isScripted, pages) => {
  expect(endPagesOf(lessonOf('One.', more, words), { isScripted })).toEqual(pages);
});
