/** The steps of the night, each with a repair that only this step finds out. */
import { expect, test } from 'vitest';
import type { Demand } from '../../../../src/lessons/incidents/failure.ts';
import type { Draft } from '../../../../src/lessons/incidents/incident.ts';
import { tryNight } from '../../../../src/lessons/incidents/judge/night.ts';
import { both } from '../../../support/both-languages.ts';
import { cause, draftIn, journey, kiosk, kioskAfter } from '../kiosk.ts';

const DEMANDS: readonly Demand[] = ['records', 'strangers', 'cluster', 'pods', 'reboots', 'hours'];
const PAUSE = 'kubectl rollout pause deploy app';

/** Clock times become their hour. */
async function nightAfter(script: string, asked: readonly Demand[], draft: Draft = draftIn({}), isWanted = true) {
  const leftOut = DEMANDS.filter((demand) => !asked.includes(demand));
  const found = await tryNight(await kioskAfter(script), draft, { leftOut, isWanted: () => isWanted, onProgress() {} });
  return found && [found.check, found.demand, found.detail.en.replace(/:\d\d/, ' h').replace(/app-\S+/, 'app')];
}

test('a healthy system lasts through its steps, and reports how far the night is', async () => {
  const shares: number[] = [];
  const watcher = { isWanted: () => true, onProgress: (share: number) => shares.push(share) };
  expect(await tryNight(await kioskAfter(), draftIn({}), { leftOut: ['reboots'], ...watcher })).toBeUndefined();
  expect(shares).toEqual(shares.toSorted((a, b) => a - b));
  expect([shares[0], shares.at(-1)]).toEqual([expect.closeTo(0, 1), expect.closeTo(0.98, 1)]);
});

test('the release comes in the morning, or at once if the hours are left out, and not if nobody waits for the result', async () => {
  const refusedAt = (hour: string) => ['release', undefined, `At ${hour} h the next release began. It was refused.`];
  expect(await nightAfter(PAUSE, ['hours'])).toEqual(refusedAt('06'));
  expect(await nightAfter(PAUSE, [])).toEqual(refusedAt('09'));
  expect(await nightAfter(PAUSE, [], draftIn({}), false)).toBeUndefined();
});

const LABEL_BY_HAND = (name: string) =>
  `kubectl label pods -l app=${name} by=hand; kubectl set selector service ${name} by=hand; sleep 2`;
const withForm = draftIn({ journeys: [journey('/'), journey('/', { send: 'flower=rose' })] });
const withRows = (...oldRows: string[]) => draftIn({ journeys: [journey('/', { oldRows })] });
const alert = { ...both('Full.'), name: 'Full', measure: 'echo 2', above: 1 };
const KEEPER = 'kubectl create deploy keeper --image=busybox:1.36 -- sleep 70; sleep 5';

test.each<[string, string, Demand[], Draft | undefined, unknown[] | undefined]>([
  [
    'a form whose entries are lost',
    '',
    ['records'],
    withForm,
    ['data', 'records', 'The page / lacks an entry that a visitor has saved.'],
  ],
  ['such a form if the records are left out', '', [], withForm, undefined],
  [
    'lost old rows',
    '',
    ['records'],
    withRows('tulips', 'lilies'),
    ['data', 'records', 'The page / lacks some of the old entries.'],
  ],
  ['old rows that are there', '', ['records'], withRows('tulips'), undefined],
  [
    'a ConfigMap that new pods lack',
    'kubectl delete configmap prices',
    [],
    undefined,
    ['release', undefined, 'At 09 h the next release began. It hangs at app.'],
  ],
  [
    'a label that the release loses',
    LABEL_BY_HAND('app'),
    [],
    undefined,
    ['release', undefined, 'At 09 h the next release began. The page / answers HTTP 502.'],
  ],
  [
    'a label that a new pod loses',
    LABEL_BY_HAND('gate'),
    ['pods'],
    undefined,
    ['morning', 'pods', expect.stringContaining('At 09 h every pod was replaced. The page /')],
  ],
  [
    'a kubelet that does not start at boot',
    'ssh cp-1 systemctl disable kubelet',
    ['reboots', 'cluster'],
    undefined,
    [expect.any(String), 'reboots', expect.stringContaining('At 09 h cp-1 rebooted.')],
  ],
  [
    'a store that ends by itself',
    KEEPER,
    ['hours'],
    draftIn({ roles: { ...kiosk.roles, store: ['keeper'] } }),
    ['morning', 'hours', expect.stringMatching(/^By 06 h it had gone wrong by itself. The pod keeper-\S+ has stopped/)],
  ],
  [
    'an alert that fires in the morning',
    '',
    ['hours'],
    draftIn({}, [cause('disk', { alert })]),
    ['morning', 'hours', 'At 06 h the team came in. The alert Full fires: Full.'],
  ],
  [
    'a cordoned node',
    'kubectl cordon cp-1',
    ['cluster'],
    undefined,
    ['cluster', 'cluster', 'The node cp-1 is out of service.'],
  ],
  ['such a node if the cluster is left out', 'kubectl cordon cp-1', [], undefined, undefined],
  [
    'a namespace that refuses new pods',
    'kubectl -n default create quota none --hard=pods=0; sleep 2',
    ['strangers'],
    undefined,
    ['cluster', 'strangers', 'A new pod does not start.'],
  ],
])('what the night finds of %s', async (_, script, asked, draft, found) => {
  expect(await nightAfter(script, asked, draft)).toEqual(found);
});
