/** The component or object that a lesson is about, for the X-ray. */
import { MECHANISMS } from '../../../lessons/format/lesson/course.ts';
import type { Lesson } from '../../../lessons/format/lesson/lesson.ts';
import { isTrue, objectNamed } from '../../../sim/cluster/observe/objects.ts';
import { storedObject } from '../../../sim/cluster/observe/revisions.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { isTrouble, type Pod, type Thing } from '../facts/thing.ts';
import { entriesOf } from '../subject/entries.ts';
import type { Focus } from '../subject/focus.ts';
import { hostsOf } from '../subject/hosts.ts';
import { all, textAt } from '../subject/objects.ts';
import { byOwnerOf } from './by-owner/by-owner-of.ts';
import { thingsOf } from './cluster-scene.ts';

const programs: Partial<Record<Lesson['track'], string>> = {
  etcd: 'etcd',
  apiserver: 'kube-apiserver',
  scheduler: 'kube-scheduler',
  controllers: 'kube-controller-manager',
  kubelet: 'kubelet',
  nodes: 'kubelet',
  proxy: 'kube-proxy',
};

/** @returns the id of the lesson that opens the chapter of this program */
export function openerOf(program: string): string | undefined {
  return MECHANISMS.find(({ track }) => programs[track] === program)?.id;
}

/** The X-ray id of the lesson's component, or of its main object. It follows from the secret scene, so it gives nothing away. */
export function componentOf(world: World, lesson: Focus['lesson']): string {
  const { state } = world.kernel;
  const focus = { lesson, isSecret: true, goals: {} };
  const things = thingsOf(byOwnerOf({ world, language: 'en', focus, entries: entriesOf(focus) }));
  const [controlPlane] = hostsOf(world, 'controlPlane');
  const program = programs[lesson.track];
  if (program === undefined) {
    const ids = troubleFirst(things.filter(({ shape }) => shape !== 'visitor')).flatMap(({ id }) => id ?? []);
    return ids.find((id) => storedObject(state, id)) ?? `${controlPlane}/kube-apiserver`;
  }
  if (program !== 'kubelet' && program !== 'kube-proxy') {
    const holder = textAt(objectNamed(state, `lease/kube-system/${program}`), 'spec.holderIdentity').split('_')[0];
    return `${holder && state.hosts.has(holder) ? holder : controlPlane}/${program}`;
  }
  const pods = things.filter((thing): thing is Pod => thing.shape === 'pod');
  const hosts = [
    ...all(world, 'Node').flatMap((node) => (isTrue(node, 'Ready') ? [] : node.metadata.name)),
    ...pods.filter(isTrouble).map(({ node }) => node),
    ...things
      .filter(({ shape }) => shape === 'visitor')
      .map(({ key }) => textAt(objectNamed(state, key), 'spec.nodeName')),
    ...pods.map(({ node }) => node),
  ];
  return `${hosts.find((host) => state.hosts.has(host)) ?? controlPlane}/${program}`;
}

function troubleFirst(things: readonly Thing[]): Thing[] {
  return things.toSorted((a, b) => Number(isTrouble(b)) - Number(isTrouble(a)));
}
