/** The faults of exam courses and on-call shifts, and healthy clusters that resemble them. */
import { beforeAll, describe, expect, test } from 'vitest';
import { enter } from '../../src/lessons/prepare.ts';
import { createWorld, NAMED_CLUSTERS, type World } from '../../src/sim/world.ts';
import { why, whyAll } from '../../src/why/why.ts';
import { whyEnglish } from '../../src/why/words-en.ts';
import { whySpanish } from '../../src/why/words-es.ts';

let healthy: World;
beforeAll(async () => {
  healthy = createWorld(NAMED_CLUSTERS.single, 1);
  healthy.advance(60_000_000);
  await enter(healthy).shell.runScript(
    'kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80; sleep 10',
  );
}, 120_000);

async function after(script: string): Promise<World> {
  const world = healthy.fork();
  await enter(world).shell.runScript(script);
  return world;
}

const create = (yaml: string) => `kubectl create -f - <<'END'\n${yaml}\nEND\n`;
const template = (app: string) =>
  `selector: {matchLabels: {app: ${app}}}, template: {metadata: {labels: {app: ${app}}}, spec: {containers: [{name: c, image: nginx}]}}`;
const workload = (kind: string, fields = '') =>
  create(`{apiVersion: apps/v1, kind: ${kind}, metadata: {name: db}, spec: {${template('db')}, ${fields}}}`);
const pod = (fields: string) =>
  create(`{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: nginx}], ${fields}}}`);
const edit = (path: string, sed: string) => `ssh cp-1 "sed -i '${sed}' ${path}"`;
const scheduler = '/etc/kubernetes/manifests/kube-scheduler.yaml';
const otherData = edit('/etc/kubernetes/manifests/etcd.yaml', 's,path: /var/lib/etcd$,&2,');
const noPods = 'kubectl create quota q --hard=pods=0; sleep 1;';
const recreate = 'kubectl delete pod -l app=web --wait=false; sleep 3';
const cronJob = 'kubectl create cronjob c --image=busybox --schedule="* * * * *" --';
const stuckMap = `kubectl create namespace n1; ${create('{apiVersion: v1, kind: ConfigMap, metadata: {name: c, namespace: n1, finalizers: [a.io/b]}}')}`;
const apiService = create(
  '{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.x.io}, spec: {group: x.io, version: v1, groupPriorityMinimum: 100, versionPriority: 100, service: {name: x, namespace: default}}}',
);
const onSsd = `kubectl label node node-1 disk=ssd; kubectl patch deployment web -p '{"spec":{"template":{"spec":{"nodeSelector":{"disk":"ssd"}}}}}'; sleep 5;`;

