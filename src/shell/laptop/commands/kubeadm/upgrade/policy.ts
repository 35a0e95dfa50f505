/**
 * Which versions a cluster can be upgraded to: one minor release at a time, and kubeadm first.
 * @source cmd/kubeadm/app/phases/upgrade/policy.go, app/cmd/phases/upgrade/apply/preflight.go
 */

import { KubectlError } from '../../../../../sim/k8s/kubectl/errors.ts';
import { objects, text } from '../../../../../sim/lib/fields.ts';
import { isOlder } from '../../../../../sim/lib/versions/kubernetes-version.ts';
import { minorOf } from '../../../../../sim/lib/versions/releases.ts';
import type { CommandIo } from '../../../context/command.ts';
import type { ClusterClient } from '../cluster-client.ts';
import { versionOf } from '../installed.ts';

/** The kubelet may be this many minor versions older than the API server. */
const KUBELET_SKEW = 3;

/** @param wanted  `vX.Y.Z` @throws KubectlError that lists what forbids the upgrade */
export async function checkVersions(
  io: CommandIo,
  client: ClusterClient,
  wanted: string,
  isForced: boolean,
): Promise<void> {
  io.stdout(`[upgrade/preflight] You have chosen to upgrade the cluster version to "${wanted}"\n`);
  const cluster = text(await client.request({ method: 'GET', path: '/version' }), 'gitVersion');
  const own = versionOf(io, 'kubeadm');
  io.stdout(`[upgrade/versions] Cluster version: ${cluster}\n[upgrade/versions] kubeadm version: ${own}\n`);
  const nodes = await client.request({ method: 'GET', path: '/api/v1/nodes' });
  const kubelets = objects(nodes, 'items').map((node) => text(node, 'status', 'nodeInfo', 'kubeletVersion'));
  const { fatal, skippable } = skewProblems({ wanted, cluster, own, kubelets });
  const list = (problems: readonly string[]) => problems.map((problem) => `\t- ${problem}\n`).join('');
  if (fatal.length > 0)
    throw new KubectlError(
      `the version argument is invalid due to these fatal errors:\n\n${list(fatal)}\nPlease fix the misalignments highlighted above and try upgrading again`,
    );
  if (skippable.length === 0) return;
  if (!isForced)
    throw new KubectlError(
      `the version argument is invalid due to these errors:\n\n${list(skippable)}\nCan be bypassed if you pass the --force flag`,
    );
  io.stdout(
    `[upgrade/preflight] Found ${skippable.length} potential version compatibility errors but skipping since the --force flag is set: \n\n${list(skippable)}`,
  );
}

interface Versions {
  readonly wanted: string;
  readonly cluster: string;
  readonly own: string;
  readonly kubelets: readonly string[];
}

function skewProblems({ wanted, cluster, own, kubelets }: Versions): { fatal: string[]; skippable: string[] } {
  const fatal: string[] = [];
  const skippable: string[] = [];
  const [newMinor, ownMinor, oldMinor] = [minorOf(wanted), minorOf(own), minorOf(cluster)];
  if (newMinor > oldMinor + 1)
    fatal.push(
      `Specified version to upgrade to "${wanted}" is too high; kubeadm can upgrade only 1 minor version at a time`,
    );
  if (newMinor < oldMinor - 1)
    fatal.push(
      `Specified version to downgrade to "${wanted}" is too low; kubeadm can downgrade only 1 minor version at a time`,
    );
  if (newMinor > ownMinor)
    fatal.push(
      `Specified version to upgrade to "${wanted}" is at least one minor release higher than the kubeadm minor release (${newMinor} > ${ownMinor}). Such an upgrade is not supported`,
    );
  else if (newMinor === ownMinor && isOlder(own, wanted))
    skippable.push(
      `Specified version to upgrade to "${wanted}" is higher than the kubeadm version "${own}". Upgrade kubeadm first using the tool you used to install kubeadm`,
    );
  if (ownMinor > newMinor)
    skippable.push(`Kubeadm version ${own} can only be used to upgrade to Kubernetes version 1.${ownMinor}`);
  const tooOld = [...new Set(kubelets)].filter((version) => newMinor > minorOf(version) + KUBELET_SKEW);
  if (tooOld.length > 0)
    skippable.push(
      `There are kubelets in this cluster that are too old that have these versions [${tooOld.join(' ')}]`,
    );
  return { fatal, skippable };
}
