/** Managed fields that are computed from a series of writes. */
import { expect, it } from 'vitest';
import { configmaps } from '../../../../src/sim/k8s/api/kinds/storage/configmaps.ts';
import { LEDGER, managedFieldsOf, recordWrite } from '../../../../src/sim/k8s/api/managed-fields/ledger.ts';
import type { KubeObject } from '../../../../src/sim/k8s/api/types.ts';

function written(old: KubeObject | undefined, data: object, manager: string): KubeObject {
  const wanted = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data };
  const ledger = recordWrite(
    configmaps,
    old,
    wanted,
    { manager, operation: 'Update', apiVersion: 'v1', subresource: '' },
    0,
  );
  return Object.assign(wanted, { [LEDGER]: ledger });
}

it('kubectl owns a field that it has changed and changed back in a long series of writes', () => {
  let object = written(undefined, { k: 'old' }, 'first');
  for (const [i, k] of ['old', 'old', 'old', 'new', 'old'].entries())
    object = written(object, { k, n: `${i}` }, 'kubectl-edit');
  const entry = managedFieldsOf(object)?.find(({ manager }) => manager === 'kubectl-edit');
  expect(entry).toMatchObject({ fieldsV1: { 'f:data': { 'f:k': {} } } });
});
