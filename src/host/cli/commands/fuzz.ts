/** `fuzz`: runs random faults and workloads on random clusters and checks the simulator's invariants. */
import { fuzzEtcdSeed } from '../../dev/fuzz/etcd/etcd-fuzzer.ts';
import type { SeedResult } from '../../dev/fuzz/fuzzer.ts';
import { fuzzSeedWithLaws } from '../../dev/fuzz/why-laws.ts';
import { type CommandRun, complain, exitStatus } from '../command.ts';
import { numberRange } from '../numbers.ts';

export const runFuzz: CommandRun = async (parsed, context) => {
  const seeds = parsed.values.get('seeds') ?? '1..20';
  const range = numberRange(seeds.includes('..') ? seeds : `${seeds}..${seeds}`);
  const minutes = Number(parsed.values.get('minutes') ?? Number.POSITIVE_INFINITY);
  if (range === undefined) return complain(context, '--seeds takes a range such as 1..100.', exitStatus.usage);
  if (!(minutes > 0)) return complain(context, '--minutes takes a number greater than 0.', exitStatus.usage);
  const { first, last } = range;
  const json = parsed.switches.has('json');
  const started = Date.now();
  const results: SeedResult[] = [];
  for (let seed = first; seed <= last && Date.now() - started < minutes * 60_000; seed++) {
    const result = parsed.switches.has('etcd') ? fuzzEtcdSeed(seed) : await fuzzSeedWithLaws(seed);
    await new Promise<void>((resolve) => setImmediate(resolve));
    results.push(result);
    if (!json) context.stdout.write(seedReport(result));
  }
  const report = jsonReport(results);
  if (json) context.stdout.write(`${JSON.stringify(report, undefined, 2)}\n`);
  return report.ok ? exitStatus.good : exitStatus.failed;
};

/** What `--json` prints. The id of a violated invariant has the key `law`. */
export function jsonReport(results: readonly SeedResult[]) {
  const violations = results
    .flatMap((result) => result.violations)
    .map(({ seed, invariant, at, detail, repro }) => ({ seed, law: invariant, at, detail, repro }));
  const notConverged = results.flatMap(({ seed, notConverged: texts }) => texts.map((detail) => ({ seed, detail })));
  const total = (of: (result: SeedResult) => number) => results.reduce((sum, result) => sum + of(result), 0);
  return {
    seeds: results.length,
    events: total(({ events }) => events),
    simulatedSeconds: total(({ simulatedSeconds }) => simulatedSeconds),
    violations,
    notConverged,
    reached: [...new Set(results.flatMap(({ reached }) => reached))].sort(),
    ok: violations.length === 0 && notConverged.length === 0,
  };
}

/** One line for a seed that passes; for one that fails also its faults and requests, the violations, and the command that reproduces it. */
export function seedReport(result: SeedResult): string {
  const { seed, events, simulatedSeconds, violations, notConverged, history, repro } = result;
  const run = `seed ${seed}: ${events} events, ${simulatedSeconds} s simulated`;
  if (violations.length + notConverged.length === 0) return `${run}, all invariants hold\n`;
  const lines = [
    ...history,
    ...violations.map(({ invariant, at, detail }) => `${invariant} at ${(at / 1e6).toFixed(3)} s: ${detail}`),
    ...notConverged.map((text) => `not converged: ${text}`),
    `to reproduce: ${repro}`,
  ];
  return `${run}, BROKEN\n${lines.map((line) => `  ${line}\n`).join('')}`;
}
