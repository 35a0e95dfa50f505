/** What a person waits for at the command line. Each run is a new process. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Benchmark } from '../benchmark.ts';
import { compared } from '../comparison.ts';
import { largeDump } from '../large-dump.ts';
import { runProgram, type Usage } from '../processes.ts';

const unit = 'ms CPU';
const GET_NODES = ['-c', 'kubectl get nodes'];
/** Their clusters, goals and fixes seldom change, so `--against` compares equal work. */
const VERIFIED = [
  'terminating',
  'service-selector',
  'since-the-move',
  'kubelet-exits',
  'api-crashloop',
  'nine-of-ten',
  'etcd-is-fine',
  'etcd-farewell',
];

/** Measures a command after a first run, which may fill the cache. */
const again = (args: readonly string[], screen?: { until: string }) => async (version: string, cache: string) => {
  await runProgram(version, args, { cache, ...screen, mayFinish: true });
  return async () => (await runProgram(version, args, { cache, ...screen })).cpuMs;
};

const opening = (lesson: string) => again(['learn', lesson], { until: 'laptop:~$' });

const dump = (figure: (usage: Usage) => number) => async (version: string, folder: string) => async () => {
  const file = join(folder, 'dump.json');
  writeFileSync(file, largeDump());
  return figure(await runProgram(version, ['shell', '--cluster', file, ...GET_NODES]));
};

export const commandBenchmarks: readonly Benchmark[] = [
  compared(
    {
      name: 'lesson-open',
      what: 'CPU time of `learn first-look` until its first step is on the screen and its cluster is ready.',
      unit,
      measures: 'time',
      rounds: 5,
    },
    opening('first-look'),
  ),
  compared(
    {
      name: 'lesson-open-ha',
      what: 'The same for `etcd-quorum`, whose cluster is not in the package, after the tutor has prepared it in the background.',
      unit,
      measures: 'time',
      rounds: 5,
    },
    opening('etcd-quorum'),
  ),
  compared(
    {
      name: 'shell-small',
      what: "CPU time of `shell -c 'kubectl get nodes'`.",
      unit,
      measures: 'time',
      rounds: 7,
    },
    again(['shell', ...GET_NODES]),
  ),
  compared(
    {
      name: 'shell-lab',
      what: 'The same with `--cluster lab`, from the second time.',
      unit,
      measures: 'time',
      rounds: 5,
    },
    again(['shell', '--cluster', 'lab', ...GET_NODES]),
  ),
  compared(
    {
      name: 'shell-state',
      what: 'The same with `--state` and a session that has run for an hour.',
      unit,
      measures: 'time',
      rounds: 3,
    },
    async (version, state) => {
      const shell = (...args: string[]) =>
        runProgram(version, ['shell', '--state', join(state, 'hour.k8sd'), ...args], { state });
      await shell('-c', 'kubectl create deployment web --image=nginx:1.27 --replicas=3; sleep 3600');
      return async () => (await shell(...GET_NODES)).cpuMs;
    },
  ),
  compared(
    {
      name: 'dump-time',
      what: 'The same with the dump of a cluster with 3,000 pods as `--cluster`.',
      unit: 's CPU',
      measures: 'time',
      rounds: 1,
    },
    dump(({ cpuMs }) => cpuMs / 1_000),
  ),
  compared(
    { name: 'dump-memory', what: 'Peak memory of that command.', unit: 'MB', measures: 'size', rounds: 1 },
    dump(({ megabytes }) => megabytes),
  ),
  compared(
    {
      name: 'verify',
      what: 'CPU time of `verify` for eight lessons with one seed each, without the cache.',
      unit: 's CPU',
      measures: 'time',
      rounds: 3,
    },
    async (version) => async () =>
      (await runProgram(version, ['verify', ...VERIFIED, '--seeds', '1', '--jobs', '1'])).cpuMs / 1_000,
  ),
];
