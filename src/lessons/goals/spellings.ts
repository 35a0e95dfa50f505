/** Knows which ways to write a field mean the same to Kubernetes. */
import { formatImageReference, parseImageReference } from '../../sim/k8s/api/pods/image-reference.ts';
import { compareQuantities, parseQuantity } from '../../sim/k8s/api/quantity.ts';
import { decodeBase64 } from '../../sim/lib/base64.ts';
import { at, list, objects, record, text, texts } from '../../sim/lib/fields.ts';
import { isRecord, type JsonObject } from '../../sim/lib/is-record.ts';
import { resolvePath } from '../../sim/lib/paths.ts';
import { type ClusterView, podsIn } from './cluster-view.ts';

/** Where a value is in its object. */
export interface Place {
  /** The fields that lead to it. */
  readonly path: readonly string[];
  /** The map that holds each of these fields, beginning with the object. */
  readonly holders: readonly unknown[];
  /** Resolves the names of other objects' ports. */
  readonly cluster?: ClusterView | undefined;
}

/** Values in and below these fields are quantities. */
const QUANTITY_FIELDS = ['requests', 'limits', 'hard', 'capacity', 'allocatable', 'sizeLimit', 'averageValue'];
const FILE_PATH = /(^|\.)(mountPath|subPath|workingDir|(hostPath|local|nfs|items)\.path)$/;

/** The default of an absent field, if the API server does not fill it in and it inherits from nowhere. */
const IMPLIED: readonly (readonly [path: RegExp, value: string])[] = [
  [/(^|\.)(readOnly|readOnlyRootFilesystem|privileged|host(Network|PID|IPC))$|Ref\.optional$/, 'false'],
  [/^(immutable|globalDefault|allowVolumeExpansion|spec\.(paused|unschedulable|publishNotReadyAddresses))$/, 'false'],
  [/\.allowPrivilegeEscalation$/, 'true'],
  [/\.(initialDelaySeconds|minReadySeconds)$|^status\.(\w*[rR]eplicas|active|succeeded|failed)$/, '0'],
  [/\.serviceAccountName$/, 'default'],
  [/\.tolerations\.operator$/, 'Equal'],
];

/** A field of a map, and its place. A Secret also has its data as `stringData`, a mount its `volume`, and an Ingress's named port its `number`. */
export function fieldOf(holder: unknown, name: string, outer: Place): [value: unknown, place: Place] {
  const place = { ...outer, path: [...outer.path, name], holders: [...outer.holders, holder] };
  const value = at(holder, name);
  if (value !== undefined) return [value, place];
  if (name === 'stringData' && text(holder, 'kind') === 'Secret') {
    const entries = Object.entries(record(holder, 'data'));
    return [Object.fromEntries(entries.map(([key, encoded]) => [key, decodeBase64(String(encoded))])), place];
  }
  if (name === 'volume' && outer.path.at(-1) === 'volumeMounts')
    return [objects(outer.holders.at(-2), 'volumes').find((each) => each['name'] === at(holder, 'name')), place];
  return [place.path.slice(-3).join('.') === 'service.port.number' ? backendPort(place) : undefined, place];
}

export function isAbsent(value: unknown, place: Place): boolean {
  return (
    ['""', '[]', '{}'].includes(JSON.stringify(value ?? '')) || (isScalar(value) && String(value) === impliedAt(place))
  );
}

export function isScalar(value: unknown): value is string | number | boolean {
  return value !== undefined && typeof value !== 'object';
}

function impliedAt({ path }: Place): string | undefined {
  const joined = path.join('.');
  return IMPLIED.find(([pattern]) => pattern.test(joined))?.[1];
}

/** A wanted port number also accepts a name for it. A wanted name accepts only the name, because a task may ask for a named port. */
export function isSameScalar(value: unknown, wanted: string, place: Place): boolean {
  if (!isScalar(value)) return value === undefined && impliedAt(place) === wanted;
  const seen = String(value);
  if (seen === wanted) return true;
  const { path, holders } = place;
  const field = path.at(-1);
  if (field === 'image') return shortImage(seen) === shortImage(wanted);
  if (path.some((name) => QUANTITY_FIELDS.includes(name))) return isSameQuantity(seen, wanted);
  if (field === 'port' || field === 'targetPort') return portNamed(seen, place) === wanted;
  const end = path.slice(-2).join('.');
  // In a URL, a trailing slash matters, except in a prefix.
  if (end === 'httpGet.path') return urlPath(seen) === urlPath(wanted);
  const isPrefix =
    (end === 'paths.path' && text(holders.at(-1), 'pathType') === 'Prefix') ||
    (end === 'path.value' && text(holders.at(-1), 'type') === 'PathPrefix');
  return (isPrefix || FILE_PATH.test(end)) && resolvePath('/', seen) === resolvePath('/', wanted);
}