describe('why names the mechanism and the root cause of', () => {
  const faults: readonly (readonly [name: string, script: string, mechanism: string, root: string])[] = [
    ['an empty data directory', `${otherData}; sleep 30`, 'objects are in /var/lib/etcd.', 'etcd.yaml'],
    [
      'a misspelt command',
      'kubectl run p --image=busybox --command -- slep; sleep 8',
      'executable file not found',
      'pods/p',
    ],
    [
      'a wrong image of a static pod',
      `${edit(scheduler, 's/scheduler:v/schedulr:v/')}; sleep 25`,
      'ErrImagePull',
      scheduler,
    ],
    [
      'a wrong command of a static pod',
      `${edit(scheduler, 's/- kube-scheduler$/&r/')}; sleep 25`,
      'executable file not found',
      scheduler,
    ],
    [
      'a wrong staticPodPath',
      `${edit('/var/lib/kubelet/config.yaml', 's/manifests/other/')}; ssh cp-1 systemctl restart kubelet; sleep 15`,
      'its staticPodPath is “/etc/kubernetes/other”',
      'kubelet/config.yaml',
    ],
    [
      'a manifest that is no YAML',
      `ssh cp-1 "echo 'a: b: c' > /etc/kubernetes/manifests/my.yaml"; sleep 21`,
      'cannot read the manifest',
      'my.yaml',
    ],
    [
      'a wrong port in the kubeconfig',
      'sed -i s/6443/6553/ ~/.kube/config',
      ':6553, where nobody listens',
      '.kube/config',
    ],
    [
      'a quota that refuses a Job',
      `${noPods} kubectl create job j --image=busybox; sleep 2`,
      'job/j cannot create its pods',
      'resourcequotas/q',
    ],
    [
      'a quota that refuses a StatefulSet',
      `${noPods} ${workload('StatefulSet')} sleep 2`,
      'exceeded quota',
      'resourcequotas/q',
    ],
    [
      'a quota that refuses a DaemonSet',
      `${noPods} ${workload('DaemonSet')} sleep 2`,
      'exceeded quota',
      'resourcequotas/q',
    ],
    [
      'a quota that refuses a ReplicaSet',
      `${noPods} ${workload('ReplicaSet')} sleep 2`,
      'exceeded quota',
      'resourcequotas/q',
    ],
    [
      'a quota that needs requests',
      `kubectl create quota q --hard=requests.cpu=1; sleep 1; ${recreate}`,
      'must specify',
      'resourcequotas/q',
    ],
    [
      'a quota that refuses a CronJob',
      `kubectl create quota q --hard=count/jobs.batch=0; ${cronJob} true; sleep 61`,
      'cannot create its Jobs',
      'resourcequotas/q',
    ],
    [
      'Pod Security',
      `kubectl label namespace default pod-security.kubernetes.io/enforce=restricted; ${recreate}`,
      'violates PodSecurity',
      'namespaces/default',
    ],
    [
      'a deleted service account',
      `kubectl create sa a; kubectl set sa deployment web a; sleep 5; kubectl delete sa a; ${recreate}`,
      'not found',
      'deleted serviceaccounts/a',
    ],
    [
      'a removed key',
      `kubectl create cm c --from-literal=a=1; kubectl set env deployment web --from=cm/c; sleep 5; kubectl patch cm c -p '{"data":{"a":null}}'; ${recreate}`,
      "couldn't find key a",
      'configmaps/c',
    ],
    [
      'a removed label of a node',
      `${onSsd} kubectl label node node-1 disk-; ${recreate}`,
      "didn't match",
      'nodes/node-1',
    ],
    ['a readiness gate', `${pod('readinessGates: [{conditionType: a.io/b}]')} sleep 10`, 'condition a.io/b', 'pods/p'],
    [
      'an init container that waits',
      `${pod('initContainers: [{name: i, image: busybox, command: [sh, -c, "echo no db; sleep 99"]}]')} sleep 10`,
      'init container i; the last it said: no db',
      'pods/p',
    ],
    ["a pod's deadline", `${pod('activeDeadlineSeconds: 2')} sleep 15`, 'DeadlineExceeded', 'pods/p'],
    ['a CronJob that fails', `${cronJob} false; sleep 65`, 'exit code 1', 'cronjobs/c'],
    [
      'a StatefulSet that waits for a broken pod',
      `${workload('StatefulSet')} sleep 8; kubectl set image sts db c=nginx:1.72; sleep 8; kubectl set image sts db c=nginx:1.27; sleep 2`,
      'Delete the pod',
      'nginx:1.72',
    ],
    [
      'a wrong serviceName',
      `kubectl create service clusterip db --clusterip=None; ${workload('StatefulSet', 'serviceName: bd')} sleep 10`,
      'have no DNS names',
      'statefulsets/db',
    ],
    [
      'a blocked drain',
      'kubectl create pdb b --selector=app=web --min-available=1; sleep 1; kubectl drain node-1 --pod-selector=app=web --timeout=2s',
      'allows no eviction',
      'poddisruptionbudgets/b',
    ],
    ['a finalizer', `${stuckMap} kubectl delete cm c -n n1 --wait=false`, 'its finalizers: a.io/b', 'configmaps/c'],
    [
      'a namespace that waits for a finalizer',
      `${stuckMap} kubectl delete namespace n1 --wait=false; sleep 8`,
      'configmap/c is being deleted',
      'configmaps/c',
    ],
    [
      'a namespace that waits for an APIService',
      `${apiService} kubectl create namespace n1; sleep 2; kubectl delete namespace n1 --wait=false; sleep 8`,
      'v1.x.io is not available',
      'apiservices/v1.x.io',
    ],
    ['a selector that is too wide', 'kubectl run p --image=redis -l app=web; sleep 15', 'also selects pod/p', 'pods/p'],
    [
      'a relabelled pod',
      'kubectl run p --image=nginx --port=80 --expose; kubectl label pod p run-',
      'there is none',
      'changed pods/p',
    ],
    [
      'an alias of a missing Service',
      'kubectl create service externalname x --external-name=wbe.default.svc.cluster.local',
      'service/wbe, which does not exist',
      'services/x',
    ],
  ];
  for (const [name, script, mechanism, root] of faults)
    test(name, async () => {
      const world = await after(script);
      const lines = whyAll(world, whyEnglish);
      const text = lines.map((line) => line.text).join('\n');
      expect(text).toContain(mechanism);
      expect(lines.find(({ isRoot }) => isRoot)?.text, text).toContain(root);
      expect(whyAll(world, whySpanish).at(-1)?.text).toMatch(/^alguien /);
    });
});

