/**
 * The manifest of the cluster autoscaler for the cloud: as its makers publish it for other clouds, on a control plane.
 * @source autoscaler:cluster-autoscaler/cloudprovider/{aws,hetzner}/examples/cluster-autoscaler-run-on-*.yaml
 */

import type { KubeObject } from '../../k8s/api/types.ts';
import { accountSubject, binding } from '../../k8s/manifests/objects.ts';
import { MODELLED_RELEASE } from '../../lib/versions/releases.ts';

const NAME = 'cluster-autoscaler';
const NAMESPACE = 'kube-system';
const LABELS = { 'k8s-addon': `${NAME}.addons.k8s.io`, 'k8s-app': NAME };
const READ = ['watch', 'list', 'get'];

export function clusterAutoscalerObjects(): KubeObject[] {
  const role = (kind: 'Role' | 'ClusterRole', rules: object[]): KubeObject => ({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind,
    metadata: { name: NAME, labels: LABELS, ...(kind === 'Role' && { namespace: NAMESPACE }) },
    rules,
  });
  const subjects = [accountSubject(NAME)];
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: NAME, namespace: NAMESPACE, labels: LABELS } },
    role('ClusterRole', clusterRules()),
    role('Role', [
      rule('', ['configmaps'], ['create', 'list', 'watch']),
      {
        ...rule('', ['configmaps'], ['delete', 'get', 'update', 'watch']),
        resourceNames: [`${NAME}-status`, `${NAME}-priority-expander`],
      },
    ]),
    binding('ClusterRole', NAME, NAME, subjects),
    binding('Role', NAME, NAME, subjects, NAMESPACE),
    deployment(),
  ];
}

function rule(group: string, resources: string[], verbs: string[]): object {
  return { apiGroups: [group], resources, verbs };
}

function clusterRules(): object[] {
  const storage = ['storageclasses', 'csinodes', 'csidrivers', 'csistoragecapacities', 'volumeattachments'];
  const watched = ['namespaces', 'pods', 'services', 'replicationcontrollers', 'persistentvolumeclaims'];
  return [
    rule('', ['events', 'endpoints'], ['create', 'patch']),
    rule('', ['pods/eviction'], ['create']),
    rule('', ['pods/status'], ['update']),
    { ...rule('', ['endpoints'], ['get', 'update']), resourceNames: [NAME] },
    rule('', ['nodes'], ['watch', 'list', 'get', 'update']),
    rule('', [...watched, 'persistentvolumes'], READ),
    rule('policy', ['poddisruptionbudgets'], ['watch', 'list']),
    rule('apps', ['statefulsets', 'replicasets', 'daemonsets'], READ),
    rule('storage.k8s.io', storage, READ),
    rule('batch', ['jobs'], ['get', 'list', 'watch', 'patch']),
    rule('coordination.k8s.io', ['leases'], ['create']),
    { ...rule('coordination.k8s.io', ['leases'], ['get', 'update']), resourceNames: [NAME] },
  ];
}

function deployment(): KubeObject {
  const resources = { cpu: '100m', memory: '600Mi' };
  const container = {
    name: NAME,
    image: `registry.k8s.io/autoscaling/cluster-autoscaler:${MODELLED_RELEASE}.0`,
    command: ['./cluster-autoscaler', '--v=4', '--stderrthreshold=info', '--cloud-provider=cloud'],
    env: [{ name: 'CLOUD_TOKEN', valueFrom: { secretKeyRef: { name: 'cloud', key: 'token' } } }],
    resources: { limits: resources, requests: resources },
  };
  const labels = { app: NAME };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: NAME, namespace: NAMESPACE, labels },
    spec: {
      replicas: 1,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          priorityClassName: 'system-cluster-critical',
          serviceAccountName: NAME,
          // On a control plane, which the autoscaler never removes.
          tolerations: [{ effect: 'NoSchedule', key: 'node-role.kubernetes.io/control-plane' }],
          nodeSelector: { 'node-role.kubernetes.io/control-plane': '' },
          containers: [container],
        },
      },
    },
  };
}
