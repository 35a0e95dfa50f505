/**
 * `kubeadm upgrade plan`: which versions the cluster can be upgraded to, and what has to be upgraded by hand.
 * @source cmd/kubeadm/app/cmd/upgrade/plan.go, app/phases/upgrade/compute.go
 */

import type { Flags } from '../../../../../sim/k8s/kubectl/flags.ts';
import { nameOf, objects, text } from '../../../../../sim/lib/fields.ts';
import type { JsonObject } from '../../../../../sim/lib/is-record.ts';
import { alignTabs } from '../../../../../sim/lib/tabwriter.ts';
import { isOlder } from '../../../../../sim/lib/versions/kubernetes-version.ts';
import { minorOf, releaseOf, versionsOf } from '../../../../../sim/lib/versions/releases.ts';
import type { CommandIo } from '../../../context/command.ts';
import { type ClusterClient, clientOf, readConfigMap } from '../cluster-client.ts';
import { structuredOutput } from '../flags.ts';
import { versionOf } from '../installed.ts';
import { clusterFrom, parseDocument, stableVersion } from '../options.ts';
import { report } from '../preflight.ts';
import { wrapError } from '../workflow.ts';
import { clusterHealth } from './health.ts';

const LINE = '_____________________________________________________________________\n\n';
const HEADING = 'COMPONENT\tNODE\tCURRENT\tTARGET\n';

/** @param given  the version to plan for; by default the newest that kubeadm knows */
export async function planUpgrade(terminal: CommandIo, flags: Flags, given: string | undefined): Promise<void> {
  const structured = structuredOutput(flags);
  // A program that reads the plan gets no messages about the progress.
  const io = structured === undefined ? terminal : { ...terminal, stdout: () => {} };
  const path = flags.text('kubeconfig') || '/etc/kubernetes/admin.conf';
  const client = await clientOf(io, path).catch(wrapError(`couldn't create a Kubernetes client from file "${path}"`));
  io.stdout(`[preflight] Running pre-flight checks.
[upgrade/config] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...
[upgrade/config] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.
`);
  const data = await readConfigMap(io, client, 'kubeadm-config').catch(
    wrapError('[upgrade/init config] FATAL: failed to get config map'),
  );
  const configuration = clusterFrom(parseDocument(text(data, 'ClusterConfiguration')), io);
  io.stdout('[upgrade] Running cluster health checks\n');
  const ignored = flags.list('ignore-preflight-errors').map((name) => name.toLowerCase());
  report(io, await clusterHealth(io, client, configuration), ignored);
  io.stdout('[upgrade] Fetching available versions to upgrade to\n');
  const cluster = text(await client.request({ method: 'GET', path: '/version' }), 'gitVersion');
  const own = versionOf(io, 'kubeadm');
  const stable = given === undefined ? stableVersion(io) : `v${given.replace(/^v/, '')}`;
  const patch = given === undefined ? (versionsOf(minorOf(cluster))[0] ?? cluster) : stable;
  const series = `version in the v1.${minorOf(cluster)} series`;
  io.stdout(`[upgrade/versions] Cluster version: ${cluster.slice(1)}
[upgrade/versions] kubeadm version: ${own}
[upgrade/versions] Target version: ${stable}
[upgrade/versions] Latest ${series}: ${patch}

`);
  const targets = [
    ...(isOlder(cluster, patch) ? [{ about: series, version: patch, kubeadm: isOlder(own, patch) ? patch : own }] : []),
    ...(isOlder(patch, stable) ? [{ about: 'stable version', version: stable, kubeadm: stable }] : []),
  ];
  if (targets.length === 0 && structured === undefined) return;
  const parts = await componentsOf(client);
  for (const target of targets) io.stdout(planText(parts, cluster, own, target));
  io.stdout(configurations());
  if (structured === undefined) return;
  const availableUpgrades = targets.map((target) => {
    const { manual, automatic } = upgradesOf(parts, cluster, own, target);
    const kubeadm = { name: 'kubeadm', currentVersion: own, newVersion: target.kubeadm };
    return { description: target.about, components: [...manual, ...automatic, kubeadm] };
  });
  const configVersions = Object.entries(CONFIG_VERSIONS).map(([group, version]) => ({
    group,
    currentVersion: version,
    preferredVersion: version,
    manualUpgradeRequired: false,
  }));
  terminal.stdout(structured('UpgradePlan', { availableUpgrades, configVersions }));
}

