/** Reads objects from etcd for `get` and `list`, as `kubectl get -o json` prints them. */

import { clusterStore, type EtcdEntry, entriesBelow, entryAt } from '../../sim/cluster/observe/etcd.ts';
import { isTrue, objectsOf } from '../../sim/cluster/observe/objects.ts';
import type { World } from '../../sim/cluster/world.ts';
import { deepFreeze } from '../../sim/cluster/world.ts';
import type { Kind } from '../../sim/k8s/api/kind.ts';
import type { CustomResourceDefinition } from '../../sim/k8s/api/kinds/cluster/customresourcedefinitions.ts';
import { allKinds, findKind } from '../../sim/k8s/api/kinds.ts';
import { matchesSelector, parseSelector } from '../../sim/k8s/api/selector.ts';
import { isRecord } from '../../sim/lib/is-record.ts';
import { didYouMean } from '../../sim/lib/schema/did-you-mean.ts';
import type { KubernetesObject } from './api.ts';
import { checkNamespace, shown } from './arguments.ts';

type StoredKind = Pick<Kind, 'storagePrefix' | 'namespaced'> & Partial<Pick<Kind, 'apiVersion' | 'kind'>>;

/** By etcd's entry, because conditions read the same objects again and again. */
const converted = new WeakMap<object, KubernetesObject>();

export function getObject(world: World, target: unknown, namespace = ''): KubernetesObject | undefined {
  const [kindName = '', name = '', ...rest] = typeof target === 'string' ? target.split('/') : [];
  if (name === '' || rest.length > 0)
    throw new Error(`get takes a kind and a name, as in get('deployment/web', 'default'), not ${shown(target)}.`);
  checkNamespace('get', namespace);
  const kind = kindNamed('get', world, kindName);
  const store = clusterStore(world.kernel.state);
  const entry = store && entryAt(store, `${prefixOf(kind, namespace || 'default')}${name}`);
  return entry && objectIn(entry, kind);
}

export function listObjects(
  world: World,
  kindName: unknown,
  namespace = '',
  selector: unknown = '',
): KubernetesObject[] {
  if (typeof kindName !== 'string' || kindName.includes('/'))
    throw new Error(`list takes a kind, as in list('pods', 'default', 'app=web'), not ${shown(kindName)}.`);
  checkNamespace('list', namespace);
  if (typeof selector !== 'string')
    throw new Error(`list takes a label selector as text, such as 'app=web', not ${shown(selector)}.`);
  const kind = kindNamed('list', world, kindName);
  const parsed = parseSelector(selector);
  if (!parsed.ok) throw new Error(`list: ${shown(selector)} is not a label selector: ${parsed.error}`);
  const store = clusterStore(world.kernel.state);
  if (store === undefined) return [];
  return entriesBelow(store, prefixOf(kind, namespace))
    .map((entry) => objectIn(entry, kind))
    .filter((object) => matchesSelector(parsed.selector, object.metadata.labels));
}

function prefixOf({ storagePrefix, namespaced }: StoredKind, namespace: string): string {
  return namespaced && namespace !== '' ? `${storagePrefix}/${namespace}/` : `${storagePrefix}/`;
}

function objectIn(entry: EtcdEntry, { apiVersion, kind }: StoredKind): KubernetesObject {
  const known = converted.get(entry);
  if (known !== undefined) return known;
  const value: unknown = entry.value;
  if (!isRecord(value) || !isRecord(value['metadata']))
    throw new Error(`etcd's value of ${entry.key} is encrypted or damaged; read it with run('kubectl get …').`);
  const metadata = { ...value['metadata'], managedFields: undefined, resourceVersion: String(entry.modRevision) };
  const object: KubernetesObject = deepFreeze(JSON.parse(JSON.stringify({ apiVersion, kind, ...value, metadata })));
  converted.set(entry, object);
  return object;
}

function kindNamed(method: string, world: World, name: string): StoredKind {
  const builtIn = findKind(name);
  if (builtIn !== undefined) return builtIn;
  const definitions = objectsOf(world.kernel.state, 'customresourcedefinitions') as CustomResourceDefinition[];
  const named = definitions.filter((definition) => namesOf(definition).includes(name.toLowerCase()));
  // A definition that asks for a name in use is never established.
  const found = (named.find((definition) => isTrue(definition, 'Established')) ?? named[0])?.spec;
  if (found !== undefined)
    return {
      storagePrefix: `/registry/${found.group}/${found.names.plural}`,
      namespaced: found.scope === 'Namespaced',
    };
  const known = [...allKinds.flatMap(({ plural, singular }) => [plural, singular]), ...definitions.flatMap(namesOf)];
  const hint = didYouMean(name.toLowerCase(), known) || '; a custom kind needs its CustomResourceDefinition first.';
  throw new Error(`${method}: the cluster has no kind ${shown(name)}${hint}`);
}

function namesOf({ spec: { group, names, versions } }: CustomResourceDefinition): string[] {
  const short = [names.plural, names.singular ?? '', names.kind.toLowerCase(), ...(names.shortNames ?? [])];
  const endings = ['', `.${group}`, ...versions.map(({ name }) => `.${name}.${group}`)];
  return short.flatMap((name) => endings.map((ending) => `${name}${ending}`));
}
