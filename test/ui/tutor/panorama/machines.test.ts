/** The pictures of a cluster that is being built by hand. */
import { expect, test } from 'vitest';
import { lessonWith, openScene } from './scene.ts';

const drawing = (...picture: string[]) => lessonWith([], { mode: 'learn', picture });

test('a machine shows which components run, keep exiting or were never started', async () => {
  const { run, says } = await openScene('bare');
  const unit = (name: string) =>
    `printf '[Service]\\nExecStart=/usr/bin/${name}\\n' | ssh cp-1 'cat > /etc/systemd/system/${name}.service; systemctl start ${name}'`;
  await run(unit('etcd'), unit('kube-apiserver'));
  const said = await says(drawing('machine/cp-1'));
  expect(said).toMatch(/API server: keeps exiting.*etcd: running.*scheduler: not started/);
  expect(await says(drawing('machine/cp-1'), true)).not.toContain('exiting');
});

test('the pod network shows a range that two nodes use, and missing routes', async () => {
  const { run, says } = await openScene('bare');
  const range = (node: string, subnet: string) =>
    `echo '{"subnet": "${subnet}"}' | ssh ${node} 'mkdir -p /etc/cni/net.d; cat > /etc/cni/net.d/a.conf'`;
  await run(range('node-1', '10.1.1.0/24'), range('node-2', '10.1.1.0/24'));
  expect(await says(drawing('pod-network'))).toContain('range used twice');
  await run(range('node-2', '10.1.2.0/24'), 'ssh node-1 ip route add 10.1.2.0/24 via 192.168.56.22');
  expect(await says(drawing('pod-network'))).toMatch(/node-1: has its routes, 10.1.1.0.*node-2: no route to node-1/);
});
