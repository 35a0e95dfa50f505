// Tests an admission policy with Vitest. The tests share one cluster, and each starts from the same snapshot.
import { createCluster } from 'k8s-descompuesto';
import { afterAll, beforeEach, expect, test } from 'vitest';

const cluster = await createCluster({ cluster: 'single' });
await cluster.apply(`
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: pinned-images}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  validations:
    - expression: "object.spec.containers.all(c, !c.image.endsWith(':latest'))"
      message: images must not use the tag latest
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: pinned-images}
spec: {policyName: pinned-images, validationActions: [Deny]}
`);
const clean = cluster.snapshot();
beforeEach(() => cluster.restore(clean));
afterAll(() => cluster.close());

const podOf = (image) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: { containers: [{ name: 'web', image }] },
});

test('a pinned image is admitted', async () => {
  expect(await cluster.apply(podOf('nginx:1.27'))).toEqual({ warnings: [] });
});

test('the tag latest is refused', async () => {
  await expect(cluster.apply(podOf('nginx:latest'))).rejects.toThrow('images must not use the tag latest');
});

test('a Deployment with it is admitted, but gets no pods', async () => {
  await cluster.run('kubectl create deployment web --image=nginx:latest');
  const failure = await cluster.until(() =>
    cluster.get('deployment/web').status?.conditions?.find(({ type }) => type === 'ReplicaFailure'),
  );
  expect(failure.message).toContain('pinned-images');
});
