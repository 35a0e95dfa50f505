/**
 * Validation of pods and pod templates, with errors in the order of the real server.
 * @source pkg/apis/core/validation/validation.go ValidatePodSpec
 */

import { duplicate, type FieldError, forbiddenField, invalid, required, validateChoice } from '../../field-error.ts';
import { pushComplaints, validateAnnotations, validateLabels } from '../../metadata.ts';
import { isDnsLabel, isDnsSubdomain, isQualifiedName, isSearchPath, MAX_INT32 } from '../../names.ts';
import type { Pod, PodSpec, PodTemplateSpec } from '../../types.ts';
import { validateIp } from '../network/address-validation.ts';
import { validateContainers, validateEphemeralContainers, validateInitContainers } from './container-validation.ts';
import { validateAffinity, validateSpreadConstraints, validateTolerations } from './placement-validation.ts';
import { MIRROR_ANNOTATION, validatePodAnnotations, validateProfilesAgree } from './pod-annotations.ts';
import { validateResourceClaims, validateUsedClaims } from './pod-device-claims.ts';
import {
  validateHostnameOverride,
  validateHostProcess,
  validateHostUsers,
  validateSystem,
} from './pod-host-validation.ts';
import { validateEphemeralClaims, validateVolumes } from './pod-volume-validation.ts';
import {
  validateContainerResources,
  validateContainersFitPod,
  validatePodLevelResources,
} from './resource-validation.ts';
import { validatePodSecurity, validateProcessSharing } from './security-validation.ts';

export interface PodContext {
  /** The name of the pod, from which the claims of its ephemeral volumes get theirs. */
  readonly name?: string;
  /** True for a pod, false for a template. */
  readonly isPod: boolean;
  readonly isMirror?: boolean;
}

const RESTART_POLICIES = ['Always', 'OnFailure', 'Never'];
const DNS_POLICIES = ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'];

export function validatePodSpec(errors: FieldError[], spec: PodSpec, field: string, context: PodContext): void {
  const volumes = validateVolumes(errors, spec.volumes, `${field}.volumes`);
  if (context.name) validateEphemeralClaims(errors, spec.volumes ?? [], context.name, `${field}.volumes`);
  if (context.isMirror && spec.resourceClaims?.length)
    errors.push(forbiddenField('[]', 'static pods do not support resource claims'));
  else if (spec.resourceClaims !== undefined)
    validateResourceClaims(errors, spec.resourceClaims, `${field}.resourceClaims`);
  validateContainers(errors, spec, volumes, `${field}.containers`);
  validateInitContainers(errors, spec, volumes, `${field}.initContainers`);
  if (spec.ephemeralContainers !== undefined) {
    validateEphemeralContainers(errors, spec, volumes, `${field}.ephemeralContainers`);
  }
  if (spec.resources !== undefined && spec.os?.name === 'windows') {
    errors.push(forbiddenField(`${field}.resources`, 'may not be set for a windows pod'));
  } else if (spec.resources !== undefined) {
    if (spec.resources.claims !== undefined)
      errors.push(forbiddenField(`${field}.resources.claims`, 'claims may not be set for Resources at pod-level'));
    validatePodLevelResources(errors, spec.resources, `${field}.resources`);
    validateUsedClaims(errors, spec.resources.claims, spec, `${field}.resources.claims`);
    validateContainersFitPod(errors, spec, `${field}.resources`);
  }
  if (spec.hostNetwork === true) validateHostNetworkPorts(errors, spec, field, context.isPod);
  validateChoice(errors, spec.restartPolicy, RESTART_POLICIES, `${field}.restartPolicy`);
  validateChoice(errors, spec.dnsPolicy, DNS_POLICIES, `${field}.dnsPolicy`);
  if (spec.nodeSelector !== undefined) validateLabels(errors, spec.nodeSelector, `${field}.nodeSelector`);
  validatePodSecurity(errors, spec, `${field}.securityContext`);
  validateProcessSharing(errors, spec, field);
  if (spec.affinity !== undefined) validateAffinity(errors, spec.affinity, `${field}.affinity`);
  validateDns(errors, spec, `${field}.dnsConfig`);
  spec.readinessGates?.forEach(({ conditionType }, i) => {
    const path = `${field}.readinessGates[${i}].conditionType`;
    pushComplaints(errors, path, conditionType ?? '', isQualifiedName(conditionType ?? ''));
  });
  if (spec.schedulingGates !== undefined) validateSchedulingGates(errors, spec, `${field}.schedulingGates`);
  if (spec.topologySpreadConstraints !== undefined) {
    validateSpreadConstraints(errors, spec.topologySpreadConstraints, `${field}.topologySpreadConstraints`);
  }
  validateHostProcess(errors, spec, field);
  validateHostUsers(errors, spec, field);
  validateHostnameOverride(errors, spec, field);
  validateNames(errors, spec, field);
  if (spec.tolerations !== undefined) validateTolerations(errors, spec.tolerations, `${field}.tolerations`);
  if (spec.hostAliases !== undefined) validateHostAliases(errors, spec, `${field}.hostAliases`);
  if (spec.priorityClassName) {
    pushComplaints(
      errors,
      `${field}.priorityClassName`,
      spec.priorityClassName,
      isDnsSubdomain(spec.priorityClassName),
    );
  }
  if (spec.runtimeClassName !== undefined) {
    pushComplaints(errors, `${field}.runtimeClassName`, spec.runtimeClassName, isDnsSubdomain(spec.runtimeClassName));
  }
  if (spec.preemptionPolicy !== undefined) {
    validateChoice(errors, spec.preemptionPolicy, ['PreemptLowerPriority', 'Never'], `${field}.preemptionPolicy`);
  }
  if (spec.overhead !== undefined) validateContainerResources(errors, { limits: spec.overhead }, `${field}.overhead`);
  if (spec.os !== undefined) validateSystem(errors, spec, field);
  if (context.isPod) validateOnlyForPod(errors, spec, field);
}

