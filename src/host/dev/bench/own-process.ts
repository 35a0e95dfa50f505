/**
 * Runs each benchmark in a process of its own, by starting the same command line again. Whatever a benchmark has started, such as the proof of an
 * incident, ends with that process, and no benchmark finds its code compiled by an earlier one.
 */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { InputError } from '../../../platform/input-error.ts';
import type { BenchResult } from './benchmark.ts';
import { FAILED_STATUS } from './processes.ts';

type Report = { readonly result: BenchResult } | { readonly problem: string };

const VARIABLE = 'K8SD_BENCHMARK';

/** @returns the name of the benchmark for which `inOwnProcess` has started this process, if it has */
export function ownBenchmark(): string | undefined {
  return process.send && process.env[VARIABLE];
}

/** @throws InputError if the benchmark gives no result */
export async function inOwnProcess(
  name: string,
  [program = '', ...words] = process.argv.slice(1),
): Promise<BenchResult> {
  const child = fork(program, words, { env: { ...process.env, [VARIABLE]: name }, serialization: 'advanced' });
  const reports: Report[] = [];
  child.on('message', (report: Report) => reports.push(report));
  const [status, signal] = await once(child, 'close');
  const [report = { problem: `its process ended with ${signal ?? `status ${status}`}.` }] = reports;
  if ('problem' in report) throw new InputError(report.problem, FAILED_STATUS);
  return report.result;
}

/** Sends the result to `inOwnProcess`, and ends this process. */
export async function reportAndExit(measuring: Promise<BenchResult>): Promise<never> {
  // Nobody would read the result.
  process.on('disconnect', () => process.exit(FAILED_STATUS));
  process.channel?.unref();
  const report = await measuring.then((result): Report => ({ result }), reportOfError);
  await new Promise((resolve) => process.send?.(report, resolve));
  process.exit();
}

function reportOfError(error: unknown): Report {
  if (error instanceof InputError) return { problem: error.message };
  throw error;
}
