/**
 * Validation of containers.
 * @source pkg/apis/core/validation/validation.go validateContainerCommon and what it calls
 */

import { list, record } from '../../../../lib/fields.ts';
import { semanticEqual } from '../../equal.ts';
import {
  duplicate,
  type FieldError,
  forbiddenField,
  invalid,
  notFoundField,
  notSupported,
  required,
  validateChoice,
} from '../../field-error.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDnsLabel, isPortName, isPortNumber } from '../../names.ts';
import type { Container, ContainerPort, PodSpec, Volume } from '../../types.ts';
import { validateCount } from '../common-validation.ts';
import type { Fields } from '../fields.ts';
import { itemsIn } from '../fields.ts';
import { validateEnvironment, validateFileVolumes } from './environment-validation.ts';
import { validateMounts } from './mount-validation.ts';
import { validateUsedClaims } from './pod-device-claims.ts';
import { validateHandler, validateProbe } from './probe-validation.ts';
import { validateContainerResources } from './resource-validation.ts';
import { validateContainerSecurity } from './security-validation.ts';

export const PROTOCOLS = ['SCTP', 'TCP', 'UDP'];
const PULL_POLICIES = ['Always', 'IfNotPresent', 'Never'];
const MESSAGE_POLICIES = ['File', 'FallbackToLogsOnError'];
const RESTART_POLICIES = ['Always', 'Never', 'OnFailure'];
const RESTARTS = ['Restart', 'RestartAllContainers'];
const MAX_RESTART_RULES = 20;
const MAX_EXIT_CODES = 255;

/** Validates the containers of a pod; at least one is required. */
export function validateContainers(
  errors: FieldError[],
  spec: PodSpec,
  volumes: ReadonlyMap<string, Volume>,
  field: string,
): void {
  const containers = spec.containers ?? [];
  if (containers.length === 0) {
    errors.push(required(field));
    return;
  }
  for (let i = 0; i < containers.length; i++) {
    const container = containers[i]!;
    const path = `${field}[${i}]`;
    validateContainer(errors, container, spec, volumes, path);
    if (nameTaken(containers, i)) errors.push(duplicate(`${path}.name`, container.name));
    validateLifecycle(errors, container, spec, path);
    validateRestartPolicy(errors, container, path);
  }
  validateHostPorts(errors, containers, field);
}

