/** `bench`: runs the benchmarks and compares each result with its goal. */
import { cpus } from 'node:os';
import type { BenchResult } from '../../dev/bench/benchmark.ts';
import { benchmarks, benchmarksFor } from '../../dev/bench/benchmarks.ts';
import { didYouMean } from '../../lessons/schema/did-you-mean.ts';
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
  const json = parsed.switches.has('json');
  const results: BenchResult[] = [];
  for (const benchmark of benchmarksFor(parsed.operands)) {
    const lacking = benchmark.missingTool?.();
    if (lacking !== undefined) {
      context.stderr.write(`${benchmark.name} is skipped: it needs ${lacking}.\n`);
      continue;
    }
    const result = await benchmark.run();
    results.push(result);
    if (json) continue;
    const mark = result.ok ? 'ok ' : 'BAD';
    context.stdout.write(
      `${mark} ${result.name.padEnd(16)} ${String(result.value).padStart(10)} ${result.unit.padEnd(14)} goal ${result.goal}${against(result)}\n`,
    );
  }
  if (json) {
    context.stdout.write(
      `${JSON.stringify({ node: process.version, cpu: cpus()[0]?.model ?? 'unknown', results }, undefined, 2)}\n`,
    );
  }
  return results.every(({ ok }) => ok) ? exitStatus.good : exitStatus.failed;
};

function against({ peer, ratio, note }: BenchResult): string {
  if (note !== undefined) return ` (${note})`;
  return peer === undefined ? '' : ` (${peer.name}: ${peer.value}${ratio === undefined ? '' : `, ${ratio} ×`})`;
}
