/** A running cluster with kubectl on its laptop. */

import { createGateway, type Gateway } from '../../../../src/shell/laptop/gateway/gateway.ts';
import { asTask, perform } from '../../../../src/shell/laptop/gateway/perform.ts';
import { connectToApi } from '../../../../src/shell/laptop/network/api-connection.ts';
import { kubeadmFiles } from '../../../../src/sim/cluster/bootstrap/files.ts';
import { createWorld, NAMED_CLUSTERS, type World } from '../../../../src/sim/cluster/world.ts';
import type { CommandContext } from '../../../../src/sim/k8s/kubectl/client.ts';
import { complete } from '../../../../src/sim/k8s/kubectl/complete.ts';
import { runKubectl } from '../../../../src/sim/k8s/kubectl/kubectl.ts';
import { done } from '../../../../src/sim/k8s/kubectl/task.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { words } from './words.ts';

export interface Output {
  readonly out: string;
  readonly err: string;
  readonly code: number;
}

export interface Cluster {
  readonly world: World;
  readonly gateway: Gateway;
  readonly files: Map<string, string>;
  /** Completions at the end of a line. */
  complete(line: string): Promise<readonly string[]>;
  /** Runs one line or its words. A line is split at spaces, except in quotes. */
  kubectl(line: string | string[], stdin?: string): Promise<Output>;
}

const spec = NAMED_CLUSTERS.single;
/** Booted once; each test file gets a fork. */
let booted: World | undefined;

function boot(): World {
  const world = createWorld(spec, 1);
  world.advance(120 * SECOND);
  return world;
}

/** A cluster of two machines, two minutes after power-on. */
export async function startCluster(): Promise<Cluster> {
  booted ??= boot();
  const world = booted.fork();
  const gateway = createGateway(world);
  const files = new Map(Object.entries(kubeadmFiles(spec).get('laptop') ?? {}));
  const silent = contextOf(gateway, files, { stdin: '', out: () => {}, err: () => {} });
  return {
    world,
    gateway,
    files,
    complete: (line) => perform(complete(line.split(' '), silent)),
    kubectl: (line, stdin) => run(gateway, files, line, stdin),
  };
}

async function run(gateway: Gateway, files: Map<string, string>, line: string | string[], stdin = ''): Promise<Output> {
  let out = '';
  let err = '';
  const context = contextOf(gateway, files, {
    stdin,
    out: (text) => {
      out += text;
    },
    err: (text) => {
      err += text;
    },
  });
  const code = await perform(runKubectl(typeof line === 'string' ? words(line) : line, context));
  return { out, err, code };
}

interface Terminal {
  readonly stdin: string;
  out(text: string): void;
  err(text: string): void;
}

function contextOf(gateway: Gateway, files: Map<string, string>, { stdin, out, err }: Terminal): CommandContext {
  return {
    fs: {
      readFile: (path) => done(files.get(path) ?? ''),
      writeFile: asTask(async (path, text) => void files.set(path, text)),
      exists: (path) => done(files.has(path) || [...files.keys()].some((each) => each.startsWith(`${path}/`))),
      isDirectory: (path) => done(!files.has(path)),
      list: (path) => {
        const inside = [...files.keys()].filter((each) => each.startsWith(`${path}/`));
        return done([...new Set(inside.map((each) => each.slice(path.length + 1).split('/')[0] ?? ''))].sort());
      },
    },
    env: { HOME: '/root' },
    cwd: '/root',
    readStdin: () => done(stdin),
    stdout: out,
    stderr: err,
    connect: (target) => connectToApi(target, { gateway, host: 'laptop', signal: new AbortController().signal }),
  };
}
