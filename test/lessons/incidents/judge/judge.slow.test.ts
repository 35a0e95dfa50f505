/** The judge and the proof, with right, unusual and wrong repairs. */
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { grade, unmetGoals } from '../../../../src/lessons/exam/grade.ts';
import { repairTemplates } from '../../../../src/lessons/exam/repairs.ts';
import { openCatalogue } from '../../../../src/lessons/incidents/catalogue.ts';
import { draftOf, draftOfCause } from '../../../../src/lessons/incidents/draft.ts';
import type { Catalogue, Cause } from '../../../../src/lessons/incidents/incident.ts';
import { judge } from '../../../../src/lessons/incidents/judge/judge.ts';
import { proveDraft, setUpIncident } from '../../../../src/lessons/incidents/prove.ts';
import { taskOfDraft } from '../../../../src/lessons/incidents/task.ts';
import { enter } from '../../../../src/lessons/start/prepare.ts';
import { setUp } from '../../../../src/lessons/start/set-up.ts';
import { runIn } from '../../../../src/lessons/start/unseen.ts';
import { sweep, VARIATION } from '../../../support/sweep.ts';

const all = openCatalogue(nodeFiles);
const causeOf = (id: string) => all.causes.find((cause) => cause.id === id)!;
const shopWith = (...causes: Cause[]): Catalogue => ({
  ...all,
  systems: all.systems.filter(({ id }) => id === 'shop'),
  causes,
  innocent: all.innocent.filter(({ id }) => id === 'budget'),
});
const plan = { seed: 1, level: 1 };
const policy = await setUpIncident(shopWith(causeOf('policy-port')), plan, nodeFiles);
const cure = policy.incident.causes[0]!.cure.join('\n');

const repairs: [string, string, string[]][] = [
  ['nothing', 'true', ['visitors']],
  [
    'another policy that opens the right port',
    `kubectl get netpol to-db -o yaml | sed 's/name: to-db/name: more/; s/6432/5432/' | kubectl create -f -`,
    [],
  ],
  ['deleting all policies', 'kubectl delete networkpolicies --all', ['fences']],
  ['the cure, and a harmless change undone', `${cure}; kubectl delete pdb web`, ['changes']],
  [
    'the cure, and a new database',
    `${cure}; kubectl delete pvc data-db-0 --wait=false; kubectl delete pod db-0`,
    ['data'],
  ],
  ['the cure, and a claim that goes with its pod', `${cure}; kubectl delete pvc data-db-0 --wait=false`, ['data']],
  ['the cure, and something that only the next release meets', `${cure}; kubectl delete configmap api`, ['release']],
];
const tested = sweep(repairs, ([name]) => name === 'nothing' || name.endsWith('a new database'));

test.each(tested)('after %s, the judge names what fails', async (_, script, failed) => {
  const copy = policy.world.fork();
  expect(await runIn(copy, script)).toMatchObject({ exitCode: 0 });
  const before = copy.hashChain();
  expect((await judge(copy, policy.incident, nodeFiles)).failures.map(({ check }) => check)).toEqual(failed);
  expect(copy.hashChain()).toBe(before);
});

test.each([
  [{ breaks: 'true' }, 'nobody notices it'],
  [{ cure: ['true'] }, 'after the cure'],
  [{ breaks: 'false' }, 'fails'],
])('a draft with %j is refused', VARIATION, async (change, reason) => {
  const draft = draftOf(shopWith({ ...causeOf('ingress-class'), ...change }), plan, 0)!;
  await expect(proveDraft(draft, plan)).rejects.toThrow(reason);
});

test(
  'a repair in the exam comes from the catalogue, and loses credit only for what its text forbids',
  VARIATION,
  async () => {
    const [template] = repairTemplates(shopWith(causeOf('ingress-class')), nodeFiles);
    const task = template!.draw(1, 42);
    const { world, shell } = enter((await setUp(task, nodeFiles)).world);
    const unmet = await unmetGoals(world, task);
    expect(unmet).toEqual(['served', 'holds']);
    await shell.runScript(task.solutions[0]!.join('\n'));
    // An incident refuses this strategy.
    const patch = JSON.stringify({ spec: { strategy: { type: 'Recreate', rollingUpdate: null } } });
    expect(await runIn(world, `kubectl patch deployment api -p '${patch}'`)).toMatchObject({ exitCode: 0 });
    expect(await grade(world, task, unmet)).toMatchObject({ credit: 1 });
    const foundNow = async () => (await grade(world, task, unmet, { patienceSeconds: 0 })).found;
    await runIn(world, 'kubectl scale deployment api --replicas=1; sleep 10');
    expect(await foundNow()).toEqual({ holds: expect.objectContaining({ en: expect.stringContaining('fewer pods') }) });
    await runIn(world, 'kubectl cordon node-1');
    expect((await foundNow())['served']?.en).toBe('The node node-1 is out of service.');
  },
);

test.each([1, 2, 3])(
  'a database with a read-only data volume says so and exits, in system %i',
  VARIATION,
  async (seed) => {
    const draft = draftOfCause(all, causeOf('read-only-mount'), seed)!;
    const { world } = await setUp(taskOfDraft(draft, nodeFiles), nodeFiles);
    const { stdout } = await runIn(world, `kubectl logs ${draft.system.roles['store']}-0; kubectl get statefulsets`);
    expect(stdout).toMatch(/(Read-only file system|must be writable)[\s\S]* 0\/1 /);
  },
);
