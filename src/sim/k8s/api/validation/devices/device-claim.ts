/**
 * Defaults and validation of ResourceClaims and device classes (dynamic resource allocation).
 * @source pkg/apis/resource/v1/defaults.go, pkg/apis/resource/validation/validation.go
 */

import { mapSame, withFields } from '../../../../lib/map-same.ts';
import { semanticEqual } from '../../equal.ts';
import {
  duplicate,
  type FieldError,
  forbiddenField,
  invalid,
  notSupported,
  required,
  validateChoice,
} from '../../field-error.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDnsLabel, isDnsSubdomain, isLabelValue, isQualifiedName } from '../../names.ts';
import type { KubeObject, NodeSelectorTerm, ObjectMeta, Toleration } from '../../types.ts';
import { validateCount, validateUnique } from '../common-validation.ts';
import { itemsIn, textIn } from '../fields.ts';
import { validateSameObject } from '../internal-form.ts';
import { validateNodeSelector } from '../pods/placement-validation.ts';
import { validateDriverName } from '../pods/volume-source-validation.ts';
import { type DeviceSelector, validateSelectors } from './device-selector.ts';
import { validateBindingConditions } from './device-sharing.ts';
import { DEVICE_EFFECTS, validateAttributeName } from './device-slice.ts';
import { validateData, validateDeviceId, validateDeviceStatuses } from './device-status.ts';

interface ExactRequest {
  readonly deviceClassName?: string;
  readonly selectors?: readonly DeviceSelector[];
  readonly allocationMode?: string;
  readonly count?: number;
  readonly adminAccess?: boolean;
  readonly tolerations?: readonly Toleration[];
}

interface DeviceConfiguration {
  readonly requests?: readonly string[];
  readonly opaque?: { readonly driver?: string; readonly parameters?: unknown };
}

export interface ResourceClaimSpec {
  readonly devices?: {
    readonly requests?:
      | null
      | readonly {
          readonly name?: string;
          readonly exactly?: ExactRequest;
          readonly firstAvailable?: readonly (ExactRequest & { readonly name?: string })[];
        }[];
    readonly constraints?: readonly {
      readonly requests?: readonly string[];
      readonly matchAttribute?: string;
      readonly distinctAttribute?: string;
    }[];
    readonly config?: readonly DeviceConfiguration[];
  };
}

export interface ResourceClaim extends KubeObject {
  readonly spec?: ResourceClaimSpec;
  readonly status?: {
    readonly allocation?: Allocation;
    readonly reservedFor?: readonly ClaimConsumer[];
    readonly devices?: readonly object[];
  };
}

interface Allocation {
  readonly devices?: {
    readonly results?: readonly Pick<ExactRequest, 'tolerations' | 'adminAccess'>[];
    readonly config?: readonly (DeviceConfiguration & { readonly source?: string })[];
  };
  readonly nodeSelector?: { readonly nodeSelectorTerms?: readonly NodeSelectorTerm[] | null };
}

interface ClaimConsumer {
  readonly apiGroup?: string;
  readonly resource?: string;
  readonly name?: string;
  readonly uid?: string;
}

export interface ResourceClaimTemplate extends KubeObject {
  readonly spec?: { readonly metadata?: ObjectMeta; readonly spec?: ResourceClaimSpec };
}

export interface DeviceClass extends KubeObject {
  readonly spec?: {
    readonly selectors?: readonly DeviceSelector[];
    readonly config?: readonly DeviceConfiguration[];
    readonly extendedResourceName?: string;
  };
}

const MAX_ITEMS = 32;

/** The default of a request is one device. */
export function defaultClaim(spec: ResourceClaimSpec): ResourceClaimSpec {
  const { devices } = spec;
  // Go writes an empty list as null.
  if (!devices?.requests) return spec;
  const requests = mapSame(devices.requests, (request) =>
    withFields(request, {
      ...(request.exactly !== undefined && { exactly: defaultRequest(request.exactly) }),
      ...(request.firstAvailable !== undefined && { firstAvailable: mapSame(request.firstAvailable, defaultRequest) }),
    }),
  );
  return withFields(spec, { devices: withFields(devices, { requests }) });
}

function defaultRequest<Request extends ExactRequest>(request: Request): Request {
  const mode = request.allocationMode || 'ExactCount';
  const count = mode === 'ExactCount' ? request.count || 1 : request.count;
  return { ...defaultTolerations(request), allocationMode: mode, ...(count !== undefined && { count }) };
}

