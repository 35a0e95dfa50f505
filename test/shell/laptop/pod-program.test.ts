/** Interactive programs in pods, at the learner's terminal. */
import { describe, expect, it } from 'vitest';
import { openLaptop, say } from './transcript.ts';

it('redis-cli reads typed lines and prints the types of replies at a terminal', async () => {
  const { shell } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
  await say(shell, 'kubectl run store --image=redis:8; kubectl wait --for=condition=Ready pod/store');
  await say(shell, 'kubectl exec -it store -- redis-cli');
  expect([shell.prompt(), shell.place().kind]).toEqual(['127.0.0.1:6379> ', 'program']);
  expect(await say(shell, 'set greeting "hello world"')).toBe('OK');
  expect(await say(shell, 'get greeting')).toBe('"hello world"');
  await say(shell, 'quit');
  expect(await say(shell, 'kubectl exec store -- redis-cli get greeting')).toBe('hello world');
});

describe("a database's client", () => {
  it('reads typed lines until it exits', async () => {
    const { shell } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
    await say(shell, 'kubectl run db --image=mysql:9 --env=MYSQL_ROOT_PASSWORD=secret; sleep 30');
    await say(shell, 'kubectl exec -it db -- mysql -p');
    expect(shell.prompt()).toBe('Enter password: ');
    expect(await say(shell, 'secret')).toMatch(/^Welcome to the MySQL monitor\./);
    expect(shell.history()).not.toContain('secret');
    expect(shell.prompt()).toBe('mysql> ');
    await say(shell, 'CREATE DATABASE shop;');
    expect(await say(shell, 'USE shop')).toBe('Database changed');
    expect(await say(shell, 'SELECT DATABASE()')).toBe('');
    expect([shell.prompt(), shell.place().kind]).toEqual(['    -> ', 'program']);
    expect(await say(shell, ';')).toContain('| shop       |\n+------------+\n1 row in set');
    expect(await say(shell, 'quit')).toBe('Bye');
    expect(shell.prompt()).toBe('kubernetes-admin@laptop:~$ ');
    expect(await say(shell, 'kubectl exec -it db -- mysql -pno')).toContain('ERROR 1045 (28000): Access denied');
    await say(shell, 'kubectl exec -it db -- bash');
    await say(shell, 'mysql -psecret');
    expect(shell.prompt()).toBe('mysql> ');
    await say(shell, 'exit');
    expect([shell.prompt(), shell.place().kind]).toEqual(['bash-5.2# ', 'container']);
    await say(shell, 'echo "');
    expect([shell.prompt(), shell.place()]).toEqual(['> ', { kind: 'unfinished', isInPod: true }]);
    await shell.run('', () => {}, AbortSignal.abort());
    expect([shell.prompt(), shell.place().kind]).toEqual(['bash-5.2# ', 'container']);
  });
});

it('kubectl in a container opens a shell in another one, and a debugging container one on its node', async () => {
  const { shell } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
  await say(
    shell,
    'kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default',
  );
  await say(
    shell,
    'kubectl run tool --image=bitnami/kubectl --command -- sleep 9999; kubectl run box --image=busybox -- sleep 9999',
  );
  await say(shell, 'kubectl wait --for=condition=Ready pod/tool pod/box');
  await say(shell, 'kubectl exec -it tool -- bash');
  expect(shell.prompt()).toBe('root@tool:/# ');
  await say(shell, 'kubectl exec -it box -- sh');
  expect(shell.prompt()).toBe('/ # ');
  expect(await say(shell, 'cd /etc; hostname')).toBe('box');
  expect([shell.prompt(), shell.place().kind]).toEqual(['/etc # ', 'container']);
  await say(shell, 'exit 3');
  expect(await say(shell, 'echo $?; hostname')).toBe('3\ntool');
  await say(shell, 'kubectl debug node/node-1 -it --image=busybox --profile=general');
  await say(shell, 'chroot /host bash');
  expect([shell.prompt(), shell.place().kind]).toEqual(['root@node-1:/# ', 'container']);
  await say(shell, 'exit');
  expect(shell.prompt()).toBe('/ # ');
  await say(shell, 'exit');
  expect(shell.prompt()).toBe('root@tool:/# ');
});

it('a loop that prints no newline is seen while it runs, and Ctrl-C ends it and its pod', async () => {
  const { shell } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
  const keys = new AbortController();
  let screen = '';
  const line = `kubectl run -it load --rm --image=busybox --restart=Never -- sh -c 'while true; do echo -n OK; sleep 1; done'`;
  const show = (text: string) => {
    screen += text;
    if (screen.endsWith('OKOKOK')) keys.abort();
  };
  await shell.run(line, show, keys.signal);
  expect(screen).toContain('pod "load" deleted');
  // kubectl does not wait for the deletion. A loop that still ran would keep its pod for the grace period of 30 s.
  expect(await say(shell, 'sleep 3; kubectl get pods')).toBe('No resources found in default namespace.');
});
