/** `/metrics` of the controller manager: its work queues. @source staging/src/k8s.io/component-base/metrics/prometheus/workqueue/metrics.go */

import type { Io } from '../../../kernel/io.ts';
import { counter, gauge, metricsText, OTHER_METRICS } from '../../api/protocols/prometheus.ts';
import { componentMetrics } from '../../client/component-metrics.ts';
import type { WorkQueue } from '../../client/work-queue.ts';
import type { ControllerManager } from './memory.ts';

export function controllerMetrics({ controllers, election }: ControllerManager, io: Io): string {
  const each = (value: (queue: WorkQueue) => number) =>
    [...controllers.values()].flatMap(({ queue }) => {
      const name = QUEUES[queue.name];
      return name === undefined ? [] : [{ labels: { name }, value: value(queue) }];
    });
  return (
    OTHER_METRICS +
    metricsText([
      ...componentMetrics(election, io),
      counter(
        'workqueue_adds_total',
        '[BETA] Total number of adds handled by workqueue',
        each(({ adds }) => adds),
      ),
      gauge(
        'workqueue_depth',
        '[BETA] Current depth of workqueue',
        each(({ ready }) => ready.length),
      ),
      counter(
        'workqueue_retries_total',
        '[BETA] Total number of retries handled by workqueue',
        each(({ retries }) => retries),
      ),
    ])
  );
}

/** The names of the queues by controller. The other controllers have no such queue in Kubernetes. */
const QUEUES: Readonly<Record<string, string>> = {
  'bootstrap-signer-controller': 'bootstrap_signer_queue',
  'certificatesigningrequest-approving-controller': 'certificate',
  'clusterrole-aggregation-controller': 'ClusterRoleAggregator',
  'cronjob-controller': 'cronjob',
  'daemonset-controller': 'daemonset',
  'deployment-controller': 'deployment',
  'disruption-controller': 'disruption',
  'endpoints-controller': 'endpoint',
  'endpointslice-controller': 'endpoint_slice',
  'endpointslice-mirroring-controller': 'endpoint_slice_mirroring',
  'garbage-collector-controller': 'garbage_collector_attempt_to_delete',
  'horizontal-pod-autoscaler-controller': 'horizontalpodautoscaler',
  'job-controller': 'job',
  'namespace-controller': 'namespace',
  'node-lifecycle-controller': 'node_lifecycle_controller_pods',
  'persistentvolume-binder-controller': 'claims',
  'persistentvolume-protection-controller': 'pvprotection',
  'persistentvolumeclaim-protection-controller': 'pvcprotection',
  'replicaset-controller': 'replicaset',
  'replicationcontroller-controller': 'replicationmanager',
  'resourcequota-controller': 'resourcequota_primary',
  'root-ca-certificate-publisher-controller': 'root_ca_cert_publisher',
  'serviceaccount-controller': 'serviceaccount',
  'statefulset-controller': 'statefulset',
  'token-cleaner-controller': 'token_cleaner',
  'ttl-after-finished-controller': 'ttl_jobs_to_delete',
  'ttl-controller': 'ttlcontroller',
};
