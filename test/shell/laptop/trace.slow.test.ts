import { expect, it } from 'vitest';
import { openLaptop, say } from './transcript.ts';

const laptop = () => openLaptop({ cluster: 'single', seed: 1, bootSeconds: 40 });

it("the trace shows kubectl's response before the pods are created", async () => {
  const { shell } = laptop();
  await say(shell, 'kubectl create deployment web --image=nginx; sleep 3');
  const rows = (await say(shell, 'trace -n 200 web')).split('\n');
  const answer = rows.findIndex((row) => row.includes('→ you  201 Deployment default/web'));
  const pod = rows.findIndex((row) => row.includes('ADDED Pod default/web-'));
  expect(answer).toBeGreaterThan(-1);
  expect(pod).toBeGreaterThan(answer);
});

it('the trace marks a request as admitted only if no admission plugin denies it', async () => {
  const { shell } = laptop();
  await say(
    shell,
    'kubectl create quota none --hard=pods=0; sleep 1; kubectl create deployment web --image=nginx; sleep 5',
  );
  const rows = await say(shell, 'trace -n 400 pods');
  expect(rows).toContain('denied by admission: pods "web-');
  expect(rows).not.toContain('admitted: create pods default/web-');
});

it('a packet for which the laptop has no route is dropped there, without a loop', async () => {
  const said = await say(laptop().shell, 'trace packet 10.96.0.10 53 udp');
  expect(said).toContain('dropped on laptop: no route leads to 10.96.0.10');
  expect(said).not.toContain('eth0 to laptop');
});

it('the trace omits the commands of exec probes', async () => {
  const { shell } = laptop();
  const probe = '"readinessProbe":{"exec":{"command":["cat","/none"]},"periodSeconds":1}';
  const pod = `{"spec":{"containers":[{"name":"shop","image":"nginx",${probe}}]}}`;
  await say(shell, `kubectl run shop --image=nginx --overrides='${pod}'; sleep 8`);
  const rows = await say(shell, 'trace -n 400 shop');
  expect(rows).toContain('MODIFIED Pod default/shop');
  expect(rows).not.toMatch(/ends \(/);
});

it('the trace groups repeated failures in one row with a count', async () => {
  const { shell } = laptop();
  await say(shell, 'ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/; sleep 40');
  const rows = (await say(shell, 'trace -n 2000 "connection refused"')).split('\n');
  const withoutTimeAndCount = rows.map((row) => row.slice(12).replace(/ ×\d+$/, ''));
  expect(rows.some((row) => / ×\d+$/.test(row))).toBe(true);
  expect(new Set(withoutTimeAndCount).size).toBe(rows.length);
});
