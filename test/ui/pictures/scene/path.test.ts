import { expect, test } from 'vitest';
import type { Predicate } from '../../../../src/lessons/format/task/goal.ts';
import { componentOf } from '../../../../src/ui/pictures/scene/component-of.ts';
import { describeScene } from '../../../../src/ui/pictures/scene/describe-scene.ts';
import { placesOf } from '../../../../src/ui/pictures/scene/scene.ts';
import { sceneOf } from '../../../../src/ui/pictures/scene/scene-of.ts';
import { inspect } from '../../../../src/ui/pictures/xray/inspect.ts';
import { focusOn, inOneLine, lessonOf, openCluster } from './path-cluster.ts';

const web = 'kubectl create deployment web --image=nginx:1.27 --replicas=2';
const client = 'kubectl run client --image=busybox:1.36 -- sleep infinity';
const reach: Predicate = { kind: 'reach', from: 'pod/client', to: 'http://web/', status: 200 };
const threeReady: Predicate = { kind: 'podsReady', namespace: 'default', selector: 'app=web', count: 3 };
const create = (manifest: string) => `kubectl create -f - <<< '${manifest}'`;

test('a Service has the workload that it is meant for, and its wire breaks only after the secret', async () => {
  const { line, run } = await openCluster();
  const lesson = lessonOf([], [reach]);
  await run(web, client, 'kubectl expose deployment web --port=80 --selector=app=wbe');
  expect(await line(lesson, true)).toBe('client refused → (web)[web 2/2]');
  expect(await line(lesson)).toBe('client refused ✗ (web)[web 2/2]; web: ✗ no endpoints');
  await run('kubectl set selector service web app=web');
  expect(await line(lesson)).toBe('client 200 OK → (web)[web 2/2]');
  expect(await line(lessonOf([], [{ ...reach, status: 0 }]))).toContain('client gets through →');
});

test('a Service has the pods that it really selects, and names their owners only after the secret', async () => {
  const { line, run } = await openCluster();
  const both = async () => [await line(lessonOf(['service/web']), true), await line(lessonOf(['service/web']))];
  await run(web, 'kubectl expose deployment web --port=80', 'kubectl run green --image=nginx:1.27 -l app=web,new=yes');
  expect(await both()).toEqual(['(web)[3 pods]', '(web)[green + web]']);
  expect(await line()).toBe('(web)[green + web]');
  await run('kubectl set selector service web new=yes');
  expect(await both()).toEqual(['(web)[1 pod]', '(web)[green] [web 2/2]']);
  await run('kubectl delete service web', 'kubectl create service externalname web --external-name=web.example');
  expect((await both()).join()).not.toContain('[');
});

test('a selector is shown with the hash that a pod passes on to it, and labels without', async () => {
  const { line, run } = await openCluster();
  await run(web);
  await run('kubectl expose $(kubectl get pods -o name | head -1) --name=web --port=80');
  const building = (...picture: string[]) => line(lessonOf(picture, [], { mode: 'learn' }));
  expect(await building('service/web')).toMatch(/selector app=web,pod-template-hash=\w+$/);
  expect(await building('deployment/web', 'labels')).toMatch(/ app=web$/);
});

test('a request that the first tier passes on breaks the wire behind it, also if a goal sends it too', async () => {
  const { line, run, type } = await openCluster();
  const proxy = 'server { listen 80; location / { proxy_pass http://api:8080; proxy_connect_timeout 1s; } }';
  const volume = '"volumes":[{"name":"conf","configMap":{"name":"web"}}]';
  const mount = '"containers":[{"name":"nginx","volumeMounts":[{"name":"conf","mountPath":"/etc/nginx/conf.d"}]}]';
  await run(
    client,
    'kubectl create deployment api --image=nginx:1.27; kubectl expose deployment api --port=8888 --target-port=80',
    `${web}; kubectl expose deployment web --port=80`,
    `kubectl create configmap web --from-literal=default.conf='${proxy}'`,
    `kubectl patch deployment web -p '{"spec":{"template":{"spec":{${volume},${mount}}}}}'`,
  );
  await type('! kubectl exec client -- wget -qO- web');
  const lesson = lessonOf(['pod/client', 'service/web', 'service/api'], [reach]);
  expect(await line(lesson)).toBe('client HTTP 504 → (web)[web 2/2] ✗ (api)[api 1/1]');
  expect(await line(lesson, true)).not.toContain('✗');
  expect(await line()).toBe(await line(lesson));
});

