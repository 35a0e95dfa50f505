import { expect, test } from 'vitest';
import type { Predicate } from '../../../../src/lessons/task/goal.ts';
import { describePicture } from '../../../../src/ui/tutor/panorama/describe-picture.ts';
import { componentOf } from '../../../../src/ui/tutor/scene/component-of.ts';
import { inspect } from '../../../../src/ui/tutor/xray/inspect.ts';
import { drawPanorama as drawSvg } from '../../../../src/ui/web/drawing/draw-panorama.ts';
import { lessonWith, openScene, pictureNow } from './scene.ts';

const web = 'kubectl create deployment web --image=nginx:1.27 --replicas=2';
const client = 'kubectl run client --image=busybox:1.36 -- sleep infinity';
const reach: Predicate = { kind: 'reach', from: 'pod/client', to: 'http://web/', status: 200 };
const twoReady: Predicate = { kind: 'podsReady', namespace: 'default', selector: 'app=web', count: 2 };
const stop = (host: string, program: string) => `ssh ${host} mv /etc/kubernetes/manifests/${program}.yaml /root`;

test('a Service shows its selector beside the labels only after the secret, and turns green when they match', async () => {
  const { run, says, world } = await openScene();
  const lesson = lessonWith([reach]);
  await run(web, client, 'kubectl expose deployment web --port=80 --selector=app=wbe');
  expect(await says(lesson, true)).toContain('Problem: client: fails');
  expect(await says(lesson, true)).not.toMatch(/wbe|refused|endpoints/);
  expect(await says(lesson)).toMatch(/refused.*no endpoints, selector app=wbe.*2 pods of web: Ready, app=web/);
  const wires = async () => (await pictureNow(world, lesson)).chains.flat().flatMap((card) => card.wires ?? []);
  expect(await wires()).toEqual([]);
  await run('kubectl set selector service web app=web');
  expect(await says(lesson)).toMatch(/answers.*2 endpoints/);
  expect((await wires()).map(({ health }) => health)).toEqual(['good', 'good']);
  expect(await says(lesson)).not.toContain('Problem');
});

test('a URL leads through its Ingress to the Service of the longest path', async () => {
  const { run, says } = await openScene();
  await run('kubectl create ingress shop --rule="shop.example/*=front:80" --rule="shop.example/cart*=cart:80"');
  const lesson = lessonWith([{ ...reach, from: 'laptop', to: 'http://shop.example/cart/1' }]);
  expect(await says(lesson)).toMatch(/Ingress shop: \/\*, \/cart\*, no class.*Problem: Service cart: missing/);
});

test('the rules of a node without kube-proxy go out of date', async () => {
  const { run, says } = await openScene();
  const lesson = lessonWith([reach], { track: 'proxy' });
  await run(web, client, 'kubectl expose deployment web --port=80');
  expect(await says(lesson)).toMatch(/kube-proxy node-\d: rules up to date/);
  await run('kubectl delete daemonset kube-proxy -n kube-system');
  await run('kubectl scale deployment web --replicas=3');
  expect(await says(lesson)).toContain('old rules, down');
  expect(await says(lesson, true)).not.toMatch(/old rules|down/);
});

test('a rollout shows the new and the old ReplicaSet, and the image that cannot be pulled', async () => {
  const { run, says } = await openScene();
  await run(web);
  expect(await says(lessonWith([twoReady]))).not.toContain('Problem');
  await run('kubectl set image deployment web nginx=ngnix:1.27');
  expect(await says(lessonWith([twoReady]))).toMatch(/cannot pull, ngnix.*Problem: 1 pod of web.*new 0\/1, old 2\/2/);
});

test('a container shows its exit code only after the secret', async () => {
  const { run, says } = await openScene();
  await run('kubectl create deployment web --image=busybox:1.36 -- sh -c "exit 3"');
  const lesson = lessonWith([twoReady], { track: 'kubelet' });
  expect(await says(lesson)).toContain('container busybox: exit code 3');
  expect(await says(lesson, true)).not.toContain('exit code');
});

test('each node says why a pod does not fit it', async () => {
  const { run, says } = await openScene();
  await run('kubectl taint node node-1 busy:NoSchedule', 'kubectl cordon node-2', `${web} --replicas=0`);
  await run('kubectl set resources deployment web --requests=cpu=6', 'kubectl scale deployment web --replicas=2');
  const lesson = lessonWith([twoReady], { track: 'scheduler' });
  expect(await says(lesson)).toMatch(
    /Pending, needs 6 CPU.*node-1: taint busy.*node-2: cordoned.*node-3: [\d.]+ CPU free/,
  );
  expect(await says(lesson, true)).not.toMatch(/taint|CPU|cordoned/);
});

