/** What a typed line has read, changed and printed. */
import type { TypedCommand } from '../../../sim/cluster/world.ts';
import type { Selector } from '../../../sim/k8s/api/selector.ts';

export interface LastCommand {
  /** When it was typed. */
  readonly atUs: number;
  /** By the keys of things. */
  readonly read: ReadonlyMap<string, Mark>;
  readonly changed: ReadonlyMap<string, Mark>;
  readonly selection: Selection | undefined;
  /** The last of its requests that a pod's node has answered. */
  readonly call?: PodCall | undefined;
  /** What it has asked for with `--as`: the request that was refused, or else the first. */
  readonly access?: Access | undefined;
}

/** A line that the learner has typed in search of a cause. */
export interface Look extends Pick<LastCommand, 'changed' | 'read'> {
  /** The keys of the pods that have answered its requests. Their pages may be in its output. */
  readonly servers: ReadonlySet<string>;
  /** Those of its output, by `wordsIn`. */
  readonly words: ReadonlySet<string>;
}

/** In lower case. A name, an address and a quantity are one word each. */
export function wordsIn(text: string): string[] {
  return text.toLowerCase().match(/[\p{L}\p{N}]+(?:[._-][\p{L}\p{N}]+)*/gu) ?? [];
}

/** A request such as `exec` or `logs`, which the API server passes on to a pod's node. */
export interface PodCall {
  /** As kubectl names it. */
  readonly verb: string;
  /** The key of the pod. */
  readonly pod: string;
}

export interface Access {
  readonly as: string;
  readonly verb: string;
  /** `pods/log`, `deployments.apps` */
  readonly resource: string;
  /** Empty for all namespaces. */
  readonly namespace: string;
  /** Empty for all objects. */
  readonly name: string;
}

/** One thing that the line has read or changed. */
export interface Mark {
  readonly atUs: number;
  /** The call of a program that has made it. */
  readonly by: TypedCommand | undefined;
  /** The object as it was answered. Undefined for a machine, a component, and a namespace that was looked into. */
  readonly object?: { readonly target: string; readonly uid: string } | undefined;
  /** Set if it came in a list or a watch. Without a label selector, it picks everything. */
  readonly selector?: Selector | undefined;
  /** It came as a row of a table, without its other fields. */
  readonly isRow?: boolean | undefined;
}

/** A list with a label selector that the user has asked for. */
export interface Selection {
  readonly atUs: number;
  readonly kind: string;
  /** Empty for all namespaces. */
  readonly namespace: string;
  readonly selector: Selector;
  readonly found: number;
}