/** Checks that apply to pods but not to templates. */
function validateOnlyForPod(errors: FieldError[], spec: PodSpec, field: string): void {
  if (!spec.serviceAccountName) {
    spec.volumes?.forEach(({ projected }, i) => {
      projected?.sources?.forEach(({ serviceAccountToken }, j) => {
        if (serviceAccountToken === undefined) return;
        const path = `${field}.volumes[${i}].projected.sources[${j}].serviceAccountToken`;
        errors.push(forbiddenField(path, 'must not be specified when serviceAccountName is not set'));
      });
    });
  }
  for (const list of ['containers', 'initContainers', 'ephemeralContainers'] as const) {
    const containers = spec[list] ?? [];
    for (let i = 0; i < containers.length; i++) {
      const image = containers[i]?.image;
      if (image !== undefined && image !== image.trim()) {
        errors.push(invalid(`${field}.${list}[${i}].image`, image, 'must not have leading or trailing whitespace'));
      }
    }
  }
}

/** Validates a new or updated pod. */
export function validatePod(pod: Pod): FieldError[] {
  const errors: FieldError[] = [];
  const { annotations } = pod.metadata;
  if (annotations !== undefined) validatePodAnnotations(errors, annotations, pod.spec, 'metadata.annotations');
  validatePodSpec(errors, pod.spec, 'spec', {
    name: pod.metadata.name,
    isPod: true,
    isMirror: annotations?.[MIRROR_ANNOTATION] !== undefined,
  });
  return errors;
}

/** Checks that only apply when a pod is created. */
export function validatePodCreation(errors: FieldError[], { metadata, spec }: Pod): void {
  if (metadata.annotations !== undefined) validateProfilesAgree(errors, metadata.annotations, spec, 'spec');
  if ((spec.ephemeralContainers?.length ?? 0) > 0) {
    errors.push(forbiddenField('spec.ephemeralContainers', 'cannot be set on create'));
  }
  if (spec.nodeName && (spec.schedulingGates?.length ?? 0) > 0) {
    errors.push(forbiddenField('spec.nodeName', 'cannot be set until all schedulingGates have been cleared'));
  }
}

/** Validates a pod template of any kind. */
export function validateTemplate(errors: FieldError[], template: PodTemplateSpec, field: string): void {
  const { labels, annotations } = template.metadata ?? {};
  if (labels !== undefined) validateLabels(errors, labels, `${field}.labels`);
  if (annotations !== undefined) {
    validateAnnotations(errors, annotations, `${field}.annotations`);
    validatePodAnnotations(errors, annotations, template.spec, `${field}.annotations`);
    validateProfilesAgree(errors, annotations, template.spec, `${field}.spec`);
  }
  validatePodSpec(errors, template.spec, `${field}.spec`, { isPod: false });
  if ((template.spec.ephemeralContainers?.length ?? 0) > 0) {
    errors.push(
      forbiddenField(`${field}.spec.ephemeralContainers`, 'ephemeral containers not allowed in pod template'),
    );
  }
}

