/** The input from which the scene of the machines is built, and the state of a program. */
import type { Predicate } from '../../../../lessons/format/task/goal.ts';
import { isRemoved, isUnitStarted } from '../../../../sim/cluster/observe/machines.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { createClusterReader } from '../../../cluster/cluster-view.ts';
import type { ClusterView, PartView } from '../../../cluster/parts-view.ts';
import { withStandIns } from '../../../cluster/stand-ins.ts';
import type { Subject } from '../../subject/subject.ts';
import type { Note, Tone } from '../scene.ts';
import { type MachineWords, machineWordsIn } from './words.ts';

export interface Context extends Subject {
  /** The complete view, even while the task is secret. */
  readonly view: ClusterView;
  /** Show no more than `kubectl get` tells. */
  readonly isSecret: boolean;
  /** The cluster is built on bare machines, so what does not exist yet is no fault. */
  readonly isBeingBuilt: boolean;
  readonly words: MachineWords;
}

export interface State {
  readonly tone: Tone;
  readonly text: string;
  readonly isMissing?: boolean;
}

/** A place with its notes. */
export interface Noted<Drawn> {
  readonly place: Drawn;
  readonly notes: readonly Note[];
}

const readers = new WeakMap<World, () => ClusterView>();

export function contextOf(subject: Subject): Context {
  const { focus, language, world } = subject;
  const read = readers.get(world) ?? createClusterReader(() => world);
  readers.set(world, read);
  return {
    ...subject,
    view: withStandIns(read(), focus?.programs),
    isSecret: focus?.isSecret === true,
    isBeingBuilt: world.spec.machines === 'bare',
    words: machineWordsIn[language],
  };
}

/** A trouble is a symptom, and anything else a fact. */
export function noteOf({ text, tone }: State, at?: string): Note {
  return { moment: tone === 'failing' || tone === 'waiting' ? 'symptom' : 'fact', tone, at, text };
}

/** The names in the entries `KIND/NAME` of these kinds. */
export function namesIn({ entries }: Subject, ...kinds: readonly string[]): string[] {
  return entries.flatMap((entry) => (kinds.includes(entry.split('/')[0] ?? '') ? entry.split('/').slice(1, 2) : []));
}

/** The goals whose own request has failed when it was last sent. */
export function failedRequests({ focus }: Subject): Predicate[] {
  return Object.entries(focus?.lesson.goals ?? {}).flatMap(([id, { predicate }]) =>
    focus?.goals[id]?.passed === 0 ? predicate : [],
  );
}

export function stateOfPart(
  { isBeingBuilt, words, world }: Context,
  { health, host, id, name, state }: PartView,
): State {
  if (health === 'good') return { tone: 'well', text: words.running };
  if (health === 'working') return { tone: 'waiting', text: words.starting };
  if (state === 'frozen' || state === 'refuses') return { tone: 'failing', text: words[state] };
  if (state === 'off') return { tone: 'failing', text: words.noPower, isMissing: true };
  const isMissing = isRemoved(world.kernel, id);
  // Installing the package starts the kubelet, which keeps exiting until it is configured.
  const keepsExiting = isBeingBuilt && name !== 'kubelet' && isUnitStarted(world.kernel, host, name);
  return (state === 'notStarted' && !keepsExiting) || (isMissing && isBeingBuilt)
    ? { tone: 'plain', text: words.notStarted, isMissing: true }
    : { tone: 'failing', text: words.notRunning, isMissing };
}
