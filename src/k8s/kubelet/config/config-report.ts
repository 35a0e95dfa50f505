/** `/configz`: the configuration with which the kubelet runs: file, flags and defaults. @source pkg/kubelet/apis/config/v1beta1/defaults.go */

import type { ParsedFlags } from '../../../lib/flags/flag-table.ts';
import { isRecord } from '../../../lib/is-record.ts';
import { type Fields, fieldsOf } from './config-validation.ts';

export const DEFAULTS: Fields = {
  enableServer: true,
  syncFrequency: '1m0s',
  fileCheckFrequency: '20s',
  httpCheckFrequency: '20s',
  address: '0.0.0.0',
  port: 10250,
  authentication: { x509: {}, webhook: { enabled: true, cacheTTL: '2m0s' }, anonymous: { enabled: false } },
  authorization: { mode: 'Webhook', webhook: { cacheAuthorizedTTL: '5m0s', cacheUnauthorizedTTL: '30s' } },
  registryPullQPS: 5,
  registryBurst: 10,
  eventRecordQPS: 50,
  eventBurst: 100,
  enableDebuggingHandlers: true,
  healthzPort: 10248,
  healthzBindAddress: '127.0.0.1',
  oomScoreAdj: -999,
  streamingConnectionIdleTimeout: '4h0m0s',
  nodeStatusUpdateFrequency: '10s',
  nodeStatusReportFrequency: '5m0s',
  nodeLeaseDurationSeconds: 40,
  imageMinimumGCAge: '2m0s',
  imageMaximumGCAge: '0s',
  imageGCHighThresholdPercent: 85,
  imageGCLowThresholdPercent: 80,
  volumeStatsAggPeriod: '1m0s',
  cgroupsPerQOS: true,
  cgroupDriver: 'cgroupfs',
  cpuManagerPolicy: 'none',
  cpuManagerReconcilePeriod: '10s',
  memoryManagerPolicy: 'None',
  topologyManagerPolicy: 'none',
  topologyManagerScope: 'container',
  runtimeRequestTimeout: '2m0s',
  hairpinMode: 'promiscuous-bridge',
  maxPods: 110,
  podPidsLimit: -1,
  resolvConf: '/etc/resolv.conf',
  cpuCFSQuota: true,
  cpuCFSQuotaPeriod: '100ms',
  nodeStatusMaxImages: 50,
  maxOpenFiles: 1000000,
  contentType: 'application/vnd.kubernetes.protobuf',
  kubeAPIQPS: 50,
  kubeAPIBurst: 100,
  serializeImagePulls: true,
  evictionHard: {
    'imagefs.available': '15%',
    'imagefs.inodesFree': '5%',
    'memory.available': '100Mi',
    'nodefs.available': '10%',
    'nodefs.inodesFree': '5%',
  },
  evictionPressureTransitionPeriod: '5m0s',
  mergeDefaultEvictionSettings: false,
  enableControllerAttachDetach: true,
  makeIPTablesUtilChains: true,
  iptablesMasqueradeBit: 14,
  iptablesDropBit: 15,
  failSwapOn: true,
  memorySwap: {},
  containerLogMaxSize: '10Mi',
  containerLogMaxFiles: 5,
  containerLogMaxWorkers: 1,
  containerLogMonitorInterval: '10s',
  configMapAndSecretChangeDetectionStrategy: 'Watch',
  enforceNodeAllocatable: ['pods'],
  volumePluginDir: '/usr/libexec/kubernetes/kubelet-plugins/volume/exec/',
  logging: {
    format: 'text',
    flushFrequency: '5s',
    verbosity: 0,
    options: { text: { infoBufferSize: '0' }, json: { infoBufferSize: '0' } },
  },
  enableSystemLogHandler: true,
  enableSystemLogQuery: false,
  shutdownGracePeriod: '0s',
  shutdownGracePeriodCriticalPods: '0s',
  enableProfilingHandler: true,
  enableDebugFlagsHandler: true,
  seccompDefault: false,
  memoryThrottlingFactor: 0.9,
  registerNode: true,
  localStorageCapacityIsolation: true,
  containerRuntimeEndpoint: 'unix:///run/containerd/containerd.sock',
  failCgroupV1: true,
  podLogsDir: '/var/log/pods',
  crashLoopBackOff: { maxContainerRestartPeriod: '5m0s' },
};

/** Flags that are not named after their field. */
const FIELD_OF_FLAG: Readonly<Record<string, string>> = {
  'cluster-dns': 'clusterDNS',
  'event-qps': 'eventRecordQPS',
  'image-gc-high-threshold': 'imageGCHighThresholdPercent',
  'image-gc-low-threshold': 'imageGCLowThresholdPercent',
  'kube-api-burst': 'kubeAPIBurst',
  'kube-api-qps': 'kubeAPIQPS',
  'manifest-url': 'staticPodURL',
  'pod-manifest-path': 'staticPodPath',
  'registry-qps': 'registryPullQPS',
};
const LISTS = ['clusterDNS', 'enforceNodeAllocatable'];

export function fieldOfFlag(name: string): string {
  return FIELD_OF_FLAG[name] ?? name.replace(/-(\w)/g, (_all, letter: string) => letter.toUpperCase());
}

export function configReport(file: Fields, flags: ParsedFlags): object {
  const { apiVersion: _apiVersion, kind: _kind, ...given } = file;
  const merged: Record<string, unknown> = withDefaults(given, DEFAULTS);
  if (Number(file['maxParallelImagePulls']) > 1) merged['serializeImagePulls'] = file['serializeImagePulls'] === true;
  for (const name of flags.set) {
    const field = fieldOfFlag(name);
    const value = flags.values.get(name) ?? '';
    if (LISTS.includes(field)) merged[field] = value.split(',');
    else if (typeof merged[field] === 'number') merged[field] = Number(value);
    else if (typeof merged[field] === 'boolean') merged[field] = value === 'true';
    else if (typeof merged[field] === 'string' || Object.values(FIELD_OF_FLAG).includes(field)) merged[field] = value;
  }
  return { kubeletconfig: merged };
}

/** Empty and zero values select the default. */
function withDefaults(given: Fields, defaults: Fields): Record<string, unknown> {
  const merged: Record<string, unknown> = { ...defaults };
  for (const [key, value] of Object.entries(given)) {
    const fallback = defaults[key];
    const isUnset = value === null || value === '' || value === '0s' || value === 0;
    if (isRecord(value) && key !== 'evictionHard') merged[key] = withDefaults(fieldsOf(value), fieldsOf(fallback));
    else if (!isUnset || fallback === undefined) merged[key] = value;
  }
  return merged;
}
