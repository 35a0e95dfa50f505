/** The entries of `picture` choose a workload, even a deleted one, or else a namespace. Without them, the picture follows the latest round. */
import { workloadKindIn } from '../../../../sim/cluster/observe/close-ups/tally.ts';
import { objectNamed, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { Subject } from '../../scene/subject.ts';
import type { Mechanism } from '../../slowly/narrator.ts';
import { textFor } from '../../text/language.ts';
import { workloadCloseUp } from './controller.ts';
import type { ControllerCloseUp } from './data.ts';
import { deletionOf, namespaceCloseUp } from './namespace.ts';
import { narrateNamespace } from './namespace-narrator.ts';
import { WorkloadNarrator } from './narrator.ts';
import { situationOf, touchedLast } from './situation.ts';

export const controllerMechanism: Mechanism<ControllerCloseUp> = {
  pictureOf(subject) {
    const { state, words, id, namespace } = choiceOf(subject);
    if (namespace) return namespaceCloseUp(deletionOf(state, namespace), words.controller);
    return workloadCloseUp(situationOf(state, id ?? touchedLast(state)), words);
  },
  narrate(subject, change) {
    const { state, words, id, namespace } = choiceOf(subject);
    return namespace
      ? narrateNamespace(state, namespace, words.controller)
      : new WorkloadNarrator(state, id, change, words);
  },
};

function choiceOf({ entries, language, world }: Subject) {
  const { state } = world.kernel;
  const ids = entries.flatMap((entry) => {
    const [kind, { namespace, name }] = [workloadKindIn(entry), partsOfTarget(entry)];
    return kind && name ? `${kind.toLowerCase()}/${namespace}/${name}` : [];
  });
  const id = ids.find((each) => objectNamed(state, each)) ?? ids[0];
  const namespace = id ? undefined : entries.map(partsOfTarget).find(({ kind }) => kind === 'namespace')?.name;
  return { state, words: textFor(language).xray.closeUps, id, namespace };
}
