/** The judge's second result: repairs that bring service back, and do or do not hold until the next morning. */
import { expect, test, vi } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { check } from '../../../src/lessons/goals/goals.ts';
import { openCatalogue } from '../../../src/lessons/incidents/catalogue.ts';
import { draftOfCause } from '../../../src/lessons/incidents/draft.ts';
import type { Cause, Draft } from '../../../src/lessons/incidents/incident.ts';
import { strangerTrouble } from '../../../src/lessons/incidents/judge/cluster.ts';
import { judge } from '../../../src/lessons/incidents/judge/judge.ts';
import { goalsOf } from '../../../src/lessons/incidents/judge/live-goals.ts';
import { judgeMorning, warningsAboutCure } from '../../../src/lessons/incidents/judge/morning.ts';
import { lostRecord } from '../../../src/lessons/incidents/judge/records.ts';
import { taskOfDraft } from '../../../src/lessons/incidents/task.ts';
import { symptomIn } from '../../../src/lessons/incidents/visit.ts';
import { setUp } from '../../../src/lessons/start/set-up.ts';
import { letPass, runIn } from '../../../src/lessons/start/unseen.ts';

const all = openCatalogue(nodeFiles);
const shop = { ...all, systems: all.systems.filter(({ id }) => id === 'shop') };

function draftOf(id: string, change: Partial<Cause> = {}): Draft {
  const cause = all.causes.find((each) => each.id === id)!;
  return draftOfCause(shop, { ...cause, draw: { ...cause.draw, node: ['node-1'] }, ...change }, 1)!;
}

async function repaired(draft: Draft, script: string) {
  const { world } = await setUp(taskOfDraft(draft, nodeFiles), nodeFiles);
  expect(await runIn(world, `set -e; ${script}`)).toMatchObject({ exitCode: 0 });
  return world;
}

const SELECTOR_CURE = 'kubectl set selector service db app=db';
const LABEL_ON_POD = 'kubectl label pod db-0 role=primary';
const fakePage = (text: string) =>
  `kubectl get cm web -o yaml | sed 's|location / { proxy_pass.*|location / { return 200 "${text}"; }|' | kubectl replace -f -; kubectl rollout restart deploy web; sleep 20`;

test.each([
  ['a fake page', 'store-selector', fakePage('jasmine tea saved'), 'data', /lacks some of the old entries/],
  [
    'a fake page with all old rows',
    'store-selector',
    fakePage('jasmine tea sencha-4417 rooibos-9023 saved'),
    'data',
    /lacks an entry that a visitor has saved/,
  ],
  [
    'a label on a pod',
    'store-selector',
    LABEL_ON_POD,
    'morning',
    /^At 06:00 every pod was replaced\. The list of orders .* service\/db looks for pods with app=db,role=primary/,
  ],
  [
    'a setting that a reboot forgets',
    'ip-forward',
    'ssh node-1 sysctl -w net.ipv4.ip_forward=1',
    'morning',
    /^At 06:0\d node-1 rebooted\..* in \/etc\/sysctl\.d\/99-hardening\.conf/,
  ],
  [
    'a scheduler that is gone',
    'store-selector',
    `${SELECTOR_CURE}; ssh cp-1 rm /etc/kubernetes/manifests/kube-scheduler.yaml; sleep 30`,
    'cluster',
    /^A new pod does not start\. .*scheduler/,
  ],
])('after %s, service is back but does not hold', async (_, cause, script, name, detail) => {
  const draft = draftOf(cause);
  expect(await judge(await repaired(draft, script), draft, nodeFiles)).toMatchObject({
    restored: true,
    holds: false,
    failures: [{ check: name, detail: { en: expect.stringMatching(detail) } }],
  });
});

