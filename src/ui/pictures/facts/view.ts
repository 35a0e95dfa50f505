/** The facts by which a scene chooses its things: what a thing leads to, and what has happened lately. An arrangement gets them from its view, and imports none of them. */
import type { World } from '../../../sim/cluster/world.ts';
import { targetOf } from '../subject/objects.ts';
import { serviceNamed } from '../subject/services.ts';
import type { Subject } from '../subject/subject.ts';
import { accessoriesIn } from '../subject/touched.ts';
import { etcdOf } from './machines/components.ts';
import { machinesOf } from './machines/context.ts';
import { kubectlOf } from './machines/kubectl.ts';
import { accessOf, bindingNamed, endsOfBinding } from './objects/access.ts';
import { namespaceOfOverlay } from './objects/kustomization.ts';
import { chainOf, usesOf } from './objects/references.ts';
import { unlistedPodsOf } from './pods/pod-of.ts';
import type { PodSubject } from './pods/readers.ts';
import { rivalsBehind } from './pods/revisions.ts';
import { calleesOf } from './traffic/callees.ts';
import { callersOf } from './traffic/callers.ts';
import { targetsOfUrl } from './traffic/routes.ts';
import { backendsOf } from './traffic/services.ts';
import { trafficOf } from './traffic/traffic-of.ts';
import { wallOf } from './traffic/wall.ts';

export interface View extends PodSubject {
  readonly facts: typeof trueFacts;
}

export const trueFacts = {
  accessOf,
  accessoriesIn,
  backendsOf,
  calleesOf,
  callersOf,
  namespaceOfOverlay,
  targetsOfUrl,
  trafficOf,
  unlistedPodsOf,
  usesOf,
  wallOf,
  /** The routes or Services that an entrance brings into a picture. */
  partsOfEntrance: calleesOf,
  /** Only the wires say which of them get traffic. @param _drawn  the targets that are drawn anyway */
  boxesBehind(world: World, target: string, _drawn: readonly string[]): string[] {
    const service = serviceNamed(world, target);
    return [...new Set([...(service ? rivalsBehind(world, service).map(targetOf) : []), ...backendsOf(world, target)])];
  },
  /** A binding stands between its first user and its role. */
  chainOf(world: World, target: string): string[] {
    const binding = bindingNamed(world, target);
    const ends = binding && endsOfBinding(binding);
    return ends ? [...ends.users.slice(0, 1), target, ends.role] : chainOf(world, target);
  },
  machinesOf(subject: Subject) {
    const machines = machinesOf(subject);
    return { machines, etcd: etcdOf(machines), ...kubectlOf(machines) };
  },
};
