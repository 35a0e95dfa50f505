/** Dims what the entries of a step do not name. A fault, an empty place and a pod that outlives its kubelet stay lit. */

import { fullTarget } from '../../../lessons/run/moments/target.ts';
import { partOfProgram } from '../../cluster/stand-ins.ts';
import type { ReplayedHop } from '../../cluster/time/traffic-view.ts';
import { selectedBy } from '../scene/path/services.ts';
import { targetOf } from '../subject/objects.ts';
import type { Subject } from '../subject/subject.ts';
import { podsOfEntry } from '../subject/workloads.ts';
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

export function withOnlySubjectLit(panorama: Panorama, subject: Subject): Panorama {
  const keys = new Set(subject.entries.flatMap((entry) => keysOf(entry, panorama, subject)));
  const programs = subject.focus?.programs?.map(partOfProgram) ?? [];
  return keys.size === 0 ? panorama : withOnlyLit(panorama, new Set([...keys, ...programs]));
}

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

/** @returns the keys of things, or the name of a program for all its copies */
function keysOf(entry: string, { addons, nodes, plane }: Panorama, { world }: Subject): readonly string[] {
  const [kind, name] = entry.split('/');
  const meaning = meanings[entry];
  if (meaning) return meaning;
  if (entry === 'addons') return ['dns', ...addons.map(({ key }) => key)];
  if (entry === 'nodes' || entry === 'pod-network') return nodes.map(({ key }) => key);
  if (name === undefined || kind === 'node') return [entry];
  if (kind === 'copies' || kind === 'close-up') return [name];
  if (kind === 'machine') {
    const { apiServer, controllers, etcd, scheduler } = plane;
    const parts = [
      ...nodes.flatMap((node) => node.parts),
      ...[apiServer, controllers, etcd, scheduler].flatMap(({ copies }) => copies),
    ];
    return parts.flatMap(({ key }) => (key.startsWith(`${name}/`) ? key : []));
  }
  const target = fullTarget(entry);
  const owners = target.startsWith('service/') ? selectedBy(world, target) : [entry];
  return [target, ...owners.flatMap((owner) => podsOfEntry(world, owner)).map(targetOf)];
}
