/** The words of the close-ups. Kubernetes' own terms and messages are not translated. */

import { apiServerEnglish, apiServerSpanish } from './api-server/words.ts';
import { controllerEnglish, controllerSpanish } from './controller/words.ts';
import { etcdEnglish, etcdSpanish } from './etcd/words.ts';
import { kubeletEnglish, kubeletSpanish } from './kubelet/words.ts';
import { packetEnglish, packetSpanish } from './packet/words.ts';
import { podNetworkEnglish, podNetworkSpanish } from './pod-network/words.ts';
import { schedulerEnglish, schedulerSpanish } from './scheduler/words.ts';

export const closeUpsEnglish = {
  gone: 'gone',
  standsBy: (host: string, leader: string) =>
    `The copy on ${host} stands by. This is the work of the one on ${leader}.`,
  replaced: (host: string, leader: string) => `The copy on ${host} has stopped. The one on ${leader} does the work.`,
  apiServer: apiServerEnglish,
  etcd: etcdEnglish,
  scheduler: schedulerEnglish,
  kubelet: kubeletEnglish,
  podNetwork: podNetworkEnglish,
  packet: packetEnglish,
  controller: controllerEnglish,
};

export type CloseUpWords = typeof closeUpsEnglish;

export const closeUpsSpanish: CloseUpWords = {
  gone: 'borrado',
  standsBy: (host, leader) => `La copia de ${host} está en espera. Este es el trabajo de la de ${leader}.`,
  replaced: (host, leader) => `La copia de ${host} se detuvo. La de ${leader} hace el trabajo.`,
  apiServer: apiServerSpanish,
  etcd: etcdSpanish,
  scheduler: schedulerSpanish,
  kubelet: kubeletSpanish,
  podNetwork: podNetworkSpanish,
  packet: packetSpanish,
  controller: controllerSpanish,
};
