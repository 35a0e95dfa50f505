/** The close-ups as plain data, with all their words. `ink/close-ups` lays them out in characters, and `web/close-ups` for the page. */

import type { Language } from '../../../sim/lib/language.ts';
import type { ApiServerCloseUp } from './api-server/data.ts';
import type { ControllerCloseUp } from './controller/data.ts';
import type { EtcdCloseUp } from './etcd/data.ts';
import type { KubeletCloseUp } from './kubelet/data.ts';
import type { PacketCloseUp } from './packet/data.ts';
import type { PodNetworkCloseUp } from './pod-network/data.ts';
import type { SchedulerCloseUp } from './scheduler/data.ts';

export interface CloseUpTab {
  readonly kind: 'closeUp';
  describe(language: Language): CloseUp;
}

export type CloseUp =
  | ApiServerCloseUp
  | ControllerCloseUp
  | EtcdCloseUp
  | KubeletCloseUp
  | PacketCloseUp
  | PodNetworkCloseUp
  | SchedulerCloseUp;
