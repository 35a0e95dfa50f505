import { expect, test } from 'vitest';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import { createWorld, NAMED_CLUSTERS, replaySession } from '../../../src/sim/cluster/world.ts';

test('a session with forwarded ports can be replayed', async () => {
  const world = createWorld(NAMED_CLUSTERS.small, 1);
  world.advance(30_000_000);
  const shell = createShell(createGateway(world));
  const script = `kubectl run web --image=nginx && kubectl wait --for=condition=Ready pod/web
    kubectl port-forward web :80 8080:80 & sleep 1; curl -s localhost:8080 | head -1`;
  expect((await shell.runScript(script)).stdout).toMatch(/<!DOCTYPE/);
  const saved = JSON.parse(JSON.stringify(world.save()));
  const again = replaySession(saved);
  expect(again.hashChain()).toBe(world.hashChain());
  expect(again.hashState()).toBe(world.hashState());
});
