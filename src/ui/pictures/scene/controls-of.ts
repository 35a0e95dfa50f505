/** The controls that belong to the scene of a cluster. A mechanism names its own, and the path and the machines share theirs. */

import type { PictureControl } from '../controls/control.ts';
import { deletionOf, replicasOf } from '../controls/objects.ts';
import { switchOf } from '../controls/switches.ts';
import { hostsOf } from '../subject/hosts.ts';
import type { Subject } from '../subject/subject.ts';
import { podsOfWorkload, workloadsNamed } from '../subject/workloads.ts';
import { mechanismOf } from './mechanism-of.ts';
import { pathOf } from './path/path-of.ts';
import { isMechanism, type PathScene, type Scene } from './scene.ts';

const mostNodes = 3;
const mostControlPlanes = 3;
const controlPlanePrograms = ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager'];

/** @param scene  the scene of the subject's world */
export function controlsOf(subject: Subject, scene: Scene): readonly PictureControl[] {
  if (scene.kind === 'empty') return [];
  if (isMechanism(scene))
    return (
      mechanismOf(subject.entries)?.controlsOf(subject, scene.kind === 'chart' ? scene.chart : scene.closeUp) ?? []
    );
  return [...workloadControls(subject, scene.kind === 'path' ? scene : pathOf(subject)), ...machineControls(subject)];
}

/** The controls of the first workload on the first path. */
function workloadControls({ language, world }: Subject, { paths: [path] }: PathScene): PictureControl[] {
  const [workload] = workloadsNamed(world, path?.tiers.flatMap(({ box }) => box?.id || []) ?? []);
  if (!workload) return [];
  const pod = podsOfWorkload(world, workload).find(({ metadata }) => metadata.deletionTimestamp === undefined);
  return [...replicasOf(workload, language), ...(pod ? deletionOf(pod, language) : [])];
}

/** A component has a switch only where it has one copy, because stopping one of several would not show what it is for. */
function machineControls({ language, world }: Subject): PictureControl[] {
  const planes = hostsOf(world, 'controlPlane').slice(0, mostControlPlanes);
  const programs = planes.length === 1 ? controlPlanePrograms.map((program) => `${planes[0]}/${program}`) : [];
  const ids = [...hostsOf(world, 'worker').slice(0, mostNodes), ...planes, ...programs];
  return ids.flatMap((id) => switchOf(world.kernel.state, id, language));
}
