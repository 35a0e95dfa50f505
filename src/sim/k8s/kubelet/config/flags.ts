/**
 * The flags of the kubelet and the fields of its KubeletConfiguration. Most settings have both spellings.
 * @source cmd/kubelet/app/options, staging/src/k8s.io/kubelet/config/v1beta1/types.go, pkg/kubelet/apis/config/v1beta1/defaults.go
 */

import { flagTableOf } from '../../../lib/flags/settings.ts';
import type { Support } from '../../../lib/flags/support.ts';
import {
  FEW_METRICS,
  LOG_FLAGS,
  LOG_IS_FIXED,
  NO_PROFILING,
  NO_SOCKETS,
  ONLY_CONTAINERS_ARE_KILLED,
  ONLY_IN_OLDER_RELEASES,
  ONLY_TUNING,
  PRINTS_VERSION,
} from '../../client/settings/common-flags.ts';
import { flagsByVersion } from '../../client/settings/program-version.ts';

export const KUBELET_SETTINGS: Support = {
  works: `--config --config-dir --kubeconfig --bootstrap-kubeconfig --cert-dir=/var/lib/kubelet/pki --hostname-override --node-ip --node-labels:map
    --cloud-provider --feature-gates|featureGates:map --pod-manifest-path|staticPodPath --manifest-url|staticPodURL
    --file-check-frequency|fileCheckFrequency:duration=20s --address|address=0.0.0.0 --port|port:int=10250 --read-only-port|readOnlyPort:int
    --rotate-certificates|rotateCertificates:bool --rotate-server-certificates|serverTLSBootstrap:bool
    --tls-cert-file|tlsCertFile --tls-private-key-file|tlsPrivateKeyFile --client-ca-file|authentication.x509.clientCAFile
    --authentication-token-webhook|authentication.webhook.enabled:bool=true
    --authentication-token-webhook-cache-ttl|authentication.webhook.cacheTTL:duration=2m0s
    --anonymous-auth|authentication.anonymous.enabled:bool=false --authorization-mode|authorization.mode=Webhook
    --authorization-webhook-cache-authorized-ttl|authorization.webhook.cacheAuthorizedTTL:duration=5m0s
    --authorization-webhook-cache-unauthorized-ttl|authorization.webhook.cacheUnauthorizedTTL:duration=30s
    --enable-debugging-handlers|enableDebuggingHandlers:bool=true enableSystemLogHandler:bool=true --healthz-port|healthzPort:int=10248
    --healthz-bind-address|healthzBindAddress=127.0.0.1 --cluster-domain|clusterDomain --cluster-dns|clusterDNS:strings
    --resolv-conf|resolvConf=/etc/resolv.conf --node-status-update-frequency|nodeStatusUpdateFrequency:duration=10s
    nodeStatusReportFrequency:duration=5m0s nodeLeaseDurationSeconds:int=40 --node-status-max-images|nodeStatusMaxImages:int=50
    --minimum-image-ttl-duration|imageMinimumGCAge:duration=2m0s imageMaximumGCAge:duration=0s
    --image-gc-high-threshold|imageGCHighThresholdPercent:int=85 --image-gc-low-threshold|imageGCLowThresholdPercent:int=80
    --max-pods|maxPods:int=110 --pods-per-core|podsPerCore:int --kube-api-qps|kubeAPIQPS:int=50 --kube-api-burst|kubeAPIBurst:int=100
    --event-qps|eventRecordQPS:int=50 --event-burst|eventBurst:int=100
    --serialize-image-pulls|serializeImagePulls:bool=true maxParallelImagePulls:int
    --eviction-hard|evictionHard:thresholds=imagefs.available<15%,imagefs.inodesFree<5%,memory.available<100Mi,nodefs.available<10%,nodefs.inodesFree<5%
    --eviction-soft|evictionSoft:thresholds --eviction-soft-grace-period|evictionSoftGracePeriod:map
    --eviction-pressure-transition-period|evictionPressureTransitionPeriod:duration=5m0s --eviction-max-pod-grace-period|evictionMaxPodGracePeriod:int
    --eviction-minimum-reclaim|evictionMinimumReclaim:map mergeDefaultEvictionSettings:bool=false --fail-swap-on|failSwapOn:bool=true
    --system-reserved|systemReserved:map --kube-reserved|kubeReserved:map --reserved-cpus|reservedSystemCPUs
    --allowed-unsafe-sysctls|allowedUnsafeSysctls:strings --provider-id|providerID crashLoopBackOff.maxContainerRestartPeriod:duration=5m0s
    --seccomp-default|seccompDefault:bool=false --register-with-taints|registerWithTaints:taints --register-node|registerNode:bool=true
    --container-runtime-endpoint|containerRuntimeEndpoint=unix:///run/containerd/containerd.sock`,
  harmless: {
    [PRINTS_VERSION]: '--version:bool',
    [LOG_IS_FIXED]: `${LOG_FLAGS} logging:any`,
    [NO_PROFILING]: `--contention-profiling|enableContentionProfiling:bool enableProfilingHandler:bool=true enableDebugFlagsHandler:bool=true`,
    [FEW_METRICS]: 'showHiddenMetricsForVersion',
    [NO_SOCKETS]:
      '--kube-api-content-type|contentType=application/vnd.kubernetes.protobuf --max-open-files|maxOpenFiles:int=1000000',
    [ONLY_TUNING]: `--volume-stats-agg-period|volumeStatsAggPeriod:duration=1m0s
      --cpu-manager-reconcile-period|cpuManagerReconcilePeriod:duration=10s containerLogMaxWorkers:int=1 containerLogMonitorInterval:duration=10s
      --kernel-memcg-notification|kernelMemcgNotification:bool --housekeeping-interval:duration`,
    [ONLY_CONTAINERS_ARE_KILLED]: '--oom-score-adj|oomScoreAdj:int=-999',
    'the kubelet takes the cgroup driver from containerd': '--cgroup-driver|cgroupDriver=cgroupfs',
    'every machine has cgroup v2': '--fail-cgroupv1|failCgroupV1:bool=true',
    'deprecated, and without a use in the real kubelet': `--streaming-connection-idle-timeout|streamingConnectionIdleTimeout:duration=4h0m0s
      iptablesMasqueradeBit:int=14 iptablesDropBit:int=15 --hairpin-mode|hairpinMode=promiscuous-bridge`,
    [ONLY_IN_OLDER_RELEASES]: `--application-metrics-count-limit:int
      --boot-id-file --container-hints --containerd --containerd-namespace --enable-load-reader:bool --event-storage-age-limit
      --event-storage-event-limit --global-housekeeping-interval:duration --log-cadvisor-usage:bool --machine-id-file
      --storage-driver-buffer-duration:duration --storage-driver-db --storage-driver-host --storage-driver-password --storage-driver-secure:bool
      --storage-driver-table --storage-driver-user`,
  },
  notSimulated: `--root-dir=/var/lib/kubelet --lock-file --exit-on-lock-contention:bool --runtime-cgroups --image-credential-provider-config
    --image-credential-provider-bin-dir --experimental-mounter-path --experimental-allocatable-ignore-eviction:bool
    --minimum-container-ttl-duration:duration --maximum-dead-containers:int=-1 --maximum-dead-containers-per-container:int=1
    --enable-server|enableServer:bool=true podLogsDir=/var/log/pods --sync-frequency|syncFrequency:duration=1m0s
    --http-check-frequency|httpCheckFrequency:duration=20s --manifest-url-header|staticPodURLHeader:any --tls-cipher-suites|tlsCipherSuites:strings
    tlsCurvePreferences:strings --tls-min-version|tlsMinVersion
    --registry-qps|registryPullQPS:int=5 --registry-burst|registryBurst:int=10 imagePullCredentialsVerificationPolicy=NeverVerifyPreloadedImages
    preloadedImagesVerificationAllowlist:strings --kubelet-cgroups|kubeletCgroups --system-cgroups|systemCgroups --cgroup-root|cgroupRoot
    --cgroups-per-qos|cgroupsPerQOS:bool=true --cpu-manager-policy|cpuManagerPolicy=none --cpu-manager-policy-options|cpuManagerPolicyOptions:map
    singleProcessOOMKill:bool --memory-manager-policy|memoryManagerPolicy=None --topology-manager-policy|topologyManagerPolicy=none
    --topology-manager-scope|topologyManagerScope=container --topology-manager-policy-options|topologyManagerPolicyOptions:map
    --qos-reserved|qosReserved:map --runtime-request-timeout|runtimeRequestTimeout:duration=2m0s --pod-cidr|podCIDR
    --pod-max-pids|podPidsLimit:int=-1 --runonce|runOnce:bool --cpu-cfs-quota|cpuCFSQuota:bool=true
    --cpu-cfs-quota-period|cpuCFSQuotaPeriod:duration=100ms --enable-controller-attach-detach|enableControllerAttachDetach:bool=true
    --protect-kernel-defaults|protectKernelDefaults:bool --make-iptables-util-chains|makeIPTablesUtilChains:bool=true memorySwap.swapBehavior=NoSwap
    --container-log-max-size|containerLogMaxSize=10Mi --container-log-max-files|containerLogMaxFiles:int=5
    configMapAndSecretChangeDetectionStrategy=Watch --system-reserved-cgroup|systemReservedCgroup --kube-reserved-cgroup|kubeReservedCgroup
    --enforce-node-allocatable|enforceNodeAllocatable:strings=pods --volume-plugin-dir|volumePluginDir=/usr/libexec/kubernetes/kubelet-plugins/volume/exec/
    enableSystemLogQuery:bool=false shutdownGracePeriod:duration=0s shutdownGracePeriodCriticalPods:duration=0s shutdownGracePeriodByPodPriority:any
    --reserved-memory|reservedMemory:any memoryThrottlingFactor:float defaultPodSysctls:map memoryReservationPolicy=None tracing:any
    --local-storage-capacity-isolation|localStorageCapacityIsolation:bool=true --image-service-endpoint|imageServiceEndpoint
    userNamespaces.idsPerPod:int=65536`,
  goTypes: {
    featureGates: 'map[string]bool',
    maxOpenFiles: 'int64',
    podPidsLimit: 'int64',
    tlsCurvePreferences: '[]int32',
    authentication: 'v1beta1.KubeletAuthentication',
    'authentication.anonymous': 'v1beta1.KubeletAnonymousAuthentication',
    'authentication.webhook': 'v1beta1.KubeletWebhookAuthentication',
    'authentication.x509': 'v1beta1.KubeletX509Authentication',
    authorization: 'v1beta1.KubeletAuthorization',
    'authorization.webhook': 'v1beta1.KubeletWebhookAuthorization',
  },
};

export const kubeletFlags = flagsByVersion(flagTableOf(KUBELET_SETTINGS));
