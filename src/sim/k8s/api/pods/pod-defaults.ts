/**
 * Defaults of pods and pod templates.
 * @source pkg/apis/core/v1/defaults.go
 */

import { mapSame, mapValuesSame, withFields } from '../../../lib/map-same.ts';
import { canonicalResource } from '../quantity.ts';
import type {
  Container,
  ContainerPort,
  EnvVar,
  Pod,
  PodSpec,
  PodStatus,
  PodTemplateSpec,
  Probe,
  ProbeHandler,
  Quantity,
  ResourceList,
  ResourceRequirements,
  Volume,
} from '../types.ts';
import { parseImageReference } from './image-reference.ts';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/** Defaults of a pod: those of templates, and those only pods get (requests from limits, enableServiceLinks). */
export function defaultPod(pod: Pod): Pod {
  const common = defaultPodSpec(pod.spec);
  const containers = mapSame(common.containers ?? NO_CONTAINERS, requestsFromLimits);
  const initContainers = common.initContainers && mapSame(common.initContainers, requestsFromLimits);
  let spec = common;
  if (
    containers !== common.containers ||
    initContainers !== common.initContainers ||
    common.enableServiceLinks === undefined
  ) {
    // A spec that was already copied can be modified in place.
    const next: Mutable<PodSpec> = common === pod.spec ? { ...common } : common;
    next.containers = containers;
    if (initContainers !== undefined) next.initContainers = initContainers;
    next.enableServiceLinks ??= true;
    spec = next;
  }
  if (spec.hostNetwork === true) spec = defaultHostPorts(spec);
  if ((spec.terminationGracePeriodSeconds ?? 0) < 0) spec = { ...spec, terminationGracePeriodSeconds: 1 };
  return spec === pod.spec ? pod : { ...pod, spec };
}

/** Rounds the quantities that a status reports for its containers. */
export function defaultPodStatus(status: PodStatus): PodStatus {
  const round = (list: PodStatus['containerStatuses']) =>
    list &&
    mapSame(list, (each) =>
      withFields(each, {
        ...(each.resources && { resources: defaultResources(each.resources) }),
        ...(each.allocatedResources && { allocatedResources: defaultResourceList(each.allocatedResources) }),
      }),
    );
  return withFields(status, {
    containerStatuses: round(status.containerStatuses),
    initContainerStatuses: round(status.initContainerStatuses),
    ephemeralContainerStatuses: round(status.ephemeralContainerStatuses),
  });
}

/** Defaults of a pod template, without those that only pods get. */
export function defaultTemplate(template: PodTemplateSpec): PodTemplateSpec {
  const spec = defaultPodSpec(template.spec ?? { containers: [] });
  return spec === template.spec ? template : { ...template, spec };
}

const EMPTY: Readonly<Record<string, never>> = Object.freeze({});

/** Defaults shared by pods and templates. */
export function defaultPodSpec(spec: PodSpec): PodSpec {
  const containers = mapSame(spec.containers ?? NO_CONTAINERS, defaultContainer);
  const initContainers = spec.initContainers && mapSame(spec.initContainers, defaultContainer);
  const ephemeralContainers = spec.ephemeralContainers && mapSame(spec.ephemeralContainers, defaultContainer);
  const volumes = spec.volumes && mapSame(spec.volumes, defaultVolume);
  const overhead = spec.overhead && defaultResourceList(spec.overhead);
  const resources = spec.resources && defaultResources(spec.resources);
  if (
    containers === spec.containers &&
    initContainers === spec.initContainers &&
    ephemeralContainers === spec.ephemeralContainers &&
    volumes === spec.volumes &&
    overhead === spec.overhead &&
    resources === spec.resources &&
    spec.dnsPolicy !== undefined &&
    spec.restartPolicy !== undefined &&
    spec.securityContext !== undefined &&
    spec.terminationGracePeriodSeconds !== undefined &&
    spec.schedulerName !== undefined &&
    spec.serviceAccountName === spec.serviceAccount
  ) {
    return spec;
  }
  const next: Mutable<PodSpec> = { ...spec };
  next.containers = containers;
  if (initContainers !== undefined) next.initContainers = initContainers;
  if (ephemeralContainers !== undefined) next.ephemeralContainers = ephemeralContainers;
  if (volumes !== undefined) next.volumes = volumes;
  if (overhead !== undefined) next.overhead = overhead;
  if (resources !== undefined) next.resources = resources;
  next.dnsPolicy ??= 'ClusterFirst';
  next.restartPolicy ??= 'Always';
  next.securityContext ??= EMPTY;
  next.terminationGracePeriodSeconds ??= 30;
  next.schedulerName ??= 'default-scheduler';
  const account = spec.serviceAccountName ?? spec.serviceAccount;
  if (account !== undefined) {
    next.serviceAccountName = account;
    next.serviceAccount = account;
  }
  return next;
}

const NO_CONTAINERS: readonly Container[] = [];

