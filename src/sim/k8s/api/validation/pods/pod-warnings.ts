/**
 * Warnings for pods: deprecated, ambiguous or ineffective fields.
 * @source pkg/api/pod/warnings.go, pkg/api/node/util.go, pkg/registry/{core,apps,batch}/…/strategy.go WarningsOnCreate
 */

import { goQuote } from '../../../../lib/go-quote.ts';
import { isDnsLabel, isLabelValue } from '../../names.ts';
import { APP_ARMOR } from '../../pods/app-armor-annotation.ts';
import { hasDeviceClaims, NO_ALLOCATION } from '../../pods/devices.ts';
import type { Container, KubeObject, NodeSelectorTerm, PodSpec, PodTemplateSpec, StringMap } from '../../types.ts';
import { fileWarnings } from './file-warnings.ts';
import { fractionWarnings, resourceWarnings } from './resource-validation.ts';

type Warnings = string[];

export const OUTDATED_LABELS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'beta.kubernetes.io/arch': 'deprecated since v1.14; use "kubernetes.io/arch" instead',
    'beta.kubernetes.io/os': 'deprecated since v1.14; use "kubernetes.io/os" instead',
    'failure-domain.beta.kubernetes.io/region': 'deprecated since v1.17; use "topology.kubernetes.io/region" instead',
    'failure-domain.beta.kubernetes.io/zone': 'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
    'beta.kubernetes.io/instance-type': 'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead',
    'app.kubernetes.io/created-by': 'deprecated since v1.9',
    'scheduler.alpha.kubernetes.io/preferAvoidPods': 'deprecated since v1.22; use Taints and Tolerations instead',
    'node-role.kubernetes.io/master': 'use "node-role.kubernetes.io/control-plane" instead',
  }),
);
const DEPRECATED_ANNOTATIONS: Readonly<Record<string, string>> = {
  'scheduler.alpha.kubernetes.io/critical-pod': 'non-functional in v1.16+; use the "priorityClassName" field instead',
  'security.alpha.kubernetes.io/sysctls': 'non-functional in v1.11+; use the "sysctls" field instead',
  'security.alpha.kubernetes.io/unsafe-sysctls': 'non-functional in v1.11+; use the "sysctls" field instead',
};
const SECCOMP_POD = 'seccomp.security.alpha.kubernetes.io/pod';
const SECCOMP_CONTAINER = 'container.seccomp.security.alpha.kubernetes.io/';
const SECCOMP_IS_FIELD = 'non-functional in v1.27+; use the "seccompProfile" field instead';
/** Deprecated volume sources, with their warnings. */
export const DEPRECATED_VOLUMES: Readonly<Record<string, string>> = {
  photonPersistentDisk: 'deprecated in v1.11, non-functional in v1.16+',
  gitRepo: 'deprecated in v1.11, and disabled by default in v1.33+',
  scaleIO: 'deprecated in v1.16, non-functional in v1.22+',
  flocker: 'deprecated in v1.22, non-functional in v1.25+',
  storageos: 'deprecated in v1.22, non-functional in v1.25+',
  quobyte: 'deprecated in v1.22, non-functional in v1.25+',
  glusterfs: 'deprecated in v1.25, non-functional in v1.26+',
  cephfs: 'deprecated in v1.28, non-functional in v1.31+',
  rbd: 'deprecated in v1.28, non-functional in v1.31+',
};

/** Warnings for the pod template of a workload, when it is created and when its spec changes. */
export function templateWarnings<T extends KubeObject>(
  template: (object: T) => PodTemplateSpec | undefined,
  field = 'spec.template',
  isNameInPods = true,
): (object: T, old?: T) => readonly string[] {
  return (object, old) => {
    if (old !== undefined && old.metadata.generation === object.metadata.generation) return [];
    const named = old === undefined && isNameInPods ? nameWarnings(object, 'in Pod names and hostnames') : [];
    const given = template(object);
    return given === undefined
      ? named
      : [...named, ...podWarnings(given.spec, given.metadata?.annotations, `${field}.`)];
  };
}

export function nameWarnings({ metadata }: KubeObject, where: string): readonly string[] {
  const wrong = isDnsLabel(metadata.name ?? '');
  if (wrong.length === 0) return [];
  const text = `this is used ${where}, which can result in surprising behavior; a DNS label is recommended`;
  return [`metadata.name: ${text}: [${wrong.join(' ')}]`];
}

