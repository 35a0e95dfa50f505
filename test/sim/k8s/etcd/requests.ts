/** Short ways to write requests for keys. */
import type {
  DeleteRangeRequest,
  PutRequest,
  RangeRequest,
  TxnOp,
  TxnRequest,
} from '../../../../src/sim/k8s/api/protocols/etcd.ts';

export function put(key: string, value: PutRequest['value'] = '', more: Partial<PutRequest> = {}): PutRequest {
  return { method: 'Put', key, value, ...more };
}

export function get(key: string, more: Partial<RangeRequest> = {}): RangeRequest {
  return { method: 'Range', key, ...more };
}

export function del(key: string, more: Partial<DeleteRangeRequest> = {}): DeleteRangeRequest {
  return { method: 'DeleteRange', key, ...more };
}

export function txn(
  success: readonly TxnOp[],
  failure: readonly TxnOp[] = [],
  compare: TxnRequest['compare'] = [],
): TxnRequest {
  return { method: 'Txn', compare, success, failure };
}

/** The comparison that holds while a key does not exist. */
export function isAbsent(key: string): TxnRequest['compare'][number] {
  return { key, target: 'VERSION', result: 'EQUAL', operand: 0 };
}
