import { expect, test } from 'vitest';
import { ownerThingOf } from '../../../../src/ui/pictures/facts/pods/owner-of.ts';
import { podOf, podsOf, revisionsOverTime, unlistedPodsOf } from '../../../../src/ui/pictures/facts/pods/pod-of.ts';
import type { DetailKind, Pod, Thing } from '../../../../src/ui/pictures/facts/thing.ts';
import { byOwnerOf } from '../../../../src/ui/pictures/scene/by-owner/by-owner-of.ts';
import { thingsOf } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { viewOf } from '../../../../src/ui/pictures/scene/secrecy/known-view.ts';
import { podsOfEntry, workloadNamed } from '../../../../src/ui/pictures/subject/workloads.ts';
import { boxesOf } from '../scene/outline.ts';
import { lessonOf, openCluster } from '../scene/path-cluster.ts';

const create = (manifest: string) => `kubectl apply -f - <<< '${manifest}'`;
const workload = (kind: string, name: string, image: string, labels: string) =>
  create(`{ apiVersion: apps/v1, kind: ${kind}, metadata: { name: ${name} }, spec: { selector: { matchLabels: { ${labels} } },
    template: { metadata: { labels: { ${labels} } }, spec: { containers: [{ name: main, image: "${image}" }] } } } }`);

const rowsOf = ({ details }: Thing, kind: DetailKind) =>
  details.flatMap((each) => (each.kind === kind ? [each.name, each.value, each.word].filter(Boolean).join(' ') : []));

async function open() {
  const cluster = await openCluster();
  const { subject, world } = cluster;
  return {
    ...cluster,
    async secretDetails(target: string) {
      const things = thingsOf(byOwnerOf(await subject(lessonOf([target]), true)));
      return things.find(({ key }) => key === target.replace('/', '/default/'))?.details ?? [{ kind: 'not drawn' }];
    },
    async owner(target: string, isSecret = false) {
      const object = workloadNamed(world, target);
      if (!object) throw new Error(`${target} does not exist`);
      return ownerThingOf(viewOf(await subject(lessonOf([target]), isSecret)), object);
    },
    async pod(target: string, isSecret = false, ...entries: string[]) {
      const [object] = podsOfEntry(world, target);
      if (!object) throw new Error(`${target} does not exist`);
      return podOf(viewOf(await subject(lessonOf([target, ...entries]), isSecret)), object);
    },
  };
}

const older = { name: '1.27', image: 'nginx:1.27', sign: '■', hue: 0 };
const newer = { name: '1.28', image: 'nginx:1.28', sign: '◆', hue: 1 };

test('a rollout has two ReplicaSets with a hue each, and a rollback brings the first hue back', async () => {
  const { owner, run, subject, type, world } = await open();
  const hues = async () => (await owner('deployment/web')).owners.map(({ revision }) => revision?.hue);
  await run('kubectl create deployment web --image=nginx:1.27 --replicas=2');
  const before = await owner('deployment/web');
  const [first] = before.owners[0]?.pods.listed ?? [];
  expect(boxesOf(before)).toEqual(['1.27 2/2 ready ready']);
  expect(first).toMatchObject({ group: 'web', name: expect.stringMatching(/^\w{5}$/), revision: { hue: undefined } });
  await type('kubectl set image deployment/web nginx=nginx:1.28');
  world.advance(300_000);
  expect(boxesOf(await owner('deployment/web'))).toEqual(['1.27 2/2 ready ready', '1.28 0 → 1 starting']);
  expect(boxesOf(await owner('deployment/web', true))).toEqual([
    'version 1 2/2 ready ready',
    'version 2 0 → 1 starting',
  ]);
  expect(await hues()).toEqual([0, 1]);
  await type('kubectl rollout status deployment/web', 'sleep 3');
  expect(boxesOf(await owner('deployment/web'))).toEqual(['1.27 0/0 gone gone', '1.28 2/2 ready ready']);
  expect((await owner('deployment/web', true)).owners.at(-1)?.revision?.hue).toBeUndefined();
  await run();
  expect(await hues()).toEqual([1]);
  expect(revisionsOverTime(await subject(), first?.key ?? '')(world.now)).toEqual(older);
  await type('kubectl rollout undo deployment/web', 'sleep 0.3');
  expect((await owner('deployment/web')).owners[0]?.revision).toEqual(older);
  await run('sleep 60');
  expect(await hues()).toEqual([undefined]);
});

