import { expect, test } from 'vitest';
import type { Predicate } from '../../../../src/lessons/format/task/goal.ts';
import { thingsOf, visitorsOf } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { componentOf } from '../../../../src/ui/pictures/scene/component-of.ts';
import { describeScene } from '../../../../src/ui/pictures/scene/describe-scene.ts';
import { isOfCluster } from '../../../../src/ui/pictures/scene/scene.ts';
import { sceneOf } from '../../../../src/ui/pictures/scene/scene-of.ts';
import { subjectOf } from '../../../../src/ui/pictures/subject/subject.ts';
import { inspect } from '../../../../src/ui/pictures/xray/inspect.ts';
import { outlineOf } from './outline.ts';
import { focusOn, lessonOf, openCluster } from './path-cluster.ts';

const web = 'kubectl create deployment web --image=nginx:1.27 --replicas=2';
const client = 'kubectl run client --image=busybox:1.36 -- sleep infinity';
const threeReady: Predicate = { kind: 'podsReady', namespace: 'default', selector: 'app=web', count: 3 };
const create = (manifest: string) => `kubectl create -f - <<< '${manifest}'`;

const tier = (name: string, rest = '') => [
  `kubectl create deployment ${name} --image=nginx:1.27 ${rest}`,
  `kubectl expose deployment ${name} --port=80 ${rest}`,
];

test('a Service stands above the workload that it is meant for, and above the others that it picks once that is no secret', async () => {
  const { line, run } = await openCluster();
  const lesson = lessonOf(['pod/client', 'service/web']);
  const both = async () => [await line(lesson, true), await line(lesson)];
  await run(web, client, 'kubectl expose deployment web --port=80 --selector=app=wbe');
  expect(await both()).toEqual(['client → (web)[web 2/2]', 'client → (web)[web 2/2]']);
  await run('kubectl run green --image=nginx:1.27 -l app=wbe');
  expect(await both()).toEqual(['client → (web)[web 2/2]', 'client → (web)[web 2/2]<green>']);
  await run('kubectl delete service web', 'kubectl create service externalname web --external-name=web.example');
  expect(await both()).toEqual(['client → (web)', 'client → (web)']);
});

test('while the cause is secret, a Service that picks several workloads has their pods in one box', async () => {
  const { line, run } = await openCluster();
  await run(
    ...['blue', 'green'].map((name) => `kubectl create deployment ${name} --image=nginx:1.27`),
    ...['blue', 'green'].map(
      (name) => `kubectl patch deploy ${name} -p '{"spec":{"template":{"metadata":{"labels":{"for":"menu"}}}}}'`,
    ),
    'kubectl expose deployment blue --name=menu --port=80 --selector=for=menu',
    create(
      '{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: shut }, spec: { podSelector: {} } }',
    ),
  );
  expect(await line(lessonOf(['service/menu']), true)).toMatch(/^\(menu\)<\w{5} \w{5}>$/);
  expect(await line(lessonOf(['service/menu']))).toBe('(menu)[blue 1/1][green 1/1]');
  expect(await line(lessonOf(['deploy/blue', 'deploy/green', 'netpol/shut']))).toBe(
    '#shut[blue 1/1] → #shut[green 1/1]',
  );
});

test('a box counts as kubectl does, and shows the status of its worst pod also while the cause is secret', async () => {
  const { line, run, type, world } = await openCluster();
  const lesson = lessonOf([], [threeReady]);
  await type(web);
  world.advance(300_000);
  expect(await line(lesson)).toBe('[web 0/2]');
  await run();
  expect(await line(lesson)).toBe('[web 2/2]');
  await run(
    `kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","image":"own:1","imagePullPolicy":"Never"}]}}}}'`,
  );
  expect(await line(lesson, true)).toBe('[web 2/2]; web: ✗ 1 ErrImageNeverPull');
  await run('kubectl rollout undo deployment web', 'kubectl create quota few --hard=pods=2', 'sleep 5');
  await run('kubectl scale deployment web --replicas=5');
  expect(await line(lesson, true)).toBe('[web 2/5]; web: ▲ 3 not created');
  await run('kubectl scale deployment web --replicas=0');
  expect(await line(lesson, true)).toBe('[web 0/0]; web: ▲ no pods');
});