/** @param prefix  before `spec`: '' for a pod, `spec.template.` for a template */
export function podWarnings(spec: PodSpec, annotations: StringMap = {}, prefix = ''): readonly string[] {
  const warnings: Warnings = [];
  const field = `${prefix}spec`;
  warnOfPlacement(warnings, spec, field);
  for (const key in DEPRECATED_ANNOTATIONS) {
    if (annotations[key] !== undefined) {
      warnings.push(`${prefix}metadata.annotations[${key}]: ${DEPRECATED_ANNOTATIONS[key]}`);
    }
  }
  spec.volumes?.forEach((volume, i) => {
    for (const source in volume) {
      const outdated = DEPRECATED_VOLUMES[source];
      const called = source === 'storageos' ? 'storageOS' : source;
      if (outdated !== undefined) warnings.push(`${field}.volumes[${i}].${called}: ${outdated}`);
    }
    warnings.push(...fileWarnings(volume));
  });
  warnOfRepeated(warnings, spec.hostAliases?.map(({ ip }) => ip) ?? [], 'ip', `${field}.hostAliases`);
  const secrets = spec.imagePullSecrets?.map(({ name }) => name ?? '') ?? [];
  warnOfRepeated(warnings, secrets, 'name', `${field}.imagePullSecrets`);
  secrets.forEach((name, i) => {
    if (name === '') warnings.push(`${field}.imagePullSecrets[${i}].name: invalid empty name ""`);
  });
  if (spec.securityContext?.['seccompProfile'] === undefined)
    warnOfAnnotation(warnings, annotations, prefix, SECCOMP_POD, SECCOMP_IS_FIELD);
  const containers = (['initContainers', 'containers'] as const).flatMap((list) =>
    (spec[list] ?? []).map((container, i) => ({ container, path: `${field}.${list}[${i}]` })),
  );
  for (const { container, path } of containers) {
    warnOfProfiles(warnings, container, annotations, prefix, spec);
    warnings.push(...resourceWarnings(container.resources, `${path}.resources`));
    warnOfHiddenVariables(warnings, container, path);
    warnOfPropagation(warnings, container, path);
  }
  warnOfPorts(warnings, containers);
  warnings.push(...fractionWarnings(spec.overhead, `${field}.overhead`));
  if ((spec.terminationGracePeriodSeconds ?? 0) < 0)
    warnings.push(
      `${field}.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1`,
    );
  warnOfMissingSelectors(warnings, spec, field);
  if (hasDeviceClaims(spec)) warnings.push(`${field}.resourceClaims: ${NO_ALLOCATION}; the pod will not start`);
  return warnings;
}

/** Storage drivers share their mounts below /var/lib with the node, and the simulated ones do mount there. */
function warnOfPropagation(warnings: Warnings, { volumeMounts = [] }: Container, path: string): void {
  for (const [i, { mountPropagation, mountPath }] of volumeMounts.entries()) {
    if (mountPropagation !== 'Bidirectional' || mountPath.startsWith('/var/lib/')) continue;
    const text = 'not simulated: mount propagation from a container, which can mount nothing';
    warnings.push(`${path}.volumeMounts[${i}].mountPropagation: ${text}`);
  }
}

/** Warns about annotations that no longer choose a security profile, unless the field that replaces them is set. */
function warnOfProfiles(
  warnings: Warnings,
  { name, securityContext }: Container,
  annotations: StringMap,
  prefix: string,
  spec: PodSpec,
): void {
  if (securityContext?.['seccompProfile'] === undefined)
    warnOfAnnotation(warnings, annotations, prefix, `${SECCOMP_CONTAINER}${name}`, SECCOMP_IS_FIELD);
  // The API server turns the annotation of a pod into the field, but not that of a template.
  if (prefix === '' || securityContext?.['appArmorProfile'] !== undefined) return;
  if (spec.securityContext?.['appArmorProfile'] !== undefined) return;
  const text = 'deprecated since v1.30; use the "appArmorProfile" field instead';
  warnOfAnnotation(warnings, annotations, prefix, `${APP_ARMOR}${name}`, text);
}

function warnOfAnnotation(warnings: Warnings, annotations: StringMap, prefix: string, key: string, text: string): void {
  if (annotations[key] !== undefined) warnings.push(`${prefix}metadata.annotations[${key}]: ${text}`);
}

function warnOfPlacement(warnings: Warnings, spec: PodSpec, field: string): void {
  for (const key in spec.nodeSelector) {
    if (OUTDATED_LABELS.has(key)) warnings.push(`${field}.nodeSelector[${key}]: ${OUTDATED_LABELS.get(key)}`);
  }
  const affinity = spec.affinity?.nodeAffinity;
  const path = `${field}.affinity.nodeAffinity`;
  affinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms?.forEach((term, i) => {
    const at = `${path}.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[${i}]`;
    warnings.push(...termWarnings(term, false, at));
  });
  affinity?.preferredDuringSchedulingIgnoredDuringExecution?.forEach(({ preference }, i) => {
    const at = `${path}.preferredDuringSchedulingIgnoredDuringExecution[${i}].preference`;
    warnings.push(...termWarnings(preference, true, at));
  });
  spec.topologySpreadConstraints?.forEach(({ topologyKey, labelSelector }, i) => {
    const at = `${field}.topologySpreadConstraints[${i}]`;
    const outdated = OUTDATED_LABELS.get(topologyKey);
    if (outdated !== undefined) warnings.push(`${at}.topologyKey: ${topologyKey} is ${outdated}`);
    if (labelSelector === undefined) warnings.push(`${at}.labelSelector: ${MATCHES_NONE}`);
  });
}

