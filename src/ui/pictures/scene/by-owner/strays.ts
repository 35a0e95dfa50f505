/** A stray is an object that the learner has touched beside the lesson's subject. A medium without room for it names it in a note. */
import type { Thing } from '../../facts/thing.ts';
import { type ByOwnerScene, type Group, type Note, type Tier, thingsOfGroup } from '../cluster-scene.ts';
import { byOwnerWords } from './words.ts';

const mostNames = 2;

/** @returns undefined if the scene has no stray that stands apart from its subject, or nothing else */
export function withoutStrays(scene: ByOwnerScene): ByOwnerScene | undefined {
  const { language, links, notes, strays = [] } = scene;
  const isStray = ({ key }: Thing) => strays.includes(key);
  const isApart = (tier: Tier) => headsOf(tier).length > 0 && headsOf(tier).every(isStray);
  const left = scene.groups.flatMap(({ entrance, tiers }) => [
    ...entrance.filter(isStray),
    ...tiers.filter(isApart).flatMap(headsOf),
  ]);
  if (left.length === 0) return undefined;
  const groups = scene.groups.flatMap((group) => {
    const entrance = group.entrance.filter((thing) => !isStray(thing));
    const rest = { ...group, entrance, tiers: group.tiers.filter((tier) => !isApart(tier)) };
    return isEmpty(rest) && !isEmpty(group) ? [] : rest;
  });
  if (groups.length === 0) return undefined;
  const keys = new Set(groups.flatMap(thingsOfGroup).map(({ key }) => key));
  const names = left.slice(0, mostNames).map((thing) => nameOf(thing, groups, scene));
  const text = byOwnerWords[language].leftOut(names, left.length - names.length);
  const note: Note = { moment: 'fact', health: 'unrevealed', at: undefined, text };
  return {
    ...scene,
    groups,
    links: links.filter(({ from, to }) => keys.has(from) && keys.has(to)),
    notes: [...notes.filter(({ at, moment }) => moment !== 'symptom' || at === undefined || keys.has(at)), note],
  };
}

/** The things of a tier that an entry or a command names. */
function headsOf({ chains, owners, pods, services, sources }: Tier): Thing[] {
  return [...owners, ...pods.listed, ...services, ...sources, ...chains.flatMap((chain) => chain.slice(0, 1))];
}

function isEmpty({ entrance, gate, tiers, visitors }: Group): boolean {
  return !gate && entrance.length + tiers.length + visitors.length === 0;
}

/** Below the frame of a namespace, it must not seem to be in that one. */
function nameOf({ key, kind, name }: Thing, groups: readonly Group[], { language }: ByOwnerScene): string {
  const [, namespace = ''] = key.split('/');
  const drawn = groups.flatMap(({ frame }) => (frame?.shape === 'namespace' ? frame.name : []));
  const isElsewhere = drawn.length > 0 && !drawn.includes(namespace);
  return isElsewhere ? byOwnerWords[language].inNamespace(`${kind} ${name}`, namespace) : `${kind} ${name}`;
}
