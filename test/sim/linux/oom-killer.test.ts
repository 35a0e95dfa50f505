/** The node has 8 GiB. */
import { describe, expect, it } from 'vitest';
import type { ContainerConfig } from '../../../src/sim/k8s/api/protocols/cri.ts';
import { ringBuffer } from '../../../src/sim/kernel/kernel-log.ts';
import { memoryOfHost } from '../../../src/sim/linux/cgroups/usage.ts';
import type { TestNode } from '../apps/node.ts';
import { booted, runPod } from '../apps/run-pod.ts';

const GI = 2 ** 30;
const stress = (size: string, more = '') => `stress --vm 1 --vm-bytes ${size} --vm-hang 0 ${more}`;
const hostOf = (node: TestNode) => node.kernel.state.hosts.get(node.host)!;
const usedGi = (node: TestNode) => Math.round((memoryOfHost(hostOf(node))?.podsBytes ?? 0) / GI);
const kills = (node: TestNode) => node.log('dmesg').filter((line) => line.includes('Killed process'));

function run(node: TestNode, name: string, script: string, change: Partial<ContainerConfig> = {}) {
  const pod = runPod(node, name, 'polinux/stress', ['sh', '-c', script], change);
  node.run(2);
  return pod;
}

describe('the OOM killer', () => {
  it.each([
    [stress('12G'), 0, /^Out of memory: Killed process \d+ \(stress\) .* anon-rss:80\d{5}kB/],
    [stress('12G'), 16 * GI, /^Out of memory/],
    [stress('12G'), GI, /^Memory cgroup out of memory: Killed process \d+ \(stress\) .* anon-rss:1048576kB/],
    ['tail /dev/zero', 0, /^Out of memory/],
    ['dd if=/dev/zero of=/dev/null bs=12G count=1', 0, /^Out of memory/],
  ])('kills `%s` with the limit %i at the first limit that it reaches', (script, memoryLimitBytes, line) => {
    const node = booted();
    const pod = run(node, 'hog', script, { memoryLimitBytes });
    expect(pod.status()).toMatchObject({ exitCode: 137, reason: 'OOMKilled' });
    expect([kills(node), usedGi(node)]).toEqual([[expect.stringMatching(line)], 0]);
  });

  const text = (megabytes: number) => `yes | head -c ${megabytes}000000`;
  it.each([
    ['a command substitution', `echo "$(${text(20)})" >/dev/null`, 'OOMKilled'],
    ['the copy into a variable', `v=$(${text(10)})`, 'OOMKilled'],
    ['several variables', `a=$(${text(5)}); b=$(${text(5)}); c=$(${text(5)})`, 'OOMKilled'],
    ['no variable that was unset', `a=$(${text(6)}); unset a; b=$(${text(6)})`, 'Completed'],
    ['no copy for a subshell', `a=$(${text(6)}); (sleep 1) & (sleep 1) & wait`, 'Completed'],
    ['no zero bytes, which the shell drops', 'v=$(head -c 20000000 /dev/zero)', 'Completed'],
    ['a file in /dev/shm', 'head -c 20000000 /dev/zero > /dev/shm/a', 'OOMKilled'],
    ['no file on the disk', 'head -c 20000000 /dev/zero > /tmp/a', 'Completed'],
    [
      'no file that was removed',
      'for f in a b; do dd if=/dev/zero of=/dev/shm/$f bs=1M count=10; rm /dev/shm/$f; done',
      'Completed',
    ],
    ["dd's buffer beside a variable", `v=$(${text(6)}); dd if=/dev/zero of=/dev/null bs=12M count=1`, 'OOMKilled'],
    ['the line that tail keeps', 'head -c 20000000 /dev/zero | tail >/dev/null', 'OOMKilled'],
    ['no lines that tail has passed', `${text(20)} | tail -n 1 >/dev/null`, 'Completed'],
    ['the input of sort', `yes ${'x'.repeat(999)} | head -n 20000 > /tmp/a; sort /tmp/a >/dev/null`, 'OOMKilled'],
    ['the variables of awk', `awk 'BEGIN { s = "x"; for (i = 0; i < 25; i++) s = s s }'`, 'OOMKilled'],
  ])('counts %s against a limit of 16Mi', (_, script, reason) => {
    const node = booted();
    const pod = runPod(node, 'script', 'busybox', ['sh', '-c', `${script}; echo alive`], { memoryLimitBytes: 2 ** 24 });
    node.run(30);
    const isAlive = node.log(pod.log).includes('alive');
    expect([pod.status().reason, isAlive]).toEqual([reason, reason === 'Completed']);
  });

  // The last container asks for more than is left.
  it.each([
    ['the largest of equals', [0, 0, 0], ['OOMKilled', '', '']],
    ['a smaller one with a higher score', [-997, 1_000, 500], ['', 'OOMKilled', '']],
    ['the one that asks, if its score is highest', [-997, -997, 1_000], ['', '', 'OOMKilled']],
  ])('chooses %s', (_, scores, reasons) => {
    const node = booted();
    const pods = ['4G', '2G', '3G'].map((size, at) =>
      run(node, `hog${at}`, stress(size), { oomScoreAdjust: scores[at] ?? 0 }),
    );
    expect(pods.map((pod) => pod.status().reason)).toEqual(reasons);
  });

  it('kills as many containers as it takes, and a protected one last', () => {
    const node = booted();
    const others = [1_000, 900].map((oomScoreAdjust) =>
      run(node, `p${oomScoreAdjust}`, 'sleep 99', { oomScoreAdjust }),
    );
    const hog = run(node, 'hog', stress('12G'), { oomScoreAdjust: -997 });
    expect([...others, hog].map((pod) => pod.status().reason)).toEqual(['OOMKilled', 'OOMKilled', 'OOMKilled']);
    expect(kills(node).map((line) => line.split(':').at(-1))).toEqual(['1000', '900', '-997']);
  });

  it("adds up a container's processes, and frees the memory of each at its end", () => {
    const node = booted();
    const dd = 'timeout 25 dd if=/dev/zero of=/dev/null bs=3G';
    run(node, 'jobs', `${stress('1G', '-t 5')} & ${stress('2G', '-t 15')} & ${dd}; sleep 99`);
    const used = [0, 10, 10, 10].map((seconds) => {
      node.run(seconds);
      return usedGi(node);
    });
    expect(used).toEqual([6, 5, 3, 0]);
  });

  it('writes lines that dmesg loses at a reboot', () => {
    const node = booted();
    const dmesg = () => ringBuffer((name) => hostOf(node).logs.get(name));
    run(node, 'hog', stress('12G'));
    expect(dmesg()[1]?.text).toMatch(/^oom-kill:constraint=CONSTRAINT_NONE,.*,global_oom,task_memcg=.*,task=stress,/);
    node.kernel.processes.powerOff(node.host);
    node.kernel.processes.powerOn(node.host);
    expect([dmesg(), kills(node).length]).toEqual([[], 1]);
  });
});
