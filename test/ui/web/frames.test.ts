/** Addresses, Markdown and parts of a frame, without a browser. */

import { expect, test } from 'vitest';
import { laptopPlace } from '../../../src/shell/laptop/terminals/place.ts';
import { noCluster } from '../../../src/ui/tutor/live-cluster/static-cluster.ts';
import { createEditor } from '../../../src/ui/tutor/prompt/shell/line-editor.ts';
import {
  addNote,
  clear,
  createScrollback,
  freshLine,
  print,
  removeNote,
} from '../../../src/ui/tutor/prompt/shell/scrollback.ts';
import { richOf, textOf } from '../../../src/ui/web/frame/rich.ts';
import { homeOf } from '../../../src/ui/web/screens/home.ts';
import { listOf } from '../../../src/ui/web/screens/pages/list.ts';
import { outputOf } from '../../../src/ui/web/screens/shell.ts';
import { withTerms, withTicks } from '../../../src/ui/web/screens/step-marks.ts';
import { addressOf, indexOfStep, parseLink } from '../../../src/ui/web/site/link.ts';
import { fakeModel } from '../ink/fake-cluster.ts';

test.each([
  ['#lesson=first-look&lang=es', 'es/learn/first-look.html'],
  ['es/learn/first-look', 'es/learn/first-look.html'],
  ['es/learn/first-look.html#lang=en', 'en/learn/first-look.html'],
  ['es/learn/first-look.html#moment=k8sd5.a', 'es/index.html#moment=k8sd5.a'],
  ['index.html#saved=mine', 'en/index.html#saved=mine'],
  ['en/lessons.html#path=CKA', 'en/lessons.html#path=CKA'],
  ['#practice', 'en/index.html#practice'],
  ['#practice=services&lang=es', 'es/index.html#practice=services'],
  ['#skills', 'en/index.html#skills'],
  ['#view=placement', 'en/index.html#placement'],
  ['#lesson=etcd&step=3&theme=dark', 'en/learn/etcd.html#step=3&theme=dark'],
  ['es/learn/etcd.html#present=etcd&step=vote', 'es/index.html#present=etcd&step=vote'],
  ['#lesson=../../x', 'en/learn/..%2F..%2Fx.html'],
])('%s is at %s', (link, address) => {
  expect(addressOf(parseLink(link))).toBe(address);
});

test('a link names a step by its id, or else by its number from 1', () => {
  const steps = [{ id: 'look' }, { id: '3' }, { id: 'fix' }];
  const found = (...names: string[]) => names.map((name) => indexOfStep(steps, name));
  expect(found('look', 'fix', '1', '3')).toEqual([0, 2, 0, 1]);
  expect(found('0', '4', '-1', '1.5', 'length')).toEqual(Array(5).fill(undefined));
});

test('each command of a block can be run, with its here-document but without printed output', () => {
  expect(richOf('```sh\n$ ls\nweb.yaml\n$ cat <<END\na\nEND\n```')).toMatchObject([
    { command: 'ls' },
    { tag: 'pre', children: ['web.yaml'] },
    { command: 'cat <<END\na\nEND' },
  ]);
});

test('a command that stands twice in a step is ticked once for each run', () => {
  const text = richOf('```sh\n$ ls\n$ pwd\n$ ls\n```');
  const ticks = (...ran: number[]) => withTicks(text, ['ls', 'pwd', 'ls'], ran).map((node) => 'hasRun' in Object(node));
  expect(ticks(0)).toEqual([true, false, false]);
  expect(ticks(1, 2)).toEqual([false, true, true]);
});

test('only the first mention of a new term outside code can be tapped', () => {
  const text = richOf('`pod` kube-pod: Pods run on a *node*, and a pod stays there.');
  const marked = withTerms(text, new Set(['node', 'pod']));
  expect(textOf(marked)).toBe(textOf(text));
  expect(JSON.stringify(marked).match(/\["\w+"\],"use":\{"kind":"term","term":"\w+"/g)).toEqual([
    '["Pods"],"use":{"kind":"term","term":"pod"',
    '["node"],"use":{"kind":"term","term":"node"',
  ]);
});

test('a heading that a page of the docs repeats gets an anchor of its own each time', () => {
  const page = richOf('### Fixed\n### New\n### Fixed\n### Fixed', { resolve: () => undefined });
  expect(page).toMatchObject(['fixed', 'new', 'fixed-1', 'fixed-2'].map((id) => ({ attributes: { id } })));
});

test('a lesson cannot bring HTML, images or scripts', () => {
  const rich = richOf('a <none> &amp; ![b](https://example.org/b.png) [c](javascript:d) `&lt;`');
  expect(textOf(rich)).toBe('a <none> & b c &lt;');
  expect(JSON.stringify(rich)).not.toContain('attributes');
});

test('the blocks of the output are made again only after it has changed', () => {
  const scrollback = createScrollback();
  const model = fakeModel(
    {},
    { terminal: { scrollback, editor: createEditor(), prompt: '$ ', place: laptopPlace, isBusy: false } },
  );
  const textsAfter = (change: () => void) => {
    change();
    expect(outputOf(model)).toBe(outputOf(model));
    return outputOf(model).map(({ text, note }) => (note ? textOf(note.text) : text));
  };
  expect(textsAfter(() => print(scrollback, 'one'))).toEqual(['one']);
  expect(textsAfter(() => print(scrollback, ' two'))).toEqual(['one two']);
  expect(textsAfter(() => freshLine(scrollback))).toEqual(['one two']);
  expect(textsAfter(() => addNote(scrollback, { key: 'a', tone: 'info', markdown: 'A' }))).toEqual(['one two', 'A']);
  expect(textsAfter(() => removeNote(scrollback, 'a'))).toEqual(['one two']);
  expect(textsAfter(() => clear(scrollback))).toEqual([]);
});

test('the first page has the drawing for the width of the window, and both if that is unknown', () => {
  const website = {
    picture: noCluster.stage('en'),
    switches: [],
    line: '',
    output: '',
  };
  const drawn = (pixels?: number) => {
    const { narrow, wide } = homeOf(website, fakeModel(), 'en', pixels);
    return [narrow && 'narrow', wide && 'wide'].filter(Boolean).join();
  };
  expect([659, 660, 899, 900, 1_199, 1_200].map(drawn)).toEqual(['narrow', 'wide', 'wide', 'narrow', 'narrow', 'wide']);
  expect(drawn()).toBe('narrow,wide');
});

test('the first page knows a learner who has begun a lesson', () => {
  const website = { picture: noCluster.stage('en'), switches: [], line: '', output: '' };
  const learner = fakeModel();
  const allLessons = learner.allLessons.map((lesson) => ({ ...lesson, standing: 'new' as const }));
  expect(homeOf(website, learner, 'en').isReturning).toBe(true);
  expect(homeOf(website, { ...learner, allLessons }, 'en').isReturning).toBe(false);
});

test("a lesson's row has its summary with the Markdown parsed, and keeps the signs inside code", () => {
  const model = fakeModel({ arrangement: 'course' });
  const allLessons = model.allLessons.map((lesson) => ({ ...lesson, summary: '**Run** `ls *_a`' }));
  const about = [{ tag: 'strong', children: ['Run'] }, ' ', { tag: 'code', children: ['ls *_a'] }];
  expect(JSON.stringify(listOf({ ...model, allLessons }, () => ({})))).toContain(`"about":${JSON.stringify(about)}`);
});
