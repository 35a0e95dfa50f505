/**
 * Publishes the API server's CA as a ClusterTrustBundle, whose name is a hash of its content, and deletes the other bundles of that signer.
 * Models pkg/controller/certificates/clustertrustbundlepublisher.
 */
import { sha256Hex } from '../../../lib/certificates/certificate.ts';
import { bundlePrefix } from '../../api/validation/certificates/trust-bundle-validation.ts';
import { defineController, NOTHING_TO_DO, type Write } from '../controller.ts';
import { collectionPath, objectPath } from '../resources.ts';
import { rootCa } from './service-account.ts';

const SIGNER = 'kubernetes.io/kube-apiserver-serving';

export const trustBundlePublisher = defineController({
  name: 'kube-apiserver-serving-clustertrustbundle-publisher-controller',
  account: 'kube-apiserver-serving-clustertrustbundle-publisher',
  watches: ['clustertrustbundles'],
  workers: 1,
  firstKeys: [SIGNER],
  keysOf: ({ object }) => (object.spec.signerName === SIGNER ? [SIGNER] : []),
  reconcile(signerName, view) {
    const trustBundle = rootCa(view);
    if (!trustBundle) return NOTHING_TO_DO;
    const name = bundlePrefix(signerName) + sha256Hex(trustBundle).slice(0, 24);
    const spec = { signerName, trustBundle };
    const existing = view.get('clustertrustbundles', name);
    const writes: Write[] = [];
    if (existing === undefined) {
      const body = { apiVersion: 'certificates.k8s.io/v1', kind: 'ClusterTrustBundle', metadata: { name }, spec };
      writes.push({ request: { method: 'POST', path: collectionPath('clustertrustbundles'), body }, tolerate: [409] });
    } else if (existing.spec.trustBundle !== trustBundle) {
      const path = objectPath('clustertrustbundles', existing);
      writes.push({ request: { method: 'PUT', path, body: { ...existing, spec } } });
    }
    for (const other of view.list('clustertrustbundles'))
      if (other.spec.signerName === signerName && other !== existing)
        writes.push({ request: { method: 'DELETE', path: objectPath('clustertrustbundles', other) }, tolerate: [404] });
    return { writes };
  },
});
