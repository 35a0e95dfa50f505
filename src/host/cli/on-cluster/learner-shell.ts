/** Reads the learner's lines and runs them in a real shell, where kubectl uses the lesson's context and namespace. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { homedir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { createInterface, type Interface } from 'node:readline';
import { isSystemError } from '../../nodejs/system-error.ts';
import type { CommandContext } from '../command.ts';
import { lastLine, type RealContext } from './real-cluster.ts';
import type { OnClusterText } from './words.ts';

type Environment = CommandContext['environment'];

/** Also on Windows, because the lessons quote for bash. */
const SHELL = 'bash';
/** Reads only the kubeconfig. */
const SELECTION = '{.current-context},{.contexts[0].context.namespace},{.clusters[0].cluster.server}';
const CHECK_TIMEOUT_MS = 60_000;

/** Where the learner's commands run. */
export interface ShellPlace {
  readonly env: Environment;
  readonly cwd: string;
}

export interface LearnerShell {
  /** @returns undefined at the end of the input, or when the lesson is interrupted */
  readLine(prompt: string): Promise<string | undefined>;
  /** Prints a line, also while the learner types. */
  say(line?: string): void;
  run(line: string, place: ShellPlace): Promise<void>;
  /** Aborted by Ctrl-C, unless that is meant for the learner's command, and when the process is told to end. */
  readonly signal: AbortSignal;
  close(): void;
}

/** The user's kubeconfig files, as absolute paths, because kubectl runs in another folder. */
export function kubeconfigOf(environment: Environment): string {
  const given = (environment['KUBECONFIG'] ?? '').split(delimiter).filter((path) => path !== '');
  const paths = given.length > 0 ? given : [join(environment['HOME'] ?? homedir(), '.kube', 'config')];
  return paths.map((path) => resolve(path)).join(delimiter);
}

/** A kubeconfig to put before the user's own. It has no credentials: it only selects their cluster and user, with the lesson's namespace. */
export function selectingKubeconfig({ cluster, user }: RealContext, namespace: string): string {
  const contexts = [{ name: namespace, context: { cluster, user, namespace } }];
  return JSON.stringify({ apiVersion: 'v1', kind: 'Config', 'current-context': namespace, contexts });
}

/**
 * Asks kubectl what it has selected, through the shell that will run the learner's lines. That shell may lose the variable KUBECONFIG: the
 * `bash` of Windows can be the launcher of WSL, and BASH_ENV can set anything.
 * @returns undefined if it is the lesson's context, namespace and server; else an error message
 */
export function checkSelection(
  { server }: RealContext,
  namespace: string,
  place: ShellPlace,
  words: OnClusterText,
): string | undefined {
  const { error, status, stdout } = spawnSync(`kubectl config view --minify -o jsonpath='${SELECTION}'`, {
    ...place,
    shell: SHELL,
    encoding: 'utf8',
    timeout: CHECK_TIMEOUT_MS,
  });
  if (isSystemError(error) && error.code === 'ENOENT') return words.noBash;
  // The shell's start-up files may print something first.
  const selected = status === 0 ? lastLine(stdout) : '';
  if (selected === [namespace, namespace, server].join()) return undefined;
  return words.otherContext(selected.split(',')[0] ?? '');
}

export function openLearnerShell({ stdin, stdout }: CommandContext): LearnerShell {
  const isTerminal = stdin.isTTY && stdout.isTTY;
  const abort = new AbortController();
  const history: string[] = [];
  // On a terminal each prompt has its own reader, so that commands such as `kubectl edit` get the keys in between.
  const piped = isTerminal ? undefined : createInterface({ input: process.stdin, signal: abort.signal });
  const pipedLines = piped?.[Symbol.asyncIterator]();
  let reader: Interface | undefined;
  let child: ChildProcess | undefined;

  const stop = () => abort.abort();
  const interrupt = () => (child === undefined || !isTerminal) && stop();
  const handlers = [
    ['SIGINT', interrupt],
    ['SIGTERM', stop],
    ['SIGHUP', stop],
  ] as const;
  for (const [name, handler] of handlers) process.on(name, handler);

  function readFromTerminal(prompt: string): Promise<string | undefined> {
    return new Promise((done) => {
      const own = createInterface({
        input: process.stdin,
        output: process.stdout,
        prompt,
        history,
        signal: abort.signal,
      });
      reader = own;
      const finish = (line?: string) => {
        if (reader !== own) return;
        reader = undefined;
        if (line === undefined) stdout.write('\n');
        own.close();
        done(line);
      };
      own.on('line', finish).on('close', finish).on('SIGINT', stop).on('error', stop);
      own.prompt();
    });
  }

  return {
    signal: abort.signal,
    async readLine(prompt) {
      if (abort.signal.aborted) return undefined;
      if (pipedLines === undefined) return readFromTerminal(prompt);
      stdout.write(prompt);
      const { value }: IteratorResult<string, undefined> = await pipedLines.next();
      stdout.write(`${value ?? ''}\n`);
      return value;
    },
    say(line = '') {
      if (reader !== undefined) process.stdout.write('\r\x1b[K');
      stdout.write(`${line}\n`);
      reader?.prompt(true);
    },
    run: (line, { env, cwd }) =>
      new Promise((done) => {
        const finish = () => {
          child = undefined;
          done();
        };
        child = spawn(line, {
          shell: SHELL,
          env,
          cwd,
          signal: abort.signal,
          stdio: [isTerminal ? 'inherit' : 'ignore', 'inherit', 'inherit'],
        });
        child.on('exit', finish).on('error', (error) => {
          if (!abort.signal.aborted) stdout.write(`${error.message}\n`);
          finish();
        });
      }),
    close() {
      piped?.close();
      for (const [name, handler] of handlers) process.off(name, handler);
    },
  };
}
