/**
 * The manifest of the cloud controller manager for the cloud, after the example in the documentation of Kubernetes.
 * @source kubernetes/website:content/en/examples/admin/cloud/ccm-example.yaml, cloud-provider-aws:manifests/base
 */

import type { KubeObject } from '../../k8s/api/types.ts';
import { binding } from '../../k8s/manifests/objects.ts';
import { MODELLED_RELEASE } from '../../lib/versions/releases.ts';

const NAME = 'cloud-controller-manager';
const NAMESPACE = 'kube-system';
const LABELS = { 'k8s-app': NAME };

export function cloudControllerObjects(podCidr = '10.244.0.0/16'): KubeObject[] {
  const subjects = [{ kind: 'ServiceAccount', name: NAME, namespace: NAMESPACE }];
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: NAME, namespace: NAMESPACE } },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRole',
      metadata: { name: `system:${NAME}` },
      rules: rules(),
    },
    binding('ClusterRole', `system:${NAME}`, `system:${NAME}`, subjects),
    daemonSet(podCidr),
  ];
}

function rules(): object[] {
  const rule = (resources: string[], verbs: string[], apiGroups = ['']) => ({ apiGroups, resources, verbs });
  return [
    rule(['events'], ['create', 'patch', 'update']),
    rule(['nodes'], ['*']),
    rule(['nodes/status'], ['patch']),
    rule(['services'], ['list', 'patch', 'update', 'watch']),
    rule(['services/status'], ['list', 'patch', 'update', 'watch']),
    rule(['serviceaccounts'], ['create', 'get', 'list', 'watch']),
    rule(['leases'], ['create', 'get', 'list', 'watch', 'update'], ['coordination.k8s.io']),
  ];
}

function daemonSet(podCidr: string): KubeObject {
  const container = {
    name: NAME,
    image: `registry.k8s.io/${NAME}:${MODELLED_RELEASE}.0`,
    command: [`/usr/local/bin/${NAME}`],
    args: [
      '--cloud-provider=cloud',
      '--leader-elect=true',
      '--allocate-node-cidrs=true',
      '--configure-cloud-routes=true',
      `--cluster-cidr=${podCidr}`,
    ],
    env: [{ name: 'CLOUD_TOKEN', valueFrom: { secretKeyRef: { name: 'cloud', key: 'token' } } }],
    resources: { requests: { cpu: '100m', memory: '50Mi' } },
  };
  return {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { name: NAME, namespace: NAMESPACE, labels: LABELS },
    spec: {
      selector: { matchLabels: LABELS },
      template: {
        metadata: { labels: LABELS },
        spec: {
          // The pod network may need the cloud's routes first.
          hostNetwork: true,
          dnsPolicy: 'Default',
          serviceAccountName: NAME,
          priorityClassName: 'system-cluster-critical',
          nodeSelector: { 'node-role.kubernetes.io/control-plane': '' },
          tolerations: [
            { key: 'node.cloudprovider.kubernetes.io/uninitialized', value: 'true', effect: 'NoSchedule' },
            { key: 'node-role.kubernetes.io/control-plane', operator: 'Exists', effect: 'NoSchedule' },
            { key: 'node.kubernetes.io/not-ready', operator: 'Exists', effect: 'NoSchedule' },
          ],
          containers: [container],
        },
      },
    },
  };
}
