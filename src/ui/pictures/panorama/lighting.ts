/** Dims what the entries of a step do not name. A fault, an empty place and a pod that outlives its kubelet stay lit. */

import type { ReplayedHop } from '../../cluster/time/traffic-view.ts';
import { type Component, isFault, isTrouble, type NodeBox, type Panorama, type Thing } from './panorama.ts';

/** The entries that stand for others. */
const meanings: Readonly<Record<string, readonly string[]>> = {
  stage: [],
  kubectl: ['laptop'],
  'api-server': ['kube-apiserver'],
  'control-plane': ['laptop', 'kube-apiserver', 'etcd'],
  watches: ['kube-apiserver', 'kube-scheduler', 'kube-controller-manager'],
  'close-up/api-server': ['kube-apiserver'],
  'close-up/controller': ['kube-controller-manager'],
  'close-up/packet': ['kube-proxy'],
  'close-up/scheduler': ['kube-scheduler'],
};

/** While `slowly` plays, the subject is the components that act, and the object on which they act. */
export function withBeat(panorama: Panorama, beat: ReplayedHop): Panorama {
  const actors = beat.actors.flatMap((actor) => [...(meanings[actor] ?? []), actor, `node/${actor}`]);
  const keys = new Set([...actors, ...beat.targets]);
  const played = { ...panorama, closeUp: undefined, beat };
  const { service } = panorama;
  // Rules that lack a new pod are only a moment behind, which is no failure.
  const isBehind = service?.health === 'broken' && service.wires.length > 0 && !service.wires.some(isTrouble);
  return isBehind
    ? withOnlyLit({ ...played, service: { ...service, health: 'working' } }, keys.add(service.key))
    : withOnlyLit(played, keys);
}

function withOnlyLit(panorama: Panorama, keys: ReadonlySet<string>): Panorama {
  const { addons, beat, dns, nodes, plane, proxy, service, visitor } = panorama;
  const lit = <Each extends Thing>(thing: Each, isHeld = false): Each => ({
    ...thing,
    isLit: isHeld || keys.has(thing.key) || isFault(thing) || thing.isRemoved === true,
  });
  const litComponent = (component: Component, isHeld = false): Component => {
    const { isLit } = lit(component, isHeld || component.copies.some((copy) => lit(copy).isLit));
    return { ...component, isLit, copies: component.copies.map((copy) => ({ ...copy, isLit })) };
  };
  const litNode = (node: NodeBox): NodeBox => {
    const isNamed = keys.has(node.key);
    const parts = node.parts.map((part) => lit(part, isNamed || keys.has(part.name)));
    const pods = node.pods.map((pod) => lit(pod, isNamed || isTrouble(pod) || pod.detail !== undefined));
    return {
      ...lit(node, isTrouble(node) || [...parts, ...pods].some(({ isLit }) => isLit)),
      parts,
      pods,
    };
  };
  return {
    ...panorama,
    visitor: visitor && lit(visitor),
    proxy: proxy && lit(proxy, keys.has('rules')),
    // Requests go on without the control plane, which is the point of taking it away.
    service: service && lit(service, plane.you.health === 'broken' || service.wires.some(isFault)),
    dns: dns && lit(dns),
    nodes: nodes.map(litNode),
    addons: addons.map((addon) => lit(addon)),
    plane: {
      ...plane,
      apiServer: litComponent(plane.apiServer),
      etcd: litComponent(plane.etcd),
      scheduler: litComponent(plane.scheduler, !beat && plane.waitingCount > 0),
      controllers: litComponent(plane.controllers, !beat && plane.missingCount > 0),
      you: lit(plane.you),
    },
  };
}
