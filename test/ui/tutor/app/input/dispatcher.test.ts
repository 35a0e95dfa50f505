/** Who gets a key or an action, by what is on the screen. */

import { expect, test } from 'vitest';
import { Dispatcher } from '../../../../../src/ui/tutor/app/input/dispatcher.ts';
import { formatSize, pasteTooLong } from '../../../../../src/ui/tutor/app/input/paste-size.ts';
import type { Action } from '../../../../../src/ui/tutor/app/views/action.ts';
import { textInSight } from '../../../../../src/ui/tutor/app/views/text-in-sight.ts';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import { createInputLine } from '../../../../../src/ui/tutor/prompt/find.ts';
import { createPagedText } from '../../../../../src/ui/tutor/prompt/pager/paged-text.ts';
import { createPager, rowsInView } from '../../../../../src/ui/tutor/prompt/pager/pager.ts';
import { lineLimit } from '../../../../../src/ui/tutor/prompt/shell/shell-pane.ts';
import { openDocument } from '../../../../../src/ui/tutor/prompt/text-editor/document.ts';
import { fakeLessons, fakeProvider } from '../../../ink/fake-cluster.ts';
import { inSeries } from '../../modes/lesson/in-mode.ts';
import { stubTutor, text } from '../../stub-tutor.ts';

/** Each is merged into the part of the tutor with its name. */
type Scene = Partial<
  Record<'cluster' | 'measures' | 'model' | 'shell' | 'state' | 'talk' | 'terminal' | 'view', object>
>;

const cluster = fakeProvider();

/** The shell takes every key but Esc. A pane has 5 rows. */
function open(...scenes: Scene[]) {
  const part = (name: keyof Scene) => Object.assign({}, ...scenes.map((scene) => scene[name]));
  const measures = {
    paneRows: () => 5,
    editorRows: () => 5,
    markedLink: () => undefined,
    output: () => ({ height: 5, offset: 10 }),
  };
  const stub = stubTutor((spy) => ({
    state: part('state'),
    model: { allLessons: fakeLessons, ...part('model') },
    view: { measures: { ...measures, ...part('measures') }, ...part('view') },
    cluster: { ...cluster, history: { look: spy('look') }, ...part('cluster') },
    talk: scenes.find(({ talk }) => talk)?.talk,
    shell: {
      terminal: { editor: { line: '' }, scrollback: { offset: 0 }, ...part('terminal') },
      press: (name: string, typed: string) => spy('shell', name !== 'esc')(name || typed),
      ...Object.fromEntries(['submit', 'suggest', 'paste', 'scrollTo'].map((name) => [name, spy(name)])),
      ...part('shell'),
    },
  }));
  return { ...stub, dispatcher: new Dispatcher(stub.tutor) };
}

const over = (overlay: string, state: object = {}): Scene => ({ state: { overlays: [overlay], ...state } });
const on = (screen: string): Scene => ({ model: { screen, policy: POLICIES.browsing } });
const asking = (kind: 'filter' | 'name' | 'palette', line = '', filters = {}): Scene => ({
  state: { find: { asking: createInputLine(kind, line), filters } },
});
const filtering = (filters: object): Scene => ({ state: { find: { filters } } });
const typed: Scene = { terminal: { editor: { line: 'ls' } } };
const beside: Scene = { state: { hasViewsBeside: true } };
const confirming: Scene = { state: { asking: 'quit' } };
const help: Scene = { model: { window: 'help' }, measures: { windowLines: () => 20 } };
const link: Scene = { measures: { markedLink: () => 'dns' } };
const scrollsTab: Scene = { measures: { tabPositionAfter: (distance: (rows: number) => number) => distance(5) } };
const hops: Scene = { cluster: { slowly: { hasHops: true } } };
const talk = (isActing = false): Scene => ({
  model: { screen: 'talk', policy: POLICIES.talk },
  talk: { getSnapshot: () => ({ hasTag: () => isActing }) },
});
const improvising: Scene = { model: { isImprovising: true } };
const editing = (changes: object = {}) =>
  over('editor', { document: { ...openDocument('a\nb\n', 'a.txt'), ...changes } });
