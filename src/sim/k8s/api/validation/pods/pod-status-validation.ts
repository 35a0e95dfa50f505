/**
 * Validation of writes to a pod's status.
 * @source pkg/apis/core/validation/validation.go ValidatePodStatusUpdate
 */

import type { FieldError } from '../../field-error.ts';
import { forbiddenField, invalid } from '../../field-error.ts';
import { pushComplaints, validateImmutable } from '../../metadata.ts';
import { isDnsSubdomain, isInRange, isQualifiedName } from '../../names.ts';
import type { Container, Pod, PodSpec } from '../../types.ts';
import { validateUnique } from '../common-validation.ts';
import type { Fields } from '../fields.ts';
import { fieldsIn, itemsIn, listIn, numberIn } from '../fields.ts';
import { validateIp } from '../network/address-validation.ts';
import { validateAnnotationUpdate } from './pod-annotations.ts';
import { validateDeviceHealth, validateExtendedClaim } from './pod-device-status.ts';

const LISTS = [
  ['containerStatuses', 'containers'],
  ['initContainerStatuses', 'initContainers'],
  ['ephemeralContainerStatuses', 'ephemeralContainers'],
] as const;
const MAX_ID = 2_147_483_647;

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
  if (node) pushComplaints(errors, 'status.nominatedNodeName', node, isDnsSubdomain(node));
  validateGeneration(errors, status.observedGeneration, 'status');
  if (old.qosClass) validateImmutable(errors, status.qosClass, old.qosClass, 'status.qosClass');
  for (const [statuses, containers] of LISTS) {
    if (status[statuses] === old[statuses]) continue;
    old[statuses]?.forEach(({ name, state }, i) => {
      const now = state?.terminated && status[statuses]?.find((each) => each.name === name);
      if (!now || now.state?.terminated || mayRestart(pod.spec, containers, name, state?.terminated?.exitCode ?? 0))
        return;
      errors.push(forbiddenField(`status.${statuses}[${i}].state`, 'may not be transitioned to non-terminated state'));
    });
    for (const [i, each] of (status[statuses] ?? []).entries()) {
      validateUser(errors, fieldsIn(each['user'])['linux'], `status.${statuses}[${i}].user.linux`);
      const devices = itemsIn(each['allocatedResourcesStatus']);
      if (devices.length === 0) continue;
      const at = `status.${statuses}[${i}].allocatedResourcesStatus`;
      if (containers === 'ephemeralContainers')
        errors.push(forbiddenField(at, 'must not be specified in container status'));
      else
        validateDeviceHealth(
          errors,
          devices,
          pod.spec[containers]?.find(({ name }) => name === each.name),
          at,
        );
    }
  }
  const extended = status['extendedResourceClaimStatus'];
  if (extended) validateExtendedClaim(errors, fieldsIn(extended), pod.spec);
  validateClaimStatuses(errors, itemsIn(status['resourceClaimStatuses']), pod.spec);
  const [first] = status.hostIPs ?? [];
  if (first !== undefined && first.ip !== (status.hostIP ?? ''))
    errors.push(invalid('status.hostIPs[0].ip', first.ip, 'must be equal to `hostIP`'));
  for (const list of ['podIPs', 'hostIPs'] as const)
    if (status[list] !== old[list]) validateAddresses(errors, status[list] ?? [], `status.${list}`);
  return errors;
}

function validateGeneration(errors: FieldError[], generation = 0, field: string): void {
  if (generation < 0) errors.push(invalid(`${field}.observedGeneration`, generation, 'must be a non-negative integer'));
}

/** @source pkg/api/v1/pod/util.go ContainerShouldRestart, AllContainersCouldRestart */
function mayRestart(spec: PodSpec, list: (typeof LISTS)[number][1], name: string, exitCode: number): boolean {
  if (list === 'ephemeralContainers') return false;
  const rulesOf = (container: Container | undefined) => itemsIn(container?.['restartPolicyRules']);
  const allRules = [...(spec.initContainers ?? []), ...spec.containers].flatMap(rulesOf);
  if (allRules.some(({ action }) => action === 'RestartAllContainers')) return true;
  const container = spec[list]?.find((each) => each.name === name);
  const matches = ({ operator, values }: Fields) => listIn(values).includes(exitCode) === (operator === 'In');
  if (rulesOf(container).some(({ exitCodes }) => matches(fieldsIn(exitCodes)))) return true;
  const policy = container && (container.restartPolicy ?? spec.restartPolicy);
  return policy === 'Always' || (policy === 'OnFailure' && exitCode !== 0);
}

function validateUser(errors: FieldError[], user: unknown, field: string): void {
  if (user === undefined) return;
  const { uid, gid, supplementalGroups } = fieldsIn(user);
  const check = (id: unknown, name: string) =>
    pushComplaints(errors, `${field}.${name}`, id, isInRange(numberIn(id), 0, MAX_ID));
  check(uid, 'uid');
  check(gid, 'gid');
  for (const [i, group] of listIn(supplementalGroups).entries()) check(group, `supplementalGroups[${i}]`);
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
