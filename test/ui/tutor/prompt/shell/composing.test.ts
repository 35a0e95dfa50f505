/** Composing a command by tapping. */

import { expect, test, vi } from 'vitest';
import { OPENERS } from '../../../../../src/lessons/format/lesson/course.ts';
import { Dispatcher } from '../../../../../src/ui/tutor/app/input/dispatcher.ts';
import {
  choicesAfter,
  commandsOfLesson,
  type Sources,
  startOf,
  withoutLastWord,
  withWord,
} from '../../../../../src/ui/tutor/prompt/shell/composing.ts';
import { commandsOf } from '../../../../../src/ui/tutor/prompt/shell/split-line.ts';
import { lessons } from '../../../../lessons/all-lessons.ts';
import { fakeLesson } from '../../../ink/fake-cluster.ts';
import { openStep } from '../../../ink/open-fake.ts';
import { inMode } from '../../modes/lesson/in-mode.ts';

const sources = (more: Partial<Sources>): Sources => ({ commands: [], completions: [], lastOutput: '', ...more });

function commandsOfOpener(id: string, language: 'en' | 'es' = 'en'): string[] {
  return lessons.filter((lesson) => lesson.id === id).flatMap((lesson) => commandsOfLesson(lesson, language));
}

/** @returns how far taps lead towards this command */
function tapped(wanted: string, given: Sources): string {
  let line = '';
  for (;;) {
    const next = choicesAfter(line, given).find((word) => `${wanted} `.startsWith(withWord(line, word)));
    if (next === undefined) return line.trimEnd();
    line = withWord(line, next);
  }
}

test.each(OPENERS)('taps lead to every plain command that solves a task of %s, in both languages', (id) => {
  const solutions = lessons.find((lesson) => lesson.id === id)?.steps.flatMap(({ solution = [] }) => solution) ?? [];
  const wanted = solutions
    .filter((line) => !line.includes('$'))
    .flatMap(commandsOf)
    .map(({ words }) => words.join(' ').replace(/^kubectl (-n \S+) (.*)/, 'kubectl $2 $1'))
    .filter((line) => !line.startsWith('sleep'));
  expect(wanted).not.toEqual([]);
  for (const language of ['en', 'es'] as const) {
    const given = sources({ commands: commandsOfOpener(id, language) });
    expect(wanted.map((line) => tapped(line, given))).toEqual(wanted);
  }
});

test('a word that the solution computes comes from the shell, or from the table that was printed last', () => {
  const put = 'ssh cp-2 etcdctl put answer 42';
  expect(tapped(put, sources({ commands: commandsOfOpener('etcd'), completions: ['cp-1', 'cp-2'] }))).toBe(put);
  const lastOutput = 'CONTAINER       IMAGE\n5e1f0a   nginx\n';
  const onNode = sources({ commands: commandsOfOpener('kubelet'), completions: ['hello.yaml'], lastOutput });
  expect(choicesAfter('ssh node-2 crictl stop -t 5 ', onNode)).toEqual(['5e1f0a']);
});

test('the choices do not single out the solution', () => {
  const commands = ['kubectl scale deployment web --replicas=4', 'ssh node-2 systemctl start kubelet'];
  const after = (line: string, ...completions: string[]) => choicesAfter(line, sources({ commands, completions }));
  expect(after('kubectl scale deployment ', 'web', 'batch')).toEqual(['batch', 'web']);
  expect(after('kubectl scale deployment batch ', 'web.yaml')).toEqual(['--replicas=']);
  expect(after('kubectl scale deployment batch --replicas=').join('')).toBe('0123456789');
  expect(after('kubectl scale deployment web --replicas=4 ', 'web.yaml')).toEqual([]);
  expect(after('ssh node-1 ')).toEqual(['systemctl']);
  expect(after('kubectl get ', 'pods')).toEqual(['pods']);
});

test.each([
  ['kubectl scale', 'kubectl scale ', 'kubectl '],
  [
    'kubectl scale deployment web --replicas=NÚMERO',
    'kubectl scale deployment web --replicas=',
    'kubectl scale deployment web ',
  ],
  ['ssh MACHINE etcdctl put KEY VALUE', 'ssh ', ''],
  ['kubectl get pods -A', 'kubectl get pods -A ', 'kubectl get pods '],
])('a tap on "%s" begins at "%s", and goes back to "%s"', (command, start, back) => {
  expect([startOf(command), withoutLastWord(start)]).toEqual([start, back]);
});

test('an opener offers choices and a later lesson does not, and a line that was begun with them counts as offered', async () => {
  const noteOffer = vi.fn();
  const app = await openStep({ ...fakeLesson, ...inMode('opener'), isSecret: false });
  const { run, shell } = app.tutor;
  Object.assign(run ?? {}, { noteOffer, commands: () => ['kubectl scale deployment web'] });
  const compose = (line: string) => new Dispatcher(app.tutor, []).perform({ kind: 'compose', line });
  compose('kubectl scale deployment NAME');
  await expect.poll(() => shell?.terminal.choices).toEqual({ line: 'kubectl scale deployment ', words: ['web'] });
  // A control's command in between leaves the composed line as it is.
  shell?.runForUser(() => 'fault inject power node-1');
  await app.settled();
  noteOffer.mockClear();
  await app.run('web');
  await app.run('kubectl get pods');
  expect(noteOffer.mock.calls).toEqual([['kubectl scale deployment web']]);
  app.change(inMode('lesson'));
  compose('kubectl scale deployment NAME');
  expect([shell?.terminal.editor.line, shell?.terminal.choices]).toEqual(['kubectl scale deployment NAME ', undefined]);
});
