import { expect, test } from 'vitest';
import { replaySession } from '../../../src/sim/cluster/world.ts';
import { openLaptop, say } from './transcript.ts';

const laptop = () => openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });

test('reading files and computing do not change the world', async () => {
  const { world, shell } = laptop();
  const before = world.hashChain();
  await say(shell, 'ls -lR /etc | sort | md5sum; echo $RANDOM; grep -r x /etc | wc -l; cat /etc/hosts > /dev/null');
  expect(world.inputs).toEqual([]);
  expect(world.hashChain()).toBe(before);
});

test('each change of a file is one input, and a replay gives the same files', async () => {
  const { world, shell } = laptop();
  await say(shell, 'for i in 1 2 3; do echo $i; done > a');
  await say(shell, 'echo 4 >> a; ln a b; mv a c; mkfifo p; rmdir /srv');
  const host = 'laptop';
  expect(world.inputs.map(({ input }) => input)).toEqual([
    { type: 'write-file', host, path: '/root/a', content: '1\n2\n3\n' },
    { type: 'append-file', host, path: '/root/a', content: '4\n' },
    { type: 'hard-link', host, path: '/root/b', target: '/root/a' },
    { type: 'rename-file', host, path: '/root/a', to: '/root/c' },
    { type: 'make-fifo', host, path: '/root/p', mode: 0o644 },
    { type: 'remove-directory', host, path: '/srv' },
  ]);
  expect(await say(shell, 'echo 5 >> b; xargs < c; stat -c %h c')).toBe('1 2 3 4 5\n2');
  const [played, replayed] = [world, replaySession(JSON.parse(JSON.stringify(world.save())))].map(({ kernel }) => {
    const { files, nodes } = kernel.state.hosts.get(host)!;
    return { files, nodes };
  });
  expect(replayed).toEqual(played);
});

test('a directory keeps its mode when a file is created in it, until chmod changes it', async () => {
  const { shell } = laptop();
  expect(await say(shell, 'touch /root/a /tmp/a; stat -c %a /root /tmp')).toBe('700\n1777');
  expect(await say(shell, 'chmod 755 /root; stat -c %a /root')).toBe('755');
});

test('the directory of static pods can be moved away and back', async () => {
  const { shell } = laptop();
  const script = 'cd /etc/kubernetes; mv manifests away; ls -d m* away; mv away manifests; ls manifests | wc -l';
  expect(await say(shell, `ssh cp-1 '${script} ' 2>&1`)).toBe(
    "ls: cannot access 'm*': No such file or directory\naway\n4",
  );
});

test('rewind undoes a change of a file, but not of a variable', async () => {
  const { shell } = laptop();
  await say(shell, 'sleep 5; echo x > f; a=kept; sleep 5; rewind 7s');
  expect(await say(shell, '[ -e f ] || echo $a')).toBe('kept');
});

test('systemd cannot start a program that is not executable', async () => {
  const { shell } = laptop();
  const state = 'systemctl restart kubelet; sleep 15; systemctl is-active kubelet';
  await say(shell, 'ssh node-1');
  expect(await say(shell, `chmod -x /usr/bin/kubelet; ${state}; journalctl -u kubelet | grep -m1 -o 'Perm.*'`)).toMatch(
    /^activating\nPermission denied$/,
  );
  expect(await say(shell, `chmod +x /usr/bin/kubelet; ${state}`)).toBe('active');
});
