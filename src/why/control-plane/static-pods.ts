/** Explains why a kubelet does not start a static pod. */

import { objectNamed } from '../../cluster/observe/objects.ts';
import type { Pod } from '../../k8s/api/types.ts';
import type { KubeletMemory } from '../../k8s/kubelet/memory.ts';
import { type Case, type Finding, finding, nodeOfMachine, processOf, shorten } from '../finding.ts';
import { errorIn, lastLine } from '../log-lines.ts';
import { inputOnFile, isOfKubeletConfig } from '../past-inputs.ts';

export const MANIFESTS = '/etc/kubernetes/manifests';

export function kubeletOf(the: Case, host: string): KubeletMemory | undefined {
  return processOf(the, host, 'kubelet')?.memory as KubeletMemory | undefined;
}

/** There are manifests in the usual directory, but the kubelet reads none. */
export function whyOtherDirectory(the: Case, host: string): Finding | undefined {
  const kubelet = kubeletOf(the, host);
  const path = kubelet?.config?.staticPodPath;
  if (path === undefined || `${path}/`.startsWith(`${MANIFESTS}/`) || kubelet?.manifests.size !== 0) return undefined;
  const files = [...(the.state.hosts.get(host)?.files.keys() ?? [])];
  if (!files.some((file) => file.startsWith(`${MANIFESTS}/`) && /\.(ya?ml|json)$/.test(file))) return undefined;
  return finding((words) => words.otherDirectory(host, path, MANIFESTS), inputOnFile(the, host, isOfKubeletConfig));
}

/** A manifest that the kubelet ignores leaves no trace in the API. */
export function whyIgnoredManifest(the: Case, host: string): Finding | undefined {
  const [path] = [...(kubeletOf(the, host)?.manifests ?? [])].find(([, { uid }]) => uid === '') ?? [];
  if (path === undefined) return whyTwoManifests(the, host) ?? whyOtherDirectory(the, host);
  const line = lastLine(the, host, 'kubelet', (text) => text.includes(path));
  return finding(
    (words) => words.manifestWrong(`${host}:${path}`, errorIn(line)),
    inputOnFile(the, host, (changed) => changed === path),
  );
}

/**
 * Of two files that define the same pod, the kubelet runs only the later one.
 * @param program  only if its usual manifest is the one that is ignored
 */
export function whyTwoManifests(the: Case, host: string, program?: string): Finding | undefined {
  for (const [path, { hiddenBy }] of kubeletOf(the, host)?.manifests ?? []) {
    if (hiddenBy === undefined || (program !== undefined && path !== `${MANIFESTS}/${program}.yaml`)) continue;
    const isOriginal = /\/(etcd|kube-(apiserver|scheduler|controller-manager))\.yaml$/.test(hiddenBy);
    return finding(
      (words) => words.twoManifests(host, path, hiddenBy),
      inputOnFile(the, host, (changed) => changed === (isOriginal ? path : hiddenBy)),
    );
  }
  return undefined;
}

/** The kubelet reports a failed pull at least this often. */
const LONGEST_BACK_OFF_US = 300_000_000;

/** A container that never ran has no log. The kubelet knows why: in the mirror pod, or in its own log if there is no API server. */
export function whyNeverRan(the: Case, host: string, program: string, input?: Finding): Finding | undefined {
  const name = `kube-system/${program}-${nodeOfMachine(the, host)}`;
  const [status] = (objectNamed(the.state, `pod/${name}`) as Pod | undefined)?.status?.containerStatuses ?? [];
  const ended = status?.state?.terminated ?? status?.lastState?.terminated;
  const isFailure = (text: string) =>
    text.includes('Error syncing pod') && text.includes(`"${name}"`) && !text.includes('CrashLoopBackOff');
  const since = Math.max(input?.atUs ?? 0, the.state.now - LONGEST_BACK_OFF_US);
  const line = lastLine(the, host, 'kubelet', isFailure, since);
  const message = ended?.reason === 'StartError' ? (ended.message ?? '') : (/err="(.*)" pod=/.exec(line)?.[1] ?? '');
  if (message === '') return undefined;
  return finding((words) => words.partSays(`${host}/kubelet`, shorten(message.replaceAll('\\', ''))), input);
}
