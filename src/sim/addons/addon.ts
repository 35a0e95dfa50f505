/** What the `index.ts` of an add-on declares. */

import type { Software } from '../apps/app.ts';
import type { Diagnosis } from '../diagnosis/diagnosis.ts';
import type { KubeObject } from '../k8s/api/types.ts';

export interface Addon<Key extends string = never> extends Software {
  /** The name of its folder. */
  readonly name: string;
  /** Absent if a cluster file cannot install it. */
  readonly install?: Installation<Key>;
  /** Files for `kubectl apply -f URL`. */
  readonly manifests?: readonly PublishedManifest[];
  /** Files for `curl URL | sh`. */
  readonly scripts?: readonly { readonly url: RegExp; readonly text: string }[];
  /** Its rules for `why`. */
  readonly diagnosis?: Diagnosis;
}

/** How a cluster file installs an add-on. */
export interface Installation<Key extends string> {
  /** Its key below `addons`. */
  readonly key: Key;
  /** The key of another add-on that installs this one too. */
  readonly neededBy?: string;
  readonly provides?: Capability;
  /** It does not start without the field `cloud`. */
  readonly needsCloud?: true;
  /** The second of two clusters does not get it. */
  readonly isFirstClusterOnly?: true;
  /** The objects that its makers publish, with the settings that this cluster needs. */
  objects(cluster: TargetCluster): readonly KubeObject[];
}

export type Capability = 'podNetwork' | 'loadBalancers';

/** The cluster into which an add-on is installed. */
export interface TargetCluster {
  readonly name: string;
  /** A cluster file describes one cluster, or two in the same network. */
  readonly position: 'only' | 'first' | 'second';
  readonly podCidr: string;
  /** Whether one of its add-ons provides this. */
  has(capability: Capability): boolean;
}

export interface PublishedManifest {
  /** `VERSION` and `VARIANT` stand for any release and any kind of installation. */
  readonly urls: readonly string[];
  /** The version for URLs without one, and for development branches. */
  readonly newest: string;
  objects(version: string, variant: string): readonly KubeObject[];
}

export const RAW_GITHUB = 'https://raw.githubusercontent.com';
export const KUBERNETES_SIGS = 'https://github.com/kubernetes-sigs';
