/**
 * Whether a cluster is fit for an upgrade.
 * @source cmd/kubeadm/app/phases/upgrade/health.go
 */
import { type ClusterConfiguration, imagesOf } from '../../../../../sim/cluster/bootstrap/configuration.ts';
import { CONTROL_PLANE, MANIFESTS } from '../../../../../sim/cluster/bootstrap/static-pods.ts';
import { nameOf, objects, text } from '../../../../../sim/lib/fields.ts';
import type { CommandIo } from '../../../context/command.ts';
import { machineOf } from '../../../context/machine-state.ts';
import type { ClusterClient } from '../cluster-client.ts';
import type { Check } from '../preflight.ts';
import { until } from '../until.ts';

const JOBS = '/apis/batch/v1/namespaces/kube-system/jobs';
const TIMEOUT_MS = 60_000;

export async function clusterHealth(
  io: CommandIo,
  client: ClusterClient,
  cluster: ClusterConfiguration,
  isDryRun = false,
): Promise<Check[]> {
  const nodes = await client.request({
    method: 'GET',
    path: '/api/v1/nodes',
    query: { labelSelector: 'node-role.kubernetes.io/control-plane' },
  });
  const isReady = (node: unknown) =>
    objects(node, 'status', 'conditions').some(({ type, status }) => type === 'Ready' && status === 'True');
  const notReady = objects(nodes, 'items')
    .filter((node) => !isReady(node))
    .map(nameOf);
  const { files } = machineOf(io);
  const jobError = await runJob(io, client, imagesOf(cluster).pause);
  const manifests = CONTROL_PLANE.map((name) => `${MANIFESTS}/${name}.yaml`);
  if (isDryRun) for (const path of manifests) io.stdout(`[dryrun] would check if ${path} exists\n`);
  const missing = isDryRun ? [] : manifests.filter((path) => !files.has(path));
  return [
    { name: 'CreateJob', error: jobError },
    {
      name: 'ControlPlaneNodesReady',
      error:
        notReady.length === 0 ? undefined : `there are NotReady control-planes in the cluster: [${notReady.join(' ')}]`,
    },
    {
      name: 'StaticPodManifest',
      error: missing.length === 0 ? undefined : `manifest files not found: [${missing.join(' ')}]`,
    },
  ];
}

/** Runs a Job, because that needs all parts of the cluster. @returns the error message, if it does not complete */
async function runJob(io: CommandIo, client: ClusterClient, image: string): Promise<string | undefined> {
  const schedulable = await client.request({
    method: 'GET',
    path: '/api/v1/nodes',
    query: { fieldSelector: 'spec.unschedulable=false', limit: '1' },
  });
  if (objects(schedulable, 'items').length === 0) return undefined;
  const name = `upgrade-health-check-${io.gateway.now(io.host)}`;
  const body = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name, namespace: 'kube-system' },
    spec: {
      backoffLimit: 0,
      ttlSecondsAfterFinished: 65,
      activeDeadlineSeconds: 65,
      template: {
        spec: {
          restartPolicy: 'Never',
          securityContext: { runAsUser: 999, runAsGroup: 999, runAsNonRoot: true },
          tolerations: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }],
          containers: [{ name: 'upgrade-health-check', image, args: ['-v'] }],
        },
      },
    },
  };
  await client.request({ method: 'POST', path: JOBS, body });
  const tookMs = await until(io, TIMEOUT_MS, 1_000, async () => {
    const job = await client.request({ method: 'GET', path: `${JOBS}/${name}` });
    return objects(job, 'status', 'conditions').some((condition) => text(condition, 'type') === 'Complete');
  });
  return tookMs === undefined
    ? `Job "${name}" in the namespace "kube-system" did not complete in 1m0s: no condition of type Complete`
    : undefined;
}
