/** A program's request for objects of the Kubernetes API, as a trial sees it. */
import type { HttpRequest } from '../../../sim/k8s/api/http.ts';
import type { ResourcePath } from '../../../sim/k8s/api/path.ts';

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
