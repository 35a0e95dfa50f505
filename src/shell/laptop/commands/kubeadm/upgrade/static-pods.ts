/**
 * Replaces the manifests of the control plane one by one, with renewed certificates, and waits until the kubelet runs each new pod.
 * @source cmd/kubeadm/app/phases/upgrade/staticpods.go
 */
import { etcdDataDir } from '../../../../../sim/cluster/bootstrap/configuration.ts';
import { MANIFESTS, staticPodManifests } from '../../../../../sim/cluster/bootstrap/static-pods.ts';
import { KubectlError } from '../../../../../sim/k8s/kubectl/errors.ts';
import { objects, record, text } from '../../../../../sim/lib/fields.ts';
import { formatDate } from '../../../../../sim/lib/time/strftime.ts';
import type { CommandIo } from '../../../context/command.ts';
import { machineOf, processesOf } from '../../../context/machine-state.ts';
import { quote } from '../../../text/bash-text.ts';
import { renewCertificate } from '../certs.ts';
import type { ClusterClient } from '../cluster-client.ts';
import { writeFile } from '../node-files.ts';
import { until } from '../until.ts';
import type { UpgradeRun } from './upgrade.ts';

const PODS = '/api/v1/namespaces/kube-system/pods';
const TIMEOUT_MS = 300_000;
const RETRY_MS = 500;

/** Component → certificates that it uses. */
const CERTIFICATES: Readonly<Record<string, readonly string[]>> = {
  etcd: ['etcd-server', 'etcd-peer', 'etcd-healthcheck-client'],
  'kube-apiserver': ['apiserver', 'apiserver-kubelet-client', 'front-proxy-client', 'apiserver-etcd-client'],
  'kube-controller-manager': ['controller-manager.conf'],
  'kube-scheduler': ['scheduler.conf'],
};

export async function upgradeStaticPods(run: UpgradeRun): Promise<void> {
  const { io, cluster, node, flags, patch } = run;
  const stamp = formatDate(io.gateway.now(io.host), '%Y-%m-%d-%H-%M-%S');
  const [fresh, backup] = [
    `/etc/kubernetes/tmp/kubeadm-upgraded-manifests${io.gateway.world.now}`,
    `/etc/kubernetes/tmp/kubeadm-backup-manifests-${stamp}`,
  ];
  io.stdout(`[upgrade/staticpods] Writing new Static Pod manifests to "${fresh}"\n`);
  const manifests = staticPodManifests(cluster, node);
  const components = Object.keys(CERTIFICATES).filter((name) => name !== 'etcd' || flags.is('etcd-upgrade'));
  const patched = new Map(components.map((name) => [name, patch(name, manifests[`${MANIFESTS}/${name}.yaml`] ?? '')]));
  const wanted = (name: string) => patched.get(name) ?? '';
  const isEqual = (name: string) => machineOf(io).files.get(`${MANIFESTS}/${name}.yaml`)?.content === wanted(name);
  for (const name of components) {
    // etcd gets new certificates when the API server does.
    const isDue = !isEqual(name) || (name === 'etcd' && !isEqual('kube-apiserver'));
    io.stdout(`[upgrade/staticpods] Preparing for "${name}" upgrade\n`);
    if (name === 'etcd') await backUpEtcd(run, `/etc/kubernetes/tmp/kubeadm-backup-etcd-${stamp}`);
    if (isDue) await replace(run, name, wanted(name), backup);
    else io.stdout(`[upgrade/staticpods] Current and new manifests of ${name} are equal, skipping upgrade\n`);
    if (name === 'etcd') io.stdout('[upgrade/etcd] Waiting for etcd to become available\n');
  }
  if (flags.is('certificate-renewal'))
    for (const name of ['admin.conf', 'super-admin.conf']) renewCertificate(io, name, cluster.validityMs);
}

