/**
 * Environment variables and arguments of a container, with `$(NAME)` references, ConfigMaps, Secrets, fields and service addresses. Pure.
 * @source pkg/kubelet/kubelet_pods.go makeEnvironmentVariables, pkg/kubelet/envvars, pkg/fieldpath
 */
import { joinHostPort } from '../../../lib/address.ts';
import { base64ToBytes } from '../../../lib/base64.ts';
import { textOf } from '../../../lib/bytes.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import type { CriImage } from '../../api/protocols/cri.ts';
import { quantityMilliValue, quantityValue } from '../../api/quantity.ts';
import type { Container, EnvVar, FileKeySelector, KubeObject, Pod, ResourceList, Service } from '../../api/types.ts';
import { readEnvFile } from './env-file.ts';

export interface EnvironmentView {
  readonly nodeName: string;
  readonly hostIps: readonly string[];
  readonly podIps: readonly string[];
  /** `configmap/NAME` or `secret/NAME` → the object, or the error message. */
  readonly objects: ReadonlyMap<string, KubeObject | string>;
  /** Services of the pod's namespace and of `default`. */
  readonly services: readonly Service[];
  /** The limits of containers that have none. */
  readonly allocatable: ResourceList;
  readonly nodeMemoryBytes: number;
  readonly images: readonly CriImage[];
  /** Whether containers without a seccomp profile get that of the runtime. */
  readonly seccompDefault: boolean;
}

interface Variable {
  readonly name: string;
  readonly value: string;
}

export type EnvironmentResult =
  | { readonly ok: true; readonly env: readonly Variable[] }
  /** The message of the container's waiting state. */
  | { readonly ok: false; readonly error: string };

class Missing extends Error {}

/** Reads a file of a volume; undefined if the volume does not exist. */
export type VolumeReader = (
  volume: string,
  path: string,
) => { readonly path: string; readonly text: string | undefined } | undefined;

export function environmentOf(
  pod: Pod,
  container: Container,
  view: EnvironmentView,
  readVolume: VolumeReader,
): EnvironmentResult {
  const env = new Map<string, Variable>();
  try {
    for (const service of linkedServices(pod, view))
      for (const variable of serviceVariables(service)) env.set(variable.name, variable);
    const declared = new Map<string, string>();
    for (const source of container.envFrom ?? []) {
      const reference = source.configMapRef ?? source.secretRef;
      const kind = source.configMapRef !== undefined ? 'configmap' : 'secret';
      const data = dataOf(kind, reference?.name ?? '', reference?.optional === true, view);
      for (const [key, value] of Object.entries(data ?? {})) declared.set(`${source.prefix ?? ''}${key}`, value);
    }
    for (const variable of container.env ?? []) {
      const value = variableValue(
        pod,
        container,
        variable,
        view,
        readVolume,
        (name) => declared.get(name) ?? env.get(name)?.value,
      );
      if (value !== undefined) declared.set(variable.name, value);
    }
    for (const [name, value] of declared) env.set(name, { name, value });
  } catch (problem) {
    if (problem instanceof Missing) return { ok: false, error: problem.message };
    throw problem;
  }
  return { ok: true, env: [...env.values()] };
}

/** Expands `$(NAME)`. Escaped (`$$(NAME)`) and unknown references stay as they are. A name ends at the first `)`, so references do not nest. */
export function expandReferences(text: string, lookUp: (name: string) => string | undefined): string {
  return text.replace(/\$\$|\$\(([^)]*)\)/g, (all, name: string | undefined) => {
    if (name === undefined) return '$';
    return lookUp(name) ?? all;
  });
}

/** ConfigMaps and Secrets that the environment refers to, as `configmap/x`. */
export function environmentObjects(container: Container): string[] {
  const names: string[] = [];
  for (const { configMapRef, secretRef } of container.envFrom ?? []) {
    if (configMapRef?.name !== undefined) names.push(`configmap/${configMapRef.name}`);
    if (secretRef?.name !== undefined) names.push(`secret/${secretRef.name}`);
  }
  for (const { valueFrom } of container.env ?? []) {
    if (valueFrom?.configMapKeyRef?.name !== undefined) names.push(`configmap/${valueFrom.configMapKeyRef.name}`);
    if (valueFrom?.secretKeyRef?.name !== undefined) names.push(`secret/${valueFrom.secretKeyRef.name}`);
  }
  return names;
}

