/** What a typed line lights, in a scene that draws every object of a few kinds. */

import { beforeAll, expect, test } from 'vitest';
import { boot, enter } from '../../../../src/lessons/start/prepare.ts';
import { objectsOf } from '../../../../src/sim/cluster/observe/objects.ts';
import type { World } from '../../../../src/sim/cluster/world.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { History } from '../../../../src/ui/cluster/time/history.ts';
import { type Detail, good, noPods, type Thing } from '../../../../src/ui/pictures/facts/thing.ts';
import { Footprints } from '../../../../src/ui/pictures/scene/attention/footprints.ts';
import { withAttention } from '../../../../src/ui/pictures/scene/attention/with-attention.ts';
import { type ByOwnerScene, noAttention } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import type { Focus } from '../../../../src/ui/pictures/subject/focus.ts';
import { targetOf } from '../../../../src/ui/pictures/subject/objects.ts';
import { subjectOf } from '../../../../src/ui/pictures/subject/subject.ts';

let prepared: World;

beforeAll(async () => {
  const { shell, world } = enter(await boot('single', 1));
  const { exitCode } = await shell.runScript(`set -e
    kubectl run web --image=nginx:1.27 -l app=web,env=prod
    kubectl run web-test --image=nginx:1.27 -l app=web,env=test
    kubectl create deployment menu --image=nginx:1.27 --replicas=2
    kubectl expose deployment menu --port=80
    kubectl create namespace staging
    kubectl create configmap hours -n staging
    kubectl wait --for=condition=Ready pods --all`);
  expect(exitCode).toBe(0);
  prepared = world;
});

