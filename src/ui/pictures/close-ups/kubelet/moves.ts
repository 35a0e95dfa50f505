/** What travels in each step of the kubelet's replay. A call to the runtime has its name in CRI. */
import { clip } from '../../../words/line.ts';
import type { Move } from '../frame.ts';
import type { Place } from './data.ts';
import type { NodeReading, Outage } from './node.ts';
import type { SituationKind } from './situation.ts';
import type { Terms } from './situation-words.ts';
import type { KubeletWords } from './words.ts';

/** The controller manager acts through the API server, so it has that place. */
type Party = Place | 'manager';
export type Message = readonly [from: Party, to: Party, label: string, fate?: 'lost'];

const longestLabel = 16;

/** A message is also lost if an outage has cut its way. */
export function moveOf([from, to, label, fate]: Message, node: NodeReading, pod = ''): Move {
  const names: Readonly<Record<Party, string>> = {
    api: 'API server',
    manager: 'controller manager',
    manifests: 'manifests',
    node: node.host,
    kubelet: 'kubelet',
    runtime: 'containerd',
    pod,
  };
  const stopOf = (party: Party) => ({ key: party === 'manager' ? 'api' : party, name: names[party] });
  const passes = (party: Party) => party === from || party === to;
  const isCut =
    (passes('kubelet') && !node.isKubeletActive) ||
    (passes('runtime') && !node.isRuntimeActive) ||
    (passes('api') && passes('kubelet') && node.outages.includes('api'));
  return { label: clip(label, longestLabel), from: stopOf(from), to: [stopOf(to)], isLost: isCut || fate === 'lost' };
}

/** What brings a pod into a situation, or fails to take it further. */
export function messageOf(kind: SituationKind, terms: Terms, { messages }: KubeletWords): Message {
  switch (kind) {
    case 'unseen':
    case 'halted':
    case 'off':
      return ['api', 'kubelet', messages.spec];
    case 'mounting':
      return ['kubelet', 'pod', messages.volumes];
    case 'sandbox':
      return ['kubelet', 'runtime', 'RunPodSandbox'];
    case 'network':
      return ['runtime', 'pod', terms.ip || 'hostNetwork'];
    case 'findingImage':
      return ['kubelet', 'runtime', 'ImageStatus'];
    case 'pulling':
      return ['kubelet', 'runtime', 'PullImage'];
    case 'pullBackOff':
      return ['kubelet', 'runtime', 'PullImage', 'lost'];
    case 'init':
    case 'starting':
    case 'restarting':
      return ['kubelet', 'runtime', 'StartContainer'];
    case 'started':
    case 'unwatched':
      return ['runtime', 'kubelet', 'Running'];
    case 'probing':
      return ['kubelet', 'pod', `${terms.probe}?`];
    case 'probeFails':
    case 'unready':
      return ['kubelet', 'pod', `${terms.probe}?`, 'lost'];
    case 'gated':
      return ['kubelet', 'api', 'ContainersReady'];
    case 'ready':
      return ['kubelet', 'api', 'Ready'];
    case 'blocked':
      return ['kubelet', 'api', 'Warning'];
    case 'exited':
    case 'dead':
      return ['runtime', 'kubelet', terms.exit];
    case 'crashBackOff':
      return ['kubelet', 'api', 'CrashLoopBackOff'];
    case 'preStop':
      return ['kubelet', 'pod', 'preStop'];
    case 'stopping':
      return ['kubelet', 'runtime', 'StopContainer'];
    case 'sigterm':
      return ['runtime', 'pod', 'SIGTERM'];
    case 'stopped':
      return terms.isKilled ? ['runtime', 'pod', 'SIGKILL'] : ['kubelet', 'runtime', 'StopPodSandbox'];
    case 'completed':
      return ['kubelet', 'api', 'Succeeded'];
    case 'failed':
      return ['kubelet', 'api', 'Failed'];
  }
}

/** What is lost when an outage begins, and arrives again when it ends. */
export function messageAcross(outage: Outage, { messages }: KubeletWords): Message {
  if (outage === 'api') return ['kubelet', 'api', messages.status];
  return outage === 'runtimeFrozen' || outage === 'runtimeStopped'
    ? ['kubelet', 'runtime', 'ListContainers']
    : ['api', 'kubelet', messages.specs];
}
