import { defineKind } from '../../kind.ts';
import { age, columns } from '../../table.ts';
import type { ServiceAccount } from '../../types.ts';
import { itemsIn, textIn } from '../../validation/fields.ts';
import { accountWarnings } from '../../validation/warnings.ts';

/** @source pkg/registry/core/serviceaccount/strategy.go */
export const serviceaccounts = defineKind<ServiceAccount>({
  kind: 'ServiceAccount',
  plural: 'serviceaccounts',
  shortNames: ['sa'],
  namespaced: true,
  subresources: ['token'],
  schema: 'core.ServiceAccount',
  prepareCreate: withPlainSecrets,
  prepareUpdate: withPlainSecrets,
  warnings: accountWarnings,
  columns: columns('Name,Age'),
  row: (account, nowMs) => [account.metadata.name, age(account, nowMs)],
});

/** Of a reference to a Secret, only the name is kept. */
function withPlainSecrets(account: ServiceAccount): ServiceAccount {
  const secrets = itemsIn(account['secrets']);
  if (secrets.length === 0) return account;
  return { ...account, secrets: secrets.map(({ name }) => (name === undefined ? {} : { name: textIn(name) })) };
}
