/** Decides whether a cluster that was saved before a lesson was edited still has what the lesson's steps speak of. */
import { HOME } from '../../../shell/laptop/home/real-files.ts';
import { fileOn } from '../../../sim/cluster/observe/machines.ts';
import { objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { deepEqual } from '../../../sim/k8s/api/equal.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';
import { enter } from '../../start/prepare.ts';
import { writtenPartOf } from '../moments/object-changes.ts';
import { followedCommandsAt } from '../script/demonstration.ts';
import { playStep } from '../script/play-step.ts';
import { isBare, pathOf } from '../short-cuts/inventory.ts';

const COMPARED_KINDS = [
  ...['pods', 'deployments', 'statefulsets', 'daemonsets', 'jobs', 'cronjobs'],
  ...['services', 'ingresses', 'networkpolicies', 'configmaps', 'persistentvolumeclaims', 'roles', 'rolebindings'],
];
/** The content of these may differ in each cluster. */
const NAMED_KINDS = ['nodes', 'namespaces', 'secrets', 'serviceaccounts'];
/** The cluster chooses the values of these fields, or the learner does. */
const CHOSEN_FIELDS = [
  'clusterIP',
  'clusterIPs',
  'nodePort',
  'healthCheckNodePort',
  'volumeName',
  'ca.crt',
  'replicas',
];

/**
 * Further objects and files of the learner do not matter.
 * @param expected  the cluster that this step expects. The step's own work may be done in the learner's
 */
export async function fitsStep(lesson: Lesson, index: number, expected: World, own: World): Promise<boolean> {
  if (hasAllOf(lesson, expected, own)) return true;
  const after = expected.fork();
  await playStep(enter(after), lesson, index, followedCommandsAt(lesson, index));
  return hasAllOf(lesson, after, own);
}

function hasAllOf(lesson: Lesson, expected: World, own: World): boolean {
  const hasFile = (name: string) => {
    const [wanted, found] = [expected, own].map(({ kernel }) => fileOn(kernel.state, 'laptop', `${HOME}${name}`));
    return wanted === undefined || wanted === found;
  };
  const hasKind = (kind: string) => {
    const found = writtenObjects(own, kind);
    return [...writtenObjects(expected, kind)].every(([path, wanted]) => deepEqual(wanted, found.get(path)));
  };
  return Object.keys(lesson.world.files).every(hasFile) && [...COMPARED_KINDS, ...NAMED_KINDS].every(hasKind);
}

/** @returns by `namespace/name`, the objects that neither a controller nor the cluster's installation has made */
function writtenObjects({ kernel }: World, kind: string): Map<string, unknown> {
  const isWritten = (object: KubeObject) => isBare(object) && !object.metadata.namespace?.startsWith('kube-');
  const contentOf = (object: KubeObject): unknown =>
    NAMED_KINDS.includes(kind) ||
    JSON.parse(writtenPartOf(object), (field, value) => (CHOSEN_FIELDS.includes(field) ? undefined : value));
  const objects = objectsOf(kernel.state, kind).filter(isWritten);
  return new Map(objects.map((object) => [pathOf(object), contentOf(object)]));
}