test('a version keeps its name through a restart and a rollback', async () => {
  const { owner, run, type } = await open();
  const names = async () => (await owner('deployment/web')).owners.map(({ revision }) => revision?.name);
  await run('kubectl create deployment web --image=nginx:1.27');
  await type('kubectl rollout restart deployment/web', 'sleep 0.3');
  expect(await names()).toEqual(['1.27', 'version 2']);
  const restarted = await owner('deployment/web');
  expect(restarted.tally).toEqual({ wanted: 1, ready: 1, hasUnready: true });
  expect(restarted.owners.map(({ revision }) => [revision?.sign, revision?.hue])).toEqual([
    ['■', undefined],
    ['■', undefined],
  ]);
  await run('sleep 60');
  expect(await names()).toEqual(['version 2']);
  await type('kubectl rollout undo deployment/web', 'sleep 0.3');
  expect(await names()).toEqual(['1.27', 'version 2']);
  await run('sleep 60');
  await type('kubectl set image deployment/web nginx=nginx:1.28', 'sleep 0.3');
  expect((await owner('deployment/web')).owners.map(({ revision }) => revision)).toEqual([older, newer]);
});

test('StatefulSets and DaemonSets have revisions, and so have the workloads behind one Service', async () => {
  const { owner, pod, run } = await open();
  for (const kind of ['StatefulSet', 'DaemonSet']) {
    const target = `${kind.toLowerCase()}/db`;
    await run(workload(kind, 'db', 'nginx:1.27', `app: ${kind}`));
    await run(
      `kubectl patch ${target} -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'`,
      `kubectl set image ${target} main=nginx:1.28`,
    );
    expect((await owner(target)).revision, kind).toEqual(newer);
    expect((await pod(target)).revision, kind).toEqual(older);
  }
  await run(workload('Deployment', 'old', 'nginx:1.27', 'app: web, slot: old'));
  await run(workload('Deployment', 'new', 'nginx:1.28', 'app: web, slot: new'), 'kubectl expose deploy old --port=80');
  expect((await pod('deployment/new')).revision).toEqual(newer);
  await run('kubectl expose deploy new --port=80');
  expect((await pod('deployment/new')).revision).toEqual({
    ...older,
    name: '1.28',
    image: 'nginx:1.28',
    hue: undefined,
  });
  await run('kubectl set selector service old app=web');
  expect((await pod('deployment/new')).revision).toEqual(newer);
  expect((await pod('deployment/new', true)).revision).toEqual({
    name: 'version 1',
    image: '',
    sign: '■',
    hue: undefined,
  });
});

test('a pod shows its containers, labels, probes and resources, and none of them while the cause is secret', async () => {
  const { pod, run, secretDetails } = await open();
  await run(
    create(`{ apiVersion: v1, kind: Pod, metadata: { name: web, labels: { app: web, pod-template-hash: x } }, spec: {
      initContainers: [{ name: first, image: "busybox:1.36", command: ["true"] }],
      containers: [{ name: web, image: "nginx:1.27", resources: { requests: { memory: 32Mi }, limits: { memory: 64Mi } },
        readinessProbe: { httpGet: { path: /ready, port: 80 } }, livenessProbe: { tcpSocket: { port: 80 } } }] } }`),
    'kubectl run bare --image=nginx:1.27',
  );
  const web = await pod('pod/web');
  expect(web).toMatchObject({ name: 'web', group: '', lifecycle: 'unready', health: 'warning' });
  expect(rowsOf(web, 'container')).toEqual(['web nginx:1.27', 'first busybox:1.36 init']);
  expect(rowsOf(web, 'label')).toEqual(['app web']);
  expect(rowsOf(web, 'probe')).toEqual(['readiness /ready fails', 'liveness TCP 80 passes']);
  expect(rowsOf(web, 'resource')).toEqual(['requests 32Mi', expect.stringMatching(/^uses \d+Mi, limit 64Mi$/)]);
  expect((await secretDetails('pod/web')).map(({ kind }) => kind)).toEqual(['node']);
  expect(rowsOf(await pod('pod/bare'), 'probe')).toEqual([]);
  expect(rowsOf(await pod('pod/bare', false, 'probes'), 'probe')).toEqual(['no probes']);
});