test('ordinary workloads raise no alarm', async () => {
  const world = await after(`kubectl create deployment idle --image=nginx --replicas=0
kubectl create service externalname x --external-name=example.com
kubectl create pdb b --selector=app=web --min-available=1
kubectl create job j --image=busybox -- true
${cronJob} true; kubectl patch cronjob c -p '{"spec":{"suspend":true}}'
${workload('StatefulSet', 'serviceName: db, replicas: 2, updateStrategy: {rollingUpdate: {partition: 1}}')}
sleep 10; kubectl set image sts db c=nginx:1.27; sleep 10`);
  expect(whyAll(world, whyEnglish)).toEqual([]);
  expect(why(world, 'idle', whyEnglish)[0]?.text).toBe('deployment/idle wants no pod at all.');
  expect(why(world, 'pdb b', whyEnglish)[0]?.text).toContain('allows no eviction');
});

test('a Job is well again once the quota is gone', async () => {
  const world = await after(`${noPods} kubectl create job j --image=nginx; sleep 1; kubectl delete quota q; sleep 15`);
  expect(whyAll(world, whyEnglish)).toEqual([]);
});

test('after a restore into another directory, objects are read from that one', async () => {
  const restore = 'etcdctl snapshot save s.db; etcdutl snapshot restore s.db --data-dir /var/lib/etcd2';
  const world = await after(`ssh cp-1 '${restore}'; ${otherData}; sleep 40; kubectl create configmap later`);
  expect(why(world, 'configmap later', whyEnglish)[0]?.text).toBe('Nothing is wrong with configmap/later.');
});

test('why stops reporting a denied request after six minutes', async () => {
  const world = await after('kubectl get pods --as=system:serviceaccount:default:default');
  expect(whyAll(world, whyEnglish)).not.toEqual([]);
  world.advance(361_000_000);
  expect(whyAll(world, whyEnglish)).toEqual([]);
});

test.each(['deployment web -n shop', '-n shop deployment/web', 'deploy/web --namespace=shop', 'web -nshop'])(
  'the shell reads the namespace in: why %s',
  async (words) => {
    const { shell } = enter(healthy.fork());
    await shell.runScript(
      'kubectl create namespace shop; kubectl create deployment web -n shop --image=nginx:nope; sleep 10',
    );
    expect((await shell.runScript(`why ${words}`)).stdout).toContain('nginx:nope');
  },
);
