/** The tile of a pod: the end of its name, and how far it has come. */
import type { PodView } from '../../cluster/parts-view.ts';
import { splitPodName } from '../../words/pod-name.ts';
import type { PodLifecycle, PodTile } from './panorama.ts';

export function tileOf(view: PodView): PodTile {
  const { end: suffix, gap, owner } = splitPodName(view.name);
  const [key, node] = [`pod/${view.namespace}/${view.name}`, view.node];
  const end = /-(\w{5})$/.exec(gap + suffix)?.[1];
  const names = end === undefined ? { group: '', name: view.name } : { group: owner, name: end };
  return {
    key,
    id: key,
    node,
    ...names,
    isLit: true,
    health: view.health,
    word: view.state,
    lifecycle: lifecycleOf(view),
  };
}

function lifecycleOf({ health, node, state }: PodView): PodLifecycle {
  if (state === 'Terminating') return 'leaving';
  if (node === '') return 'waiting';
  if (/^(Completed|Succeeded|Failed|Evicted)$/.test(state)) return 'done';
  if (state === 'Running') return health === 'working' ? 'running' : 'ready';
  return /^(CrashLoop|Error|OOM)/.test(state) ? 'running' : 'starting';
}