test('a pod is never green while no container runs, and a container that outlives its kubelet stays', async () => {
  const { owner, pod, run, subject, type } = await open();
  await run('kubectl create deployment web --image=nginx:1.27', 'kubectl run lone --image=nginx:1.27');
  await type('ssh node-1 systemctl stop kubelet', 'kubectl delete pod lone --force');
  expect(await pod('deployment/web')).toMatchObject({ lifecycle: 'ready', word: 'still running' });
  await run();
  expect(unlistedPodsOf(await subject())).toMatchObject([{ name: 'lone', health: 'warning', word: 'still running' }]);
  const secret = viewOf(await subject(lessonOf([]), true));
  expect(secret.facts.unlistedPodsOf(secret)).toEqual([]);
  await run('ssh node-1 systemctl start kubelet');
  await type('ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root', 'sleep 5', 'fault inject power node-1');
  expect(await pod('deployment/web')).toMatchObject({ lifecycle: 'gone', word: 'no power' });
  expect(await pod('deployment/web', true)).toMatchObject({ word: 'not running', health: 'unrevealed' });
  await run('fault heal power node-1', 'sleep 30');
  expect(await pod('deployment/web')).toMatchObject({ lifecycle: 'failing', word: 'not running' });
  expect(await owner('deployment/web')).toMatchObject({ health: 'broken', word: '0/1' });
  expect(await owner('deployment/web', true)).toMatchObject({ health: 'unrevealed', word: '0/1' });
});

test('a Job counts its completions, and a CronJob has its latest Jobs and its next run', async () => {
  const { owner, run, secretDetails } = await open();
  await run(`kubectl create cronjob tick --image=busybox:1.36 --schedule='* * * * *' -- true`, 'sleep 120');
  const cronJob = await owner('cronjob/tick');
  expect(boxesOf(cronJob).slice(0, 2)).toEqual(['1/1 done', '1/1 done']);
  expect(rowsOf(cronJob, 'remark')).toEqual([expect.stringMatching(/^next run in \d+ s$/)]);
  expect(await secretDetails('cronjob/tick')).toEqual([]);
});

test('of many pods a box lists some, and among them those in trouble', () => {
  const podNamed = (index: number): Pod => {
    const state = index === 70 ? ({ lifecycle: 'failing', health: 'broken' } as const) : undefined;
    const names = { key: `${index}`, name: `${index}`, kind: 'Pod', group: '', node: '', word: '', details: [] };
    return { ...names, shape: 'pod', lifecycle: 'ready', health: 'good', ...state };
  };
  const { counts, listed, total } = podsOf(
    Array.from({ length: 100 }, (_, index) => podNamed(index)),
    900,
  );
  expect(listed.map(({ name }) => name).slice(-3)).toEqual(['21', '22', '70']);
  expect(counts.map(({ count, lifecycle }) => `${count} ${lifecycle}`)).toEqual([
    '99 ready',
    '1 failing',
    '900 wanted',
  ]);
  expect(total).toBe(1_000);
});

test('a deleted pod of a server is leaving until it is gone, although kubectl prints Completed at its end', async () => {
  const { pod, run, type, world } = await open();
  await run('kubectl run web --image=nginx:1.27');
  await type('kubectl delete pod web --wait=false');
  const seen = new Set<string>();
  for (; podsOfEntry(world, 'pod/web').length > 0; world.advance(20_000)) {
    const phase = podsOfEntry(world, 'pod/web')[0]?.status?.phase;
    seen.add(`${phase} ${(await pod('pod/web')).lifecycle}`);
  }
  expect([...seen].filter((each) => each.startsWith('Succeeded'))).toEqual(['Succeeded leaving']);
});
