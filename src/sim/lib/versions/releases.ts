/**
 * The releases of Kubernetes that a cluster can have. No other file of `src` spells one (`test/rules/releases.test.ts`).
 * Every cluster behaves like the newest release. Its own release decides only the numbers that it shows, and the gates and flags that it accepts.
 */

export interface Release {
  /** Its newest patch. All earlier patches exist, too. */
  readonly version: string;
  /** The tags of the images that kubeadm installs with it. @source cmd/kubeadm/app/constants/constants.go */
  readonly etcd: string;
  readonly coredns: string;
  readonly pause: string;
  /** The feature gates, flags, API versions and warnings about settings that the release before it did not know. The components' own tables have those of all releases. */
  readonly added?: string;
  /** Those that it no longer knows. */
  readonly removed?: string;
  /** The feature gates that it has locked to their defaults. */
  readonly locked?: string;
}

const NEWEST: Release = {
  version: 'v1.37.3',
  etcd: '3.7.0-0',
  coredns: 'v1.14.6',
  pause: '3.10.2',
  added: `--concurrent-disruption-syncs kubeadm.k8s.io/v1 KubeProxyDefaultMode
    APIServerWebhookAuthenticationToken AtomicWriteVolumeUserFields CompositePodGroup
    ConsistentListFromCacheSkipTimeoutFallback CustomCPUCFSQuotaPeriod DRADerivedAttributes DRADeviceCompatibilityGroups DRAFractionalCapacityRange
    DRAOptionalNodeOperations DRAPartitionableDevicesType DefaultPodSysctls EmptyDirVolumeMode EtcdRangeStream EvictionRequestAPI
    ExcludeAdmissionWebhookVirtualResources GRPCContainerProbeTLS H2CContainerProbe HPAGeneration HPAOptimizedSelectorStore HugepageAwareEviction
    InPlacePodVerticalScalingMemoryBackedVolumes InPlacePodVerticalScalingSchedulerPreemption InterPodAffinityHostnameFastPath KubeProxyIPVS
    KubeProxyNFTablesLocalhostNodePorts KubeletAllocatedPodsEndpoint NFTablesNetlink NodeControllerLeaseCircuitBreaker NodeLifecycleConditions
    PodGroupPreemptionPolicy PodLevelResourcesFixDefaulting PodLevelResourcesFixKubeletQOSClass RuntimeClassInImageCriApi SchedulerPreQueueingHints
    StaleControllerConsistencyHPA StatefulSetRecreateStrategy VolumeBindMountOptions WatchListCompression WebhookRoundTripLoadBalancing`,
  removed: `--concurrent-service-syncs --application-metrics-count-limit --boot-id-file --container-hints --containerd --containerd-namespace --enable-load-reader
    --event-storage-age-limit --event-storage-event-limit --global-housekeeping-interval --log-cadvisor-usage --machine-id-file
    --storage-driver-buffer-duration --storage-driver-db --storage-driver-host --storage-driver-password --storage-driver-secure
    --storage-driver-table --storage-driver-user kubeadm.k8s.io/v1beta3 APIServerTracing AnonymousAuthConfigurableEndpoints AnyVolumeDataSource
    AuthorizeNodeWithSelectors AuthorizeWithSelectors BtreeWatchCache CPUCFSQuotaPeriod ConsistentListFromCache GangScheduling JobBackoffLimitPerIndex
    JobPodReplacementPolicy JobSuccessPolicy LogarithmicScaleDown OrderedNamespaceDeletion PodLifecycleSleepAction PodLifecycleSleepActionAllowZero
    PreventStaticPodAPIReferences RelaxedDNSSearchValidation ResilientWatchCacheInitialization RetryGenerateName RuntimeClassInImageCriAPI
    SchedulerQueueingHints SidecarContainers StreamingCollectionEncodingToJSON StreamingCollectionEncodingToProtobuf
    StructuredAuthenticationConfiguration WorkloadAwarePreemption`,
  locked: `DRAExtendedResource DRAPrioritizedList DRAResourceClaimDeviceStatus DeclarativeValidationTakeover DisableCPUQuotaWithExclusiveCPUs
    HPAConfigurableTolerance HostnameOverride InPlacePodVerticalScalingInitContainers NodeDeclaredFeatures PLEGOnDemandRelist
    PodReadyToStartContainersCondition RelaxedServiceNameValidation WatchCacheInitializationPostStartHook`,
};

/** Oldest first. */
export const RELEASES: readonly Release[] = [
  { version: 'v1.35.4', etcd: '3.6.6-0', coredns: 'v1.13.1', pause: '3.10.1' },
  { version: 'v1.36.2', etcd: '3.6.8-0', coredns: 'v1.14.2', pause: '3.10.2', added: 'status.declaredFeatures' },
  NEWEST,
];

/** The version of a new cluster. */
export const KUBERNETES_VERSION = NEWEST.version;
/** The release that the simulator models, without its patch number. */
export const MODELLED_RELEASE = `v1.${minorOf(KUBERNETES_VERSION)}`;
/** The version of a saved cluster that names none. It never changes. */
export const UNRECORDED_VERSION = 'v1.36.2';

/** @returns for a version outside the table, the nearest release */
export function releaseOf(version: string): Release {
  return RELEASES.find((release) => minorOf(release.version) >= minorOf(version)) ?? NEWEST;
}

/** All versions of a minor release, newest first. */
export function versionsOf(minor: number): string[] {
  const newest = RELEASES.find(({ version }) => minorOf(version) === minor)?.version;
  if (newest === undefined) return [];
  const patch = Number(newest.split('.')[2]);
  return Array.from({ length: patch + 1 }, (_, i) => `v1.${minor}.${patch - i}`);
}

/** 36 of `v1.36.2`. */
export function minorOf(version: string): number {
  return Number(/^v?1\.(\d+)/.exec(version)?.[1] ?? 0);
}

const ADDED = minorsByName('added');
const REMOVED = minorsByName('removed');
const LOCKED = minorsByName('locked');

function minorsByName(change: 'added' | 'removed' | 'locked'): ReadonlyMap<string, number> {
  return new Map(
    RELEASES.flatMap((release) => release[change]?.split(/\s+/).map((name) => [name, minorOf(release.version)]) ?? []),
  );
}

/** Whether the programs of this version know a gate, a flag or an API version. A name that the table lacks is known to all. */
export function isKnownTo(version: string, name: string): boolean {
  const minor = minorOf(version);
  return minor >= (ADDED.get(name) ?? 0) && minor < (REMOVED.get(name) ?? Number.POSITIVE_INFINITY);
}

/** Whether a gate that the newest release has locked can still be switched in this version. */
export function isLockedLater(version: string, gate: string): boolean {
  return minorOf(version) < (LOCKED.get(gate) ?? 0);
}

/** @returns the minor version that has removed it; undefined if the newest release still has it */
export function removedIn(name: string): number | undefined {
  return REMOVED.get(name);
}