async function backUpEtcd({ io, cluster }: UpgradeRun, backup: string): Promise<void> {
  await io.run(`mkdir -p ${backup} && cp -r ${quote(etcdDataDir(cluster))} ${backup}`);
}

async function replace(
  { io, client, cluster, node, flags }: UpgradeRun,
  name: string,
  manifest: string,
  backup: string,
) {
  const path = `${MANIFESTS}/${name}.yaml`;
  const pod = `${PODS}/${name}-${node.name}`;
  const isNode = io.gateway.world.spec.copy?.machines.find((each) => each.name === io.host)?.isHidden !== true;
  const instance = () => (isNode ? hashOf(client, pod) : processOf(io, client, name));
  const before = await instance();
  if (flags.is('certificate-renewal')) {
    for (const certificate of CERTIFICATES[name] ?? []) {
      io.stdout(`[upgrade/staticpods] Renewing ${certificate} certificate\n`);
      if (renewCertificate(io, certificate, cluster.validityMs) === 'external')
        io.stdout(`[upgrade/staticpods] External CA detected, ${certificate} certificate can't be renewed\n`);
    }
  }
  const old = machineOf(io).files.get(path)?.content ?? '';
  const isSame = old === manifest;
  io.stdout(
    isSame
      ? `[upgrade/staticpods] Restarting the ${name} static pod and backing up its manifest to "${backup}/${name}.yaml"\n`
      : `[upgrade/staticpods] Moving new manifest to "${path}" and backing up old manifest to "${backup}/${name}.yaml"\n`,
  );
  writeFile(io, `${backup}/${name}.yaml`, old);
  writeFile(io, path, manifest);
  io.stdout(
    '[upgrade/staticpods] Waiting for the kubelet to restart the component\n[upgrade/staticpods] This can take up to 5m0s\n',
  );
  const isNew = async () => isSame || ![undefined, before].includes(await instance().catch(() => undefined));
  if ((await until(io, TIMEOUT_MS, RETRY_MS, isNew)) === undefined) {
    writeFile(io, path, old);
    throw new KubectlError(
      `couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: static Pod hash for component ${name} on Node ${node.name} did not change after 5m0s: context deadline exceeded`,
    );
  }
  if (isNode) await waitForPods(io, client, name);
  io.stdout(`[upgrade/staticpods] Component "${name}" upgraded successfully!\n`);
}

/** The hash of a static pod's manifest, which the kubelet writes into the pod that the API shows. */
async function hashOf(client: ClusterClient, path: string): Promise<string | undefined> {
  const pod = await client.request({ method: 'GET', path });
  return text(record(pod, 'metadata', 'annotations'), 'kubernetes.io/config.hash');
}

/** The control plane of a copied managed cluster is no node, and has no mirror pods. Its process tells the same, once the API answers. */
async function processOf(io: CommandIo, client: ClusterClient, name: string): Promise<string | undefined> {
  await client.request({ method: 'GET', path: PODS, query: { limit: '1' } });
  return processesOf(io)
    .find((process) => process.name === name)
    ?.life.toString();
}

async function waitForPods(io: CommandIo, client: ClusterClient, name: string): Promise<void> {
  let known = -1;
  await until(io, TIMEOUT_MS, RETRY_MS, async () => {
    const list = await client
      .request({ method: 'GET', path: PODS, query: { labelSelector: `component=${name}` } })
      .catch((error: unknown) => {
        if (!(error instanceof KubectlError)) throw error;
        io.stdout(`[apiclient] Error getting Pods with label selector "component=${name}" [${error.message}]\n`);
        return undefined;
      });
    if (list === undefined) return false;
    const pods = objects(list, 'items');
    if (pods.length !== known)
      io.stdout(`[apiclient] Found ${pods.length} Pods for label selector component=${name}\n`);
    known = pods.length;
    return pods.length > 0 && pods.every((pod) => text(pod, 'status', 'phase') === 'Running');
  });
}
