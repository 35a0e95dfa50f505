/** The commands that open a view, the editor or a connection to the cluster. */

import { expect, test } from 'vitest';
import { memoryLink } from '../../../../../src/ui/pictures/xray/machine.ts';
import { attachCommands } from '../../../../../src/ui/tutor/app/commands/attach.ts';
import { createCommands } from '../../../../../src/ui/tutor/app/create-tutor.ts';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import { pressInDocument } from '../../../../../src/ui/tutor/prompt/text-editor/document.ts';
import { Editors } from '../../../../../src/ui/tutor/prompt/text-editor/editors.ts';
import { fakeProvider } from '../../../ink/fake-cluster.ts';
import { type Parts, type Spy, saveProblem, settle, stubTutor, text } from '../../stub-tutor.ts';
import { callsOf, type Row } from './give.ts';

const subjects = [
  'cp-1/etcd',
  'pod/default/my-scheduler',
  'cp-1/kube-scheduler',
  'service/default/web',
  'pod/default/web',
];

const base = (spy: Spy): Parts => ({
  cluster: { ...fakeProvider(), subjects: () => subjects },
  longOutput: {
    reply: ({ markdown, output }: { markdown: string; output?: string[] }) => spy('reply')(markdown, output?.join('|')),
  },
  shell: { terminal: {} },
});

const xray = (partId: string) => ({ type: 'overlay.opened', overlay: 'xray', partId });
const over = (overlay: string) => ({ state: { overlays: [overlay] } });
const filtered = (target: string, query = '') => ({ type: 'filter.changed', target, query });
const glossary = (query: string) => ({ type: 'window.opened', window: 'glossary', query });
const attaching = (result: unknown) => ({ cluster: { attach: async () => result } });
const setUp = [
  { shell: 'bash', commands: ['export A'] },
  { shell: 'fish', commands: ['set A'] },
];
const { inTerminal, next } = text.attach;
const instructions = ['export A', inTerminal('fish', false), 'set A', next, 'get'];

test.each<Row>([
  ['xray xray etcd', {}, [xray('cp-1/etcd')]],
  ['xray xray etcd', { cluster: { inspect: () => ({}) } }, [xray('etcd')]],
  ['xray xray cp-1/etcd', { cluster: { inspect: () => ({}) } }, [xray('cp-1/etcd')]],
  ['xray xray Scheduler', {}, [xray('cp-1/kube-scheduler')]],
  ['xray xray sched', {}, [xray('pod/default/my-scheduler')]],
  ['xray xray pod web', {}, [xray('pod/default/web')]],
  ['xray xray a/b', { cluster: { subjects: () => ['b/a', 'a/b'] } }, [xray('a/b')]],
  ['xray xray zzz', {}, [`say ${text.lesson.noSubject('zzz')}`]],
  ['xray xray', {}, [xray('kube-apiserver')]],
  ['xray xray', { state: { partId: 'gone' } }, [xray('gone')]],
  ['xray xray', { state: { partId: 'gone' }, run: { component: () => 'etcd' } }, [xray('cp-1/etcd')]],
  ['xray - etcd', {}, [xray('cp-1/etcd')]],
  ['xray - etcd', over('xray'), [{ type: 'link.followed', id: 'cp-1/etcd' }]],
  ['xray xray etcd', over('xray'), [xray('cp-1/etcd')]],
  [`xray - ${memoryLink}`, {}, ['memory.toggled']],
  ['filter filter web', {}, [filtered('shell', 'web')]],
  ['filter / a', { model: { screen: 'list' } }, [filtered('lessons', 'a')]],
  ['filter / a', { model: { screen: 'welcome', window: 'help' } }, [filtered('help', 'a')]],
  [
    'filter /',
    { model: { screen: 'welcome' }, state: { homeRow: 2 } },
    [
      'give list',
      { type: 'search.began', startRow: 2 },
      filtered('lessons'),
      { type: 'inputLine.opened', kind: 'filter' },
    ],
  ],
  ['word word', {}, [glossary('')]],
  ['word - taint', over('trace'), [glossary('taint')]],
  ['word word taint', {}, [`reply **taint:** ${text.glossary.explanations.taint}`]],
  ['word word zzz', { coach: { meaningOf: () => 'Sleep.' } }, ['reply Sleep.']],
  ['word word zzz', {}, [`say ${text.glossary.unknown('zzz')}`]],
  ['attach', { cluster: { attach: undefined } }, [`say ${text.attach.notHere}`]],
  ['attach', attaching(undefined), [`say ${text.attach.needsNode}`]],
  ['attach', attaching('busy'), [`say ${text.attach.failed('busy')}`]],
  ['attach', attaching({ setUp, example: 'get' }), [`reply ${inTerminal('bash', true)} ${instructions.join('|')}`]],
  [
    'attach',
    { ...attaching({ setUp, example: 'get' }), model: { policy: POLICIES.talk } },
    [`say ${[inTerminal('bash', true), ...instructions].join('\n')}`],
  ],
])('%s opens or says the right thing (%#)', async (line, parts, calls) => {
  expect(await callsOf(line, base, parts)).toEqual(calls);
});

