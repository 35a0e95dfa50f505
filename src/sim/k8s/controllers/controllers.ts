/** All controllers, in the order in which kube-controller-manager starts them. */

import { bootstrapSignerController, tokenCleanerController } from './access/bootstrap-tokens.ts';
import { csrApprovingController, csrCleanerController, csrSigningController } from './access/certificate-signing.ts';
import { clusterRoleAggregationController } from './access/clusterrole-aggregation.ts';
import { podCertificateCleaner } from './access/pod-certificate-cleaner.ts';
import { rootCaPublisher, serviceAccountController } from './access/service-account.ts';
import { serviceAccountTokenController } from './access/service-account-token.ts';
import { trustBundlePublisher } from './access/trust-bundle-publisher.ts';
import type { Controller } from './controller.ts';
import { deviceTaintController } from './device-taints.ts';
import { endpointsController } from './endpoints/endpoints.ts';
import { endpointSliceController } from './endpoints/endpointslice.ts';
import { endpointSliceMirroring } from './endpoints/endpointslice-mirroring.ts';
import { garbageCollector } from './garbage-collector.ts';
import { cronJobController } from './jobs/cronjob.ts';
import { jobController } from './jobs/job.ts';
import { ttlAfterFinishedController } from './jobs/ttl-after-finished.ts';
import { namespaceController } from './namespace.ts';
import { nodeIpamController } from './nodes/node-ipam.ts';
import { nodeLifecycleController } from './nodes/node-lifecycle.ts';
import { podGcController } from './nodes/pod-gc.ts';
import { taintEvictionController } from './nodes/taint-eviction.ts';
import { ttlController } from './nodes/ttl.ts';
import { resourceClaimController } from './resource-claims.ts';
import { resourceQuotaController } from './resource-quota.ts';
import { storageVersionMigrator } from './storage-version-migrator.ts';
import { attachDetachController } from './volumes/attach-detach.ts';
import { ephemeralVolumeController } from './volumes/ephemeral-volume.ts';
import { claimProtectionController, volumeProtectionController } from './volumes/protection.ts';
import { volumeBinderController } from './volumes/volume-binder.ts';
import { volumeExpanderController } from './volumes/volume-expander.ts';
import { daemonSetController } from './workloads/daemonset.ts';
import { deploymentController } from './workloads/deployment.ts';
import { disruptionController } from './workloads/disruption.ts';
import { horizontalPodAutoscalerController } from './workloads/horizontal-pod-autoscaler.ts';
import { replicaSetController, replicationController } from './workloads/replicaset.ts';
import { statefulSetController } from './workloads/statefulset.ts';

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
  resourceClaimController,
  claimProtectionController,
  volumeProtectionController,
  csrSigningController,
  csrApprovingController,
  csrCleanerController,
  clusterRoleAggregationController,
  bootstrapSignerController,
  tokenCleanerController,
  trustBundlePublisher,
  podCertificateCleaner,
  storageVersionMigrator,
  deviceTaintController,
];

const byName = new Map(controllers.map((controller) => [controller.name, controller]));

export function controllerNamed(name: string): Controller {
  const controller = byName.get(name);
  if (controller === undefined) throw new Error(`no such controller: ${name}`);
  return controller;
}
