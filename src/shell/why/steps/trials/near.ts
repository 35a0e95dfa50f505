/** Edits that replace a name, key, label or port that leads nowhere by one that exists. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { registryIn } from '../../../../sim/cluster/world.ts';
import { findKind } from '../../../../sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { editDistance } from '../../../../sim/lib/edit-distance.ts';
import { list, objects, record, text, texts } from '../../../../sim/lib/fields.ts';
import { podsOf } from '../../inquiry/objects.ts';
import { portsOf } from '../../readers/ports.ts';
import { allOf, type Reference, referencesOf } from '../evidence/references.ts';
import { type Change, type Edit, type Field, fieldsOf, podLabelsOf, valueAt } from './edit.ts';
import type { Scope } from './scope.ts';

/** A field, with its object and the value that holds it. */
interface Site extends Field {
  readonly scope: Scope;
  readonly object: KubeObject;
  readonly parent: unknown;
  /** Set if the field names an object. */
  readonly reference: Reference | undefined;
}

type Labels = Readonly<Record<string, string>>;

const LIKELIHOOD = 4;
const MAX_CHOICES = 3;

export function nearEdits(scope: Scope, object: KubeObject): readonly Edit[] {
  const references = referencesOf(object);
  return fieldsOf(object).flatMap((field) => {
    const reference = references.find(({ path }) => path === field.path.join('.'));
    const site = { ...field, scope, object, reference, parent: valueAt(object, field.path.slice(0, -1)) };
    const values = [names, keys, ports, namespaces, addresses, images, rights, units].flatMap((find) => find(site));
    const choices = [...values.map((value) => [{ path: field.path, value }]), ...labels(site)];
    const isQuoted = text(field.value) !== '' && scope.error.includes(text(field.value));
    const likelihood = LIKELIHOOD + Number(isQuoted);
    return choices.slice(0, MAX_CHOICES).map((changes, rank) => ({ object, changes, likelihood: likelihood - rank }));
  });
}

/** The nearest first; none if the word itself exists. */
function nearest(word: string, existing: readonly string[]): readonly string[] {
  if (existing.includes(word)) return [];
  const own = word.toLowerCase();
  const distance = (other: string) => editDistance(own, other.toLowerCase());
  const isPart = (part: string, whole: string) => part.length > 1 && (whole.startsWith(part) || whole.endsWith(part));
  return [...new Set(existing)]
    .filter((other) => other.length < 254 && own.length < 254)
    .filter((other) => distance(other) <= Math.ceil(own.length / 4) || isPart(own, other) || isPart(other, own))
    .sort((one, other) => distance(one) - distance(other));
}

/** Without a near one, the user may have meant the only one that nothing else uses. */
function meant(word: string, existing: readonly string[], isUsed: (other: string) => boolean): readonly string[] {
  const near = nearest(word, existing);
  const spare = [...new Set(existing)].filter((other) => !isUsed(other));
  return near.length > 0 || existing.includes(word) || spare.length > 1 ? near : spare;
}

function objectsIn({ context }: Scope, kind: string, namespace?: string): readonly KubeObject[] {
  const all = allOf(context, kind) ?? [];
  return all.filter(({ metadata }) => namespace === undefined || (metadata.namespace ?? namespace) === namespace);
}

function namesOf(found: readonly KubeObject[]): readonly string[] {
  return found.map(({ metadata }) => metadata.name);
}

function names({ scope, place, value, reference }: Site): readonly string[] {
  if (place.endsWith('nodeName')) return nearest(text(value), namesOf(objectsIn(scope, 'nodes')));
  if (reference === undefined) return [];
  const { kind, namespace } = reference;
  const existing = namesOf(objectsIn(scope, kind, namespace));
  const isNamed = (name: string) => (each: KubeObject) => referencesOf(each).some((other) => other.name === name);
  // Another role may grant much more than the user wants, and the name of a Secret of Helm is no choice.
  if (place.startsWith('roleRef')) return nearest(text(value), existing).filter((name) => !/admin|^system:/.test(name));
  const isUsed = (name: string) =>
    !kind.endsWith('class') && (/^(kube|default$|sh\.helm)/.test(name) || scope.written.some(isNamed(name)));
  return meant(text(value), existing, isUsed);
}

