/** Pods as the scene shows them: the point in their lifecycle, a tone, and the status in kubectl's words. */
import type { PodView } from '../../cluster/parts-view.ts';
import { splitPodName } from '../../words/pod-name.ts';
import { isTrouble, type Lifecycle, type Pod, type PodCount, type Pods, type Tone } from './scene.ts';

const mostListed = 8;

const tones: Readonly<Record<Lifecycle, Tone>> = {
  ready: 'well',
  done: 'plain',
  leaving: 'plain',
  unready: 'waiting',
  failing: 'failing',
  waiting: 'waiting',
  wanted: 'waiting',
};

/** The order in which counts are shown. */
const lifecycles: readonly Lifecycle[] = ['ready', 'done', 'leaving', 'unready', 'failing', 'waiting', 'wanted'];

function lifecycleOf({ health, state }: PodView): Lifecycle {
  if (state === 'Terminating') return 'leaving';
  if (health === 'good') return 'ready';
  if (health === 'off') return 'done';
  if (health === 'working') return state === 'Running' ? 'unready' : 'waiting';
  return 'failing';
}

/** @param view  from `podView`, which hides nothing that `kubectl get pods` prints */
export function podOf(view: PodView): Pod {
  const { name, namespace, node, state } = view;
  const { end, gap, owner } = splitPodName(name);
  const key = `pod/${namespace}/${name}`;
  const lifecycle = lifecycleOf(view);
  return {
    key,
    id: key,
    owner,
    suffix: `${gap}${end}`,
    lifecycle,
    tone: tones[lifecycle],
    status: state,
    node,
  };
}

/** @param wanted  the number of further pods that their owner wants and that do not exist */
export function podsOf(pods: readonly Pod[], wanted?: { readonly owner: string; readonly count: number }): Pods {
  const { owner = '', count: lacking = 0 } = wanted ?? {};
  const outlines = Array.from(
    { length: Math.min(lacking, mostListed) },
    (_, index): Pod => ({
      key: `wanted/${owner}/${index}`,
      owner,
      suffix: '',
      lifecycle: 'wanted',
      tone: tones.wanted,
      status: '',
      node: '',
    }),
  );
  const sorted = [...pods, ...outlines].sort(
    (a, b) => lifecycles.indexOf(a.lifecycle) - lifecycles.indexOf(b.lifecycle),
  );
  const kept = new Set(sorted.toSorted((a, b) => Number(isTrouble(b)) - Number(isTrouble(a))).slice(0, mostListed));
  const counts = lifecycles.flatMap((lifecycle): PodCount[] => {
    const alike = sorted.filter((pod) => pod.lifecycle === lifecycle);
    const tone = (alike.find(isTrouble) ?? alike[0])?.tone;
    return tone === undefined ? [] : [{ lifecycle, tone, count: lifecycle === 'wanted' ? lacking : alike.length }];
  });
  return { listed: sorted.filter((pod) => kept.has(pod)), counts, total: pods.length + lacking };
}
