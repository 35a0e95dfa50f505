import { describe, expect, it } from 'vitest';
import { originsIn, SLOW, told } from './told.ts';

const WEB = 'kubectl create deployment web --image=nginx; sleep 15; kubectl get pods -o name > pod';
const onNode = (name: string, node: string, more = '') =>
  `kubectl run ${name} --image=nginx --overrides='{"spec":{"nodeName":"${node}"${more}}}'; sleep 10`;
const needsNode = (name: string, priorityClass: string) =>
  `CORES=$(kubectl get node node-1 -o jsonpath={.status.capacity.cpu})
   kubectl run ${name} --image=nginx --overrides='{"spec":{"priorityClassName":"${priorityClass}","nodeSelector":{"kubernetes.io/hostname":"node-1"},"containers":[{"name":"c","image":"nginx","resources":{"requests":{"cpu":"'$((CORES * 600))'m"}}}]}}'; sleep 15`;
const CREDS = 'kubectl create secret generic creds --from-literal a=b';
const ownedByBoss = (namespace: string) => `kubectl -n ${namespace} create configmap boss; ${CREDS}
  BOSS=$(kubectl -n ${namespace} get configmap boss -o jsonpath={.metadata.uid})
  kubectl patch secret creds -p '{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"boss","uid":"'$BOSS'"}]}}'`;
const NEEDS_CREDS = `kubectl run app --image=nginx --overrides='{"spec":{"containers":[{"name":"app","image":"nginx","envFrom":[{"secretRef":{"name":"creds"}}]}]}}'; sleep 20`;
const WIDGET = `kubectl apply -f - <<< '{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"widgets.example.com"},"spec":{"group":"example.com","scope":"Namespaced","names":{"plural":"widgets","kind":"Widget","shortNames":["wd"]},"versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object"}}}]}}'
  sleep 2; kubectl apply -f - <<< '{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":"one"}}'`;

