/**
 * The feature gates, which all components share. An unknown gate, or another value for a locked one, stops a component.
 * The table has the gates of all releases, with their newest defaults. `releases.ts` says which release knows which.
 * @source pkg/features/kube_features.go, staging/src/k8s.io/component-base/featuregate/feature_gate.go
 */

import { parseGoBool } from '../../../lib/flags/go-values.ts';
import { entriesOf, findEntry, type Support } from '../../../lib/flags/support.ts';
import { isKnownTo, isLockedLater, removedIn } from '../../../lib/versions/releases.ts';

export const FEATURE_GATES: Support = {
  // Only the scheduler asks for these.
  works: 'StorageCapacityScoring=true VolumeLimitScaling=true',
  harmless: {
    'locked: any value but the default stops the component': `APIServerTracing=true AggregatedDiscoveryRemoveBetaType=true
    AnonymousAuthConfigurableEndpoints=true AnyVolumeDataSource=true AuthorizeNodeWithSelectors=true AuthorizeWithSelectors=true BtreeWatchCache=true
    CPUManagerPolicyOptions=true CRDValidationRatcheting=true CSIServiceAccountTokenSecrets=true ConsistentListFromCache=true
    CustomResourceFieldSelectors=true DRAAdminAccess=true DRAExtendedResource=true DRAPrioritizedList=true DRAResourceClaimDeviceStatus=true
    DeclarativeValidation=true DisableAllocatorDualWrite=true DisableCPUQuotaWithExclusiveCPUs=true DisableNodeKubeProxyVersion=true
    DynamicResourceAllocation=true ExecProbeTimeout=true ExternalServiceAccountTokenSigner=true HPAConfigurableTolerance=true HostnameOverride=true
    ImageMaximumGCAge=true ImageVolume=true InOrderInformers=true InPlacePodVerticalScaling=true InPlacePodVerticalScalingInitContainers=true
    JobBackoffLimitPerIndex=true JobManagedBy=true JobPodReplacementPolicy=true JobSuccessPolicy=true KubeletCgroupDriverFromCRI=true
    KubeletFineGrainedAuthz=true KubeletPSI=true KubeletPodResourcesDynamicResources=true KubeletPodResourcesGet=true KubeletTracing=true
    LogarithmicScaleDown=true MatchLabelKeysInPodAffinity=true MultiCIDRServiceAllocator=true MutableCSINodeAllocatableCount=true
    NFTablesProxyMode=true NodeDeclaredFeatures=true NodeInclusionPolicyInPodTopologySpread=true NodeLogQuery=true NodeSwap=true
    OrderedNamespaceDeletion=true PLEGOnDemandRelist=true PodLifecycleSleepAction=true PodLifecycleSleepActionAllowZero=true
    PodObservedGenerationTracking=true PodReadyToStartContainersCondition=true PodSchedulingReadiness=true PreferSameTrafficDistribution=true
    ProcMountType=true RecoverVolumeExpansionFailure=true RecursiveReadOnlyMounts=true RelaxedDNSSearchValidation=true
    RelaxedEnvironmentVariableValidation=true RelaxedServiceNameValidation=true ResilientWatchCacheInitialization=true RetryGenerateName=true
    SELinuxChangePolicy=true SELinuxMountReadWriteOncePod=true SchedulerQueueingHints=true SeparateTaintEvictionController=true
    ServiceAccountTokenJTI=true ServiceAccountTokenNodeBinding=true ServiceAccountTokenNodeBindingValidation=true ServiceAccountTokenPodNodeInfo=true
    SidecarContainers=true StreamingCollectionEncodingToJSON=true StreamingCollectionEncodingToProtobuf=true
    StructuredAuthenticationConfiguration=true SupplementalGroupsPolicy=true SystemdWatchdog=true TopologyManagerPolicyOptions=true
    UserNamespacesSupport=true VolumeAttributesClass=true WatchCacheInitializationPostStartHook=true WinDSR=true WinOverlay=true
    AllowOverwriteTerminationGracePeriodSeconds DeclarativeValidationTakeover GitRepoVolumeDriver SeparateCacheWatchRPC`,
  },
  notSimulated: `APIResponseCompression=true APIServerIdentity=true AllowParsingUserUIDFromCertAuth=true AllowServiceExternalIPs=true
    AllowUnsafeMalformedObjectDeletion=true AtomicFIFO=true AuthorizePodWebsocketUpgradeCreatePermission=true CPUCFSQuotaPeriod=true
    CPUManagerPolicyBetaOptions=true CRDObservedGenerationTracking=true ClearingNominatedNodeNameAfterBinding=true ClientsAllowCARotation=true
    ClientsAllowTLSCacheGC=true ClusterTrustBundle=true ClusterTrustBundleProjection=true ComponentFlagz=true ComponentStatusz=true
    ConcurrentWatchObjectDecode=true ConstrainedImpersonation=true ContainerCheckpoint=true ContainerRestartRules=true ContextualLogging=true
    CustomCPUCFSQuotaPeriod=true DRAConsumableCapacity=true DRADeviceBindingConditions=true DRADeviceTaintRules=true DRADeviceTaints=true
    DRAFractionalCapacityRange=true DRAPartitionableDevices=true DRAResourceClaimGranularStatusAuthorization=true DRASchedulerFilterTimeout=true
    DeclarativeValidationBeta=true DeploymentReplicaSetTerminatingReplicas=true DetectCacheInconsistency=true EnvFiles=true EtcdRangeStream=true
    ExcludeAdmissionWebhookVirtualResources=true ExtendWebSocketsToKubelet=true GracefulNodeShutdown=true GracefulNodeShutdownBasedOnPodPriority=true
    HPAGeneration=true HPAOptimizedSelectorStore=true HPAScaleToZero=true HugepageAwareEviction=true InOrderInformersBatchProcess=true
    InPlacePodLevelResourcesVerticalScaling=true InformerResourceVersion=true KubeProxyIPVS=true KubeletCrashLoopBackOffMax=true
    KubeletEnsureSecretPulledImages=true KubeletInUserNamespace=true KubeletPodResourcesListUseActivePods=true KubeletSeparateDiskGC=true
    KubeletServiceAccountTokenForCredentialProviders=true ListFromCacheSnapshot=true LoggingBetaOptions=true ManifestBasedAdmissionControlConfig=true
    MatchLabelKeysInPodTopologySpread=true MatchLabelKeysInPodTopologySpreadSelectorMerge=true MaxUnavailableStatefulSet=true MemoryQoS=true
    MutablePodResourcesForSuspendedJobs=true MutableSchedulingDirectivesForSuspendedJobs=true MutatingAdmissionPolicy=true NFTablesNetlink=true
    NativeHistograms=true NodeControllerLeaseCircuitBreaker=true NominatedNodeNameForExpectation=true OpenAPIEnums=true OpportunisticBatching=true
    PersistentVolumeClaimUnusedSinceTime=true PodCertificateRequest=true PodDeletionCost=true PodLevelResources=true
    PodLevelResourcesFixDefaulting=true PodLevelResourcesFixKubeletQOSClass=true PodTopologyLabelsAdmission=true PodsAPI=true
    PortForwardWebsockets=true PreventStaticPodAPIReferences=true ReloadKubeletClientCAFile=true ReloadKubeletServerCertificateFile=true
    RemoteRequestHeaderUID=true ResourceHealthStatus=true ResourceHealthStatusMessage=true RestartAllContainersOnContainerExits=true
    RotateKubeletServerCertificate=true SELinuxMount=true SchedulerAsyncPreemption=true SchedulerPopFromBackoffQ=true
    ServiceAccountNodeAudienceRestriction=true ServiceCIDRStatusFieldWiping=true SizeBasedListCostEstimate=true
    StaleControllerConsistencyDaemonSet=true StaleControllerConsistencyHPA=true StaleControllerConsistencyJob=true
    StaleControllerConsistencyReplicaSet=true StaleControllerConsistencyStatefulSet=true StatefulSetSemanticRevisionComparison=true
    StorageNamespaceIndex=true StorageVersionHash=true StorageVersionMigrator=true StrictIPCIDRValidation=true
    StructuredAuthenticationConfigurationEgressSelector=true StructuredAuthenticationConfigurationJWKSMetrics=true
    TokenRequestServiceAccountUIDValidation=true TopologyManagerPolicyBetaOptions=true TranslateStreamCloseWebsocketRequests=true
    UnauthenticatedHTTP2DOSMitigation=true UnknownVersionInteroperabilityProxy=true UnlockWhileProcessingFIFO=true WatchList=true WatchListClient=true
    WatchListCompression=true WebhookRoundTripLoadBalancing=true WindowsGracefulNodeShutdown=true APIServerWebhookAuthenticationToken
    APIServingWithRoutine AllAlpha AllBeta AllowDNSOnlyNodeCSR AllowInsecureKubeletCertificateSigningRequests AtomicWriteVolumeUserFields
    CBORServingAndStorage CPUManagerPolicyAlphaOptions CRIListStreaming CSIVolumeHealth ChangeContainerStatusOnKubeletRestart ClientsAllowCBOR
    ClientsPreferCBOR CloudControllerManagerWatchBasedRoutesReconciliation CloudControllerManagerWebhook CompositePodGroup
    ConsistentListFromCacheSkipTimeoutFallback ContainerStopSignals ControllerManagerReleaseLeaderElectionLockOnExit CoordinatedLeaderElection
    CrossNamespaceVolumeDataSource DRADerivedAttributes DRADeviceCompatibilityGroups DRAListTypeAttributes DRANodeAllocatableResources
    DRAOptionalNodeOperations DRAPartitionableDevicesType DRAResourcePoolStatus DRAWorkloadResourceClaims DefaultPodSysctls EmptyDirVolumeMode
    EventedPLEG EvictionRequestAPI GRPCContainerProbeTLS GangScheduling GenericWorkload H2CContainerProbe ImageVolumeWithDigest
    InPlacePodVerticalScalingExclusiveCPUs InPlacePodVerticalScalingExclusiveMemory InPlacePodVerticalScalingMemoryBackedVolumes
    InPlacePodVerticalScalingSchedulerPreemption InterPodAffinityHostnameFastPath KMSv1 KubeProxyNFTablesLocalhostNodePorts
    KubeletAllocatedPodsEndpoint KubeletRegistrationGetOnExistsOnly LocalStorageCapacityIsolationFSQuotaMonitoring LoggingAlphaOptions
    MutablePVNodeAffinity NodeLifecycleConditions PodAndContainerStatsFromCRI PodGroupPreemptionPolicy PodLevelResourceManagers
    PodLogsQuerySplitStreams QOSReserved ReduceDefaultCrashLoopBackOffDecay RuntimeClassInImageCriAPI RuntimeClassInImageCriApi SchedulerAsyncAPICalls
    SchedulerPreQueueingHints ShardedListAndWatch StatefulSetRecreateStrategy StorageVersionAPI TaintTolerationComparisonOperators
    TopologyAwareWorkloadScheduling TopologyManagerPolicyAlphaOptions UserNamespacesHostNetworkSupport VolumeBindMountOptions
    WindowsCPUAndMemoryAffinity WindowsHostNetwork WorkloadAwarePreemption WorkloadWithJob`,
};

