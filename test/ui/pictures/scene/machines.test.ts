/** The machines of real clusters. */
import { expect, test } from 'vitest';
import { type MachinesScene, placesOf } from '../../../../src/ui/pictures/scene/scene.ts';
import { signOfNote } from '../../../../src/ui/pictures/scene/signs.ts';
import { lessonOf, openCluster } from './path-cluster.ts';

const web = 'kubectl create deployment web --image=nginx:1.27 --replicas=2';
const takeOut = (program: string, host = 'cp-1') => `ssh ${host} mv /etc/kubernetes/manifests/${program}.yaml /root`;

async function openMachines(name?: string) {
  const cluster = await openCluster(name);
  const machines = async (entries: string[], isSecret = false): Promise<MachinesScene> => {
    const scene = await cluster.scene(lessonOf(['machines', ...entries]), isSecret);
    if (scene.kind !== 'machines') throw new Error(`The scene is a ${scene.kind}.`);
    return scene;
  };
  const notes = async (entries: string[], isSecret = false) => {
    const scene = await machines(entries, isSecret);
    return scene.notes.map((note) =>
      [placesOf(scene).find(({ key }) => key === note.at)?.name, signOfNote(note), note.text].filter(Boolean).join(' '),
    );
  };
  return { ...cluster, machines, notes };
}

test('pods pile up where they stop, and the component that stops them stays secret', async () => {
  const { machines, notes, run } = await openMachines();
  await run(web, 'kubectl run other --image=nginx:1.27');
  await run('kubectl create quota few --hard=pods=5');
  await run(takeOut('kube-scheduler'), 'sleep 20', 'kubectl scale deployment web --replicas=5');
  const symptoms = ['controllers ▲ 1 not created', 'scheduler ▲ 2 Pending'];
  expect(await notes(['deployment/web'], true)).toEqual([...symptoms, 'web: 2 of 5 Ready']);
  expect(await notes(['deployment/web'])).toEqual([...symptoms, 'scheduler ✗ not running', 'web: 2 of 5 Ready']);

  const { controllers, nodes, scheduler } = await machines(['deployment/web'], true);
  expect([controllers, scheduler, ...nodes].map(({ pods }) => pods.total)).toEqual([1, 2, 2]);
  expect(scheduler).toMatchObject({ tone: 'plain', isMissing: false });
  expect(controllers.standsFor).toContain('resourcequota/default/few');
  expect((await machines(['control-plane'])).nodes.map(({ name, pods }) => [name, pods.total])).toEqual([
    ['node-1', 3],
  ]);
});

test('a ReplicaSet without a Deployment lacks pods too, and counts those without an owner', async () => {
  const { machines, run } = await openMachines();
  const spec = `{ replicas: 3, selector: { matchLabels: { run: solo } },
    template: { metadata: { labels: { run: solo } }, spec: { containers: [{ name: main, image: nginx }] } } }`;
  const manifest = `apiVersion: apps/v1\nkind: ReplicaSet\nmetadata: { name: solo }\nspec: ${spec}`;
  await run(takeOut('kube-controller-manager'), 'sleep 20', 'kubectl run solo --image=nginx:1.27');
  await run(`echo '${manifest}' | kubectl create -f -`);
  expect((await machines([])).controllers.pods.total).toBe(2);
});

test('a container that outlives its kubelet and its pod is still on its node, until the power goes', async () => {
  const { machines, notes, run } = await openMachines();
  await run(web, 'kubectl run old --image=nginx:1.27');
  await run('ssh node-1 systemctl stop kubelet', 'kubectl delete pod old --force', 'sleep 45');
  expect(await notes(['nodes'], true)).toEqual(['node-1 ✗ NotReady', 'web: 0 of 2 Ready']);
  expect(await notes(['nodes'])).toEqual([
    'node-1 ✗ NotReady, kubelet not running',
    'node-1 ▲ old runs without a pod',
    'web: 0 of 2 Ready',
  ]);
  await run('fault inject power node-1');
  expect((await machines(['nodes'], true)).nodes).toMatchObject([{ isMissing: undefined }]);
  expect((await machines(['nodes'])).nodes).toMatchObject([
    { isMissing: true, pods: { counts: [{ lifecycle: 'failing', count: 2 }] } },
  ]);
});

