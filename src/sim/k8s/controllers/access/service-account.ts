/**
 * Creates the ServiceAccount `default` and the ConfigMap kube-root-ca.crt (the cluster CA) in every active namespace.
 * Models pkg/controller/serviceaccount, pkg/controller/certificates/rootcacertpublisher.
 */
import { flagText, type ParsedFlags } from '../../../lib/flags/flag-table.ts';
import type { KubeObject } from '../../api/types.ts';
import { loadKubeconfig } from '../../client/api-client.ts';
import { defineController, NOTHING_TO_DO, type View } from '../controller.ts';
import { collectionPath, objectPath } from '../resources.ts';

export const serviceAccountController = defineController({
  name: 'serviceaccount-controller',
  account: 'service-account-controller',
  watches: ['namespaces', 'serviceaccounts'],
  workers: 1,
  keysOf: (change) => namespaceOf(change.resource === 'namespaces', change.object),
  reconcile(name, view) {
    if (!isActive(name, view) || view.get('serviceaccounts', `${name}/default`) !== undefined) return NOTHING_TO_DO;
    const body = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace: name } };
    return {
      writes: [
        { request: { method: 'POST', path: collectionPath('serviceaccounts', name), body }, tolerate: [403, 404, 409] },
      ],
    };
  },
});

export function rootCaProblem(flags: ParsedFlags, readFile: View['readFile']): string | undefined {
  const path = flagText(flags, 'root-ca-file');
  if (path === '' || readFile(path) !== undefined) return undefined;
  return `error parsing root-ca-file at ${path}: open ${path}: no such file or directory`;
}

/** The CA of --root-ca-file, or else the one that the controller manager itself trusts. */
export function rootCa(view: View): string | undefined {
  const path = view.flag('root-ca-file');
  if (path !== '') return view.readFile(path);
  const read = loadKubeconfig(view, view.flag('kubeconfig'), 'root-ca-cert-publisher');
  return read.ok ? read.config.tls.ca : undefined;
}

export const rootCaPublisher = defineController({
  name: 'root-ca-certificate-publisher-controller',
  account: 'root-ca-cert-publisher',
  flagProblem: rootCaProblem,
  watches: ['namespaces', 'configmaps'],
  workers: 1,
  keysOf(change) {
    if (change.resource === 'configmaps' && change.object.metadata.name !== 'kube-root-ca.crt') return [];
    return namespaceOf(change.resource === 'namespaces', change.object);
  },
  reconcile(name, view) {
    const ca = rootCa(view);
    if (ca === undefined || !isActive(name, view)) return NOTHING_TO_DO;
    const existing = view.get('configmaps', `${name}/kube-root-ca.crt`);
    const data = { 'ca.crt': ca };
    if (existing === undefined) {
      const annotations = {
        'kubernetes.io/description':
          'Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.',
      };
      const body = {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'kube-root-ca.crt', namespace: name, annotations },
        data,
      };
      return {
        writes: [
          { request: { method: 'POST', path: collectionPath('configmaps', name), body }, tolerate: [403, 404, 409] },
        ],
      };
    }
    const current = existing.data;
    if (current?.['ca.crt'] === ca) return NOTHING_TO_DO;
    return {
      writes: [
        {
          request: { method: 'PUT', path: objectPath('configmaps', existing), body: { ...existing, data } },
          tolerate: [404],
        },
      ],
    };
  },
});

function namespaceOf(isNamespace: boolean, object: KubeObject): readonly string[] {
  return [isNamespace ? object.metadata.name : (object.metadata.namespace ?? '')];
}

function isActive(name: string, view: View): boolean {
  const namespace = view.get('namespaces', name);
  return namespace !== undefined && namespace.metadata.deletionTimestamp === undefined;
}
