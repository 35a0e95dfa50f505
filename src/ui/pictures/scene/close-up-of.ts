/** The close-up that an entry `close-up/NAME` asks for. The other entries choose its Service, workload, pod or node. */

import type { CLOSE_UPS } from '../../../lessons/format/lesson/pictures.ts';
import { apiServerMechanism } from '../close-ups/api-server/mechanism.ts';
import type { CloseUp } from '../close-ups/close-up.ts';
import { controllerMechanism } from '../close-ups/controller/mechanism.ts';
import { etcdMechanism } from '../close-ups/etcd/mechanism.ts';
import { kubeletMechanism } from '../close-ups/kubelet/mechanism.ts';
import { packetMechanism } from '../close-ups/packet/mechanism.ts';
import { podNetworkMechanism } from '../close-ups/pod-network/mechanism.ts';
import { schedulerMechanism } from '../close-ups/scheduler/mechanism.ts';
import { inParts } from '../mechanism/in-parts.ts';
import type { Mechanism } from '../mechanism/mechanism.ts';
import type { Subject } from '../subject/subject.ts';

export const closeUps: ReadonlyMap<string, Mechanism<CloseUp>> = new Map<
  (typeof CLOSE_UPS)[number],
  Mechanism<CloseUp>
>([
  ['api-server', inParts(apiServerMechanism)],
  ['etcd', inParts(etcdMechanism)],
  ['scheduler', inParts(schedulerMechanism)],
  ['kubelet', inParts(kubeletMechanism)],
  ['pod-network', inParts(podNetworkMechanism)],
  ['packet', inParts(packetMechanism)],
  ['controller', inParts(controllerMechanism)],
]);

/** @returns undefined if there is no such close-up, or nothing for it to show */
export function closeUpOf(name: string, subject: Subject): CloseUp | undefined {
  const { world } = subject.focus?.real ?? subject;
  return world && closeUps.get(name)?.pictureOf({ ...subject, world });
}
