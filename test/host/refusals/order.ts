/** Requests that are wrong in two ways, so that the answer shows which check comes first. */
import {
  applied,
  by,
  create,
  differs,
  namespace,
  patch,
  pod,
  remove,
  type Step,
  says,
  type Table,
  update,
} from '../admission/requests.ts';

const map = (name: string, metadata: object = {}, inside = 'order') =>
  create(`${inside}:configmaps`, name, {}, metadata);
/** A dry run does not reach the storage. */
const stored = (text: string, step: Step): Step => ({ ...says(text, step), hasNoDryRun: true });
const put = (path: string, body: object): Step => ({ method: 'PUT', path: update(path, {}).path, body });
const post = (path: string, body: object): Step => ({ ...put(path, body), method: 'POST' });
const VERSIONED = { resourceVersion: '5' };
const DENIED = { labels: { denied: 'yes' } };
const OTHER_UID = { uid: '00000000-0000-4000-8000-000000000000' };
const WRONG = { data: { 'a b': '' } };
const named = (name: string, metadata: object = {}) => ({ metadata: { name, ...metadata } });
const appliedMap = (name: string, metadata: object = {}, fields: object = {}) =>
  applied(`order:configmaps/${name}`, { apiVersion: 'v1', kind: 'ConfigMap', ...named(name, metadata), ...fields });
const lease = (name: string, metadata: object = {}, spec: object = {}) =>
  put(`order:leases/${name}`, { ...named(name, metadata), spec });
const GATHERING = { aggregationRule: { clusterRoleSelectors: [{ matchLabels: { gathered: 'yes' } }] } };
const OWNER = { apiVersion: 'v1', kind: 'ConfigMap', name: 'a', uid: 'a', controller: true };
const UPDATES_ORPHANS = '1.34 refuses every update in a namespace that is gone';
const TWICE = { ownerReferences: [OWNER, OWNER] };

const POLICY: Step[] = [
  create('validatingadmissionpolicies', 'order', {
    spec: {
      matchConstraints: {
        namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'order' } },
        resourceRules: [{ apiGroups: ['*'], apiVersions: ['*'], resources: ['*/*'], operations: ['CREATE', 'UPDATE'] }],
      },
      validations: [
        {
          expression: '!has(object.metadata.labels) || !("denied" in object.metadata.labels)',
          message: 'it is labelled',
        },
      ],
    },
  }),
  create('validatingadmissionpolicybindings', 'order', { spec: { policyName: 'order', validationActions: ['Deny'] } }),
];

const grant = (user: string, verbs: readonly string[], resourceNames?: readonly string[]): Step[] => [
  create('order:roles', user, { rules: [{ apiGroups: ['*'], resources: ['*'], verbs, resourceNames }] }),
  create('order:rolebindings', user, {
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: user },
    subjects: [{ kind: 'User', name: user }],
  }),
];
const role = (name: string, metadata: object = {}, verbs = ['delete']) =>
  create('order:roles', name, { rules: [{ apiGroups: [''], resources: ['pods'], verbs }] }, metadata);

