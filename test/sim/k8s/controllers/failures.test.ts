/** What controllers report about failed calls and damaged objects. The texts are those in the source of v1.36. */
import { expect, it } from 'vitest';
import type { CertificateSigningRequest, CronJob, Node, ReplicaSet } from '../../../../src/sim/k8s/api/types.ts';
import type { ApiReply } from '../../../../src/sim/k8s/client/api-client.ts';
import {
  csrApprovingController,
  csrSigningController,
} from '../../../../src/sim/k8s/controllers/access/certificate-signing.ts';
import type { Controller, ReconcileResult } from '../../../../src/sim/k8s/controllers/controller.ts';
import { cronJobController } from '../../../../src/sim/k8s/controllers/jobs/cronjob.ts';
import { viewOf } from '../../../../src/sim/k8s/controllers/manager/view.ts';
import { horizontalPodAutoscalerController } from '../../../../src/sim/k8s/controllers/workloads/horizontal-pod-autoscaler.ts';
import { encodeBase64 } from '../../../../src/sim/lib/base64.ts';
import { signingRequestPem } from '../../../../src/sim/lib/certificates/certificate.ts';
import { createCluster, deployment, type TestCluster, template } from './cluster.ts';

const selector = { matchLabels: { app: 'web' } };
const workload = (kind: string, spec: object = {}) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name: 'web' },
  spec: { selector, template: template('web'), ...spec },
});
const FAILED: ApiReply = { ok: false, status: 500, reason: 'InternalError', error: 'it broke', body: undefined };

/** Runs one reconcile on the manager's caches. @param reply  the answer to its read */
function reconcile(c: TestCluster, controller: Controller, key: string, reply?: ApiReply): ReconcileResult | undefined {
  const process = c.kernel.state.processes.get('cp-1/kube-controller-manager');
  let result: ReconcileResult | undefined;
  if (process !== undefined)
    c.kernel.as(process, (io) => {
      result = controller.reconcile(key, viewOf(c.manager, io, controller, '', reply));
    });
  return result;
}

it('reports a schedule that was stored without validation', () => {
  const c = createCluster();
  const cronJob: CronJob = {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name: 'a', namespace: 'default' },
    spec: { schedule: 'soon', jobTemplate: { spec: { template: { spec: { containers: [] } } } } },
  };
  c.manager.caches.cronjobs.objects.set('default/a', cronJob);
  expect(reconcile(c, cronJobController, 'default/a')?.events).toMatchObject([
    {
      reason: 'UnparseableSchedule',
      message: 'unparseable schedule: "soon" : expected exactly 5 fields, found 1: [soon]',
    },
  ]);
});

function withRequest(pem: string, status: CertificateSigningRequest['status'] = {}): TestCluster {
  const c = createCluster();
  c.manager.caches.certificatesigningrequests.objects.set('a', {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { name: 'a' },
    spec: {
      request: encodeBase64(pem),
      signerName: 'kubernetes.io/kube-apiserver-client-kubelet',
      usages: ['digital signature', 'client auth'],
      username: 'system:node:a',
    },
    status,
  });
  return c;
}

it('signs no request that it cannot parse', () => {
  const c = withRequest('damaged', { conditions: [{ type: 'Approved', status: 'True' }] });
  expect(reconcile(c, csrSigningController, 'a')?.writes).toEqual([]);
  expect(c.managerLog().at(-1)).toContain('unable to parse csr \\"a\\"');
});

it('approves no request whose access review fails, and tries again', () => {
  const subject = { cn: 'system:node:a', o: ['system:nodes'] };
  const c = withRequest(signingRequestPem({ subject, sans: [], keyId: 'feedfacecafebeef' }));
  expect(reconcile(c, csrApprovingController, 'a', FAILED)).toEqual({ writes: [], requeueAfterMs: 60_000 });
});

it("passes on the error of the metrics API, and scales up to an autoscaler's minimum without it", () => {
  const c = createCluster();
  c.create(deployment('web', 1));
  const spec = {
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
    minReplicas: 2,
    maxReplicas: 3,
  };
  c.create({ apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', metadata: { name: 'web' }, spec });
  c.run(20);
  expect(c.events('horizontalpodautoscaler/web').join()).toContain(
    'New size: 2; reason: Current number of replicas below Spec.MinReplicas',
  );
  expect(reconcile(c, horizontalPodAutoscalerController, 'default/web', FAILED)?.events?.[0]?.message).toMatch(
    /unable to fetch metrics from resource metrics API: it broke$/,
  );
});

it('sets ReplicaFailure while a policy denies the deletion of pods', () => {
  const c = createCluster();
  const api = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: 'deny' } };
  const rule = { apiGroups: [''], apiVersions: ['v1'], operations: ['DELETE'], resources: ['pods'] };
  const policy = { matchConstraints: { resourceRules: [rule] }, validations: [{ expression: 'false' }] };
  c.create({ ...api, kind: 'ValidatingAdmissionPolicy', spec: policy });
  c.create({
    ...api,
    kind: 'ValidatingAdmissionPolicyBinding',
    spec: { policyName: 'deny', validationActions: ['Deny'] },
  });
  c.create(workload('ReplicaSet'));
  c.run(3);
  c.patch('replicaset/web', { spec: { replicas: 0 } });
  c.run(3);
  expect(c.get<ReplicaSet>('replicaset/web')?.status?.conditions).toMatchObject([
    {
      type: 'ReplicaFailure',
      reason: 'FailedDelete',
      message: expect.stringContaining("ValidatingAdmissionPolicy 'deny'"),
    },
  ]);
});

it('replaces a daemon pod that has succeeded', () => {
  const c = createCluster();
  c.create(workload('DaemonSet'));
  c.run(5);
  const name = c.pods()[0]?.metadata.name;
  c.patch(`pod/${name}`, { status: { phase: 'Succeeded' } }, 'status');
  c.run(2);
  expect(c.events('daemonset/web').join()).toContain(
    `SucceededDaemonPod Found succeeded daemon pod default/${name} on node`,
  );
});

it('gives up on a node that has not posted its status within a minute', () => {
  const c = createCluster();
  c.silence('mute');
  c.create({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'mute' } });
  c.run(70);
  expect(c.get<Node>('node/mute')?.status?.conditions?.[0]).toMatchObject({
    status: 'Unknown',
    reason: 'NodeStatusNeverUpdated',
    message: 'Kubelet never posted node status.',
  });
});

it('warns that it configures no cloud routes', () => {
  const log = createCluster({ nodes: 0, flags: ['--configure-cloud-routes=true'] }).managerLog();
  expect(log.join()).toContain('Will not configure cloud provider routes.');
});
