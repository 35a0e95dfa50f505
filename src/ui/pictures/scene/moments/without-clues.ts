/** A lesson that asks for no suspect has no secret, but finding the cause is still its task. Its scene shows what is wrong, and not the value that is. */
import { type DetailKind, type Link, type Thing, unrevealed } from '../../facts/thing.ts';
import { effectsOf } from '../../subject/entries.ts';
import type { Subject } from '../../subject/subject.ts';
import { mapThings } from '../map-things.ts';
import { isOfCluster, type Scene } from '../scene.ts';

export function withoutClues(scene: Scene, { entries, focus, world }: Subject): Scene {
  const isOpen = focus?.moments?.some(({ repair }) => repair === undefined || repair.atUs > world.now);
  const isSought = isOpen && !focus?.showsCauses && /^(fix|incident|symptom)$/.test(focus?.lesson.mode ?? '');
  if (!isSought || !isOfCluster(scene)) return scene;
  const told: DetailKind[] = effectsOf(entries).flatMap((effect) => ('told' in effect ? effect.told : []));
  const isKept = (kind: DetailKind, { shape }: Thing) =>
    kind === 'node' || kind === 'remark' || shape === 'user' || told.includes(kind);
  // The place where a request ends would tell the cause too.
  const links = scene.links.map(
    (link): Link => (link.kind === 'traffic' && link.health === 'broken' ? { ...link, ...unrevealed } : link),
  );
  return mapThings({ ...scene, links }, (thing) => ({
    details: thing.details.filter(({ kind }) => isKept(kind, thing)),
  }));
}