export const ORDER: Table = {
  'the order of the refusals of a create': [
    ...namespace('order'),
    ...POLICY,
    map('a'),
    says('it is labelled', map('b', DENIED)),
    stored('should not be set', map('b', VERSIONED)),
    stored('should not be set', map('a', VERSIONED)),
    says('Invalid value', map('Bad_Name', VERSIONED)),
    says('not found', map('b', VERSIONED, 'no-order')),
    says('it is labelled', map('b', { ...VERSIONED, ...DENIED })),
    says('Invalid value', map('Bad_Name', DENIED)),
    says('it is labelled', map('a', DENIED)),
    says('does not match', map('b', { namespace: 'other' }, 'no-order')),
    says('not found', map('Bad_Name', {}, 'no-order')),
    map('leaving', { finalizers: ['example.com/a'] }),
    remove('order:configmaps/leaving'),
    says('object is being deleted', map('leaving')),
  ],
  'the order of the refusals of an update': [
    says('does not match the name', put('order:configmaps/missing', named('other'))),
    says('does not match the namespace', put('order:configmaps/missing', named('missing', { namespace: 'other' }))),
    says('does not match the namespace', put('order:configmaps/a', named('other', { namespace: 'other' }))),
    says('does not match the namespace', patch('order:configmaps/a', named('other', { namespace: 'other' }))),
    says('cannot be handled', put('order:configmaps/missing', { ...named('missing'), data: 1 })),
    says('not found', put('order:configmaps/missing', { ...named('missing', VERSIONED), ...WRONG })),
    stored('Precondition failed', put('order:configmaps/a', named('a', { ...VERSIONED, ...OTHER_UID }))),
    says('has been modified', put('order:configmaps/a', { ...named('a', VERSIONED), ...WRONG })),
    says('has been modified', put('order:configmaps/a', named('a', { ...VERSIONED, ...DENIED }))),
    says('has been modified', patch('order:configmaps/a', named('a', { ...VERSIONED, ...OTHER_UID }))),
    says('Invalid value', patch('order:configmaps/a', { ...named('a', DENIED), ...WRONG })),
    says('it is labelled', patch('order:configmaps/a', named('a', DENIED))),
    says('it is labelled', appliedMap('a', DENIED)),
  ],
  'the order of the refusals of a subresource': [
    pod('order', 'a'),
    ...['status', 'resize', 'ephemeralcontainers'].flatMap((part) => [
      says('does not match the name', put(`order:pods/missing/${part}`, named('other'))),
      says('cannot be handled', put(`order:pods/missing/${part}`, { ...named('missing'), spec: 1 })),
      says('does not match the name', put(`order:pods/a/${part}`, named('other', VERSIONED))),
      stored('Precondition failed', put(`order:pods/a/${part}`, named('a', { ...VERSIONED, ...OTHER_UID }))),
      says('has been modified', put(`order:pods/a/${part}`, named('a', VERSIONED))),
      says('200', update(`order:pods/a/${part}`, { 'metadata.resourceVersion': '0' })),
      { ...says('patch: ', patch(`order:pods/a/${part}`, { spec: 1 })), showsCauses: true as const },
    ]),
    says('does not match the name', put('order:deployments/missing/scale', named('other'))),
    says('it is labelled', post('order:pods/missing/eviction', named('missing', DENIED))),
    says('it is labelled', post('order:pods/missing/binding', { ...named('missing', DENIED), target: { name: 'n' } })),
    says('it is labelled', post('order:serviceaccounts/default/token', { ...named('default', DENIED), spec: {} })),
    says('namespaces "no-order" not found', post('no-order:pods/a/eviction', named('a'))),
    says('namespaces "no-order" not found', post('no-order:pods/a/binding', { ...named('a'), target: { name: 'n' } })),
    says('namespaces "no-order" not found', post('no-order:serviceaccounts/a/token', { spec: {} })),
  ],
  'an update or an apply that creates': [
    says('does not match the namespace', lease('a', { namespace: 'other' })),
    says('does not match the namespace', appliedMap('b', { namespace: 'other' })),
    says('name must be provided', put('order:leases/a', { spec: {} })),
    stored('Precondition failed', lease('a', OTHER_UID)),
    says('uid mismatch', appliedMap('b', OTHER_UID)),
    says('it is labelled', lease('a', DENIED)),
    says('it is labelled', appliedMap('b', DENIED)),
    says('must be greater than 0', lease('a', {}, { leaseDurationSeconds: 0 })),
    says('201', lease('versioned', VERSIONED)),
    says('201', appliedMap('versioned', VERSIONED)),
    ...grant('editor', ['update', 'patch']),
    ...grant('author', ['update', 'patch', 'create'], ['own']),
    ...by('editor', [
      appliedMap('a'),
      says('cannot create', lease('a')),
      says('cannot create', appliedMap('b')),
      says('cannot create', appliedMap('b', DENIED)),
      says('Invalid value', appliedMap('b', {}, WRONG)),
    ]),
    ...by('author', [says('201', lease('own')), says('201', appliedMap('own'))]),
  ],
  'more rights than the user has': [
    ...grant('granter', ['create', 'update', 'patch', 'get']),
    role('reader', {}, ['get']),
    role('deleter', { finalizers: ['example.com/a'] }),
    ...by('granter', [
      says('not currently held', role('a', VERSIONED)),
      says('not currently held', role('a', DENIED)),
      says('not currently held', role('a', { labels: { 'a b': '' } })),
      says('not currently held', update('order:roles/reader', { 'rules.0.verbs': ['delete'] })),
      says(
        'not currently held',
        update('order:roles/reader', { 'rules.0.verbs': ['delete'], 'metadata.resourceVersion': '5' }),
      ),
      says('not currently held', patch('order:roles/deleter', { metadata: { labels: { a: 'b' } } })),
      says('200', patch('order:roles/deleter', { metadata: { finalizers: null } })),
    ]),
  ],
  'a role that gathers the rules of others': [
    create('clusterroles', 'gatherer', {
      rules: [{ apiGroups: ['*'], resources: ['clusterroles'], verbs: ['create', 'patch'] }],
    }),
    create('clusterrolebindings', 'gatherer', {
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'gatherer' },
      subjects: [{ kind: 'User', name: 'gatherer' }],
    }),
    create('clusterroles', 'gathering', GATHERING),
    ...by('gatherer', [
      create('clusterroles', 'empty'),
      says('to use the aggregationRule', create('clusterroles', 'other', GATHERING)),
      says('to use the aggregationRule', patch('clusterroles/empty', GATHERING)),
      says('to use the aggregationRule', patch('clusterroles/gathering', { aggregationRule: null })),
    ]),
  ],
  'an object whose namespace is gone': [
    create('namespaces', 'gone'),
    map('a', {}, 'gone'),
    remove('namespaces/gone'),
    says('object is being deleted', create('namespaces', 'gone')),
    says('being terminated', applied('gone:configmaps/b', { apiVersion: 'v1', kind: 'ConfigMap', ...named('b') })),
    says('being terminated', post('gone:serviceaccounts/a/token', { spec: {} })),
    put('namespaces/gone/finalize', named('gone')),
    says('namespaces "gone" not found', map('b', {}, 'gone')),
    differs(UPDATES_ORPHANS, says('failed to configure policy', patch('gone:configmaps/a', { data: { a: 'b' } }))),
    remove('validatingadmissionpolicybindings/order'),
    differs(UPDATES_ORPHANS, says('200', patch('gone:configmaps/a', { data: { a: 'b' } }))),
    remove('gone:configmaps/a'),
  ],
  'an owner that is named twice': [
    says('duplicate entries;', map('owned', TWICE)),
    says('duplicate entries;', update('order:configmaps/owned', { 'metadata.ownerReferences': [OWNER, OWNER] })),
    says('duplicate entries after', patch('order:configmaps/owned', { metadata: TWICE })),
  ],
};
