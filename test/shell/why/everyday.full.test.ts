/** The faults of exam courses and on-call shifts, and healthy clusters that resemble them. */
import { beforeAll, describe, expect, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { whyEnglish } from '../../../src/shell/why/words/words-en.ts';
import { whySpanish } from '../../../src/shell/why/words/words-es.ts';
import { createWorld, NAMED_CLUSTERS, type World } from '../../../src/sim/cluster/world.ts';
import { why, whyAll } from './answers.ts';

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
const apiServer = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const kubelet = (sed: string) =>
  `${edit('/var/lib/kubelet/config.yaml', sed).replace('cp-1', 'node-1')}; ssh node-1 systemctl restart kubelet;`;
const waitsFor = (url: string) =>
  pod(`initContainers: [{name: i, image: busybox, command: [sh, -c, "until wget -T 1 ${url}; do sleep 1; done"]}]`);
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
    ['a misspelt command', 'kubectl run p --image=busybox --command -- slep; sleep 8', 'executable file not found', ''],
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
      'create quota q',
    ],
    [
      'a quota that refuses a StatefulSet',
      `${noPods} ${workload('StatefulSet')} sleep 2`,
      'exceeded quota',
      'create quota q',
    ],
    [
      'a quota that refuses a DaemonSet',
      `${noPods} ${workload('DaemonSet')} sleep 2`,
      'exceeded quota',
      'create quota q',
    ],
    [
      'a quota that refuses a ReplicaSet',
      `${noPods} ${workload('ReplicaSet')} sleep 2`,
      'exceeded quota',
      'create quota q',
    ],
    [
      'a quota that needs requests',
      `kubectl create quota q --hard=requests.cpu=1; sleep 1; ${recreate}`,
      'must specify',
      'create quota q',
    ],
    [
      'a quota that refuses a CronJob',
      `kubectl create quota q --hard=count/jobs.batch=0; ${cronJob} true; sleep 61`,
      'cannot create its Jobs',
      'create quota q',
    ],
    [
      'Pod Security',
      `kubectl label namespace default pod-security.kubernetes.io/enforce=restricted; ${recreate}`,
      'violates PodSecurity',
      'label namespace default',
    ],
    [
      'a deleted service account',
      `kubectl create sa a; kubectl set sa deployment web a; sleep 5; kubectl delete sa a; ${recreate}`,
      'not found',
      'delete sa a',
    ],
    [
      'a removed key',
      `kubectl create cm c --from-literal=a=1; kubectl set env deployment web --from=cm/c; sleep 5; kubectl patch cm c -p '{"data":{"a":null}}'; ${recreate}`,
      "couldn't find key a",
      'patch cm c',
    ],
    [
      'a removed label of a node',
      `${onSsd} kubectl label node node-1 disk-; ${recreate}`,
      "didn't match",
      'node node-1 disk-',
    ],
    ['a readiness gate', `${pod('readinessGates: [{conditionType: a.io/b}]')} sleep 10`, 'condition a.io/b', ''],
    [
      'an init container that waits',
      `${pod('initContainers: [{name: i, image: busybox, command: [sh, -c, "echo no db; sleep 9999"]}]')} sleep 10`,
      'init container i; last log line: no db',
      '',
    ],
    ["a pod's deadline", `${pod('activeDeadlineSeconds: 2')} sleep 15`, 'DeadlineExceeded', ''],
    ['a CronJob that fails', `${cronJob} false; sleep 65`, 'exit code 1', ''],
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
      '',
    ],
    [
      'a blocked drain',
      'kubectl create pdb b --selector=app=web --min-available=1; sleep 1; kubectl drain node-1 --pod-selector=app=web --timeout=2s',
      'allows no eviction',
      'create pdb b',
    ],
    ['a finalizer', `${stuckMap} kubectl delete cm c -n n1 --wait=false`, 'its finalizers: a.io/b', 'delete cm c'],
    [
      'a namespace that waits for a finalizer',
      `${stuckMap} kubectl delete namespace n1 --wait=false; sleep 8`,
      'configmap/c is being deleted',
      'created configmaps/c',
    ],
    [
      'a namespace that waits for an APIService',
      `${apiService} kubectl create namespace n1; sleep 2; kubectl delete namespace n1 --wait=false; sleep 8`,
      'v1.x.io is not available',
      'created apiservices/v1.x.io',
    ],
    [
      'a selector that is too wide',
      'kubectl run p --image=redis -l app=web; sleep 15',
      'also selects pod/p',
      'kubectl run p',
    ],
    [
      'a relabelled pod',
      'kubectl run p --image=nginx --port=80 --expose; kubectl label pod p run-',
      'there is none',
      'label pod p run-',
    ],
    [
      'an alias of a missing Service',
      'kubectl create service externalname x --external-name=wbe.default.svc.cluster.local',
      'service/wbe, which does not exist',
      '',
    ],
    [
      'an API group that is off',
      `${edit(apiServer, 's#secure-port=6443#runtime-config=batch/v1=false#')}; sleep 50`,
      '/apis/batch/v1” fails',
      '“--runtime-config=batch/v1=false”',
    ],
    [
      'a wrong address of etcd',
      `${edit(apiServer, 's/1:2379/1:2479/')}; sleep 25`,
      'no answer from etcd at 127.0.0.1:2479',
      '“--etcd-servers=',
    ],
    [
      'a kubelet that trusts another CA',
      `${kubelet('s#/etc/kubernetes/pki/ca.crt#/var/lib/kubelet/pki/kubelet.crt#')} sleep 2`,
      'node-1/proxy/healthz” fails',
      'clientCAFile',
    ],
    [
      'a kubelet that obeys everybody',
      `${kubelet('s/enabled: false/enabled: true/; s/mode: Webhook/mode: AlwaysAllow/')} sleep 2`,
      'does not check what its clients may do',
      'AlwaysAllow',
    ],
    [
      'a wrong address of a node',
      `ssh node-1 'echo KUBELET_EXTRA_ARGS=--node-ip=10.244.1.1 > /etc/default/kubelet; systemctl restart kubelet'; sleep 12`,
      'reports the address 10.244.1.1',
      '--node-ip',
    ],
    [
      'a removed feature gate',
      `${kubelet('1i featureGates: {SeccompDefault: true}')} sleep 2`,
      'SeccompDefault was removed in v1.29',
      'featureGates',
    ],
    [
      'an address as an external name',
      'kubectl create service externalname x --external-name=10.1.2.3',
      'is an address',
      '',
    ],
    [
      'a sidecar that keeps a pod running',
      `${create('{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {restartPolicy: Never, containers: [{name: a, image: busybox}, {name: b, image: nginx}]}}')} sleep 10`,
      'b still runs',
      '',
    ],
    [
      'a custom resource that is not ready',
      `${create('{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: ovens.a.io}, spec: {group: a.io, scope: Cluster, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}')} sleep 1; ${create('{apiVersion: a.io/v1, kind: Oven, metadata: {name: o}, status: {conditions: [{type: Ready, status: "False", message: cold}]}}')}`,
      'oven/o says: cold',
      '',
    ],
    [
      'a key of another certificate',
      'ssh cp-1 cp /etc/kubernetes/pki/{ca,apiserver}.key',
      'does not belong to the key',
      'apiserver.key',
    ],
    [
      "a firewall's policy",
      'ssh node-1 iptables -P FORWARD DROP; ssh node-1 iptables -F FORWARD',
      '-P FORWARD DROP',
      'iptables -P FORWARD DROP',
    ],
    [
      'a bridge that bypasses netfilter',
      'kubectl run p --image=nginx; sleep 5; ssh node-1 sysctl -w net.bridge.bridge-nf-call-iptables=0',
      'get lost on node-1',
      'bridge-nf-call-iptables=0',
    ],
    [
      'a Lease that does not expire',
      `kubectl patch lease -n kube-system kube-scheduler -p '{"spec":{"holderIdentity":"x","leaseDurationSeconds":9999}}'; sleep 25`,
      'belongs to x',
      'lease -n kube-system kube-scheduler',
    ],
    [
      'a policy that refuses Leases',
      `${create('{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: deny}, spec: {matchConstraints: {resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: [UPDATE], resources: [leases], resourceNames: [node-1]}]}, validations: [{expression: "false"}]}}\n---\n{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: deny}, spec: {policyName: deny, validationActions: [Deny]}}')} sleep 12`,
      'keeps logging',
      'bindings/deny',
    ],
    [
      'a pod that needs a broken Service',
      `kubectl create service clusterip db --tcp=80; ${waitsFor('db')} sleep 8`,
      'service/db looks for pods',
      '',
    ],
    ['a short name of another namespace', `${waitsFor('kube-dns')} sleep 8`, 'kube-dns.kube-system', ''],
    [
      'a server on the loopback address',
      'kubectl run p --image=python:3.12 --port=80 --expose -- python -m http.server 80 -b 127.0.0.1; sleep 20',
      'only at 127.0.0.1',
      '',
    ],
    [
      'a variable that is out of date',
      `kubectl create cm c --from-literal=a=1; kubectl set env deployment web --from=cm/c; sleep 5; kubectl patch cm c -p '{"data":{"a":"2"}}'`,
      'still has the old values',
      'patch cm c',
    ],
    [
      'a crash between two looks',
      `kubectl run p --image=busybox -- sh -c 'echo up; sleep 25; echo jam; exit 1'; sleep 35`,
      'last log line: jam',
      '',
    ],
    [
      'a pod with a higher priority',
      `kubectl create priorityclass high --value=9; kubectl set resources deployment web --requests=cpu=1; sleep 5; ${pod('priorityClassName: high, resources: {requests: {cpu: 3500m}}')} sleep 8`,
      'pod/p has a higher priority',
      'pods/p',
    ],
    [
      'a Corefile that CoreDNS cannot reload',
      'kubectl get cm -n kube-system coredns -o yaml | sed s/forward/fowrard/ | kubectl replace -f -; sleep 130',
      'its old settings',
      '“fowrard',
    ],
    [
      'the controller of service accounts',
      `${edit('/etc/kubernetes/manifests/kube-controller-manager.yaml', 's/controllers=./&,-serviceaccount/')}; sleep 25`,
      'does not run serviceaccount-controller',
      '-serviceaccount',
    ],
  ];
  for (const [name, script, mechanism, root] of faults)
    test(name, async () => {
      const world = await after(script);
      const lines = whyAll(world, whyEnglish);
      const text = lines.map((line) => line.text).join('\n');
      expect(text).toContain(mechanism);
      const origins = [lines, whyAll(world, whySpanish)].map((each) => each.find(({ isRoot }) => isRoot)?.text);
      // A mistake that an object has had since its creation has no origin.
      const expected =
        root === '' ? [undefined, undefined] : [expect.stringContaining(root), expect.stringMatching(/^alguien /)];
      expect(origins, text).toEqual(expected);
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
  expect(why(world, 'idle', whyEnglish)[0]?.text).toBe('deployment/idle is scaled to 0 replicas.');
  expect(why(world, 'pdb b', whyEnglish)[0]?.text).toContain('allows no eviction');
});