test('a box counts as kubectl does, and shows the status of its worst pod also while the cause is secret', async () => {
  const { line, run, type, world } = await openCluster();
  const lesson = lessonOf([], [threeReady]);
  await type(web);
  world.advance(300_000);
  expect(await line(lesson)).toMatch(/^\[web 0\/2\]; web: (Pending|ContainerCreating)$/);
  await run();
  expect(await line(lesson)).toBe('[web 2/2]');
  await run(
    `kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","image":"own:1","imagePullPolicy":"Never"}]}}}}'`,
  );
  expect(await line(lesson, true)).toBe('[web 2/2]; web: ✗ ErrImageNeverPull');
  await run('kubectl rollout undo deployment web', 'kubectl create quota few --hard=pods=2', 'sleep 5');
  await run('kubectl scale deployment web --replicas=5');
  expect(await line(lesson, true)).toBe('[web 2/5]; web: ▲ 3 not created');
  await run('kubectl scale deployment web --replicas=0');
  expect(await line(lesson, true)).toBe('[web 0/0]; web: ▲ no pods');
});

test("a workload's box includes its ConfigMaps and its autoscaler, unless they have a box of their own", async () => {
  const { run, scene } = await openCluster();
  await run(
    web,
    'kubectl create configmap day --from-literal=A=tea',
    'kubectl set env deployment/web --from=configmap/day',
    'kubectl autoscale deployment web --max=3 --min=2',
  );
  const standsFor = async (...picture: string[]) => placesOf(await scene(lessonOf(picture)))[0]?.standsFor;
  expect(await standsFor('deploy/web')).toEqual(
    expect.arrayContaining(['configmap/default/day', 'horizontalpodautoscaler/default/web']),
  );
  expect(await standsFor('deploy/web', 'cm/day')).not.toContain('configmap/default/day');
});

test('a URL leads through its Ingress to the Service of the longest path', async () => {
  const { line, type } = await openCluster();
  await type('kubectl create ingress shop --rule="shop.example/*=front:80" --rule="shop.example/cart*=cart:80"');
  const lesson = lessonOf(['laptop', 'http://shop.example/cart/1']);
  expect(await line(lesson)).toBe('laptop → (shop) → (cart?); cart: ✗ does not exist');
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
  expect(await line(lessonOf(['pvc/data']))).toBe('(data) → (data); data: ▲ Pending');
  await run('kubectl delete pvc data', claim('ReadWriteOnce'));
  expect(await line(lessonOf(['pvc/data']))).toBe('(data) → (data)');
});

test('a permission needs a binding, a role and a rule', async () => {
  const { line, type } = await openCluster();
  const lesson = lessonOf(
    [],
    [{ kind: 'canI', as: 'ines', verb: 'get', resource: 'pods/log', namespace: 'default', allowed: true }],
  );
  expect(await line(lesson, true)).toBe('ines Forbidden → (RBAC)');
  expect(await line(lesson)).toContain('ines Forbidden ✗ (RoleBinding?) →');
  await type('kubectl create rolebinding hers --role=reader --user=ines');
  expect(await line(lesson)).toContain('→ (hers) ✗ (reader?) →');
  await type('kubectl create role reader --verb=get --resource=pods');
  expect(await line(lesson)).toBe('ines Forbidden → (hers) → (reader) ✗ (pods/log)');
  await type('kubectl delete role reader', 'kubectl create role reader --verb=get --resource=pods/log');
  expect(await line(lesson)).toBe('ines allowed → (hers) → (reader) → (pods/log)');
});

