/** Applies changes to a store as committed log entries do, without a cluster. */
import type { EtcdError, EtcdResponse } from '../../../../src/sim/k8s/api/protocols/etcd.ts';
import { applyMutation } from '../../../../src/sim/k8s/etcd/store/apply.ts';
import type { Mutation } from '../../../../src/sim/k8s/etcd/store/mutation.ts';
import { createStore, type Store } from '../../../../src/sim/k8s/etcd/store/store.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';

/** @returns the response, or the error */
export function apply(store: Store, mutation: Mutation, username?: string): EtcdResponse | EtcdError {
  const result = applyMutation(store, mutation, {
    header: (revision) => ({ clusterId: '1', memberId: '2', revision, raftTerm: 2 }),
    nowUs: 0,
    electionTimeoutUs: SECOND,
    index: 7,
    who: username === undefined ? undefined : { username, authRevision: store.auth.revision },
  });
  return result.ok ? result.body : result.error;
}

/** @returns `ok`, or the error */
export function outcome(store: Store, mutation: Mutation, username?: string): 'ok' | EtcdError {
  const result = apply(store, mutation, username);
  return 'code' in result ? result : 'ok';
}

export function storeAfter(...mutations: readonly Mutation[]): Store {
  const store = createStore();
  for (const mutation of mutations) {
    const result = outcome(store, mutation);
    if (result !== 'ok') throw new Error(result.message);
  }
  return store;
}
