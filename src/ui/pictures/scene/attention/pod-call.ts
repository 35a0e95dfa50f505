/** Says which way `exec` or `logs` has taken to its pod, in a scene by node whose subject is containers. The step has to show that command, so a script's own stay out of it. */

import type { PodCall } from '../../subject/last-command.ts';
import type { Attention, ClusterScene } from '../cluster-scene.ts';
import { drawnNameOf } from '../signs.ts';
import { attentionWords } from './words.ts';

export function wayOfCall(
  call: PodCall | undefined,
  scene: ClusterScene,
  stepText: string,
): Pick<Attention, 'calledNode' | 'calledPod' | 'caption'> | undefined {
  if (!call || scene.kind !== 'byNode' || !scene.askedDetails.includes('container')) return undefined;
  if (!stepText.includes(`kubectl ${call.verb} `)) return undefined;
  const words = attentionWords[scene.language];
  for (const node of scene.nodes) {
    const pod = node.pods.listed.find(({ key, lifecycle }) => key === call.pod && lifecycle !== 'gone');
    if (!pod) continue;
    const way = [
      scene.plane.you.name,
      scene.isClosed ? 'control plane' : scene.plane.apiServer.name,
      words.kubeletOn(node.name),
      words.containerIn(drawnNameOf(pod)),
    ];
    return { calledNode: node.key, calledPod: pod.key, caption: `${call.verb}: ${way.join(' → ')}` };
  }
  return undefined;
}