function sceneOfAll(world: World): ByOwnerScene {
  const objects = ['Pod', 'Deployment', 'Service', 'ConfigMap', 'Node', 'Namespace']
    .flatMap((kind) => objectsOf(world.kernel.state, kind))
    .filter(({ metadata: { name, namespace } }) => !/^kube/.test(namespace ?? '') && !/^(kube|default)/.test(name));
  const thingOf = (key: string, details: Detail[] = []): Thing => ({
    ...good(''),
    ...{ key, shape: 'other', kind: '', name: key.replace(/.*\//, ''), details },
  });
  const labelsOf = (labels = {}) =>
    Object.entries<string>(labels).map(([name, value]): Detail => ({ kind: 'label', name, value }));
  const things = objects.map((object) => thingOf(targetOf(object), labelsOf(object.metadata.labels)));
  const sources = [...things, thingOf('node-1/kubelet'), thingOf('cp-1/etcd')];
  const tiers = [{ services: [], sources, owners: [], pods: noPods, chains: [] }];
  return {
    ...{ kind: 'byOwner', language: 'en', groups: [{ visitors: [], entrance: [], tiers }], attention: noAttention },
    ...{ links: [], trips: [], askedDetails: [], furtherDetails: ['node'], notes: [] },
  };
}

function open() {
  const { gateway, shell, world } = enter(prepared.fork());
  const history = new History(world, { earliestUs: world.now, onBranchChange() {}, playedWorld: () => undefined });
  const footprints = new Footprints(gateway, history);
  const sceneIn = (shown = world, focus?: Focus) =>
    withAttention(sceneOfAll(shown), { ...subjectOf(shown, focus, 'en'), lastCommand: footprints.lastIn(shown) });
  const short = (keys: readonly string[]) =>
    keys.map((key) => key.replace('/default/', '/').replace(/menu-.*/, 'menu-*')).join(' ');
  return {
    footprints,
    history,
    sceneIn,
    shell,
    world,
    /** The things that were read, then `!` and those that were changed, then `|` and the caption. */
    lit(shown = world, focus?: Focus) {
      const { caption, changed, read } = sceneIn(shown, focus).attention;
      return [short(read), changed.length > 0 && `! ${short(changed)}`, caption && `| ${caption}`]
        .filter(Boolean)
        .join(' ');
    },
    async type(...lines: string[]) {
      for (const line of lines) {
        history.typed(line);
        await footprints.record(shell, () => shell.run(line, () => {}, new AbortController().signal));
      }
    },
  };
}

// biome-ignore format: one line for each case
test.each([
  ['kubectl get pods', 'pod/menu-* pod/menu-* pod/web pod/web-test'],
  ['kubectl get pod web -o yaml', 'pod/web'],
  ['kubectl get deploy,svc -o name', 'deployment/menu service/menu'],
  ['kubectl get pods -l app=web,env=prod', 'pod/web | the selector app=web,env=prod picks 1 of 4 pods: web'],
  ['selector=env; kubectl get pods -l "$selector in (test,qa)" -o name', 'pod/web-test | the selector env in (qa,test) picks 1 of 4 pods: web-test'],
  ['kubectl get pods -l app=none', '| the selector app=none picks 0 of 4 pods'],
  ['kubectl get pods -l app=web --field-selector metadata.name=web', 'pod/web'],
  ['timeout 2 kubectl get pod web --watch-only & sleep 1', ''],
  ['kubectl describe deployment menu', 'deployment/menu'],
  ['kubectl logs deployment/menu', 'pod/menu-* deployment/menu'],
  ['kubectl exec web -- true', 'pod/web'],
  ['kubectl get pod none; kubectl get pods --as=nobody; echo kubectl get pods', ''],
  ['kubectl get pods -n staging', 'namespace/staging'],
  ['kubectl get configmaps -A', 'configmap/staging/hours namespace/staging'],
  ['kubectl get pod -n kube-system etcd-cp-1', 'cp-1/etcd'],
  ['kubectl scale deployment menu --replicas=3', '! deployment/menu'],
  ['kubectl scale deployment menu --replicas=2', 'deployment/menu'],
  ['kubectl label pod web tier=front', '! pod/web'],
  ['kubectl label pod web tier=front --dry-run=server', 'pod/web'],
  ['kubectl create configmap today', '! configmap/today'],
  ['kubectl create configmap hours -n staging', ''],
  ['ssh node-1 cat /etc/hostname', 'node/node-1'],
  ['ssh node-1 crictl ps', 'node/node-1'],
  ['ssh node-1 systemctl stop kubelet', 'node/node-1 ! node-1/kubelet'],
  ['ssh cp-1 mv /etc/kubernetes/manifests/etcd.yaml /root/', 'node/cp-1 ! cp-1/etcd'],
  ['fault inject power node-1', '! node/node-1'],
  ['kubectl get pods & ssh node-1 crictl ps & wait', ''],
])('`%s` lights %j', async (line, expected) => {
  const { lit, type } = open();
  await type(line);
  expect(lit()).toBe(expected);
});

test('a watch lights what arrives while it runs', async () => {
  const { lit, type } = open();
  await type('(sleep 1; kubectl run late --image=nginx:1.27 -l app=late) &');
  await type('timeout 3 kubectl get pods -l app=late -w');
  expect(lit()).toBe('pod/late');
});

test('each line in a node or a pod lights it', async () => {
  const { lit, type } = open();
  await type('ssh node-1', 'hostname');
  expect(lit()).toBe('node/node-1');
  await type('exit', 'kubectl exec -it web -- sh', 'hostname');
  expect(lit()).toBe('pod/web');
  await type('exit', 'hostname');
  expect(lit()).toBe('');
});

test('a selector ticks the labels that it has matched, and asks for no further detail', async () => {
  const { sceneIn, type } = open();
  await type("kubectl get pods -l 'app=web,env!=test'");
  expect(sceneIn()).toMatchObject({
    attention: { picked: ['app=web', 'env=prod'] },
    furtherDetails: ['node'],
  });
});

test('the light and the caption go with their facts, and a script lights nothing', async () => {
  const { lit, shell, type } = open();
  await type('kubectl get pods -l app=web', '');
  await shell.runScript('kubectl get services');
  expect(lit()).toBe('pod/web pod/web-test | the selector app=web picks 2 of 4 pods: web, web-test');
  await shell.runScript('kubectl label pod web app-');
  expect(lit()).toBe('pod/web-test');
  await shell.runScript('kubectl delete pod web-test --now; kubectl run web-test --image=nginx:1.27 -l app=web');
  expect(lit()).toBe('');
});

test('a change shows for a few seconds, also in the past, and not after a rewind to before it', async () => {
  const { history, lit, type, world } = open();
  await type('kubectl get service menu');
  const before = { atUs: world.now, inputs: world.inputCount };
  world.advance(SECOND);
  await type('kubectl label pod web tier=front');
  const changedUs = world.now;
  world.advance(10 * SECOND);
  const moments = [world, world.fork(changedUs + SECOND), world.fork(before.atUs + 1)];
  expect(moments.map((moment) => lit(moment))).toEqual(['', '! pod/web', 'service/menu']);
  world.rewind(before.atUs, before.inputs);
  history.wentBack();
  expect(lit()).toBe('service/menu');
});

test('the next step ends the light', async () => {
  const { lit, type, world } = open();
  const lesson = { goals: {}, mode: 'fix', picture: [], track: 'tour' } as const;
  const stepFromNow = (): Focus => ({ lesson, isSecret: false, goals: {}, stepBeganAtUs: world.now });
  const step = stepFromNow();
  await type('kubectl get service menu');
  expect([lit(world, step), lit(world, stepFromNow())]).toEqual(['service/menu', '']);
});

test.each([
  ['kubectl logs web', { verb: 'logs', pod: 'pod/default/web' }],
  ['kubectl exec web -- true', { verb: 'exec', pod: 'pod/default/web' }],
  ['kubectl describe pod web', undefined],
  ['kubectl get --raw /api/v1/namespaces/default/pods/web/log --as=nobody', undefined],
])('`%s` reaches a node as %j', async (line, call) => {
  const { footprints, type, world } = open();
  await type(line);
  expect(footprints.lastIn(world)?.call).toEqual(call);
});
