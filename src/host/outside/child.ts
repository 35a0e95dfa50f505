/** Runs the learner's command line as a real process, with a home of its own, and leaves no process behind. */
import { accessSync, readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { endingSignals } from '../nodejs/device.ts';
import { startPosixTree } from './posix-tree.ts';
import type { ProcessTree } from './process-tree.ts';
import { openSurroundings, type Surroundings } from './surroundings.ts';
import type { Environment } from './user-environment.ts';
import { startWindowsTree } from './windows-tree.ts';

export interface ChildOptions {
  /** Runs through a shell, without standard input. */
  readonly line: string;
  readonly folder: string;
  /** The path of the trial's kubeconfig. */
  readonly kubeconfig: string;
  readonly environment: Environment;
  onOutput(piece: string, isError: boolean): void;
  /** Called once, after the last output, and never after `kill`. 126: it cannot be started; 127: it is missing; 128 + n: signal n ended it. */
  onExit(status: number): void;
  /** Called once after the program has ended, also after `kill`, with the names of what is left in its home. */
  onLeftFiles(home: string, names: readonly string[]): void;
}

export interface Child {
  /** Kills the program and all that it started, and removes its temporary files. */
  kill(): void;
}

const CANNOT_START = 126;
const MISSING = 127;
const MISSING_ON_WINDOWS = 9009;
/** A process that we could not find may keep the output open for ever. */
const LAST_OUTPUT_MS = 1000;

/** Never throws, and calls no listener before it returns. */
export function startChild(options: ChildOptions): Child {
  const { line, folder, kubeconfig } = options;
  let surroundings: Surroundings | undefined;
  let tree: ProcessTree | undefined;
  let isOver = false;
  let isClean = false;

  function cleanUp(): void {
    if (isClean) return;
    isClean = true;
    process.off('exit', cleanUp);
    tree?.kill();
    if (surroundings) options.onLeftFiles(surroundings.home, surroundings.close());
  }
  function kill(): void {
    isOver = true;
    cleanUp();
    tree?.shell.stdout?.destroy();
    tree?.shell.stderr?.destroy();
  }
  function print(piece: string, isError: boolean): void {
    if (!isOver) options.onOutput(piece, isError);
  }
  function finish(status: number): void {
    if (isOver) return;
    kill();
    options.onExit(status);
  }
  function fail(error: unknown): void {
    print(`${error instanceof Error ? error.message : error}\n`, true);
    finish(CANNOT_START);
  }

  exitOnSignals();
  process.on('exit', cleanUp);
  try {
    // Node would report a missing folder as a missing shell.
    accessSync(folder);
    surroundings = openSurroundings(options.environment, { path: kubeconfig, text: readFileSync(kubeconfig, 'utf8') });
    const { environment, temporaryFolder } = surroundings;
    const startTree = process.platform === 'win32' ? startWindowsTree : startPosixTree;
    tree = startTree({ line, folder, environment, temporaryFolder, kubeconfig });
    const { shell } = tree;
    shell.on('error', fail);
    shell.stdout?.setEncoding('utf8').on('data', (piece: string) => print(piece, false));
    shell.stderr?.setEncoding('utf8').on('data', (piece: string) => print(piece, true));
    shell.on('exit', (code, signal) => {
      cleanUp();
      const report = () => finish(statusOf(code, signal));
      shell.on('close', report);
      // The immediate lets a busy event loop read the pipes first.
      setTimeout(() => setImmediate(report), LAST_OUTPUT_MS).unref();
    });
  } catch (error) {
    setImmediate(fail, error);
  }
  return { kill };
}

function statusOf(code: number | null, signal: NodeJS.Signals | null): number {
  if (signal !== null) return 128 + constants.signals[signal];
  return code === MISSING_ON_WINDOWS ? MISSING : (code ?? CANNOT_START);
}

/** Node skips the listeners of `exit` when an unhandled signal ends it. The tutor handles these signals itself. */
function exitOnSignals(): void {
  for (const signal of endingSignals) {
    if (process.listenerCount(signal) === 0) process.on(signal, () => process.exit(statusOf(null, signal)));
  }
}
