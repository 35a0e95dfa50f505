/** The facts with which the coach compares a line, and which of them a remark may reveal. */
import type { ShellPlace } from '../../../../shell/laptop/terminals/place.ts';
import type { KubectlFailure } from '../../../../sim/k8s/kubectl/client.ts';
import { resolvePath } from '../../../../sim/lib/paths.ts';
import type { ClusterFacts } from '../../../cluster/cluster-facts.ts';
import type { OverwrittenFile } from '../overwritten.ts';
import { HOME } from '../shell/place.ts';
import type { correctionsEnglish } from './correction-words-en.ts';

export interface Evidence {
  readonly line: string;
  /** Without colours. */
  readonly output: string;
  readonly hasFailed: boolean;
  readonly kubectlFailure?: KubectlFailure | undefined;
  /** Where the line was typed. */
  readonly place: ShellPlace;
  readonly cluster: ClusterFacts;
  /** The learner is to find a cause, so no remark may say where an object is, or of which kind. */
  readonly isSecret: boolean;
  readonly task: Task;
  readonly past: Past;
  readonly corrections: typeof correctionsEnglish;
}

export interface Task {
  /** The words of the step's text and goals. */
  readonly words: ReadonlySet<string>;
  /** The commands that the step shows. */
  readonly offered: readonly string[];
  /** The solution of the open task. A remark may take its verbs and kinds, but only those values that are among `words`. */
  readonly solution: readonly string[];
  /** A name in the cluster, or a fault in a given file, may be what the learner has to find. */
  readonly isSearch: boolean;
}

/** What has happened in this shell before the line. */
export interface Past {
  /** The words that the shell has printed. */
  readonly seen: ReadonlySet<string>;
  /** The laptop's manifests as the learner got them, by path. */
  readonly givenFiles: ReadonlyMap<string, string>;
  /** The paths of the manifests that were changed and not applied since, the latest last. */
  readonly unapplied: readonly string[];
  /** The manifest in which the line has left no object. */
  readonly emptied?: OverwrittenFile | undefined;
}

/** Whether a remark can say this name without giving anything away. */
export function mayName({ past, task }: Evidence, name: string): boolean {
  return !task.isSearch || task.words.has(name) || past.seen.has(name);
}

export function namesIn(text: string): string[] {
  return text.match(/\w(?:[\w.-]*\w)?/g) ?? [];
}

/** @returns the absolute path of a file that the line names; undefined in a container */
export function pathOf(place: ShellPlace, file: string): string | undefined {
  if (place.kind !== 'machine') return undefined;
  return resolvePath(place.directory, file.replace(/^~/, HOME));
}

export function contentOf({ cluster, place }: Evidence, file: string): string | undefined {
  return place.kind === 'machine' ? cluster.file(place.host, pathOf(place, file) ?? '') : undefined;
}

export function code(text: string): string {
  return `\`${text.replaceAll('`', "'")}\``;
}
