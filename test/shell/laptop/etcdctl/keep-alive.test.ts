import { expect, test } from 'vitest';
import { openLaptop } from '../transcript.ts';

/** Runs a script on the control plane, with a lease in `$lease`. */
async function withLease(ttlSeconds: number, script: string): Promise<string> {
  const { shell } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
  const grant = `lease=$(etcdctl lease grant ${ttlSeconds} | cut -d" " -f2)`;
  const { stdout, stderr } = await shell.runScript(`ssh cp-1 '${grant}; ${script}'`);
  return (stdout + stderr).replace(/lease \w{16} /g, '');
}

test('keep-alive outlives an outage that is shorter than the lease', async () => {
  const script =
    'timeout 14 etcdctl lease keep-alive $lease & sleep 1; pkill -STOP -x etcd; sleep 11; pkill -CONT -x etcd; wait $!; echo $?';
  expect(await withLease(15, script)).toBe('keepalived with TTL(15)\nkeepalived with TTL(15)\n124\n');
});

test('keep-alive ends with status 0 after a TTL without an answer', async () => {
  const script = 'etcdctl lease keep-alive $lease & sleep 1; pkill -STOP -x etcd; wait $!; echo $? $SECONDS';
  expect(await withLease(5, script)).toBe('keepalived with TTL(5)\nexpired or revoked.\n0 6\n');
});

test('keep-alive --once tries the next endpoint, and has no timeout', async () => {
  const once = 'timeout 7 etcdctl lease keep-alive --once $lease --endpoints 127.0.0.1:1';
  expect(await withLease(5, `${once},127.0.0.1:2379; ${once}; echo $?`)).toBe('keepalived with TTL(5)\n124\n');
});
