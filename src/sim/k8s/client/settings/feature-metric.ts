/**
 * The metric `kubernetes_feature_enabled`: each feature gate with its stage.
 * @source staging/src/k8s.io/component-base/metrics/prometheus/feature/metrics.go, test/compatibility_lifecycle/reference/versioned_feature_list.yaml
 */

import { entriesOf } from '../../../lib/flags/support.ts';
import { isKnownTo } from '../../../lib/versions/releases.ts';
import { gauge, type MetricFamily } from '../../api/protocols/prometheus.ts';
import { FEATURE_GATES } from './feature-gates.ts';

/** By default, a locked gate is stable, whose stage is empty; another one is beta if it is on, and alpha if it is off. */
const OTHER_STAGES: Readonly<Record<string, string>> = {
  BETA: `AllBeta CoordinatedLeaderElection DRAWorkloadResourceClaims GenericWorkload LocalStorageCapacityIsolationFSQuotaMonitoring
    PodAndContainerStatsFromCRI PodLevelResourceManagers SchedulerAsyncAPICalls`,
  DEPRECATED: `AggregatedDiscoveryRemoveBetaType AllowDNSOnlyNodeCSR AllowInsecureKubeletCertificateSigningRequests
    AllowOverwriteTerminationGracePeriodSeconds ChangeContainerStatusOnKubeletRestart DeclarativeValidationTakeover DisableCPUQuotaWithExclusiveCPUs
    DisableNodeKubeProxyVersion GitRepoVolumeDriver KMSv1 KubeProxyIPVS KubeletPodResourcesListUseActivePods KubeletRegistrationGetOnExistsOnly
    SeparateCacheWatchRPC ServiceCIDRStatusFieldWiping StorageNamespaceIndex WindowsHostNetwork`,
  '': `AllowServiceExternalIPs CPUCFSQuotaPeriod ClusterTrustBundle ClusterTrustBundleProjection CustomCPUCFSQuotaPeriod DRADeviceTaintRules
    DRADeviceTaints MutatingAdmissionPolicy PodCertificateRequest SELinuxMount StorageVersionMigrator`,
};

/** It has the defaults, because the API server and the kubelet act on no other value. */
export function featureMetric(version: string): MetricFamily {
  const stages = new Map(
    Object.entries(OTHER_STAGES).flatMap(([stage, names]) => names.split(/\s+/).map((name) => [name, stage])),
  );
  const gates = entriesOf(FEATURE_GATES).filter(({ names: [name = ''] }) => isKnownTo(version, name));
  const samples = gates.map(({ names: [name = ''], verdict, default: given }) => {
    const isOn = given === 'true';
    const stage = stages.get(name) ?? (verdict === 'harmless' ? '' : isOn ? 'BETA' : 'ALPHA');
    return { labels: { name, stage }, value: Number(isOn) };
  });
  samples.sort((a, b) => (a.labels.name < b.labels.name ? -1 : 1));
  return gauge('kubernetes_feature_enabled', '[BETA] Whether each feature gate is on, and its stage.', samples);
}