/** A field of the pod for the downward API; undefined if it is not supported. */
export function fieldValue(
  pod: Pod,
  path: string,
  view: Pick<EnvironmentView, 'nodeName' | 'hostIps' | 'podIps'>,
): string | undefined {
  const subscript = /^metadata\.(labels|annotations)\['(.*)'\]$/.exec(path);
  if (subscript !== null) return pod.metadata[subscript[1] as 'labels' | 'annotations']?.[subscript[2]!] ?? '';
  switch (path) {
    case 'metadata.name':
      return pod.metadata.name;
    case 'metadata.namespace':
      return pod.metadata.namespace ?? '';
    case 'metadata.uid':
      return pod.metadata.uid ?? '';
    case 'metadata.labels':
      return formatMap(pod.metadata.labels);
    case 'metadata.annotations':
      return formatMap(pod.metadata.annotations);
    case 'spec.nodeName':
      return view.nodeName;
    case 'spec.serviceAccountName':
      return pod.spec.serviceAccountName ?? '';
    case 'status.hostIP':
      return view.hostIps[0];
    case 'status.hostIPs':
      return view.hostIps.join();
    case 'status.podIP':
      return view.podIps[0];
    case 'status.podIPs':
      return view.podIps.join();
    default:
      return undefined;
  }
}

/** The data of a ConfigMap or Secret, decoded to text. */
export function dataText(
  kind: string,
  object: KubeObject,
  field: 'data' | 'binaryData' = 'data',
): Record<string, string> {
  const data = (object[field] ?? {}) as Readonly<Record<string, string>>;
  if (kind === 'configmap' && field === 'data') return { ...data };
  return Object.fromEntries(
    Object.entries(data).map(([key, value]) => {
      const bytes = base64ToBytes(value);
      return [key, bytes === undefined ? value : textOf(bytes)];
    }),
  );
}

function variableValue(
  pod: Pod,
  container: Container,
  variable: EnvVar,
  view: EnvironmentView,
  readVolume: VolumeReader,
  lookUp: (name: string) => string | undefined,
): string | undefined {
  const from = variable.valueFrom;
  if (from === undefined) return expandReferences(variable.value ?? '', lookUp);
  if (from.fieldRef !== undefined) return fieldValue(pod, from.fieldRef.fieldPath, view) ?? '';
  if (from.resourceFieldRef !== undefined) {
    const { resource, containerName, divisor } = from.resourceFieldRef;
    const target = containerName ? namedContainer(pod, containerName) : container;
    if (typeof target === 'string') throw new Missing(target);
    return resourceValue(target, resource, divisor, { ...view.allocatable, ...pod.spec.resources?.limits });
  }
  if (from.fileKeyRef !== undefined) return valueInFile(from.fileKeyRef, readVolume);
  const reference = from.configMapKeyRef ?? from.secretKeyRef;
  if (reference === undefined) return '';
  const kind = from.configMapKeyRef !== undefined ? 'configmap' : 'secret';
  const optional = reference.optional === true;
  const name = reference.name ?? '';
  const data = dataOf(kind, name, optional, view);
  if (data === undefined) return undefined;
  const value = Object.hasOwn(data, reference.key) ? data[reference.key] : undefined;
  if (value !== undefined || optional) return value;
  const title = kind === 'configmap' ? 'ConfigMap' : 'Secret';
  throw new Missing(`couldn't find key ${reference.key} in ${title} ${pod.metadata.namespace}/${name}`);
}

function valueInFile(reference: FileKeySelector, readVolume: VolumeReader): string | undefined {
  const { volumeName, path, key, optional } = reference;
  const file = readVolume(volumeName, path);
  if (file === undefined) throw new Missing(`cannot find the volume "${volumeName}" referenced by FileKeyRef`);
  const value = file.text === undefined ? undefined : readEnvFile(file.text, key);
  if (value === undefined) throw new Missing("couldn't parse env file");
  if (value !== '') return value;
  if (optional === true) return undefined;
  throw new Missing(`environment variable key "${key}" not found in file "${file.path}"`);
}

