/** Converts keys and values between the bytes of real clients and the simulation's strings, which have one character per byte and so sort alike. */

import type { EtcdValue } from '../../../../sim/k8s/api/protocols/etcd.ts';
import { ciphertextOf, isEncrypted } from '../../../../sim/k8s/client/encrypted-value.ts';
import { bytesOf as rawBytes } from '../../../../sim/lib/bytes.ts';

const BEYOND_BYTES = /[^\0-\xff]/;

export function textOf(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('latin1');
}

/** The simulation stores API objects as such; clients get them as JSON. */
export function bytesOf(value: EtcdValue): Uint8Array {
  if (typeof value === 'string') return Buffer.from(value, BEYOND_BYTES.test(value) ? 'utf8' : 'latin1');
  if (isEncrypted(value)) return rawBytes(ciphertextOf(value));
  return value instanceof Uint8Array ? value : Buffer.from(JSON.stringify(value));
}
