/** The questions that views ask about what is on the screen. */
import { expect, test } from 'vitest';
import { memoizeLast } from '../../../../../src/sim/lib/memoize-last.ts';
import { isHelpShort, isXRayInTheWay } from '../../../../../src/ui/tutor/app/statechart/state.ts';
import { filteredModel, filterTarget } from '../../../../../src/ui/tutor/app/views/filtered-model.ts';
import { paletteRows } from '../../../../../src/ui/tutor/app/views/palette.ts';
import { isBeginnerLesson } from '../../../../../src/ui/tutor/app/views/view-model.ts';
import { isAtPrompt } from '../../../../../src/ui/tutor/core/common-state.ts';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import { createInputLine } from '../../../../../src/ui/tutor/prompt/find.ts';
import { fakeLesson, fakeLessons, fakeModel, fakeProvider } from '../../../ink/fake-cluster.ts';
import { text } from '../../stub-tutor.ts';

test.each([
  [undefined, 'shell', true, true],
  ['map', 'shell', true, true],
  ['xray', 'xray', true, true],
  ['trace', 'trace', false, true],
  ['timeline', 'trace', false, true],
  ['why', 'trace', false, true],
  ['menu', 'menu', false, false],
  ['editor', 'shell', false, false],
  ['pager', 'shell', false, false],
] as const)(
  'under the overlay %s, / filters the %s; a terminal has a prompt: %s, the page: %s',
  (overlay, ...expected) => {
    const [terminal, page] = [false, true].map((hasViewsBeside) =>
      fakeModel({ hasViewsBeside }, { screen: 'lesson', overlay }),
    );
    expect([filterTarget(terminal!), isAtPrompt(terminal!), isAtPrompt(page!)]).toEqual(expected);
  },
);

test.each([
  [{ screen: 'welcome' }, 'lessons', false],
  [{ screen: 'list' }, 'lessons', false],
  [{ screen: 'lesson', window: 'help' }, 'help', false],
  [{ screen: 'talk' }, 'shell', false],
  [{ screen: 'talk', isImprovising: true }, 'shell', true],
] as const)('at %j, / filters the %s, and there is a prompt: %s', (where, ...expected) => {
  const model = fakeModel({}, where);
  expect([filterTarget(model), isAtPrompt(model)]).toEqual(expected);
});

test('the help is short until it is expanded or searched, and in a lesson of level 1', () => {
  const states = [{}, { isHelpFull: true }, { find: { asking: undefined, filters: { help: 'a' } } }];
  expect(states.map((state) => isHelpShort(fakeModel(state, { window: 'help' })))).toEqual([true, false, false]);
  expect(isHelpShort(fakeModel({}, { window: 'glossary' }))).toBe(false);
  const isBeginner = (id: string) => isBeginnerLesson(fakeModel({}, { lesson: { ...fakeLesson, id } }));
  expect(['first-look', 'etcd-quorum', 'other'].map(isBeginner)).toEqual([true, false, false]);
});

test('the X-ray is in the way only on top, and only in a terminal', () => {
  const states = [
    { overlays: ['map', 'xray'] },
    { overlays: ['xray', 'map'] },
    { overlays: ['xray'], hasViewsBeside: true },
  ] as const;
  expect(states.map((state) => isXRayInTheWay(fakeModel(state).state))).toEqual([true, false, false]);
});

test.each([
  ['trace', 'etcd', ['a', 'c']],
  ['trace', '', ['c', 'd']],
  [undefined, 'etcd', ['c', 'd']],
] as const)('under the overlay %s, the filter %j leaves these last rows of the trace: %j', (overlay, query, shown) => {
  const rows = [...'xabcd'].map((what) => ({
    atUs: 0,
    from: 'xac'.includes(what) ? 'etcd' : '',
    to: '',
    what,
    kind: 'call' as const,
  }));
  const cluster = { ...fakeProvider(), trace: (count: number) => rows.slice(-count) };
  const filtered = filteredModel(
    fakeModel({ find: { asking: undefined, filters: { trace: query } } }, { cluster, overlay }),
  ).cluster;
  expect([filtered.trace(2).map(({ what }) => what), filtered.revision, filtered.clock().speed]).toEqual([
    shown,
    1,
    10,
  ]);
});

test('the palette lists keys or words, lessons and parts, and terms and objects only for a query', () => {
  const cluster = { ...fakeProvider(), subjects: () => ['taint/web'] };
  const allLessons = [fakeLessons[0]!, { ...fakeLessons[1]!, subject: '' }];
  const rowsFor = (query: string, policy: (typeof POLICIES)['exam' | 'browsing'] = POLICIES.browsing) =>
    paletteRows(fakeModel({}, { screen: 'skills', allLessons, cluster, policy }), createInputLine('palette', query));
  const all = rowsFor(' ');
  const labelsOf = (kind: string) => all.filter(({ action }) => action.kind === kind).map(({ label }) => label);
  expect(all.flatMap(({ action }) => (action.kind === 'key' ? action.name : [])).join(' ')).toBe(
    'v enter p n q l ? ctrl+c',
  );
  expect(labelsOf('lesson')).toEqual([
    'A first look inside · The parts of a cluster',
    'Losing the leader, then the quorum',
  ]);
  expect(labelsOf('command').filter((label) => /taint|^cp-1\/etcd$/.test(label))).toEqual(['cp-1/etcd']);
  expect(rowsFor('taint').map(({ label, remark }) => `${label}, ${remark}`)).toEqual([
    `taint, ${text.find.kinds.word}`,
    `taint/web, ${text.places.xray}`,
  ]);
  expect(rowsFor('atras', POLICIES.exam)[0]?.action).toEqual({ kind: 'command', command: 'back', how: 'back' });
});

test('a memo computes its value again when any input has changed', () => {
  const memo = memoizeLast<number>();
  let count = 0;
  expect(['ab', 'ab', 'ac', 'ac'].map((inputs) => memo([...inputs], () => ++count))).toEqual([1, 1, 2, 2]);
});
