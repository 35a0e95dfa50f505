/**
 * Defaults and validation of ResourceClaims and device classes (dynamic resource allocation).
 * @source pkg/apis/resource/v1/defaults.go, pkg/apis/resource/validation/validation.go
 */

import { mapSame, withFields } from '../../../lib/map-same.ts';
import { duplicate, type FieldError, invalid, notSupported, required } from '../field-error.ts';
import { pushComplaints } from '../metadata.ts';
import { isDnsLabel, isDnsSubdomain } from '../names.ts';
import type { KubeObject, ObjectMeta } from '../types.ts';
import { type DeviceSelector, validateSelectors } from './device-selector.ts';

interface ExactRequest {
  readonly deviceClassName?: string;
  readonly selectors?: readonly DeviceSelector[];
  readonly allocationMode?: string;
  readonly count?: number;
  readonly adminAccess?: boolean;
  readonly tolerations?: readonly { readonly operator?: string }[];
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
  readonly status?: { readonly allocation?: object; readonly reservedFor?: readonly ClaimConsumer[] };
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
  readonly spec?: { readonly selectors?: readonly DeviceSelector[]; readonly config?: readonly DeviceConfiguration[] };
}

export interface ResourceSlice extends KubeObject {
  readonly spec?: {
    readonly driver?: string;
    readonly pool?: { readonly name?: string; readonly resourceSliceCount?: number };
    readonly nodeName?: string;
    readonly nodeSelector?: object;
    readonly allNodes?: boolean;
    readonly perDeviceNodeSelection?: boolean;
    readonly devices?: readonly { readonly name?: string }[];
  };
}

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
  const tolerations = request.tolerations?.map((each) => ({ ...each, operator: each.operator || 'Equal' }));
  return {
    ...request,
    allocationMode: mode,
    ...(count !== undefined && { count }),
    ...(tolerations !== undefined && { tolerations }),
  };
}

export function validateClaim(spec: ResourceClaimSpec | undefined, field: string): readonly FieldError[] {
  const errors: FieldError[] = [];
  const requests = spec?.devices?.requests ?? [];
  requests.forEach((request, i) => {
    const at = `${field}.devices.requests[${i}]`;
    const { name = '', exactly, firstAvailable = [] } = request;
    validateName(errors, name, `${at}.name`);
    if (requests.findIndex((other) => other.name === name) < i) errors.push(duplicate(at, name));
    const one = 'exactly one of `exactly` or `firstAvailable` is required';
    if (exactly === undefined && firstAvailable.length === 0) errors.push(required(at, one));
    else if (exactly !== undefined && firstAvailable.length > 0)
      errors.push(invalid(at, null, `${one}, but multiple fields are set`));
    else if (exactly !== undefined) validateRequest(errors, exactly, `${at}.exactly`);
    firstAvailable.forEach((choice, j) => {
      validateName(errors, choice.name ?? '', `${at}.firstAvailable[${j}].name`);
      validateRequest(errors, choice, `${at}.firstAvailable[${j}]`);
    });
  });
  const names = requests.flatMap(({ name, firstAvailable = [] }) => [
    name,
    ...firstAvailable.map((choice) => `${name}/${choice.name}`),
  ]);
  const validateReferences = (given: readonly string[] = [], at: string) => {
    for (const [i, name] of given.entries())
      if (!names.includes(name)) errors.push(invalid(`${at}.requests[${i}]`, name, NO_SUCH_REQUEST));
  };
  const { constraints = [], config = [] } = spec?.devices ?? {};
  for (const [i, constraint] of constraints.entries()) {
    const at = `${field}.devices.constraints[${i}]`;
    validateReferences(constraint.requests, at);
    const key = constraint.distinctAttribute === undefined ? 'matchAttribute' : 'distinctAttribute';
    const attribute = constraint[key];
    if (attribute === undefined) errors.push(required(`${at}.${key}`));
    else if (!attribute.includes('/'))
      errors.push(
        invalid(`${at}.${key}`, attribute, 'a fully qualified name must be a domain and a name separated by a slash'),
      );
  }
  for (const [i, each] of config.entries()) validateReferences(each.requests, `${field}.devices.config[${i}]`);
  return [...errors, ...validateConfigurations(config, `${field}.devices.config`)];
}

const NO_SUCH_REQUEST =
  "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'";

export function validateConfigurations(
  all: readonly DeviceConfiguration[] | undefined,
  field: string,
): readonly FieldError[] {
  const errors: FieldError[] = [];
  for (const [i, { opaque }] of (all ?? []).entries()) {
    const at = `${field}[${i}].opaque`;
    if (opaque === undefined) errors.push(required(at));
    else {
      if (!opaque.driver) errors.push(required(`${at}.driver`));
      else pushComplaints(errors, `${at}.driver`, opaque.driver, isDnsSubdomain(opaque.driver.toLowerCase()));
      if (!opaque.parameters) errors.push(required(`${at}.parameters`));
    }
  }
  return errors;
}

function validateName(errors: FieldError[], name: string, field: string): void {
  if (name === '') errors.push(required(field));
  else pushComplaints(errors, field, name, isDnsLabel(name));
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
}

export function validateSlice({ spec = {} }: ResourceSlice): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { driver = '', pool, devices = [] } = spec;
  if (driver === '') errors.push(required('spec.driver'));
  else pushComplaints(errors, 'spec.driver', driver, isDnsSubdomain(driver));
  if ((pool?.name ?? '') === '') errors.push(required('spec.pool.name'));
  if ((pool?.resourceSliceCount ?? 0) <= 0)
    errors.push(invalid('spec.pool.resourceSliceCount', pool?.resourceSliceCount ?? 0, 'must be greater than zero'));
  const places = ['nodeName', 'nodeSelector', 'allNodes', 'perDeviceNodeSelection'] as const;
  const set = places.filter((place) => spec[place] !== undefined);
  const one = `exactly one of ${places.map((place) => `\`${place}\``).join(', ')} is required`;
  if (set.length === 0) errors.push(required('spec', one));
  else if (set.length > 1) {
    const given = `{${set.map((place) => `\`${place}\``).join(', ')}}`;
    errors.push(invalid('spec', given, `${one}, but multiple fields are set`));
  }
  devices.forEach(({ name = '' }, i) => {
    validateName(errors, name, `spec.devices[${i}].name`);
    if (devices.findIndex((other) => other.name === name) < i) errors.push(duplicate(`spec.devices[${i}]`, name));
  });
  return errors;
}
