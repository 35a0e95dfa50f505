/** `why` judges by the present state, not by words in a log. */
import { describe, expect, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { lastChangeToObject } from '../../../src/shell/why/changes/past-inputs.ts';
import { investigationOf } from '../../../src/shell/why/inquiry/investigation.ts';
import { whyObject } from '../../../src/shell/why/inquiry/objects.ts';
import { sentenceOf } from '../../../src/shell/why/print/sentence.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import { originsIn, SLOW, told } from './told.ts';

test('an image from an unknown registry is no fault of the kubelet', { timeout: SLOW }, async () => {
  const crash = `kubectl run x --image=busybox:1.36 -- sh -c 'exit 1'`;
  const both = `${crash}; kubectl run a --image=registry.shop.example/app:1; sleep 30`;
  expect(await told('single', both, 'why pod/x')).toBe(await told('single', `${crash}; sleep 30`, 'why pod/x'));
  const said = await told('single', both, 'why pod/a; why node-1');
  expect(said).toContain('no such host');
  expect(said).not.toContain('kubelet');
});

describe('a right', { timeout: SLOW }, () => {
  const account = 'kubectl create ns t; kubectl -n t create sa app';
  const ask = (request: string) => `kubectl ${request} --as=system:serviceaccount:t:app`;
  const bind = (rest: string) => `kubectl create rolebinding b ${rest}`;
  const role = (rule: string) =>
    `echo '{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r}, rules: [{${rule}}]}' | kubectl create -f -
    ${bind('--role=r --serviceaccount=t:app')}`;
  const pods = 'apiGroups: [""], resources: [pods]';

  test.each([
    [bind('-n t --clusterrole=view --serviceaccount=t:app'), 'get svc', 'only in the namespace t, not in default'],
    [bind('--clusterrole=view --serviceaccount=t:app'), 'get svc -A', 'needs a ClusterRoleBinding'],
    [bind('--role=view --serviceaccount=t:app'), 'get svc', 'refers to role/view, which does not exist'],
    [bind('--clusterrole=view --user=app'), 'get svc', 'names the User app instead of the ServiceAccount t/app'],
    [bind('--clusterrole=view --serviceaccount=t:apps'), 'get svc', 'names the ServiceAccount t/apps instead'],
    [role('apiGroups: [""], resources: [deployments], verbs: [list]'), 'get deploy', 'apiGroups: [""], but not "apps"'],
    [role(`${pods}, verbs: [get]`), 'get pods', 'role/r, has verbs: ["get"], but not "list"'],
    [role(`${pods}, verbs: [get]`), 'get --raw /api/v1/namespaces/default/pods/p/log', '["pods"], but not "pods/log"'],
    [role(`${pods}, verbs: [get], resourceNames: [a]`), 'get pod b', 'resourceNames: ["a"], but not "b"'],
    [role(`${pods}, verbs: [list], resourceNames: [a]`), 'get pods', 'this list request names no object'],
    [role(`${pods}, verbs: [get]`), 'get svc', 'No role of its bindings allows that: rolebinding/b (default)'],
  ])('has one mismatch: %s; %s', async (given, request, mismatch) => {
    expect(await told('single', `${account}; ${given}; ${ask(request)}`)).toContain(mismatch);
  });

  test.each([
    ['by a binding in another namespace', ask('get svc'), bind('--clusterrole=view --serviceaccount=t:app')],
    ['to a group', 'kubectl get svc --as=ana --as-group=dev', bind('--clusterrole=view --group=dev')],
    ['six minutes ago', ask('get svc'), 'sleep 361'],
  ])('is not missed once it was given or asked %s', async (_name, request, cure) => {
    expect(await told('single', `${account}; ${request}; ${cure}`)).not.toContain('refuses');
  });

  const granted = `${account}; ${bind('-n t --clusterrole=view --serviceaccount=t:app')}`;
  const revoke = 'kubectl -n t delete rolebinding b';

  test('that no workload needs is only a remark', async () => {
    const said = await told('single', `${granted}; ${revoke}; ${ask('-n t get svc')}`);
    expect(said).toMatch(/refuses: .*\n.*No RoleBinding.*\nNo fault found/);
  });

  test('that a Job lacks is told once, with the account that has it', async () => {
    const script = `kubectl create sa app; ${bind('--clusterrole=view --serviceaccount=default:app')}
      kubectl create job j --image=bitnami/kubectl -- kubectl get pods; sleep 20`;
    expect(
      (await told('single', script)).match(/default\/app instead of the ServiceAccount default\/default/g),
    ).toHaveLength(1);
  });

  test('that was refused in an exec is a remark on that pod', async () => {
    const script =
      'kubectl run p --image=bitnami/kubectl --command -- sleep 999; sleep 15; kubectl exec p -- kubectl get svc';
    expect(await told('single', script, 'why pod/p')).toContain('cannot list resource "services"');
  });

  test('that a pod needs is a fault, until that pod is gone', async () => {
    const script = `${granted}; kubectl -n t run p --image=bitnami/kubectl --overrides='{"spec":{"serviceAccountName":"app"}}' --command -- sh -c 'while :; do kubectl get svc; sleep 5; done'
      sleep 15; ${revoke}; sleep 10`;
    expect(originsIn(await told('single', script))).toEqual([expect.stringContaining(revoke)]);
    expect(await told('single', `${script}; kubectl -n t delete pod p --now`)).not.toContain('refuses');
  });
});

describe('a change', { timeout: SLOW }, () => {
  /** The last change of an object, as the rules would suspect it. */
  async function lastChange(script: string, resource: string, namespace = 'default'): Promise<string | undefined> {
    const world = createWorld(NAMED_CLUSTERS.single, 1);
    world.advance(30_000_000);
    await enter(world).shell.runScript(script);
    const change = lastChangeToObject(investigationOf(world, whyObject), { resource, namespace });
    if (change?.kind !== 'changed' && change?.kind !== 'created') return undefined;
    const withoutCommand = { ...change, typed: undefined };
    return sentenceOf(withoutCommand, 'en').replace('somebody ', '');
  }
  const web =
    'kubectl create deployment web --image=nginx; sleep 10; kubectl scale deployment web --replicas=2; sleep 5';

  test.each([
    `kubectl patch deployment web -p '{"spec":{"revisionHistoryLimit":10}}'`,
    `kubectl patch deployment web -p '{"spec":{"replicas":-1}}'`,
    'kubectl get deployment web -o yaml | kubectl replace -f -',
  ])('is none if the stored object stays: %s', async (write) => {
    expect(await lastChange(`${web}; ${write}`, 'deployments')).toBe('changed deployments/web: replicas=2');
  });

  test('is none if Helm applies the same manifest again', async () => {
    const script = 'helm create c; helm install c ./c; sleep 10; helm upgrade c ./c --set service.port=80; sleep 5';
    expect(await lastChange(script, 'deployments')).toBe('created deployments/c');
  });

  test('by an approval holds only the condition', async () => {
    const script = `openssl req -new -newkey rsa:2048 -nodes -keyout k -subj /CN=ana -out r
      echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: ana}, spec: {request: $(base64 -w0 r), signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}}" | kubectl create -f -
      kubectl certificate approve ana; sleep 5`;
    expect(await lastChange(script, 'certificatesigningrequests', '')).toMatch(
      /^changed certificatesigningrequests\/ana: (conditions\.0\.(type="Approved"|status="True")(, )?){2}$/,
    );
  });
});

test('an added member of etcd that founds a cluster of its own', { timeout: SLOW }, async () => {
  const script = `ssh cp-3 'mv /etc/kubernetes/manifests/etcd.yaml /root/'; sleep 25
    ssh cp-1 'etcdctl member remove $(etcdctl member list | grep cp-3 | cut -d, -f1); sleep 10; etcdctl member add cp-3 --peer-urls=https://192.168.56.13:2380'
    ssh cp-3 "sed -e 's#/var/lib/etcd#/var/lib/etcd2#' -e '/--initial-cluster/d' -e 's#^    - etcd#&\\n    - --initial-cluster-state=new\\n    - --initial-cluster-token=other\\n    - --initial-cluster=cp-1=https://192.168.56.11:2380,cp-2=https://192.168.56.12:2380,cp-3=https://192.168.56.13:2380#' /root/etcd.yaml > /etc/kubernetes/manifests/etcd.yaml"; sleep 60`;
  const said = await told('ha', script);
  expect(said).toMatch(/cp-3\/etcd has founded a cluster of its own.*An added member must start .*=existing/s);
  expect(said).not.toContain('objects are in');
});

test('a second scheduler that waits for the Lease of the first', { timeout: SLOW }, async () => {
  const config =
    '--- {apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, profiles: [{schedulerName: mine}]}';
  const container = `{name: c, image: "registry.k8s.io/kube-scheduler:v1.36.2", command: [kube-scheduler, --config=/c/c.yaml], volumeMounts: [{name: c, mountPath: /c}]}`;
  const script = `kubectl create clusterrolebinding mine --clusterrole=cluster-admin --serviceaccount=default:default
    kubectl create configmap c --from-literal=c.yaml='${config}'
    echo '{apiVersion: v1, kind: Pod, metadata: {name: mine}, spec: {containers: [${container}], volumes: [{name: c, configMap: {name: c}}]}}' | kubectl create -f -
    kubectl run p --image=nginx --overrides='{"spec":{"schedulerName":"mine"}}'; sleep 30`;
  expect(await told('single', script, 'why pod/p')).toContain(
    'pod/mine waits for the Lease kube-system/kube-scheduler, which cp-1/kube-scheduler holds',
  );
});
