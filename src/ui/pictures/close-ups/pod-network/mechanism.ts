import { namesMechanism } from '../../../../lessons/format/lesson/pictures.ts';
import { fullTarget } from '../../../../lessons/run/moments/target.ts';
import { partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import type { Mechanism } from '../../mechanism/mechanism.ts';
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
  const named = entries.filter((entry) => entry === 'laptop' || (entry.includes('/') && !namesMechanism(entry)));
  const service = named.map(fullTarget).find((target) => target.startsWith('service/'));
  const [caller, target] = named
    .filter((entry) => fullTarget(entry) !== service)
    .map((entry) => endNamed(world, entry));
  const selected = service && selectionOf(world, service);
  return {
    caller,
    target: selected ? podOf(world, selected) : typeof target === 'object' ? target : undefined,
    service: service?.slice('service/'.length),
    inputs: world.inputs.slice(-inputsSearched),
    sinceUs: focus?.stepBeganAtUs ?? focus?.beganAtUs,
  };
}

function endNamed(world: World, entry: string): Pod | string | undefined {
  if (entry === 'laptop') return entry;
  return /^(node|machine)\//.test(entry)
    ? callerOn(world.kernel.state, partsOfTarget(entry).name)
    : podOf(world, entry);
}

function podOf(world: World, entry: string): Pod | undefined {
  const pods = podsOfEntry(world, entry);
  return pods.find(({ metadata }) => metadata.deletionTimestamp === undefined) ?? pods[0];
}
