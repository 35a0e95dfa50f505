/** Chooses what a scene draws, in either arrangement. */

import { type Entry, parseEntry } from '../../../lessons/run/picture-entry.ts';
import { usersOf } from '../facts/objects/references.ts';
import { justDeletedPods } from '../facts/pods/deleted.ts';
import type { DetailKind } from '../facts/thing.ts';
import { urlOfVariable } from '../facts/traffic/callees.ts';
import { hasName, isService } from '../facts/traffic/routes.ts';
import type { View } from '../facts/view.ts';
import { effectsOf, hasEntry, isOfMachines, targetsOfEntries } from '../subject/entries.ts';
import { hostsOf } from '../subject/hosts.ts';
import { targetOf } from '../subject/objects.ts';
import type { Subject } from '../subject/subject.ts';
import { applicationsIn, customObjectsIn, exists, touchesSince } from '../subject/touched.ts';
import { matchesPattern, partsOfEntry, targetsOfPods } from '../subject/workloads.ts';
import { type Arranged, type Arrangement, isAboutPicking } from './cluster-scene.ts';

const mostOfEntry = 24;
/** Of the objects that the learner has touched beside a lesson's subject. */
const mostTouched = 8;

/** @returns the targets of the objects that the entries name and that the user has touched, the most important first */
export function chosenOf(subject: View): string[] {
  return [...new Set([...namedOf(subject), ...(showsAllMade(subject) ? madeOf(subject) : touchedOf(subject))])];
}

/** Outside a lesson, in a demo and in a project's trial, the subject is all that the user has made. */
export function showsAllMade({ entries, focus }: Subject): boolean {
  if (!focus) return true;
  return focus.lesson.demo ? hasEntry(entries, 'stage') : entries.length === 1 && hasEntry(entries, 'path');
}

/** The targets that the entries name, in their order. They need not exist. */
export function namedOf(subject: View): string[] {
  const { entries } = subject;
  return [...new Set(entries.flatMap((entry, index) => targetsOfEntry(subject, entry, entries.slice(0, index))))];
}

function targetsOfEntry(subject: View, entry: Entry, before: readonly Entry[]): string[] {
  switch (entry.kind) {
    case 'object':
      return [entry.target];
    case 'pods':
      return podsNamed(subject, entry.target);
    case 'labels':
      return targetsOfEntries(before).some(isService) ? [] : podsNamed(subject, 'pods/default/');
    case 'dns':
      return ['dns'];
    case 'url':
      return wayOfUrl(subject, entry.url, before.flatMap((each) => callerIn(subject, each)).at(-1) ?? 'laptop');
    case 'variable':
      return [`deployment/default/${entry.deployment}`, ...wayOfVariable(subject, entry)];
    default:
      return [];
  }
}

function callerIn({ world }: View, entry: Entry): string[] {
  if (entry.kind === 'client') return world.kernel.state.hosts.has(entry.name) ? [entry.name] : [];
  return entry.kind === 'object' && entry.target.startsWith('pod/') ? [entry.target] : [];
}

/** If there are none, the entry itself stands for the pods that are missing. */
function podsNamed(subject: View, entry: string): string[] {
  const { namespace, name } = partsOfEntry(entry);
  const gone = justDeletedPods(subject).filter(
    ({ metadata }) =>
      metadata.namespace === namespace &&
      !metadata.ownerReferences?.length &&
      matchesPattern(name, metadata.name, metadata.labels),
  );
  const targets = [...targetsOfPods(subject.world, entry).slice(0, mostOfEntry), ...gone.map(targetOf)];
  return targets.length > 0 || name === '' ? targets : [`pods/${namespace}/${name}`];
}

function wayOfUrl({ facts, world }: View, url: string, from: string): string[] {
  return facts.targetsOfUrl(world, url, from).filter((target) => !target.startsWith('node/'));
}

