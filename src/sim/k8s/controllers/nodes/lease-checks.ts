/**
 * Before a silent node is marked Unknown, its Lease is read from the API server, because the silence may be that of the cache.
 * Models the feature NodeControllerLeaseCircuitBreaker in pkg/controller/nodelifecycle/node_lifecycle_controller.go tryUpdateNodeHealth.
 */
import { text } from '../../../lib/fields.ts';
import type { HttpRequest } from '../../api/http.ts';
import type { ApiReply } from '../../client/api-client.ts';
import type { View } from '../controller.ts';

/** The reads of one pass over the nodes. */
export interface LeaseChecks {
  /** The node whose Lease was asked for last. */
  asked: string;
  /** By node: why it must not be marked, or undefined if its Lease confirms the silence. */
  readonly doubts: Map<string, string | undefined>;
}

/** Records the reply to the last read. @returns the next read, or undefined when all these nodes have been checked */
export function checkLeases(checks: LeaseChecks, silent: readonly string[], view: View): HttpRequest | undefined {
  if (view.readReply === undefined) checks.doubts.clear();
  else checks.doubts.set(checks.asked, doubtAbout(checks.asked, view.readReply, view));
  const next = silent.find((name) => !checks.doubts.has(name));
  if (next === undefined) return undefined;
  checks.asked = next;
  return { method: 'GET', path: `/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/${next}` };
}

function doubtAbout(name: string, reply: ApiReply, view: View): string | undefined {
  if (!reply.ok)
    return reply.status === 404 ? undefined : `error looking up lease to verify node ${name}: ${reply.error}`;
  const cached = view.get('leases', `kube-node-lease/${name}`)?.metadata.resourceVersion ?? '';
  const live = text(reply.body, 'metadata', 'resourceVersion');
  if (live === cached) return undefined;
  return `read version: ${cached} is not as new as written version: ${live} for group resource leases.coordination.k8s.io`;
}
