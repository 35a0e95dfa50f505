/** Which hint of an incident comes next, and when the tutor looks for workarounds. */
import { expect, test } from 'vitest';
import { causeMet } from '../../../src/lessons/incidents/hints/cause-met.ts';
import {
  type HintSituation,
  hasNextHint,
  isRequestHintNext,
  nextHint,
} from '../../../src/lessons/incidents/hints/next-hint.ts';
import { watchWorkarounds } from '../../../src/lessons/incidents/hints/workaround-watch.ts';
import { hopNow } from '../../../src/lessons/incidents/hop.ts';
import type { Hop } from '../../../src/lessons/incidents/incident.ts';
import type { GivenHint } from '../../../src/lessons/incidents/trail.ts';
import type { World } from '../../../src/sim/cluster/world.ts';
import { both } from '../../support/both-languages.ts';
import { cause, incidentWith, kioskAfter } from './kiosk.ts';

const selector = cause('selector', { look: 'look', cure: ['one', 'two'] });
const machine = cause('machine', { subject: 'Node/node-1', stopsApi: true });
const hop: Hop = { kind: 'content', at: 'app' };
const WRONG_ANSWER = '(09:30:00) The request succeeds, and `app` gives the wrong answer.';

/** A cluster of which only the inputs are known. */
const worldWith = (...types: string[]) =>
  ({ inputCount: 5, inputsSince: () => types.map((type) => ({ input: { type } })) }) as unknown as World;
const changed = worldWith('packet', 'write-file');
const given = (...keys: string[]): GivenHint[] =>
  keys.map((key) => ({ key, text: both(''), inputs: 0, state: JSON.stringify(hop) }));
const ALL = given('now 0', 'selector object', 'selector command', 'selector cure');

function situation(fields: Partial<HintSituation>): HintSituation {
  const clockMs = Date.parse('2027-01-04T09:30:00Z');
  return {
    incident: incidentWith([selector]),
    world: worldWith('packet'),
    files: undefined,
    clockMs,
    given: [],
    left: [selector],
    hop,
    morning: undefined,
    ...fields,
  };
}

test.each<[string, Partial<HintSituation>, string, string]>([
  ['at first', {}, 'now 0', WRONG_ANSWER],
  ['after the request', { given: ALL.slice(0, 1) }, 'selector object', 'Look closely at the Service `app` in `kiosk`.'],
  ['after the object', { given: ALL.slice(0, 2) }, 'selector command', 'This shows it: `look`'],
  ['after the command', { given: ALL.slice(0, 3) }, 'selector cure', 'The selector was wrong. The cure: `one; two`'],
  ['after the cure', { given: ALL, world: changed }, 'now 4', WRONG_ANSWER],
  ['after a change without effect', { given: given('now 0'), world: changed }, 'selector object', 'Look closely'],
  [
    'after a change that moves the failure',
    { given: given('now 0'), world: changed, hop: { kind: 'api', at: '' } },
    'now 1',
    'The API server',
  ],
  [
    'when the failure moves by itself',
    { given: given('now 0'), hop: { kind: 'api', at: '' } },
    'selector object',
    'Look closely',
  ],
  [
    'for a machine',
    { given: given('now 0'), left: [machine, selector] },
    'machine object',
    'Look at the machine `node-1`',
  ],
  [
    'for the cause that the last hint was about',
    { given: ALL.slice(0, 2), left: [machine, selector] },
    'selector command',
    'This shows it',
  ],
  [
    'when service is back beside a cause',
    { hop: undefined },
    'now 0',
    ') Service is back. But a cause is still there.',
  ],
  [
    'when all is repaired',
    { hop: undefined, left: [] },
    'now 0',
    ') The cause is gone. Service is back. What is left is',
  ],
  [
    'when the night has failed',
    { hop: undefined, left: [], morning: both('It hangs.'), incident: incidentWith([selector, machine]) },
    'now 0',
    'All causes are gone. Service is back. But it does not hold. It hangs.',
  ],
])('the hint %s', async (_, fields, key, text) => {
  expect(await nextHint(situation(fields))).toMatchObject({
    key,
    text: { en: expect.stringContaining(text) },
    inputs: 5,
  });
});

