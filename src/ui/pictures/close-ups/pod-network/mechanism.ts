import type { Entry } from '../../../../lessons/run/picture-entry.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import type { Mechanism } from '../../mechanism/mechanism.ts';
import { targetsOfEntries } from '../../subject/entries.ts';
import { selectionOf } from '../../subject/services.ts';
import { laterPartsOf, type Subject } from '../../subject/subject.ts';
import { podsOfEntry } from '../../subject/workloads.ts';
import { callerOn, choose, type Wish } from './choice.ts';
import { controlsOfCrossing } from './controls.ts';
import type { Crossing } from './crossing.ts';
import type { PodNetworkCloseUp } from './data.ts';
import { narratePodNetwork } from './narrator.ts';
import { closeUpOfCrossing } from './pod-network.ts';
import { podNetworkWithout } from './without.ts';
import { podNetworkWords } from './words.ts';

const inputsSearched = 200;

const lastCrossing = memoizeLast<Crossing | undefined>();
const lastPicture = memoizeLast<PodNetworkCloseUp>();

export const podNetworkMechanism: Mechanism<PodNetworkCloseUp> = {
  followsReads: true,
  pictureOf(subject) {
    const { state } = subject.world.kernel;
    const [crossing, words] = [crossingNow(subject), wordsOf(subject)];
    return lastPicture([crossing, words], () => closeUpOfCrossing(state, crossing, words));
  },
  controlsOf(subject) {
    const crossing = crossingNow(subject);
    return crossing ? controlsOfCrossing(subject, crossing, wordsOf(subject)) : [];
  },
  narrate: (subject, change) =>
    narratePodNetwork(
      subject.world.kernel.state,
      () => wishOf(subject),
      change,
      wordsOf(subject),
      laterPartsOf(subject),
    ),
  without: podNetworkWithout,
};

function wordsOf({ language }: Subject) {
  return podNetworkWords[language];
}

/** A key that is pressed redraws the screen, but changes nothing in the cluster. */
function crossingNow(subject: Subject): Crossing | undefined {
  const { entries, focus, world } = subject;
  const { state } = world.kernel;
  return lastCrossing([state, state.now, state.steps, world.inputs.at(-1), focus?.stepBeganAtUs, ...entries], () =>
    choose(state, wishOf(subject)),
  );
}

/** The first pod or `laptop` calls the next pod or the Service. A workload or a node stands for one of its pods. */
function wishOf({ entries, focus, world }: Subject): Wish {
  const service = targetsOfEntries(entries).find((target) => target.startsWith('service/'));
  const [caller, target] = entries
    .filter((entry) => !('target' in entry && entry.target === service))
    .flatMap((entry) => endsNamed(world, entry));
  const selected = service && selectionOf(world, service);
  return {
    caller,
    target: selected ? podOf(world, selected) : typeof target === 'object' ? target : undefined,
    service: service?.slice('service/'.length),
    inputs: world.inputs.slice(-inputsSearched),
    sinceUs: focus?.stepBeganAtUs ?? focus?.beganAtUs,
  };
}

/** An end that does not exist keeps its place in the order. */
function endsNamed(world: World, entry: Entry): (Pod | string | undefined)[] {
  if (entry.kind === 'client') return entry.name === 'laptop' ? [entry.name] : [];
  if (entry.kind === 'node' || entry.kind === 'machine') return [callerOn(world.kernel.state, entry.name)];
  return 'target' in entry ? [podOf(world, entry.target)] : [];
}

function podOf(world: World, entry: string): Pod | undefined {
  const pods = podsOfEntry(world, entry);
  return pods.find(({ metadata }) => metadata.deletionTimestamp === undefined) ?? pods[0];
}
