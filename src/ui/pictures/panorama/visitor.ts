/** The pod that keeps sending requests: where it runs, and why it is silent. */
import { partsOfTarget } from '../../../sim/cluster/observe/objects.ts';
import { processesOfPod } from '../../../sim/cluster/observe/processes.ts';
import { all, named } from '../subject/objects.ts';
import type { Subject } from '../subject/subject.ts';
import { broken, emptyPlace, good, type Thing, unrevealed, warning } from './panorama.ts';
import { wordsIn } from './words.ts';

export interface Visitor {
  readonly thing: Thing;
  /** The node whose rules its requests take; empty if it has none with power. */
  readonly node: string;
}

export function visitorOf({ focus, language, world }: Subject, target: string): Visitor {
  const words = wordsIn[language];
  const { name, namespace } = partsOfTarget(target);
  const own = { key: target, id: target, name, isLit: true };
  if (focus?.isSecret) return { thing: { ...own, ...unrevealed }, node: '' };
  const pod = named(all(world, 'Pod', namespace), name);
  if (!pod) return { thing: { ...own, ...emptyPlace(words.gone) }, node: '' };
  const node = pod.spec.nodeName ?? '';
  const placed = { ...own, detail: node === '' ? undefined : words.at(node) };
  const { state } = world.kernel;
  if (state.hosts.get(node)?.powered === false) return { thing: { ...placed, ...emptyPlace(words.noPower) }, node: '' };
  const processes = processesOfPod(state, pod).filter(({ exitCode }) => exitCode === undefined);
  const isFrozen = processes.some(({ paused }) => paused);
  const running = isFrozen ? warning(words.frozen) : good('');
  return { thing: { ...placed, ...(processes.length === 0 ? broken(words.down) : running) }, node };
}
