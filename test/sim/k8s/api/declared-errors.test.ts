import { describe, expect, test } from 'vitest';
import { decodeObject } from '../../../../src/sim/k8s/api/encoding/decode.ts';
import { fieldErrorText } from '../../../../src/sim/k8s/api/field-error.ts';
import { mustKindOf } from '../../../../src/sim/k8s/api/kinds.ts';
import { applyMergePatch } from '../../../../src/sim/k8s/api/patch/patch.ts';
import { typeSchema } from '../../../../src/sim/k8s/api/schema.ts';
import { FIELD_MARKERS } from '../../../../src/sim/k8s/api/validation/declared/markers.ts';

const manifest = (apiVersion: string, kind: string, fields: object) => ({ apiVersion, kind, ...fields });
type Manifest = ReturnType<typeof manifest>;

function stored(given: Manifest, patch: object = {}) {
  const kind = mustKindOf(given);
  const metadata = { name: 'a', resourceVersion: '1', ...(kind.namespaced && { namespace: 'n' }) };
  const decoded = decodeObject(kind.schema, applyMergePatch({ ...given, metadata }, patch));
  if (!decoded.ok) throw new Error(decoded.error);
  return { kind, object: kind.defaults(decoded.value) };
}

function created(given: Manifest, patch: object): string[] {
  const { kind, object } = stored(given, patch);
  return kind.validate(object).map(fieldErrorText);
}

function updated(given: Manifest, patch: object): string[] {
  const { kind, object } = stored(given, patch);
  return kind.validateUpdate(object, stored(given).object).map(fieldErrorText);
}

const CLASS = manifest('storage.k8s.io/v1', 'StorageClass', { provisioner: 'a.io/b' });
const RUNTIME = manifest('node.k8s.io/v1', 'RuntimeClass', { handler: 'runc' });
const ROLE = manifest('rbac.authorization.k8s.io/v1', 'Role', {});
const AUTOSCALER = manifest('autoscaling/v2', 'HorizontalPodAutoscaler', {
  spec: { maxReplicas: 2, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'a' } },
});
const LEVEL = manifest('flowcontrol.apiserver.k8s.io/v1', 'PriorityLevelConfiguration', {});
const DEVICE_CLASS = manifest('resource.k8s.io/v1', 'DeviceClass', {});
const CLAIM = manifest('resource.k8s.io/v1', 'ResourceClaim', {});
const REQUEST = { name: 'r', exactly: { deviceClassName: 'c' } };
const template = { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
const SET = manifest('apps/v1', 'StatefulSet', { spec: { selector: { matchLabels: { a: 'b' } }, template } });
const unavailable = (maxUnavailable: unknown) => ({ spec: { updateStrategy: { rollingUpdate: { maxUnavailable } } } });
const UNAVAILABLE = 'spec.updateStrategy.rollingUpdate.maxUnavailable: Invalid value';
const NO_IMAGE = { spec: { template: { spec: { volumes: [{ name: 'v', image: {} }] } } } };

test('every marker is on a field that exists', () => {
  const unknown = Object.entries(FIELD_MARKERS).flatMap(([type, markers]) =>
    Object.keys(markers).flatMap((name) => (typeSchema(type)?.byName.has(name) ? [] : `${type}.${name}`)),
  );
  expect(unknown).toEqual([]);
});

describe('declared errors follow those of the kind', () => {
  test.each<[Manifest, object, string[]]>([
    [
      ROLE,
      { rules: [{ apiGroups: [''] }] },
      [
        'rules[0].resources: Required value: resource rules must supply at least one resource',
        'rules[0].verbs: Required value',
      ],
    ],
    [
      AUTOSCALER,
      { spec: { maxReplicas: 0 } },
      [
        'spec.maxReplicas: Invalid value: 0: must be greater than or equal to `minReplicas`',
        'spec.maxReplicas: Required value',
      ],
    ],
    [
      AUTOSCALER,
      { spec: { minReplicas: 0 } },
      [
        'spec.metrics: Forbidden: must specify at least one Object or External metric to support scaling to zero replicas',
      ],
    ],
    [LEVEL, { spec: { type: 'Limited', exempt: {} } }, ['spec.exempt: Forbidden', 'spec.limited: Required value']],
    [
      DEVICE_CLASS,
      { spec: { config: [{ opaque: { driver: 'a'.repeat(64), parameters: {} } }] } },
      ['spec.config[0].opaque.driver: Too long: may not be more than 63 characters'],
    ],
    [
      CLAIM,
      { spec: { devices: { requests: [REQUEST, REQUEST] } } },
      [
        'spec.devices.requests[1]: Duplicate value: {"name":"r","exactly":{"deviceClassName":"c","allocationMode":"ExactCount","count":1}}',
      ],
    ],
  ])('%j with %j', (given, patch, errors) => expect(created(given, patch)).toEqual(errors));
});

describe('an update', () => {
  test.each<[Manifest, object, unknown[]]>([
    [CLASS, { allowVolumeExpansion: true }, []],
    [CLASS, { reclaimPolicy: 'Retain' }, ['reclaimPolicy: Invalid value: null: field is immutable']],
    [
      CLASS,
      { provisioner: '' },
      ['provisioner: Required value', 'provisioner: Invalid value: null: field is immutable'],
    ],
    [
      RUNTIME,
      { handler: 'A' },
      [
        expect.stringMatching(/^handler: Invalid value: "A": a lowercase/),
        'handler: Invalid value: null: field is immutable',
      ],
    ],
    [
      SET,
      { spec: { serviceName: 't', podManagementPolicy: 'Parallel' } },
      [
        'spec.serviceName: Invalid value: "t": field is immutable',
        'spec.podManagementPolicy: Invalid value: "Parallel": field is immutable',
      ],
    ],
    [SET, unavailable('50%'), []],
    [SET, unavailable(0), [`${UNAVAILABLE}: 0: cannot be 0`]],
    [SET, unavailable('101%'), [`${UNAVAILABLE}: "101%": must not be greater than 100%`]],
    [SET, NO_IMAGE, ['spec.template.spec.volumes[0].image.reference: Required value']],
  ])('of %j with %j', (given, patch, errors) => expect(updated(given, patch)).toEqual(errors));
});

describe('an object of an older release', () => {
  test('can be updated although its image volume names no image', () => {
    const { kind, object } = stored(SET, NO_IMAGE);
    expect(kind.validateUpdate(object, object)).toEqual([]);
  });

  test('keeps its generation when a StatefulSet gets the default of maxUnavailable', () => {
    const { kind, object } = stored(SET, { metadata: { generation: 3 } });
    const old = { ...object, spec: applyMergePatch(object['spec'], unavailable(null).spec) };
    expect(kind.prepareUpdate(object, old).metadata.generation).toBe(3);
  });

  test('gets its first generation when the spec of an autoscaler changes', () => {
    const { kind, object } = stored(AUTOSCALER);
    const changed = stored(AUTOSCALER, { spec: { maxReplicas: 3 } }).object;
    expect([object, changed].map((each) => kind.prepareUpdate(each, object).metadata.generation)).toEqual([
      undefined,
      1,
    ]);
  });
});