const paging = (count: number): Scene => ({
  ...over('pager'),
  terminal: {
    pager: createPager(createPagedText(undefined, '', Array(count).fill('x'.repeat(9))), { columns: 20, rows: 4 }),
  },
});
const selected = (list: string, row: number) => ({ type: 'row.selected', list, row });
const event = (type: string, fields: object = {}) => expect.objectContaining({ type, ...fields });
const cleared = (target: string) => ({ type: 'filter.changed', target, query: '' });
const why = (row: number): Scene => ({
  ...over('why', { why: { row } }),
  measures: { whyHeights: () => [1, 1, 1, 1, 3, 2, 2, 1] },
});

test.each<[string, Scene[], unknown[]]>([
  ['a', [], ['shell a']],
  ['f5', [], ['give hint f5']],
  ['f5', [{ shell: { isSearching: true } }], ['shell f5']],
  ['esc', [confirming], ['shell esc', 'give lessons esc']],
  ['esc', [typed], ['shell esc']],
  ['esc', [{ shell: { press: () => true } }], []],
  ['esc', [filtering({ shell: 'a' })], [cleared('shell')]],
  ['esc', [asking('filter', 'a', { shell: 'a' })], [cleared('shell'), 'inputLine.closed']],
  ['esc', [asking('palette', '', { shell: 'a' })], ['inputLine.closed']],
  ['esc', [over('map')], ['inputLine.closed', 'give close']],
  ['esc', [over('map'), typed], ['shell esc']],
  ['esc', [over('trace')], ['give close esc']],
  ['enter', [beside], ['shell enter']],
  ['enter', [typed], ['shell enter']],
  ['enter', [typed, beside], ['look', 'shell enter']],
  ['enter', [typed, beside, over('trace')], ['look', { type: 'trace.scrolled', top: undefined }, 'shell enter']],
  ['a', [typed, beside], ['shell a']],
  ['f3', [confirming], ['confirmation.dropped', { type: 'inputLine.opened', kind: 'palette' }]],
  ['f3', [asking('palette')], ['inputLine.closed']],
  ['f3', [{ model: { policy: POLICIES.exam } }], [`say ${text.exam.noSearch}`]],

  ['up', [over('xray')], ['shell up']],
  [
    'down up',
    [over('xray'), scrollsTab],
    [event('tab.scrolled', { reading: 1 }), event('tab.scrolled', { reading: -1 })],
  ],
  ['down', [over('xray'), typed], ['shell down']],
  ['enter', [over('xray')], ['shell enter']],
  ['enter', [over('xray'), link], ['give xray dns']],
  ['right', [over('xray', { partId: 'cp-1/etcd' })], [{ type: 'tab.chosen', tab: 'raft', id: 'cp-1/etcd' }]],
  ['right', [over('xray', { partId: 'gone' })], []],
  [
    'left',
    [over('xray'), { cluster: { inspect: () => ({ id: 'x', tabs: [...'abc'], view: { kind: 'a' } }) } }],
    [event('tab.chosen', { tab: 'c' })],
  ],
  [
    'tab shift+tab shift+tab',
    [over('xray', { partId: 'a' }), { cluster: { subjects: () => [...'abc'] } }],
    [...'bac'].map((id) => ({ type: 'part.selected', id })),
  ],

  ['enter', [{ state: { isSlowly: true } }], ['give nextHop enter']],
  ['enter', [{ state: { isSlowly: true } }, typed], ['shell enter']],
  ['left enter', [hops], ['give stepReplay left', 'shell enter']],
  ['left', [hops, over('map')], ['shell left']],
  ['left', [], ['shell left']],

  ['space', [talk()], ['give beatForward space']],
  ['space', [talk(), beside, over('trace')], ['overlays.closed', 'give beatForward space']],
  ['b', [talk(), beside, over('trace')], ['give blank b']],
  ['enter', [talk(), { state: { bigScreen: { markedPart: 0 } } }], ['give goToPart enter']],
  ['ctrl+c', [talk()], ['give quit ctrl+c']],
  ['ctrl+c ctrl+q', [talk(true)], ['give stopCommand ctrl+c', 'give quit ctrl+q']],
  ['ctrl+c', [talk(), { terminal: { isBusy: true } }], ['give stopCommand ctrl+c']],
  ['ctrl+c', [talk(true), improvising], ['shell ctrl+c']],
  ['ctrl+c', [talk(true), on('list')], ['give quit ctrl+c']],
  ['pagedown', [talk(), improvising], ['give beatForward pagedown']],
  ['pagedown', [talk(), improvising, typed], ['scrollTo 6']],
  ['pagedown', [talk(), improvising, { terminal: { scrollback: { offset: 1 } } }], ['scrollTo 6']],
  ['pagedown', [talk(), paging(4)], ['overlays.closed', 'give beatForward pagedown']],
  ['pagedown', [talk(), paging(5)], []],
  ['pagedown', [talk(), editing({ cursor: 2 })], ['overlays.closed', 'give beatForward pagedown']],
  ['pagedown', [talk(), editing()], [event('document.changed')]],
  ['pagedown', [talk(), editing({ text: 'c' })], [event('document.changed')]],

  ['ctrl+p ctrl+q', [{ shell: { refuseDetaching: () => true } }], ['shell ctrl+p']],
  ['ctrl+p ctrl+q', [{ shell: { refuseDetaching: () => false } }], ['shell ctrl+p', 'give quit ctrl+q']],
  ['f1', [editing()], ['give help f1']],
  ['f1', [paging(1)], ['give help f1']],
  ['q', [paging(1)], ['overlay.closed']],
  ['ctrl+s', [editing()], [event('document.changed'), 'give saveDocument']],
  ['n enter', [editing({ prompt: { kind: 'leave' } })], [event('document.changed')]],
  ['z enter', [editing({ prompt: { kind: 'leave' } })], [event('document.changed'), event('document.changed')]],
  ['esc enter', [editing({ prompt: { kind: 'leave' } })], [event('document.changed'), event('document.changed')]],
  ['a enter', [editing()], [event('document.changed'), event('document.changed')]],

  ['enter', [asking('name', ' day ')], ['inputLine.closed', 'give saveAs day']],
  ['enter', [asking('filter')], ['inputLine.closed']],
  ['enter', [asking('filter'), on('list')], ['inputLine.closed', 'give choose']],
  ['enter', [asking('filter'), over('menu')], ['inputLine.closed', 'give menuChoose']],
  ['enter', [asking('palette', 'zzzz')], []],
  ['enter', [asking('palette', 'losing the leader')], ['inputLine.closed', 'window.closed', 'begin etcd-quorum']],
  ['f9', [asking('filter')], []],
  ['left', [asking('filter', 'a')], [event('inputLine.edited')]],
  ['b', [asking('name', 'a')], [event('inputLine.edited')]],
  ['b', [asking('filter', 'a')], [event('inputLine.edited'), { type: 'filter.typed', target: 'shell', query: 'b' }]],

  ['pagedown', [over('map')], ['scrollTo 6']],
  ['pagedown', [{ view: { measures: undefined } }], []],
  ['down end k pageup home', [help], [1, 15, 14, 10, 0].map((top) => ({ type: 'window.scrolled', top }))],
  [
    'down end',
    [over('menu', { menu: { kind: 'faults', path: [], row: 1 } })],
    [selected('menu', 2), selected('menu', 3)],
  ],
  [
    'down ctrl+p',
    [asking('palette'), { measures: { paletteRows: () => 5 } }],
    [selected('palette', 1), selected('palette', 0)],
  ],
  ['pagedown', [why(0)], [selected('why', 3)]],
  ['pagedown', [why(4)], [selected('why', 5)]],
  ['pageup', [why(6)], [selected('why', 5)]],
  ['pageup', [why(4)], [selected('why', 1)]],
  ...['examStart', 'examResult'].map((screen): [string, Scene[], unknown[]] => [
    'pagedown end',
    [on(screen), { state: { exam: { top: 1 } }, measures: { examPage: () => ({ lines: 30, inView: 10 }) } }],
    [10, 20].map((top) => ({ type: 'exam.scrolled', top })),
  ]),
])('the keys %s go to the first that takes them (%#)', (keys, scenes, expected) => {
  const { calls, dispatcher } = open(...scenes);
  for (const key of keys.split(' ')) dispatcher.press(key, key.length === 1 ? key : '');
  expect(calls).toEqual(expected);
});

