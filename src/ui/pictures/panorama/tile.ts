/** The tile of a pod: the end of its name, and how far it has come. */
import type { PodView } from '../../cluster/parts-view.ts';
import { podOf } from '../scene/pods.ts';
import type { PodLifecycle, PodTile } from './panorama.ts';

export function tileOf(view: PodView): PodTile {
  const { id, key, node, owner, suffix } = podOf(view);
  const end = /-(\w{5})$/.exec(suffix)?.[1];
  const names = end === undefined ? { group: '', name: view.name } : { group: owner, name: end };
  return { key, id, node, ...names, isLit: true, health: view.health, word: view.state, lifecycle: lifecycleOf(view) };
}

function lifecycleOf({ health, node, state }: PodView): PodLifecycle {
  if (state === 'Terminating') return 'leaving';
  if (node === '') return 'waiting';
  if (/^(Completed|Succeeded|Failed|Evicted)$/.test(state)) return 'done';
  if (state === 'Running') return health === 'working' ? 'running' : 'ready';
  return /^(CrashLoop|Error|OOM)/.test(state) ? 'running' : 'starting';
}
