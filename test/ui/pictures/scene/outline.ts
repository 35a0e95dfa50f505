/** A scene by owner in a few characters. */
import type { Owner, Pods, Thing } from '../../../../src/ui/pictures/facts/thing.ts';
import { type Group, type Tier, thingsOf } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import type { Scene } from '../../../../src/ui/pictures/scene/scene.ts';
import { glyphs } from '../../../../src/ui/words/health.ts';

/**
 * `client → (web)[web 2/2] → (db)[db 1/1]`, with `|` between groups, and then each note as `; web: ✗ text`.
 * A frame is `name{…}`, a wall `#name`, a source `name>` and a chain `+a+b`. What does not exist has a `?`.
 */
export function outlineOf(scene: Scene): string {
  if (scene.kind !== 'byOwner') return scene.kind;
  const notes = scene.notes.map(({ at, health, moment, text }) => {
    const thing = thingsOf(scene).find(({ key }) => key === at);
    return [thing && `${thing.name}:`, moment !== 'fact' && glyphs[health], text].filter(Boolean).join(' ');
  });
  return [scene.groups.map(outlineOfGroup).join(' | '), ...notes].join('; ');
}

const nameOf = ({ isMissing, name }: Thing) => `${name}${isMissing ? '?' : ''}`;

function outlineOfGroup(group: Group): string {
  const { entrance, frame, hasGuests, tiers, visitors } = group;
  if (hasGuests)
    return [...visitors.map(nameOf), outlineOfGroup({ ...group, hasGuests: false, visitors: [] })].join(' → ');
  const stops = [...visitors.map(nameOf), ...entrance.map((each) => `(${nameOf(each)})`), ...tiers.map(outlineOfTier)];
  return frame ? `${nameOf(frame)}{${stops.join(' → ')}}` : stops.join(' → ');
}

function outlineOfTier({ chains, owners, pods, services, sources, wall }: Tier): string {
  return [
    ...services.map((service) => `(${nameOf(service)})`),
    wall ? `#${wall.name}` : '',
    ...sources.map((source) => `${nameOf(source)}>`),
    ...owners.map((owner) => `[${`${nameOf(owner)} ${owner.word}`.trim()}]`),
    pods.total > 0 ? `<${pods.listed.map(nameOf).join(' ')}>` : '',
    ...chains.map((chain) => ` +${chain.map(nameOf).join('+')}`),
  ]
    .join('')
    .trim();
}

/** `1.0 3 → 2 ready ready leaving`: each box of pods with its revision, its word and the lifecycles of its pods. */
export function boxesOf({ owners, pods, revision, word }: Owner): string[] {
  const title = revision ? [revision.name, word] : [word];
  return owners.length > 0 ? owners.flatMap(boxesOf) : [[...title, ...lifecyclesOf(pods)].join(' ')];
}

function lifecyclesOf({ listed }: Pods): string[] {
  return listed.map(({ lifecycle }) => lifecycle).sort();
}
