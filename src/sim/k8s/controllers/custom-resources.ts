/** Kinds of custom resources known from our cache of CustomResourceDefinitions. Garbage collection, quotas and namespace deletion cover them too. */

import { kindsOfDefinition } from '../api/custom/custom-kind.ts';
import type { Kind } from '../api/kind.ts';
import type { CustomResourceDefinition } from '../api/kinds/cluster/customresourcedefinitions.ts';
import { kindOf } from '../api/kinds.ts';
import type { View } from './controller.ts';
import { type CustomName, type ResourceName, resourceOfKind } from './resources.ts';

/** The kind a definition creates, in its storage version; undefined until it is established. */
export function definedKind(definition: CustomResourceDefinition): Kind | undefined {
  return kindsOfDefinition(definition)[0];
}

export function customKinds(view: View): readonly Kind[] {
  const kinds: Kind[] = [];
  for (const definition of view.list('customresourcedefinitions')) {
    const kind = definedKind(definition);
    if (kind !== undefined) kinds.push(kind);
  }
  return kinds;
}

/** Name of the shared cache of a custom kind. */
export function cacheOf({ apiVersion, plural }: Kind): CustomName {
  return `/apis/${apiVersion}/${plural}`;
}

/** The built-in or custom kind with this name. Custom resources are cached in their storage version. */
export function kindWithCache(
  apiVersion: string,
  name: string,
  view: View,
): { kind: Kind; cache: ResourceName | undefined } | undefined {
  const builtIn = kindOf(apiVersion, name);
  if (builtIn !== undefined) return { kind: builtIn, cache: resourceOfKind(name) };
  for (const definition of view.list('customresourcedefinitions')) {
    const versions = kindsOfDefinition(definition);
    const kind = versions.find((version) => version.apiVersion === apiVersion && version.kind === name);
    if (kind !== undefined) return { kind, cache: cacheOf(versions[0] ?? kind) };
  }
  return undefined;
}