test('a claim is drawn with the volume that it does not match', async () => {
  const { run, says } = await openScene();
  const create = (kind: string, spec: string) =>
    `kubectl create -f - <<< '{ apiVersion: v1, kind: ${kind}, metadata: { name: data }, spec: { ${spec} } }'`;
  const claim = (mode: string) =>
    create('PersistentVolumeClaim', `accessModes: [${mode}], resources: { requests: { storage: 1Gi } }`);
  const volume = 'accessModes: [ReadWriteOnce], capacity: { storage: 1Gi }, hostPath: { path: /data }';
  await run(create('PersistentVolume', volume), claim('ReadWriteMany'));
  const lesson = lessonWith([], { picture: ['pvc/data'] });
  expect(await says(lesson)).toMatch(/Pending, ReadWriteMany.*Available, ReadWriteOnce/);
  await run('kubectl delete pvc data', claim('ReadWriteOnce'));
  expect(await says(lesson)).not.toContain('Problem');
});

test('access needs a binding, a role and a rule', async () => {
  const { run, says } = await openScene();
  const asked = { as: 'ines', verb: 'get', resource: 'pods/log', namespace: 'default' };
  const lesson = lessonWith([{ kind: 'canI', ...asked, allowed: true }]);
  expect(await says(lesson)).toContain('RoleBinding: none for ines');
  await run('kubectl create rolebinding ines --role=reader --user=ines');
  expect(await says(lesson)).toContain('Role reader: missing');
  await run('kubectl create role reader --verb=get --resource=pods');
  expect(await says(lesson)).toMatch(/no rule.*forbidden/);
  expect(await says(lesson, true)).not.toContain('no rule');
  await run('kubectl delete role reader', 'kubectl create role reader --verb=get --resource=pods/log');
  expect(await says(lesson)).not.toContain('Problem');
  expect(await says(lessonWith([{ kind: 'canI', ...asked, allowed: false }]))).toContain('Problem: get pods/log');
});

test('the members of etcd show who leads and who is down', async () => {
  const { run, says } = await openScene('ha');
  const lesson = lessonWith([{ kind: 'etcdHealthy', members: 3 }]);
  expect(await says(lesson)).toMatch(/^etcd: 3 of 3 vote, term \d+\. etcd on cp-\d: leader/);
  await run(stop('cp-2', 'etcd'), stop('cp-3', 'etcd'));
  expect(await says(lesson)).toMatch(/no leader.*cp-2: down.*cp-3: down/);
  expect(await says(lesson, true)).not.toContain('down');
});

test('a scheduler that is down stays secret', async () => {
  const { run, says } = await openScene();
  const lesson = lessonWith([], { picture: ['watches'] });
  expect(await says(lesson)).not.toContain('Problem');
  await run(stop('cp-1', 'kube-scheduler'));
  expect(await says(lesson)).toMatch(/Problem: scheduler: down\. controllers: running/);
  expect(await says(lesson, true)).not.toContain('Problem');
});

test('the X-ray opens at the kubelet of a node only once kubectl shows that node as NotReady', async () => {
  const { run, says, world } = await openScene();
  const lesson = lessonWith([{ kind: 'nodesReady', count: 4 }], { track: 'nodes' });
  expect(componentOf(world, lesson)).toBe('cp-1/kubelet');
  await run('ssh node-2 systemctl stop kubelet');
  expect(componentOf(world, lesson)).toBe('node-2/kubelet');
  expect(await says(lesson)).toMatch(/node-2: NotReady.*kubelet on node-2: down/);
  expect(await says(lesson, true)).not.toContain('kubelet');
});

test('an object is drawn with its owner, a cause only after the secret, and an unknown entry as missing', async () => {
  const { run, says } = await openScene();
  const mirror = lessonWith([], { picture: ['lease/kube-node-lease/node-1'] });
  expect(await says(mirror)).toMatch(/^Node node-1: Ready\. Lease node-1/);
  await run('kubectl create configmap menu');
  const lesson = lessonWith([], { picture: ['cause:configmap/menu', 'sausage', 'sausage/a/b'] });
  expect(await says(lesson)).toMatch(
    /^ConfigMap menu: not used.* Problem: sausage: missing. Problem: sausage a\/b: missing.$/,
  );
  expect(await says(lesson, true)).not.toContain('menu');
});

test('healthy pods do not look well while a further condition keeps their goal open', async () => {
  const { run, says } = await openScene();
  await run(web);
  const and: Predicate[] = [{ kind: 'exists', target: 'secret/key' }];
  const lesson = lessonWith([], { goals: { ready: { predicate: twoReady, and, stableForSeconds: 0 } } });
  expect(await says(lesson)).toContain('Problem: Deployment web: goal not met');
});