test('a URL leads through its Ingress first to the Service of the longest path', async () => {
  const { line, type } = await openCluster();
  await type('kubectl create ingress shop --rule="shop.example/*=front:80" --rule="shop.example/cart*=cart:80"');
  const lesson = lessonOf(['laptop', 'http://shop.example/cart/1']);
  expect(await line(lesson)).toBe('laptop → (shop) → (cart?) → (front?)');
  expect(await line(lesson, true)).toBe('laptop → (shop)');
});

test('a claim leads to the volume that it is meant for', async () => {
  const { line, run } = await openCluster();
  const data = (kind: string, spec: string) =>
    create(`{ apiVersion: v1, kind: ${kind}, metadata: { name: data }, spec: { ${spec} } }`);
  const claim = (mode: string) =>
    data('PersistentVolumeClaim', `accessModes: [${mode}], resources: { requests: { storage: 1Gi } }`);
  await run(
    data('PersistentVolume', 'accessModes: [ReadWriteOnce], capacity: { storage: 1Gi }, hostPath: { path: /data }'),
    claim('ReadWriteMany'),
  );
  expect(await line(lessonOf(['pvc/data']))).toBe('+data+data');
  expect(await line(lessonOf(['deployment/web', 'pvc/data']))).toBe('[web? does not exist] +data+data');
});

test('while the learner builds, what is missing is a dashed place and no fault', async () => {
  const { line, run, scene } = await openCluster();
  const learning = (...picture: string[]) => lessonOf(picture, [], { mode: 'learn' });
  const lesson = learning('pod/cache', 'deployment/web', 'configmap/day', 'namespace/shop');
  expect(await line(lesson)).toBe('<cache?> → day?>[web? not there yet] | shop?{}');
  const empty = await scene(lesson);
  expect(isOfCluster(empty) && new Set(thingsOf(empty).map(({ health }) => health))).toEqual(new Set(['off']));
  await run(web, client, 'kubectl set env deployment/web URL=http://shop');
  expect(await line(learning('labels'))).toBe('[web 2/2] → <client>');
  expect(await line(learning('env/web/URL'))).toBe('web → (DNS) → (shop?)');
  expect(await line(learning('service/web', 'labels'))).toBe('(web?)[web 2/2]');
  expect(await line(learning('file/web.yaml', 'deployment/web'))).toBe('web.yaml?>[web 2/2]');
  expect(await line(learning('file/prod/kustomization.yaml', 'deployment/web'))).toMatch(/^\S*prod\? \| \[web 2\/2\]$/);
  expect(await scene(learning('deployment/web', 'probes', 'pvc/data'))).toMatchObject({
    askedDetails: ['probe', 'file', 'mount'],
  });
});

test('a visitor stands in its own namespace or before the frame, and leads to the listed Service that it has called last', async () => {
  const { line, run, scene, type } = await openCluster();
  await run(...tier('web'), 'kubectl create namespace shop', ...tier('web', '-n shop'), client);
  expect(await line(lessonOf(['pod/client', 'service/shop/web']))).toBe('client → shop{(web)[web 1/1]}');
  const both = lessonOf(['pod/client', 'service/web', 'service/shop/web']);
  const called = async (name: string) => {
    await type(`kubectl exec client -- wget -qO- ${name}`);
    const drawn = await scene(both);
    return isOfCluster(drawn) && drawn.links.flatMap(({ from, to }) => (from === 'pod/default/client' ? to : []));
  };
  expect(await called('web.shop')).toEqual(['service/shop/web']);
  expect(await line(both)).toBe('default{client → (web)[web 1/1]} | shop{(web)[web 1/1]}');
  expect(await called('web')).toEqual(['service/default/web']);
});

test('two visitors keep their results, before the place of a policy that the learner has yet to create', async () => {
  const { line, run, scene, type } = await openCluster();
  await run(...tier('web'), client, client.replace('client', 'guest'));
  const lesson = lessonOf(['pod/client', 'service/web', 'pod/guest', 'netpol/shut', 'service/web'], [], {
    mode: 'learn',
  });
  await type('kubectl exec client -- wget -qO- web', 'kubectl exec guest -- wget -qO- web');
  expect(await line(lesson)).toBe('client → guest → (web)#shut[web 1/1]');
  const drawn = await scene(lesson);
  expect(isOfCluster(drawn) && visitorsOf(drawn).map(({ word }) => word)).toEqual(['200 OK', '200 OK']);
});