/** The keys of the ConfigMap or Secret of a volume or a variable. */
export function keysOf({ context }: Scope, { metadata }: KubeObject, source: unknown): readonly string[] {
  return Object.entries(record(source)).flatMap(([type, reference]) => {
    const kind = /^(configMap|secret)/.exec(type)?.[0];
    const name = text(reference, 'name') || text(reference, 'secretName');
    const found = kind && objectNamed(context.state, `${kind}/${metadata.namespace}/${name}`);
    return Object.keys({ ...record(found, 'data'), ...record(found, 'binaryData') });
  });
}

function keys({ scope, object, path, place, value, parent }: Site): readonly string[] {
  const above = (levels: number) => valueAt(object, path.slice(0, -levels));
  const isUsed = (key: string) => fieldsOf(object).some((other) => other.place === place && other.value === key);
  const among = (existing: readonly string[]) => meant(text(value), existing, isUsed);
  if (place.endsWith('KeyRef.key')) return among(keysOf(scope, object, above(2)));
  if (place.endsWith('.items.*.key')) return among(keysOf(scope, object, above(4)));
  if (place.endsWith('.env.*.name')) return nearest(text(value), scope.error.match(/\b[A-Z]+(_[A-Z]+)+\b/g) ?? []);
  if (!place.endsWith('.subPath')) return [];
  const volume = objects(above(5), 'volumes').find((each) => each['name'] === text(parent, 'name'));
  const items = ['configMap', 'secret'].flatMap((type) => objects(volume, type, 'items'));
  return among(items.length > 0 ? items.map((item) => text(item, 'path')) : keysOf(scope, object, volume));
}

function ports(site: Site): readonly unknown[] {
  const existing = portsFor(site);
  return existing.includes(site.value) ? [] : [...new Set(existing)].filter((port) => fits(site, port));
}

function fits({ place }: Site, port: unknown): boolean {
  return typeof port === (place.endsWith('.name') ? 'string' : 'number');
}

function portsFor({ scope, object, path, place, value }: Site): readonly unknown[] {
  if (/(service\.port\.\w+|backendRefs\.\*\.port)$/.test(place)) {
    const name = text(valueAt(object, path.slice(0, place.endsWith('.port') ? -1 : -2)), 'name');
    const service = objectNamed(scope.context.state, `service/${object.metadata.namespace}/${name}`);
    return objects(service, 'spec', 'ports').flatMap((each) => [each['port'], each['name']]);
  }
  const isOfPolicy = /gress\.\*\.ports\.\*\.port$/.test(place) && value !== 53;
  if (!isOfPolicy && !/(Probe\.\w+\.port|targetPort)$/.test(place)) return [];
  const pods = place.includes('Probe') ? podsOf(scope.context, object) : scope.pods;
  const declared = pods.flatMap(({ spec }) => spec.containers.flatMap((container) => container.ports ?? []));
  // A pod in the network of its node would seem to listen on the ports of the node's other programs.
  const open = pods.filter(({ spec }) => spec.hostNetwork !== true).flatMap((pod) => portsOf(scope.context, pod));
  // A container that waits for its restart listens nowhere.
  const numbers = open.length > 0 ? open : [...declared.map(({ containerPort }) => containerPort), 80];
  return [
    ...numbers,
    ...declared.filter(({ containerPort }) => numbers.includes(containerPort)).map(({ name }) => name),
  ];
}

function namespaces({ scope, place, value, parent }: Site): readonly string[] {
  if (!/(subjects|parentRefs)\.\*\.namespace$/.test(place)) return [];
  const alike = objectsIn(scope, text(parent, 'kind')).filter(({ metadata }) => metadata.name === text(parent, 'name'));
  const existing = alike.map(({ metadata }) => metadata.namespace ?? '');
  return existing.includes(text(value)) ? [] : existing;
}

/** A variable that holds the address of a Service, with another name, namespace or port. */
function addresses({ scope, object, place, value }: Site): readonly string[] {
  const parts = place.endsWith('.env.*.value') ? /^(\w+:\/\/)?([\w-]+)(:\d+)?(\/.*)?$/.exec(text(value)) : null;
  const [, scheme = '', host = '', port = '', rest = ''] = parts ?? [];
  if (host === '' || !scope.error.includes(host)) return [];
  const services = objectsIn(scope, 'services');
  const near = [host, ...nearest(host, namesOf(services))];
  const found = near.flatMap((name) => services.filter(({ metadata }) => metadata.name === name));
  const choices = found.flatMap((service) => {
    const { name, namespace } = service.metadata;
    const address = namespace === object.metadata.namespace ? name : `${name}.${namespace}`;
    const numbers = port === '' ? [''] : objects(service, 'spec', 'ports').map((each) => `:${each['port']}`);
    return numbers.map((number) => `${scheme}${address}${number}${rest}`);
  });
  return choices.includes(text(value)) ? [] : choices;
}

