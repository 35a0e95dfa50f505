/** Slow motion shows the messages that a command causes, from component to component. */
import { beforeAll, expect, test } from 'vitest';
import { createGateway } from '../../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../../src/shell/laptop/prompt/shell.ts';
import type { Hop, HopAct } from '../../../../src/sim/cluster/observe/hops.ts';
import { createWorld, NAMED_CLUSTERS, type World } from '../../../../src/sim/cluster/world.ts';
import { WorldProvider } from '../../../../src/ui/tutor/live-cluster/provider.ts';

const bootedUs = 60_000_000;
const passMs = 50;

/** @returns the messages shown while `command` runs and afterwards, in order, until `isEnough` */
async function watch(world: World, command: string, isEnough: (hop: Hop) => boolean): Promise<Hop[]> {
  const { provider, run } = await slowCluster(world);
  const seen: Hop[] = [];
  let before: readonly Hop[] = [];
  void run(command);
  for (let round = 0; round < 4_000 && !seen.some(isEnough); round++) {
    await new Promise((resolve) => setTimeout(resolve, 0));
    provider.pass(passMs, 15);
    const { flying, progress } = provider.traffic();
    if (flying === before || progress === 1) continue;
    before = flying;
    for (const hop of flying) if (hop.act !== 'pulse' && !seen.some((one) => isSame(one, hop))) seen.push(hop);
  }
  return seen;
}

async function slowCluster(world: World): Promise<{ provider: WorldProvider; run: (line: string) => Promise<number> }> {
  const gateway = createGateway(world);
  const shell = await createShell(gateway, {});
  const provider = new WorldProvider({ world, gateway, openShell: () => shell, speed: 0.1, earliestUs: 0 });
  provider.pass(0, 1);
  return { provider, run: (line) => provider.shell().run(line, () => {}, new AbortController().signal) };
}

function isSame(a: Hop, b: Hop): boolean {
  return a.from === b.from && a.to === b.to && a.act === b.act && a.object === b.object;
}

function told({ from, to, act }: Hop): [string, HopAct, string] {
  return [from, act, to];
}

let small: World;
beforeAll(() => {
  small = createWorld(NAMED_CLUSTERS.small, 1);
  small.advance(bootedUs);
}, 60_000);

test('slow motion shows every message of a new Deployment, down to the container runtime', async () => {
  const seen = await watch(small.fork(), 'kubectl create deployment web --image=nginx', ({ act }) => act === 'runtime');
  const node = seen.at(-1)?.to.split('/')[0];
  const expected: [string, HopAct, string][] = [
    ['laptop', 'create', 'cp-1/kube-apiserver'],
    ['cp-1/kube-apiserver', 'store', 'cp-1/etcd'],
    ['cp-1/etcd', 'isStored', 'cp-1/kube-apiserver'],
    ['cp-1/kube-apiserver', 'isNew', 'cp-1/kube-controller-manager'],
    ['cp-1/kube-controller-manager', 'create', 'cp-1/kube-apiserver'],
    ['cp-1/kube-apiserver', 'answer', 'laptop'],
    ['cp-1/kube-apiserver', 'isNew', 'cp-1/kube-scheduler'],
    ['cp-1/kube-scheduler', 'bind', 'cp-1/kube-apiserver'],
    ['cp-1/kube-apiserver', 'isNew', `${node}/kubelet`],
    [`${node}/kubelet`, 'report', 'cp-1/kube-apiserver'],
    [`${node}/kubelet`, 'runtime', `${node}/containerd`],
  ];
  const hops = seen.map(told);
  let from = 0;
  for (const hop of expected) {
    const at = hops.findIndex((one, index) => index >= from && one.join() === hop.join());
    expect(at, `${hop.join(' ')} after ${from} in\n${hops.join('\n')}`).toBeGreaterThanOrEqual(0);
    from = at;
  }
}, 60_000);

test('an idle cluster shows only heartbeats', async () => {
  const { provider } = await slowCluster(small.fork());
  for (let round = 0; round < 200; round++) provider.pass(passMs, 15);
  expect(provider.traffic().flying.filter(({ act }) => act !== 'pulse')).toEqual([]);
}, 60_000);

test('a single step shows one message that has arrived, then pauses', async () => {
  const { provider, run } = await slowCluster(small.fork());
  provider.setPaused(true);
  await run('kubectl create deployment web --image=nginx');
  const seen = new Set<HopAct>();
  for (let step = 0; step < 60; step++) {
    provider.step();
    const { flying, progress } = provider.traffic();
    expect(progress).toBe(1);
    for (const { act } of flying) seen.add(act);
  }
  for (const act of ['isNew', 'report', 'runtime'] as const) expect([...seen]).toContain(act);
}, 60_000);

test('a refused request is not shown as successful', async () => {
  const seen = await watch(
    small.fork(),
    'kubectl get pods --as=nobody',
    ({ act }) => act === 'refuse' || act === 'answer',
  );
  expect(seen.at(-1)).toMatchObject({ to: 'laptop', act: 'refuse', object: '403 pods' });
});
