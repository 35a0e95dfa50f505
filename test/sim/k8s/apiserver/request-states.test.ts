import { describe, expect, it } from 'vitest';
import type { HttpRequest } from '../../../../src/sim/k8s/api/http.ts';
import type { ApiServer } from '../../../../src/sim/k8s/apiserver/memory.ts';
import { createWorld, type World } from './world.ts';

const NAMESPACE = '/api/v1/namespaces/default';
const pod = {
  metadata: { name: 'web', labels: { app: 'web' } },
  spec: { containers: [{ name: 'web', image: 'nginx' }] },
};

/** The states of a request from its arrival to its answer. */
function statesOf(world: World, request: Partial<HttpRequest> & { path: string }): readonly string[] {
  const server = world.kernel.state.processes.get('cp-1/kube-apiserver')?.memory as ApiServer;
  const answer = world.send(request, 1);
  const states: string[] = [];
  while (answer() === undefined && world.kernel.step()) {
    for (const { state, http } of server.requests.values())
      if (http.path === request.path && states.at(-1) !== state) states.push(state);
  }
  return states;
}

describe('the state of a waiting request names what it waits for', () => {
  it('during a read', () => {
    const world = createWorld();
    expect(statesOf(world, { path: `${NAMESPACE}/services/kubernetes` })).toEqual(['readingObject']);
    expect(statesOf(world, { path: `${NAMESPACE}/services` })).toEqual(['readingRevision']);
    expect(statesOf(world, { path: `${NAMESPACE}/services`, query: { limit: '1' } })).toEqual(['readingRevision']);
    expect(statesOf(world, { path: '/api/v1/componentstatuses' })).toEqual(['probingComponents']);
  });

  it('during a write', () => {
    const world = createWorld();
    world.post(`${NAMESPACE}/serviceaccounts`, { metadata: { name: 'default' } });
    const hard = { pods: '5' };
    world.post(`${NAMESPACE}/resourcequotas`, { metadata: { name: 'few' }, spec: { hard } });
    world.patch(`${NAMESPACE}/resourcequotas/few/status`, { status: { hard, used: { pods: '0' } } });
    world.run(1);
    const create = { method: 'POST', path: `${NAMESPACE}/pods`, body: pod } as const;
    expect(statesOf(world, create)).toEqual(['chargingQuotas', 'writing']);
    const event = { metadata: { name: 'seen' }, involvedObject: { namespace: 'default' }, reason: 'Seen' };
    const note = { method: 'POST', path: `${NAMESPACE}/events`, body: event } as const;
    expect(statesOf(world, note)).toEqual(['grantingLease', 'writing']);
    const all = { method: 'DELETE', path: `${NAMESPACE}/pods` } as const;
    expect(statesOf(world, all)).toEqual(['deletingCollection']);
  });

  it('before a retry of an admission plugin', () => {
    const world = createWorld();
    const create = { method: 'POST', path: `${NAMESPACE}/pods`, body: pod } as const;
    expect(statesOf(world, create)).toContain('waitingToRetry');
  });
});
