/** The rows of the sandbox's menus, and what choosing them does. */

import { expect, test } from 'vitest';
import { createCommands } from '../../../../../src/ui/tutor/app/create-tutor.ts';
import { menuRows } from '../../../../../src/ui/tutor/modes/sandbox/menu.ts';
import { memoryFiles, memoryPlatform } from '../../../../support/memory-platform.ts';
import { callsOf, type Row, spies } from '../../app/commands/give.ts';
import { type Parts, type Spy, saveProblem, stubTutor, text } from '../../stub-tutor.ts';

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
  model: { savedMoments: () => [] },
  cluster: {
    faults: faults(),
    clock: () => ({ atUs: 5_000_000 }),
    cluster: () => ({ name: 'small' }),
    save: () => '{}',
  },
  shell: spies(spy, 'submit suggest'),
  sandbox: { markAsSaved: () => {}, replaceByWebsite: spy('website') },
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
const inBrowser = { options: { platform: { files: { ...memoryFiles(), save: () => undefined }, download: () => {} } } };
const diskFull = { options: { platform: { files: { ...memoryFiles(), save: () => saveProblem } } } };
const unsaved = `say ${text.save.problem(saveProblem)}`;
const website = menu('sandbox', sandbox.websiteAbout);
const changed = { sandbox: { hasUnsavedChanges: true } };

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
    { ...website, ...changed },
    ['website', 'load', 'enter', `say ${sandbox.invitation}`, `say ${sandbox.previousKept(name)}`],
  ],
  ['menuChoose', { ...website, ...changed, ...diskFull }, [unsaved, 'overlays.closed', 'load']],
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
  ['/state/empty', [`say ${sandbox.unopened({ ok: false, problem: 'foreign' })}`]],
])('the row "%s" says why nothing came of it', async (query, expected) => {
  let loading: unknown;
  const { calls, tutor } = stubTutor((spy) => ({
    ...base(spy),
    ...menu('sandbox', query),
    model: { savedMoments: () => [{ name: 'old', path: '/state/empty.k8sd' }] },
    load: (work: unknown) => {
      loading = work;
    },
  }));
  createCommands(tutor).menuChoose('', '');
  await loading;
  expect(calls).toEqual(expected);
});