test('a lesson adds what the learner has touched, in the order of the first touch, unless the cause is secret', async () => {
  const { run, subject, type, world } = await openCluster();
  await run(web, 'kubectl run old --image=nginx:1.27');
  const beganAtUs = world.now;
  const line = async (isSecret = false, step = {}) => {
    const focus = await focusOn(world, lessonOf(['deployment/web']), isSecret);
    return outlineOf(sceneOf({ ...(await subject(focus.lesson)), focus: { ...focus, beganAtUs, ...step } }));
  };
  expect(await line()).toBe('[web 2/2]');
  await run(
    'kubectl create job once --image=busybox:1.36 -- true',
    'kubectl create configmap day --from-literal=A=tea',
  );
  await type(
    'kubectl label job once seen=yes',
    'kubectl exec old -- true',
    'kubectl run no --image=x --dry-run=server',
  );
  expect(await line()).toBe('[web 2/2] | [once 1/1] | day>');
  expect(await line(false, { earlierEntries: ['job/once'], stepBeganAtUs: world.now })).toBe('[web 2/2] | day>');
  await run('kubectl set env deployment/web --from=configmap/day', 'kubectl delete job once');
  expect(await line()).toBe('day>[web 2/2]');
  expect(await line(true)).toBe('[web 2/2]');
});

test('the sandbox has a group for each application, the last touched first', async () => {
  const { line, run, scene, type } = await openCluster();
  expect((await scene()).kind).toBe('byNode');
  expect(await line()).toContain('No application');
  await run(
    ...['db', 'web', 'api'].flatMap((name) => tier(name)),
    'kubectl set env deployment/web API=http://api:80',
    'kubectl set env deployment/api DB_HOST=db NAME=web',
    client,
  );
  const application = '(web)[web 1/1] → (api)[api 1/1] → (db)[db 1/1]';
  expect(await line()).toBe(`<client> | ${application}`);
  await type('kubectl annotate service db seen=yes');
  expect(await line()).toBe(`${application} | <client>`);
  await type('kubectl exec client -- wget -qO- web');
  expect(await line()).toBe(`client → ${application}`);
  await run('kubectl create namespace shop', ...tier('web', '-n shop'));
  expect(await line()).toBe(`shop{(web)[web 1/1]} | default{client → ${application}}`);
});

test('an application of fourteen workloads keeps the order of its calls, and a note names what has no room', async () => {
  const { line, run } = await openCluster();
  const calls = {
    shop: 'ads cart pay',
    cart: 'redis',
    pay: 'bank cart mail tax',
    load: 'shop',
    tax: 'pay',
    bank: 'db',
    db: 'disk',
    disk: 'tape',
    tape: 'truck vault',
  };
  const names = ['ads', 'bank', 'cart', 'db', 'load', 'mail', 'pay', 'redis', 'shop', 'tax'];
  const deeper = ['disk', 'tape', 'truck', 'vault'];
  const variables = (callees: string) => callees.replace(/\w+/g, (name) => `${name.toUpperCase()}_ADDR=${name}:80`);
  await run(
    ...[...names, ...deeper].flatMap((name) => tier(name)),
    ...Object.entries(calls).map(([name, callees]) => `kubectl set env deployment/${name} ${variables(callees)}`),
    'kubectl annotate deployment redis seen=yes',
  );
  expect((await line()).replace(/\[.*?\]|[()→]/g, '').replace(/ +/g, ' ')).toBe(
    'load shop ads pay bank cart mail tax db redis disk tape; also: truck, vault',
  );
});

test('the sandbox draws a ServiceAccount only until pods use it', async () => {
  const { line, run } = await openCluster();
  await run(...tier('web'), 'kubectl create serviceaccount robot');
  expect(await line()).toContain('robot');
  await run('kubectl set serviceaccount deployment web robot');
  expect(await line()).toBe('(web)[web 1/1]');
});

