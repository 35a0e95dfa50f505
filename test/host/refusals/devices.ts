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
const ID = { driver: 'a', pool: 'a', device: 'a' };
const resulting = (fields: object) => ({ devices: { results: [{ request: 'a', ...ID, ...fields }] } });
const ALLOCATION = resulting({});
const LONG_ID = 'a'.repeat(33);
const reported = (...devices: object[]) =>
  status({ allocation: ALLOCATION, devices: devices.map((fields) => ({ ...ID, ...fields })) });
const shared = (requestPolicy: object) =>
  device({ allowMultipleAllocations: true, capacity: { a: { value: '2', requestPolicy } } });
const QUOTED_ID = '1.34 quotes the ID of a device without its values';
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
    differs(
      STOPS,
      says('reservedFor: Too many: 257', status({ allocation: ALLOCATION, reservedFor: many(257, () => USER) })),
    ),
    says('config[0].source', status({ allocation: { devices: { config: [{ source: 'a' }] }, nodeSelector: {} } })),
    says('results[0].adminAccess: Forbidden', status({ allocation: resulting({ adminAccess: true }) })),
    differs(
      QUOTED_ID,
      says(
        'Invalid value: {"Driver":"a","Pool":"a","Device":"b","ShareID":""}: must be an allocated',
        reported({ device: 'b' }),
      ),
    ),
    differs(QUOTED_ID, says('[1]: Duplicate value: {"driver":"a"', reported({}, {}))),
    says('must be a lowercase UUID', status({ allocation: resulting({ shareID: 'z'.repeat(36) }) })),
    says('data: Too long', reported({ data: { a: 'a'.repeat(10_240) } })),
    says('interfaceName: Too long', reported({ networkData: { interfaceName: 'a'.repeat(257) } })),
    says(
      'canonical form',
      reported({ networkData: { ips: ['a', '2001:db8:0::1/64', '192.0.2.1/24', '192.0.2.1/24'] } }),
    ),
    says('ips: Too many: 17', reported({ networkData: { ips: many(17, (i) => `192.0.2.${i}/24`) } })),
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
    says('default: Required', shared({ validValues: ['1'] })),
    says('one step 5', shared({ default: '1', validRange: { min: '4', max: '3', step: '1' } })),
    says('default is less than min', shared({ default: '1', validRange: { min: '2' } })),
    differs(STOPS, says('validValues: Too many: 11', shared({ default: '1', validValues: many(11, () => '1') }))),
    says('devices: Too many: 129', slice({ devices: many(129, (i) => ({ name: `a${i}` })) })),
    differs(
      '1.34 allows 32 counter sets',
      says('sharedCounters: Too many: 9', slice({ sharedCounters: many(9, () => ({})) })),
    ),
    differs('1.34 calls the value required', says('"": must specify one of', device({ attributes: { a: {} } }))),
    says('semver.org', device({ attributes: { a: { version: '1.0.0-01' } } })),
    says('must specify exactly one of', device({ attributes: { a: { int: 1, bool: true } } })),
    reworded(`[${LONG_ID}]`, '', says('Too long', device({ attributes: { [LONG_ID]: { int: 1 } } }))),
    says('must not exceed 32', device({ attributes: Object.fromEntries(many(33, (i) => [`a${i}`, { int: 1 }])) })),
    differs(
      '1.34 allows only four taints',
      says('Too many: 17', device({ taints: many(17, () => ({ key: 'a', effect: 'NoSchedule' })) })),
    ),
  ],
};