/** The way to the URL in a Deployment's variable. */
function wayOfVariable(subject: View, entry: Entry): string[] {
  const { from = '', url = '' } = urlOfVariable(subject.world, entry) ?? {};
  return url === '' ? [] : [...(hasName(url) ? ['dns'] : []), ...wayOfUrl(subject, url, from)];
}

/** The last touched first. A project's programs work on custom objects, which stand before what they own. */
export function madeOf(subject: View): string[] {
  const { facts, focus, world } = subject;
  const touched = touchesSince(world, focus?.beganAtUs ?? 0).map(({ target }) => target);
  const custom = focus?.programs?.length ? customObjectsIn(world) : [];
  // An application brings an account for each workload, and these would take the workloads' places.
  const isAccountInUse = (target: string) => target.startsWith('serviceaccount/') && usersOf(world, target).length > 0;
  const existing = touched.filter((target) => isThere(subject, target) && !isAccountInUse(target));
  return [...new Set([...custom, ...existing, ...applicationsIn(world), ...facts.accessoriesIn(world)])];
}

/**
 * In the order of their first change, so that each keeps its place. A talk's stage draws all pods anyway.
 * The subject of an earlier step makes room for the present one, until it is touched again.
 */
function touchedOf(subject: View): string[] {
  const { entries, facts, focus, world } = subject;
  if (hasEntry(entries, 'stage') || focus?.beganAtUs === undefined) return [];
  const { earlierEntries = [], stepBeganAtUs = 0 } = focus;
  const earlier = namedOf({ ...subject, entries: [...new Set(earlierEntries)].map(parseEntry) }).flatMap((target) =>
    isService(target) ? [target, ...facts.backendsOf(world, target)] : target,
  );
  return touchesSince(world, focus.beganAtUs)
    .filter(({ lastUs, target }) => (lastUs >= stepBeganAtUs || !earlier.includes(target)) && isThere(subject, target))
    .slice(0, mostTouched)
    .sort((a, b) => a.first - b.first)
    .map(({ target }) => target);
}

function isThere(subject: View, target: string): boolean {
  return exists(subject.world, target) || justDeletedPods(subject).some((pod) => targetOf(pod) === target);
}

export function chosenDetailsOf(subject: View): Pick<Arranged, 'askedDetails' | 'furtherDetails'> {
  const { entries, focus, world } = subject;
  const chosen = chosenOf(subject);
  const effects = effectsOf(entries, [...namedOf(subject), ...(showsAllMade(subject) ? chosen.slice(0, 1) : [])]);
  const askedDetails: DetailKind[] = [
    ...new Set(effects.flatMap((effect) => ('details' in effect ? effect.details : []))),
  ];
  const hasService = chosen.some(isService);
  // A lesson that teaches shows no detail that its text has not introduced.
  const isTeaching = focus?.lesson.mode === 'learn';
  const isAboutContents = askedDetails.some((kind) => kind === 'file' || kind === 'value');
  const further: (DetailKind | false)[] = [
    'remark',
    'load',
    'rule',
    !isTeaching && 'selector',
    'value',
    'field',
    'mount',
    'file',
    !(isTeaching && (isAboutPicking(askedDetails) || isAboutContents)) && 'container',
    hostsOf(world, 'worker').length > 1 && 'node',
    (!isTeaching || (hasService && !isAboutPicking(askedDetails))) && 'label',
    (!isTeaching || (hasService && focus.lesson.track !== 'basics')) && 'address',
    !isTeaching && 'probe',
    !isTeaching && 'resource',
  ];
  return {
    askedDetails,
    furtherDetails: further.flatMap((kind) => (kind && !askedDetails.includes(kind) ? kind : [])),
  };
}

/** The arrangement until the user asks for the other one. */
export function arrangementOf({ entries, focus }: Subject): Arrangement {
  // An incident has visitors on the laptop. It always opens by owner, so that the choice tells nothing.
  if (focus?.lesson.requests === 'laptop' || entries[0]?.kind === 'path') return 'byOwner';
  return !focus || isOfMachines(entries) || hasEntry(entries, 'nodes') ? 'byNode' : 'byOwner';
}
