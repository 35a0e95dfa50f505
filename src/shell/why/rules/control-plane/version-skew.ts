/** Finds kubelets that are newer than the API server, which an upgrade in the wrong order leaves behind. */

import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import type { Node } from '../../../../sim/k8s/api/types.ts';
import { PACKAGE_LIST } from '../../../../sim/lib/linux/packages.ts';
import { minorOf } from '../../../../sim/lib/versions/releases.ts';
import { lastChangeToFile } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation, machinesOf } from '../../core/finding.ts';

const MANIFEST = '/etc/kubernetes/manifests/kube-apiserver.yaml';

/** @source https://kubernetes.io/releases/version-skew-policy */
export function whySkew(context: Investigation): readonly Finding[] {
  const servers = machinesOf(context).flatMap(({ name }) => {
    const manifest = context.state.hosts.get(name)?.files.get(MANIFEST)?.content ?? '';
    return /kube-apiserver:(v[\d.]+)/.exec(manifest)?.[1] ?? [];
  });
  const [oldest] = servers.sort((one, other) => minorOf(one) - minorOf(other));
  if (oldest === undefined) return [];
  return (objectsOf(context.state, 'nodes') as Node[]).flatMap(({ metadata: { name }, status }) => {
    const kubelet = status?.nodeInfo?.kubeletVersion ?? '';
    return minorOf(kubelet) > minorOf(oldest)
      ? [
          finding(
            { kind: 'kubeletTooNew', subject: machineRef(name), kubelet, server: oldest },
            lastChangeToFile(context, name, (path) => path === PACKAGE_LIST),
          ),
        ]
      : [];
  });
}
