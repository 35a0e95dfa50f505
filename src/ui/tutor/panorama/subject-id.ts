/** The component or object that a lesson is about, for the X-ray. */

import type { Lesson } from '../../../lessons/lesson.ts';
import { objectNamed } from '../../../sim/cluster/observe/objects.ts';
import { storedObject } from '../../../sim/cluster/observe/revisions.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { createClusterReader } from '../cluster/cluster-view.ts';
import { isTrouble, thingsOfNodes } from './panorama.ts';
import { pictureOf } from './panorama-of.ts';
import { textAt } from './subjects/context.ts';
import { controlPlaneHosts } from './subjects/control-plane.ts';

const programs: Partial<Record<Lesson['track'], string>> = {
  etcd: 'etcd',
  apiserver: 'kube-apiserver',
  scheduler: 'kube-scheduler',
  controllers: 'kube-controller-manager',
  kubelet: 'kubelet',
  nodes: 'kubelet',
  proxy: 'kube-proxy',
};

/** The X-ray id of the lesson's component, or of its main object. It follows from the secret picture, so it gives nothing away. */
export function componentOf(world: World, lesson: Lesson): string {
  const { state } = world.kernel;
  const view = createClusterReader(
    () => world,
    () => ({ isSecret: true, isOpen: true }),
  )();
  const focus = { lesson, isSecret: true, goals: {} };
  const { access, chains, nodes, plane } = pictureOf(world, view, focus, { language: 'en', isWhole: false });
  const things = [
    ...chains.flat(),
    ...plane.workloads,
    ...access.flat(),
    ...plane.waiting,
    ...thingsOfNodes(nodes),
  ].filter(({ isLit }) => isLit);
  const ids = [...things.filter(isTrouble), ...things].flatMap(({ id }) => id ?? []);
  const [controlPlane] = controlPlaneHosts(world);
  const program = programs[lesson.track];
  if (program === undefined) {
    const objects = ids.filter((id) => storedObject(state, id));
    const main = objects.find((id) => !/^(pod|node)\//.test(id));
    return main ?? objects[0] ?? `${controlPlane}/kube-apiserver`;
  }
  if (program !== 'kubelet' && program !== 'kube-proxy') {
    const holder = textAt(objectNamed(state, `lease/kube-system/${program}`), 'spec.holderIdentity').split('_')[0];
    return `${holder && state.hosts.has(holder) ? holder : controlPlane}/${program}`;
  }
  const telling = things
    .filter((each) => isTrouble(each) || !each.key.startsWith('node'))
    .sort((a, b) => Number(isTrouble(b)) - Number(isTrouble(a)));
  const hosts = telling
    .flatMap(({ id }) => id ?? [])
    .flatMap((id) => [textAt(objectNamed(state, id), 'spec.nodeName'), ...id.split('/').slice(0, 2)]);
  return `${hosts.find((host) => state.hosts.has(host)) ?? controlPlane}/${program}`;
}
