/** The panorama, a scene for a projector: the whole cluster stays drawn, only the subject is lit, and a component that was removed leaves an empty place. */
import { isRemoved, podsThatRun } from '../../../sim/cluster/observe/machines.ts';
import type { World } from '../../../sim/cluster/world.ts';
import {
  type Card,
  type Component,
  isTrouble,
  type NodeBox,
  type Panorama,
  type PodTile,
  type Thing,
} from './panorama.ts';
import { cardsOfPanorama } from './places.ts';
import type { Subject } from './subject.ts';
import { broken, good } from './subjects/context.ts';
import { wordsIn } from './words.ts';

/** @param asked  the subject of the step's own entries; if it is empty, nothing is dimmed */
export function asPanorama(picture: Panorama, world: World, asked: Subject): Panorama {
  const { chains, language, nodes, plane, requests } = picture;
  const words = wordsIn[language];
  const cards = asked.chains.flat().map(({ key }) => key);
  const keys = new Set([...cards, ...asked.pods.keys(), ...asked.parts.keys(), ...asked.workloads.keys()]);
  for (const node of asked.nodes.keys()) keys.add(`node/${node}`);
  if (keys.has('deployment/kube-system/coredns')) keys.add('dns');
  const isFault = ({ health }: Thing) => health === 'broken' || health === 'warning';
  const lit = <Each extends Thing>(thing: Each, isHeld = false): Each => ({
    ...thing,
    isLit: keys.size === 0 || keys.has(thing.key) || isHeld || isFault(thing) || thing.isRemoved === true,
  });
  const emptied = <Each extends Thing>(thing: Each): Each => ({
    ...thing,
    health: 'off',
    word: words.removed,
    detail: '',
    isRemoved: true,
  });
  const partOf = <Each extends Thing>(part: Each): Each =>
    part.health === 'broken' && isRemoved(world.kernel, part.key) ? emptied(part) : part;

  const componentOf = (component: Component, isHeld = false): Component => {
    const copies = component.copies.map(partOf);
    const left = copies.filter((copy) => !copy.isRemoved);
    const lacksMajority = component.key === 'etcd' && 2 * left.filter((copy) => !isFault(copy)).length <= copies.length;
    const whole =
      left.length === 0 ? emptied(component) : { ...component, ...(lacksMajority && broken(words.noMajority)) };
    const shown = lit(whole, isHeld || copies.some((copy) => lit(copy).isLit));
    return { ...shown, copies: copies.map((copy) => ({ ...copy, isLit: shown.isLit })), namesCopies: false };
  };
  const [apiServer, etcd] = [componentOf(plane.apiServer), componentOf(plane.etcd)];
  const hasApi = apiServer.health === 'good' && !etcd.isRemoved && etcd.health !== 'broken';

  // Requests go on without the control plane, which is the point of taking it away.
  if (!hasApi && keys.size > 0) keys.add(cardsOfPanorama(picture).service?.key ?? '');

  const running = podsThatRun(world.kernel.state);
  const nodeOf = (node: NodeBox): NodeBox => {
    const parts = node.parts.map((part) => lit(partOf(part)));
    const isReported = hasApi && parts.some(({ name, health }) => name === 'kubelet' && health === 'good');
    // The stored status of these pods is out of date, so the scene reads their state from the node's processes.
    const unreported = (pod: PodTile): PodTile =>
      running.has(`${node.name} ${pod.key}`)
        ? { ...pod, ...good(words.stillRuns('')), detail: words.stillRuns(''), lifecycle: 'ready', isLit: true }
        : lit(pod.id && pod.lifecycle === 'ready' ? { ...pod, ...broken(words.down), lifecycle: 'running' } : pod);
    const pods = node.pods.map((pod) => (isReported ? lit(pod, isTrouble(pod)) : unreported(pod)));
    const hasLit = [...parts, ...pods].some(({ isLit }) => isLit);
    return { ...lit(node, hasLit), parts, pods };
  };

  const isUnserved = plane.scheduler.health !== 'good';
  const waiting = plane.waiting.map((pod) => lit(isUnserved ? { ...pod, health: 'warning' as const } : pod, true));
  const workloads = plane.workloads.map((workload) => lit(workload));
  const lacksPods = workloads.some(({ missing }) => missing > 0);
  // A step that names the Service gets the card that the visitor sees.
  const isFirst = (card: Card) => chains.flat().find(({ key }) => key === card.key) === card;
  const cardOf = (card: Card): Card => lit(card.key === 'dns' && card.word === words.pods(0) ? emptied(card) : card);
  return {
    ...picture,
    isPanorama: true,
    // The strip counts what it shows, so the count of lost requests belongs to this moment of the talk.
    requests: requests && { ...requests, caption: '' },
    chains: chains.map((chain) => chain.filter(isFirst).map(cardOf)).filter((chain) => chain.length > 0),
    nodes: nodes.map(nodeOf),
    plane: {
      ...plane,
      apiServer,
      etcd,
      scheduler: componentOf(plane.scheduler, waiting.length > 0),
      controllers: componentOf(plane.controllers, lacksPods),
      you: lit(
        { ...plane.you, name: 'kubectl', ...(hasApi ? good(words.works) : broken(words.fails)) },
        keys.has('kubectl'),
      ),
      waiting,
      workloads,
    },
  };
}
