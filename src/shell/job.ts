/** Background jobs of a shell. */
import type { BackgroundJob } from 'just-bash';
import { cleanText } from './clean-text.ts';
import { INTERRUPTED } from './command.ts';
import { Run } from './run.ts';
import type { SessionMemory } from './session-memory.ts';

export interface Job {
  readonly number: number;
  readonly pid: number;
  readonly text: string;
  readonly told: AbortSignal;
  /** Sends SIGTERM. Resolves when the job has ended, or after STOP_US. */
  stop(): Promise<void>;
  /** Like `stop`, without waiting. */
  kill(): void;
  /** Exit status; undefined while the job runs. */
  status: number | undefined;
  /** Output that is printed by the command that waits for the job. */
  held: string;
}

/** Virtual time that a job has to clean up after SIGTERM, for example to release a lock. */
const STOP_US = 100_000;

export const MOST_JOBS = 1_000;

/** A fork bomb would outlive Ctrl-C, so the jobs with the same command are ended too. @returns whether there are too many to start another */
export function endSurplusJobs({ jobs }: SessionMemory, text: string): boolean {
  const running = jobs.filter(({ status }) => status === undefined);
  if (running.length < MOST_JOBS) return false;
  for (const job of running) if (job.text === text) job.kill();
  return true;
}

/** The same for a fork bomb that reaches the limit of pipelines first. Its jobs are the latest ones, and it has many. */
export function endPipedJobs({ jobs }: SessionMemory): void {
  const alike = jobs.filter(({ status, text }) => status === undefined && text === jobs.at(-1)?.text);
  if (alike.length >= MOST_JOBS / 10) for (const job of alike) job.kill();
}

/** Starts a job. @param starter  the line that starts it @returns its process id */
export function startJob(
  { text, stdout, stderr, run }: BackgroundJob,
  { gateway, isInteractive }: Run,
  memory: SessionMemory,
): number {
  const told = new AbortController();
  const job: Job = {
    number: (memory.jobs.at(-1)?.number ?? 0) + 1,
    pid: memory.nextPid++,
    text,
    told: told.signal,
    async stop() {
      told.abort();
      const { world } = gateway;
      const until = world.now + STOP_US;
      await gateway.wait(() => job.status !== undefined || world.now >= until);
    },
    kill: () => told.abort(),
    status: undefined,
    held: '',
  };
  // At a prompt, output is printed immediately; in a script without a pipe, it is kept for `wait`.
  const sinkOf = (sink: typeof stdout) => ({
    isTerminal: sink?.isTerminal ?? false,
    write(piece: string) {
      if (isInteractive) memory.show(cleanText(piece));
      else if (sink !== undefined) sink.write(piece);
      else job.held += piece;
    },
  });
  memory.jobs.push(job);
  void gateway
    .runConcurrently((own) => {
      const caller = new Run(own, told.signal, false);
      return run({ stdout: sinkOf(stdout), stderr: sinkOf(stderr), signal: told.signal, caller });
    }, true)
    .then(
      ({ exitCode }) => {
        // 128 + 15: ended by SIGTERM.
        job.status = told.signal.aborted && exitCode === INTERRUPTED ? 143 : exitCode;
      },
      (error: unknown) => {
        job.status = 1;
        sinkOf(stderr).write(`bash: ${String(error)}\n`);
      },
    );
  if (isInteractive) stdout?.write(`[${job.number}] ${job.pid}\n`);
  return job.pid;
}

/** Finds a job by `%1`, `%%` (the latest), `1`, or a process id. */
export function findJob(jobs: readonly Job[], word: string): Job | undefined {
  if (/^%[%+]?$/.test(word)) return jobs.at(-1);
  const number = Number(word.replace('%', ''));
  return jobs.find((job) => (word.startsWith('%') ? job.number : job.pid) === number);
}

/** `[1]+  Running                 sleep 10 &` */
export function jobLine(job: Job, jobs: readonly Job[]): string {
  const { number, status, text, told } = job;
  const mark = job === jobs.at(-1) ? '+' : job === jobs.at(-2) ? '-' : ' ';
  const ended = status === 0 ? 'Done' : `Exit ${status}`;
  const state = status === undefined ? 'Running' : told.aborted ? 'Terminated' : ended;
  return `[${number}]${mark}  ${state.padEnd(24)}${text}${status === undefined ? ' &' : ''}\n`;
}