interface Component {
  readonly name: string;
  readonly node: string;
  readonly version: string;
}

interface Target {
  readonly about: string;
  readonly version: string;
  /** The kubeadm that the upgrade needs. */
  readonly kubeadm: string;
}

/** Versions of all components that run on nodes, from the API. */
async function componentsOf(client: ClusterClient): Promise<Component[]> {
  const nodes = await client.request({ method: 'GET', path: '/api/v1/nodes' });
  const pods = await client.request({ method: 'GET', path: '/api/v1/namespaces/kube-system/pods' });
  const tagOf = (pod: JsonObject) => text(objects(pod, 'spec', 'containers')[0], 'image').replace(/^.*:/, '');
  return [
    ...objects(nodes, 'items').map((node) => ({
      name: 'kubelet',
      node: nameOf(node),
      version: text(node, 'status', 'nodeInfo', 'kubeletVersion'),
    })),
    ...objects(pods, 'items').flatMap((pod) => {
      const component = text(pod, 'metadata', 'labels', 'component') || text(pod, 'metadata', 'labels', 'k8s-app');
      return component === '' ? [] : [{ name: component, node: text(pod, 'spec', 'nodeName'), version: tagOf(pod) }];
    }),
  ];
}

interface Upgrade {
  readonly name: string;
  readonly currentVersion: string;
  readonly newVersion: string;
  readonly nodeName?: string;
}

function upgradesOf(
  parts: readonly Component[],
  cluster: string,
  own: string,
  target: Target,
): Record<'manual' | 'automatic', Upgrade[]> {
  const release = releaseOf(own);
  const rows = (name: string, to: string) =>
    parts
      .filter((part) => part.name === name)
      .sort((a, b) => (a.version + a.node < b.version + b.node ? -1 : 1))
      .map(({ node, version }) => ({ name, currentVersion: version, newVersion: to, nodeName: node }));
  const kubelets = parts.filter(({ name, version }) => name === 'kubelet' && version !== target.version);
  const manual = kubelets.length === 0 ? [] : rows('kubelet', target.version);
  const dns = parts.find(({ name }) => name === 'kube-dns')?.version;
  const automatic = [
    ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].flatMap((name) => rows(name, target.version)),
    { name: 'kube-proxy', currentVersion: cluster.slice(1), newVersion: target.version },
    ...(dns === undefined ? [] : [{ name: 'CoreDNS', currentVersion: dns, newVersion: release.coredns }]),
    ...rows('etcd', release.etcd),
  ];
  return { manual, automatic };
}

function planText(parts: readonly Component[], cluster: string, own: string, target: Target): string {
  const { manual, automatic } = upgradesOf(parts, cluster, own, target);
  const line = ({ name, nodeName = '', currentVersion, newVersion }: Upgrade) =>
    `${name}\t${nodeName}\t${currentVersion}\t${newVersion}\n`;
  const table = (upgrades: readonly Upgrade[]) =>
    alignTabs(HEADING + upgrades.map(line).join(''), { minWidth: 10, padding: 3 });
  const note =
    own === target.kubeadm
      ? ''
      : `Note: Before you can perform this upgrade, you have to update kubeadm to ${target.kubeadm}.\n\n`;
  return `Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':
${table(manual)}
Upgrade to the latest ${target.about}:

${table(automatic)}
You can now apply the upgrade by executing the following command:

\tkubeadm upgrade apply ${target.version}

${note}${LINE}`;
}

const CONFIG_VERSIONS = { 'kubeproxy.config.k8s.io': 'v1alpha1', 'kubelet.config.k8s.io': 'v1beta1' };

function configurations(): string {
  const rows = Object.entries(CONFIG_VERSIONS).map(([group, version]) => `${group}\t${version}\t${version}\tno\n`);
  const heading = 'API GROUP\tCURRENT VERSION\tPREFERRED VERSION\tMANUAL UPGRADE REQUIRED\n';
  return `
The table below shows the current state of component configs as understood by this version of kubeadm.
Configs that have a "yes" mark in the "MANUAL UPGRADE REQUIRED" column require manual config upgrade or
resetting to kubeadm defaults before a successful upgrade can be performed. The version to manually
upgrade to is denoted in the "PREFERRED VERSION" column.

${alignTabs(heading + rows.join(''), { minWidth: 10, padding: 3 })}${LINE}`;
}
