/**
 * The file of a `clusterTrustBundle` source: the certificates of all selected bundles, each once.
 * @source pkg/kubelet/clustertrustbundle/clustertrustbundle_manager.go
 */
import { cleanCertificates } from '../../../lib/certificates/pem.ts';
import type { TrustBundleSource } from '../../api/pods/certificate-sources.ts';
import { matchesSelector, selectorOf } from '../../api/selector.ts';
import type { ClusterTrustBundle } from '../../api/types.ts';
import type { PodWorker } from '../pods/worker.ts';

/** Among a pod's objects, the list of all bundles. It stands for the informer of a real kubelet. */
export const TRUST_BUNDLES = 'clustertrustbundles';

export function trustAnchors(
  worker: PodWorker,
  { name, signerName, labelSelector, optional }: TrustBundleSource,
): { readonly content: string } | string {
  const list = worker.objects.get(TRUST_BUNDLES);
  if (typeof list !== 'object') return 'ClusterTrustBundle informer has not yet synced';
  const selector = selectorOf(labelSelector);
  const selected = (list['items'] as readonly ClusterTrustBundle[]).filter(({ metadata, spec }) =>
    name === undefined
      ? spec.signerName === signerName && matchesSelector(selector, metadata.labels)
      : metadata.name === name,
  );
  if (selected.length === 0 && optional !== true)
    return name === undefined
      ? 'combination of signerName and labelSelector matched zero ClusterTrustBundles'
      : `while getting ClusterTrustBundle: clustertrustbundle.certificates.k8s.io "${name}" not found`;
  const anchors = new Set(selected.flatMap(({ spec }) => cleanCertificates(spec.trustBundle)));
  return { content: [...anchors].sort().join('') };
}
