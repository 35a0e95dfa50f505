/**
 * The Leases that one run of a program holds as a leader. They are deleted when it ends. Otherwise the next run would wait 15 real seconds
 * for each to expire, and a trial that kills a right program would find it too slow.
 */
import { isLeaderLease, type LoggedRequest } from '../../shell/laptop/gateway/logged-request.ts';
import type { AnswerEvent, World } from '../../sim/cluster/world.ts';
import type { HttpRequest } from '../../sim/k8s/api/http.ts';
import { text } from '../../sim/lib/fields.ts';
import type { ClientRequest } from '../serve/live-world.ts';

export class HeldLeases {
  /** The requests that delete them, by their paths. */
  readonly #deletions = new Map<string, ClientRequest>();

  notice(request: ClientRequest, { hasSucceeded, method, path }: LoggedRequest, answer: AnswerEvent): void {
    if (!hasSucceeded || method === 'GET' || !isLeaderLease(path)) return;
    const written = (field: string) => text(answer, 'body', 'body', 'metadata', field);
    if (text(answer, 'body', 'body', 'spec', 'holderIdentity') === '') return;
    const deletion: HttpRequest = {
      method: 'DELETE',
      path: `/apis/coordination.k8s.io/v1/namespaces/${path.namespace}/leases/${written('name')}`,
      // Another copy may have taken the Lease since.
      body: { preconditions: { resourceVersion: written('resourceVersion') } },
    };
    this.#deletions.set(deletion.path, { ...request, body: deletion });
  }

  release(world: Pick<World, 'inject'>): void {
    for (const deletion of this.#deletions.values()) world.inject(deletion);
  }
}