test('while the learner builds, what is missing is no fault, and a note says what a thing holds', async () => {
  const { line, run } = await openCluster();
  const building = (...picture: string[]) => line(lessonOf(picture, [], { mode: 'learn' }));
  expect(await building('deployment/web', 'configmap/day')).toBe('[web?] → (day?); web: not there yet');
  await run(
    web,
    'kubectl create configmap day --from-literal=A=tea',
    'kubectl create secret generic db --from-literal=B=x',
  );
  expect(await building('configmap/day')).toBe('(day); day: no pod uses it');
  expect(await building('labels')).toBe('[web 2/2]; web: app=web');
  expect(await building('deployment/web', 'probes')).toContain('no readinessProbe');
  await run('kubectl set env deployment/web --from=configmap/day', 'kubectl set env deployment/web --from=secret/db');
  expect(await building('configmap/day', 'secret/db')).toMatch(/day: A=tea; db: B$/);
  await run(`kubectl patch configmap day -p '{"data":{"A":"coffee"}}'`);
  expect(await building('configmap/day')).toBe('(day); day: ▲ pods have an old value');
  await run('kubectl set env deployment/web URL=http://shop');
  expect(await building('env/web/URL')).toMatch(/^\[web 2\/2\] → \(DNS\) → \(shop\?\); web: URL=http:\/\/shop/);
  await run('kubectl delete secret db');
  expect(await building('secret/db')).toBe('(db?); db: deleted');
});

test('the sandbox has a path for each application, the last changed first, and the machines without one', async () => {
  const { line, run, type, world } = await openCluster();
  expect(await line()).toBe('machines');
  expect(inOneLine(sceneOf(world, undefined, 'en', true))).toContain('No application');
  const tier = (name: string) => [
    `kubectl create deployment ${name} --image=nginx:1.27`,
    `kubectl expose deployment ${name} --port=80`,
  ];
  await run(
    ...['db', 'web', 'api'].flatMap(tier),
    'kubectl set env deployment/web API=http://api:80',
    'kubectl set env deployment/api DB_HOST=db NAME=web',
  );
  await run(client);
  expect(await line()).toBe('[client 1/1] | (web)[web 1/1] → (api)[api 1/1] → (db)[db 1/1]');
  await type('kubectl exec client -- wget -qO- web');
  expect(await line()).toBe('client 200 OK → (web)[web 1/1] → (api)[api 1/1] → (db)[db 1/1]');
  await type('! kubectl exec client -- wget -T 2 -qO- web:81');
  expect(await line()).toMatch(/^client no answer ✗ \(web\)/);
  await run(...['a', 'b', 'c'].map((name) => `kubectl run ${name} --image=nginx:1.27`));
  expect(await line()).toMatch(/^(\[[abc] 1\/1\]( \| )?){3}; also: web$/);
  expect(sceneOf(world, undefined, 'en', true).kind).toBe('machines');
});

test('the entries choose the scene, and a secret withholds causes, close-ups and statecharts', async () => {
  const { line, run } = await openCluster();
  await run(web);
  const both = async (...picture: string[]) => [await line(lessonOf(picture), true), await line(lessonOf(picture))];
  expect(await both('none')).toEqual(['empty', 'empty']);
  expect(await both('close-up/etcd')).toEqual(['machines', 'closeUp']);
  expect(await both('chart/etcd')).toEqual(['machines', 'chart']);
  expect(await both('close-up/controller', 'deployment/web')).toEqual(['[web 2/2]', 'closeUp']);
  expect(await both('machines', 'deployment/web')).toEqual(['machines', 'machines']);
  expect(await both('pods/app=web', 'cause:secret/key')).toEqual([
    '[web 2/2]',
    '[web 2/2] → (key?); key: does not exist',
  ]);
  expect(await line(lessonOf([], [{ kind: 'apiWritable' }]))).toBe('machines');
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
    'pod pods service ingress httproute rules deployment cronjob node pvc release env access close-up chart';
  const odd = ['', '/', '://', 'http://node-1:1', 'pods/=(', 'constructor/x', '__proto__/a/b', '\x1b[2J/\n'];
  const entries = [...words.split(' '), ...odd, ...kinds.split(' ').flatMap((kind) => [kind, `${kind}/web`])];
  const drawAll = async () => {
    for (const picture of entries.flatMap((entry) => [
      [entry],
      ['path', entry, 'nodes'],
      ['pod/client', 'rules', entry],
    ])) {
      const lesson = lessonOf(picture);
      const scene = sceneOf(world, await focusOn(world, lesson), 'es');
      const keys = placesOf(scene).map(({ key }) => key);
      expect(describeScene(scene).join(' '), picture.join()).not.toMatch(/undefined|NaN|\p{Cc}/u);
      expect(keys).toEqual([...new Set(keys)]);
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
