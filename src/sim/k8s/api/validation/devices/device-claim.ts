/**
 * Defaults and validation of ResourceClaims and device classes (dynamic resource allocation).
 * @source pkg/apis/resource/v1/defaults.go, pkg/apis/resource/validation/validation.go
 */

import { mapSame, withFields } from '../../../../lib/map-same.ts';
import { semanticEqual } from '../../equal.ts';
import { type FieldError, forbiddenField, invalid, notSupported, required, validateChoice } from '../../field-error.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDnsLabel, isDnsSubdomain, isLabelValue, isQualifiedName } from '../../names.ts';
import type { KubeObject, NodeSelectorTerm, ObjectMeta, Toleration } from '../../types.ts';
import { validateCount, validateUnique } from '../common-validation.ts';
import { type Fields, itemsIn, textIn } from '../fields.ts';
import { validateNodeSelector } from '../pods/placement-validation.ts';
import { validateDriverName } from '../pods/volume-source-validation.ts';
import { type DeviceSelector, validateSelectors } from './device-selector.ts';
import { validateBindingConditions } from './device-sharing.ts';
import { DEVICE_EFFECTS } from './device-slice.ts';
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

interface DeviceRequest {
  readonly name?: string;
  readonly exactly?: ExactRequest;
  readonly firstAvailable?: readonly (ExactRequest & { readonly name?: string })[];
}

interface DeviceConstraint {
  readonly requests?: readonly string[];
  readonly matchAttribute?: string;
  readonly distinctAttribute?: string;
}