/** Defaults of a container: pull policy (by image tag), termination message, probes, ports, and canonical quantities. */
export function defaultContainer(container: Container): Container {
  const { livenessProbe, readinessProbe, startupProbe, lifecycle } = container;
  const resources = container.resources === undefined ? EMPTY : defaultResources(container.resources);
  const ports = container.ports && mapSame(container.ports, defaultContainerPort);
  const env = container.env && mapSame(container.env, defaultEnv);
  const liveness = livenessProbe && defaultProbe(livenessProbe);
  const readiness = readinessProbe && defaultProbe(readinessProbe);
  const startup = startupProbe && defaultProbe(startupProbe);
  const hooks = lifecycle && defaultLifecycle(lifecycle);
  if (
    resources === container.resources &&
    ports === container.ports &&
    env === container.env &&
    liveness === livenessProbe &&
    readiness === readinessProbe &&
    startup === startupProbe &&
    hooks === lifecycle &&
    container.imagePullPolicy !== undefined &&
    container.terminationMessagePath !== undefined &&
    container.terminationMessagePolicy !== undefined
  ) {
    return container;
  }
  const next: Mutable<Container> = { ...container };
  next.resources = resources;
  next.imagePullPolicy ??= imageTag(container.image) === 'latest' ? 'Always' : 'IfNotPresent';
  next.terminationMessagePath ??= '/dev/termination-log';
  next.terminationMessagePolicy ??= 'File';
  if (ports !== undefined) next.ports = ports;
  if (env !== undefined) next.env = env;
  if (liveness !== undefined) next.livenessProbe = liveness;
  if (readiness !== undefined) next.readinessProbe = readiness;
  if (startup !== undefined) next.startupProbe = startup;
  if (hooks !== undefined) next.lifecycle = hooks;
  return next;
}

function defaultContainerPort(port: ContainerPort): ContainerPort {
  return port.protocol === undefined ? { ...port, protocol: 'TCP' } : port;
}

function defaultLifecycle(lifecycle: NonNullable<Container['lifecycle']>): NonNullable<Container['lifecycle']> {
  let next = lifecycle;
  if (lifecycle.preStop !== undefined) next = withFields(next, { preStop: defaultHandler(lifecycle.preStop) });
  if (lifecycle.postStart !== undefined) next = withFields(next, { postStart: defaultHandler(lifecycle.postStart) });
  return next;
}

/**
 * The tag of an image name: `latest` when it has neither tag nor digest, '' when the name is invalid.
 * @source pkg/util/parsers/parsers.go
 */
export function imageTag(image: string | undefined): string {
  const parsed = parseImageReference(image ?? '');
  return parsed.ok ? parsed.reference.tag : '';
}

/** Quantities rounded up to thousandths, in canonical form. */
export function defaultResourceList(list: ResourceList): ResourceList {
  return mapValuesSame(list, canonicalResource);
}

/** Requests and limits in canonical form. */
export function defaultResources(given: ResourceRequirements): ResourceRequirements {
  const requests = given.requests && defaultResourceList(given.requests);
  const limits = given.limits && defaultResourceList(given.limits);
  if (requests === given.requests && limits === given.limits) return given;
  return { ...given, ...(requests && { requests }), ...(limits && { limits }) };
}

/** Cache of containers whose requests default to their limits, so that pods of one template share one container object. */
const withRequests = new WeakMap<Container, Container>();

function requestsFromLimits(container: Container): Container {
  const limits = container.resources?.limits;
  if (limits === undefined) return container;
  const known = withRequests.get(container);
  if (known !== undefined) return known;
  const requests = container.resources?.requests ?? {};
  let missing: Record<string, Quantity> | undefined;
  for (const resource in limits) {
    if (requests[resource] !== undefined) continue;
    missing ??= {};
    missing[resource] = limits[resource] ?? '0';
  }
  if (missing === undefined) return container;
  const changed = { ...container, resources: { ...container.resources, requests: { ...requests, ...missing } } };
  withRequests.set(container, changed);
  return changed;
}

function defaultHostPorts(spec: PodSpec): PodSpec {
  const withHostPorts = (container: Container): Container => {
    if (container.ports === undefined) return container;
    const ports = mapSame(container.ports, (port) =>
      port.hostPort === undefined || port.hostPort === 0 ? { ...port, hostPort: port.containerPort } : port,
    );
    return withFields(container, { ports });
  };
  const hosted = withFields(spec, { containers: mapSame(spec.containers, withHostPorts) });
  if (hosted.initContainers === undefined) return hosted;
  return withFields(hosted, { initContainers: mapSame(hosted.initContainers, withHostPorts) });
}

function defaultEnv(variable: EnvVar): EnvVar {
  const { valueFrom } = variable;
  if (valueFrom === undefined) return variable;
  const { fieldRef, fileKeyRef } = valueFrom;
  const complete = withFields(valueFrom, {
    fieldRef: fieldRef && withFields(fieldRef, { apiVersion: fieldRef.apiVersion ?? 'v1' }),
    fileKeyRef: fileKeyRef && withFields(fileKeyRef, { optional: fileKeyRef.optional ?? false }),
  });
  return withFields(variable, { valueFrom: complete });
}

