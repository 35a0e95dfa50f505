/** What the manifest of an add-on declares: where its makers publish it, and how a cluster file installs it. */

import type { ClusterSpec } from '../cluster/spec/spec.ts';
import type { KubeObject } from '../k8s/api/types.ts';

export interface Addon<Name extends string = never> {
  /** Absent if a cluster file cannot install it. */
  readonly option?: {
    /** Its key below `addons` in a cluster file. */
    readonly name: Name;
    /** The key of another add-on that installs this one too. */
    readonly neededBy?: string;
    /** The objects that its makers publish, with the settings that this cluster needs. */
    objects(spec: ClusterSpec): readonly KubeObject[];
  };
  /** Files for `kubectl apply -f URL`. */
  readonly published?: readonly Published[];
}

export interface Published {
  /** `VERSION` and `VARIANT` stand for any release and any kind of installation. */
  readonly urls: readonly string[];
  /** For URLs without a version, and for development branches. */
  readonly newest: string;
  objects(version: string, variant: string): readonly KubeObject[];
}

export const RAW_GITHUB = 'https://raw.githubusercontent.com';
export const KUBERNETES_SIGS = 'https://github.com/kubernetes-sigs';
