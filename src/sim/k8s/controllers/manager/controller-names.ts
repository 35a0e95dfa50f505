/** The flag --controllers. @source cmd/kube-controller-manager/names */
import { flagList, type ParsedFlags } from '../../../lib/flags/flag-table.ts';
import type { Controller } from '../controller.ts';
import { controllers } from '../controllers.ts';

/** Controllers enabled by --controllers: `*` = all that are on by default, `foo` = also foo, `-foo` = not foo. */
export function enabledControllers(flags: ParsedFlags): Controller[] {
  const list = flagList(flags, 'controllers');
  return controllers.filter(({ name, onlyWhenNamed }) => {
    const names = [name, ...(ALIASES[name] ?? [])];
    if (names.some((known) => list.includes(`-${known}`))) return false;
    if (names.some((known) => list.includes(known))) return true;
    return onlyWhenNamed !== true && (list.includes('*') || list.length === 0);
  });
}

/** The names in the flag that no controller of Kubernetes has. */
export function unknownControllers(flags: ParsedFlags): string[] {
  const known = [...controllers.map(({ name }) => name), ...Object.values(ALIASES).flat(), ...OTHERS];
  return flagList(flags, 'controllers')
    .filter((entry) => entry !== '*')
    .map((entry) => entry.replace(/^-/, ''))
    .filter((name) => !known.includes(name));
}

/** Names and aliases of the controllers that are not simulated. */
const OTHERS = `podcertificaterequest-cleaner-controller device-taint-eviction-controller podgroup-protection-controller
  kube-apiserver-serving-clustertrustbundle-publisher-controller storageversion-garbage-collector-controller storage-version-gc
  resourcepoolstatusrequest-controller legacy-serviceaccount-token-cleaner-controller legacy-service-account-token-cleaner
  validatingadmissionpolicy-status-controller volumeattributesclass-protection-controller service-cidr-controller
  storage-version-migrator-controller svm selinux-warning-controller service-lb-controller service node-route-controller route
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
  'ttl-controller': ['ttl'],
  'ttl-after-finished-controller': ['ttl-after-finished'],
  'persistentvolume-protection-controller': ['pv-protection'],
  'persistentvolumeclaim-protection-controller': ['pvc-protection'],
};
