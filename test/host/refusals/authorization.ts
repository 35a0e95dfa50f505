/** Refusals of the authorizers, and of tokens. */
import {
  by,
  create,
  differs,
  get,
  namespace,
  pod,
  remove,
  type Step,
  says,
  type Table,
} from '../admission/requests.ts';

const KUBELET = { user: 'system:node:access', groups: ['system:nodes'] };
const review = (plural: string, spec: object): Step => ({ ...create(plural, '', { spec }), shows: 'status' });
/** @param target  `namespace:resource.group/name/subresource`, of which only the resource is needed */
function mayNode(verb: string, target: string, more: object = {}): Step {
  const [rest = '', namespace] = target.split(':').reverse();
  const [type = '', name, subresource] = rest.split('/');
  const [resource, ...group] = type.split('.');
  const resourceAttributes = { verb, namespace, resource, group: group.join('.'), name, subresource, ...more };
  return review('subjectaccessreviews', { ...KUBELET, resourceAttributes });
}
const [YES, NO] = ['"allowed":true', '"allowed":false'];
const LEASES = 'leases.coordination.k8s.io';
const CSI_NODES = 'csinodes.storage.k8s.io';
const SLICES = 'resourceslices.resource.k8s.io';
const onNode = { key: 'spec.nodeName', operator: 'In', values: ['access'] };

const grant = (rule: object) => create('clusterroles', 'granted', { rules: [rule] });

const account = (name: string) => create('tokens:serviceaccounts', name);
const token = (name: string, owner: string, spec: object = {}): Step => ({
  ...create(`tokens:serviceaccounts/${owner}/token`, owner, { spec }),
  keepsTokenAs: name,
});
const toSecret = (name: string, uid?: string) => ({ boundObjectRef: { apiVersion: 'v1', kind: 'Secret', name, uid } });
const reviewToken = (name: string, audiences = ['a']) => review('tokenreviews', { token: `TOKEN(${name})`, audiences });
const FOR_A = { audiences: ['a'] };

