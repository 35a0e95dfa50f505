/** The flag --controllers. @source cmd/kube-controller-manager/names */
import { flagList, type ParsedFlags } from '../../../lib/flags/flag-table.ts';
import type { Controller } from '../controller.ts';
import { controllers } from '../controllers.ts';

/** Controllers enabled by --controllers: `*` = all that are on by default, `foo` = also foo, `-foo` = not foo. */
export function enabledControllers(flags: ParsedFlags): Controller[] {
  return controllers.filter((controller) => isEnabled(flags, controller));
}

/** The ServiceAccounts of all enabled controllers, also of those that are not simulated. */
export function enabledAccounts(flags: ParsedFlags): string[] {
  const enabled = [...controllers, ...ONLY_ACCOUNTS].filter((controller) => isEnabled(flags, controller));
  return enabled.map(({ account }) => account).filter((account) => account !== '');
}

function isEnabled(flags: ParsedFlags, { name, onlyWhenNamed }: Pick<Controller, 'name' | 'onlyWhenNamed'>): boolean {
  const list = flagList(flags, 'controllers');
  const names = [name, ...(ALIASES[name] ?? [])];
  if (names.some((known) => list.includes(`-${known}`))) return false;
  if (names.some((known) => list.includes(known))) return true;
  return onlyWhenNamed !== true && (list.includes('*') || list.length === 0);
}

/** The names in the flag that no controller of Kubernetes has. */
export function unknownControllers(flags: ParsedFlags): string[] {
  const known = [
    ...[...controllers, ...ONLY_ACCOUNTS].map(({ name }) => name),
    ...Object.values(ALIASES).flat(),
    ...OTHERS,
  ];
  return flagList(flags, 'controllers')
    .filter((entry) => entry !== '*')
    .map((entry) => entry.replace(/^-/, ''))
    .filter((name) => !known.includes(name));
}

/** Controllers that a real manager runs by default. Here they only have their ServiceAccounts. */
const ONLY_ACCOUNTS = [
  { name: 'legacy-serviceaccount-token-cleaner-controller', account: 'legacy-service-account-token-cleaner' },
  { name: 'service-cidr-controller', account: 'service-cidrs-controller' },
  { name: 'validatingadmissionpolicy-status-controller', account: 'validatingadmissionpolicy-status-controller' },
  { name: 'volumeattributesclass-protection-controller', account: 'volumeattributesclass-protection-controller' },
];

/** Names and aliases of the other controllers that are not simulated. */
const OTHERS = `podgroup-protection-controller storageversion-garbage-collector-controller storage-version-gc
  resourcepoolstatusrequest-controller selinux-warning-controller service-lb-controller service node-route-controller route
  cloud-node-lifecycle-controller cloud-node-lifecycle`.split(/\s+/);

/** Controller names before v1.28, still accepted. */
const ALIASES: Readonly<Record<string, readonly string[]>> = {
  'serviceaccount-controller': ['serviceaccount'],
  'replicaset-controller': ['replicaset'],
  'replicationcontroller-controller': ['replicationcontroller'],
  'deployment-controller': ['deployment'],
  'daemonset-controller': ['daemonset'],
  'statefulset-controller': ['statefulset'],
  'job-controller': ['job'],
  'cronjob-controller': ['cronjob'],
  'disruption-controller': ['disruption'],
  'endpoints-controller': ['endpoint'],
  'endpointslice-controller': ['endpointslice'],
  'endpointslice-mirroring-controller': ['endpointslicemirroring'],
  'garbage-collector-controller': ['garbagecollector'],
  'horizontal-pod-autoscaler-controller': ['horizontalpodautoscaling'],
  'namespace-controller': ['namespace'],
  'node-ipam-controller': ['nodeipam'],
  'node-lifecycle-controller': ['nodelifecycle'],
  'persistentvolume-binder-controller': ['persistentvolume-binder'],
  'persistentvolume-attach-detach-controller': ['attachdetach'],
  'persistentvolume-expander-controller': ['persistentvolume-expander'],
  'pod-garbage-collector-controller': ['podgc'],
  'resourcequota-controller': ['resourcequota'],
  'root-ca-certificate-publisher-controller': ['root-ca-cert-publisher'],
  'certificatesigningrequest-approving-controller': ['csrapproving'],
  'certificatesigningrequest-signing-controller': ['csrsigning'],
  'certificatesigningrequest-cleaner-controller': ['csrcleaner'],
  'clusterrole-aggregation-controller': ['clusterrole-aggregation'],
  'bootstrap-signer-controller': ['bootstrapsigner'],
  'token-cleaner-controller': ['tokencleaner'],
  'ephemeral-volume-controller': ['ephemeral-volume'],
  'resourceclaim-controller': ['resource-claim-controller'],
  'serviceaccount-token-controller': ['serviceaccount-token'],
  'legacy-serviceaccount-token-cleaner-controller': ['legacy-service-account-token-cleaner'],
  'storage-version-migrator-controller': ['svm'],
  'ttl-controller': ['ttl'],
  'ttl-after-finished-controller': ['ttl-after-finished'],
  'persistentvolume-protection-controller': ['pv-protection'],
  'persistentvolumeclaim-protection-controller': ['pvc-protection'],
};
