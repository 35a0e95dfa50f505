/** The flags and the configuration file of kube-proxy. @source cmd/kube-proxy/app/options.go, staging/src/k8s.io/kube-proxy/config/v1alpha1 */
import { flagTableOf } from '../../lib/flags/settings.ts';
import type { Support } from '../../lib/flags/support.ts';
import {
  FEW_METRICS,
  LOG_FLAGS,
  LOG_IS_FIXED,
  NO_PROFILING,
  NO_SOCKETS,
  ONLY_CONTAINERS_ARE_KILLED,
  ONLY_TUNING,
  PRINTS_VERSION,
} from '../client/settings/common-flags.ts';

const IPVS = 'they adjust the mode ipvs, which is not simulated';

export const PROXY_FLAGS: Support = {
  works: `--kubeconfig --config --hostname-override --proxy-mode --cluster-cidr --detect-local-mode --pod-bridge-interface --pod-interface-name-prefix
    --masquerade-all:bool --iptables-masquerade-bit:int=14 --nodeport-addresses:strings --iptables-localhost-nodeports:bool=true
    --iptables-sync-period:duration=30s --iptables-min-sync-period:duration=1s --conntrack-max-per-core:int=32768 --conntrack-min:int=131072
    --conntrack-tcp-be-liberal:bool --conntrack-tcp-timeout-established:duration=24h --cleanup:bool --kube-api-qps=5 --kube-api-burst:int=10
    --healthz-bind-address=0.0.0.0:10256 --metrics-bind-address=127.0.0.1:10249 --feature-gates:map --master`,
  harmless: {
    [PRINTS_VERSION]: `--version:bool`,
    [LOG_IS_FIXED]: LOG_FLAGS,
    [NO_PROFILING]: `--profiling:bool`,
    [FEW_METRICS]: `--show-hidden-metrics-for-version`,
    [NO_SOCKETS]: `--kube-api-content-type`,
    [ONLY_TUNING]: `--config-sync-period:duration=15m`,
    [ONLY_CONTAINERS_ARE_KILLED]: `--oom-score-adj:int=-999`,
    [IPVS]: `--ipvs-sync-period:duration=30s --ipvs-min-sync-period:duration=1s --ipvs-scheduler --ipvs-exclude-cidrs:strings --ipvs-strict-arp:bool
      --ipvs-tcp-timeout:duration --ipvs-tcpfin-timeout:duration --ipvs-udp-timeout:duration`,
    'the real program ignores them': `--boot-id-file --machine-id-file --healthz-port:int=10256 --metrics-port:int=10249`,
  },
  notSimulated: `--write-config-to --init-only:bool --bind-address=0.0.0.0 --bind-address-hard-fail:bool --conntrack-tcp-timeout-close-wait:duration=1h
    --conntrack-udp-timeout:duration --conntrack-udp-timeout-stream:duration`,
};

const LATER = 'This flag is deprecated and will be removed in a future release.';

export const proxyFlags = flagTableOf(PROXY_FLAGS, {
  'healthz-port': `${LATER} Please use --healthz-bind-address instead.`,
  'metrics-port': `${LATER} Please use --metrics-bind-address instead.`,
});

export const PROXY_FIELDS: Support = {
  works: `featureGates:map clientConnection.kubeconfig clientConnection.qps:float=5 clientConnection.burst:int=10 hostnameOverride healthzBindAddress
    metricsBindAddress mode iptables.masqueradeBit:int=14 iptables.masqueradeAll:bool iptables.localhostNodePorts:bool=true iptables.syncPeriod:duration=30s
    iptables.minSyncPeriod:duration=1s nftables.masqueradeBit:int=14 nftables.masqueradeAll:bool nftables.syncPeriod:duration=30s
    nftables.minSyncPeriod:duration=1s detectLocalMode detectLocal.bridgeInterface detectLocal.interfaceNamePrefix clusterCIDR nodePortAddresses:strings
    conntrack.maxPerCore:int=32768 conntrack.min:int=131072 conntrack.tcpEstablishedTimeout:duration=24h conntrack.tcpBeLiberal:bool`,
  harmless: {
    [LOG_IS_FIXED]: 'logging:any',
    [NO_PROFILING]: 'enableProfiling:bool',
    [FEW_METRICS]: 'showHiddenMetricsForVersion',
    [NO_SOCKETS]: 'clientConnection.acceptContentTypes clientConnection.contentType',
    [ONLY_TUNING]: 'configSyncPeriod:duration',
    [ONLY_CONTAINERS_ARE_KILLED]: 'oomScoreAdj:int',
    [IPVS]: 'ipvs:any',
    'the real program ignores them on Linux': 'portRange winkernel:any windowsRunAsService:bool',
  },
  notSimulated: `bindAddress=0.0.0.0 bindAddressHardFail:bool conntrack.tcpCloseWaitTimeout:duration=1h conntrack.udpTimeout:duration
    conntrack.udpStreamTimeout:duration`,
  goTypes: {
    featureGates: 'map[string]bool',
    mode: 'v1alpha1.ProxyMode',
    clientConnection: 'v1alpha1.ClientConnectionConfiguration',
    conntrack: 'v1alpha1.KubeProxyConntrackConfiguration',
    iptables: 'v1alpha1.KubeProxyIPTablesConfiguration',
    nftables: 'v1alpha1.KubeProxyNFTablesConfiguration',
  },
};
