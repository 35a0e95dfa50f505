/**
 * Validation of writes to a pod's status.
 * @source pkg/apis/core/validation/validation.go ValidatePodStatusUpdate
 */

import { integer, list, record } from '../../../../lib/fields.ts';
import type { FieldError } from '../../field-error.ts';
import { forbiddenField, invalid } from '../../field-error.ts';
import { pushComplaints, validateImmutable } from '../../metadata.ts';
import { isDnsSubdomain, isInRange, isQualifiedName, isUnixId } from '../../names.ts';
import type { Container, ContainerStatus, Pod, PodSpec } from '../../types.ts';
import { validateUnique } from '../common-validation.ts';
import type { Fields } from '../fields.ts';
import { itemsIn } from '../fields.ts';
import { validateIp } from '../network/address-validation.ts';
import { validateAnnotationUpdate } from './pod-annotations.ts';
import { validateDeviceHealth, validateExtendedClaim } from './pod-device-status.ts';

const LISTS = [
  ['containerStatuses', 'containers'],
  ['initContainerStatuses', 'initContainers'],
  ['ephemeralContainerStatuses', 'ephemeralContainers'],
] as const;
type ContainerList = (typeof LISTS)[number][1];

export function validatePodStatus(pod: Pod, oldPod: Pod): readonly FieldError[] {
  const errors: FieldError[] = [];
  const [status, old] = [pod.status ?? {}, oldPod.status ?? {}];
  validateAnnotationUpdate(errors, pod, oldPod);
  status.conditions?.forEach(({ type = '', observedGeneration }, i) => {
    validateGeneration(errors, observedGeneration, `status.conditions[${i}]`);
    if (!old.conditions?.some((known) => known.type === type))
      pushComplaints(errors, `status.conditions[${i}].Type`, type, isQualifiedName(type));
  });
  const { nominatedNodeName: node } = status;
  if (node && node !== old.nominatedNodeName) {
    pushComplaints(errors, 'status.nominatedNodeName', node, isDnsSubdomain(node));
    if (oldPod.spec.nodeName)
      errors.push(
        forbiddenField('status.nominatedNodeName', 'may not be set on pods that are already bound to a node'),
      );
  }
  validateGeneration(errors, status.observedGeneration, 'status');
  if (old.qosClass) validateImmutable(errors, status.qosClass, old.qosClass, 'status.qosClass');
  for (const [statuses, containers] of LISTS) {
    const [now = [], before = []] = [status[statuses], old[statuses]];
    if (now === before) continue;
    validateRestarts(errors, now, before, pod.spec, containers, `status.${statuses}`);
    for (const [i, each] of now.entries())
      validateContainerStatus(errors, each, pod.spec, containers, `status.${statuses}[${i}]`);
  }
  const extended = status['extendedResourceClaimStatus'];
  if (extended) validateExtendedClaim(errors, record(extended), pod.spec);
  validateClaimStatuses(errors, itemsIn(status['resourceClaimStatuses']), pod.spec);
  const [first] = status.hostIPs ?? [];
  if (first !== undefined && first.ip !== (status.hostIP ?? ''))
    errors.push(invalid('status.hostIPs[0].ip', first.ip, 'must be equal to `hostIP`'));
  for (const list of ['podIPs', 'hostIPs'] as const)
    if (status[list] !== old[list]) validateAddresses(errors, status[list] ?? [], `status.${list}`);
  return errors;
}

/** A terminated container may run again only if a restart policy or rule allows it. */
function validateRestarts(
  errors: FieldError[],
  statuses: readonly ContainerStatus[],
  old: readonly ContainerStatus[],
  spec: PodSpec,
  listName: ContainerList,
  field: string,
): void {
  for (const [i, { name, state }] of old.entries()) {
    if (!state?.terminated) continue;
    const now = statuses.find((each) => each.name === name);
    if (now && !now.state?.terminated && !mayRestart(spec, listName, name, state.terminated.exitCode))
      errors.push(forbiddenField(`${field}[${i}].state`, 'may not be transitioned to non-terminated state'));
  }
}

function validateContainerStatus(
  errors: FieldError[],
  status: ContainerStatus,
  spec: PodSpec,
  listName: ContainerList,
  field: string,
): void {
  validateUser(errors, record(status['user'])['linux'], `${field}.user.linux`);
  const devices = itemsIn(status['allocatedResourcesStatus']);
  if (devices.length === 0) return;
  const at = `${field}.allocatedResourcesStatus`;
  const container = spec[listName]?.find(({ name }) => name === status.name);
  if (listName === 'ephemeralContainers') errors.push(forbiddenField(at, 'must not be specified in container status'));
  else validateDeviceHealth(errors, devices, container, at);
}

function validateGeneration(errors: FieldError[], generation = 0, field: string): void {
  if (generation < 0) errors.push(invalid(`${field}.observedGeneration`, generation, 'must be a non-negative integer'));
}

/** @source pkg/api/v1/pod/util.go ContainerShouldRestart, AllContainersCouldRestart */
function mayRestart(spec: PodSpec, listName: ContainerList, name: string, exitCode: number): boolean {
  if (listName === 'ephemeralContainers') return false;
  const rulesOf = (container: Container | undefined) => itemsIn(container?.['restartPolicyRules']);
  const allRules = [...(spec.initContainers ?? []), ...spec.containers].flatMap(rulesOf);
  if (allRules.some(({ action }) => action === 'RestartAllContainers')) return true;
  const container = spec[listName]?.find((each) => each.name === name);
  const matches = ({ operator, values }: Fields) => list(values).includes(exitCode) === (operator === 'In');
  if (rulesOf(container).some(({ exitCodes }) => matches(record(exitCodes)))) return true;
  const policy = container && (container.restartPolicy ?? spec.restartPolicy);
  return policy === 'Always' || (policy === 'OnFailure' && exitCode !== 0);
}

function validateUser(errors: FieldError[], user: unknown, field: string): void {
  if (user === undefined) return;
  const { uid, gid, supplementalGroups } = record(user);
  const check = (id: unknown, name: string) => pushComplaints(errors, `${field}.${name}`, id, isUnixId(integer(id)));
  pushComplaints(errors, `${field}.uid`, uid, isInRange(integer(uid), 0, 2 ** 32 - 1));
  check(gid, 'gid');
  for (const [i, group] of list(supplementalGroups).entries()) check(group, `supplementalGroups[${i}]`);
}

function validateClaimStatuses(errors: FieldError[], statuses: readonly Fields[], { resourceClaims }: PodSpec): void {
  const field = (i: number) => `status.resourceClaimStatuses[${i}]`;
  statuses.forEach(({ name, resourceClaimName: claim }, i) => {
    if (!resourceClaims?.some((each) => each['name'] === name))
      errors.push(invalid(`${field(i)}.name`, name, 'must match the name of an entry in `spec.resourceClaims`'));
    if (typeof claim === 'string')
      pushComplaints(errors, `${field(i)}.resourceClaimName`, claim, isDnsSubdomain(claim));
  });
  validateUnique(
    errors,
    statuses.map(({ name }) => name),
    (i) => `${field(i)}.name`,
  );
}

function validateAddresses(errors: FieldError[], addresses: readonly { readonly ip: string }[], field: string): void {
  const families = addresses.map(({ ip }, i) => validateIp(errors, ip, `${field}[${i}]`)?.family);
  if (addresses.length < 2 || (addresses.length === 2 && families.includes(4) && families.includes(6))) return;
  errors.push(
    invalid(
      field,
      addresses.map(({ ip }) => ({ IP: ip })),
      'may specify no more than one IP for each IP family',
    ),
  );
}
