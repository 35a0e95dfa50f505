/** The close-up of the namespace controller: a deleted namespace should hold nothing, and stays until it does. */
import { cachedContent, haltOf, keyStatus } from '../../../../sim/cluster/observe/close-ups/control-loop.ts';
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { objects, text } from '../../../../sim/lib/fields.ts';
import type { Health } from '../../../words/health.ts';
import { actingCopy } from '../pieces.ts';
import {
  apiCell,
  type Contents,
  cell,
  comparison,
  duration,
  errorCell,
  haltStatus,
  keyCell,
  namesOf,
  plain,
  restingContents,
  stationsOf,
} from './cells.ts';
import type { ControllerCloseUp, Part } from './data.ts';
import type { LoopWords } from './loop-words.ts';
import { sumOf } from './sum.ts';
import type { ControllerWords } from './words.ts';

const controller = 'namespace-controller';

export type NamespacePhase = 'active' | 'waiting' | 'deleting' | 'held' | 'gone';
type Deletion = ReturnType<typeof deletionOf>;

const healthOf: Readonly<Record<NamespacePhase, Health>> = {
  active: 'good',
  waiting: 'working',
  deleting: 'working',
  held: 'warning',
  gone: 'off',
};

export function deletionOf(state: KernelState, name: string) {
  const manager = actingCopy(state, 'kube-controller-manager');
  const namespace = objectNamed(state, `namespace/${name}`);
  const content = manager ? cachedContent(manager, name) : [];
  const key = manager && keyStatus(state, manager, controller, name);
  const held = content.find(({ metadata }) => metadata.deletionTimestamp && metadata.finalizers?.length);
  const progress = held ? 'held' : key?.isDeleting ? 'deleting' : 'waiting';
  const phase: NamespacePhase = !namespace ? 'gone' : namespace.metadata.deletionTimestamp ? progress : 'active';
  const obstacle = text(
    objects(namespace, 'status', 'conditions').find((each) => text(each, 'status') === 'True'),
    'reason',
  );
  return {
    state,
    name,
    manager,
    phase,
    held,
    key,
    obstacle,
    found: content.length,
    halt: haltOf(state, manager, [controller]),
  };
}

export function namespaceCloseUp(deletion: Deletion, all: ControllerWords, lit?: Part): ControllerCloseUp {
  const { state, name, phase, halt, key, held, found } = deletion;
  const words = all.loop;
  const isTerminating = phase !== 'active' && phase !== 'gone';
  const point = halt ? all.narration.halts[halt] : all.narration.namespace[phase];
  const status =
    phase === 'held'
      ? cell('warning', `▲ ${words.awaitsFinalizer}`)
      : isTerminating
        ? cell('working', `◐ ${words.working}`)
        : cell('off', words.idle);
  const finalizers = held
    ? [`${held.kind} ${held.metadata.name}: finalizer ${held.metadata.finalizers?.join(', ')}`]
    : [];
  return {
    of: 'controller',
    headline: { health: halt ? 'broken' : healthOf[phase], text: point.replace(/\.$/, '') },
    spoken: [`${controller}, Namespace ${name}.`, point, ...finalizers],
    notes: finalizers.map((note) => ({ health: 'warning', text: note })),
    links: [],
    loop: {
      controller,
      subject: plain(`Namespace ${name}`, namesOf(name)),
      status: halt ? haltStatus(halt, false, words) : status,
      stations: stationsOf(contentsOf(deletion, isTerminating && !halt, words), words, lit),
      api: key?.failure
        ? errorCell(key.failure)
        : apiCell(state, isTerminating ? 'warning' : 'unrevealed', storedFacts(deletion, words), words),
      pods: { items: [], more: 0 },
      isHalted: halt !== undefined,
      hasWrite: halt === undefined,
      lit,
    },
    sum: isTerminating && !halt ? sumOf(0, found, false, all) : [],
    sets: [],
    actionsTitle: all.lastActions,
    actions: [],
  };
}

function contentsOf(
  { name, manager, phase, halt, key, found }: Deletion,
  isAtWork: boolean,
  words: LoopWords,
): Contents {
  const cache = [plain(words.objects(found), String(found))];
  if (!isAtWork)
    return {
      ...restingContents(halt, words),
      ...(manager && { cache }),
      ...(key?.dueInUs !== undefined && { queue: [keyCell(name)] }),
    };
  return {
    watch: [cell('off', words.quiet)],
    cache,
    queue: [keyCell(name), ...(key?.dueInUs === undefined ? [] : [cell('off', words.dueIn(duration(key.dueInUs)))])],
    reconcile: comparison(0, found, words),
    write:
      phase === 'waiting'
        ? [cell('off', words.waits)]
        : [
            plain(words.deleteContent),
            phase === 'held' ? cell('warning', '▲ finalizer') : cell('working', `◐ ${words.sending}`),
          ],
  };
}

function storedFacts({ name, phase, held, obstacle }: Deletion, words: LoopWords): string[] {
  if (phase === 'gone') return namesOf(name).map((each) => words.absent(each, 0));
  if (phase === 'active') return ['Active'];
  const reasons = held ? namesOf(held.metadata.name).map((each) => words.remains(`${held.kind} ${each}`)) : [obstacle];
  return [...reasons.filter(Boolean).map((reason) => `Terminating · ${reason}`), 'Terminating'];
}
