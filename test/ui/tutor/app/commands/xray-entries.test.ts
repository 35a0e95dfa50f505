import { expect, test } from 'vitest';
import { entriesOfXRay } from '../../../../../src/ui/tutor/app/commands/xray-entries.ts';
import { textFor } from '../../../../../src/ui/tutor/app/text/text.ts';

const en = textFor('en');

// biome-ignore format: one line for each case
test.each([
  ['n1/etcd', 'machine', {}, ['chart/etcd', 'machine/n1']],
  ['n1/kubelet', 'machine', {}, ['chart/pod', 'machine/n1']],
  ['pod/shop/web', 'machine', {}, ['chart/container', 'pod/shop/web']],
  ['n1/kube-apiserver', 'closeUp', {}, ['close-up/api-server', 'machine/n1']],
  ['n1/etcd', 'log', {}, undefined],
  ['n1/etcd', 'machine', { overlay: 'map' }, undefined],
  ['n1/etcd', 'machine', { lesson: { isSecret: true } }, undefined],
])('the X-ray of %s at its tab `%s` (%j) is the picture %j', (id, kind, changes, entries) => {
  const view = { kind, describe: () => ({ of: 'apiServer' }) };
  const cluster = { inspect: () => ({ id, view }), facts: { machines: () => ['n1'] } };
  const model = { cluster, overlay: 'xray', state: { partId: id, xray: {} }, text: en, ...changes };
  expect(entriesOfXRay(model as never)).toEqual(entries);
});
