/** The entries of `picture` choose a workload, even a deleted one, or else a namespace. Without them, the picture follows the latest round. */

import { workloadKindIn } from '../../../../sim/cluster/observe/close-ups/tally.ts';
import { objectNamed, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import { deletionOf as podDeletionOf, replicasOf } from '../../controls/objects.ts';
import { copySwitchesOf } from '../../controls/switches.ts';
import type { Mechanism } from '../../mechanism/mechanism.ts';
import { hasEntry, targetsOfEntries } from '../../subject/entries.ts';
import { laterPartsOf, type Subject } from '../../subject/subject.ts';
import { workloadNamed } from '../../subject/workloads.ts';
import { correctionCloseUp, workloadCloseUp } from './controller.ts';
import type { ControllerCloseUp } from './data.ts';
import { deletionOf, namespaceCloseUp } from './namespace.ts';
import { narrateNamespace } from './namespace-narrator.ts';
import { WorkloadNarrator } from './narrator.ts';
import { situationOf, touchedLast } from './situation.ts';
import { controllerWords } from './words.ts';

/** On a phone, more pods stand too close for a finger, and only the first can be deleted. */
const mostBesideEachOther = 7;

export const controllerMechanism: Mechanism<ControllerCloseUp> = {
  pictureOf(subject) {
    const { state, words, id, namespace } = choiceOf(subject);
    if (namespace) return namespaceCloseUp(deletionOf(state, namespace), words);
    const situation = situationOf(state, id ?? touchedLast(state));
    const isSlide = hasEntry(subject.entries, 'stage');
    return (isSlide ? correctionCloseUp(situation, words) : undefined) ?? workloadCloseUp(situation, words);
  },
  narrate(subject, change) {
    const { state, words, id, namespace } = choiceOf(subject);
    return namespace ? narrateNamespace(state, namespace, words) : new WorkloadNarrator(state, id, change, words);
  },
  controlsOf(subject, { loop }) {
    const { world, language } = subject;
    const { state, id, namespace } = choiceOf(subject);
    const switches = copySwitchesOf(state, 'kube-controller-manager', language).filter(
      ({ isOn }) => !isOn || !laterPartsOf(subject).includes('manager'),
    );
    if (namespace) return switches;
    const { stored, strays } = situationOf(state, id ?? touchedLast(state));
    const workload = stored && workloadNamed(world, stored.id);
    const { items } = loop.pods;
    const ids = items.slice(0, items.length > mostBesideEachOther ? 1 : undefined).map((tile) => tile.id);
    const pods = [...(stored?.active.slice(0, items.length) ?? []), ...strays.slice(0, items.length)];
    const deletions = pods.flatMap((pod) => podDeletionOf(pod, language)).filter(({ at }) => ids.includes(at));
    return [...(workload ? replicasOf(workload, language) : []), ...switches, ...deletions];
  },
};

function choiceOf({ entries, language, world }: Subject) {
  const { state } = world.kernel;
  const targets = targetsOfEntries(entries);
  const ids = targets.filter(workloadKindIn);
  const id = ids.find((each) => objectNamed(state, each)) ?? ids[0];
  const namespace = id ? undefined : targets.map(partsOfTarget).find(({ kind }) => kind === 'namespace')?.name;
  return { state, words: controllerWords[language], id, namespace };
}