const MATCHES_NONE = 'a null labelSelector results in matching no pod';

export function termWarnings(term: NodeSelectorTerm, checkValues: boolean, field: string): readonly string[] {
  return (term.matchExpressions ?? []).flatMap(({ key, values = [] }, i) => {
    const path = `${field}.matchExpressions[${i}]`;
    const outdated = OUTDATED_LABELS.get(key);
    const wrong = values.flatMap((value, j) =>
      isLabelValue(value).map((complaint) => `${path}.values[${j}]: ${value} is invalid, ${complaint}`),
    );
    return [...(outdated === undefined ? [] : [`${path}.key: ${key} is ${outdated}`]), ...(checkValues ? wrong : [])];
  });
}

function warnOfRepeated(warnings: Warnings, values: readonly string[], name: string, field: string): void {
  values.forEach((value, i) => {
    if (values.indexOf(value) < i) warnings.push(`${field}[${i}].${name}: duplicate ${name} ${goQuote(value)}`);
  });
}

/** Warns about duplicate variables: the last one wins, so an earlier one is lost unless the later refers to it. */
function warnOfHiddenVariables(warnings: Warnings, { env = [] }: Container, path: string): void {
  const names = new Set<string>();
  env.forEach(({ name, value = '', valueFrom }, i) => {
    const reference = `$(${name})`;
    if (names.has(name) && (valueFrom !== undefined || value === reference || !value.includes(reference))) {
      const text = `hides previous definition of ${goQuote(name)}, which may be dropped when using apply`;
      warnings.push(`${path}.env[${i}]: ${text}`);
    }
    names.add(name);
  });
}

function warnOfPorts(warnings: Warnings, containers: readonly { container: Container; path: string }[]): void {
  const ports = containers.flatMap(({ container, path }) =>
    (container.ports ?? []).map((port, i) => ({ ...port, at: `${path}.ports[${i}]` })),
  );
  ports.forEach((port, i) => {
    if (port.hostIP && !port.hostPort) {
      const { name = '', containerPort, protocol, hostIP } = port;
      const shown = `{Name:${name} HostPort:0 ContainerPort:${containerPort} Protocol:${protocol} HostIP:${hostIP}}`;
      warnings.push(`${port.at}: hostIP set without hostPort: ${shown}`);
    }
    for (const other of ports.slice(0, i)) {
      if (other.containerPort !== port.containerPort || other.protocol !== port.protocol) continue;
      const sameHost = (port.hostIP ?? '') === (other.hostIP ?? '');
      const how =
        sameHost && port.hostPort === other.hostPort
          ? 'duplicate'
          : !port.hostPort || !other.hostPort
            ? 'overlapping'
            : port.hostPort === other.hostPort && !port.hostIP !== !other.hostIP
              ? 'dangerously ambiguous'
              : undefined;
      if (how !== undefined) warnings.push(`${port.at}: ${how} port definition with ${other.at}`);
    }
  });
  ports.forEach(({ name, at }, i) => {
    const first = name ? ports.slice(0, i).find((other) => other.name === name)?.at : undefined;
    if (first === undefined) return;
    const use = `services and probes that select ports by name will use ${first}`;
    warnings.push(`${at}: duplicate port name ${goQuote(name ?? '')} with ${first}, ${use}`);
  });
}

function warnOfMissingSelectors(warnings: Warnings, spec: PodSpec, field: string): void {
  for (const side of ['podAffinity', 'podAntiAffinity'] as const) {
    const path = `${field}.affinity.${side}`;
    spec.affinity?.[side]?.requiredDuringSchedulingIgnoredDuringExecution?.forEach((term, i) => {
      if (term.labelSelector !== undefined) return;
      warnings.push(`${path}.requiredDuringSchedulingIgnoredDuringExecution[${i}].labelSelector: ${MATCHES_NONE}`);
    });
    spec.affinity?.[side]?.preferredDuringSchedulingIgnoredDuringExecution?.forEach(({ podAffinityTerm }, i) => {
      if (podAffinityTerm?.labelSelector !== undefined) return;
      const at = `${path}.preferredDuringSchedulingIgnoredDuringExecution[${i}].podAffinityTerm`;
      warnings.push(`${at}.labelSelector: ${MATCHES_NONE}`);
    });
  }
}