test('the entries choose the scene, and a secret withholds causes, close-ups and statecharts', async () => {
  const { line, run } = await openCluster();
  await run(web);
  const both = async (...picture: string[]) => [await line(lessonOf(picture), true), await line(lessonOf(picture))];
  expect(await both('none')).toEqual(['empty', 'empty']);
  expect(await both('close-up/etcd')).toEqual(['byNode', 'closeUp']);
  expect(await both('chart/etcd')).toEqual(['byNode', 'chart']);
  expect(await both('close-up/controller', 'deployment/web')).toEqual(['[web 2/2]', 'closeUp']);
  expect(await both('machines', 'deployment/web')).toEqual(['byNode', 'byNode']);
  expect(await both('deployment/web', 'nodes')).toEqual(['byNode', 'byNode']);
  expect(await both('path', 'deployment/web', 'nodes')).toEqual(['[web 2/2]', '[web 2/2]']);
  expect(await both('pods/app=web', 'cause:secret/key')).toEqual(['[web 2/2]', 'key?>[web 2/2]']);
  expect(await line(lessonOf([], [{ kind: 'apiWritable' }]))).toBe('byNode');
  expect(await line(lessonOf([], [{ kind: 'succeeds', script: 'true' }]))).toBe('empty');
  expect(await line(lessonOf(['laptop', 'deployment/web', 'control-plane'], [], { requests: 'laptop' }))).toBe(
    'laptop → [web 2/2]',
  );
});

test('the X-ray opens at the kubelet of a node only once kubectl shows that node as NotReady', async () => {
  const { run, world } = await openCluster();
  const lesson = lessonOf([], [{ kind: 'nodesReady', count: 2 }], { track: 'nodes' });
  await run('ssh node-1 systemctl stop kubelet');
  expect(componentOf(world, lesson)).toBe('cp-1/kubelet');
  await run('sleep 30');
  expect(componentOf(world, lesson)).toBe('node-1/kubelet');
});

test('every entry gives a scene, also when objects and etcd are gone', async () => {
  const { run, type, world } = await openCluster();
  const words = 'laptop dns rules containers probes resources labels volumes nodes access control-plane keys stage';
  const kinds =
    'pod pods service ingress httproute rules deployment cronjob node pvc release env access close-up chart file namespace replicaset';
  const odd = ['', '/', '://', 'http://node-1:1', 'pods/=(', 'constructor/x', '__proto__/a/b', '\x1b[2J/\n'];
  const entries = [...words.split(' '), ...odd, ...kinds.split(' ').flatMap((kind) => [kind, `${kind}/web`])];
  const drawAll = async () => {
    for (const picture of entries.flatMap((entry) => [
      [entry],
      ['path', entry, 'nodes'],
      ['pod/client', 'rules', entry],
    ])) {
      const lesson = lessonOf(picture);
      const scene = sceneOf(subjectOf(world, await focusOn(world, lesson), 'es'));
      const keys = (isOfCluster(scene) ? thingsOf(scene) : []).map(({ key }) => key);
      expect(describeScene(scene).join(' '), picture.join()).not.toMatch(/undefined|NaN|\p{Cc}/u);
      expect(keys, picture.join()).toEqual([...new Set(keys)]);
      expect(inspect(world, componentOf(world, lesson))).toBeDefined();
    }
  };
  await run(web, client);
  await drawAll();
  await type('kubectl delete nodes --all', 'kubectl delete service kube-dns -n kube-system');
  await run('ssh cp-1 mv /etc/kubernetes/manifests/etcd.yaml /root');
  await type('ssh cp-1 rm -r /var/lib/etcd');
  await drawAll();
});

test('a namespace whose workloads have no room counts them, or is left out with them', async () => {
  const { run, scene } = await openCluster();
  const deployments = Array.from({ length: 13 }, (_, index) => `d${index}`);
  await run(
    'kubectl create namespace shop',
    'kubectl -n shop create deployment a --image=nginx:1.27 --replicas=0',
    ...deployments.map((name) => `kubectl create deployment ${name} --image=nginx:1.27 --replicas=0`),
  );
  const framesOf = async (picture: string[]) => {
    const drawn = await scene(lessonOf(picture));
    const groups = drawn.kind === 'byOwner' ? drawn.groups : [];
    return groups.map(({ frame, furtherCount = 0, tiers }) => `${frame?.name} ${tiers.length}+${furtherCount}`);
  };
  expect(await framesOf(['namespace/default', 'namespace/shop'])).toEqual(['default 12+1', 'shop 0+1']);
  expect(await framesOf(['namespace/default', 'deployment/shop/a'])).toEqual(['default 12+1']);
});
