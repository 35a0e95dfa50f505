/** The rows of the sandbox's menus, and what choosing them does. */

import { expect, test } from 'vitest';
import { createCommands } from '../../../../../src/ui/tutor/app/create-tutor.ts';
import { menuRows } from '../../../../../src/ui/tutor/modes/sandbox/menu.ts';
import { savedMoments } from '../../../../../src/ui/tutor/saving/clusters/sandbox-files.ts';
import { memoryFiles, memoryPlatform } from '../../../../support/memory-platform.ts';
import { callsOf, type Row, spies } from '../../app/commands/give.ts';
import { type Parts, type Spy, saveProblem, settle, stubTutor, text } from '../../stub-tutor.ts';

const { sandbox } = text;
const choices: Record<string, { asks: string; words: string[] }> = {
  '': { asks: 'KIND', words: ['power', 'slow', 'flood'] },
  power: { asks: 'NODE', words: ['node-1'] },
  slow: { asks: 'DELAY', words: [] },
};
const faults = (...names: string[]) => ({
  broken: () => names.map((name, index) => ({ number: index + 1, name })),
  next: (path: string[]) => choices[path.join(' ')] ?? { asks: '', words: [] },
  about: (kind: string) => `about ${kind}`,
});

const base = (spy: Spy): Parts => ({
  options: { platform: memoryPlatform() },
  model: { savedMoments: () => [], sandboxPath: () => undefined },
  cluster: {
    faults: faults(),
    clock: () => ({ atUs: 5_000_000 }),
    name: 'small',
    save: () => '{}',
  },
  shell: spies(spy, 'submit suggest'),
  sandbox: { keep: () => undefined, takeNotices: () => [], place: {}, cluster: {}, replaceByWebsite: spy('website') },
  workspaces: { enterNewSandbox: spy('enter') },
});

const menu = (kind: string, query = '', path: string[] = []) => ({
  state: { menu: { kind, path, row: 0 }, find: { filters: { menu: query } } },
});

test.each([
  [[], menu('faults'), ['power', 'slow', 'flood']],
  [['a'], menu('faults'), [`${sandbox.heal} a`, 'power', 'slow', 'flood']],
  [['a', 'b'], menu('faults', sandbox.heal), ['a', 'b', sandbox.everything].map((name) => `${sandbox.heal} ${name}`)],
  [['a'], menu('faults', '', ['power']), ['node-1']],
  [[], menu('sandbox', '0:00:05'), [sandbox.save]],
])('with the faults %j, the menu has these rows (%#)', (broken, parts, labels) => {
  const { tutor } = stubTutor((spy) => {
    const usual = base(spy);
    return { ...usual, ...parts, cluster: { ...(usual['cluster'] as object), faults: faults(...broken) } };
  });
  expect(menuRows(tutor.model()).map(({ label }) => label)).toEqual(labels);
});

const opened = (kind: string) => ({ type: 'overlay.opened', overlay: 'menu', kind });
const talking = (isOffstage: boolean) => ({
  run: {},
  talk: { send: () => {}, getSnapshot: () => ({ hasTag: () => isOffstage }) },
});
const name = 'small-0-00-05';
const pathOf = (file: string) => `/state/sandbox/${file}.k8sd`;
const inBrowser = {
  options: { platform: { files: { ...memoryFiles(), flush: async () => true }, download: () => {} } },
};
const diskFull = { options: { platform: { files: { ...memoryFiles(), save: () => saveProblem } } } };
const unsaved = `say ${text.save.problem(saveProblem)} ${sandbox.unsaved}`;
const website = menu('sandbox', sandbox.websiteAbout);

