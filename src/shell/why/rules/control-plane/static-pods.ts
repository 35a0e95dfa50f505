/** Explains why a kubelet does not start a static pod. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { Memories } from '../../../../sim/cluster/observe/processes.ts';
import { componentRef, machineRef } from '../../../../sim/diagnosis/refs.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { isKubeletConfigFile, lastChangeToFile } from '../../changes/past-inputs.ts';
import { deepest } from '../../core/deepest.ts';
import { type Finding, finding, type Investigation, nodeOfMachine, processOf } from '../../core/finding.ts';
import { errorIn, lastLine } from '../../readers/log-lines.ts';

export const MANIFESTS = '/etc/kubernetes/manifests';

export function kubeletOf(context: Investigation, host: string): Memories['kubelet'] | undefined {
  return processOf(context, host, 'kubelet')?.memory;
}

/** There are manifests in the usual directory, but the kubelet reads none. */
export function whyOtherDirectory(context: Investigation, host: string): Finding | undefined {
  const kubelet = kubeletOf(context, host);
  const path = kubelet?.config?.staticPodPath;
  if (path === undefined || `${path}/`.startsWith(`${MANIFESTS}/`) || kubelet?.manifests.size !== 0) return undefined;
  const files = [...(context.state.hosts.get(host)?.files.keys() ?? [])];
  if (!files.some((file) => file.startsWith(`${MANIFESTS}/`) && /\.(ya?ml|json)$/.test(file))) return undefined;
  return finding(
    { kind: 'otherDirectory', subject: machineRef(host), path, usual: MANIFESTS },
    lastChangeToFile(context, host, isKubeletConfigFile),
  );
}

/** A manifest that the kubelet ignores leaves no trace in the API. */
export function whyIgnoredManifest(context: Investigation, host: string): Finding | undefined {
  const [path] = [...(kubeletOf(context, host)?.manifests ?? [])].find(([, { uid }]) => uid === '') ?? [];
  if (path === undefined) return deepest(whyTwoManifests(context, host), whyOtherDirectory(context, host));
  const line = lastLine(context, host, 'kubelet', (text) => text.includes(path));
  return finding(
    { kind: 'manifestWrong', subject: machineRef(host), path, error: errorIn(line) },
    lastChangeToFile(context, host, (changed) => changed === path),
  );
}

/**
 * Of two files that define the same pod, the kubelet runs only the later one.
 * @param program  only if its usual manifest is the one that is ignored
 */
export function whyTwoManifests(context: Investigation, host: string, program?: string): Finding | undefined {
  for (const [hidden, manifest] of kubeletOf(context, host)?.manifests ?? []) {
    if (manifest.hiddenBy === undefined) continue;
    // A file that was just edited wins only until the next scan.
    const [path = '', hiddenBy = ''] = [hidden, manifest.hiddenBy].sort();
    if (program !== undefined && path !== `${MANIFESTS}/${program}.yaml`) continue;
    const isOriginal = /\/(etcd|kube-(apiserver|scheduler|controller-manager))\.yaml$/.test(hiddenBy);
    return finding(
      { kind: 'twoManifests', subject: machineRef(host), ignored: path, used: hiddenBy },
      lastChangeToFile(context, host, (changed) => changed === (isOriginal ? path : hiddenBy)),
    );
  }
  return undefined;
}

/** A static pod sees only the directories that its manifest mounts. @param line  the component's last error */
export function whyNotMounted(
  context: Investigation,
  host: string,
  program: string,
  line: string,
): Finding | undefined {
  const [, path] = /(?:open|stat) (\/[^\s:]+): no such file/.exec(line) ?? [];
  const manifest = `${MANIFESTS}/${program}.yaml`;
  const files = context.state.hosts.get(host)?.files;
  if (path === undefined || files?.has(path) !== true || !files.has(manifest)) return undefined;
  return finding(
    { kind: 'notMounted', subject: componentRef(program, host), path, host, program },
    lastChangeToFile(context, host, (changed) => changed === manifest),
  );
}

/** The kubelet reports a failed pull at least this often. */
const MAX_BACK_OFF_US = 300_000_000;

/** A container that never ran has no log. The kubelet knows why: in the mirror pod, or in its own log if there is no API server. */
export function whyNeverRan(
  context: Investigation,
  host: string,
  program: string,
  input?: Finding,
): Finding | undefined {
  const name = `kube-system/${program}-${nodeOfMachine(context, host)}`;
  const [status] = (objectNamed(context.state, `pod/${name}`) as Pod | undefined)?.status?.containerStatuses ?? [];
  const ended = status?.state?.terminated ?? status?.lastState?.terminated;
  const isFailure = (text: string) =>
    text.includes('Error syncing pod') && text.includes(`"${name}"`) && !text.includes('CrashLoopBackOff');
  const since = Math.max(input?.atUs ?? 0, context.state.now - MAX_BACK_OFF_US);
  const line = lastLine(context, host, 'kubelet', isFailure, since);
  const message = ended?.reason === 'StartError' ? (ended.message ?? '') : (/err="(.*)" pod=/.exec(line)?.[1] ?? '');
  if (message === '') return undefined;
  return finding(
    { kind: 'componentSays', subject: componentRef('kubelet', host), error: message.replaceAll('\\', '') },
    input,
  );
}
