import { describe, expect, it } from 'vitest';
import { openLaptop, say } from '../transcript.ts';

const { shell } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
const EXEC = 'kubectl exec -n kube-system etcd-cp-1 --';
const PKI = '/etc/kubernetes/pki/etcd';
const TLS = `--cacert ${PKI}/ca.crt --cert ${PKI}/server.crt --key ${PKI}/server.key`;

describe("kubectl exec in etcd's pod", () => {
  it("runs etcdctl, which needs certificates because it lacks the node's variables", async () => {
    expect(await say(shell, `${EXEC} etcdctl ${TLS} member list`)).toContain('started, cp-1');
    expect(await say(shell, `${EXEC} etcdctl member list`)).toContain('context deadline exceeded');
  });

  it('reports no limit of the simulator', async () => {
    const { stderr, stdout } = await shell.runScript(`${EXEC} etcdctl version; ${EXEC} etcdutl version`);
    expect([stdout, stderr]).toEqual([expect.stringMatching(/^etcdctl version.*etcdutl version/s), '']);
    expect(await say(shell, 'why')).not.toContain('not simulated');
  });

  it('passes on standard input', async () => {
    await say(shell, `printf tea | ${EXEC.replace('exec', 'exec -i')} etcdctl ${TLS} put drink`);
    expect(await say(shell, 'ssh cp-1 etcdctl get drink')).toBe('drink\ntea');
  });

  it("reaches the node's files only through the mounts", async () => {
    await say(shell, `for f in /var/lib/etcd/x.db /tmp/y.db; do ${EXEC} etcdctl ${TLS} snapshot save $f; done`);
    expect(await say(shell, 'ssh cp-1 etcdutl snapshot status /var/lib/etcd/x.db -w json')).toContain('"revision"');
    expect(await say(shell, 'ssh cp-1 ls /tmp/y.db')).toContain('No such file');
    expect(await say(shell, `${EXEC} etcdutl snapshot status /tmp/y.db -w json`)).toContain('"revision"');
    expect(await say(shell, `${EXEC} etcdctl ${TLS} snapshot save /backup/z.db`)).toContain('no such file');
    await say(shell, `${EXEC} etcdutl snapshot restore /tmp/y.db --data-dir /var/lib/etcd/new`);
    expect(await say(shell, 'ssh cp-1 ls /var/lib/etcd/new')).toBe('member');
  });

  it('needs the permission to exec, and finds no shell', async () => {
    expect(await say(shell, `${EXEC.replace('exec', '--as ana exec')} etcdctl version`)).toContain('Forbidden');
    expect(await say(shell, `${EXEC} sh -c 'etcdctl version'`)).toContain('"sh": executable file not found');
  });

  it('is the way that etcdctl names elsewhere in a container', async () => {
    const output = await say(shell, `ssh cp-1 'crictl exec $(crictl ps -q --name etcd) etcdctl member list'`);
    expect(output).toContain('not simulated: etcdctl here: use kubectl exec');
  });
});

it("the node's etcdctl prefers a flag to the variable of .bashrc", async () => {
  expect(await say(shell, 'ssh cp-1 etcdctl member list --endpoints=https://cp-1:2379')).toContain('started, cp-1');
});
