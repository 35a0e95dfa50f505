/** A learner may replace a Deployment by one with another name, as in a blue-green release. The new Deployment then counts as the old one. */
import { objectNamed, objectsOf } from '../../sim/cluster/observe/objects.ts';
import type { World } from '../../sim/cluster/world.ts';
import { matchesSelector, selectorOfMap } from '../../sim/k8s/api/selector.ts';
import type { Deployment, Service } from '../../sim/k8s/api/types.ts';
import type { System } from './incident.ts';

/** The names that the released Deployments have now, in the order of `system.released`. A successor is behind the Service of the old name. */
export function releasedIn({ kernel: { state } }: World, { namespace, released }: System): string[] {
  return released.map((name) => {
    if (objectNamed(state, `deployment/${namespace}/${name}`) !== undefined) return name;
    const service = (objectsOf(state, 'services', namespace) as Service[]).find((each) => each.metadata.name === name);
    const selector = service?.spec.selector;
    const successor = (objectsOf(state, 'deployments', namespace) as Deployment[]).find(
      ({ metadata, spec }) =>
        selector !== undefined &&
        !released.includes(metadata.name) &&
        matchesSelector(selectorOfMap(selector), spec.template.metadata?.labels),
    );
    return successor?.metadata.name ?? name;
  });
}

/** `shop/api-v2` → `shop/api` */
export function formerKeys(world: World, system: System): Map<string, string> {
  const keyOf = (name: string | undefined) => `${system.namespace}/${name}`;
  return new Map(releasedIn(world, system).map((name, index) => [keyOf(name), keyOf(system.released[index])]));
}

/** @param target  such as `deployment/shop/api` */
export function targetNow(world: World, system: System, target: string): string {
  const [key] = [...formerKeys(world, system)].find(([, former]) => `deployment/${former}` === target) ?? [];
  return key === undefined ? target : `deployment/${key}`;
}
