/** Errors that are hard to get from a real API server. The expected values are those of the source of v1.36. */
import { describe, expect, it } from 'vitest';
import { decodeAs } from '../../../../src/sim/k8s/api/custom/custom-kind.ts';
import { validateValue } from '../../../../src/sim/k8s/api/custom/schema-validation.ts';
import type { Schema } from '../../../../src/sim/k8s/api/custom/structural-schema.ts';
import { validateRules } from '../../../../src/sim/k8s/api/custom/validation-rules.ts';
import { fieldErrorText } from '../../../../src/sim/k8s/api/field-error.ts';
import { validateMetadata, validateMetadataUpdate } from '../../../../src/sim/k8s/api/metadata.ts';
import { applyStrategicPatch } from '../../../../src/sim/k8s/api/patch/strategic-patch.ts';
import { healthProblem } from '../../../../src/sim/k8s/api/protocols/grpc-health.ts';
import { generateNameConflict, passedOn } from '../../../../src/sim/k8s/api/status.ts';
import type { Service } from '../../../../src/sim/k8s/api/types.ts';
import { validateServiceUpdate } from '../../../../src/sim/k8s/api/validation/network/service-validation.ts';

const PODS = { group: '', resource: 'pods' };

describe('a Status', () => {
  it('asks to retry when all generated names are taken', () => {
    expect(generateNameConflict(PODS, 'a', 1)).toMatchObject({
      code: 409,
      reason: 'AlreadyExists',
      message: 'pods "a" already exists, the server was not able to generate a unique name for the object',
      details: { kind: 'pods', name: 'a', retryAfterSeconds: 1 },
    });
  });

  it.each([
    [400, 'BadRequest', 'no'],
    [500, 'InternalError', 'Internal error occurred: no'],
  ])("passes on the kubelet's %i", (code, reason, message) => {
    expect(passedOn(code, 'no', PODS, 'a')).toMatchObject({ code, reason, message });
  });
});

describe('an error', () => {
  it('of a gRPC probe says that the server lacks the protocol', () => {
    expect(healthProblem({ headers: { 'grpc-status': '12', 'grpc-message': 'no' } }, 'a:1', 1)).toBe(
      'error: this server does not implement the grpc health protocol (grpc.health.v1.Health): no',
    );
  });

  it('requires the namespace', () => {
    expect(validateMetadata({ name: 'a' }, true, () => []).map(fieldErrorText)).toEqual([
      'metadata.namespace: Required value',
    ]);
  });

  it('requires the resourceVersion of an update', () => {
    expect(validateMetadataUpdate({ name: 'a' }, { name: 'a' }).map(fieldErrorText)).toEqual([
      'metadata.resourceVersion: Invalid value: "": must be specified for an update',
    ]);
  });

  it.each([
    [['fd00::1'], '["IPv6"]'],
    [['fd00::1', '10.96.0.2'], '["fd00::1","10.96.0.2"]'],
  ])('refuses another first family for a Service with the addresses %j', (addresses, quoted) => {
    const service = (clusterIPs: readonly string[]): Service => ({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'a' },
      spec: { clusterIPs, ipFamilies: clusterIPs.map((ip) => (ip.includes(':') ? 'IPv6' : 'IPv4')) },
    });
    expect(validateServiceUpdate(service(addresses), service(['10.96.0.2'])).map(fieldErrorText)).toContain(
      `spec.ipFamilies[0]: Invalid value: ${quoted}: may not change once set`,
    );
  });

  it('refuses to merge maps into an empty list of strings', () => {
    expect(applyStrategicPatch('meta.ObjectMeta', { finalizers: [] }, { finalizers: [{}] })).toMatchObject({
      error: 'cannot merge lists without merge key for string',
    });
  });

  it('refuses a custom resource that a patch has made a list', () => {
    expect(decodeAs({ custom: { type: 'object' } }, '', [])).toMatchObject({ ok: false });
  });

  it('names the cost of a rule that was cancelled', () => {
    const schema = { type: 'object', 'x-kubernetes-validations': [{ rule: 'lists.range(2000000).size() > 0' }] };
    expect(validateRules(schema, {}, undefined)[0]?.body).toContain(
      "'operation cancelled: actual cost limit exceeded': no further validation rules will be run due to call cost exceeds limit for rule",
    );
  });

  it('says that a very deep schema is not simulated', () => {
    const schema = Array.from({ length: 300 }).reduce<Schema>((not) => ({ not }), {});
    expect(validateValue(schema, 1, 'a')[0]?.body).toContain('not simulated');
  });
});