function dataOf(
  kind: 'configmap' | 'secret',
  name: string,
  optional: boolean,
  view: EnvironmentView,
): Record<string, string> | undefined {
  const object = view.objects.get(`${kind}/${name}`);
  if (typeof object === 'object') return dataText(kind, object);
  if (optional && isNotFound(object)) return undefined;
  throw new Missing(object ?? `${kind} "${name}" not found`);
}

/** `optional` excuses only an object that does not exist, not one that could not be read. */
export function isNotFound(error: string | undefined): boolean {
  return error === undefined || error.endsWith('" not found');
}

/** @returns the container, or an error message */
export function namedContainer({ spec }: Pod, name: string): Container | string {
  const containers = [...spec.containers, ...(spec.initContainers ?? [])];
  return containers.find((container) => container.name === name) ?? `container ${name} not found`;
}

/** A resource limit or request of a container for the downward API; a limit that is not set comes from `defaultLimits`. */
export function resourceValue(
  { resources }: Container,
  resource: string,
  divisor: string | number | undefined,
  defaultLimits: ResourceList,
): string {
  const [list, name = ''] = resource.split('.') as ['limits' | 'requests', string];
  const isCpu = name === 'cpu';
  const own = resources?.[list]?.[name] ?? 0;
  const quantity = list === 'limits' && quantityMilliValue(own) === 0 ? (defaultLimits[name] ?? 0) : own;
  const by = divisor === undefined || String(divisor) === '0' ? '1' : divisor;
  const amount = isCpu ? quantityMilliValue(quantity) : quantityValue(quantity);
  return String(Math.ceil(amount / (isCpu ? quantityMilliValue(by) : quantityValue(by))));
}

/** A Service named `kubernetes` in the pod's namespace hides that of the API server. */
function linkedServices({ metadata, spec }: Pod, view: EnvironmentView): Service[] {
  const linked = view.services.filter(
    ({ metadata: { name, namespace } }) =>
      (namespace === 'default' && name === 'kubernetes') ||
      (spec.enableServiceLinks !== false && namespace === metadata.namespace),
  );
  const isHidden = linked.some(
    (own) =>
      own.metadata.name === 'kubernetes' && own.metadata.namespace !== 'default' && serviceVariables(own).length > 0,
  );
  return isHidden ? linked.filter((service) => service.metadata.namespace !== 'default') : linked;
}

/** Every container of a namespace gets the variables of all its Services, so they share them. */
const variablesByService = new WeakMap<Service, readonly Variable[]>();

function serviceVariables(service: Service): readonly Variable[] {
  const variables =
    variablesByService.get(service) ?? dockerLinks(service).map(([name, value]) => Object.freeze({ name, value }));
  variablesByService.set(service, variables);
  return variables;
}

/** Names and values in the format of Docker links: `WEB_SERVICE_HOST`, `WEB_PORT_80_TCP_ADDR`. */
function dockerLinks({ metadata, spec: { clusterIP: ip, ports = [] } }: Service): [string, string][] {
  if (ip === undefined || ip === '' || ip === 'None') return [];
  const prefix = metadata.name.toUpperCase().replaceAll('-', '_');
  const variables: [string, string][] = [
    [`${prefix}_SERVICE_HOST`, ip],
    [`${prefix}_SERVICE_PORT`, String(ports[0]?.port ?? '')],
  ];
  for (const port of ports)
    if (port.name !== undefined && port.name !== '')
      variables.push([`${prefix}_SERVICE_PORT_${port.name.toUpperCase().replaceAll('-', '_')}`, String(port.port)]);
  for (const [index, { port, protocol = 'TCP' }] of ports.entries()) {
    const lower = protocol.toLowerCase();
    const long = `${prefix}_PORT_${port}_${protocol}`;
    const url = `${lower}://${joinHostPort(ip, port)}`;
    if (index === 0) variables.push([`${prefix}_PORT`, url]);
    variables.push([long, url], [`${long}_PROTO`, lower], [`${long}_PORT`, String(port)], [`${long}_ADDR`, ip]);
  }
  return variables;
}

function formatMap(map: Readonly<Record<string, string>> | undefined): string {
  return Object.keys(map ?? {})
    .sort()
    .map((key) => `${key}=${goQuote(map?.[key] ?? '')}`)
    .join('\n');
}
