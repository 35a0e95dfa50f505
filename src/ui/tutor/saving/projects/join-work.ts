/** Joins the files of a project from two computers. The newer text gets the name; the older one is kept in a copy, unless the newer one builds on it. */

import { copyPathOf } from '../../../../platform/path.ts';
import { hashText } from '../../../../sim/kernel/hash.ts';
import { type Ancestors, type ProjectWork, STARTER_MS, type StoredFile } from './project-file.ts';

interface Joined extends ProjectWork {
  readonly copies: readonly { readonly path: string; readonly keptAs: string }[];
  /** The paths of our files that the other side has removed or renamed. */
  readonly removed: readonly string[];
}

export function joinWork(ours: ProjectWork, theirs: ProjectWork): Joined {
  const files = new Map<string, StoredFile>();
  const displaced = new Map<string, StoredFile>();
  for (const path of new Set([...ours.files.keys(), ...theirs.files.keys()])) {
    const versions = [versionOf(path, theirs, ours), versionOf(path, ours, theirs)].flat();
    const current = versions.filter(({ isOutdated }) => !isOutdated);
    // Both are outdated if they are the same, or if each side has imported the other's.
    const [newer, older] = (versions.length === 2 && current.length === 0 ? versions : current)
      .map(({ file }) => file)
      .sort((a, b) => b.changedAtMs - a.changedAtMs);
    if (newer) files.set(path, newer);
    if (older && older.text !== newer?.text && older.changedAtMs !== STARTER_MS) displaced.set(path, older);
  }
  const copies = [...displaced].flatMap(([path, file]) => {
    const keptAs = copyPathOf(path, 'other', file.text, (each) => files.get(each)?.text);
    if (files.has(keptAs)) return [];
    files.set(keptAs, file);
    return { path, keptAs };
  });
  const removed = [...ours.files.keys()].filter((path) => !files.has(path));
  return { files, ancestors: withAncestors(ours.ancestors, theirs), copies, removed };
}

/** @returns the ancestors of files that also build on this work */
export function withAncestors(known: Ancestors, { ancestors, files }: ProjectWork): Ancestors {
  const all = new Map(known);
  const present = [...files].map(([path, file]) => [path, [idOf(file)]] as const);
  for (const [path, ids] of [...ancestors, ...present]) all.set(path, [...new Set([...(all.get(path) ?? []), ...ids])]);
  return all;
}

export function buildsOn(ancestors: Ancestors, path: string, file: StoredFile): boolean {
  return ancestors.get(path)?.includes(idOf(file)) === true;
}

/** A text is outdated if the other side has had it, and so has kept, changed or removed it on purpose. */
function versionOf(path: string, side: ProjectWork, other: ProjectWork) {
  const file = side.files.get(path);
  return file ? [{ file, isOutdated: buildsOn(other.ancestors, path, file) }] : [];
}

/** It includes the time, because a text that the learner writes again is new work. */
function idOf({ changedAtMs, text }: StoredFile): string {
  return `${changedAtMs}-${hashText(text).toString(16)}`;
}
