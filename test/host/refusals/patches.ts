/** Patches that the API server refuses. */
import { create, differs, many, namespace, patch, pod, says, type Table } from '../admission/requests.ts';

const sender = (contentType: string) => (text: string, body: object) =>
  says(text, { ...patch('patches:pods/a', body), contentType, query: { fieldManager: 'test', dryRun: 'All' } });
const json = (text: string, operation: unknown) => sender('application/json-patch+json')(text, [operation]);
const strategic = sender('application/strategic-merge-patch+json');
const applied = (text: string, spec: unknown, metadata: object = {}) =>
  sender('application/apply-patch+yaml')(text, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'a', ...metadata },
    spec,
  });
const CROWDED = 'patches:configmaps/crowded';
const conflicting = (key: string, manager: string) =>
  says(`conflict with "${manager}"`, {
    ...patch(CROWDED, { apiVersion: 'v1', kind: 'ConfigMap', data: { [key]: 'b' } }),
    contentType: 'application/apply-patch+yaml',
    query: { fieldManager: 'test' },
  });
const REJECTED = 'the server rejected our request';

export const PATCHES: Table = {
  'JSON patches': [
    ...namespace('patches'),
    pod('patches', 'a', {}, { labels: { a: 'b' }, finalizers: ['example.com/a', 'example.com/b'] }),
    json('cannot unmarshal number', 1),
    json(REJECTED, { op: 'test', path: '/metadata/labels/absent', value: 'a' }),
    json(REJECTED, { op: 'add' }),
    json(REJECTED, { op: 'other', path: '/metadata' }),
    json(REJECTED, { op: 'remove', path: '' }),
    json(REJECTED, { op: 'move', from: '/a/b', path: '/c' }),
    json(REJECTED, { op: 'add', path: '/kind/a', value: 1 }),
    json(REJECTED, { op: 'remove', path: '/metadata/finalizers/a' }),
    json(REJECTED, { op: 'remove', path: '/metadata/finalizers/-3' }),
    json(REJECTED, { op: 'replace', path: '/metadata/finalizers/2', value: 'a' }),
    differs(
      'the message quotes the times of the object',
      json('cannot unmarshal object', { op: 'add', path: '/spec/hostPID', value: {} }),
    ),
    json('["example.com/a"]', { op: 'remove', path: '/metadata/finalizers/-1' }),
    json('"c":""', { op: 'copy', from: '/metadata/labels/absent', path: '/metadata/labels/c' }),
  ],
  'strategic merge patches': [
    strategic('unknown patch type', { metadata: { $patch: 'other' } }),
    strategic('retainKeys', { metadata: { $retainKeys: 'name' } }),
    strategic('retainKeys', { metadata: { $retainKeys: ['name'], labels: {} } }),
    strategic('setElementOrder', {
      spec: { '$setElementOrder/containers': [{ name: 'c' }], containers: [{ name: 'd' }] },
    }),
    strategic('but received a string', { spec: { '$setElementOrder/containers': [], containers: 'c' } }),
    strategic('cannot yet be specified', { spec: { containers: [{ $patch: 'merge' }] } }),
    strategic('cannot restore struct', { spec: { affinity: [] } }),
    strategic('cannot restore map', { spec: { nodeSelector: 1.5 } }),
    strategic('cannot restore', { spec: { nodeSelector: 1 } }),
    strategic('map[spec:map[]]', {
      spec: {
        '$setElementOrder/containers': [{ name: 'c' }],
        containers: [{ name: 'c', resources: { limits: { memory: '64MB' } } }],
      },
    }),
    create('patches:secrets', 'a'),
    { ...strategic('error decoding from json', { data: { a: '!' } }), path: '/api/v1/namespaces/patches/secrets/a' },
    strategic('200', { metadata: { labels: { $patch: 'delete' } } }),
  ],
  'server-side apply': [
    applied('expected map', 'a'),
    applied('expected list', { containers: 'a' }),
    applied('non-map elements', { containers: ['a'] }),
    applied('null element', { containers: [null] }),
    applied('expected boolean', { hostPID: 'a' }),
    applied('expected numeric', { priority: [] }),
    applied('scalar', { overhead: { cpu: [] } }),
    applied('explicit null', {}, { finalizers: [null] }),
    applied('lists as elements', {}, { finalizers: [[]] }),
    applied('a map type', {}, { finalizers: [{}] }),
  ],
  'more than ten field managers': [
    // Managers of the same second are sorted by name.
    { ...create('patches:configmaps', 'crowded', { data: { a: 'a' } }), query: { fieldManager: 'm' } },
    ...many(13, (i) => ({ ...patch(CROWDED, { data: { [`k${i}`]: 'a' } }), query: { fieldManager: `m${10 + i}` } })),
    conflicting('k0', 'ancient-changes'),
    conflicting('k3', 'ancient-changes'),
    conflicting('k4', 'm14'),
  ],
};
