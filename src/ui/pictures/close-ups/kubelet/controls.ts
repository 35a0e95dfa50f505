/** The controls of the kubelet's close-up: the switches of the kubelet and its machine, and the stopping and deleting of the first pods. */

import type { NodePod } from '../../../../sim/cluster/observe/close-ups/node-pods.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { asVerb, type PictureControl, type Press } from '../../controls/control.ts';
import { deletionOf } from '../../controls/objects.ts';
import { switchOf } from '../../controls/switches.ts';
import { endOfName, podSuffixOf } from '../../subject/pods.ts';
import { leadingPods } from './data.ts';
import { rankedPods } from './kubelet.ts';
import type { NodeReading } from './node.ts';
import { isRunning } from './situation.ts';
import type { KubeletWords } from './words.ts';

/** As in the table of `crictl ps`. */
const idLength = 13;
/** Enough for a clean exit. */
const graceSeconds = 5;

export function controlsOfNode(
  node: NodeReading,
  chosen: ReadonlySet<string>,
  language: Language,
  words: KubeletWords,
): PictureControl[] {
  const { host, state } = node;
  const [first = [], ...others] = rankedPods(node, { chosen })
    .slice(0, leadingPods)
    .map(({ pod }) => [...stopOf(node, pod, words), ...(pod.stored ? deletionOf(pod.stored, language) : [])]);
  return [
    ...switchOf(state, `${host}/kubelet`, language),
    ...first,
    ...switchOf(state, host, language),
    ...others.flat(),
  ];
}

function stopOf({ host, isRuntimeActive }: NodeReading, pod: NodePod, words: KubeletWords): Press[] {
  const running = pod.containers.filter(isRunning);
  const container = running.find(({ kind }) => kind === 'main') ?? running[0];
  if (!container?.newest || !isRuntimeActive) return [];
  const line = `ssh ${host} crictl stop -t ${graceSeconds} ${container.newest.id.slice(0, idLength)}`;
  const [name, label] = [`${words.stop} ${endOfName(pod.name, host)}`, words.stopContainer(container.name, pod.name)];
  return [
    {
      kind: 'send',
      at: `container/${pod.uid}`,
      name,
      label,
      verb: asVerb(`${words.stop} ${podSuffixOf(pod.name)}`),
      line,
    },
  ];
}
