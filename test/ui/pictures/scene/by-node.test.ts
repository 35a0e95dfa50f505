/** The arrangement by node, on real clusters. */
import { expect, test } from 'vitest';
import { awaitState, nothingAwaited } from '../../../../src/lessons/run/script/awaited.ts';
import { isFault } from '../../../../src/ui/pictures/facts/thing.ts';
import { byNodeOf } from '../../../../src/ui/pictures/scene/by-node/by-node-of.ts';
import { thingsOf } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { lessonOf, openCluster } from './path-cluster.ts';

const web = 'kubectl create deployment web --image=nginx:1.27 --replicas=2';
const takeOut = (program: string, host = 'cp-1') => `ssh ${host} mv /etc/kubernetes/manifests/${program}.yaml /root`;

async function openMachines(name?: string) {
  const cluster = await openCluster(name);
  const byNode = async (entries: string[], isSecret = false) =>
    byNodeOf(await cluster.subject(lessonOf(entries), isSecret));
  const machines = (entries: string[], isSecret = false) => byNode(['machines', ...entries], isSecret);
  /** The faults of machines and components, and their remarks. */
  const faults = async (entries: string[], isSecret = false) =>
    thingsOf(await machines(entries, isSecret))
      .filter(({ key, shape }) => shape === 'node' || (shape === 'component' && !/^cp-\d\/(kube-[acs]|etcd)/.test(key)))
      .flatMap((thing) =>
        [...(isFault(thing) ? [thing] : []), ...thing.details].map(({ word }) => `${thing.name}: ${word}`),
      );
  return { ...cluster, byNode, machines, faults };
}

test('a node has what its pods reserve and what they use, and a pod that fits nowhere reserves nothing', async () => {
  const { byNode, run } = await openMachines(
    '{ workers: 1, images: { "cafe/menu:1.0": { cpu: 200m, memory: 40Mi } } }',
  );
  const cpu = async (isSecret = false) => {
    const { nodes, plane } = await byNode(['deployment/menu', 'nodes', 'resources'], isSecret);
    return { ...nodes[0]?.details.find(({ name }) => name === 'cpu'), waiting: plane.waiting.listed[0]?.details };
  };
  const { share = 0, usedShare = 0 } = await cpu();
  await run(`kubectl apply -f - <<< '{ apiVersion: apps/v1, kind: Deployment, metadata: { name: menu }, spec: { replicas: 3,
    selector: { matchLabels: { app: menu } }, template: { metadata: { labels: { app: menu } },
    spec: { containers: [{ name: menu, image: "cafe/menu:1.0", resources: { requests: { cpu: 1500m } } }] } } } }'`);
  const full = await cpu();
  expect(full.share).toBeCloseTo(share + 3 / 4);
  expect(full.usedShare).toBeCloseTo(usedShare + 0.4 / 4);
  expect(full.legend).toMatchObject({ reserved: { value: '3' }, free: { value: '1' } });
  expect(full.waiting).toContainEqual({ kind: 'resource', name: 'requests', value: '1500m CPU' });
  expect((await cpu(true)).usedShare).toBeUndefined();
});

test('pods pile up where they stop, and the component that stops them stays secret', async () => {
  const { byNode, faults, machines, run } = await openMachines();
  await run(web, 'kubectl run other --image=nginx:1.27');
  expect((await byNode(['deployment/web', 'nodes'])).isClosed).toBe(true);
  await run('kubectl create quota few --hard=pods=5');
  await run(takeOut('kube-scheduler'), 'sleep 20', 'kubectl scale deployment web --replicas=5');
  expect(await faults(['deployment/web'], true)).toEqual([]);
  expect(await faults(['deployment/web'])).toEqual(['scheduler: removed']);
  expect((await byNode(['deployment/web', 'nodes'], true)).isClosed).toBe(true);
  expect((await byNode(['deployment/web', 'nodes'])).isClosed).toBe(false);

  const { nodes, plane } = await machines(['deployment/web'], true);
  expect([plane.missingCount, plane.waiting.total, ...nodes.map(({ pods }) => pods.total)]).toEqual([1, 2, 2]);
  expect(plane.scheduler).toMatchObject({ health: 'unrevealed', isMissing: false });
  expect((await machines(['control-plane'])).nodes.map(({ name, pods }) => [name, pods.total])).toEqual([
    ['node-1', 3],
  ]);
});

