/** Creates etcd clusters like the recorded ones, all on one host, and runs the recorded etcdctl commands there. */
import { readFileSync } from 'node:fs';
import { createGateway } from '../../../../src/shell/laptop/gateway/gateway.ts';
import { createShell, type Shell } from '../../../../src/shell/laptop/prompt/shell.ts';
import { type ClusterSpec, createWorld, NAMED_CLUSTERS, type World } from '../../../../src/sim/cluster/world.ts';
import { mask, modern } from './masks.ts';

export interface Run {
  /** `002-put` */
  readonly name: string;
  readonly command: string;
  readonly answer: Answer;
}

export interface Answer {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

const HOST = 'cp-1';
const SPEC: ClusterSpec = { ...NAMED_CLUSTERS.single, workers: 0, addons: { coredns: false, kubeProxy: false } };

/** Per member: client ports, peer port, extra flags. `s1` also listens on the port of the proxy that the recording used. */
const MEMBERS: Readonly<Record<string, readonly [readonly number[], number, ...string[]]>> = {
  s1: [[12379, 12380], 12378],
  s2: [[13379], 13378, '--quota-backend-bytes=575000'],
  m1: [[14371], 14381],
  m2: [[14372], 14382],
  m3: [[14373], 14383],
  l1: [[14376], 14386, '--initial-cluster-state=existing'],
};
const CLUSTERS: Readonly<Record<string, readonly string[]>> = {
  s1: ['s1'],
  s2: ['s2'],
  m1: ['m1', 'm2', 'm3'],
  m2: ['m1', 'm2', 'm3'],
  m3: ['m1', 'm2', 'm3'],
  l1: ['m1', 'm2', 'm3', 'l1'],
};

function start(world: World, name: string): void {
  const [ports, peerPort, ...more] = MEMBERS[name] ?? [[], 0];
  const peer = (other: string) => `${other}=http://127.0.0.1:${MEMBERS[other]?.[1]}`;
  const args = [
    `--name=${name}`,
    `--data-dir=/var/lib/${name}.etcd`,
    `--listen-client-urls=${ports.map((port) => `http://127.0.0.1:${port}`).join(',')}`,
    `--advertise-client-urls=http://127.0.0.1:${ports[0]}`,
    `--listen-peer-urls=http://127.0.0.1:${peerPort}`,
    `--initial-advertise-peer-urls=http://127.0.0.1:${peerPort}`,
    `--initial-cluster=${(CLUSTERS[name] ?? []).map(peer).join(',')}`,
    ...more,
  ];
  world.kernel.processes.spawn(HOST, { name, program: 'etcd', args, log: name });
}

export interface Laptop {
  readonly world: World;
  readonly shell: Shell;
}

export function openLaptop(): Laptop {
  const world = createWorld(SPEC, 3);
  const shell = createShell(createGateway(world), { host: HOST });
  for (const name of ['s1', 's2', 'm1', 'm2', 'm3']) start(world, name);
  world.advance(5_000_000);
  return { world, shell };
}

const setUps = readSetUps();

/** Runs a recorded command, after its set-up commands if it has any. */
export async function typeRecorded({ world, shell }: Laptop, run: Run): Promise<Answer> {
  for (const line of setUps.get(run.name.slice(0, 3)) ?? []) await prepare(world, shell, line);
  // About the time that a real etcdctl takes to start.
  world.advance(200_000);
  // These commands moved to etcdutl in 3.6.
  const command = run.command.replace(/etcdctl (?=snapshot (status|restore))/g, 'etcdutl ');
  // etcdctl refuses a flag beside its variable.
  const unset = command.includes('--endpoints') ? '; unset ETCDCTL_ENDPOINTS' : '';
  return shell.runScript(`source /root/names${unset}\n${command}`);
}

/** Runs one line of set-up.txt: `start NAME`, `kill NAME`, `wait SECONDS`, or a shell command. */
async function prepare(world: World, shell: Shell, line: string): Promise<void> {
  const [verb, ...names] = line.split(' ');
  if (verb === 'start') for (const name of names) start(world, name);
  else if (verb === 'kill') for (const name of names) world.kernel.processes.signal(`${HOST}/${name}`, 'SIGKILL');
  else {
    await shell.runScript(`source /root/names\n${line}`);
    return;
  }
  world.advance(3_000_000);
}

/** @returns the output with masks for what differs between runs, such as times and random ids */
export function shownAnswer({ stdout, stderr, exitCode }: Answer): Answer {
  return { stdout: mask(stdout), stderr: mask(stderr), exitCode };
}

export function readRuns(): Run[] {
  const text = readFileSync(new URL('./recorded.txt', import.meta.url), 'utf8');
  return text.split(/^=== (?=\d{3}-)/m).flatMap((part) => {
    const [, name = '', command = '', stdout = '', stderr = '', code = ''] =
      /^(\S+)\n\$ (.*?)\n## stdout\n(.*?)^## stderr\n(.*?)^## exit (\d+)\n/ms.exec(part) ?? [];
    return name === '' ? [] : [{ name, command, answer: modern({ stdout, stderr, exitCode: Number(code) }) }];
  });
}

function readSetUps(): ReadonlyMap<string, readonly string[]> {
  const text = readFileSync(new URL('./set-up.txt', import.meta.url), 'utf8');
  return new Map(
    text
      .split(/^@ /m)
      .slice(1)
      .map((part) => {
        const [number = '', ...lines] = part.trim().split('\n');
        return [number, lines];
      }),
  );
}
