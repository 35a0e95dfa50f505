/** Prints an object as kubectl does. */
import { type Retired, retiredIn } from '../../../shell/why/retired/then-and-now.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { toYaml } from '../../../sim/k8s/kubectl/output/yaml.ts';

export interface YamlTab {
  readonly kind: 'yaml';
  readonly text: string;
  /** The object's retired kind, annotations and fields. */
  readonly retired?: readonly Retired[];
}

const texts = new WeakMap<KubeObject, YamlTab>();

export function yamlTabOf(object: KubeObject): YamlTab {
  let tab = texts.get(object);
  if (!tab) {
    tab = { kind: 'yaml', text: toYaml(object), retired: retiredIn(object) };
    texts.set(object, tab);
  }
  return tab;
}
