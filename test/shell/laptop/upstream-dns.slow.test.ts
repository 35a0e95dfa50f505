import { expect, it } from 'vitest';
import { openLaptop, say } from './story.ts';

it("an unknown name fails at once only if the nodes masquerade CoreDNS's queries to its upstream server", async () => {
  const { shell } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
  const curl = 'kubectl exec web -- curl -sS -m 1 http://menu';
  await say(shell, 'kubectl run web --image=nginx; kubectl wait --for=condition=Ready pod/web');
  expect(await say(shell, curl)).toContain('Resolving timed out');
  const rule = 'iptables -t nat -A POSTROUTING -s 10.244.0.0/16 ! -d 10.244.0.0/16 -j MASQUERADE';
  await say(shell, `for node in cp-1 node-1; do ssh $node '${rule}'; done; sleep 60`);
  expect(await say(shell, curl)).toContain('Could not resolve host: menu');
});