test('a slow release, and more replicas than a harmless change has asked for, are no fault', async () => {
  const more = JSON.stringify(all.innocent.find(({ id }) => id === 'more-replicas'));
  const innocent = [JSON.parse(more.replaceAll('<namespace>', 'shop').replaceAll('<front>', 'web'))];
  const draft = { ...draftOf('scaled-to-zero'), innocent };
  const world = await repaired(
    draft,
    "kubectl scale deploy api --replicas=2; kubectl patch deploy api -p 'spec: {minReadySeconds: 90}'; kubectl scale deploy web --replicas=6",
  );
  expect(await judge(world, draft, nodeFiles)).toEqual({ restored: true, holds: true, failures: [] });
  await runIn(world, 'kubectl scale deploy web --replicas=3');
  expect((await judge(world, draft, nodeFiles)).failures).toMatchObject([{ check: 'changes' }]);
});

test("a fence that is open only to pods of the system's own namespace is found", async () => {
  const draft = draftOf('store-selector');
  const policy = "kubectl patch netpol to-db -p 'spec: {ingress: [{from: [{podSelector: {}}]}]}'";
  const found = await strangerTrouble(await repaired(draft, policy), draft.system);
  expect(found).toMatchObject({ check: 'fences', detail: { en: expect.stringContaining('connect to db') } });
});

test("the cure of a pack's cause passes although it does not hold, and its author is warned", async () => {
  const draft = draftOf('store-selector', { origin: 'pack', cure: [LABEL_ON_POD] });
  expect(await judge(await repaired(draft, LABEL_ON_POD), draft, nodeFiles)).toMatchObject({ holds: true });
  expect(await warningsAboutCure(draft, nodeFiles)).toEqual([expect.stringContaining('every pod was replaced')]);
});

test('the goal says that the night is being tried, and a change abandons that night', async () => {
  const draft = draftOf('store-selector');
  const world = await repaired(draft, `${LABEL_ON_POD}; sleep 5`);
  const { predicate } = goalsOf(draft, nodeFiles, true).holds;
  const detail = async () => (await check(world, predicate)).detail.en;
  expect(await detail()).toMatch(/^Trying the night/);
  await letPass(world, 6);
  // This check shows that service is back, however late it comes.
  expect(await detail()).toMatch(/^Trying the night/);
  const waiting = detail();
  await runIn(world, fakePage('jasmine tea saved'));
  expect(await waiting).toMatch(/^Trying the night/);
  await detail();
  await letPass(world, 6);
  await detail();
  expect(await detail()).toMatch(/lacks some of the old entries/);
});

test('an uncordon does not hold while the updater drains the node again', async () => {
  const draft = draftOf('drain-meets-budget');
  const uncordon = 'kubectl uncordon -l update=pending';
  const world = await repaired(draft, `sleep 12; ${uncordon}; kubectl wait --for=condition=Ready pod/db-0; sleep 3`);
  expect((await judgeMorning(world, draft, nodeFiles))?.detail.en).toMatch(
    /you left, and it went wrong again.*node-\d/,
  );
});

test('a page that fails is not said to have lost its entries', async () => {
  const draft = draftOf('store-selector');
  const found = await lostRecord(await repaired(draft, 'true'), draft.system, []);
  expect(found).toMatchObject({ check: 'morning', detail: { en: 'The list of orders sometimes fails.' } });
});

test('the judge of a resumed incident looks for the snapshot of the healthy system', async () => {
  const draft = draftOf('store-selector');
  const world = await repaired(draft, SELECTOR_CURE);
  // This process has not opened such a system yet.
  const resumed = { ...draft, system: { ...draft.system, after: `${draft.system.after}\ntrue` } };
  const read = (recipe: string) => Promise.reject(new Error(`asked for ${recipe}`));
  await expect(judge(world, resumed, { ...nodeFiles, snapshots: { read } })).rejects.toThrow(
    /^asked for .*system\.yaml/,
  );
});

test('visitors meet a crowd in the same way on a fast and on a slow computer', async () => {
  const draft = draftOf('cpu-throttled');
  const world = await repaired(draft, 'true');
  const visitWith = async (msPerLook: number) => {
    const copy = world.fork();
    let now = performance.now();
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += msPerLook));
    const symptom = await symptomIn(copy, draft).finally(() => clock.mockRestore());
    return [symptom?.kind, copy.hashChain()];
  };
  expect(await visitWith(0)).toEqual(await visitWith(10));
});
