/**
 * What a request is waiting for. Each wait is the state of request.machine.ts with the same name, and holds what the request needs to continue.
 */

import type { CallId } from '../../kernel/io.ts';
import type { KubeObject, Status } from '../api/types.ts';
import type { ApiRequest, ApiServer } from './memory.ts';

export type Wait =
  /** For a free seat in its priority level. */
  | { readonly state: 'queued' }

  /** Reads: for one object from etcd. */
  | { readonly state: 'readingObject' }
  /** For the current revision from etcd; then the cache answers once it has reached that revision. */
  | { readonly state: 'readingRevision' }
  /** For the watch cache to reach a revision. */
  | { readonly state: 'waitingForCache' }
  /** For a list at one revision from etcd. `start` is the first key of its page; undefined for a list without pages. */
  | { readonly state: 'readingList'; readonly start: string | undefined }
  | { readonly state: 'convertingObject'; readonly object: KubeObject }
  | {
      readonly state: 'convertingList';
      readonly objects: readonly KubeObject[];
      readonly revision: number;
      readonly limit: number;
    }
  /** For the health ports of the components. Errors by component; '' when healthy. */
  | { readonly state: 'probingComponents'; readonly errors: Map<string, string> }
  /** For admission webhooks that review a connection (exec, attach, …). */
  | { readonly state: 'consultingWebhooks' }
  /** For a kubelet or a program in the cluster. `call` is the server's call to it. */
  | { readonly state: 'proxying'; readonly call: CallId }
  /** An open watch. */
  | { readonly state: 'streaming' }

  /** Writes: for the object from etcd, because the request would fail with the cached one. */
  | { readonly state: 'rereading' }
  /** For admission webhooks that review a Binding, an Eviction or a TokenRequest. */
  | { readonly state: 'reviewingPosted' }
  /** For a webhook that converts the existing object. */
  | { readonly state: 'convertingExisting' }
  | { readonly state: 'readingBudgets' }
  | { readonly state: 'chargingBudget' }
  /** For the deletions of the objects, each a request of its own. */
  | {
      readonly state: 'deletingCollection';
      readonly objects: readonly KubeObject[];
      readonly left: number;
      readonly failure: Status | undefined;
    }
  | { readonly state: 'mutatingByWebhooks' }
  /** Before a retry: a missing object may be created shortly. */
  | { readonly state: 'waitingToRetry' }
  | { readonly state: 'validatingByWebhooks' }
  | { readonly state: 'chargingQuotas' }
  /** For the etcd lease that makes an event expire. */
  | { readonly state: 'grantingLease' }
  /** For a webhook that converts the object to its storage version. */
  | { readonly state: 'convertingForStorage' }
  /** For the result of the etcd transaction. */
  | { readonly state: 'writing' }
  /** For a webhook that converts the stored object to the client's version. */
  | { readonly state: 'convertingAnswer'; readonly stored: KubeObject };

/** The server's own call that answers a proxied request; 0 for other requests. */
export function passedOnBy(server: Partial<ApiServer> | undefined, call: CallId): CallId {
  return callOf(server?.requests?.get(call));
}

export function callOf(request: ApiRequest | undefined): CallId {
  return request?.wait?.state === 'proxying' ? request.wait.call : 0;
}