test('a key says whether it has a meaning here', () => {
  const press = (key: string, ...scenes: Scene[]) => open(...scenes).dispatcher.press(key, '');
  const answers = [press('f5'), press('left'), press('f9', on('list')), press('esc', filtering({ shell: 'a' }))];
  expect(answers).toEqual([true, true, false, true]);
});

const tooLong = 'x'.repeat(lineLimit + 1);
const refusal = `say ${pasteTooLong(tooLong.length, text)}`;

test.each<[Action, Scene[], unknown[]]>([
  [{ kind: 'viewKey', name: 't' }, [beside, over('trace')], ['give timeline t']],
  [{ kind: 'viewKey', name: 't' }, [], []],
  [{ kind: 'line', line: 'ls' }, [], ['submit ls']],
  [{ kind: 'line', line: 'ls' }, [talk()], []],
  [{ kind: 'type', text: 'a b' }, [], ['shell a b']],
  [{ kind: 'type', text: 'a\nb' }, [], ['paste a\nb']],
  [{ kind: 'type', text: tooLong }, [], [refusal]],
  [{ kind: 'setLine', line: 'ls', cursor: 1 }, [], ['suggest ls 1']],
  [{ kind: 'setLine', line: tooLong, cursor: 1 }, [], [refusal]],
  [{ kind: 'compose', line: tooLong }, [], [refusal]],
  [{ kind: 'paste', text: tooLong.slice(1) }, [], [`paste ${tooLong.slice(1)}`]],
  [{ kind: 'paste', text: tooLong }, [], [refusal]],
  [{ kind: 'paste', text: 'a' }, [on('list')], []],
  [{ kind: 'paste', text: 'a' }, [paging(1)], []],
  [{ kind: 'paste', text: 'a' }, [editing()], [event('document.changed')]],
  [
    { kind: 'paste', text: 'a\nb' },
    [asking('filter')],
    [event('inputLine.edited'), event('filter.typed', { query: 'a' })],
  ],
  [{ kind: 'cursor', line: 1, column: 0 }, [], []],
  [{ kind: 'field', text: ' a ' }, [], [event('inputLine.edited'), event('filter.typed', { query: 'a' })]],
  [
    { kind: 'field', text: 'a' },
    [asking('palette')],
    [{ type: 'inputLine.edited', line: createInputLine('palette', 'a') }],
  ],
  [{ kind: 'submit' }, [], []],
  [{ kind: 'close' }, [asking('palette')], ['inputLine.closed']],
  [{ kind: 'close' }, [over('menu'), asking('filter')], ['inputLine.closed', 'give menuBack']],
  [
    { kind: 'close' },
    [over('menu'), help, filtering({ help: 'a' })],
    ['inputLine.closed', cleared('help'), 'give close'],
  ],
  [{ kind: 'scroll', rows: 3 }, [confirming], ['confirmation.dropped', 'scrollTo 7']],
  [{ kind: 'scroll', rows: 30 }, [], ['scrollTo 0']],
  [{ kind: 'scroll', rows: -2 }, [over('timeline')], ['give scrub left', 'give scrub left']],
  [
    { kind: 'scroll', rows: 1 },
    [editing()],
    [event('document.changed', { document: expect.objectContaining({ cursor: 2 }) })],
  ],
  [{ kind: 'row', list: 'why', index: 1 }, [], [selected('why', 1), 'give toRoot']],
  [
    { kind: 'row', list: 'lessons', index: 1 },
    [on('list'), asking('filter')],
    [selected('lessons', 1), 'inputLine.closed', 'give choose'],
  ],
  [{ kind: 'lookAt', atUs: -5 }, [], ['look 0']],
  [
    { kind: 'paneTab', tab: 'xray' },
    [{ state: { partId: 'dns' } }],
    ['look', event('overlay.opened', { partId: 'dns' })],
  ],
  [{ kind: 'paneTab', tab: 'xray' }, [], ['look', expect.stringMatching(/^give xray /)]],
  [
    { kind: 'paneTab', tab: 'xray' },
    [{ state: { partId: 'dns', lesson: inSeries({ areViewsHelp: true }) } }],
    ['look', expect.stringMatching(/^give xray /)],
  ],
  [{ kind: 'paneTab', tab: 'scene' }, [{ state: { partId: 'dns' } }], ['look', 'overlays.closed']],
  [
    { kind: 'paneTab', tab: 'scene' },
    [{ view: { showsTraceAsScene: () => true } }],
    ['look', 'overlays.closed', 'give map'],
  ],
  [
    { kind: 'paneTab', tab: 'scene' },
    [{ view: { showsTraceAsScene: () => true } }, over('map')],
    ['look', 'overlays.closed'],
  ],
])('an action reaches the view on top (%#)', (action, scenes, expected) => {
  const { calls, dispatcher } = open(...scenes);
  dispatcher.perform(action);
  expect(calls).toEqual(expected);
});

