/** The kinds this server serves, built-in and custom, found by group, version and resource, or by their storage prefix. */

import { kindsOfDefinition } from '../api/custom/custom-kind.ts';
import type { Kind } from '../api/kind.ts';
import type { CustomResourceDefinition } from '../api/kinds/cluster/customresourcedefinitions.ts';
import { allKinds, builtInKind, otherVersions, previewVersions } from '../api/kinds.ts';
import { parseApiVersion } from '../api/path.ts';
import type { ApiServer } from './memory.ts';
import { LACKING_VERSIONS, VERSION_SWITCHES } from './start/flag-values.ts';
import type { ServerOptions } from './start/options.ts';

export const DEFINITIONS = '/registry/apiextensions.k8s.io/customresourcedefinitions';

const byPrefix = new Map<string, Kind>();
const byName = new Map<string, Kind>();
const builtInVersions = new Map<string, readonly Kind[]>();
const groupVersions = new Set<string>();
for (const kind of [...allKinds, ...otherVersions, ...previewVersions]) {
  if (kind.stored && !byPrefix.has(kind.storagePrefix)) byPrefix.set(kind.storagePrefix, kind);
  byName.set(`${kind.apiVersion}/${kind.kind}`, kind);
  builtInVersions.set(kind.storagePrefix, [...(builtInVersions.get(kind.storagePrefix) ?? []), kind]);
  groupVersions.add(kind.apiVersion);
}

/** The kind in its storage version. */
export function kindByPrefix(me: ApiServer, prefix: string): Kind | undefined {
  const builtIn = byPrefix.get(prefix);
  if (builtIn !== undefined) return builtIn;
  const [, , group = '', plural = ''] = prefix.split('/');
  return customKinds(me, group, plural)[0];
}

/** Like `kindByPrefix`, for prefixes that are known to exist. */
export function mustKind(me: ApiServer, prefix: string): Kind {
  const kind = kindByPrefix(me, prefix);
  if (kind === undefined) throw new Error(`no kind is stored under ${prefix}`);
  return kind;
}

/** Whether objects of a kind are stored below the prefix. Groups of custom resources contain a dot; other data such as leases lies below plain words. */
function isKindPrefix(prefix: string): boolean {
  if (byPrefix.has(prefix)) return true;
  const [, , group = '', plural = ''] = prefix.split('/');
  return plural !== '' && group.includes('.');
}

export interface RegistryKey {
  readonly prefix: string;
  readonly key: string;
}

/** `/registry/pods/default/web` → `/registry/pods`, `default/web`; undefined for keys that are not resources. */
export function parseRegistryKey(key: string): RegistryKey | undefined {
  const second = key.indexOf('/', 10);
  if (second < 0) return undefined;
  const short = key.slice(0, second);
  if (isKindPrefix(short)) return { prefix: short, key: key.slice(second + 1) };
  const third = key.indexOf('/', second + 1);
  if (third < 0) return undefined;
  const long = key.slice(0, third);
  return isKindPrefix(long) ? { prefix: long, key: key.slice(third + 1) } : undefined;
}

export function kindOfResource(me: ApiServer, group: string, version: string, plural: string): Kind | undefined {
  const builtIn = builtInKind(group, version, plural);
  if (builtIn !== undefined || group === '') return builtIn;
  return customKinds(me, group, plural).find((kind) => kind.version === version);
}

/** A CustomResourceDefinition is named `plural.group`, so it is looked up directly. */
function customKinds(me: ApiServer, group: string, plural: string): readonly Kind[] {
  const definition = me.cache.resources.get(DEFINITIONS)?.objects.get(`${plural}.${group}`);
  return definition === undefined ? NONE : kindsOfDefinition(definition as CustomResourceDefinition);
}

const NONE: readonly Kind[] = [];

/** Whether the group and version is served; its paths are `404 page not found` if not. --runtime-config can disable it. */
export function isServed(me: ApiServer, group: string, version: string): boolean {
  const groupVersion = group === '' ? version : `${group}/${version}`;
  if (!groupVersions.has(groupVersion)) {
    return group.includes('.') && allCustomKinds(me).some((kind) => kind.apiVersion === groupVersion);
  }
  return isEnabled(me.options, group, version);
}

/** Alpha and beta versions are off by default. @source staging/src/k8s.io/apiserver/pkg/server/resourceconfig/helpers.go */
function isEnabled({ runtimeConfig }: ServerOptions, group: string, version: string): boolean {
  const isStandard = !/alpha|beta/.test(version);
  if (runtimeConfig.size === 0) return isStandard;
  const ownSwitch = runtimeConfig.get(`${group}/${version}`);
  if (ownSwitch !== undefined) return ownSwitch !== 'false';
  const switches = Object.entries(VERSION_SWITCHES).filter(([, versions]) => versions.test(version));
  const last = switches.flatMap(([name]) => runtimeConfig.get(name) ?? []).at(-1);
  return last === undefined ? isStandard : last !== 'false';
}

/** The versions that --runtime-config switches on, but that are not simulated. */
export function lackingVersions(options: ServerOptions): string[] {
  return LACKING_VERSIONS.filter((name) => {
    const { group, version } = parseApiVersion(name);
    return isEnabled(options, group, version);
  });
}

export function kindOfObject(object: { readonly apiVersion: string; readonly kind: string }): Kind | undefined {
  return allKinds.find((kind) => kind.kind === object.kind && kind.apiVersion === object.apiVersion);
}

/** Like `kindOfObject`, with custom resources and all versions. */
export function servedKind(me: ApiServer, apiVersion: string, name: string): Kind | undefined {
  const builtIn = byName.get(`${apiVersion}/${name}`);
  if (builtIn !== undefined) return isEnabled(me.options, builtIn.group, builtIn.version) ? builtIn : undefined;
  for (const object of me.cache.resources.get(DEFINITIONS)?.objects.values() ?? []) {
    const definition = object as CustomResourceDefinition;
    if (definition.spec.names.kind !== name) continue;
    const custom = kindsOfDefinition(definition).find((kind) => kind.apiVersion === apiVersion);
    if (custom !== undefined) return custom;
  }
  return undefined;
}

/** All versions of the same resource. */
export function versionsOf(me: ApiServer, { custom, group, plural, storagePrefix }: Kind): readonly Kind[] {
  return custom === undefined ? (builtInVersions.get(storagePrefix) ?? NONE) : customKinds(me, group, plural);
}

/** All served kinds in all versions, the core group first. */
export function servedKinds(me: ApiServer): readonly Kind[] {
  const builtIn = [...allKinds, ...otherVersions, ...previewVersions].filter(({ group, version }) =>
    isEnabled(me.options, group, version),
  );
  return [...builtIn, ...allCustomKinds(me)];
}

/** `group/version` of all custom resources. */
export function customApiVersions(me: ApiServer): readonly string[] {
  return [...new Set(allCustomKinds(me).map(({ apiVersion }) => apiVersion))];
}

function allCustomKinds(me: ApiServer): readonly Kind[] {
  const definitions = [...(me.cache.resources.get(DEFINITIONS)?.objects.values() ?? [])];
  return definitions.flatMap((definition) => kindsOfDefinition(definition as CustomResourceDefinition));
}