function defaultProbe(probe: Probe): Probe {
  const { httpGet, grpc } = probe;
  const incomplete =
    (httpGet !== undefined && (httpGet.path === undefined || httpGet.scheme === undefined)) ||
    (grpc !== undefined && grpc.service === undefined);
  if (!incomplete && probe.timeoutSeconds && probe.periodSeconds && probe.successThreshold && probe.failureThreshold) {
    return probe;
  }
  const next: Mutable<Probe> = { ...probe };
  next.timeoutSeconds ||= 1;
  next.periodSeconds ||= 10;
  next.successThreshold ||= 1;
  next.failureThreshold ||= 3;
  if (httpGet !== undefined) next.httpGet = { ...httpGet, path: httpGet.path ?? '/', scheme: httpGet.scheme ?? 'HTTP' };
  if (grpc !== undefined) next.grpc = { ...grpc, service: grpc.service ?? '' };
  return next;
}

function defaultHandler<T extends ProbeHandler>(handler: T): T {
  const { httpGet } = handler;
  if (httpGet === undefined || (httpGet.path !== undefined && httpGet.scheme !== undefined)) return handler;
  return { ...handler, httpGet: { ...httpGet, path: httpGet.path ?? '/', scheme: httpGet.scheme ?? 'HTTP' } };
}

const MODE_0644 = 0o644;
type Fields = Readonly<Record<string, unknown>>;

function defaultVolume(volume: Volume): Volume {
  let sources = 0;
  let next = volume;
  for (const source in volume) {
    if (source === 'name' || volume[source] === undefined) continue;
    sources++;
    const given = volume[source] as Fields;
    const changed = defaultVolumeSource(source, given);
    if (changed !== given) next = { ...next, [source]: changed };
  }
  return sources === 0 ? { ...volume, emptyDir: EMPTY } : next;
}

/** Defaults of a volume source, in pods and in PersistentVolumes. */
export function defaultVolumeSource(source: string, given: Fields): Fields {
  switch (source) {
    case 'configMap':
    case 'secret':
      return given['defaultMode'] === undefined ? { ...given, defaultMode: MODE_0644 } : given;
    case 'downwardAPI':
      return defaultDownward(given['defaultMode'] === undefined ? { ...given, defaultMode: MODE_0644 } : given);
    case 'projected':
      return defaultProjected(given);
    case 'hostPath':
      return given['type'] === undefined ? { ...given, type: '' } : given;
    case 'image':
      if (given['pullPolicy'] !== undefined) return given;
      return {
        ...given,
        pullPolicy: imageTag(String(given['reference'] ?? '')) === 'latest' ? 'Always' : 'IfNotPresent',
      };
    case 'ephemeral':
      return defaultEphemeral(given);
    case 'iscsi':
      return given['iscsiInterface'] === undefined ? { ...given, iscsiInterface: 'default' } : given;
    case 'azureDisk':
    case 'rbd':
    case 'scaleIO':
      return { ...LEGACY_SOURCES[source], ...given };
    default:
      return given;
  }
}

const LEGACY_SOURCES: Readonly<Record<string, Fields>> = {
  azureDisk: { cachingMode: 'ReadWrite', kind: 'Shared', fsType: 'ext4', readOnly: false },
  rbd: { pool: 'rbd', user: 'admin', keyring: '/etc/ceph/keyring' },
  scaleIO: { storageMode: 'ThinProvisioned', fsType: 'xfs' },
};

function defaultProjected(given: Fields): Fields {
  const projected = given['defaultMode'] === undefined ? { ...given, defaultMode: MODE_0644 } : given;
  const sources = projected['sources'];
  if (!Array.isArray(sources)) return projected;
  const changed = mapSame(sources as readonly Fields[], (source) => {
    const token = source['serviceAccountToken'] as Fields | undefined;
    if (token !== undefined && token['expirationSeconds'] === undefined) {
      return { ...source, serviceAccountToken: { ...token, expirationSeconds: 3600 } };
    }
    const downward = source['downwardAPI'] as Fields | undefined;
    if (downward === undefined) return source;
    const next = defaultDownward(downward);
    return next === downward ? source : { ...source, downwardAPI: next };
  });
  return changed === sources ? projected : { ...projected, sources: changed };
}

function defaultDownward(given: Fields): Fields {
  const items = given['items'];
  if (!Array.isArray(items)) return given;
  const changed = mapSame(items as readonly Fields[], (item) => {
    const fieldRef = item['fieldRef'] as Fields | undefined;
    if (fieldRef === undefined || fieldRef['apiVersion'] !== undefined) return item;
    return { ...item, fieldRef: { apiVersion: 'v1', ...fieldRef } };
  });
  return changed === items ? given : { ...given, items: changed };
}

function defaultEphemeral(given: Fields): Fields {
  const template = given['volumeClaimTemplate'] as Fields | undefined;
  const spec = template?.['spec'] as Fields | undefined;
  if (spec === undefined || spec['volumeMode'] !== undefined) return given;
  return { ...given, volumeClaimTemplate: { ...template, spec: { ...spec, volumeMode: 'Filesystem' } } };
}
