import { expect, test } from 'vitest';
import { fakeLesson } from '../../../ink/fake-cluster.ts';
import { inMode } from '../../modes/lesson/in-mode.ts';
import { type Parts, type Spy, text } from '../../stub-tutor.ts';
import { callsOf, type Row, spies } from './give.ts';

const { learning } = text;

const base = (spy: Spy): Parts => ({
  state: { lesson: fakeLesson },
  run: { ...spies(spy, 'next'), cluster: {}, timeline: {}, prepareNext: () => undefined, view: () => fakeLesson },
  shell: {
    ...spies(spy, 'interrupt takeBack'),
    tell: (note: { markdown: string }) => spy('tell')(note.markdown),
  },
  cluster: { undo: () => undefined },
  workspaces: { ...spies(spy, 'leave') },
  lessonList: { after: () => ({ id: 'after' }) },
});

const step = (changes: object, state: object = {}) => ({ state: { lesson: { ...fakeLesson, ...changes }, ...state } });
const following = { model: { following: { id: 'other' } } };
const choices = { model: { textPage: { choices: { options: [{ id: 'a' }, { id: 'b' }] } } } };
const ready = () => Promise.resolve();

test.each<Row>([
  ['goOn', {}, ['next']],
  ['goOn', following, ['begin other']],
  ['nextLesson', {}, ['leave']],
  ['skipToLesson', following, ['begin after']],
  ['takeChoice - 2', choices, ['begin b']],
  ['takeChoice - 3', choices, [`say ${text.lesson.chooseFrom(2)}`]],
  ['takeChoice - 1', {}, [`say ${text.lesson.noQuestion}`]],
  ['tellPause - Paused.', {}, ['takeBack pause', 'tell Paused.']],
  ['undo', {}, ['interrupt', `say ${learning.nothingToUndo}`]],
  ['undo', { workspaces: { open: { run: { timeline: { bringBackExperiment: () => true } } } } }, ['interrupt']],
])('%s acts on the lesson (%#)', async (line, parts, calls) => {
  expect(await callsOf(line, base, parts)).toEqual(calls);
});

const undoing = (line: string, ...changes: object[]) => ({
  cluster: { undo: (clock: string) => clock === 'asBefore' && { line, changes, kept: [] } },
});
const removed = (subject: string, kind = 'object') => ({ kind, subject, change: 'removed', fields: [] });
const project = { keep: () => {}, undoFiles: ready };

test.each<[Parts, string]>([
  [undoing('x'), ''],
  [undoing('x', removed('pod a'), removed('pod b')), ' (−pod a)'],
  [
    undoing('x', { subject: 'web', fields: [{ path: 'spec.replicas', before: '0', after: '3' }] }),
    ' (web replicas 0 → 3)',
  ],
  [
    undoing('x', { subject: 'a', fields: [{ path: 'metadata.labels.door', before: 'open', after: '∅' }] }),
    ' (a −door)',
  ],
  [undoing('x', { ...removed('pod a'), fields: [{ path: '', before: 'Running', after: '∅' }] }), ' (−pod a)'],
  [undoing('x', removed('a'.repeat(59))), ` (−${'a'.repeat(59)})`],
  [undoing('x', removed('a'.repeat(60))), ''],
  [undoing('x', removed('laptop a', 'file')), ' (−laptop a)'],
  [{ ...undoing('x', removed('laptop a', 'file'), removed('node-1 a', 'file')), project }, ' (−node-1 a)'],
  [{ ...undoing('x', removed('pod laptop')), project }, ' (−pod laptop)'],
])('undo names the first change if it is short, but no file of a project (%#)', async (parts, change) => {
  const said = `say ${learning.undone('x')}${change}`;
  expect(await callsOf('undo', base, parts)).toEqual(['interrupt', said]);
});

const script = ['touch a', 'touch b', 'ssh node-1', 'touch c'];

test.each([
  ['touch b', { solution: script }, [1, 3]],
  ['touch a', { ...inMode('demo'), commands: script }, [0, 1, 3]],
  ['touch a', { commands: script }, []],
  ['touch z', { solution: script }, []],
])('after undoing %s, the commands of a script from there on are due again (%#)', async (line, lesson, indexes) => {
  const calls = await callsOf('undo', base, { ...undoing(line), ...step(lesson, { reading: { ran: [0, 1, 2, 3] } }) });
  expect(calls.slice(1, -1)).toEqual(indexes.map((index) => ({ type: 'command.failed', index })));
});
