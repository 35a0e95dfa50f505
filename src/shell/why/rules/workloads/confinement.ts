/** Explains refusals of the kernel and of containerd: dropped capabilities, and profiles that a node lacks. */

import type { Mistake } from '../../../../sim/cluster/observe/unready/cause.ts';
import { refusalMistake } from '../../../../sim/cluster/observe/unready/security.ts';
import { containersOf } from '../../../../sim/cluster/observe/unready/surroundings.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { LOADED, loadedProfiles } from '../../../../sim/linux/container/app-armor.ts';
import { lastChangeToFile } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation, machineOfNode } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { logOf } from '../../readers/logs.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';

/** @returns undefined unless the mistake is in a security context */
export function whyRefused(
  context: Investigation,
  pod: Pod,
  container: string,
  mistake: Mistake | undefined,
): Finding | undefined {
  switch (mistake?.kind) {
    case 'readOnlyRoot':
      return finding({ kind: 'readOnlyRoot', container }, lastChangeToOwner(context, pod));
    case 'capability':
      return finding(
        { kind: 'capabilityDropped', container, capability: mistake.capability },
        lastChangeToOwner(context, pod),
      );
    case 'profile': {
      const { profile, type } = mistake;
      const isFile = (path: string) =>
        type === 'appArmorProfile' ? path === LOADED : path.endsWith(`/seccomp/${profile}`);
      const written = lastChangeToFile(context, machineOfNode(context, pod.spec.nodeName), isFile);
      return finding({ kind: 'profileRefuses', container, profile }, latest(written, lastChangeToOwner(context, pod)));
    }
    default:
      return undefined;
  }
}

/** nginx stays Ready, and accepts connections, even if its workers could not start. */
export function whyNoWorkers(context: Investigation, pod: Pod): Finding | undefined {
  for (const container of containersOf(pod)) {
    const log = logOf(context, pod, container.spec.name);
    const line = log.findLast((each) => /\[emerg\].*set[gu]id\(/.test(each));
    if (line === undefined || !log.some((each) => each.includes('cannot be respawned'))) continue;
    return finding(
      { kind: 'noWorkers', subject: refTo(context, pod), error: line.replace(/^.*\[emerg\] /, '') },
      whyRefused(context, pod, container.spec.name, refusalMistake(pod, container, line)),
    );
  }
  return undefined;
}

/** @param message  why containerd cannot create a container */
export function whyNoProfile(context: Investigation, pod: Pod, message: string): Finding | undefined {
  const node = machineOfNode(context, pod.spec.nodeName);
  const handler = /no runtime for \\?"([\w-]+)\\?" is configured/.exec(message)?.[1];
  if (handler !== undefined)
    return finding({ kind: 'runtimeMissing', subject: machineRef(node), handler }, lastChangeToOwner(context, pod));
  const file = /seccomp profile "([^"]+)": open .*no such file/.exec(message)?.[1];
  const name = /apparmor profile not found (\S+)/.exec(message)?.[1];
  if (file === undefined && name === undefined) return undefined;
  const hasProfile = (host: string) => {
    const files = context.state.hosts.get(host)?.files;
    if (file !== undefined) return files?.has(file) === true;
    return loadedProfiles({ readFile: (path) => files?.get(path)?.content }).has(name ?? '');
  };
  const others = [...context.state.hosts.keys()].filter(hasProfile);
  const written = others.map((host) => lastChangeToFile(context, host, (path) => path === (file ?? LOADED)));
  return finding(
    { kind: 'profileMissing', subject: machineRef(node), profile: file ?? name ?? '', others: others.join(', ') },
    latest(...written) ?? lastChangeToOwner(context, pod),
  );
}