test('a harmless firewall rule and a restored file raise no alarm, and why leaves no trace', async () => {
  const world = await after(`ssh node-1 iptables -A INPUT -p tcp --dport 23 -j DROP
${edit(scheduler, 's/elect=true/elect=ture/')}; sleep 5; ${edit(scheduler, 's/ture$/true/')}; sleep 25`);
  const before = world.hashState();
  expect(whyAll(world, whyEnglish)).toEqual([]);
  expect(world.hashState()).toBe(before);
});

test('an annotation without effect is reported with its successor', async () => {
  const world = await after(
    'kubectl run p --image=nginx --annotations=scheduler.alpha.kubernetes.io/critical-pod=; sleep 5',
  );
  expect(whyAll(world, whyEnglish)[1]?.text).toContain('since v1.16: use spec.priorityClassName');
});

test('a manifest of a removed API is reported with its successor', async () => {
  const world = await after(
    'kubectl create cronjob c --image=busybox --schedule=@daily --dry-run=client -o yaml | sed s,batch/v1,batch/v1beta1, > c.yaml',
  );
  expect(whyAll(world, whyEnglish).map(({ text }) => text)).toEqual([
    '/root/c.yaml cannot be applied to this cluster.',
    'batch/v1beta1 was removed in v1.25: use batch/v1.',
  ]);
});

test('a Job is well again once the quota is gone', async () => {
  const world = await after(`${noPods} kubectl create job j --image=nginx; sleep 1; kubectl delete quota q; sleep 15`);
  expect(whyAll(world, whyEnglish)).toEqual([]);
});

test('after a restore into another directory, objects are read from that one', async () => {
  const restore = 'etcdctl snapshot save s.db; etcdutl snapshot restore s.db --data-dir /var/lib/etcd2';
  const world = await after(`ssh cp-1 '${restore}'; ${otherData}; sleep 40; kubectl create configmap later`);
  expect(why(world, 'configmap later', whyEnglish)[0]?.text).toMatch(/^No verdict on configmap\/later/);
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
