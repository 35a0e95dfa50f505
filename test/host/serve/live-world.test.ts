import { expect, it, onTestFinished, vi } from 'vitest';
import { runInRealTime } from '../../../src/host/serve/live-world.ts';
import type { HttpRequest } from '../../../src/sim/k8s/api/http.ts';
import { configFromKubeconfig } from '../../../src/sim/k8s/client/api-client.ts';
import { testCluster } from '../../sim/k8s/kubelet/cluster.ts';

it("a write's watch event does not wait for the clock or for the next request", async () => {
  const { world } = testCluster();
  const kubeconfig = world.kernel.state.hosts.get('laptop')?.files.get('/root/.kube/config')?.content;
  const read = configFromKubeconfig(kubeconfig, '', 'test');
  if (!read.ok) throw new Error(read.error);
  // The real clock stands still, so the world moves only by running ahead.
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  const live = runInRealTime(world, 1);
  onTestFinished(() => {
    live.stop();
    clock.mockRestore();
  });
  let events = 0;
  const from = { type: 'request', host: 'laptop', address: read.config.server, tls: read.config.tls } as const;
  const ask = (body: HttpRequest) =>
    new Promise<void>((resolve) =>
      live.ask({ ...from, body }, ({ type }) => {
        if (type === 'STREAM') events++;
        resolve();
      }),
    );
  const path = '/api/v1/namespaces/default/configmaps';
  await ask({ method: 'GET', path, query: { watch: 'true' } });

  for (let count = 1; count <= 20; count++) {
    await ask({ method: 'POST', path, body: { metadata: { name: `map-${count}` } } });
    expect(events).toBe(1 + count);
  }
});
