/** Looking into a node: its processes and memory, and its commands from a debugging pod. */
import { beforeAll, describe, expect, it } from 'vitest';
import { openLaptop, say } from './transcript.ts';

const { shell, world } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
const run = (line: string) => say(shell, line);
const DEBUG = 'kubectl debug node/node-1 -q --image=busybox';

function sleeper(name: string, volume: object, readOnly = false): string {
  const volumeMounts = [{ name: 'data', mountPath: '/data', readOnly }];
  const containers = [{ name, image: 'ubuntu:24.04', command: ['sleep', '999'], volumeMounts }];
  const spec = { containers, volumes: [{ name: 'data', ...volume }] };
  return `kubectl run ${name} --image=ubuntu --overrides='${JSON.stringify({ spec })}'`;
}

beforeAll(async () => {
  await run(sleeper('buffer', { emptyDir: { medium: 'Memory' } }));
  await run(sleeper('reader', { hostPath: { path: '/' } }, true));
  await run('kubectl run hog --image=polinux/stress -- stress --cpu 2 --vm 1 --vm-bytes 900M --vm-hang 0');
  await run('kubectl wait --for=condition=Ready pod --all; kubectl exec buffer -- fallocate -l 2G /data/file; sleep 2');
});

describe('ps, top and free', () => {
  const reportedKb = async (path: string) => {
    const summary = 'kubectl get --raw /api/v1/nodes/node-1/proxy/stats/summary';
    const [kb] = (await run(`${summary} | jq '${path}.memory.workingSetBytes / 1024'`)).split('\n');
    return kb;
  };

  it('show the memory that the kubelet reports', async () => {
    const kb = await reportedKb('.pods[] | select(.podRef.name == "hog") | ');
    expect(await run('ssh node-1 ps -eo rss=,comm= --sort=-%mem | head -1')).toBe(`${kb} stress`);
    expect(await run('kubectl exec hog -- grep VmRSS /proc/1/status')).toContain(` ${kb} kB`);
    expect(await run(`ssh node-1 free | awk '/Mem/ { print $3 }'`)).toBe(await reportedKb('.node'));
  });

  it.each([
    [`ssh node-1 free -m | awk '/Mem/ { print $5, ($6 > $5) }'`, '2049 1'],
    [`kubectl exec reader -- awk '/Shmem/ { print $2 }' /proc/meminfo /data/proc/meminfo`, '2098352\n2098352'],
    ['ssh node-1 ps -eo s=,comm= --sort=-pcpu | head -1', 'R stress'],
    [`ssh node-1 top -bn1 | awk 'NR == 8 { print $9, $12 }'`, '200.0 stress'],
    [`ssh node-1 top -bn1 -o %MEM | awk 'NR == 9 { print $12 }'`, 'kubelet'],
    ['ssh node-1 top -bn1 -p x', "top: bad pid 'x'\n[exit 1]"],
  ])('%s', async (line, output) => expect(await run(line)).toBe(output));
});

describe("the node's commands after chroot", () => {
  it.each([
    [`${DEBUG} -it -- chroot /host sh -c 'crictl ps -q --name hog | wc -l'`, /^1$/],
    [`${DEBUG} -it -- chroot /host iptables -S`, /Permission denied \(you must be root\)/],
    [`${DEBUG} -it --profile=sysadmin -- nsenter -t 1 -a iptables -S`, /^-P INPUT ACCEPT/],
    [`printf 'chroot /host\\nsystemctl is-active kubelet\\n' | ${DEBUG} -i`, /^active$/],
    [`printf 'chroot /host\\nsystemctl is-active kubelet\\n' | ${DEBUG} -it`, /^active$/m],
    ['echo crictl pods | kubectl exec -i reader -- chroot /data', /^POD ID/],
    ['kubectl exec reader -- chroot /data systemctl stop kubelet', /^Failed to connect to system scope bus/],
    ['kubectl exec reader -- chroot /data ip route', /^not simulated: .* without hostNetwork/],
    ['kubectl exec reader -- chroot /data touch /etc/file', /Read-only file system/],
    ['kubectl exec reader -- chroot / crictl ps', /not found/],
    [
      `${DEBUG} -c alone -- chroot /host crictl ps; sleep 3; ssh node-1 'cat /var/log/containers/*alone*'`,
      /no kubectl is attached/,
    ],
  ])('%s', async (line, output) => expect(await run(line)).toMatch(output));

  it('run at a prompt, end with Ctrl-C, and replay without a shell', async () => {
    await run(`${DEBUG} -it --profile=sysadmin`);
    await run('chroot /host');
    expect(await run('systemctl is-active nothing; echo $?')).toMatch(/^inactive\n[34]$/);
    const keys = new AbortController();
    await shell.run('journalctl -fu kubelet', () => keys.abort(), keys.signal);
    expect(await run('iptables -N MINE; echo $?')).toBe('0');
    await run('exit');
    await run('exit');
    expect(await run('ssh node-1 iptables -S MINE')).toBe('-N MINE');
    const { now } = world;
    world.runUntil(now + 1);
    const { hashLow } = world.kernel.state;
    world.runUntil(now + 1_000_000);
    expect(world.fork(now + 1).kernel.state.hashLow).toBe(hashLow);
  });
});
