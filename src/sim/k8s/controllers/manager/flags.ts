/** The flags of kube-controller-manager. @source cmd/kube-controller-manager/app/options */

import { flagTableOf } from '../../../lib/flags/settings.ts';
import type { Support } from '../../../lib/flags/support.ts';
import {
  DELEGATION,
  ELECTION_FLAGS,
  FEW_METRICS,
  LOG_FLAGS,
  LOG_IS_FIXED,
  METRIC_FLAGS,
  NO_PROFILING,
  NO_SOCKETS,
  ONLY_IN_OLDER_RELEASES,
  ONLY_TUNING,
  PRINTS_VERSION,
  SOCKET_FLAGS,
  VERSION_FLAGS,
} from '../../client/settings/common-flags.ts';
import { flagsByVersion } from '../../client/settings/program-version.ts';

export const CONTROLLER_MANAGER_FLAGS: Support = {
  works: `${DELEGATION.works} ${ELECTION_FLAGS} --leader-elect-resource-name=kube-controller-manager --kubeconfig --controllers:strings=*
    --use-service-account-credentials:bool --root-ca-file --service-account-private-key-file --cluster-signing-cert-file
    --cluster-signing-key-file --cluster-signing-duration:duration=8760h0m0s --allocate-node-cidrs:bool --cluster-cidr
    --node-cidr-mask-size:int=24 --node-cidr-mask-size-ipv4:int=24 --node-cidr-mask-size-ipv6:int=64 --node-monitor-period:duration=5s
    --node-monitor-grace-period:duration=50s --node-startup-grace-period:duration=1m0s --node-eviction-rate=0.1
    --secondary-node-eviction-rate=0.01 --unhealthy-zone-threshold=0.55 --large-cluster-size-threshold:int=50
    --enable-garbage-collector:bool=true --terminated-pod-gc-threshold:int=12500 --horizontal-pod-autoscaler-sync-period:duration=15s
    --horizontal-pod-autoscaler-tolerance=0.1 --max-endpoints-per-slice:int=100 --endpointslice-updates-batch-period:duration
    --endpoint-updates-batch-period:duration --pvclaimbinder-sync-period:duration=15s --disable-force-detach-on-timeout:bool
    --concurrent-deployment-syncs:int=5 --kube-api-qps:float=20 --kube-api-burst:int=30 --secure-port:int=10257 --master --feature-gates:map
    --cloud-provider --configure-cloud-routes:bool=true --cluster-signing-kube-apiserver-client-cert-file
    --cluster-signing-kube-apiserver-client-key-file --cluster-signing-kubelet-client-cert-file --cluster-signing-kubelet-client-key-file
    --cluster-signing-kubelet-serving-cert-file --cluster-signing-kubelet-serving-key-file --cluster-signing-legacy-unknown-cert-file
    --cluster-signing-legacy-unknown-key-file --horizontal-pod-autoscaler-cpu-initialization-period:duration=5m0s
    --horizontal-pod-autoscaler-downscale-stabilization:duration=5m0s --horizontal-pod-autoscaler-initial-readiness-delay:duration=30s
    --resource-quota-sync-period:duration=5m0s --concurrent-cron-job-syncs:int=5 --concurrent-daemonset-syncs:int=2
    --concurrent-endpoint-syncs:int=5 --concurrent-gc-syncs:int=20 --concurrent-horizontal-pod-autoscaler-syncs:int=5
    --concurrent-job-syncs:int=5 --concurrent-namespace-syncs:int=10 --concurrent-rc-syncs:int=5 --concurrent-replicaset-syncs:int=5
    --concurrent-service-endpoint-syncs:int=5 --concurrent-serviceaccount-token-syncs:int=5 --concurrent-statefulset-syncs:int=5
    --concurrent-ttl-after-finished-syncs:int=5 --service-cluster-ip-range`,
  harmless: {
    [PRINTS_VERSION]: `--version:bool`,
    [LOG_IS_FIXED]: LOG_FLAGS,
    [NO_PROFILING]: `--profiling:bool=true --contention-profiling:bool`,
    [FEW_METRICS]: METRIC_FLAGS,
    [NO_SOCKETS]: `${SOCKET_FLAGS} --kube-api-content-type=application/vnd.kubernetes.protobuf`,
    [ONLY_TUNING]: `${DELEGATION.caches} --concurrent-device-taint-eviction-syncs:int=10 --concurrent-ephemeralvolume-syncs:int=5
      --concurrent-resource-quota-syncs:int=5 --concurrent-resourceclaim-syncs:int=50 --concurrent-disruption-syncs:int=1
      --concurrent-validating-admission-policy-status-syncs:int=5 --mirroring-concurrent-service-endpoint-syncs:int=5
      --min-resync-period:duration=12h0m0s --namespace-sync-period:duration=5m0s --attach-detach-reconcile-sync-period:duration=1m0s
      --disable-attach-detach-reconcile-sync:bool --controller-shutdown-timeout:duration=10s`,
    [ONLY_IN_OLDER_RELEASES]: '--concurrent-service-syncs:int=1',
    'only the controllers of a cloud use them, which the real program no longer has': `--cloud-config --cluster-name=kubernetes --external-cloud-volume-plugin --node-sync-period:duration --route-reconciliation-period:duration=10s`,
  },
  notSimulated: `${DELEGATION.notSimulated} ${VERSION_FLAGS} --authentication-tolerate-lookup-failure:bool --cidr-allocator-type=RangeAllocator
    --controller-start-interval:duration --enable-dynamic-provisioning:bool=true --enable-hostpath-provisioner:bool
    --enable-leader-migration:bool --leader-migration-config --flex-volume-plugin-dir=/usr/libexec/kubernetes/kubelet-plugins/volume/exec/
    --legacy-service-account-token-clean-up-period:duration=8760h0m0s --mirroring-endpointslice-updates-batch-period:duration
    --mirroring-max-endpoints-per-subset:int=1000 --pv-recycler-increment-timeout-nfs:int=30 --pv-recycler-minimum-timeout-hostpath:int=60
    --pv-recycler-minimum-timeout-nfs:int=300 --pv-recycler-pod-template-filepath-hostpath --pv-recycler-pod-template-filepath-nfs
    --pv-recycler-timeout-increment-hostpath:int=30`,
};

export const controllerManagerFlags = flagsByVersion(
  flagTableOf(CONTROLLER_MANAGER_FLAGS, {
    'node-sync-period': 'This flag is currently no-op and will be deleted.',
  }),
);
