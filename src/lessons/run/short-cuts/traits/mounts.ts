/** The system folders of nodes that pods mount, directly or through a PersistentVolume. */
import { realPathsOf } from '../../../../sim/cluster/observe/machines.ts';
import { isTrue, objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { at, list, text } from '../../../../sim/lib/fields.ts';
import { normalPath } from '../../../../sim/lib/paths.ts';
import { kindAndName } from '../../../goals/cluster-view.ts';
import { isBare, isStatic, targetOf } from '../inventory.ts';
import { foldersAbove, isSystemPath, isWithinAny, withoutVarRun } from './system-paths.ts';
import { risk, type Trait, type Workload } from './trait.ts';

/** Pods commonly read the node's time zone and its public certificates. */
const PUBLIC = ['/etc/localtime', '/etc/timezone', '/etc/ssl/certs', '/usr/share'];
/** A repair may give a component of the control plane another configuration file or data folder. */
const OF_CONTROL_PLANE = ['/etc/kubernetes', '/var/lib/etcd'];

/** A pod, or an object that makes pods. */
interface PodSource {
  readonly object: KubeObject;
  readonly key: string;
  readonly pod: unknown;
}

interface NodeMount {
  readonly path: string;
  readonly isReadOnly: boolean;
}

export function mountTraits(state: KernelState, workloads: readonly Workload[]): Trait[] {
  return [...workloads, ...otherSources(state)].flatMap((source) =>
    mountsOf(state, source)
      .filter((mount) => isHarmful(source, mount))
      .flatMap((mount) => risksOf(source, mount)),
  );
}

/** @returns the folder on a node that holds a PersistentVolume; '' if it is stored elsewhere */
export function folderOfVolume(volume: KubeObject | undefined): string {
  return text(volume, 'spec', 'hostPath', 'path') || text(volume, 'spec', 'local', 'path');
}

function otherSources(state: KernelState): PodSource[] {
  const bare = (kind: string) => objectsOf(state, kind).filter(isBare);
  const jobs = bare('jobs').filter((job) => !isTrue(job, 'Complete') && !isTrue(job, 'Failed'));
  const hasEnded = (pod: KubeObject) => ['Succeeded', 'Failed'].includes(text(pod, 'status', 'phase'));
  const pods = objectsOf(state, 'pods').filter(
    (pod) => (isStatic(pod) || (isBare(pod) && !isDebugger(pod))) && !hasEnded(pod),
  );
  const sourceOf = (object: KubeObject, ...fields: string[]): PodSource => ({
    object,
    // Pods and Jobs may get a new name each time that a cure runs.
    key:
      isStatic(object) || object.kind === 'CronJob' ? targetOf(object) : `${object.kind} ${object.metadata.namespace}`,
    pod: at(object, ...fields, 'spec'),
  });
  return [
    ...objectsOf(state, 'cronjobs').map((each) => sourceOf(each, 'spec', 'jobTemplate', 'spec', 'template')),
    ...[...jobs, ...bare('replicasets')].map((each) => sourceOf(each, 'spec', 'template')),
    ...pods.map((each) => sourceOf(each)),
  ];
}

/** The pod of `kubectl debug node` is a way to look at the node, as ssh is, and no part of a repair. */
function isDebugger({ metadata }: KubeObject): boolean {
  return metadata.labels?.['app.kubernetes.io/managed-by'] === 'kubectl-debug';
}

function mountsOf(state: KernelState, { object, pod }: PodSource): NodeMount[] {
  const containers = [...list(pod, 'initContainers'), ...list(pod, 'containers')];
  return containers
    .flatMap((container) => list(container, 'volumeMounts'))
    .flatMap((mount) => {
      const name = text(mount, 'name');
      const volume = list(pod, 'volumes').find((each) => text(each, 'name') === name);
      const isReadOnly = at(mount, 'readOnly') === true || at(volume, 'persistentVolumeClaim', 'readOnly') === true;
      const claimed = claimsOf(state, object, name, volume).map((claim) =>
        folderOfVolume(objectNamed(state, `persistentvolume/${text(claim, 'spec', 'volumeName')}`)),
      );
      return [text(volume, 'hostPath', 'path'), ...claimed]
        .filter((folder) => folder !== '')
        .flatMap((folder) => realPathsOf(state, normalPath(`/${folder}/${text(mount, 'subPath')}`)))
        .map((path) => ({ path: withoutVarRun(path), isReadOnly }));
    });
}

/** @param volume  undefined if it comes from a claim template of a StatefulSet */
function claimsOf(state: KernelState, { metadata }: KubeObject, name: string, volume: unknown): KubeObject[] {
  const claimName = text(volume, 'persistentVolumeClaim', 'claimName');
  if (volume !== undefined && claimName === '') return [];
  return objectsOf(state, 'persistentvolumeclaims', metadata.namespace).filter(({ metadata: claim }) =>
    claimName === '' ? claim.name.replace(/-\d+$/, '') === `${name}-${metadata.name}` : claim.name === claimName,
  );
}

function isHarmful({ object }: PodSource, { path, isReadOnly }: NodeMount): boolean {
  const isControlPlane = isStatic(object) && object.metadata.labels?.['tier'] === 'control-plane';
  if (isControlPlane && isWithinAny(path, OF_CONTROL_PLANE)) return false;
  return isSystemPath(path) && !(isReadOnly && isWithinAny(path, PUBLIC));
}

function risksOf({ object, key, pod }: PodSource, { path, isReadOnly }: NodeMount): Trait[] {
  const [name, node] = [kindAndName(object), text(pod, 'nodeName')];
  const riskOf = (access: 'mountsToRead' | 'mountsToWrite'): Trait => ({
    ...risk('privileges', `${key} ${access} ${path}`, (words) => words[access](name, path, node)),
    widerKeys: foldersAbove(path).map((folder) => `${key} ${access} ${folder}`),
  });
  return [...(isReadOnly ? [] : [riskOf('mountsToWrite')]), riskOf('mountsToRead')];
}