function validateHostNetworkPorts(errors: FieldError[], spec: PodSpec, field: string, isPod: boolean): void {
  spec.containers?.forEach(({ ports = [] }, i) => {
    ports.forEach(({ containerPort, hostPort = 0 }, j) => {
      if ((!isPod && hostPort === 0) || hostPort === containerPort) return;
      const path = `${field}.containers[${i}].ports[${j}].hostPort`;
      errors.push(invalid(path, hostPort, 'must match `containerPort` when `hostNetwork` is true'));
    });
  });
}

function validateNames(errors: FieldError[], spec: PodSpec, field: string): void {
  const { serviceAccountName, nodeName, activeDeadlineSeconds, hostname, subdomain } = spec;
  if (serviceAccountName) {
    pushComplaints(errors, `${field}.serviceAccountName`, serviceAccountName, isDnsSubdomain(serviceAccountName));
  }
  if (nodeName) pushComplaints(errors, `${field}.nodeName`, nodeName, isDnsSubdomain(nodeName));
  if (activeDeadlineSeconds !== undefined && (activeDeadlineSeconds < 1 || activeDeadlineSeconds > MAX_INT32)) {
    const detail = `must be between 1 and ${MAX_INT32}, inclusive`;
    errors.push(invalid(`${field}.activeDeadlineSeconds`, activeDeadlineSeconds, detail));
  }
  if (hostname) pushComplaints(errors, `${field}.hostname`, hostname, isDnsLabel(hostname));
  if (subdomain) pushComplaints(errors, `${field}.subdomain`, subdomain, isDnsLabel(subdomain));
}

const MAX_NAMESERVERS = 3;
const MAX_SEARCHES = 32;
const MAX_SEARCH_CHARACTERS = 2048;

function validateDns(errors: FieldError[], { dnsConfig, dnsPolicy }: PodSpec, field: string): void {
  const nameservers = dnsConfig?.nameservers ?? [];
  if (dnsPolicy === 'None') {
    if (dnsConfig === undefined) {
      errors.push(required(field, 'must provide `dnsConfig` when `dnsPolicy` is None'));
      return;
    }
    if (nameservers.length === 0) {
      const detail = 'must provide at least one DNS nameserver when `dnsPolicy` is None';
      errors.push(required(`${field}.nameservers`, detail));
      return;
    }
  }
  if (dnsConfig === undefined) return;
  if (nameservers.length > MAX_NAMESERVERS) {
    errors.push(invalid(`${field}.nameservers`, nameservers, `must not have more than ${MAX_NAMESERVERS} nameservers`));
  }
  nameservers.forEach((nameserver, i) => {
    validateIp(errors, nameserver, `${field}.nameservers[${i}]`);
  });
  const searches = dnsConfig.searches ?? [];
  if (searches.length > MAX_SEARCHES) {
    errors.push(invalid(`${field}.searches`, searches, `must not have more than ${MAX_SEARCHES} search paths`));
  }
  if (searches.join(' ').length > MAX_SEARCH_CHARACTERS) {
    const detail = `must not have more than ${MAX_SEARCH_CHARACTERS} characters (including spaces) in the search list`;
    errors.push(invalid(`${field}.searches`, searches, detail));
  }
  searches.forEach((search, i) => {
    const name = search.replace(/\.$/, '');
    if (search !== '.') pushComplaints(errors, `${field}.searches[${i}]`, name, isSearchPath(name));
  });
  dnsConfig.options?.forEach(({ name }, i) => {
    if (!name) errors.push(required(`${field}.options[${i}]`, 'must not be empty'));
  });
}

function validateSchedulingGates(errors: FieldError[], spec: PodSpec, field: string): void {
  const seen = new Set<string>();
  spec.schedulingGates?.forEach(({ name }, i) => {
    pushComplaints(errors, `${field}[${i}]`, name, isQualifiedName(name));
    if (seen.has(name)) errors.push(duplicate(`${field}[${i}]`, name));
    seen.add(name);
  });
}

function validateHostAliases(errors: FieldError[], spec: PodSpec, field: string): void {
  spec.hostAliases?.forEach(({ ip, hostnames = [] }, i) => {
    validateIp(errors, ip ?? '', `${field}[${i}].ip`);
    hostnames.forEach((hostname, j) => {
      pushComplaints(errors, `${field}[${i}].hostnames[${j}]`, hostname, isDnsSubdomain(hostname));
    });
  });
}
