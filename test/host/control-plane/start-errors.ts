/** Settings with which the programs refuse to start, each after a part of the error. */

const profile = (fields: object) => ({ profiles: [fields] });
const plugins = (fields: object) => profile({ plugins: fields });
const argsOf = (all: object) => profile({ pluginConfig: Object.entries(all).map(([name, args]) => ({ name, args })) });
const scoring = (scoringStrategy: object) => argsOf({ NodeResourcesFit: { scoringStrategy } });
const ratio = (...shape: object[]) =>
  scoring({ type: 'RequestedToCapacityRatio', requestedToCapacityRatio: { shape } });
const ALL = [{ name: '*' }];

/** Fields of a KubeSchedulerConfiguration. */
export const SCHEDULER_ERRORS: readonly (readonly [string, object])[] = [
  [
    'parallelism',
    { parallelism: 0, percentageOfNodesToScore: 101, podInitialBackoffSeconds: 0, podMaxBackoffSeconds: -1 },
  ],
  ['schedulerName: Duplicate value', { profiles: [{ schedulerName: 'a' }, { schedulerName: 'a' }, {}] }],
  ['must be "leases"', { leaderElection: { resourceLock: 'endpoints' } }],
  ['only one queue sort plugin', plugins({ queueSort: { disabled: ALL } })],
  ['at least one bind plugin', plugins({ bind: { disabled: ALL } })],
  ['FilterPlugin "X" does not exist', plugins({ filter: { enabled: [{ name: 'X' }] } })],
  ['Plugin "X" does not exist', plugins({ multiPoint: { enabled: [{ name: 'X' }] } })],
  ['does not extend', plugins({ score: { enabled: [{ name: 'NodeName' }] } })],
  ['already registered', plugins({ filter: { enabled: [{ name: 'NodeName' }, { name: 'NodeName' }] } })],
  ['pluginConfig[1]: Duplicate value', profile({ pluginConfig: [{ name: 'X' }, { name: 'X' }] })],
  [
    'when .defaultConstraints are not empty',
    argsOf({
      DefaultPreemption: { minCandidateNodesPercentage: 0, minCandidateNodesAbsolute: 0 },
      InterPodAffinity: { hardPodAffinityWeight: 101 },
      NodeResourcesBalancedAllocation: { resources: [{ name: 'cpu' }, { name: 'cpu', weight: 2 }] },
      PodTopologySpread: { defaultConstraints: [{}, { labelSelector: {} }, { whenUnsatisfiable: 'Wait' }] },
      VolumeBinding: { shape: [{ utilization: 0, score: 1 }] },
    }),
  ],
  [
    'Unsupported value: "list"',
    argsOf({
      DefaultPreemption: { minCandidateNodesPercentage: 101, minCandidateNodesAbsolute: -1 },
      PodTopologySpread: { defaultingType: 'list' },
    }),
  ],
  ['Unsupported value: "Most"', scoring({ type: 'Most', resources: [{ name: 'cpu', weight: 101 }] })],
  ["can't contain '/'", argsOf({ NodeResourcesFit: { ignoredResourceGroups: ['example.com/a'] } })],
  ['must be sorted', ratio({ utilization: 101, score: 11 }, { utilization: 0, score: 0 })],
  ['at least one point', ratio()],
  ["Object 'Kind' is missing", { kind: undefined }],
  ["Object 'apiVersion' is missing", { apiVersion: undefined }],
];

/** The test replaces PORT by a free one. */
const SERVING = '--bind-address=127.0.0.1 --secure-port=PORT';
const IPAM = '--leader-elect=false --cluster-cidr=10.0.0.0/16';

/** Flags of the controller manager. */
export const MANAGER_ERRORS: readonly (readonly [string, string])[] = [
  ['known controllers', '--leader-elect-resource-lock=endpoints --controllers=-deploy,-service-cidr-controller'],
  ['not configured as dual stack', `${IPAM},10.1.0.0/16`],
  ['not allowed with dual-stack', `${IPAM},fd00::/56 --node-cidr-mask-size=24`],
  ['single-stack IPv4', `${IPAM} --node-cidr-mask-size-ipv6=64`],
  ['single-stack IPv6', '--leader-elect=false --cluster-cidr=fd00::/56 --node-cidr-mask-size-ipv4=24'],
  ['more than max allowed', `${IPAM},fd00::/56,10.1.0.0/16`],
  ['if --node-cidr-mask-size is set', `${IPAM} --node-cidr-mask-size=24 --node-cidr-mask-size-ipv4=24`],
  ['cloud providers are disabled', '--cloud-provider=aws --controllers=-deploy'],
  ['unrecognized feature gate', '--feature-gates=Magic=true'],
  ['error parsing root-ca-file', `${IPAM} --controllers=root-ca-cert-publisher --root-ca-file=/nowhere/k8sd`],
  ['error reading key', `${IPAM} --controllers=serviceaccount-token --service-account-private-key-file=/nowhere/k8sd`],
  ['delegated authentication kubeconfig', `${SERVING} --authentication-kubeconfig=/nowhere/k8sd`],
  ['delegated authorization kubeconfig', `${SERVING} --authorization-kubeconfig=/nowhere/k8sd`],
  ['client CA provider', `${SERVING} --client-ca-file=/nowhere/k8sd`],
  ['request header authentication', `${SERVING} --requestheader-client-ca-file=/nowhere/k8sd`],
  ['mask size of cluster CIDR', `${IPAM} --node-cidr-mask-size=8`],
];