export interface ResourceClaimSpec {
  readonly devices?: {
    readonly requests?: readonly DeviceRequest[] | null;
    readonly constraints?: readonly DeviceConstraint[];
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
const MAX_ALTERNATIVES = 8;
const MAX_USERS = 256;

/** The default of a request is one device. */
export function defaultDeviceRequests(spec: ResourceClaimSpec): ResourceClaimSpec {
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

export function validateDeviceClaim(spec: ResourceClaimSpec | undefined, field: string): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { constraints = [], config = [] } = spec?.devices ?? {};
  const requests = spec?.devices?.requests ?? [];
  if (validateCount(errors, requests, MAX_ITEMS, `${field}.devices.requests`)) {
    const at = (i: number) => `${field}.devices.requests[${i}]`;
    for (const [i, request] of requests.entries()) validateAlternatives(errors, request, at(i));
    validateUnique(
      errors,
      requests.map(({ name = '' }) => name),
      at,
    );
  }
  if (validateCount(errors, constraints, MAX_ITEMS, `${field}.devices.constraints`))
    for (const [i, constraint] of constraints.entries())
      validateConstraint(errors, constraint, spec, `${field}.devices.constraints[${i}]`);
  return [...errors, ...validateConfigurations(config, `${field}.devices.config`, spec)];
}

function validateAlternatives(
  errors: FieldError[],
  { name = '', exactly, firstAvailable = [] }: DeviceRequest,
  field: string,
): void {
  pushComplaints(errors, `${field}.name`, name, isDnsLabel(name));
  const one = 'exactly one of `exactly` or `firstAvailable` is required';
  if (exactly === undefined && firstAvailable.length === 0) errors.push(required(field, one));
  else if (exactly !== undefined && firstAvailable.length > 0)
    errors.push(invalid(field, null, `${one}, but multiple fields are set`));
  else if (exactly !== undefined) validateRequest(errors, exactly, `${field}.exactly`);
  else if (validateCount(errors, firstAvailable, MAX_ALTERNATIVES, `${field}.firstAvailable`)) {
    const at = (i: number) => `${field}.firstAvailable[${i}]`;
    const names = firstAvailable.map((choice) => choice.name ?? '');
    firstAvailable.forEach((choice, i) => {
      pushComplaints(errors, `${at(i)}.name`, names[i], isDnsLabel(choice.name ?? ''));
      validateRequest(errors, choice, at(i));
    });
    validateUnique(errors, names, at);
  }
}

function validateConstraint(
  errors: FieldError[],
  constraint: DeviceConstraint,
  spec: ResourceClaimSpec | undefined,
  field: string,
): void {
  validateReferences(errors, constraint.requests, spec, field);
  if (constraint.matchAttribute !== undefined || constraint.distinctAttribute !== undefined) return;
  const detail = 'exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set';
  errors.push(required(field, detail));
}

function validateReferences(
  errors: FieldError[],
  names: readonly string[] = [],
  spec: ResourceClaimSpec | undefined,
  field: string,
): void {
  if (!validateCount(errors, names, MAX_ITEMS, `${field}.requests`)) return;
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

export function validateDeviceClaimStatus(
  { metadata, spec, status = {} }: ResourceClaim,
  old: ResourceClaim,
): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { allocation } = status;
  const users = itemsIn(status.reservedFor);
  validateUsers(errors, users);
  validateDeviceStatuses(errors, status.devices, itemsIn(allocation?.devices?.results));
  const refuseUsers = (detail: string) => errors.push(forbiddenField('status.reservedFor', detail));
  if (users.length > 0 && allocation === undefined) refuseUsers('may not be specified when `allocated` is not set');
  else if (
    metadata.deletionTimestamp &&
    users.some((user) => !old.status?.reservedFor?.some((other) => semanticEqual(user, other)))
  )
    refuseUsers('new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set');
  if (allocation !== undefined && old.status?.allocation === undefined) validateAllocation(errors, allocation, spec);
  return errors;
}

function validateUsers(errors: FieldError[], users: readonly Fields[]): void {
  if (!validateCount(errors, users, MAX_USERS, 'status.reservedFor')) return;
  const at = (i: number) => `status.reservedFor[${i}]`;
  for (const [i, user] of users.entries())
    for (const name of ['resource', 'name', 'uid']) if (!user[name]) errors.push(required(`${at(i)}.${name}`));
  validateUnique(
    errors,
    users.map(({ uid }) => uid),
    at,
  );
}

function validateAllocation(
  errors: FieldError[],
  { devices, nodeSelector }: Allocation,
  spec: ResourceClaimSpec | undefined,
): void {
  const field = 'status.allocation.devices';
  const [results, config = []] = [itemsIn(devices?.results), devices?.config];
  if (validateCount(errors, results, MAX_ITEMS, `${field}.results`))
    for (const [i, result] of results.entries()) {
      const at = `${field}.results[${i}]`;
      validateRequestName(errors, textIn(result['request']), spec, `${at}.request`);
      validateDeviceId(errors, result, at);
      validateBindingConditions(errors, result, at);
      validateDeviceTolerations(errors, devices?.results?.[i]?.tolerations, at);
    }
  // The configurations come from the claim and from its classes.
  if (validateCount(errors, config, 2 * MAX_ITEMS, `${field}.config`))
    for (const [i, each] of config.entries()) {
      validateChoice(errors, each.source, ['FromClaim', 'FromClass'], `${field}.config[${i}].source`);
      validateConfiguration(errors, each, spec, `${field}.config[${i}]`);
    }
  if (nodeSelector !== undefined)
    validateNodeSelector(errors, nodeSelector.nodeSelectorTerms ?? undefined, 'status.allocation.nodeSelector');
}

/** @param spec  absent for a class, whose configurations name no requests */
export function validateConfigurations(
  all: readonly DeviceConfiguration[] = [],
  field: string,
  spec?: ResourceClaimSpec,
): readonly FieldError[] {
  const errors: FieldError[] = [];
  if (validateCount(errors, all, MAX_ITEMS, field))
    for (const [i, each] of all.entries()) validateConfiguration(errors, each, spec, `${field}[${i}]`);
  return errors;
}

function validateConfiguration(
  errors: FieldError[],
  { requests, opaque }: DeviceConfiguration,
  spec: ResourceClaimSpec | undefined,
  field: string,
): void {
  validateReferences(errors, requests, spec, field);
  const at = `${field}.opaque`;
  if (opaque === undefined) {
    errors.push(required(at));
    return;
  }
  validateDriverName(errors, opaque.driver ?? '', `${at}.driver`);
  if (opaque.parameters === undefined || opaque.parameters === null) errors.push(required(`${at}.parameters`));
  else validateData(errors, opaque.parameters, `${at}.parameters`);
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
  validateDeviceTolerations(errors, request.tolerations, field);
}

function validateDeviceTolerations(
  errors: FieldError[],
  tolerations: ExactRequest['tolerations'],
  field: string,
): void {
  tolerations?.forEach(({ key, operator = '', value = '', effect }, i) => {
    const at = `${field}.tolerations[${i}]`;
    if (key) pushComplaints(errors, `${at}.key`, key, isQualifiedName(key));
    if (operator === 'Exists' && value !== '')
      errors.push(invalid(`${at}.value`, value, 'must be empty for operator `Exists`'));
    if (operator === 'Equal') pushComplaints(errors, `${at}.value`, value, isLabelValue(value));
    validateChoice(errors, operator, ['Equal', 'Exists'], `${at}.operator`);
    if (effect) validateChoice(errors, effect, DEVICE_EFFECTS, `${at}.effect`);
  });
}