/** Gates that old guides set: name → the version that removed it. */
export const REMOVED_GATES: Readonly<Record<string, string>> = {
  IPv6DualStack: 'v1.25',
  TTLAfterFinished: 'v1.25',
  DynamicKubeletConfig: 'v1.26',
  CSIMigration: 'v1.27',
  EphemeralContainers: 'v1.27',
  SeccompDefault: 'v1.29',
  RemoveSelfLink: 'v1.30',
  ServerSideApply: 'v1.32',
  ...Object.fromEntries(
    entriesOf(FEATURE_GATES).flatMap(({ names: [name = ''] }) => {
      const minor = removedIn(name);
      return minor === undefined ? [] : [[name, `v1.${minor}`]];
    }),
  ),
};

/**
 * @param gates  `Name=true`
 * @returns the gates that are switched but not simulated, or the error with which the component exits
 */
export function checkGates(gates: readonly string[], version: string): string[] | string {
  const unsimulated: string[] = [];
  for (const gate of gates.filter((each) => each !== '')) {
    const [name = '', text] = gate.split('=').map((part) => part.trim());
    if (text === undefined) return `missing bool value for ${name}`;
    const isOn = parseGoBool(text);
    if (isOn === undefined)
      return `invalid value of ${name}=${text}, err: strconv.ParseBool: parsing "${text}": invalid syntax`;
    const entry = findEntry(FEATURE_GATES, name);
    if (entry === undefined || !isKnownTo(version, name)) return `unrecognized feature gate: ${name}`;
    // Some beta features are on by default and some are off, so either value changes something.
    if (isOn === (entry.default === 'true') && name !== 'AllBeta') continue;
    if (entry.verdict === 'harmless' && !isLockedLater(version, name))
      return `cannot set feature gate ${name} to ${isOn}, feature is locked to ${!isOn}`;
    if (entry.verdict !== 'works') unsimulated.push(`feature gate ${name}`);
  }
  return unsimulated;
}

/** The field `featureGates` of a configuration file, written as in the flag. */
export function gatesOfFile(gates: Readonly<Record<string, unknown>>): string[] {
  return Object.entries(gates).map(([name, isOn]) => `${name}=${String(isOn)}`);
}
