import { describe, expect, it } from 'vitest';
import { decodeObject } from '../../../../src/sim/k8s/api/encoding/decode.ts';
import { fieldErrorText } from '../../../../src/sim/k8s/api/field-error.ts';
import { mustKindOf } from '../../../../src/sim/k8s/api/kinds.ts';

/** The validation errors of an object after decoding and defaulting. */
function complaints(apiVersion: string, kind: string, spec: object): readonly string[] {
  const of = mustKindOf({ apiVersion, kind });
  const metadata = { name: 'one', ...(of.namespaced && { namespace: 'default' }) };
  const decoded = decodeObject(of.schema, { apiVersion, kind, metadata, spec });
  if (!decoded.ok) throw new Error(decoded.error);
  return of.validate(of.defaults(decoded.value)).map(fieldErrorText);
}

describe('admission policies', () => {
  const group = 'admissionregistration.k8s.io/v1';
  const matchConstraints = {
    resourceRules: [{ apiGroups: ['apps'], apiVersions: ['v1'], operations: ['CREATE'], resources: ['deployments'] }],
  };

  it('require match constraints and at least one validation', () => {
    expect(complaints(group, 'ValidatingAdmissionPolicy', {})).toEqual([
      'spec.matchConstraints: Required value',
      'spec.validations: Required value: validations or auditAnnotations must contain at least one item',
      'spec.auditAnnotations: Required value: validations or auditAnnotations must contain at least one item',
    ]);
    const validations = [{ expression: 'object.spec.replicas <= 5' }];
    expect(complaints(group, 'ValidatingAdmissionPolicy', { matchConstraints, validations })).toEqual([]);
    const mutations = [{ patchType: 'JSONPatch', applyConfiguration: { expression: 'Object{}' } }];
    const policy = { matchConstraints, mutations, reinvocationPolicy: 'Never' };
    expect(complaints(group, 'MutatingAdmissionPolicy', policy)).toEqual([
      'spec.mutations[0].jsonPatch: Required value: must be specified when patchType is JSONPatch',
      'spec.mutations[0].applyConfiguration: Invalid value: "{applyConfiguration}": must not be specified when patchType is JSONPatch',
    ]);
  });

  it('of the validating kind require an action in their binding', () => {
    expect(complaints(group, 'ValidatingAdmissionPolicyBinding', { policyName: 'p' })).toEqual([
      'spec.validationActions: Required value',
    ]);
    expect(complaints(group, 'MutatingAdmissionPolicyBinding', { policyName: 'p' })).toEqual([]);
  });
});

describe('device selectors', () => {
  const said = (expression: string) =>
    complaints('resource.k8s.io/v1', 'DeviceClass', { selectors: [{ cel: { expression } }] }).join();

  it.each([
    'device.attributes["gpu.example.com"].model.lowerAscii().matches("^a100")',
    'device.attributes["gpu.example.com"].healthy',
    'device.capacity["gpu.example.com"].memory.compareTo(quantity("10Gi")) >= 0',
    'cel.bind(gpu, device.attributes["gpu.example.com"], gpu.model.contains("a") && gpu.healthy)',
  ])('may be %s', (expression) => {
    expect(said(expression)).toBe('');
  });

  it.each([
    ['device.nope((', 'compilation failed: ERROR: <input>:1:14: Syntax error'],
    ['', 'compilation failed: ERROR: <input>:1:0: Syntax error'],
    ['device.nope == 1', "undefined field 'nope'"],
    ['device.capacity["a"].memory > 1', "found no matching overload for '_>_'"],
    ['cel.bind(name, device.driver, name + 1)', "applied to '(string, int)'"],
    ['device.driver', 'must evaluate to bool or the unknown type, not string'],
    ['dyn(true)', 'must evaluate to bool or the unknown type, not dyn'],
    [`${'device.attributes.all(a, '.repeat(4)}true))))`, 'Forbidden: too complex, exceeds cost limit'],
  ])('may not be %j', (expression, error) => {
    expect(said(expression)).toContain(error);
  });

  it('are compiled in claims and their templates too', () => {
    const request = { deviceClassName: 'a', selectors: [{ cel: { expression: 'nope' } }] };
    const spec = { devices: { requests: [{ name: 'a', firstAvailable: [{ name: 'b', ...request }] }] } };
    const failed = [expect.stringContaining('compilation failed')];
    expect(complaints('resource.k8s.io/v1', 'ResourceClaim', spec)).toEqual(failed);
    expect(complaints('resource.k8s.io/v1', 'ResourceClaimTemplate', { spec })).toEqual(failed);
  });
});

describe('device claims', () => {
  it('request one device by default', () => {
    const claims = mustKindOf({ apiVersion: 'resource.k8s.io/v1', kind: 'ResourceClaim' });
    const spec = { devices: { requests: [{ name: 'gpu', exactly: { deviceClassName: 'gpu.example.com' } }] } };
    const claim = claims.defaults({
      apiVersion: 'resource.k8s.io/v1',
      kind: 'ResourceClaim',
      metadata: { name: 'one', namespace: 'default' },
      spec,
    });
    expect(claim['spec']).toMatchObject({
      devices: { requests: [{ exactly: { allocationMode: 'ExactCount', count: 1 } }] },
    });
    expect(claims.row(claim, 0)[1]).toBe('pending');
    expect(complaints('resource.k8s.io/v1', 'ResourceClaim', { devices: { requests: [{ name: 'gpu' }] } })).toEqual([
      'spec.devices.requests[0]: Required value: exactly one of `exactly` or `firstAvailable` is required',
    ]);
  });
});

describe('shared devices', () => {
  const slice = (rest: object) =>
    complaints('resource.k8s.io/v1', 'ResourceSlice', {
      driver: 'gpu.example.com',
      allNodes: true,
      pool: { name: 'all', resourceSliceCount: 1 },
      ...rest,
    });

  it('need counters in each counter set', () => {
    expect(slice({ sharedCounters: [{ name: 'card' }] })).toEqual(['spec.sharedCounters[0].counters: Required value']);
    expect(slice({ sharedCounters: [{ name: 'card', counters: { memory: { value: '8Gi' } } }] })).toEqual([]);
  });

  it('need a default that is a whole number of steps above the minimum', () => {
    const requestPolicy = { default: '4', validRange: { min: '1', step: '2' } };
    const device = { name: 'gpu', allowMultipleAllocations: true, capacity: { cores: { value: '8', requestPolicy } } };
    expect(slice({ devices: [device] })).toEqual([
      'spec.devices[0].capacity[cores].requestPolicy.validRange.step: Invalid value: "4": value is not a multiple of a given step (2) from (1)',
    ]);
  });
});