function defaultTolerations<Owner extends Pick<ExactRequest, 'tolerations'>>(owner: Owner): Owner {
  const tolerations = owner.tolerations?.map((each) => ({ ...each, operator: each.operator || 'Equal' }));
  return tolerations === undefined ? owner : { ...owner, tolerations };
}

export function defaultAllocation(claim: ResourceClaim): ResourceClaim {
  const { status } = claim;
  const devices = status?.allocation?.devices;
  if (!devices?.results) return claim;
  const allocation = {
    ...status?.allocation,
    devices: { ...devices, results: devices.results.map(defaultTolerations) },
  };
  return { ...claim, status: { ...status, allocation } };
}

export function validateClaim(spec: ResourceClaimSpec | undefined, field: string): readonly FieldError[] {
  const errors: FieldError[] = [];
  const requests = spec?.devices?.requests ?? [];
  if (!validateCount(errors, requests, MAX_ITEMS, `${field}.devices.requests`)) return errors;
  requests.forEach((request, i) => {
    const at = `${field}.devices.requests[${i}]`;
    const { name = '', exactly, firstAvailable = [] } = request;
    pushComplaints(errors, `${at}.name`, name, isDnsLabel(name));
    if (requests.findIndex((other) => other.name === name) < i) errors.push(duplicate(at, name));
    const one = 'exactly one of `exactly` or `firstAvailable` is required';
    if (exactly === undefined && firstAvailable.length === 0) errors.push(required(at, one));
    else if (exactly !== undefined && firstAvailable.length > 0)
      errors.push(invalid(at, null, `${one}, but multiple fields are set`));
    else if (exactly !== undefined) validateRequest(errors, exactly, `${at}.exactly`);
    else if (validateCount(errors, firstAvailable, 8, `${at}.firstAvailable`)) {
      const names = firstAvailable.map((choice) => choice.name ?? '');
      firstAvailable.forEach((choice, j) => {
        pushComplaints(errors, `${at}.firstAvailable[${j}].name`, names[j], isDnsLabel(choice.name ?? ''));
        validateRequest(errors, choice, `${at}.firstAvailable[${j}]`);
      });
      validateUnique(errors, names, (j) => `${at}.firstAvailable[${j}]`);
    }
  });
  const { constraints = [], config = [] } = spec?.devices ?? {};
  for (const [i, constraint] of constraints.entries()) {
    const at = `${field}.devices.constraints[${i}]`;
    validateReferences(errors, constraint.requests, spec, at);
    const key = constraint.matchAttribute === undefined ? 'distinctAttribute' : 'matchAttribute';
    const attribute = constraint[key];
    if (attribute === undefined) {
      errors.push(
        required(at, 'exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set'),
      );
      continue;
    }
    validateAttributeName(errors, attribute, `${at}.${key}`);
    if (!attribute.includes('/'))
      errors.push(
        invalid(`${at}.${key}`, attribute, 'a fully qualified name must be a domain and a name separated by a slash'),
      );
  }
  for (const [i, each] of config.entries())
    validateReferences(errors, each.requests, spec, `${field}.devices.config[${i}]`);
  return [...errors, ...validateConfigurations(config, `${field}.devices.config`)];
}

function validateReferences(
  errors: FieldError[],
  names: readonly string[] = [],
  spec: ResourceClaimSpec | undefined,
  field: string,
): void {
  for (const [i, name] of names.entries()) validateRequestName(errors, name, spec, `${field}.requests[${i}]`);
  validateUnique(errors, names, (i) => `${field}.requests[${i}]`);
}

const NO_SUCH_REQUEST =
  "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'";

function validateRequestName(
  errors: FieldError[],
  name: string,
  spec: ResourceClaimSpec | undefined,
  field: string,
): void {
  const parts = name.split('/');
  if (parts.length <= 2) for (const part of parts) pushComplaints(errors, field, part, isDnsLabel(part));
  const isKnown = spec?.devices?.requests?.some(
    (request) =>
      request.name === name || request.firstAvailable?.some((choice) => `${request.name}/${choice.name}` === name),
  );
  if (!isKnown) errors.push(invalid(field, name, NO_SUCH_REQUEST));
}