export const AUTHORIZATION: Table = {
  'the Node authorizer': [
    ...namespace('access'),
    pod('access', 'a', { nodeName: 'access', volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'a' } }] }),
    says(YES, mayNode('patch', 'access:persistentvolumeclaims/a/status')),
    says('can only get/update/patch', mayNode('delete', 'access:persistentvolumeclaims/a/status')),
    says('can only get individual', mayNode('list', 'persistentvolumes')),
    says('cannot get subresource', mayNode('get', 'persistentvolumes/a/status')),
    says('can only read resources', mayNode('create', 'access:secrets')),
    says('cannot read subresource', mayNode('get', 'access:secrets/a/status')),
    says('can only read namespaced', mayNode('list', 'secrets')),
    says('No Object name found', mayNode('list', 'access:secrets')),
    says('no relationship found', mayNode('get', 'access:secrets/a')),
    says('individual service accounts', mayNode('delete', 'access:serviceaccounts/a')),
    says('token subresource', mayNode('create', 'access:serviceaccounts/a')),
    says('delete a node lease', mayNode('list', LEASES)),
    says('system namespace', mayNode('get', `access:${LEASES}/access`)),
    says('with the same name', mayNode('get', `kube-node-lease:${LEASES}/b`)),
    says('delete a CSINode', mayNode('list', CSI_NODES)),
    says('CSINode subresources', mayNode('get', `${CSI_NODES}/access/other`)),
    differs('1.34 has no such status', says('CSIVolumeHealth', mayNode('get', `${CSI_NODES}/access/status`))),
    says('with the same name', mayNode('get', `${CSI_NODES}/b`)),
    says('ResourceSlice subresources', mayNode('get', `${SLICES}/a/status`)),
    says('nodeName field selector', mayNode('list', SLICES)),
    says(YES, mayNode('list', SLICES, { fieldSelector: { requirements: [onNode] } })),
    says('no relationship found', mayNode('delete', `${SLICES}/a`)),
    says("cannot read 'b'", mayNode('get', 'nodes/b')),
    says('cannot read all nodes', mayNode('list', 'nodes')),
    says(NO, mayNode('delete', 'nodes/access')),
    says(NO, mayNode('get', 'nodes/access/proxy')),
    says(NO, mayNode('get', 'nodes/access/status')),
    says(NO, mayNode('get', 'access:pods/a/log')),
    says(NO, mayNode('get', 'access:pods/a/eviction')),
    says(NO, mayNode('update', 'access:pods/a')),
    says(YES, mayNode('watch', 'access:pods/a')),
    says('spec.nodeName field selector', mayNode('list', 'pods')),
    says('fieldSelector ignored', mayNode('list', 'pods', { fieldSelector: { rawSelector: 'a' } })),
    says('labelSelector ignored', mayNode('list', 'pods', { labelSelector: { rawSelector: '!' } })),
    says(
      'partially ignored',
      mayNode('list', 'pods', { fieldSelector: { requirements: [onNode, { key: 'a', operator: 'Exists' }] } }),
    ),
    says(
      'labelSelector partially ignored',
      mayNode('list', 'pods', { labelSelector: { requirements: [onNode, { key: 'a', operator: 'Other' }] } }),
    ),
    says('unknown node', review('subjectaccessreviews', { ...KUBELET, user: 'system:node:', resourceAttributes: {} })),
  ],
  'bindings of roles': [
    create('access:roles', 'binder', { rules: [{ apiGroups: ['*'], resources: ['rolebindings'], verbs: ['create'] }] }),
    create('access:rolebindings', 'binder', {
      roleRef: { kind: 'Role', name: 'binder' },
      subjects: [{ kind: 'User', name: 'binder' }],
    }),
    ...by(
      'binder',
      ['Role', 'ClusterRole'].map((kind) =>
        says('"none" not found', create('access:rolebindings', 'x', { roleRef: { kind, name: 'none' } })),
      ),
    ),
    ...['a', 'b'].map((name) =>
      create('access:rolebindings', name, {
        roleRef: { kind: 'Role', name },
        subjects: [{ kind: 'User', name: 'lost' }],
      }),
    ),
    ...by('lost', [differs('the real server lists the roles in any order', says('RBAC: [role', get('access:pods')))]),
    create('clusterroles', 'granter', {
      rules: [{ apiGroups: ['*'], resources: ['clusterroles'], verbs: ['create'] }],
    }),
    create('clusterrolebindings', 'granter', {
      roleRef: { kind: 'ClusterRole', name: 'granter' },
      subjects: [{ kind: 'User', name: 'granter' }],
    }),
    ...by('granter', [
      says('NonResourceURLs', grant({ nonResourceURLs: ['/a'], verbs: ['get', 'post'] })),
      says(
        'ResourceNames',
        grant({ apiGroups: [''], resources: ['pods'], resourceNames: ['a', 'b'], verbs: ['get', 'patch'] }),
      ),
      grant({ nonResourceURLs: ['/healthz'], verbs: ['get'] }),
    ]),
    ...by('system:node:access/system:nodes', [
      says('does not support', {
        ...review('selfsubjectrulesreviews', { namespace: 'access' }),
        shows: 'status.evaluationError',
      }),
    ]),
  ],
  tokens: [
    ...namespace('tokens'),
    ...['gone', 'replaced'].flatMap((name) => [
      account(name),
      token(`${name} account`, name, FOR_A),
      remove(`tokens:serviceaccounts/${name}`),
      create('tokens:secrets', name),
      token(`${name} secret`, 'default', { ...FOR_A, ...toSecret(name) }),
      remove(`tokens:secrets/${name}`),
    ]),
    account('replaced'),
    create('tokens:secrets', 'replaced'),
    says('cannot unmarshal', token('x', 'default', { audiences: 1 })),
    says('does not match the UID in record', token('x', 'default', toSecret('replaced', 'old'))),
    says('Name parameter required', token('x', 'default', toSecret(''))),
    says('of type /, Kind=Job', token('x', 'default', { boundObjectRef: { apiVersion: 'a/b/c', kind: 'Job' } })),
    says('must match the service account', create('tokens:serviceaccounts/default/token', 'other')),
    says('not found', token('x', 'none')),
    says('larger than 2^32', token('x', 'default', { expirationSeconds: 2 ** 33 })),
    pod('tokens', 'a'),
    says('different serviceaccount', token('x', 'replaced', { boundObjectRef: { kind: 'Pod', name: 'a' } })),
    // These come last, because the real server would cache a success while its informers lag behind the deletions.
    says('is invalid for the target audiences', reviewToken('gone account', ['b'])),
    says('not found', reviewToken('gone account')),
    says('does not match claim', reviewToken('replaced account')),
    says('has been invalidated', reviewToken('gone secret')),
    says('does not match service account secret ref claim', reviewToken('replaced secret')),
  ],
};
