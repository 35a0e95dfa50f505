/** The tile of a pod: the end of its name, and how far it has come. */
import type { PodView } from '../cluster/parts-view.ts';
import type { PodLifecycle, PodTile } from './panorama.ts';
import { podKey, type Stray } from './subject.ts';
import type { Words } from './words.ts';

/** The cluster's own pods and those of add-ons are drawn only when they are the subject or in trouble. */
export function isOfSystem(namespace: string): boolean {
  return /^kube-|-system$|-operator$|^(cert-manager|ingress-nginx|local-path-storage|nginx-gateway|traefik)$/.test(
    namespace,
  );
}

/** Kubernetes generates the end of a name, and a template's hash, without vowels. */
const generatedName = /^(.+?)(?:-[bcdfghj-np-tv-z2-9]{6,10}|-\d{8})?-([bcdfghj-np-tv-z\d]{5})$/;

function namesOf(fullName: string): Pick<PodTile, 'group' | 'name'> {
  const [, group = '', name = fullName] = generatedName.exec(fullName) ?? [];
  return { group, name };
}

export function lifecycleOf({ health, node, state }: Pick<PodView, 'health' | 'node' | 'state'>): PodLifecycle {
  if (state === 'Terminating') return 'leaving';
  if (node === '') return 'waiting';
  if (/^(Completed|Succeeded|Failed|Evicted)$/.test(state)) return 'done';
  if (state === 'Running') return health === 'working' ? 'running' : 'ready';
  return /^(CrashLoop|Error|OOM)/.test(state) ? 'running' : 'starting';
}

export function podTile(pod: PodView, words: Words): PodTile {
  const { health, restarts, state } = pod;
  const key = podKey(pod);
  const word = state !== 'Running' ? state : health === 'good' ? 'Ready' : words.notReady;
  return {
    ...namesOf(pod.name),
    key,
    id: key,
    health,
    word: health === 'unrevealed' ? '' : word,
    detail: '',
    lifecycle: lifecycleOf(pod),
    restarts,
    isLit: false,
    isFenced: false,
  };
}

export function strayTile({ health, key, name, lifecycle, word }: Stray): PodTile {
  return { ...namesOf(name), key, health, word, lifecycle, detail: '', restarts: 0, isLit: true, isFenced: false };
}
