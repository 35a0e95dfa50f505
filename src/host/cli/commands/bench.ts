/** `bench`: runs the benchmarks and compares each result with its goal, if it has one. */
import { cpus } from 'node:os';
import { resolve } from 'node:path';
import { InputError } from '../../../platform/input-error.ts';
import { didYouMean } from '../../../sim/lib/schema/did-you-mean.ts';
import type { BenchResult } from '../../dev/bench/benchmark.ts';
import { benchmarks, benchmarksFor } from '../../dev/bench/benchmarks.ts';
import { inOwnProcess, ownBenchmark, reportAndExit } from '../../dev/bench/own-process.ts';
import { isBuilt } from '../../dev/bench/processes.ts';
import { type CommandRun, complain, exitStatus } from '../command.ts';

export const runBench: CommandRun = async (parsed, context) => {
  const names = benchmarks.map(({ name }) => name);
  const unknown = parsed.operands.find((asked) => benchmarksFor([asked]).length === 0);
  if (unknown !== undefined) {
    return complain(
      context,
      `there is no benchmark ${JSON.stringify(unknown)}${didYouMean(unknown, names) || `; there are ${names.join(', ')}.`}`,
      exitStatus.usage,
    );
  }
  const against = parsed.values.get('against');
  const base = against === undefined ? undefined : resolve(against);
  if (base !== undefined && !isBuilt(base))
    return complain(
      context,
      `--against takes the folder of a built or installed version, with bin and dist; ${base} is none.`,
      exitStatus.usage,
    );
  // Also for the processes that benchmarks start. Those that measure the cache give it a temporary folder.
  process.env['K8SD_NO_CACHE'] = '1';
  // A clone would compare dist/ with its sources at each start, which the package does not.
  process.env['K8SD_TRUST_DIST'] = '1';
  const own = benchmarks.find(({ name }) => name === ownBenchmark());
  if (own) return reportAndExit(own.run(base));
  const json = parsed.switches.has('json');
  const results: BenchResult[] = [];
  let hasFailed = false;
  for (const benchmark of benchmarksFor(parsed.operands)) {
    const lacking = benchmark.missingTool?.();
    if (lacking !== undefined) {
      context.stderr.write(`${benchmark.name} is skipped: it needs ${lacking}.\n`);
      continue;
    }
    if (base !== undefined && !benchmark.comparesVersions)
      context.stderr.write(`${benchmark.name} measures only this version; to compare, also run it in ${base}.\n`);
    try {
      const result = await inOwnProcess(benchmark.name);
      results.push(result);
      if (!json) context.stdout.write(lineOf(result));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      complain(context, `${benchmark.name}: ${error.message}`, exitStatus.failed);
      hasFailed = true;
    }
  }
  if (json) {
    context.stdout.write(
      `${JSON.stringify({ node: process.version, cpu: cpus()[0]?.model ?? 'unknown', results }, undefined, 2)}\n`,
    );
  }
  return !hasFailed && results.every(({ ok }) => ok) ? exitStatus.good : exitStatus.failed;
};

function lineOf(result: BenchResult): string {
  const { name, value, unit, goal, ok, unjudged } = result;
  const mark = unjudged ? '   ' : ok ? 'ok ' : 'BAD';
  return `${mark} ${name.padEnd(16)} ${String(value).padStart(10)} ${unit.padEnd(14)} goal ${goal}${comparisonOf(result)}\n`;
}

function comparisonOf({ peer, ratio, note }: BenchResult): string {
  if (note !== undefined) return ` (${note})`;
  return peer === undefined ? '' : ` (${peer.name}: ${peer.value}${ratio === undefined ? '' : `, ${ratio} ×`})`;
}
