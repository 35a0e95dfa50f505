import { beforeAll, describe, expect, it } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { bootUntilReady } from '../../../src/shell/boot/booted-world.ts';
import { traceRowsOf } from '../../../src/sim/cluster/observe/trace.ts';
import {
  type Booted,
  createWorld,
  NAMED_CLUSTERS,
  readBootSnapshot,
  replaySession,
  type World,
  worldAfterBoot,
  writeBootSnapshot,
} from '../../../src/sim/cluster/world.ts';

const SECOND = 1_000_000;
const spec = NAMED_CLUSTERS.small;
const hashesOf = (world: World) => [world.now, world.hashChain(), world.hashState()];

let original: World;
let snapshot: Booted;
const fromSnapshot = () => worldAfterBoot(spec, 1, snapshot);

beforeAll(async () => {
  original = createWorld(spec, 1);
  await bootUntilReady(original);
  snapshot = readBootSnapshot(writeBootSnapshot(original.kernel));
});

/** Uses what the boot left behind: managed fields, RBAC, netfilter, files, logs, certificates and etcd's disk. */
async function work(world: World): Promise<string> {
  const { shell } = enter(world);
  const first = await shell.runScript(`
    kubectl create deployment web --image=nginx --replicas=2 && kubectl expose deployment web --port=80
    kubectl -n kube-system scale deployment coredns --replicas=3
    kubectl rollout status deployment web
    kubectl run client --image=busybox --restart=Never --rm -i -- wget -qO- web`);
  // The restart discards the caches of the control plane.
  const beforeRestart = world.hashState();
  world.inject({ type: 'fault', fault: { kind: 'power', host: 'cp-1' }, heal: false });
  world.advance(10 * SECOND);
  world.inject({ type: 'fault', fault: { kind: 'power', host: 'cp-1' }, heal: true });
  world.advance(60 * SECOND);
  const second = await shell.runScript(`
    kubectl get nodes,deployments,pods,clusterroles -A -o yaml --show-managed-fields
    ssh node-1 'iptables-save -c; journalctl -u kubelet'`);
  expect([first.exitCode, second.exitCode, world.crashes]).toEqual([0, 0, []]);
  return first.stdout + beforeRestart + second.stdout;
}

describe('a world from the snapshot of a booted one', () => {
  it('has the same state and trace', () => {
    const world = fromSnapshot();
    expect(hashesOf(world)).toEqual(hashesOf(original));
    expect(traceRowsOf(world, 5_000)).toEqual(traceRowsOf(original, 5_000));
  });

  it('continues in the same way, and its saved session can be replayed', async () => {
    const [world, booted] = [fromSnapshot(), original.fork()];
    expect(await work(world)).toBe(await work(booted));
    expect(hashesOf(world)).toEqual(hashesOf(booted));
    const rowsOf = ({ kernel }: World) => kernel.trace.rows.map(({ row }) => row.seq);
    expect(rowsOf(world)).toEqual(rowsOf(booted));
    expect(replaySession(world.save()).hashChain()).toBe(booted.hashChain());
    expect(hashesOf(fromSnapshot())).toEqual(hashesOf(original));
  });

  it('can be forked and rewound to a moment of the boot', () => {
    const early = hashesOf(original.fork(20 * SECOND));
    expect(hashesOf(fromSnapshot().fork(20 * SECOND))).toEqual(early);
    const world = fromSnapshot();
    world.rewind(20 * SECOND);
    expect(hashesOf(world)).toEqual(early);
    world.runUntil(original.now);
    expect(hashesOf(world)).toEqual(hashesOf(original));
  });
});