test('a cluster is attached once, until another one is on the screen', async () => {
  const areShown: (() => boolean)[] = [];
  let closed = 0;
  const attach = async (_folder: string, isShown: () => boolean) => {
    areShown.push(isShown);
    return { setUp: [], example: '', close: () => closed++ };
  };
  const { tutor } = stubTutor();
  const commands = attachCommands(tutor, tutor.longOutput, '/state', () => {});
  const [first, second] = [{ attach }, { attach }];
  for (const cluster of [first, first, second]) {
    Object.assign(tutor, { cluster });
    commands.attach();
    await settle();
  }
  expect([areShown.map((isShown) => isShown()), closed]).toEqual([[false, true], 1]);
});

function withEditors(parts: Parts) {
  const editors = new Editors(undefined, undefined);
  const stub = stubTutor((spy) => ({
    sandbox: { keep: spy('save sandbox') },
    options: { editors, lessons: { keep: spy('save lesson') }, exams: { keep: spy('save exam') } },
    ...parts,
  }));
  return { ...stub, editors, commands: createCommands(stub.tutor) };
}

test.each<[Parts, string[]]>([
  [{ run: {} }, ['save lesson']],
  [{ run: { saveProblem } }, ['save lesson', `say ${text.save.problem(saveProblem)}`]],
  [{ model: { screen: 'exam' } }, ['save exam']],
  [{ model: { screen: 'sandbox' } }, ['save sandbox']],
  [{ model: { screen: 'textPage' } }, []],
])('when an editor writes a file, the open cluster is saved (%#)', (parts, expected) => {
  const { calls, editors } = withEditors(parts);
  editors.onSave?.();
  expect([calls, editors.inside]).toEqual([expected, undefined]);
});

test.each([
  ['offstage', 'none'],
  ['acting', 'inside'],
  ['waiting', 'any'],
])('while a talk is %s, the editors allowed are: %s', (tag, allowed) => {
  const talk = { getSnapshot: () => ({ hasTag: (each: string) => each === tag }) };
  expect(withEditors({ talk }).editors.allowed()).toBe(allowed);
});

test("the tutor's editor writes the file when a key asks for it, and gives it back when it closes", async () => {
  const { commands, editors, tutor } = withEditors({ view: { hasEditor: true } });
  const written: string[] = [];
  const edited = editors.edit('a\n', '/root/a.txt', 'nano', (file) => void written.push(file));
  for (const name of ['b', 'ctrl+s', 'ctrl+x']) {
    const key = { name, text: name.length === 1 ? name : '' };
    tutor.send({ type: 'document.changed', document: pressInDocument(tutor.state.document!, key, 10) });
    commands.saveDocument('', '');
  }
  commands.endEditing('', '');
  expect([written, await edited]).toEqual([['ba\n'], 'ba\n']);
});