describe('why tells who deleted an object that has gone', { timeout: SLOW }, () => {
  it.each([
    [
      'the garbage collector, for an owner in another namespace',
      `${ownedByBoss('kube-public')}; sleep 5`,
      'secret/creds',
      /^secret\/creds no longer exists\.\n└─ 1:00\.\d+ the garbage collector deleted secret\/creds: it found no owner configmap\/boss .*\n└─ Last event: OwnerRefInvalidNamespace: /,
    ],
    [
      'the user, and not the kubelet that completes it',
      `${onNode('web', 'node-1')}; kubectl delete pod web`,
      'pod/web',
      /\n└─ 1:10\.\d+ somebody ran “kubectl delete pod web” {2}← this .*\n└─ \S+ the kubelet of node-1 completed the deletion\n└─ Last event: Killing/,
    ],
    [
      'the user, and not whoever removes the finalizer',
      `${CREDS}; kubectl patch secret creds -p '{"metadata":{"finalizers":["a.io/b"]}}'; kubectl delete secret creds --wait=false; sleep 5
       kubectl patch secret creds -p '{"metadata":{"finalizers":null}}'`,
      'secret/creds',
      /“kubectl delete secret creds --wait=false” {2}← this .*\n└─ 1:05\.\d+ the user kubernetes-admin \(kubectl\) removed the finalizer a\.io\/b.*\n.*kubectl patch/,
    ],
    [
      'the garbage collector, back to the deleted Deployment',
      `${WEB}; kubectl delete deployment web; sleep 10`,
      '$(cat pod)',
      /deleted pod\/web-\S+ with replicaset\/web-\w+\n.* with deployment\/web\n.*“kubectl delete deployment web” {2}←/,
    ],
    [
      'a ReplicaSet that scales down',
      `${WEB}; kubectl scale deployment web --replicas=0; sleep 10`,
      '$(cat pod)',
      /replicaset\/web-\w+ scaled down and deleted pod\/web-.*\n.*not proven: somebody ran “kubectl scale/,
    ],
    [
      'taint eviction',
      `${onNode('web', 'node-1')}; kubectl taint node node-1 a=b:NoExecute; sleep 10`,
      'pod/web',
      /taint eviction controller deleted pod\/web: node-1 had a NoExecute taint\n.*kubectl taint/,
    ],
    [
      'preemption',
      `kubectl create priorityclass high --value 1000; ${needsNode('low', '')}; ${needsNode('high', 'high')}`,
      'pod/low',
      /the scheduler deleted pod\/low for a pod of higher priority: Preempted by pod \S+ on node node-1\n/,
    ],
    [
      'a program in a pod',
      `${CREDS}; kubectl create rolebinding edit --clusterrole=edit --serviceaccount=default:default
       kubectl run janitor --image=bitnami/kubectl --restart=Never --command -- kubectl delete secret creds; sleep 20`,
      'secret/creds',
      /the user system:serviceaccount:default:default \(pod\/janitor\) deleted secret\/creds\n/,
    ],
    [
      'a drain',
      `${onNode('web', 'node-1')}; kubectl drain node-1 --force --ignore-daemonsets`,
      'pod/web',
      /“kubectl drain node-1 .*”, which evicted pods\/web {2}←/,
    ],
    [
      'the TTL of a Job',
      `kubectl create job once --image=busybox -- true; kubectl patch job once -p '{"spec":{"ttlSecondsAfterFinished":5}}'; sleep 30`,
      'job/once',
      /the TTL controller deleted job\/once.*\n.*\n└─ Last event: Completed/,
    ],
    [
      'the deletion of its namespace',
      `kubectl create namespace shop; ${CREDS} -n shop; kubectl delete namespace shop`,
      'secret/creds -n shop',
      /in the namespace shop\.\n.* deleted secret\/creds with namespace\/shop\n.*“kubectl delete namespace shop”/,
    ],
    [
      'the deletion of its definition',
      `${WIDGET}; kubectl delete crd widgets.example.com`,
      'wd/one',
      /the API server deleted widget\/one with customresourcedefinition\/widgets\.example\.com\n.*“kubectl delete crd/,
    ],
    [
      'etcdctl, which no API server notices',
      `${CREDS}; ssh cp-1 etcdctl del --prefix /registry/secrets/default/`,
      'secret/creds',
      /“etcdctl del --prefix \/registry\/secrets\/default\/” on cp-1 {2}←/,
    ],
    [
      'the second deletion of a name, also after compaction and a reboot',
      `${CREDS}; kubectl delete secret creds; ${CREDS}; kubectl delete secrets --all; ssh cp-1 reboot; sleep 15m`,
      'secret/creds',
      /exists\.\n└─ \S+ somebody ran “kubectl delete secrets --all”.*\n$/,
    ],
    [
      'the deleted object, and not its namesake in another namespace',
      `${CREDS}; ${CREDS} -n kube-public; kubectl delete secret creds`,
      'secret/creds',
      /^secret\/creds no longer exists\./,
    ],
    [
      'the deleted pod, and not one whose name begins alike',
      `${WEB}; ${onNode('web', 'node-1')}; kubectl delete pod web`,
      'pod/web',
      /^pod\/web no longer exists\./,
    ],
  ])('%s', async (_, script, subject, expected) => {
    expect(await told('small', script, `why ${subject}`)).toMatch(expected);
  });

  it.each([
    ['nothing', ''],
    ['a dry run', `${CREDS} --dry-run=server`],
    ['a failed deletion', 'kubectl delete secret creds; ssh cp-1 etcdctl del /registry/secrets/default/creds'],
    ['the deletion of a namesake without a namespace', 'kubectl create priorityclass creds; kubectl delete pc creds'],
    ['the deletion of another kind', 'kubectl create configmap creds; kubectl delete configmap creds'],
  ])('an object that never existed is unknown after %s', async (_, script) => {
    expect(await told('small', script, 'why secret/creds')).toBe(
      'There is no secret/creds: no component, machine or object has that name.\n',
    );
  });

  it('the answer for a pod goes on to the deletion of its Secret, and names the command once', async () => {
    const said = await told(
      'small',
      `${ownedByBoss('default')}; kubectl delete configmap boss; ${NEEDS_CREDS}`,
      'why pod/app',
    );
    expect(said).toMatch(
      /There is no secret\/creds.*\n.*\n {3}└─ \S+ the garbage collector deleted secret\/creds with configmap\/boss/,
    );
    expect(said.match(/kubectl delete configmap boss/g)).toHaveLength(1);
  });

  it('a Secret that the user deleted is the origin, and is told once', async () => {
    const said = await told('small', `${CREDS}; kubectl delete secret creds; ${NEEDS_CREDS}`, 'why pod/app');
    expect(originsIn(said)).toEqual(['ran “kubectl delete secret creds”']);
    expect(said.match(/kubectl delete/g)).toHaveLength(1);
  });

  it('the JSON has the object and the time of its deletion', async () => {
    const said = await told('small', `${ownedByBoss('kube-public')}; sleep 5`, 'why --json secret/creds');
    const ref = { kind: 'Secret', namespace: 'default', name: 'creds' };
    expect(JSON.parse(said).lines).toMatchObject([
      { kind: 'gone', depth: 0, ref },
      { kind: 'ownerless', depth: 1, ref, seconds: expect.closeTo(60, 0), origin: false },
      { kind: 'lastEvent', depth: 1, error: expect.stringContaining('does not exist in namespace') },
    ]);
  });
});