/** With one letter less, with two letters swapped, or without its tag. */
function images({ scope: { context, error }, place, value }: Site): readonly string[] {
  const image = text(value);
  if (!place.endsWith('.image') || !/ImagePull|InvalidImageName/.test(error) || image.length > 100) return [];
  const exists = (name: string) => registryIn(context.spec)(context.state).lookUpPublic(name).ok;
  if (exists(image)) return [];
  const [, name = '', tag = ''] = /^(.*?)(:[^:/]*)?$/.exec(image) ?? [];
  const variants = [...name].flatMap((letter, at) => [
    `${name.slice(0, at)}${name.slice(at + 1, at + 2)}${letter}${name.slice(at + 2)}${tag}`,
    `${name.slice(0, at)}${name.slice(at + 1)}${tag}`,
  ]);
  return [...new Set([image.toLowerCase(), ...variants, name])].filter(exists).slice(0, 1);
}

/** `memory: 512m` is half a byte, and `cpu: 500` is 500 cores. */
function units({ place, value }: Site): readonly string[] {
  const [, resource] = /resources\.\w+\.(cpu|memory)$/.exec(place) ?? [];
  const [, number, suffix] = /^(\d{2,4})(m|Mi?)?$/.exec(text(value)) ?? [];
  if (resource === 'memory' && number !== undefined && !suffix?.startsWith('M')) return [`${number}Mi`];
  return resource === 'cpu' && Number(number) >= 100 && suffix !== 'm' ? [`${number}m`] : [];
}

/** A rule of a role that names a resource in the singular, or in another group. */
function rights({ object, path, place, value }: Site): readonly string[] {
  const rule = valueAt(object, path.slice(0, 2));
  if (place === 'rules.*.resources.*') return [findKind(text(value))?.plural ?? text(value)];
  if (place !== 'rules.*.apiGroups.*' || list(rule, 'apiGroups').length > 1) return [];
  const groups = new Set(texts(rule, 'resources').map((resource) => findKind(resource)?.group ?? text(value)));
  return groups.size === 1 ? [...groups] : [];
}

/** One other label for a selector that matches nothing. */
function labels({ scope, object, path, place, value }: Site): readonly (readonly Change[])[] {
  const ofPods = object.kind === 'Service' ? place === 'spec.selector' : place.endsWith('podSelector.matchLabels');
  const kind = /(node|namespace)Selector(\.matchLabels)?$/.exec(place)?.[1];
  if (!ofPods && kind === undefined) return [];
  const inNamespace = scope.written.filter(({ metadata }) => metadata.namespace === object.metadata.namespace);
  const existing: readonly Labels[] = kind
    ? objectsIn(scope, kind).map(({ metadata }) => metadata.labels ?? {})
    : (object.kind === 'Service' ? inNamespace : scope.written).map(podLabelsOf).filter((each) => each !== undefined);
  const misses = (selector: unknown, own: Labels) =>
    Object.keys(record(selector)).filter((key) => own[key] !== text(selector, key));
  if (existing.some((own) => misses(value, own).length === 0)) return [];
  const isServed = (own: Labels) =>
    inNamespace.some(({ kind, spec }) => {
      const selector = valueAt(spec, ['selector']);
      return kind === 'Service' && selector !== undefined && misses(selector, own).length === 0;
    });
  // Only a Service may switch to unrelated pods. For a policy, that could allow unintended traffic.
  const spare = object.kind === 'Service' ? existing.filter((own) => !isServed(own)) : [];
  return existing.flatMap((own): (readonly Change[])[] => {
    const [key, second] = misses(value, own);
    if (key === undefined || second !== undefined) return [];
    const [wanted, other] = [text(value, key), own[key]];
    if (other === undefined) {
      const renamed = Object.keys(own).filter((each) => own[each] === wanted);
      return renamed.map((each) => [{ path: [...path, key] }, { path: [...path, each], value: wanted }]);
    }
    const isMeant = nearest(wanted, [other]).length > 0 || (spare.length === 1 && spare[0] === own);
    return isMeant ? [[{ path: [...path, key], value: other }]] : [];
  });
}
