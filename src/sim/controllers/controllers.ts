/** All controllers, in the order in which kube-controller-manager starts them. */
import { attachDetachController } from './attach-detach.ts';
import { bootstrapSignerController, tokenCleanerController } from './bootstrap-tokens.ts';
import { csrApprovingController, csrCleanerController, csrSigningController } from './certificate-signing.ts';
import { clusterRoleAggregationController } from './clusterrole-aggregation.ts';
import type { Controller } from './controller.ts';
import { cronJobController } from './cronjob.ts';
import { daemonSetController } from './daemonset.ts';
import { deploymentController } from './deployment.ts';
import { disruptionController } from './disruption.ts';
import { endpointsController } from './endpoints.ts';
import { endpointSliceController } from './endpointslice.ts';
import { endpointSliceMirroring } from './endpointslice-mirroring.ts';
import { ephemeralVolumeController } from './ephemeral-volume.ts';
import { garbageCollector } from './garbage-collector.ts';
import { horizontalPodAutoscalerController } from './horizontal-pod-autoscaler.ts';
import { jobController } from './job.ts';
import { namespaceController } from './namespace.ts';
import { nodeIpamController } from './node-ipam.ts';
import { nodeLifecycleController } from './node-lifecycle.ts';
import { podGcController } from './pod-gc.ts';
import { claimProtectionController, volumeProtectionController } from './protection.ts';
import { replicaSetController, replicationController } from './replicaset.ts';
import { resourceQuotaController } from './resource-quota.ts';
import { rootCaPublisher, serviceAccountController } from './service-account.ts';
import { serviceAccountTokenController } from './service-account-token.ts';
import { statefulSetController } from './statefulset.ts';
import { taintEvictionController } from './taint-eviction.ts';
import { ttlController } from './ttl.ts';
import { ttlAfterFinishedController } from './ttl-after-finished.ts';
import { volumeBinderController } from './volume-binder.ts';
import { volumeExpanderController } from './volume-expander.ts';

export const controllers: readonly Controller[] = [
  deploymentController,
  replicaSetController,
  replicationController,
  statefulSetController,
  daemonSetController,
  jobController,
  cronJobController,
  ttlAfterFinishedController,
  horizontalPodAutoscalerController,
  disruptionController,
  endpointSliceController,
  endpointSliceMirroring,
  endpointsController,
  nodeIpamController,
  nodeLifecycleController,
  ttlController,
  taintEvictionController,
  garbageCollector,
  namespaceController,
  serviceAccountController,
  serviceAccountTokenController,
  rootCaPublisher,
  podGcController,
  resourceQuotaController,
  volumeBinderController,
  attachDetachController,
  volumeExpanderController,
  ephemeralVolumeController,
  claimProtectionController,
  volumeProtectionController,
  csrSigningController,
  csrApprovingController,
  csrCleanerController,
  clusterRoleAggregationController,
  bootstrapSignerController,
  tokenCleanerController,
];

/** Whether a controller that starts on demand has started. */
export function isAwake({ awake }: { readonly awake: ReadonlySet<string> }, { name, onDemand }: Controller): boolean {
  return onDemand === undefined || awake.has(name);
}