test.each([
  [true, ['submit a', 'submit b']],
  [false, ['submit a', 'submit a', 'submit b']],
])('a second click on a command is ignored while the shell is busy: %s', (isBusy, expected) => {
  const { calls, dispatcher } = open({ terminal: { isBusy } });
  for (const line of 'aab') dispatcher.perform({ kind: 'line', line });
  expect(calls).toEqual(expected);
});

test("the page's controls scroll, search and size the pager", () => {
  const { dispatcher, tutor } = open(paging(20));
  const pager = tutor.shell!.terminal.pager!;
  dispatcher.perform({ kind: 'scroll', rows: 2 });
  dispatcher.perform({ kind: 'pagerKeys', names: ['3', 'j', '/'] });
  dispatcher.perform({ kind: 'paste', text: 'x' });
  dispatcher.perform({ kind: 'pagerSize', columns: 5, rows: 2 });
  dispatcher.perform({ kind: 'pagerShift', columns: 3 });
  expect([rowsInView(pager).map(({ line }) => line), pager.typed, pager.column]).toEqual([[5, 6], '/x', 3]);
});

test('a message is dismissed once', () => {
  const { calls, dispatcher } = open({ state: { message: 'Saved.' } });
  dispatcher.dismissMessage();
  dispatcher.dismissMessage();
  expect(calls).toEqual(['message.dismissed']);
});