test("the learner's kubectl gets the error that the scene names", async () => {
  const { machines, notes, type } = await openMachines();
  expect((await machines(['control-plane'])).nodes).toEqual([]);
  const expectError = async (error: string, real = error) => {
    expect((await notes(['control-plane'], true))[0]).toBe(`✗ kubectl: ${error}`);
    await type(`kubectl get nodes 2>&1 | grep -q '${real}'`);
  };
  expect(await notes(['control-plane'], true)).toEqual([]);
  await type("echo '192.168.56.11 api.example' >> /etc/hosts");
  await type('kubectl config set-cluster kubernetes --server=https://api.example:6443');
  await expectError('x509: certificate is not valid for api.example', 'x509: certificate is valid for');
  await type('kubectl config set-cluster kubernetes --server=https://192.168.56.11:6444');
  await expectError('connection refused', 'refused');
  await type('fault inject power cp-1');
  await expectError('no route to host');
});

test('the members of etcd show who leads and who is down, and one lost machine has one note', async () => {
  const { machines, notes, run } = await openMachines('ha');
  await run('fault inject power cp-3');
  const { copies } = (await machines(['etcd'])).etcd;
  expect(copies.map(({ tone }) => tone)).toEqual(['well', 'well', 'failing']);
  expect(copies.filter(({ isLeader }) => isLeader)).toHaveLength(1);
  expect((await notes(['etcd'])).join('; ')).toMatch(
    /^API server ▲ no power on cp-3; etcd 2 of 3 vote, cp-[12] leads$/,
  );
  expect((await machines(['etcd'], true)).etcd).toMatchObject({ tone: 'plain', copies: [] });
  await run(takeOut('etcd', 'cp-2'), 'sleep 20');
  expect(await notes(['etcd'])).toContain('etcd ✗ no leader');
});

test('of many nodes, those that matter have a box, and one more box counts the others', async () => {
  const { machines, run } = await openMachines('ha');
  await run('kubectl cordon node-3');
  const { apiServer, nodes } = await machines(['node/cp-2']);
  expect(nodes.map(({ name }) => name)).toEqual(['cp-2', 'node-3', '2 more']);
  expect([nodes[0], apiServer].map((place) => place?.standsFor?.includes('cp-2/kubelet'))).toEqual([true, false]);
  expect(apiServer.standsFor).toContain('cp-1/kubelet');
});

test('on bare machines, what is not built yet is dashed and no fault, unlike a unit that exits', async () => {
  const { machines, notes, run } = await openMachines('bare');
  expect(placesOf(await machines(['machine/cp-1'])).slice(1)).toSatisfy((places: MachinesScene['nodes']) =>
    places.every(({ isMissing, tone }) => isMissing && tone === 'plain'),
  );
  const unit = (name: string) =>
    `printf '[Service]\\nExecStart=/usr/bin/${name}\\n' | ssh cp-1 'cat > /etc/systemd/system/${name}.service; systemctl start ${name}'`;
  await run(unit('etcd'), unit('kube-apiserver'));
  expect(await notes(['machine/cp-1'])).toEqual(['API server ✗ not running']);
  expect(await notes(['machine/cp-1'], true)).toEqual([]);
  expect((await machines(['machine/cp-1'])).etcd).toMatchObject({ tone: 'well', isMissing: false });
});

test('the pod network shows a range that two nodes use, and missing routes', async () => {
  const { notes, run } = await openMachines('bare');
  const range = (node: string, subnet: string) =>
    `echo '{"subnet": "${subnet}"}' | ssh ${node} 'mkdir -p /etc/cni/net.d; cat > /etc/cni/net.d/a.conf'`;
  await run(range('node-1', '10.1.1.0/24'), range('node-2', '10.1.1.0/24'));
  expect(await notes(['pod-network'])).toEqual(['✗ node-1, node-2: 10.1.1.0/24 is used twice']);
  await run(range('node-2', '10.1.2.0/24'), 'ssh node-1 ip route add 10.1.2.0/24 via 192.168.56.22');
  expect(await notes(['pod-network'])).toEqual(['node-1 10.1.1.0/24', 'node-2 no route to node-1']);
});