/** Validates init containers. Only sidecars (restartPolicy Always) may have probes and lifecycle hooks. */
export function validateInitContainers(
  errors: FieldError[],
  spec: PodSpec,
  volumes: ReadonlyMap<string, Volume>,
  field: string,
): void {
  const names = new Set((spec.containers ?? []).map(({ name }) => name));
  (spec.initContainers ?? []).forEach((container, i) => {
    const path = `${field}[${i}]`;
    validateContainer(errors, container, spec, volumes, path);
    validateRestartPolicy(errors, container, path, container.restartPolicy !== undefined);
    if (names.has(container.name)) errors.push(duplicate(`${path}.name`, container.name));
    else if (container.name) names.add(container.name);
    validateHostPorts(errors, [container], field);
    if (container.restartPolicy === 'Always') {
      validateLifecycle(errors, container, spec, path);
      return;
    }
    for (const forbidden of ['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const) {
      if (container[forbidden] === undefined) continue;
      errors.push(
        forbiddenField(`${path}.${forbidden}`, 'may not be set for init containers without restartPolicy=Always'),
      );
    }
    itemsIn(container['resizePolicy']).forEach(({ restartPolicy }, j) => {
      if (restartPolicy !== 'RestartContainer') return;
      const detail = "must not be set to 'RestartContainer' for non-sidecar initContainers";
      errors.push(invalid(`${path}.resizePolicy[${j}].restartPolicy`, restartPolicy, detail));
    });
  });
}

const NOT_EPHEMERAL =
  'ports resources resizePolicy restartPolicy restartPolicyRules livenessProbe readinessProbe startupProbe lifecycle'.split(
    ' ',
  );

/** Validates ephemeral containers: their names must be unique, and they may not have ports, probes or resources. */
export function validateEphemeralContainers(
  errors: FieldError[],
  spec: PodSpec,
  volumes: ReadonlyMap<string, Volume>,
  field: string,
): void {
  const others = new Set([...spec.containers, ...(spec.initContainers ?? [])].map(({ name }) => name));
  const names = new Set(others);
  (spec.ephemeralContainers ?? []).forEach((container, i) => {
    const path = `${field}[${i}]`;
    const target = container['targetContainerName'];
    validateContainer(errors, container, spec, volumes, path);
    if (names.has(container.name)) errors.push(duplicate(`${path}.name`, container.name));
    names.add(container.name);
    if (target && !others.has(String(target))) errors.push(notFoundField(`${path}.targetContainerName`, target));
    const refused = NOT_EPHEMERAL.filter((name) =>
      name === 'resources' ? !semanticEqual(container.resources, {}) : container[name] !== undefined,
    );
    container.volumeMounts?.forEach((mount, j) => {
      const fields: Fields = mount;
      for (const name of ['subPath', 'subPathExpr']) if (fields[name]) refused.push(`volumeMounts[${j}].${name}`);
    });
    for (const name of refused)
      errors.push(forbiddenField(`${path}.${name}`, 'cannot be set for an Ephemeral Container'));
  });
}

function validateContainer(
  errors: FieldError[],
  container: Container,
  spec: PodSpec,
  volumes: ReadonlyMap<string, Volume>,
  path: string,
): void {
  if (!container.name) errors.push(required(`${path}.name`));
  else pushComplaints(errors, `${path}.name`, container.name, isDnsLabel(container.name));
  if (!container.image) errors.push(required(`${path}.image`));
  const messagePolicy = container.terminationMessagePolicy ?? '';
  validateChoice(errors, messagePolicy, MESSAGE_POLICIES, `${path}.terminationMessagePolicy`);
  if (container.ports !== undefined) validatePorts(errors, container.ports, `${path}.ports`);
  validateEnvironment(errors, container, path);
  validateFileVolumes(errors, container, spec, path);
  if (container.volumeMounts !== undefined || container['volumeDevices'] !== undefined) {
    validateMounts(errors, container, volumes, path);
  }
  validatePullPolicy(errors, container.imagePullPolicy, `${path}.imagePullPolicy`);
  if (container.resources !== undefined) {
    validateContainerResources(errors, container.resources, `${path}.resources`);
    validateUsedClaims(errors, container.resources.claims, spec, `${path}.resources.claims`);
  }
  validateResizePolicy(errors, container['resizePolicy'], `${path}.resizePolicy`, spec.restartPolicy);
  if (container.securityContext !== undefined) {
    validateContainerSecurity(
      errors,
      container.securityContext,
      `${path}.securityContext`,
      spec['hostUsers'] !== false,
    );
  }
}

export function validatePullPolicy(errors: FieldError[], policy: unknown, field: string): void {
  validateChoice(errors, policy, PULL_POLICIES, field);
}

const RESIZABLE = ['cpu', 'memory'];
const RESIZE_POLICIES = ['NotRequired', 'RestartContainer'];

/** Like the real server, reports an error in one policy for the whole list. */
function validateResizePolicy(errors: FieldError[], policies: unknown, field: string, podPolicy: unknown): void {
  if (!Array.isArray(policies)) return;
  const seen = new Set<unknown>();
  (policies as readonly Fields[]).forEach(({ resourceName = '', restartPolicy = '' }, i) => {
    if (seen.has(resourceName)) errors.push(duplicate(`${field}[${i}]`, resourceName));
    seen.add(resourceName);
    for (const [value, supported] of [
      [resourceName, RESIZABLE],
      [restartPolicy, RESIZE_POLICIES],
    ] as const) {
      validateChoice(errors, value, supported, field);
    }
    if (podPolicy === 'Never' && restartPolicy !== 'NotRequired') {
      errors.push(invalid(field, restartPolicy, "must be 'NotRequired' when pod `restartPolicy` is 'Never'"));
    }
  });
}

/** Whether an earlier container has the same name. */
function nameTaken(containers: readonly Container[], index: number): boolean {
  for (let i = 0; i < index; i++) if (containers[i]?.name === containers[index]?.name) return true;
  return false;
}

function validatePorts(errors: FieldError[], ports: readonly ContainerPort[], field: string): void {
  const names = new Set<string>();
  ports.forEach((port, i) => {
    const path = `${field}[${i}]`;
    if (port.name) {
      const wrong = isPortName(port.name);
      pushComplaints(errors, `${path}.name`, port.name, wrong);
      if (wrong.length === 0 && names.has(port.name)) errors.push(duplicate(`${path}.name`, port.name));
      names.add(port.name);
    }
    if (!port.containerPort) errors.push(required(`${path}.containerPort`));
    else pushComplaints(errors, `${path}.containerPort`, port.containerPort, isPortNumber(port.containerPort));
    if (port.hostPort) pushComplaints(errors, `${path}.hostPort`, port.hostPort, isPortNumber(port.hostPort));
    validateChoice(errors, port.protocol, PROTOCOLS, `${path}.protocol`);
  });
}

function validateLifecycle(errors: FieldError[], container: Container, spec: PodSpec, path: string): void {
  const { lifecycle, livenessProbe, readinessProbe, startupProbe } = container;
  const grace = spec.terminationGracePeriodSeconds;
  if (lifecycle?.postStart !== undefined) {
    validateHandler(errors, lifecycle.postStart, `${path}.lifecycle.postStart`, grace);
  }
  if (lifecycle?.preStop !== undefined) validateHandler(errors, lifecycle.preStop, `${path}.lifecycle.preStop`, grace);
  if (livenessProbe !== undefined) validateProbe(errors, livenessProbe, `${path}.livenessProbe`, 'liveness');
  if (readinessProbe !== undefined) validateProbe(errors, readinessProbe, `${path}.readinessProbe`, 'readiness');
  if (startupProbe !== undefined) validateProbe(errors, startupProbe, `${path}.startupProbe`, 'startup');
}

function validateRestartPolicy(errors: FieldError[], container: Container, path: string, checksRules = true): void {
  const { restartPolicy } = container;
  const rules = itemsIn(container['restartPolicyRules']);
  const field = `${path}.restartPolicy`;
  if (restartPolicy === undefined) {
    if (rules.length > 0) errors.push(required(field, 'must specify restartPolicy when restart rules are used'));
  } else if (!RESTART_POLICIES.includes(restartPolicy)) {
    errors.push(notSupported(field, restartPolicy, RESTART_POLICIES));
  }
  if (!checksRules) return;
  validateCount(errors, rules, MAX_RESTART_RULES, `${field}Rules`);
  rules.forEach(({ action = '', exitCodes }, i) => {
    const rule = `${field}Rules[${i}]`;
    if (!RESTARTS.includes(String(action))) errors.push(notSupported(`${rule}.action`, action, RESTARTS));
    const { operator = '', values } = record(exitCodes);
    if (exitCodes === undefined) errors.push(required(`${rule}.exitCodes`, 'must be specified'));
    else if (operator !== 'In' && operator !== 'NotIn') {
      errors.push(notSupported(`${rule}.exitCodes.operator`, operator, ['In', 'NotIn']));
    }
    validateCount(errors, list(values), MAX_EXIT_CODES, `${rule}.exitCodes.values`);
  });
}

/** Refuses containers that use the same host port. */
function validateHostPorts(errors: FieldError[], containers: readonly Container[], field: string): void {
  let taken: Set<string> | undefined;
  for (let c = 0; c < containers.length; c++) {
    const ports = containers[c]?.ports ?? [];
    for (let p = 0; p < ports.length; p++) {
      const { hostPort, hostIP = '', protocol } = ports[p]!;
      if (!hostPort) continue;
      taken ??= new Set();
      const key = `${protocol}/${hostIP}/${hostPort}`;
      if (taken.has(key)) errors.push(duplicate(`${field}[${c}].ports[${p}].hostPort`, key));
      taken.add(key);
    }
  }
}