test.each<Row>([
  ['faults', {}, [opened('faults')]],
  ['faults', { run: {} }, [`say ${sandbox.onlyThere}`]],
  ['faults', talking(false), [opened('faults')]],
  ['faults', talking(true), []],
  ['sandboxMenu', talking(false), [`say ${sandbox.onlyThere}`]],
  ['menuChoose', menu('faults', 'power'), [{ type: 'menu.navigated', path: ['power'] }]],
  ['menuChoose', menu('faults', '', ['power']), ['overlays.closed', 'submit fault inject power node-1']],
  ['menuChoose', menu('faults', 'slow'), ['overlays.closed', 'suggest fault inject slow ']],
  ['menuChoose', { ...menu('faults', 'flood'), shell: undefined }, ['overlays.closed', 'begin']],
  ['menuChoose', { ...menu('faults'), cluster: { faults: faults('a') } }, ['overlays.closed', 'submit fault heal 1']],
  ['menuChoose', menu('faults', 'zzz'), []],
  ['menuChoose', { ...menu('faults'), model: { isLoading: true } }, []],
  ['menuChoose', menu('sandbox'), [{ type: 'inputLine.opened', kind: 'name', proposal: name }]],
  ['menuChoose', menu('sandbox', sandbox.shareAbout), ['overlays.closed', 'submit share', `say ${sandbox.shared}`]],
  [
    'menuChoose',
    { ...menu('sandbox', sandbox.shareAbout), ...inBrowser },
    ['overlays.closed', 'submit share', `say ${sandbox.sharedInBrowser}`],
  ],
  [
    'menuChoose',
    { ...menu('sandbox', sandbox.shareAbout), ...diskFull },
    ['overlays.closed', 'submit share', `say ${sandbox.shared}`],
  ],
  ['menuChoose', website, ['website', 'load', 'enter', `say ${sandbox.invitation}`]],
  [
    'menuChoose',
    { ...website, sandbox: { keep: () => saveProblem } },
    ['overlays.closed', `${unsaved} ${sandbox.unsavedBeforeReplacing}`, 'load'],
  ],
  [
    'menuChoose',
    { ...website, sandbox: { replaceByWebsite: () => Promise.reject(new Error('no file')) } },
    ['load', `say ${sandbox.failed('no file')}`],
  ],
  ['saveAs - ../my: day', {}, [`say ${sandbox.saved(pathOf('my-day'))}`]],
  ['saveAs', {}, [`say ${sandbox.saved(pathOf(name))}`]],
  ['saveAs', inBrowser, [`say ${sandbox.savedInBrowser}`]],
  ['saveAs', diskFull, [unsaved]],
])('%s acts on the sandbox (%#)', async (line, parts, calls) => {
  expect(await callsOf(line, base, parts)).toEqual(calls);
});

test.each([
  [sandbox.demoAbout, ['overlays.closed', `say ${sandbox.noCommands}`]],
  ['Open: old', [`say ${sandbox.unopened({ ok: false, problem: 'foreign' })}`]],
])('the row "%s" says why nothing came of it', async (query, expected) => {
  let loading: unknown;
  const { calls, tutor } = stubTutor((spy) => ({
    ...base(spy),
    ...menu('sandbox', query),
    model: { savedMoments: () => [{ name: 'old', path: '/state/empty.k8sd', changedAtMs: 0 }], sandboxPath: () => '' },
    load: (work: unknown) => {
      loading = work;
    },
  }));
  createCommands(tutor).menuChoose('', '');
  await loading;
  expect(calls).toEqual(expected);
});

test('a moment that the browser cannot store is downloaded, and is not listed', async () => {
  const files = { ...memoryFiles(), flush: async () => false };
  const { calls, tutor } = stubTutor((spy) => ({
    ...base(spy),
    options: { platform: { files, download: spy('download') } },
  }));
  createCommands(tutor).saveAs('', 'mine');
  await settle();
  expect([calls, files.list('/state/sandbox')]).toEqual([
    ['download mine.k8sd {}\n', `say ${sandbox.downloaded('mine.k8sd')}`],
    undefined,
  ]);
});

test('the menu lists each cluster with its date, and deletes one only after a yes', () => {
  const files = memoryFiles();
  for (const name of ['old', 'open']) files.save(pathOf(name), '{}');
  const changedAtMs = new Date(2027, 0, 8, 19, 5).getTime();
  const { tutor } = stubTutor((spy) => ({
    ...base(spy),
    ...menu('sandbox'),
    options: { platform: { files } },
    model: {
      savedMoments: () => savedMoments(files, '/state/sandbox').map((moment) => ({ ...moment, changedAtMs })),
      sandboxPath: () => pathOf('open'),
    },
  }));
  const rows = () => menuRows(tutor.model()).map(({ about, label }) => `${label} | ${about}`);
  const choose = (row: number) => {
    Object.assign(tutor, { state: { ...tutor.state, menu: { ...tutor.state.menu, row } } });
    createCommands(tutor).menuChoose('', '');
  };
  const date = 'Jan 8, 2027, 19:05';
  expect(rows().slice(-3, -1)).toEqual([`Open: old | ${date}`, `Open: open | ${date} · open now`]);
  for (const [answer, left] of [
    [0, ['old.k8sd', 'open.k8sd']],
    [1, ['open.k8sd']],
  ] as const) {
    choose(rows().length - 1);
    expect(rows()).toEqual([`old | ${date}`]);
    choose(0);
    expect(rows()).toEqual(['No, keep it | ', `Yes, delete old for good | ${date}`]);
    choose(answer);
    expect(files.list('/state/sandbox')).toEqual(left);
  }
});
