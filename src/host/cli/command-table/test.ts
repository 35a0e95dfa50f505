/** The commands that test manifests, programs and the simulator. */
import { KUBECTL } from '../../serve/context-name.ts';
import type { ListedCommand } from '../command.ts';
import {
  catalogueMark,
  cluster,
  clusters,
  examplesFlag,
  filesFlag,
  incidentKind,
  json,
  seed,
  speed,
  withSecrets,
} from './shared-flags.ts';

export const testCommands: readonly ListedCommand[] = [
  {
    name: 'shell',
    group: 'test',
    summary: 'run a script or a shell against a simulated cluster',
    about: "run a script in the simulated laptop's bash, or open an interactive shell",
    operands: '[FILE | -]',
    flags: [
      { name: 'c', short: 'c', value: 'SCRIPT', about: 'script to run' },
      cluster,
      withSecrets,
      seed,
      {
        name: 'state',
        value: 'FILE',
        about: 'saved session to continue; it is saved again on exit, and a second run waits for that',
      },
      filesFlag,
      examplesFlag,
    ],
    operandLimit: 1,
    example: "k8s-descompuesto shell -c 'kubectl get nodes'",
    load: async () => (await import('../commands/shell.ts')).runShell,
  },
  {
    name: 'serve',
    group: 'test',
    about: 'start a cluster for your own kubectl, helm and etcdctl',
    operands: '',
    flags: [
      cluster,
      withSecrets,
      { name: 'incident', value: 'SEED', about: 'serve this incident, with its ticket and a judge' },
      ...incidentKind,
      catalogueMark,
      { name: 'etcd', about: 'also serve the etcd members (gRPC and JSON over HTTPS)' },
      {
        name: 'kubeconfig',
        value: 'PATH',
        about:
          'kubeconfig to add the cluster to (default: a new file); on exit its entries are removed, and no other context becomes current',
      },
      {
        name: 'port',
        value: 'N',
        about: 'first port on 127.0.0.1; more API servers use the next ones; 0 picks free ports (default 16443)',
      },
      speed,
      seed,
      {
        ...json,
        about:
          'for tests: use free ports, print one JSON line when ready, accept control requests, and exit when stdin closes',
      },
    ],
    operandLimit: 0,
    example: 'k8s-descompuesto serve --cluster ha',
    runsUntilStopped: true,
    more: {
      title: 'Addresses in the cluster exist only in the simulation. To reach',
      rows: async () => [
        ['a Service', `${KUBECTL} port-forward service/NAME 8080:80`],
        ['a NodePort', `${KUBECTL} get --raw /api/v1/nodes/NODE:PORT/proxy/`],
      ],
    },
    load: async () => (await import('../commands/serve.ts')).runServe,
  },
  {
    name: 'check',
    group: 'test',
    summary: 'report which manifests the API server would reject',
    about: 'report which manifests the API server would reject, applying the policies and quotas in the same files',
    operands: '-f FILE|DIR…',
    flags: [
      {
        name: 'file',
        short: 'f',
        value: 'FILE|DIR',
        isList: true,
        about: 'manifests and policies, in any order; folders are read recursively; - reads stdin (repeatable)',
      },
      {
        name: 'namespace',
        short: 'n',
        value: 'NAME',
        about: 'namespace for objects without one; it is created if the files lack it (default: default)',
      },
      {
        name: 'skip',
        value: 'PATH|KIND',
        isList: true,
        about:
          "skip a file, folder or kind, such as charts, '*.json' or ServiceMonitor; the report counts them (repeatable)",
      },
      { name: 'ignore-unknown-kinds', about: 'skip custom resources whose CustomResourceDefinition is missing' },
      cluster,
      withSecrets,
      {
        name: 'output',
        short: 'o',
        value: 'FORMAT',
        choices: ['json', 'junit'],
        about: 'print one JSON or JUnit XML document and nothing else',
      },
    ],
    operandLimit: 0,
    example: 'k8s-descompuesto check -f policies/ -f manifests/',
    load: async () => (await import('../commands/check.ts')).runCheck,
  },
  {
    name: 'schedule',
    group: 'test',
    summary: 'explain on which node a pod would be scheduled',
    about: 'explain where a pod would be scheduled: filters and scores of each node',
    operands: '-f FILE… [POD]',
    flags: [
      {
        name: 'file',
        short: 'f',
        value: 'FILE',
        isList: true,
        about: 'manifests of the pod or workload, and of other objects in the cluster (repeatable)',
      },
      {
        ...cluster,
        about: `cluster to use if the files contain no nodes: ${clusters} (default small); without -f, POD is one of its pods`,
      },
      { name: 'config', value: 'FILE', about: 'file with a KubeSchedulerConfiguration' },
      { name: 'no-validate', about: 'use the objects without validation and defaulting' },
      { name: 'output', short: 'o', value: 'FORMAT', choices: ['json'], about: json.about },
    ],
    operandLimit: 1,
    example: 'k8s-descompuesto schedule -f pod.yaml',
    load: async () => (await import('../commands/schedule.ts')).runSchedule,
  },
  {
    name: 'replay',
    group: 'test',
    about: 'replay a saved session and print its trace',
    operands: 'FILE',
    flags: [{ name: 'until', value: 'T', about: 'stop at this simulated time, such as 90s or 5m' }, json],
    operandLimit: 1,
    example: 'k8s-descompuesto replay monday.session --until 5m',
    load: async () => (await import('../commands/replay.ts')).runReplay,
  },
  {
    name: 'fuzz',
    group: 'test',
    summary: 'test the simulator with random faults',
    about: "check the simulator's invariants with random faults on random clusters",
    operands: '',
    flags: [
      { name: 'etcd', about: 'test only etcd, which is faster, and check that its results are linearizable' },
      { name: 'seeds', value: 'A..B', about: 'range of seeds (default 1..20)' },
      { name: 'minutes', value: 'M', about: 'time limit in minutes' },
      json,
    ],
    operandLimit: 0,
    example: 'k8s-descompuesto fuzz --seeds 1..100 --json',
    load: async () => (await import('../commands/fuzz.ts')).runFuzz,
  },
  {
    name: 'bench',
    group: 'test',
    summary: "run the simulator's benchmarks",
    about: 'run the benchmarks',
    operands: '[NAME…]',
    flags: [
      {
        name: 'against',
        value: 'DIR',
        about:
          'a built checkout or an installed package of another version; the benchmarks marked with * measure both in turns and print the ratio',
      },
      json,
    ],
    operandLimit: Number.POSITIVE_INFINITY,
    example: 'k8s-descompuesto bench first-frame-warm',
    more: {
      title: 'Benchmarks (`etcd` runs all that start with `etcd-`)',
      rows: async () =>
        (await import('../../dev/bench/benchmarks.ts')).benchmarks.map(({ name, what, comparesVersions }) => [
          comparesVersions ? `${name} *` : name,
          what,
        ]),
    },
    load: async () => (await import('../commands/bench.ts')).runBench,
  },
];
