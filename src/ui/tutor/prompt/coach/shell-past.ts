/** Keeps what has happened in one shell: the words that it has printed, and the manifests that were edited and not applied. */

import { documentsIn } from '../../../../lessons/projects/manifests.ts';
import type { ClusterFacts } from '../../../cluster/cluster-facts.ts';
import { overwrittenFiles } from '../overwritten.ts';
import { LAPTOP } from '../shell/place.ts';
import { namesIn, type Past } from './evidence.ts';
import { awaitsApply, manifestsOn } from './files.ts';

const mostWords = 20_000;

export class ShellPast implements Past {
  readonly seen = new Set<string>();
  readonly givenFiles: ReadonlyMap<string, string>;
  unapplied: readonly string[] = [];
  /** A manifest has changed since the learner was last reminded to apply it. */
  isReminderDue = false;
  emptied: Past['emptied'];
  #beforeLine: ReadonlyMap<string, string> = new Map();
  #files: ReadonlyMap<string, string>;

  constructor(cluster: ClusterFacts) {
    this.givenFiles = manifestsOn(cluster);
    this.#files = this.givenFiles;
  }

  beforeLine(cluster: ClusterFacts): void {
    this.#beforeLine = manifestsOn(cluster);
  }

  /** Finds a manifest in which `>` has left no object. Outside a project, a learner may well reuse a file for other objects. */
  findEmptied(cluster: ClusterFacts, line: string, hasFailed: boolean): void {
    this.emptied = [...this.#beforeLine].flatMap(([path, before]) => {
      const after = cluster.file(LAPTOP, path);
      if (after === undefined || after === before || documentsIn(path, after).length > 0) return [];
      return overwrittenFiles(line, hasFailed, { [path]: before }, { [path]: after });
    })[0];
  }

  /** Call it after each line. A file that differs from the cluster only because the cluster has changed is not unapplied. */
  compareFiles(cluster: ClusterFacts): void {
    const files = manifestsOn(cluster);
    // The end of an experiment gives a file its old text back between two lines.
    const isRestored = (path: string) =>
      [this.#beforeLine, this.givenFiles].every((old) => old.get(path) === files.get(path));
    const changed = [...files.keys()].filter((path) => files.get(path) !== this.#files.get(path));
    const edited = [...this.unapplied.filter((path) => !changed.includes(path)), ...changed];
    this.unapplied = edited.filter((path) => !isRestored(path) && awaitsApply(files.get(path) ?? '', cluster));
    this.isReminderDue ||= changed.length > 0;
    this.#files = files;
  }

  /** An error repeats the words of its line, so those do not count. */
  addOutput(output: string, line: string): void {
    const typed = new Set(namesIn(line));
    if (this.seen.size > mostWords) this.seen.clear();
    for (const word of namesIn(output)) if (!typed.has(word)) this.seen.add(word);
  }
}
