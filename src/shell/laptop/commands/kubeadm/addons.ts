/**
 * Installs or upgrades CoreDNS and kube-proxy, and keeps what an administrator has changed in their configuration.
 * @source cmd/kubeadm/app/phases/addons/{dns/dns.go,proxy/proxy.go}
 */

import { corednsObjects } from '../../../../sim/addons/coredns/manifest.ts';
import type { ClusterConfiguration } from '../../../../sim/cluster/bootstrap/configuration.ts';
import { dnsOf } from '../../../../sim/cluster/bootstrap/configuration.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { StatusError } from '../../../../sim/k8s/kubectl/errors.ts';
import { toYaml } from '../../../../sim/k8s/kubectl/output/yaml.ts';
import { integer, objects, text } from '../../../../sim/lib/fields.ts';
import type { JsonObject } from '../../../../sim/lib/is-record.ts';
import { yamlOf } from '../../../../sim/lib/yaml/sorted-yaml.ts';
import type { CommandIo } from '../../context/command.ts';
import { readerOn } from './api-versions.ts';
import { type ClusterClient, createOrUpdate } from './cluster-client.ts';
import { parseDocument } from './options.ts';
import type { Patcher } from './patches.ts';

const REPLICAS = 2;

/** The objects of CoreDNS. @param client  reads the replicas and the Corefile in use; without it, both have their defaults */
export async function corednsFor(
  cluster: ClusterConfiguration,
  patch: Patcher,
  client?: ClusterClient,
): Promise<KubeObject[]> {
  const deployments = await client?.request({
    method: 'GET',
    path: '/apis/apps/v1/namespaces/kube-system/deployments',
    query: { labelSelector: 'k8s-app=kube-dns' },
  });
  const [deployed] = objects(deployments, 'items');
  const corefile = client === undefined ? undefined : await configured(client, 'coredns', 'Corefile');
  const replicas = deployed === undefined ? REPLICAS : integer(deployed, 'spec', 'replicas');
  return patched(corednsObjects(dnsOf(cluster), replicas, corefile), 'coredns', patch);
}

/** A patch's target is the add-on's name and the kind of its workload, such as `kubeproxydaemonset`. */
export function patched(
  manifests: readonly KubeObject[],
  addon: 'coredns' | 'kubeproxy',
  patch: Patcher,
): KubeObject[] {
  return manifests.map((object) =>
    object.kind === 'Deployment' || object.kind === 'DaemonSet'
      ? { ...object, ...parseDocument(patch(addon + object.kind.toLowerCase(), yamlOf(object))) }
      : object,
  );
}

const IPVS_WARNING =
  'The "KubeProxyConfiguration" field "mode" is set to "ipvs" which has been deprecated since version v1.35. For newer Linux kernel versions, we recommend using the "nftables" mode, which has been GA since v1.33. For older Linux kernel versions, you can use the "iptables" mode which is still the default one.';

/** kubeadm names the default mode, because kube-proxy warns without one. @source cmd/kubeadm/app/componentconfigs/kubeproxy.go */
export function withProxyMode(io: CommandIo, configuration: string): string {
  const fields = parseDocument(configuration);
  const mode = text(fields, 'mode');
  if (mode === 'ipvs') readerOn(io).warn('kubeproxy.go:144', IPVS_WARNING);
  return mode === '' ? yamlOf({ ...fields, mode: 'iptables' }) : configuration;
}

/** An entry of a ConfigMap in kube-system; undefined if there is none. */
export async function configured(client: ClusterClient, name: string, key: string): Promise<string | undefined> {
  const path = `/api/v1/namespaces/kube-system/configmaps/${name}`;
  const found = await client.request({ method: 'GET', path }).catch((error: unknown): JsonObject => {
    if (error instanceof StatusError && error.isNotFound) return {};
    throw error;
  });
  return text(found, 'data', key) || undefined;
}

/** @param client  undefined: only print the manifests */
export async function install(
  io: CommandIo,
  client: ClusterClient | undefined,
  name: string,
  manifests: readonly KubeObject[],
): Promise<void> {
  if (client === undefined) {
    for (const manifest of manifests) io.stdout(`---\n${toYaml(manifest)}`);
    return;
  }
  await createOrUpdate(io, client, manifests);
  io.stdout(`[addons] Applied essential addon: ${name}\n`);
}