test('the missing Service of a route stays secret', async () => {
  const { byNode, type } = await openMachines();
  await type('kubectl create ingress shop --rule="shop.example/*=frnot:80"');
  const names = async (isSecret: boolean) =>
    (await byNode(['ingress/shop'], isSecret)).entrances.flat().map(({ name }) => name);
  expect([await names(true), await names(false)]).toEqual([['shop'], ['shop', 'frnot']]);
});

test('the objects that get no place are counted', async () => {
  const { run, subject } = await openCluster();
  await run('for n in $(seq 11); do kubectl create configmap menu-$n; done');
  const { furtherCount, objects } = byNodeOf(await subject());
  expect([objects.length, furtherCount]).toEqual([8, 3]);
});

test('a ReplicaSet without a Deployment lacks pods too, and counts those without an owner', async () => {
  const { machines, run } = await openMachines();
  const spec = `{ replicas: 3, selector: { matchLabels: { run: solo } },
    template: { metadata: { labels: { run: solo } }, spec: { containers: [{ name: main, image: nginx }] } } }`;
  const manifest = `apiVersion: apps/v1\nkind: ReplicaSet\nmetadata: { name: solo }\nspec: ${spec}`;
  await run(takeOut('kube-controller-manager'), 'sleep 20', 'kubectl run solo --image=nginx:1.27');
  await run(`echo '${manifest}' | kubectl create -f -`);
  expect((await machines([])).plane.missingCount).toBe(2);
});

test('a container that outlives its kubelet and its pod is still on its node, until the power goes', async () => {
  const { faults, machines, run } = await openMachines();
  const podsOn = async (isSecret: boolean) => (await machines(['nodes'], isSecret)).nodes[0]?.pods.listed ?? [];
  await run(web, 'kubectl run old --image=nginx:1.27');
  await run('ssh node-1 systemctl stop kubelet', 'kubectl delete pod old --force', 'sleep 45');
  expect(await faults(['nodes'], true)).toEqual(['node-1: NotReady']);
  expect(await faults(['nodes'])).toEqual(['node-1: NotReady', 'kubelet: not running']);
  expect([(await podsOn(true)).length, (await podsOn(false)).at(-1)?.name]).toEqual([2, 'old']);
  await run('fault inject power node-1');
  expect((await machines(['nodes'], true)).nodes[0]?.isMissing).toBeUndefined();
  expect((await machines(['nodes'])).nodes).toMatchObject([
    { isMissing: true, parts: [], pods: { counts: [{ lifecycle: 'gone', count: 2 }] } },
  ]);
});

test("the learner's kubectl gets the error that the scene names", async () => {
  const { machines, type } = await openMachines();
  const notes = async () => (await machines(['control-plane'], true)).notes.map(({ text }) => text);
  const expectError = async (error: string, real = error) => {
    expect(await notes()).toEqual([`kubectl: ${error}`]);
    await type(`kubectl get nodes 2>&1 | grep -q '${real}'`);
  };
  expect(await notes()).toEqual([]);
  await type("echo '192.168.56.11 api.example' >> /etc/hosts");
  await type('kubectl config set-cluster kubernetes --server=https://api.example:6443');
  await expectError('x509: certificate is not valid for api.example', 'x509: certificate is valid for');
  await type('kubectl config set-cluster kubernetes --server=https://192.168.56.11:6444');
  await expectError('connection refused', 'refused');
  await type('fault inject power cp-1');
  await expectError('no route to host');
});

test('the members of etcd show who leads and who is down', async () => {
  const { machines, run } = await openMachines('ha');
  await run('fault inject power cp-3');
  const { apiServer, etcd } = (await machines(['etcd'])).plane;
  expect(etcd.copies.map(({ health }) => health)).toEqual(['good', 'good', 'off']);
  expect(etcd.copies.filter(({ isLeader }) => isLeader)).toHaveLength(1);
  expect([apiServer.word, etcd.word]).toEqual(['no power on cp-3', '2 of 3 vote']);
  const secret = (await machines(['etcd'], true)).plane.etcd;
  expect(secret.copies.map(({ health, isLeader }) => [health, isLeader])).toEqual(Array(3).fill(['unrevealed', false]));
  await run(takeOut('etcd', 'cp-2'), 'sleep 20');
  expect((await machines(['etcd'])).plane.etcd).toMatchObject({ health: 'broken', word: 'no majority' });
});

