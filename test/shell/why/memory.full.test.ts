/** Nodes that run out of memory. The one worker has 8 GiB. */
import { describe, expect, test } from 'vitest';
import { SLOW, told } from './told.ts';

const pod = (name: string, container: string, spec = '') => `kubectl create -f - <<'END'
{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {${spec} terminationGracePeriodSeconds: 1, containers: [{name: c, ${container}}]}}
END
sleep 8\n`;
const hog = (name: string, size: string, resources = '{}', spec = '') =>
  pod(
    name,
    `image: polinux/stress, command: [stress, --vm, '1', --vm-bytes, ${size}, --vm-hang, '0'], resources: ${resources}`,
    spec,
  );
/** The answers to several commands. */
async function answers(script: string, ...commands: string[]): Promise<string[]> {
  return (await told('single', script, commands.join('; echo ====; '))).split('====\n');
}

describe('why', { timeout: SLOW }, () => {
  test('tells of a pod that takes more than its node has, and does not blame its limit', async () => {
    const script = `${hog('o', '12G', '{requests: {memory: 1Gi}, limits: {memory: 16Gi}}')} sleep 30`;
    const [events, log, ...said] = await answers(
      script,
      'kubectl get events',
      'ssh node-1 journalctl -k -p err',
      'why',
      'why pod/o',
      'why node/node-1',
    );
    expect(events).toMatch(/SystemOOM +node\/node-1 +System OOM encountered, victim process: stress, pid: \d+/);
    expect(log).toMatch(/^.* node-1 kernel: Out of memory: Killed process \d+ \(stress\)/);
    for (const answer of said) {
      expect(answer).toMatch(/node-1 ran out of memory.*not reached its own limit of 16Gi.*pod\/o took 7.\dGi/s);
      expect(answer).not.toMatch(/has a memory limit of|hide other faults/);
    }
  });

  test('names the neighbour of a killed pod, and is silent when that is gone', async () => {
    const script = `${hog('victim', '3G')} ${hog('big', '6G', '{requests: {memory: 5Gi}}')} sleep 20`;
    const cure = 'kubectl delete pod big; sleep 100; why; why pod/victim; why node/node-1';
    const [ofVictim, ofBig, cured = ''] = await answers(script, 'why pod/victim', 'why pod/big', cure);
    for (const answer of [ofVictim, ofBig]) expect(answer).toMatch(/container of pod\/victim.*pod\/big took 6Gi/s);
    expect(cured.match(/No fault found/g)).toHaveLength(3);
  });

  test('tells of a slow leak that the kubelet has evicted, until its workload is changed', async () => {
    const leak = '/stress -mem-total 20Gi -mem-alloc-size 8Mi -mem-alloc-sleep 1s';
    const script = `kubectl create deployment leak --image=vish/stress -- ${leak}; sleep 1030`;
    const cure = `kubectl set resources deployment leak --limits=memory=1Gi; sleep 10; why deployment/leak`;
    const [kills, node, owner, cured] = await answers(
      script,
      'ssh node-1 dmesg',
      'why node/node-1',
      'sleep 300; why deployment/leak',
      cure,
    );
    expect(kills).toBe('');
    expect(node).toMatch(/still reports MemoryPressure.*pass by itself.*pod\/leak-\S+ took 7.\dGi/s);
    expect(owner).toMatch(/Evicted.*Threshold quantity: 100Mi.*It has no memory limit/s);
    expect(cured).toContain('No fault found in deployment/leak');
  });

  test('of a workload tells of its eviction, also when the evicted pod is gone', async () => {
    const script = `kubectl create deploy big --image=polinux/stress -- stress --vm 1 --vm-bytes 7820M --vm-hang 0; sleep 40`;
    const [first, gone, innocent] = await answers(
      script,
      'why deploy/big',
      'kubectl delete pod --field-selector status.phase=Failed; why deploy/big',
      'kubectl delete deploy big; kubectl create deploy web --image=nginx; sleep 5; why deploy/web',
    );
    expect(first).toMatch(/taint stay for 300 s.*Evicted.*pod\/big-\S+ took 7.6Gi/s);
    expect(gone).toMatch(/The kubelet evicted pod\/big-.* of deployment\/big took 7.6Gi/s);
    expect(innocent).toMatch(/still reports MemoryPressure.*pod\/big-\S+ took 7.6Gi/s);
    expect(`${first}${gone}`).not.toContain('not ready yet');
  });

  test('counts files in memory after their writer is killed', async () => {
    const writer = `image: busybox, command: [sh, -c, 'fallocate -l 8000M /m/f; sleep 999'], volumeMounts: [{name: m, mountPath: /m}]`;
    const script = `${pod('t', writer, 'volumes: [{name: m, emptyDir: {medium: Memory}}],')} sleep 30`;
    const [said, free] = await answers(script, 'why pod/t', 'ssh node-1 free -g');
    expect(said).toMatch(/Evicted. The node was low on resource: memory.*pod\/t took 7.\dGi/s);
    expect(free).toMatch(/Mem: +8 +0 /);
  });
});
