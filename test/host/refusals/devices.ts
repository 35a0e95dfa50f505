/** Claims, classes and slices of devices that the API server refuses. */
import { create, differs, many, namespace, remove, reworded, says, type Table, update } from '../admission/requests.ts';

const GPU = { deviceClassName: 'gpu' };
const REQUEST = { name: 'a', exactly: GPU };
const claim = (devices: object, metadata: object = {}) =>
  create('devices:resourceclaims', 'a', { spec: { devices: { requests: [REQUEST], ...devices } } }, metadata);
const exactly = (fields: object) => claim({ requests: [{ name: 'a', exactly: { ...GPU, ...fields } }] });
const status = (fields: object) => update('devices:resourceclaims/a/status', { status: fields });
const POOL = { name: 'p', resourceSliceCount: 1 };
const slice = (spec: object) =>
  create('resourceslices', 'a', { spec: { driver: 'example.com', pool: POOL, allNodes: true, ...spec } });
const device = (fields: object) => slice({ devices: [{ name: 'a', ...fields }] });
const CONFIG = { opaque: { driver: 'a', parameters: {} } };
const USER = { resource: 'pods', name: 'a', uid: 'a' };
const ALLOCATION = { devices: { results: [{ request: 'a', driver: 'a', pool: 'a', device: 'a' }] } };
const LONG_ID = 'a'.repeat(33);
const STOPS = 'since 1.35, the items of a list that is too long are not validated';

export const DEVICES: Table = {
  'a ResourceClaim': [
    ...namespace('devices'),
    reworded(
      '[1].name',
      '[1]',
      says('Duplicate', claim({ requests: [{ name: 'a', firstAvailable: many(2, () => ({ name: 'a', ...GPU })) }] })),
    ),
    says("allocationMode is 'All'", exactly({ allocationMode: 'All', count: 1 })),
    says('greater than zero', exactly({ count: -1 })),
    says('Too long', exactly({ selectors: [{ cel: { expression: ' '.repeat(10_241) } }] })),
    says('parameters: Required', claim({ config: [{ requests: ['a/b/c'], opaque: { driver: 'a' } }] })),
    says('Too many: 33', exactly({ selectors: many(33, () => ({ cel: { expression: 'true' } })) })),
    says(
      'Too many: 33',
      claim({ config: many(33, () => CONFIG), constraints: many(33, () => ({ matchAttribute: 'a/a' })) }),
    ),
    differs(STOPS, says('requests: Too many: 33', claim({ config: [{ ...CONFIG, requests: many(33, () => 'a') }] }))),
  ],
  "a ResourceClaim's status": [
    claim({}, { finalizers: ['example.com/keep'] }),
    reworded('[1].uid', '[1]', says('is not set', status({ reservedFor: [{ uid: 'a' }, USER] }))),
    status({ allocation: ALLOCATION }),
    remove('devices:resourceclaims/a'),
    says('new entries may not', status({ allocation: ALLOCATION, reservedFor: [USER] })),
  ],
  'a ResourceSlice': [
    says('Too long', slice({ pool: { ...POOL, name: `${'a/'.repeat(127)}a` } })),
    says(
      'must not be empty',
      slice({ allNodes: undefined, perDeviceNodeSelection: true, devices: [{ name: 'a', nodeName: '' }] }),
    ),
    says('Too long', device({ attributes: { a: { version: `1.0.0-${'a'.repeat(64)}` } } })),
    says('semver.org', device({ attributes: { a: { version: '1.0.0-01' } } })),
    says('exactly one value', device({ attributes: { a: { int: 1, bool: true } } })),
    reworded(`[${LONG_ID}]`, '', says('Too long', device({ attributes: { [LONG_ID]: { int: 1 } } }))),
    says('must not exceed 32', device({ attributes: Object.fromEntries(many(33, (i) => [`a${i}`, { int: 1 }])) })),
    differs(
      '1.34 allows only four taints',
      says('Too many: 17', device({ taints: many(17, () => ({ key: 'a', effect: 'NoSchedule' })) })),
    ),
  ],
};
