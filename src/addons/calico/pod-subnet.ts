/** Calico takes its first IP pool from the pod subnet in kubeadm's ConfigMap. */

import { load } from 'js-yaml';
import type { HttpRequest } from '../../k8s/api/http.ts';
import type { ConfigMap } from '../../k8s/api/types.ts';
import type { ApiReply } from '../../k8s/client/api-client.ts';
import { ofFamily } from '../../lib/address.ts';

export const GET_KUBEADM_CONFIG: HttpRequest = {
  method: 'GET',
  path: '/api/v1/namespaces/kube-system/configmaps/kubeadm-config',
};

/** The IPv4 pod subnet in the reply to that request. */
export function podSubnetIn(reply: ApiReply): string | undefined {
  const text = reply.ok ? (reply.body as ConfigMap).data?.['ClusterConfiguration'] : undefined;
  const { networking } = load(text ?? '{}') as { networking?: { podSubnet?: string } };
  return ofFamily(networking?.podSubnet ?? '', 4);
}
