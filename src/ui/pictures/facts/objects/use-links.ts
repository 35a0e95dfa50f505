/** The links of kind `use`. Each exists only while it is true. */
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { liveContainersOf } from '../../../../sim/cluster/observe/pod-contents.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { targetOf, textAt, textsAt } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { broken, good, type Link, type State, type Thing, working } from '../thing.ts';
import { bindingNamed, endsOfBinding, linksOfQuestions } from './access.ts';
import { isBaseOf, isKustomization, namespaceOfOverlay } from './kustomization.ts';
import { comparedObjectsOf } from './manifest.ts';
import { referencesOf, usersOf } from './references.ts';
import { stateOfCopies, valuesHeldByPod } from './settings.ts';
import { objectWordsIn } from './words.ts';

type Drawn = ReadonlyMap<string, Thing>;

/** @returns the links of kind `use` between these things */
export function linksOfUse(subject: Subject, things: readonly Thing[]): Link[] {
  const drawn: Drawn = new Map(things.map((thing) => [thing.key, thing]));
  const all = [...linksOfQuestions(subject), ...things.flatMap((thing) => linksOf(subject, thing, drawn))];
  const shown = all.filter(({ from, to }) => from !== to && drawn.has(from) && drawn.has(to));
  return [...new Map(shown.map((each) => [`${each.from} ${each.to}`, each])).values()];
}

function link(from: string, to: string, { health, word }: State = good('')): Link {
  return { kind: 'use', from, to, health, word };
}

function linksOf(subject: Subject, thing: Thing, drawn: Drawn): Link[] {
  const { world } = subject;
  const { key } = thing;
  const users = () => usersOf(world, key).filter((pod) => drawn.has(targetOf(pod)));
  switch (thing.shape) {
    case 'setting':
      return users().flatMap((pod) => linkOfSetting(subject, thing, pod));
    case 'claim':
      return [
        ...users().flatMap((pod) => linkOfClaim(subject, thing, pod)),
        ...referenceLinksOf(subject, thing, drawn),
      ];
    case 'user':
      return users().flatMap((pod) => (thing.isMissing ? [] : link(targetOf(pod), key)));
    case 'binding': {
      const binding = bindingNamed(world, key);
      if (!binding) return [];
      const { role, users: bound } = endsOfBinding(binding);
      return [...bound.map((user) => link(user, key)), link(key, role, stateOfReference(drawn.get(role)))];
    }
    case 'file':
      if (isKustomization(key)) return linksOfFolder(subject, thing, drawn);
      return comparedObjectsOf(subject, key).flatMap((each) =>
        each.exists ? link(key, each.target, { ...each, word: '' }) : [],
      );
    case 'other':
      return [...referenceLinksOf(subject, thing, drawn), ...ownerLinksOf(subject, thing, drawn)];
    case 'volume':
      return referenceLinksOf(subject, thing, drawn);
    case 'route':
      // The way to its backends is traffic.
      return referenceLinksOf(subject, thing, drawn).filter(({ to }) => !/^(service|gateway)\//.test(to));
    default:
      return [];
  }
}

/** To the overlays of a base, and from an overlay to its namespace. That link is whole only while the cluster has what the overlay builds. */
function linksOfFolder({ world }: Subject, { health, key }: Thing, drawn: Drawn): Link[] {
  const overlays = [...drawn.keys()].filter((to) => isBaseOf(world, key, to));
  const namespace = namespaceOfOverlay(world, key);
  const state = health === 'good' ? good('') : working('');
  return [...overlays.map((to) => link(key, to)), ...(namespace ? [link(key, namespace, state)] : [])];
}

function isWaiting({ world }: Subject, pod: Pod): boolean {
  const isPending = pod.status?.phase === 'Pending' && !pod.metadata.deletionTimestamp;
  return isPending && liveContainersOf(world.kernel.state, pod).length === 0;
}

/** A pod keeps its copies of a setting that is deleted, but nothing leads to them any more. A new pod waits for it. */
function linkOfSetting(subject: Subject, { health, isMissing, key }: Thing, pod: Pod): Link[] {
  if (isMissing) return health === 'broken' && isWaiting(subject, pod) ? [link(key, targetOf(pod), broken(''))] : [];
  const held = valuesHeldByPod(subject.world, pod).filter(({ source }) => source === key);
  const copies = stateOfCopies(held, objectWordsIn[subject.language]);
  return held.length === 0 ? [] : [link(key, targetOf(pod), copies.health === 'unrevealed' ? good('') : copies)];
}

function linkOfClaim(subject: Subject, claim: Thing, pod: Pod): Link[] {
  const from = targetOf(pod);
  if (isWaiting(subject, pod)) return [link(from, claim.key, claim.isMissing ? broken('') : working(''))];
  return liveContainersOf(subject.world.kernel.state, pod).length > 0 ? [link(from, claim.key)] : [];
}

function stateOfReference(to: Thing | undefined): State {
  return to?.isMissing ? broken('') : good('');
}

function referenceLinksOf({ world }: Subject, { key }: Thing, drawn: Drawn): Link[] {
  const object = objectNamed(world.kernel.state, key);
  if (!object) return [];
  const isBound = object.kind === 'PersistentVolumeClaim' && textAt(object, 'status.phase') === 'Bound';
  return referencesOf(object.kind, object, object.metadata.namespace)
    .filter((target) => !(isBound && target.startsWith('storageclass/')))
    .map((target) => link(key, target, stateOfReference(drawn.get(target))));
}

/** From a custom object to the workloads and the other objects that its operator has made for it. */
function ownerLinksOf({ world }: Subject, { id, key }: Thing, drawn: Drawn): Link[] {
  const { state } = world.kernel;
  const uid = id === undefined ? objectNamed(state, key)?.metadata.uid : undefined;
  if (uid === undefined) return [];
  return [...drawn.values()].flatMap((each) =>
    each.id !== undefined && textsAt(objectNamed(state, each.id), 'metadata.ownerReferences.uid').includes(uid)
      ? link(key, each.key)
      : [],
  );
}
