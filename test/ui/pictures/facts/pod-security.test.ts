import { expect, test } from 'vitest';
import type { Thing } from '../../../../src/ui/pictures/facts/thing.ts';
import { byOwnerOf } from '../../../../src/ui/pictures/scene/by-owner/by-owner-of.ts';
import { thingsOf } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { isOfCluster } from '../../../../src/ui/pictures/scene/scene.ts';
import { lessonOf, openCluster } from '../scene/path-cluster.ts';

const label = (...labels: string[]) =>
  `kubectl label ns default --overwrite ${labels.map((each) => `pod-security.kubernetes.io/${each}`).join(' ')}`;

const rowsOf = ({ details }: Thing) =>
  details
    .filter(({ kind }) => kind === 'rule' || kind === 'remark')
    .map(({ health, name, value, word }) => [name, value, word, health].filter(Boolean).join(' '));

async function open() {
  const { run, scene, type } = await openCluster();
  const look = async (entries = ['security'], isSecret = false) => {
    const drawn = await scene(lessonOf(['namespace/default', ...entries], [], { mode: 'learn' }), isSecret);
    const things = isOfCluster(drawn) ? thingsOf(drawn) : [];
    return {
      namespace: things.filter(({ shape }) => shape === 'namespace').flatMap(rowsOf),
      gate: things.filter(({ shape }) => shape === 'policy').flatMap((gate) => [gate.health, ...rowsOf(gate)]),
      outside: (drawn.kind === 'byOwner' ? drawn.groups : []).flatMap(
        ({ gate }) => gate?.refused.map(({ name }) => name) ?? [],
      ),
      pods: things.filter(({ shape }) => shape === 'pod').map((pod) => [pod.word, ...rowsOf(pod)].join(', ')),
      notes: drawn.notes.map(({ text }) => text),
    };
  };
  return { look, run, type };
}

test('a namespace shows its modes, and a pod the strictest level that it meets and its user', async () => {
  const { look, run } = await open();
  const pod = (name: string, spec: object) =>
    `kubectl run ${name} --image=busybox:1.36 --overrides='${JSON.stringify({ spec })}' -- sleep infinity`;
  await run(pod('host', { hostPID: true }), pod('plain', { securityContext: { runAsUser: 1_000 } }));
  expect(await look([])).toMatchObject({ namespace: [], pods: ['Ready', 'Ready'] });
  expect(await look()).toMatchObject({
    namespace: ['Pod Security: no level set'],
    pods: ['Ready, privileged, as root', 'Ready, baseline, as user 1000'],
  });
  await run(label('warn=baseline', 'enforce=privileged'));
  expect((await look()).gate).toEqual(['off', 'enforce privileged', 'warn baseline']);
  expect(await look([])).toMatchObject({
    namespace: [],
    gate: ['off', 'enforce privileged', 'warn baseline'],
    pods: ['Ready, privileged warning', 'Ready, baseline good'],
  });
  expect(await look(['security'], true)).toMatchObject({ namespace: [], gate: [], pods: ['Ready', 'Ready'] });
});

test('a pod is drawn as refused only while the enforced level forbids it, and not while the cause is secret', async () => {
  const { look, run } = await open();
  await run(label('enforce=restricted'), 'kubectl create deployment web --image=nginx:1.27 --replicas=2');
  expect(await look()).toMatchObject({
    gate: ['good', 'enforce restricted'],
    outside: ['2 pods of web'],
    pods: ['refused, baseline warning'],
    notes: ['Pod Security refuses 2 pods'],
  });
  expect(await look(['security'], true)).toMatchObject({ pods: ['', ''], notes: ['2 not created'] });
  await run('kubectl create quota none --hard=pods=0', label('enforce=baseline'));
  expect(await look()).toMatchObject({ pods: ['', ''], notes: ['2 not created'] });
});

test('a pod that the user was refused stands before the gate until the next change', async () => {
  const { look, run, type } = await open();
  await run(label('enforce=restricted'));
  await type('! kubectl run test --image=nginx:1.27', 'kubectl get pods');
  expect((await look()).outside).toEqual(['test']);
  expect((await look(['security'], true)).outside).toEqual([]);
  await run('sleep 1', label('enforce=baseline'));
  expect((await look()).outside).toEqual([]);
});

test('a changed namespace brings no pods beyond those that the entries name, and its frame counts none', async () => {
  const { run, subject } = await openCluster();
  await run('kubectl run one --image=nginx:1.27', 'kubectl run other --image=nginx:1.27');
  const before = await subject(lessonOf(['pod/one', 'security'], [], { mode: 'learn' }));
  const focus = before.focus && { ...before.focus, beganAtUs: before.world.now };
  await run(label('warn=baseline'));
  const things = thingsOf(byOwnerOf({ ...before, focus }));
  expect(things.map(({ name, word }) => [name, word])).toEqual([
    ['default', ''],
    ['Pod Security gate', ''],
    ['one', 'Ready'],
  ]);
});

test('the entry security puts the levels before all other details', async () => {
  const { scene } = await openCluster();
  const drawn = await scene(lessonOf(['namespace/default', 'security'], [], { mode: 'learn' }));
  expect(drawn).toMatchObject({ askedDetails: ['rule'] });
});
