/** The pods at the ends of a Service's wires. */

import { isOver, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { Pod as ApiPod } from '../../../../sim/k8s/api/types.ts';
import { contains, parseCidr, parseIp } from '../../../../sim/lib/address.ts';
import { all, targetOf } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { justDeletedPods } from '../pods/deleted.ts';
import { podOf } from '../pods/pod-of.ts';
import { broken, type Pod } from '../thing.ts';
import { endpointsOf } from './services.ts';
import type { Wire } from './wires.ts';
import { trafficWords } from './words.ts';

export interface End {
  readonly key: string;
  readonly node: string;
  /** No container has this address any more. */
  readonly isGone?: boolean;
  /** Set if the pod has ended, so that the scene may have no place for it. */
  readonly place?: Pod;
}

/** By address. An endpoint outside the cluster has none. */
export function endsOf(subject: Subject, service: string, wires: readonly Wire[]): Map<string, End> {
  const { world } = subject;
  const targets = new Map(endpointsOf(world, service).map(({ ip, pod }) => [ip, pod]));
  const pods = new Map(all(world, 'Pod', partsOfTarget(service).namespace).map((pod) => [targetOf(pod), pod]));
  return new Map(
    wires.flatMap(({ ip }) => {
      const pod = pods.get(targets.get(ip) ?? '');
      const end = pod && !isOver(pod) ? endOf(pod) : endAt(subject, ip);
      return end ? [[ip, end] as const] : [];
    }),
  );
}

function endOf(pod: ApiPod): End {
  return { key: targetOf(pod), node: pod.spec.nodeName ?? '' };
}

/** A new pod may have got the address of one that has ended. */
function endAt(subject: Subject, ip: string): End | undefined {
  const hasAddress = ({ spec, status }: ApiPod) => status?.podIP === ip && !spec.hostNetwork;
  const listed = all(subject.world, 'Pod').filter(hasAddress);
  const alive = listed.find((pod) => !isOver(pod));
  if (alive) return endOf(alive);
  const ended = justDeletedPods(subject).findLast(hasAddress) ?? listed[0];
  const place = ended ? podOf(subject, ended) : placeOfAddress(subject, ip);
  return place && { key: place.key, node: place.node, isGone: ['done', 'gone'].includes(place.lifecycle), place };
}

/** An address without a pod stands on the node whose range it is in. */
function placeOfAddress({ language, world }: Subject, ip: string): Pod | undefined {
  const address = parseIp(ip);
  const node = all(world, 'Node').find(({ spec }) => {
    const range = parseCidr(spec?.podCIDR ?? '');
    return address && range && contains(range, address);
  })?.metadata.name;
  if (node === undefined) return undefined;
  const names = { key: `gone/${ip}`, shape: 'pod', kind: '', name: ip, group: '', details: [] } as const;
  return { ...names, node, lifecycle: 'gone', isMissing: true, ...broken(trafficWords[language].gone) };
}
