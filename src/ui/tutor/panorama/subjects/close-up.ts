/** The close-up that a step asks for, about what it lights. */
import type { CloseUp } from '../../close-ups/close-up.ts';
import { controllerCloseUp } from '../../close-ups/controller.ts';
import { etcdCloseUp } from '../../close-ups/etcd.ts';
import { kubeletCloseUp } from '../../close-ups/kubelet.ts';
import { serviceCloseUp } from '../../close-ups/packet.ts';
import { byAge } from '../../close-ups/pieces.ts';
import { schedulerCloseUp } from '../../close-ups/scheduler.ts';
import { textFor } from '../../text/language.ts';
import { isTrouble, type NodeBox, type Panorama } from '../panorama.ts';
import { podKey } from '../subject.ts';
import { type PictureContext, targetOf } from './context.ts';
import { controlPlaneHosts } from './control-plane.ts';

/** By the name of a close-up, the program that it explains. */
export const explained = new Map([
  ['controller', 'kube-controller-manager'],
  ['etcd', 'etcd'],
  ['kubelet', 'kubelet'],
  ['packet', 'kube-proxy'],
  ['scheduler', 'kube-scheduler'],
]);

export function closeUpOf(context: PictureContext, name: string, picture: Panorama): CloseUp | undefined {
  const { subject, world } = context;
  const { state } = world.kernel;
  const words = textFor(picture.language).xray.closeUps;
  switch (name) {
    case 'etcd':
      return etcdCloseUp(state, controlPlaneHosts(world)[0] ?? '', words);
    case 'scheduler':
      return schedulerCloseUp(state, {}, words);
    case 'controller': {
      const { workloads } = picture.plane;
      const id = (workloads.find(({ isLit }) => isLit) ?? workloads[0])?.id;
      return controllerCloseUp(state, id === undefined ? {} : { id }, words);
    }
    case 'packet': {
      const cards = picture.chains.flat();
      const service = context.all('Service').find((each) => cards.some(({ key }) => key === targetOf(each)));
      return service && serviceCloseUp(state, service, words);
    }
    case 'kubelet': {
      const weight = ({ name: host, parts }: NodeBox) =>
        2 * Number(subject.nodes.has(host)) + Number(parts.some((part) => isTrouble(part) || part.isRemoved));
      const most = Math.max(...picture.nodes.map(weight));
      const nodes = picture.nodes.filter((node) => weight(node) === most);
      const drawn = new Set(nodes.flatMap(({ pods }) => pods.map(({ key }) => key)));
      const pods = context.all('Pod').filter(({ metadata }) => drawn.has(podKey(metadata)));
      const newest = pods.sort(byAge).at(-1);
      const host = newest?.spec.nodeName ?? nodes[0]?.name;
      return host === undefined ? undefined : kubeletCloseUp(state, host, newest, words);
    }
    default:
      return undefined;
  }
}
