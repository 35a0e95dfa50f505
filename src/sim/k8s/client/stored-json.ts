/** etcd's values as its clients and its files have them. */

import { isRecorded, withManagedFields } from '../api/managed-fields/ledger.ts';
import type { EtcdValue } from '../api/protocols/etcd.ts';
import { ciphertextOf, type Encrypted, isEncrypted } from './encrypted-value.ts';

export function valueText(value: EtcdValue): string {
  if (typeof value === 'string') return value;
  return isEncrypted(value) ? storedCiphertext(value) : storedJson(value);
}

/** JSON of an API server's stored object, including its managedFields. */
export function storedJson(value: unknown): string {
  return JSON.stringify(value, (_key, part: unknown) =>
    isEncrypted(part) ? storedCiphertext(part) : isRecorded(part) ? withManagedFields(part) : part,
  );
}

function storedCiphertext(value: Encrypted): string {
  return ciphertextOf(isRecorded(value) ? { ...value, ...withManagedFields(value) } : value);
}