test('every entry is drawn when objects are gone and the control plane is down', async () => {
  const { run, world } = await openScene();
  const words = 'laptop dns rules containers nodes access control-plane kubectl api-server watches etcd keys'.split(
    ' ',
  );
  const kinds = 'pod pods service ingress gateway httproute rules deployment cronjob node pvc release etcd'.split(' ');
  const odd = ['', '/', '://', 'http://node-1:1', 'pods/=(', 'constructor/x', '\x1b[2J/\n'];
  const entries = [...words, ...odd, ...kinds.flatMap((kind) => [kind, `${kind}/web`])];
  const drawAll = async () => {
    for (const picture of entries.flatMap((entry) => [[entry], [entry, 'nodes'], ['pod/client', 'rules', entry]])) {
      const lesson = lessonWith([twoReady], { picture });
      const drawn = await pictureNow(world, lesson, false, 'es');
      expect(JSON.stringify(drawSvg(drawn, { width: 720 }))).not.toMatch(/NaN|null/);
      expect(describePicture(drawn).join(' ')).not.toMatch(/undefined|NaN|[\x00-\x1f]/);
      for (const box of drawn.chains.flat()) expect(box.word === '').toBe(box.health === 'unrevealed');
      expect(inspect(world, componentOf(world, lesson))).toBeDefined();
    }
  };
  await run(web, client);
  await drawAll();
  await run('kubectl delete nodes --all', 'kubectl delete service kube-dns -n kube-system');
  await run(stop('cp-1', 'kube-apiserver'), stop('cp-1', 'etcd'));
  await drawAll();
  await run('ssh cp-1 rm -r /var/lib/etcd');
  await drawAll();
});

test('a pod waits at the scheduler, and one that is wanted and does not exist is missing at its controller', async () => {
  const { run, world } = await openScene();
  await run(web, stop('cp-1', 'kube-scheduler'));
  await run('kubectl scale deployment web --replicas=3');
  await run(stop('cp-1', 'kube-controller-manager'));
  await run('kubectl scale deployment web --replicas=5');
  const { nodes, plane } = await pictureNow(world);
  expect(nodes.flatMap(({ pods }) => pods.flatMap(({ isLit, lifecycle }) => (isLit ? lifecycle : [])))).toEqual([
    'ready',
    'ready',
  ]);
  expect(plane.waiting.map(({ group, lifecycle }) => [group, lifecycle])).toEqual([['web', 'waiting']]);
  expect(plane.workloads).toMatchObject([{ name: 'web', missing: 2, word: 'wants 5, has 3' }]);
});

test('a container that outlives its kubelet and its pod is still on its node', async () => {
  const { run, says } = await openScene('single');
  await run('kubectl run web --image=nginx:1.27');
  await run('ssh node-1 systemctl stop kubelet', 'kubectl delete pod web --force');
  expect(await says()).toContain('Problem: pod web: still running');
});

test('the pods of a node that does not answer do not count as Ready', async () => {
  const { run, says } = await openScene('single');
  await run(web);
  expect(await says()).toContain('Deployment web: 2 of 2 Ready');
  await run('ssh node-1 systemctl stop kubelet', 'sleep 70');
  expect(await says()).toContain('Problem: Deployment web: 0 of 2 Ready');
});

test('a policy fences the pods that it selects', async () => {
  const { run, world } = await openScene('single');
  const policy =
    '{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: shut }, spec: { podSelector: { matchLabels: { app: web } } } }';
  await run(web, client, `kubectl create -f - <<< '${policy}'`);
  const { chains, nodes } = await pictureNow(world);
  expect(chains.flat()).toMatchObject([{ shape: 'fence', word: 'fences 2 pods', detail: 'admits no one' }]);
  const lit = nodes.flatMap(({ pods }) => pods).filter(({ isLit }) => isLit);
  expect(lit.map(({ group, isFenced }) => [group, isFenced]).sort()).toEqual([
    ['', false],
    ['web', true],
    ['web', true],
  ]);
});

test('the scene repeats the error that ends a component, and that of a container', async () => {
  const { run, says } = await openScene('single');
  await run('kubectl create deployment web --image=busybox:1.36 -- sh -c "echo cannot open /etc/menu; exit 1"');
  await run('ssh cp-1 sed -i s/--leader-elect=true/--sausage/ /etc/kubernetes/manifests/kube-scheduler.yaml');
  expect(await says()).toMatch(
    /exit code 1, cannot open \/etc\/menu.*kube-scheduler cp-1: last error, .*unknown flag: --sausage/,
  );
  expect(await says(lessonWith([twoReady]), true)).not.toMatch(/menu|sausage/);
});

test('a Secret shows the key that a pod needs and that it lacks', async () => {
  const { run, says } = await openScene('single');
  await run(
    web,
    'kubectl create secret generic db --from-literal=user=a',
    'kubectl set env deployment/web --from=secret/db',
  );
  await run('kubectl delete secret db', 'kubectl create secret generic db --from-literal=name=a');
  expect(await says(lessonWith([], { picture: ['secret/db'] }))).toContain('Problem: Secret db: lacks user, key name');
});
