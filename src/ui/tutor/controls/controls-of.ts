/** The controls that belong to the scene of a cluster. A mechanism names its own, and the path and the machines share theirs. */
import { hostsOf } from '../scene/hosts.ts';
import { mechanismOf } from '../scene/mechanism-of.ts';
import { pathOf } from '../scene/path/path-of.ts';
import type { Subject } from '../scene/subject.ts';
import { podsOfWorkload, type WorkloadObject, workloadNamed } from '../scene/workloads.ts';
import type { PictureControl } from './control.ts';
import { deletionOf, replicasOf } from './objects.ts';
import { switchOf } from './switches.ts';

const mostNodes = 3;
const mostControlPlanes = 3;
const controlPlanePrograms = ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager'];

/**
 * @param subject     its world is the present one, also while a replay shows the past
 * @param isSwitched  `map` shows the machines or the path instead of a mechanism
 */
export function controlsOf(subject: Subject, isSwitched = false): readonly PictureControl[] {
  const { entries, focus } = subject;
  if (focus && !isSwitched && (entries.length === 0 || entries.includes('none'))) return [];
  const mechanism = isSwitched ? undefined : mechanismOf(entries);
  if (mechanism) return mechanism.controlsOf?.(subject) ?? [];
  return [...workloadControls(subject), ...machineControls(subject)];
}

function workloadControls(subject: Subject): PictureControl[] {
  const { language, world } = subject;
  const workload = firstWorkload(subject);
  if (!workload) return [];
  const pod = podsOfWorkload(world, workload).find(({ metadata }) => metadata.deletionTimestamp === undefined);
  return [...replicasOf(workload, language), ...(pod ? deletionOf(pod, language) : [])];
}

function firstWorkload(subject: Subject): WorkloadObject | undefined {
  const [path] = pathOf(subject).paths;
  return path?.tiers.flatMap(({ box }) => (box?.id ? (workloadNamed(subject.world, box.id) ?? []) : []))[0];
}

/** A component has a switch only where it has one copy, because stopping one of several would not show what it is for. */
function machineControls({ language, world }: Subject): PictureControl[] {
  const planes = hostsOf(world, 'controlPlane').slice(0, mostControlPlanes);
  const programs = planes.length === 1 ? controlPlanePrograms.map((program) => `${planes[0]}/${program}`) : [];
  const ids = [...hostsOf(world, 'worker').slice(0, mostNodes), ...planes, ...programs];
  return ids.flatMap((id) => switchOf(world.kernel.state, id, language));
}
