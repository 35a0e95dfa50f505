/** A program's request for objects of the Kubernetes API, as a trial sees it. */

import type { HttpRequest, HttpResponse } from '../../../sim/k8s/api/http.ts';
import type { ResourcePath } from '../../../sim/k8s/api/path.ts';
import type { CallResult } from '../../../sim/k8s/kubectl/connection.ts';

export interface LoggedRequest {
  readonly sender: string;
  readonly kind: 'read' | 'watch' | 'write' | 'routine';
  readonly method: HttpRequest['method'];
  readonly path: ResourcePath;
  /** `GET /api/v1/pods?labelSelector=app=web`, or `POST /api/v1/namespaces (shop)` */
  readonly line: string;
  /** The status with the message of an error, or the error of the connection. Empty if the sender did not wait for it; undefined while it is open. */
  answer: string | undefined;
  hasSucceeded?: boolean;
  /** Absent unless the API server has answered. */
  status?: number;
}

/** A node's Lease is a heartbeat, and elects nobody. */
export function isLeaderLease({ namespace, resource }: ResourcePath): boolean {
  return resource === 'leases' && namespace !== 'kube-node-lease';
}

/** What the sender of a request must do for the log. */
export interface SentRequest {
  readonly logged?: LoggedRequest;
  /** If set, this is the answer, and the request must not reach the cluster. */
  readonly refusal?: HttpResponse;
  /** When the sender may get a piece of the answer that has come now. It must keep their order. */
  dueUs(nowUs: number): number;
  /** Without a result, the sender has closed the request. The first call counts. */
  end(result?: CallResult): void;
}
