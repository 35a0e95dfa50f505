/** The state of one program on one machine: a component, or a program of the learner. */
import { fileOn, isRemoved, isUnitStarted } from '../../../../sim/cluster/observe/machines.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import type { PartView, ProgramView } from '../../../cluster/parts-view.ts';
import { partOfProgram } from '../../../cluster/stand-ins.ts';
import { all, named } from '../../subject/objects.ts';
import { programWords } from '../../subject/program-words.ts';
import { isRecent } from '../ages.ts';
import { broken, emptyPlace, good, type State, type Thing, unrevealed, warning, working } from '../thing.ts';
import type { Machines } from './context.ts';

export type PlacedState = State & Pick<Thing, 'isMissing'>;

const idle = (word: string): State => ({ ...unrevealed, word });
const programStates = {
  running: good,
  paused: warning,
  waiting: warning,
  stopped: broken,
  unstarted: idle,
  connecting: idle,
  attached: idle,
};

const kubeletFiles = ['/var/lib/kubelet/config.yaml', '/etc/kubernetes/kubelet.conf'];

export function componentThing(key: string, name: string, state: PlacedState, id?: string): Thing {
  return { key, id, shape: 'component', kind: '', name, details: [], ...state };
}

export function partThingOf(machines: Machines, part: PartView): Thing {
  const { id, name, standIn } = part;
  return standIn
    ? programThingOf(standIn, machines.language)
    : componentThing(id, name, stateOfPart(machines, part), id);
}

/** A program that nothing starts leaves an empty place. One that is started and fails is broken. */
export function stateOfPart(machines: Machines, { health, host, id, name, state }: PartView): PlacedState {
  const { isBeingBuilt, words, world } = machines;
  if (health === 'unrevealed') return unrevealed;
  const isAbsent = (state === 'down' || state === 'notStarted') && isRemoved(world.kernel, id);
  // Installing the package starts the kubelet, which keeps exiting until it is configured.
  const keepsExiting = isBeingBuilt && name !== 'kubelet' && isUnitStarted(world.kernel, host, name);
  const isUnstarted =
    (state === 'notStarted' && !keepsExiting) ||
    (isAbsent && isBeingBuilt) ||
    (name === 'kubelet' && state === 'down' && awaitsJoin(machines, host));
  if (isUnstarted) return emptyPlace(words.notStarted);
  if (health === 'good') return good(words.running);
  if (health === 'working') return working(words.starting);
  if (name === 'kube-proxy' && state === 'down' && hasJustJoined(machines, host)) return working(words.starting);
  if (state === 'off') return emptyPlace(words.noPower);
  if (state === 'frozen' || state === 'refuses') return { health, word: words[state] };
  // systemd starts these two, so nothing of theirs was removed.
  const word = isAbsent && name !== 'kubelet' && name !== 'containerd' ? words.removed : words.down;
  return { ...broken(word), isMissing: isAbsent };
}

/** It has no Node, and kubeadm has not configured its kubelet, as after `kubeadm reset`. */
export function awaitsJoin({ isBeingBuilt, view, world }: Machines, host: string): boolean {
  if (isBeingBuilt || !view.nodes.some(({ name, state }) => name === host && state === 'unregistered')) return false;
  return kubeletFiles.every((path) => fileOn(world.kernel.state, host, path) === undefined);
}

function hasJustJoined({ world }: Machines, host: string): boolean {
  return isRecent(world, named(all(world, 'Node'), host)?.metadata.creationTimestamp);
}

export function programThingOf(program: ProgramView, language: Language, name = program.file): Thing {
  const state = programStates[program.state](programWords[language][program.state]);
  return componentThing(partOfProgram(program), name, state);
}

/** The learner's programs that replace no component. Each is named with its machine. */
export function otherProgramsOf({ focus, language, view }: Machines): Thing[] {
  const placed = view.nodes.flatMap(({ parts }) => parts.flatMap(({ standIn }) => standIn ?? []));
  const others = (focus?.programs ?? []).filter((program) => !placed.includes(program));
  const nameOf = ({ file, host }: ProgramView) => (host === 'laptop' ? file : `${host} ${file}`);
  return [
    ...new Map(others.map((each) => [partOfProgram(each), programThingOf(each, language, nameOf(each))])).values(),
  ];
}