test('a hint about the request knows its state, without the time that a slow answer takes', async () => {
  const slow = (totalMs: number) => ({ hop: { kind: 'slow', at: 'app', totalMs, ownMs: 1 } as const });
  const cases = [slow(1_500), slow(2_500), { hop: undefined }, { hop: undefined, morning: both('') }];
  const hints = await Promise.all(cases.map((fields) => nextHint(situation(fields))));
  expect(hints.map(({ state }) => state)).toEqual([
    hints[1]?.state,
    expect.stringContaining('slow'),
    'served',
    'refused',
  ]);
});

test.each([
  ['', 'The cause is gone. The request succeeds'],
  [`${cause('').breaks}; sleep 2`, 'The cause is gone. This is still in the way: '],
])('when the cause is gone and requests fail after `%s`, the hint says what why finds', async (script, text) => {
  expect((await nextHint(situation({ left: [], world: await kioskAfter(script) }))).text.en).toContain(text);
});

test.each<[string, Partial<HintSituation>, boolean, boolean]>([
  ['at first', {}, true, true],
  ['after the request', { given: ALL.slice(0, 1) }, true, false],
  ['after all hints', { given: ALL }, false, false],
  ['after all hints on one of two causes', { given: ALL, left: [selector, machine] }, true, false],
  ['after all hints and a change', { given: ALL, world: changed }, true, false],
  ['without a cause', { given: ALL, left: [] }, true, false],
  ['at first, without a cause', { left: [] }, true, false],
  ['at first, when service is back', { hop: undefined }, true, false],
])('whether there is a hint %s, and whether it is only about the request', (_, fields, hasHint, isAboutRequest) => {
  expect([hasNextHint(situation(fields)), isRequestHintNext(situation(fields))]).toEqual([hasHint, isAboutRequest]);
});

test('a request meets the cause whose cure changes how it ends, unless another one stops the API', async () => {
  const [met, hidden] = [cause('met'), cause('hidden', { cure: ['true'] })];
  const [world, draft] = [await kioskAfter(`${met.breaks}; sleep 2`), incidentWith([hidden, met])];
  const now = await hopNow(world, draft, undefined);
  expect(await causeMet(world, draft, [hidden, met], now, undefined)).toBe(met);
  expect((await causeMet(world, draft, [{ ...hidden, stopsApi: true }, met], now, undefined))?.id).toBe('hidden');
  expect(await causeMet(world, draft, [hidden, met], undefined, undefined)).toBe(hidden);
});

const edit = (fields: object = {}) => ({ kind: 'object', at: 'service/kiosk/app', ...fields });
const problem = (state: string) => ({ at: 'service/kiosk/app', state });

test.each<[string, object, boolean]>([
  ['nothing', {}, false],
  ['a return of the service', { isServiceBack: true }, true],
  ['an earlier workaround', { known: ['selector'] }, true],
  ['a restart', { edits: [edit({ kind: 'restart' })] }, false],
  ['a command in a container', { edits: [edit({ kind: 'restart', isScratch: true })] }, true],
  ['an edit that has removed a cause', { edits: [edit()], problems: [problem('fading')] }, false],
  [
    'an edit of an object that still has a cause',
    { edits: [edit()], problems: [problem('fading'), problem('present')] },
    true,
  ],
  [
    'a further edit elsewhere',
    { edits: [edit(), edit({ at: 'service/kiosk/gate' })], problems: [problem('fading')] },
    true,
  ],
])('after %s, an experiment looks for workarounds, or not', async (_, fields, isTried) => {
  let copies = 0;
  // The experiment begins with a copy of the cluster.
  const world = {
    fork: () => {
      copies++;
      throw new Error('no cluster');
    },
  } as unknown as World;
  const found: unknown[] = [];
  const watch = watchWorkarounds(world, incidentWith([selector]), undefined, (ids) => found.push(ids));
  const repair = { edits: [], problems: [], present: [selector], known: [], isServiceBack: false, ...fields };
  watch.notice(repair);
  watch.notice(repair);
  await watch.finished().catch(() => {});
  expect([copies, found]).toEqual(isTried ? [1, []] : [0, [[]]]);
});