test('a machine of the control plane has a box only while it is the subject', async () => {
  const { machines } = await openMachines('ha');
  const { nodes, plane } = await machines(['node/cp-2']);
  expect([nodes, plane.machines].map((some) => some.map(({ name }) => name).join(' '))).toEqual([
    'node-1 node-2 node-3 cp-2',
    'cp-1 cp-3',
  ]);
});

test('on bare machines, what is not built yet is dashed and no fault, unlike a unit that exits', async () => {
  const { faults, machines, run } = await openMachines('bare');
  const { nodes, plane } = await machines(['machine/cp-1']);
  for (const thing of [...nodes, plane.apiServer, plane.etcd, plane.scheduler, plane.controllers])
    expect(thing).toMatchObject({ isMissing: true, health: 'off' });
  const unit = (name: string) =>
    `printf '[Service]\\nExecStart=/usr/bin/${name}\\n' | ssh cp-1 'cat > /etc/systemd/system/${name}.service; systemctl start ${name}'`;
  await run(unit('etcd'), unit('kube-apiserver'));
  expect(await faults(['machine/cp-1'])).toEqual(['API server: not running']);
  expect(await faults(['machine/cp-1'], true)).toEqual([]);
  expect((await machines(['machine/cp-1'])).plane.etcd.health).toBe('good');
  await run('ssh cp-1 systemctl stop etcd');
  const secret = (await machines(['machine/cp-1'], true)).plane;
  expect([secret.etcd.isMissing, secret.scheduler.isMissing]).toEqual([false, true]);
});

test('the pod network shows a range that two nodes use, and missing routes', async () => {
  const { faults, run } = await openMachines('bare');
  const range = (node: string, subnet: string) =>
    `echo '{"subnet": "${subnet}"}' | ssh ${node} 'mkdir -p /etc/cni/net.d; cat > /etc/cni/net.d/a.conf'`;
  await run(range('node-1', '10.1.1.0/24'), range('node-2', '10.1.1.0/24'));
  expect(await faults(['pod-network'])).toEqual([
    'node-1: 10.1.1.0/24 is used twice',
    'node-2: 10.1.1.0/24 is used twice',
  ]);
  await run(range('node-2', '10.1.2.0/24'), 'ssh node-1 ip route add 10.1.2.0/24 via 192.168.56.22');
  expect(await faults(['pod-network'])).toEqual(['node-1: 10.1.1.0/24', 'node-2: no route to node-1']);
});

test("a demo's client has a strip at the end of its step, and a workload's pod also stays on its node", async () => {
  const { run, subject, type, world } = await openCluster();
  await run(web, 'kubectl expose deployment web --port=80');
  await type(`kubectl create deployment load --image=busybox -- sh -c 'while true; do wget -qO- web; sleep 1; done'`);
  world.advance(500_000);
  await awaitState(world, { ...nothingAwaited, settles: true }, 0);
  const { links, nodes, visitors } = byNodeOf(await subject());
  expect(visitors.map(({ visits }) => visits.at(-1)?.outcome)).toEqual(['answered']);
  expect(nodes.flatMap(({ pods }) => pods.listed.map(({ group }) => group)).sort()).toEqual(['load', 'web', 'web']);
  expect(links.filter(({ to }) => to === 'service/default/web').map(({ from }) => from)).toEqual([visitors[0]?.key]);
});

test('a pod that the learner has yet to make has a dashed place, until it lands on a node', async () => {
  const { run, subject } = await openCluster();
  const lesson = lessonOf(['nodes', 'pod/web'], [], { mode: 'learn' });
  expect(byNodeOf(await subject(lesson)).objects).toMatchObject([{ key: 'pod/default/web', isMissing: true }]);
  await run('kubectl run web --image=nginx:1.27');
  const { nodes, objects } = byNodeOf(await subject(lesson));
  expect([objects, nodes[0]?.pods.total]).toEqual([[], 1]);
});

test("the page that the learner writes into a web server is among its pod's files", async () => {
  const { run, subject } = await openCluster();
  await run('kubectl run web --image=nginx:1.27');
  await run("kubectl exec web -- sh -c 'echo Café Luna | tee /usr/share/nginx/html/index.html /usr/share/note'");
  const [pod] = byNodeOf(await subject(lessonOf(['nodes', 'pod/web', 'volumes']))).nodes[0]?.pods.listed ?? [];
  expect(pod?.details.filter(({ kind }) => kind === 'file')).toMatchObject([{ value: 'Café Luna' }]);
});