/** True if the value's text, or the JSON of a list or map, contains this text. */
export function hasText(value: unknown, wanted: string, { path }: Place): boolean {
  const seen = typeof value === 'string' ? value : JSON.stringify(value);
  if (seen === undefined) return false;
  return seen.includes(wanted) || (path.at(-1) === 'image' && shortImage(seen).includes(withoutRegistry(wanted)));
}

export function isSameQuantity(seen: string, wanted: string): boolean {
  return parseQuantity(seen).ok && parseQuantity(wanted).ok && compareQuantities(seen, wanted) === 0;
}

export function isAtLeast(seen: string, wanted: string): boolean {
  return parseQuantity(seen).ok && parseQuantity(wanted).ok && compareQuantities(seen, wanted) >= 0;
}

/** `nginx` and `docker.io/library/nginx` → `nginx:latest` */
export function shortImage(image: string): string {
  const parsed = parseImageReference(image);
  return withoutRegistry(parsed.ok ? formatImageReference(parsed.reference) : image);
}

export function withoutRegistry(image: string): string {
  return image.replace(/^((index\.)?docker\.io\/)?(library\/)?/, '');
}

export function urlPath(path: string): string {
  return path.startsWith('/') ? path : `/${path}`;
}

/** The number that these containers give to a port's name; undefined unless they agree. */
export function portOfContainers(containers: readonly unknown[], name: string): string | undefined {
  const ports = containers.flatMap((container) => objects(container, 'ports')).filter((port) => port['name'] === name);
  const [number, another] = new Set(ports.map((port) => text(port, 'containerPort')));
  return another === undefined ? number : undefined;
}

/** Resolves the name in a probe, a Service or the ingress rule of a NetworkPolicy. */
function portNamed(name: string, { path, holders, cluster }: Place): string | undefined {
  const container = holders.findLast((holder) => at(holder, 'image') !== undefined);
  if (container !== undefined) return portOfContainers([container], name);
  const [object] = holders;
  if (cluster === undefined || (path.at(-1) !== 'targetPort' && path[1] !== 'ingress')) return undefined;
  const labels = { ...record(object, 'spec', 'selector'), ...record(object, 'spec', 'podSelector', 'matchLabels') };
  const selected = podsIn(cluster, text(object, 'metadata', 'namespace')).filter(({ metadata }) =>
    Object.entries(labels).every(([key, value]) => metadata.labels?.[key] === value),
  );
  return portOfContainers(
    selected.flatMap(({ spec }) => spec.containers),
    name,
  );
}

function backendPort({ holders, cluster }: Place): unknown {
  const [object, backend] = [holders[0], holders.at(-2)];
  const service = cluster?.named(
    `service/${text(object, 'metadata', 'namespace') || 'default'}/${text(backend, 'name')}`,
  );
  return objects(service, 'spec', 'ports').find((port) => port['name'] === text(backend, 'port', 'name'))?.['port'];
}

/** Other ways to write a selector or a container, in the form that the pattern has. */
export function otherForms(value: unknown, pattern: JsonObject): JsonObject[] {
  if (!isRecord(value)) return [];
  // Moving something out of a field must not satisfy a pattern that forbids it there.
  const demands = (field: string) => field in pattern && !/"\$not"|\bnull\b/.test(JSON.stringify(pattern[field]));
  if (demands('matchLabels') !== demands('matchExpressions'))
    return [demands('matchLabels') ? withLabels(value) : withExpressions(value)];
  if (list(value, 'command').length === 0) return [];
  const line = [...texts(value, 'command'), ...texts(value, 'args')];
  const splitAt = (index: number) => ({ ...value, command: line.slice(0, index), args: line.slice(index) });
  if (demands('args')) return line.map((_, index) => splitAt(index + 1));
  return demands('command') && !('args' in pattern) ? [splitAt(line.length)] : [];
}

function withLabels(selector: JsonObject): JsonObject {
  const expressions = objects(selector, 'matchExpressions');
  const equalities = expressions.filter((each) => each['operator'] === 'In' && list(each, 'values').length === 1);
  const labels = Object.fromEntries(equalities.map((each) => [text(each, 'key'), list(each, 'values')[0]]));
  return {
    ...selector,
    matchLabels: { ...labels, ...record(selector, 'matchLabels') },
    matchExpressions: expressions.filter((each) => !equalities.includes(each)),
  };
}

function withExpressions(selector: JsonObject): JsonObject {
  const labels = Object.entries(record(selector, 'matchLabels'));
  const equalities = labels.map(([key, value]) => ({ key, operator: 'In', values: [value] }));
  return { ...selector, matchLabels: {}, matchExpressions: [...list(selector, 'matchExpressions'), ...equalities] };
}
