/** Each form of an entry of `picture` has one meaning. */
import { expect, test } from 'vitest';
import { parseEntry } from '../../../src/lessons/run/picture-entry.ts';

test.each([
  ['labels', { kind: 'labels', isCause: false }],
  ['cause:dns', { kind: 'dns', isCause: true, text: 'dns' }],
  ['laptop', { kind: 'client', name: 'laptop' }],
  ['http://web/menu', { kind: 'url', url: 'http://web/menu' }],
  ['svc/shop/web', { kind: 'object', target: 'service/shop/web' }],
  ['dns/shop.example', { kind: 'object', target: 'dns/default/shop.example' }],
  ['file/prod/kustomization.yaml', { kind: 'object', target: 'file/prod/kustomization.yaml' }],
  ['pods/app.kubernetes.io/name=web', { kind: 'pods', namespace: 'default', pattern: 'app.kubernetes.io/name=web' }],
  ['pods/shop/web-', { kind: 'pods', namespace: 'shop', pattern: 'web-' }],
  ['node/node-1', { kind: 'node', name: 'node-1' }],
  ['node/default/node-1', { kind: 'node', name: 'node-1' }],
  ['etcd/lab', { kind: 'etcdUnit', name: 'lab' }],
  ['close-up/packet', { kind: 'closeUp', name: 'packet' }],
  ['env/board/MENU_URL', { kind: 'variable', deployment: 'board', name: 'MENU_URL' }],
  ['access/board/list/pods', { kind: 'permission', account: 'board', verb: 'list', resource: 'pods' }],
  ['rules/node-1', { kind: 'rules' }],
  ['probes/web', { kind: 'unknown' }],
  ['service/', { kind: 'unknown' }],
])('the entry %s', (text, meaning) => {
  expect(parseEntry(text)).toMatchObject(meaning);
  expect(parseEntry(text)).toBe(parseEntry(text));
});
