/** The user's own kubectl, pinned to one context and one namespace, and the life of that namespace. */
import { execFile, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import type { Kubectl } from '../../../lessons/run/real/real-goals.ts';
import { nameOf, objects, record, text } from '../../../sim/lib/fields.ts';
import type { CommandContext } from '../command.ts';
import type { OnClusterText } from './words.ts';

type Environment = CommandContext['environment'];

/** A context of the user's kubeconfig. */
export interface RealContext {
  readonly name: string;
  readonly server: string;
  /** Names of its entries in the kubeconfig. */
  readonly cluster: string;
  readonly user: string;
}

export type Cleanup =
  | { readonly outcome: 'absent' | 'deleted' | 'terminating' }
  | { readonly outcome: 'failed'; readonly reason: string };

export interface RealCluster {
  readonly kubectl: Kubectl;
  /** Fails if the namespace exists. */
  createNamespace(labels: Readonly<Record<string, unknown>>): Promise<void>;
  /** Deletes the namespace if this process has created it. It is synchronous, so that it also works while the process exits. */
  deleteNamespace(onStart: () => void): Cleanup;
}

/** The annotation by which a run recognizes its own namespace. */
const RUN = 'k8s-descompuesto/run';
const TIMEOUT_MS = 60_000;
const DELETION_WAIT = '45s';
/** A second Ctrl-C also ends the kubectl that cleans up. */
const CLEANUP_ATTEMPTS = 3;
const MAX_OUTPUT_BYTES = 64 * 2 ** 20;

/** Reads the kubeconfig, without contacting any server. @returns the context, or an error message */
export function findContext(name: string, env: Environment, words: OnClusterText): RealContext | string {
  const { error, status, stdout, stderr } = spawnSync('kubectl', ['config', 'view', '-o', 'json'], {
    env,
    encoding: 'utf8',
    maxBuffer: MAX_OUTPUT_BYTES,
  });
  if (error !== undefined) return words.noKubectl;
  if (status !== 0) return lastLine(stderr);
  const config: unknown = JSON.parse(stdout);
  const named = (list: string, wanted: string) => objects(config, list).find((entry) => text(entry, 'name') === wanted);
  // With an empty name, kubectl would use the current context.
  const context = name === '' ? undefined : named('contexts', name);
  if (context === undefined)
    return words.noContext(
      name,
      objects(config, 'contexts').map((each) => text(each, 'name')),
    );
  const cluster = text(context, 'context', 'cluster');
  // Without a server, kubectl would use localhost:8080, or the cluster in which it runs.
  const server = text(named('clusters', cluster), 'cluster', 'server');
  return server === '' ? words.noServer(name) : { name, server, cluster, user: text(context, 'context', 'user') };
}

/** @param signal  ends running calls, except the creation of the namespace: its outcome must be known */
export function connect(
  context: RealContext,
  namespace: string,
  place: { readonly env: Environment; readonly cwd: string },
  signal: AbortSignal,
): RealCluster {
  const pinned = [`--context=${context.name}`, `--namespace=${namespace}`];
  const options = { ...place, timeout: TIMEOUT_MS, maxBuffer: MAX_OUTPUT_BYTES, encoding: 'utf8' } as const;
  const run = randomUUID();
  let mayExist = false;

  function call(words: readonly string[], stdin: string, stop?: AbortSignal): Promise<string> {
    return new Promise((resolve, reject) => {
      const child = execFile('kubectl', [...pinned, ...words], { ...options, signal: stop }, (error, stdout, stderr) =>
        error === null ? resolve(stdout) : reject(new Error(lastLine(stderr) || lastLine(error.message))),
      );
      child.stdin?.on('error', () => undefined).end(stdin);
    });
  }

  function callNow(words: readonly string[]): { readonly ok: boolean; readonly output: string } {
    for (let attempt = 1; ; attempt++) {
      const {
        status,
        signal: ended,
        stdout,
        stderr,
        error,
      } = spawnSync('kubectl', [...pinned, ...words], { ...options, cwd: undefined });
      if (ended === 'SIGINT' && attempt < CLEANUP_ATTEMPTS) continue;
      return {
        ok: status === 0,
        output: status === 0 ? stdout : lastLine(stderr || (error?.message ?? String(ended))),
      };
    }
  }

  return {
    kubectl: (words, stdin = '') => call(words, stdin, signal),
    async createNamespace(given) {
      // An unreachable server or missing credentials fail here, where nothing needs to be cleaned up.
      await call(['get', '--raw', '/api', '--request-timeout=20s'], '', signal);
      const labels = { ...given, 'app.kubernetes.io/managed-by': 'k8s-descompuesto' };
      const object = {
        apiVersion: 'v1',
        kind: 'Namespace',
        metadata: { name: namespace, labels, annotations: { [RUN]: run } },
      };
      mayExist = true;
      await call(['create', '-f', '-'], JSON.stringify(object)).catch((error: Error) => {
        if (error.message.startsWith('Error from server (Forbidden)')) mayExist = false;
        throw error;
      });
    },
    deleteNamespace(onStart) {
      if (!mayExist) return { outcome: 'absent' };
      mayExist = false;
      const found = callNow(['get', 'namespace', namespace, '--ignore-not-found', '-o', 'json']);
      if (!found.ok) return { outcome: 'failed', reason: found.output };
      const object: unknown = JSON.parse(found.output.trim() || '{}');
      if (record(object, 'metadata', 'annotations')[RUN] !== run) return { outcome: 'absent' };
      onStart();
      const deleted = callNow(['delete', 'namespace', nameOf(object), '--wait=false']);
      if (!deleted.ok) return { outcome: 'failed', reason: deleted.output };
      const wait = [...pinned, 'wait', '--for=delete', `namespace/${namespace}`, `--timeout=${DELETION_WAIT}`];
      return {
        outcome: spawnSync('kubectl', wait, { ...options, cwd: undefined }).status === 0 ? 'deleted' : 'terminating',
      };
    },
  };
}

export function lastLine(output: string): string {
  return output.trim().split('\n').at(-1) ?? '';
}
