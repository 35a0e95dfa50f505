/**
 * Validation of ResourceSlices, in which a driver lists its devices.
 * @source pkg/apis/resource/validation/validation.go
 */

import { record } from '../../../../lib/fields.ts';
import { isRecord } from '../../../../lib/is-record.ts';
import { isStrictVersion } from '../../../../lib/versions/semver.ts';
import type { FieldError } from '../../field-error.ts';
import { forbiddenField, invalid, required, tooLong, validateChoice } from '../../field-error.ts';
import { pushComplaints } from '../../metadata.ts';
import { isCIdentifier, isDnsLabel, isDnsSubdomain, isLabelValue, isQualifiedName } from '../../names.ts';
import type { KubeObject, NodeSelectorTerm } from '../../types.ts';
import { validateCount, validateUnique } from '../common-validation.ts';
import type { Fields } from '../fields.ts';
import { itemsIn, textIn } from '../fields.ts';
import { internalObject } from '../internal-form.ts';
import { validateNodeSelector } from '../pods/placement-validation.ts';
import { validateDriverName } from '../pods/volume-source-validation.ts';
import { validateBindingConditions, validateCounterSets, validateRequestPolicy } from './device-sharing.ts';

export interface ResourceSlice extends KubeObject {
  readonly spec?: {
    readonly driver?: string;
    readonly pool?: { readonly name?: string; readonly generation?: number; readonly resourceSliceCount?: number };
    readonly nodeName?: string;
    readonly perDeviceNodeSelection?: boolean;
    readonly devices?: readonly Fields[];
    readonly [field: string]: unknown;
  };
}

export const DEVICE_EFFECTS = ['NoExecute', 'NoSchedule', 'None'];
const PLACES = ['nodeName', 'nodeSelector', 'allNodes'];
const MAX_VALUE = 64;
const MAX_ID = 32;
const MAX_PROPERTIES = 32;
const MAX_TAINTS = 16;

export function validateSlice({ spec = {} }: ResourceSlice): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { driver = '', pool: { name = '', generation = 0, resourceSliceCount: count = 0 } = {}, devices = [] } = spec;
  validateDriverName(errors, driver, 'spec.driver');
  validatePoolName(errors, name, 'spec.pool.name');
  if (count <= 0) errors.push(invalid('spec.pool.resourceSliceCount', count, 'must be greater than zero'));
  if (generation < 0) errors.push(invalid('spec.pool.generation', generation, 'must be greater than or equal to zero'));
  const places = [...PLACES, 'perDeviceNodeSelection'];
  const one = `exactly one of ${quoted(places)} is required`;
  const set = validatePlaces(errors, spec, places, 'spec');
  if (set.length === 0) errors.push(required('spec', one));
  else if (set.length > 1) errors.push(invalid('spec', `{${quoted(set)}}`, `${one}, but multiple fields are set`));
  if (spec['sharedCounters'] && spec.devices)
    errors.push(invalid('spec', '', 'only one of `sharedCounters` or `devices` is allowed'));
  validateCounterSets(errors, spec['sharedCounters'], 'name', 'spec.sharedCounters');
  const isAdvanced = devices.some(({ taints, consumesCounters }) => taints || consumesCounters);
  if (!validateCount(errors, devices, isAdvanced ? 64 : 128, 'spec.devices')) return errors;
  for (const [i, device] of devices.entries())
    validateDevice(errors, device, spec.perDeviceNodeSelection === true, `spec.devices[${i}]`);
  validateUnique(
    errors,
    devices.map((device) => device['name']),
    (i) => `spec.devices[${i}]`,
  );
  return errors;
}

const quoted = (names: readonly string[]) => names.map((name) => `\`${name}\``).join(', ');

/** Validates the fields that say on which nodes devices are. @returns those that are set */
function validatePlaces(
  errors: FieldError[],
  given: Fields,
  places: readonly string[],
  field: string,
): readonly string[] {
  for (const place of places) {
    const [value, at] = [given[place], `${field}.${place}`];
    if (value === false) errors.push(invalid(at, value, 'must be either unset or set to true'));
    else if (value === '')
      errors.push(
        invalid(
          at,
          value,
          field === 'spec' ? 'must be either unset or set to a non-empty string' : 'must not be empty',
        ),
      );
    else if (typeof value === 'string') pushComplaints(errors, at, value, isDnsSubdomain(value));
    else if (isNodeSelector(value)) {
      const terms = value.nodeSelectorTerms ?? undefined;
      validateNodeSelector(errors, terms, at);
      const shown = terms?.map((term) => internalObject('core.NodeSelectorTerm', term));
      if (field === 'spec' && terms?.length !== 1)
        errors.push(invalid(`${at}.nodeSelectorTerms`, shown, 'must have exactly one node selector term'));
    }
  }
  return places.filter((place) => given[place]);
}

