/** Runs a version of the program in a new process and measures it, away from the user's progress and cache. A version is the folder of a built package. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { InputError } from '../../../platform/input-error.ts';
import { programFolder } from '../../nodejs/program-folder.ts';
import { remove } from '../../nodejs/remove.ts';
import { schedulerStatistics } from './main-thread.ts';

export interface Usage {
  readonly output: string;
  /** Of all its threads, with the start of Node. */
  readonly cpuMs: number;
  /** Peak of its resident memory. */
  readonly megabytes: number;
  /** With `mayFinish`: the CPU time after the text. On Linux it leaves out the main thread, whose cost grows with the wait. */
  readonly backgroundMs?: number;
}

export interface RunOptions {
  /** The folder for its cache; without one, the cache is off. */
  readonly cache?: string;
  /** The folder for its progress and the key that signs its sessions; default an empty one. */
  readonly state?: string;
  /** It takes its pipes for a terminal, and is measured and ended as soon as it shows this text. */
  readonly until?: string;
  /** After that text, it may first finish what it does in the background. */
  readonly mayFinish?: boolean;
  /** Exit status 1 is a result, not a failure. */
  readonly mayFail?: boolean;
}

export const ownVersion = dirname(programFolder);
export const programOf = (version: string) => join(version, 'bin', 'k8s-descompuesto.cjs');
export const libraryOf = (version: string) => join(version, 'dist', 'library.js');
export const isBuilt = (version: string) => existsSync(programOf(version)) && existsSync(libraryOf(version));
export const missingBuild = () => (isBuilt(ownVersion) ? undefined : 'the built package');

const MAX_RUN_MS = 900_000;
export const FAILED_STATUS = 1;

/** Runs in the process before its own code, and writes the usage to descriptor 3. */
const probe = ({ until, mayFinish = false }: RunOptions) => `
const { existsSync, readFileSync, writeFileSync } = process.getBuiltinModule('node:fs');
const cpuMs = () => (process.cpuUsage().user + process.cpuUsage().system) / 1000;
// On Linux, maxRSS begins at the parent's size.
const peakKb = () => existsSync('/proc/self/status')
  ? /VmHWM:\\s*(\\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))[1]
  : process.resourceUsage().maxRSS;
const usage = () => ({ cpuMs: cpuMs(), megabytes: peakKb() / 1024 });
const report = (figures) => writeFileSync(3, JSON.stringify(figures));
const mainMs = () => existsSync('${schedulerStatistics}') ? parseInt(readFileSync('${schedulerStatistics}', 'latin1')) / 1e6 : 0;
const othersMs = () => cpuMs() - mainMs();
// On a busy machine, a worker may get so little CPU time that the process seems to rest.
const workers = [];
process.on('worker', (worker) => workers.push(worker));
const workedMs = () => workers.reduce((sum, { performance }) => sum + performance.eventLoopUtilization().active, cpuMs());
const endAtRest = (before) => setTimeout(() => (workedMs() - before < 500 ? process.exit() : endAtRest(workedMs())), 3000);
const finish = (figures, before) => {
  process.on('exit', () => report({ ...figures, backgroundMs: othersMs() - before }));
  endAtRest(-Infinity);
};
const until = ${JSON.stringify(until)};
if (process.getBuiltinModule('node:worker_threads').isMainThread) {
  if (until === undefined) process.on('exit', () => report(usage()));
  else {
    const { stdin, stdout } = process;
    process.getBuiltinModule('node:tty').isatty = () => true;
    process.getBuiltinModule('node:module').syncBuiltinESMExports();
    Object.assign(stdin, { isTTY: true, setRawMode() {} });
    Object.assign(stdout, { isTTY: true, columns: 120, rows: 40, write(...args) {
      if (String(args[0]).includes(until)) {
        delete stdout.write;
        if (${mayFinish}) finish(usage(), othersMs());
        else {
          report(usage());
          setImmediate(() => process.exit());
        }
      }
      return Object.getPrototypeOf(stdout).write.apply(stdout, args);
    } });
  }
}`;

export function runProgram(version: string, args: readonly string[], options: RunOptions = {}): Promise<Usage> {
  return runNode([programOf(version), ...args], options);
}

/** @throws InputError if the process fails */
export function runNode(args: readonly string[], options: RunOptions = {}): Promise<Usage> {
  const { cache, state, mayFail = false } = options;
  return inTemporaryFolder(async (home) => {
    const folders = { XDG_STATE_HOME: state ?? home, XDG_CACHE_HOME: cache ?? home, K8SD_NO_CACHE: cache ? '' : '1' };
    const preload = `data:text/javascript,${encodeURIComponent(probe(options))}`;
    const child = spawn(process.execPath, ['--import', preload, ...args], {
      stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
      env: { ...process.env, ...folders, TERM: 'xterm-256color', K8SD_LANG: 'en' },
      timeout: MAX_RUN_MS,
    });
    let usage = '';
    child.stdio[3]?.on('data', (piece) => {
      usage += piece;
    });
    const [output, errors, [status, signal]] = await Promise.all([
      text(child.stdout),
      text(child.stderr),
      once(child, 'close'),
    ]);
    if (usage !== '' && (status === 0 || (mayFail && status === FAILED_STATUS)))
      return { output, ...JSON.parse(usage) };
    throw new InputError(
      `a process ended with ${signal ?? `status ${status}`}: ${reasonIn(errors || output)}`,
      FAILED_STATUS,
    );
  });
}

function reasonIn(output: string): string {
  const lines = output.trim().split('\n');
  return (lines.find((line) => /^\w*Error\b|^BAD /.test(line)) ?? lines.at(-1) ?? '').slice(0, 200);
}

export async function inTemporaryFolder<Result>(work: (folder: string) => Promise<Result>): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), 'k8sd-bench-'));
  try {
    return await work(folder);
  } finally {
    remove(folder);
  }
}