export function validateAllocation(
  { metadata, spec, status = {} }: ResourceClaim,
  old: ResourceClaim,
): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { allocation, reservedFor } = status;
  const results = itemsIn(allocation?.devices?.results);
  validateDeviceStatuses(errors, status.devices, results);
  const users = itemsIn(reservedFor);
  validateCount(errors, users, 256, 'status.reservedFor');
  users.forEach((user, i) => {
    for (const name of ['resource', 'name', 'uid'])
      if (!user[name]) errors.push(required(`status.reservedFor[${i}].${name}`));
  });
  validateUnique(
    errors,
    users.map(({ uid }) => uid),
    (i) => `status.reservedFor[${i}]`,
  );
  const refuseUsers = (detail: string) => errors.push(forbiddenField('status.reservedFor', detail));
  if (users.length > 0 && allocation === undefined) refuseUsers('may not be specified when `allocated` is not set');
  else if (
    metadata.deletionTimestamp &&
    users.some((user) => !old.status?.reservedFor?.some((other) => semanticEqual(user, other)))
  )
    refuseUsers('new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set');
  if (allocation === undefined) return errors;
  if (old.status?.allocation !== undefined) {
    validateSameObject(errors, 'resource.AllocationResult', allocation, old.status.allocation, 'status.allocation');
    return errors;
  }
  const field = 'status.allocation.devices';
  if (validateCount(errors, results, MAX_ITEMS, `${field}.results`))
    for (const [i, result] of results.entries()) {
      const at = `${field}.results[${i}]`;
      validateRequestName(errors, textIn(result['request']), spec, `${at}.request`);
      validateDeviceId(errors, result, at);
      validateBindingConditions(errors, result, at);
    }
  const { devices: { config = [] } = {}, nodeSelector } = allocation;
  for (const [i, { source, requests }] of config.entries()) {
    validateChoice(errors, source, ['FromClaim', 'FromClass'], `${field}.config[${i}].source`);
    validateReferences(errors, requests, spec, `${field}.config[${i}]`);
  }
  if (nodeSelector !== undefined)
    validateNodeSelector(errors, nodeSelector.nodeSelectorTerms ?? undefined, 'status.allocation.nodeSelector');
  return [...errors, ...validateConfigurations(config, `${field}.config`)];
}

export function validateConfigurations(
  all: readonly DeviceConfiguration[] | undefined,
  field: string,
): readonly FieldError[] {
  const errors: FieldError[] = [];
  for (const [i, { opaque }] of (all ?? []).entries()) {
    const at = `${field}[${i}].opaque`;
    if (opaque === undefined) errors.push(required(at));
    else {
      validateDriverName(errors, opaque.driver ?? '', `${at}.driver`);
      if (opaque.parameters === undefined || opaque.parameters === null) errors.push(required(`${at}.parameters`));
      else validateData(errors, opaque.parameters, `${at}.parameters`);
    }
  }
  return errors;
}

function validateRequest(errors: FieldError[], request: ExactRequest, field: string): void {
  const { deviceClassName = '', allocationMode = '', count = 0 } = request;
  if (deviceClassName === '') errors.push(required(`${field}.deviceClassName`));
  else pushComplaints(errors, `${field}.deviceClassName`, deviceClassName, isDnsSubdomain(deviceClassName));
  errors.push(...validateSelectors(request.selectors, `${field}.selectors`));
  if (allocationMode === 'All') {
    if (count !== 0)
      errors.push(invalid(`${field}.count`, count, "must not be specified when allocationMode is 'All'"));
  } else if (allocationMode !== 'ExactCount')
    errors.push(notSupported(`${field}.allocationMode`, allocationMode, ['All', 'ExactCount']));
  else if (count <= 0) errors.push(invalid(`${field}.count`, count, 'must be greater than zero'));
  request.tolerations?.forEach(({ key, operator = '', value = '', effect }, i) => {
    const at = `${field}.tolerations[${i}]`;
    if (key) pushComplaints(errors, `${at}.key`, key, isQualifiedName(key));
    if (operator === 'Exists' && value !== '')
      errors.push(invalid(`${at}.value`, value, 'must be empty for operator `Exists`'));
    if (operator === 'Equal') pushComplaints(errors, `${at}.value`, value, isLabelValue(value));
    validateChoice(errors, operator, ['Equal', 'Exists'], `${at}.operator`);
    if (effect) validateChoice(errors, effect, DEVICE_EFFECTS, `${at}.effect`);
  });
}