const isNodeSelector = (value: unknown): value is { readonly nodeSelectorTerms: readonly NodeSelectorTerm[] | null } =>
  isRecord(value);

function validateDevice(errors: FieldError[], device: Fields, hasOwnPlace: boolean, field: string): void {
  pushComplaints(errors, `${field}.name`, device['name'], isDnsLabel(textIn(device['name'])));
  const [attributes, capacities] = [record(device['attributes']), record(device['capacity'])];
  const total = Object.keys(attributes).length + Object.keys(capacities).length;
  if (total > MAX_PROPERTIES)
    errors.push(
      invalid(field, total, `the total number of attributes and capacities must not exceed ${MAX_PROPERTIES}`),
    );
  for (const [name, attribute] of Object.entries(attributes)) {
    validateAttributeName(errors, name, `${field}.attributes`);
    validateAttribute(errors, record(attribute), `${field}.attributes[${name}]`);
  }
  for (const [name, capacity] of Object.entries(capacities)) {
    validateAttributeName(errors, name, `${field}.capacity`);
    const at = `${field}.capacity[${name}].requestPolicy`;
    if (device['allowMultipleAllocations']) validateRequestPolicy(errors, record(capacity), at);
    else if (record(capacity)['requestPolicy'])
      errors.push(forbiddenField(at, 'allowMultipleAllocations must be true'));
  }
  validateDeviceTaints(errors, itemsIn(device['taints']), `${field}.taints`);
  validateCounterSets(errors, device['consumesCounters'], 'counterSet', `${field}.consumesCounters`);
  validateDevicePlace(errors, device, hasOwnPlace, field);
  validateBindingConditions(errors, device, field);
}

function validateDeviceTaints(errors: FieldError[], taints: readonly Fields[], field: string): void {
  if (!validateCount(errors, taints, MAX_TAINTS, field)) return;
  for (const [i, taint] of taints.entries()) validateDeviceTaint(errors, taint, `${field}[${i}]`);
}

export function validateDeviceTaint(errors: FieldError[], { key, value, effect }: Fields, field: string): void {
  pushComplaints(errors, `${field}.key`, key, isQualifiedName(textIn(key)));
  pushComplaints(errors, `${field}.value`, value, isLabelValue(textIn(value)));
  validateChoice(errors, effect, DEVICE_EFFECTS, `${field}.effect`);
}

function validateDevicePlace(errors: FieldError[], device: Fields, hasOwnPlace: boolean, field: string): void {
  const when = '`perDeviceNodeSelection` is set to true in the ResourceSlice spec';
  if (hasOwnPlace) {
    const set = validatePlaces(errors, device, PLACES, field);
    const one = `exactly one of \`nodeName\`, \`nodeSelector\`, or \`allNodes\` is required when ${when}`;
    if (set.length !== 1)
      errors.push(set.length === 0 ? required(field, one) : invalid(field, `{${quoted(set)}}`, one));
  } else if (PLACES.some((place) => place in device))
    errors.push(invalid(field, null, `\`nodeName\`, \`nodeSelector\` and \`allNodes\` can only be set if ${when}`));
}

function validateAttribute(errors: FieldError[], attribute: Fields, field: string): void {
  const { string, version } = attribute;
  if (textIn(string).length > MAX_VALUE) errors.push(tooLong(`${field}.string`, MAX_VALUE));
  if (typeof version === 'string' && !isStrictVersion(version))
    errors.push(invalid(`${field}.version`, version, 'must be a string compatible with semver.org spec 2.0.0'));
  if (textIn(version).length > MAX_VALUE) errors.push(tooLong(`${field}.version`, MAX_VALUE));
}

/** `model`, or with the driver's domain `example.com/model`. */
function validateAttributeName(errors: FieldError[], name: string, field: string): void {
  const [id = '', domain, ...more] = name.split('/').reverse();
  if (more.length > 0) return;
  if (domain === '') errors.push(invalid(field, '', 'the domain must not be empty'));
  else if (domain !== undefined) validateDriverName(errors, domain, field);
  if (id.length > MAX_ID) errors.push(tooLong(field, MAX_ID));
  pushComplaints(
    errors,
    field,
    id,
    id === '' && domain !== undefined ? ['the name must not be empty'] : isCIdentifier(id),
  );
}

export function validatePoolName(errors: FieldError[], name: string, field: string): void {
  if (name.length > 253) errors.push(tooLong(field, 253));
  if (name === '') errors.push(required(field));
  else for (const part of name.split('/')) pushComplaints(errors, field, part, isDnsSubdomain(part));
}
