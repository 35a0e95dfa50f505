/** kubectl in a container: the same program as on the laptop, with the permissions of a service account. */
import { beforeAll, expect, it } from 'vitest';
import type { Shell } from '../../../src/shell/laptop/prompt/shell.ts';
import { openLaptop, say } from './transcript.ts';

let shell: Shell;
/** Runs a command in the pod. */
const inPod = (line: string) => say(shell, `kubectl exec tool -- ${line}`);

beforeAll(async () => {
  ({ shell } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 }));
  await say(shell, 'kubectl create sa robot');
  await say(
    shell,
    `kubectl run tool --image=bitnami/kubectl --overrides='{"spec":{"serviceAccountName":"robot"}}' --command -- sleep 9999`,
  );
  await say(shell, 'kubectl wait --for=condition=Ready pod/tool');
});

it('rejects requests that the service account has no permission for', async () => {
  expect(await inPod('kubectl get pods')).toContain(
    'Error from server (Forbidden): pods is forbidden: User "system:serviceaccount:default:robot" cannot list resource "pods"',
  );
  expect(await inPod('kubectl auth can-i create deployments')).toContain('no');
  // A known bug of the real kubectl: with such a flag it ignores the in-cluster configuration.
  expect(await inPod('kubectl get pods --request-timeout=5s')).toContain('The connection to the server localhost:8080');
});

it('gets, applies, patches, waits and executes commands in other pods', async () => {
  await say(
    shell,
    'kubectl create clusterrolebinding robot --clusterrole=cluster-admin --serviceaccount=default:robot',
  );
  expect(await inPod('kubectl get pod tool -o yaml')).toMatch(/^apiVersion: v1\nkind: Pod\n/);
  const crd = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: tasks.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: tasks, singular: task, kind: Task, shortNames: [tk]}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
`;
  expect(await say(shell, `echo '${crd}' | kubectl exec -i tool -- kubectl apply -f -`)).toBe(
    'customresourcedefinition.apiextensions.k8s.io/tasks.example.com created',
  );
  await inPod('kubectl wait --for=condition=Established crd/tasks.example.com');
  const task = 'apiVersion: example.com/v1\\nkind: Task\\nmetadata: {name: sweep}\\n';
  expect(
    await inPod(`sh -c 'cd /tmp; printf "${task}" > t.yaml; kubectl apply -f t.yaml; kubectl get tk -o name'`),
  ).toBe('task.example.com/sweep created\ntask.example.com/sweep');
  await inPod('kubectl create deployment web --image=nginx');
  expect(await inPod('kubectl rollout status deployment/web')).toContain('successfully rolled out');
  expect(await inPod('kubectl exec deploy/web -- hostname')).toMatch(/^web-/);
  expect(await inPod('kubectl delete deployment web')).toBe('deployment.apps "web" deleted from default namespace');
});

it('kubectl proxy serves the API to other containers of the pod', async () => {
  const containers = `[{"name":"proxy","image":"bitnami/kubectl","args":["proxy","--port=8001"]},{"name":"main","image":"curlimages/curl","command":["sleep","9999"]}]`;
  await say(shell, `kubectl run pair --image=x --overrides='{"spec":{"containers":${containers}}}'`);
  await say(shell, 'kubectl wait --for=condition=Ready pod/pair');
  expect(await say(shell, 'kubectl logs pair -c proxy')).toBe('Starting to serve on 127.0.0.1:8001');
  expect(
    await say(shell, 'kubectl exec pair -c main -- curl -s localhost:8001/api/v1/namespaces/default/pods'),
  ).toContain('system:serviceaccount:default:default');
});
