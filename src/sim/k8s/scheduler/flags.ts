/** The flags and the configuration file of kube-scheduler. @source cmd/kube-scheduler/app/options, staging/src/k8s.io/kube-scheduler/config/v1 */
import { flagTableOf } from '../../lib/flags/settings.ts';
import type { Support } from '../../lib/flags/support.ts';
import {
  DELEGATION,
  ELECTION_FLAGS,
  FEW_METRICS,
  LOG_FLAGS,
  LOG_IS_FIXED,
  METRIC_FLAGS,
  NO_PROFILING,
  NO_SOCKETS,
  ONLY_TUNING,
  PRINTS_VERSION,
  SOCKET_FLAGS,
  VERSION_FLAGS,
} from '../client/settings/common-flags.ts';
import { EXTENSION_POINTS } from './registry.ts';

export const SCHEDULER_FLAGS: Support = {
  works: `${DELEGATION.works} ${ELECTION_FLAGS} --kubeconfig --config --master --feature-gates:map --pod-max-in-unschedulable-pods-duration:duration=5m0s
    --leader-elect-resource-name=kube-scheduler --kube-api-qps=50 --kube-api-burst:int=100 --secure-port:int=10259`,
  harmless: {
    [PRINTS_VERSION]: `--version:bool`,
    [LOG_IS_FIXED]: LOG_FLAGS,
    [NO_PROFILING]: `--profiling:bool=true --contention-profiling:bool=true`,
    [FEW_METRICS]: METRIC_FLAGS,
    [NO_SOCKETS]: `${SOCKET_FLAGS} --kube-api-content-type=application/vnd.kubernetes.protobuf`,
    [ONLY_TUNING]: DELEGATION.caches,
  },
  notSimulated: `${DELEGATION.notSimulated} ${VERSION_FLAGS} --authentication-tolerate-lookup-failure:bool=true --write-config-to`,
};

export const schedulerFlags = flagTableOf(SCHEDULER_FLAGS);

const PLUGIN_SETS = [...EXTENSION_POINTS, 'multiPoint'].map((point) => `profiles.plugins.${point}`);
const PLUGIN_LISTS = PLUGIN_SETS.flatMap((set) => [`${set}.enabled`, `${set}.disabled`]);
const PLUGIN_FIELDS = PLUGIN_LISTS.map((list) => `${list}.name ${list}.weight:int`).join(' ');

export const SCHEDULER_FIELDS: Support = {
  works: `clientConnection.kubeconfig clientConnection.qps:float=50 clientConnection.burst:int=100 leaderElection.leaderElect:bool=true
    leaderElection.leaseDuration:duration=15s leaderElection.renewDeadline:duration=10s leaderElection.retryPeriod:duration=2s
    leaderElection.resourceLock=leases leaderElection.resourceName=kube-scheduler leaderElection.resourceNamespace=kube-system
    percentageOfNodesToScore:int podInitialBackoffSeconds:int=1 podMaxBackoffSeconds:int=10 profiles.schedulerName
    profiles.percentageOfNodesToScore:int profiles.pluginConfig.name profiles.pluginConfig.args:any ${PLUGIN_FIELDS}`,
  harmless: {
    [NO_PROFILING]: 'enableProfiling:bool enableContentionProfiling:bool',
    [NO_SOCKETS]: 'clientConnection.acceptContentTypes clientConnection.contentType',
    [ONLY_TUNING]: 'parallelism:int delayCacheUntilActive:bool',
  },
  notSimulated: `extenders:any profiles.plugins.placementGenerate:any profiles.plugins.placementScore:any profiles.plugins.podGroupPostFilter:any`,
  goTypes: {
    clientConnection: 'v1alpha1.ClientConnectionConfiguration',
    leaderElection: 'v1alpha1.LeaderElectionConfiguration',
    podInitialBackoffSeconds: 'int64',
    podMaxBackoffSeconds: 'int64',
    profiles: '[]v1.KubeSchedulerProfile',
    'profiles.pluginConfig': '[]v1.PluginConfig',
    'profiles.plugins': 'v1.Plugins',
    ...Object.fromEntries(PLUGIN_SETS.map((set) => [set, 'v1.PluginSet'])),
    ...Object.fromEntries(PLUGIN_LISTS.map((list) => [list, '[]v1.Plugin'])),
  },
};

/** What `profiles.pluginConfig.args` may have, by plugin. */
export const PLUGIN_ARGUMENTS: Support = {
  works: `DefaultPreemption.minCandidateNodesPercentage:int DefaultPreemption.minCandidateNodesAbsolute:int InterPodAffinity.hardPodAffinityWeight:int
    InterPodAffinity.ignorePreferredTermsOfExistingPods:bool NodeAffinity.addedAffinity:any NodeResourcesBalancedAllocation.resources.name
    NodeResourcesBalancedAllocation.resources.weight:int NodeResourcesFit.scoringStrategy.resources.name
    NodeResourcesFit.ignoredResources:strings NodeResourcesFit.ignoredResourceGroups:strings NodeResourcesFit.scoringStrategy.type
    NodeResourcesFit.scoringStrategy.resources.weight:int NodeResourcesFit.scoringStrategy.requestedToCapacityRatio:any
    PodTopologySpread.defaultConstraints:any PodTopologySpread.defaultingType VolumeBinding.shape:any`,
  notSimulated: `VolumeBinding.bindTimeoutSeconds:int=600 DynamicResources.filterTimeout:duration=10s DynamicResources.bindingTimeout:duration=10m`,
  goTypes: {
    'NodeResourcesFit.scoringStrategy': 'v1.ScoringStrategy',
    'NodeResourcesFit.scoringStrategy.type': 'v1.ScoringStrategyType',
    'NodeResourcesFit.scoringStrategy.resources': '[]v1.ResourceSpec',
    'NodeResourcesFit.scoringStrategy.resources.weight': 'int64',
    'NodeResourcesBalancedAllocation.resources': '[]v1.ResourceSpec',
    'NodeResourcesBalancedAllocation.resources.weight': 'int64',
    'VolumeBinding.bindTimeoutSeconds': 'int64',
  },
};