const output = (lastOutput: string): Scene => ({ terminal: { lastOutput } });

test.each<[Scene[], string]>([
  [[], ''],
  [[output('a\nb\n')], 'a\nb\n'],
  [[output('k8sd1.abc\nSend this text.\n')], 'k8sd1.abc\n'],
  [[output('a'), { state: { lesson: { isFinished: true, result: 'Solved' } } }], 'Solved'],
  [[output('a'), { state: { lesson: { isFinished: false, result: 'Solved' } } }], 'a'],
  [[over('xray')], 'x\ny\n'],
  [
    [over('trace'), { cluster: { trace: () => [{ atUs: 1_000, from: 'a', to: 'b', what: 'c' }] } }],
    '0:00.001\ta\tb\tc\n',
  ],
])('copy takes the text of the view on top (%#)', (scenes, copied) => {
  expect(textInSight(open(...scenes).tutor.model(), () => ['', 'x', 'y ', ''])).toBe(copied);
});

test('the size of a paste is given in KB, and from a million in MB', () => {
  expect([65_536, 999_999, 1_000_000, 2_500_000].map(formatSize)).toEqual(['64 KB', '977 KB', '1.0 MB', '2.5 MB']);
});

test.each([
  [undefined, 'up', 15],
  [undefined, 'pageup', 12],
  [6, 'down', 7],
  [6, 'pagedown', 8],
  [6, 'pageup', 2],
  [12, 'pagedown', undefined],
])('from the row %s of the trace, %s scrolls to %s, by the rows that fit', (top, key, expected) => {
  const rows = Array.from({ length: 20 }, (_, atUs) => ({ atUs }));
  const heightOf = (atUs: number) => ([6, 7, 19].includes(atUs) ? 2 : 1);
  const { dispatcher, tutor } = open(over('trace', { trace: top && { atUs: top, skip: 0 } }), {
    cluster: { trace: (count: number) => rows.slice(-count) },
    measures: { traceHeights: (shown: typeof rows) => shown.map(({ atUs }) => heightOf(atUs)) },
  });
  dispatcher.press(key, '');
  expect(tutor.state.trace?.atUs).toBe(expected);
});
