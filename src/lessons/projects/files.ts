/** The texts of a project's files, in the home of a trial's laptop. */
import { fileOfText, isHidden, type SharedFiles } from '../../platform/shared-folder.ts';
import type { Gateway } from '../../shell/laptop/gateway/gateway.ts';
import { HOME } from '../../shell/laptop/home/real-files.ts';
import type { World } from '../../sim/cluster/world.ts';
import { isBinary } from '../../sim/lib/bytes.ts';
import type { ProjectFiles } from '../format/lesson/project.ts';

export function isVisibleText(path: string, text: string): boolean {
  return !isHidden(path) && !isBinary(text);
}

/** @returns the files in the order of their paths */
export function filesOf(world: World): ProjectFiles {
  const found: [string, string][] = [];
  for (const [path, { content }] of world.kernel.state.hosts.get('laptop')?.files ?? [])
    if (path.startsWith(HOME) && isVisibleText(path, content)) found.push([path.slice(HOME.length), content]);
  return Object.fromEntries(found.sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Writes the files that differ from those in the folder, as logged inputs. A file that begins with `#!` can be run. */
export function writeFiles(gateway: Gateway, files: ProjectFiles, host = 'laptop', folder = HOME): void {
  for (const [name, content] of Object.entries(files)) {
    const path = folder + name;
    if (gateway.world.kernel.state.hosts.get(host)?.files.get(path)?.content === content) continue;
    const { mode } = fileOfText(content);
    gateway.inject({ type: 'write-file', host, path, content });
    if (mode & 0o100) gateway.inject({ type: 'set-file-status', host, path, kind: 'file', mode, uid: 0, gid: 0 });
  }
}

export function textsOf(files: SharedFiles): ProjectFiles {
  return Object.fromEntries([...files].map(([path, { text }]) => [path, text]));
}

export function filesOfTexts(texts: ProjectFiles): SharedFiles {
  return new Map(Object.entries(texts).map(([path, text]) => [path, fileOfText(text)]));
}

export function areSameFiles(one: ProjectFiles, other: ProjectFiles): boolean {
  const entries = Object.entries(one);
  return entries.length === Object.keys(other).length && entries.every(([path, text]) => other[path] === text);
}
