/** Tells the namespaces of the cluster from those of the user, who may also call one `kube-apps` or `billing-system`. */

import { DIAGNOSES, POD_NETWORKS } from '../core/addon-rules.ts';

const OF_KUBERNETES = ['kube-system', 'kube-public', 'kube-node-lease'];

/** Those of Kubernetes and of the pod network, on which everything else depends. */
export function isSystemNamespace(namespace = ''): boolean {
  return OF_KUBERNETES.includes(namespace) || POD_NETWORKS.some(({ daemonSet }) => daemonSet.namespace === namespace);
}

export function isAddonNamespace(namespace = ''): boolean {
  return DIAGNOSES.some((addon) => addon.namespace === namespace);
}

export function isUserNamespace(namespace = ''): boolean {
  return !isSystemNamespace(namespace) && !isAddonNamespace(namespace);
}
