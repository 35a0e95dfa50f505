/** The folders of `src` and what each may import. `imports.test.ts` enforces this table, and writes it into docs/ARCHITECTURE.md. */

export interface Folder {
  /** Below `src`. A file belongs to the longest path that matches it. */
  readonly path: string;
  readonly content: string;
  /**
   * What it may import of the simulation, besides `lib` and itself: paths below `src/sim`, and names from `GROUPS`. Default: all folders above it.
   * Folders that are not part of the simulation may also import each other, upwards.
   */
  readonly imports?: readonly string[];
  /** Folders above it that it must not import. */
  readonly never?: readonly string[];
}

/** Paths that several folders may import. */
export const GROUPS: Readonly<Record<string, readonly string[]>> = {
  "a component's basis": ['kernel', 'k8s/api', 'k8s/client'],
  "a reader's API": [
    'k8s/api',
    'cluster/world.ts',
    'cluster/observe',
    'cluster/spec',
    'cluster/faults',
    'kernel/random.ts',
    'kernel/hash.ts',
  ],
};

const COMPONENT = ["a component's basis"];
const READER = ["a reader's API"];
const SOFTWARE = [...COMPONENT, 'sh', 'k8s/kubectl', 'k8s/manifests', 'linux'];

/** Deterministic code. A folder imports only those above it. */
export const SIMULATION: readonly Folder[] = [
  { path: 'sim/lib', content: 'bytes, time, addresses, YAML, Go templates, options, regular expressions: one of each' },
  { path: 'sim/kernel', content: 'clock, event queue, network, processes, files, statechart runner, trace' },
  { path: 'sim/sh', content: 'one shell for the laptop, the nodes and containers: parser, interpreter, tools, jq' },
  { path: 'sim/k8s/api', content: 'objects: types, defaults, validation, patches, CEL; protocols', imports: [] },
  {
    path: 'sim/k8s/client',
    content: 'client-go: requests, informers, leader election, work queues',
    imports: COMPONENT,
  },
  {
    path: 'sim/k8s/kubectl',
    content: "kubectl, for the laptop's shell and for containers",
    imports: [...COMPONENT, 'sh'],
  },
  {
    path: 'sim/k8s/manifests',
    content: 'building blocks for manifests and charts',
    imports: [...COMPONENT, 'k8s/kubectl'],
  },
  { path: 'sim/k8s/etcd', content: 'etcd: raft, the multi-version store, watches, leases', imports: COMPONENT },
  { path: 'sim/k8s/apiserver', content: 'kube-apiserver', imports: COMPONENT },
  { path: 'sim/k8s/scheduler', content: 'kube-scheduler', imports: COMPONENT },
  { path: 'sim/k8s/controllers', content: 'kube-controller-manager', imports: COMPONENT },
  { path: 'sim/k8s/kubelet', content: 'the kubelet', imports: COMPONENT },
  { path: 'sim/k8s/proxy', content: 'kube-proxy', imports: COMPONENT },
  { path: 'sim/linux', content: 'systemd, netfilter, routes, containerd, CNI, a cloud', imports: [...COMPONENT, 'sh'] },
  { path: 'sim/apps', content: 'what images run, a folder each; the catalogue of images', imports: SOFTWARE },
  {
    path: 'sim/diagnosis',
    content: 'what `why` shares with the rules of add-ons: findings, their subjects, and the interface between the two',
    imports: COMPONENT,
  },
  { path: 'sim/addons', content: 'add-ons, a folder each', imports: [...SOFTWARE, 'apps', 'diagnosis'] },
  {
    path: 'sim/addons/cluster-autoscaler',
    content: "tries out pods with the scheduler's code, like the real one",
    imports: [...SOFTWARE, 'apps', 'diagnosis', 'addons', 'k8s/scheduler'],
  },
  { path: 'sim/cluster', content: 'puts it all together: `world.ts`, spec, bootstrap, faults, invariants, saving' },
];

/** Code that also runs in a browser. */
export const PORTABLE: readonly Folder[] = [
  { path: 'platform', content: 'the interface to the host: files, terminal, exit, compression', imports: [] },
  {
    path: 'shell/released',
    content: 'data that the files of released versions refer to; it never changes',
    imports: READER,
  },
  {
    path: 'shell/why',
    content: 'traces a symptom to its root cause; it examines machines and sends test requests in a copy of the world',
    imports: [
      ...READER,
      ...COMPONENT,
      'linux',
      'diagnosis',
      'addons/addon.ts',
      'addons/addons.ts',
      'cluster/bootstrap',
    ],
  },
  {
    path: 'shell/laptop',
    content:
      'the laptop and the nodes as hosts of `sh`, with their Linux; helm, kubeadm, etcdctl; opens saved sessions',
    imports: [
      ...READER,
      ...SOFTWARE,
      'apps/apps.ts',
      'addons/addon.ts',
      'addons/addons.ts',
      'addons/addons.lazy.ts',
      'cluster/bootstrap',
      'cluster/save',
    ],
  },
  { path: 'shell/boot', content: 'provides a booted cluster: from a snapshot, or by booting it', imports: READER },
  { path: 'lessons', content: 'schema, goals, hints, `verify`, the exam', imports: [...READER, 'k8s/kubectl'] },
  { path: 'ui/words', content: 'lines, times, spans and blocks; no sentence of a feature', imports: READER },
  {
    path: 'ui/cluster',
    content: 'a running world as data: its clock, history and traffic',
    imports: [...READER, 'k8s/kubectl'],
  },
  {
    path: 'ui/pictures',
    content: 'a world as plain data to draw: scene, close-ups, X-ray, replays, controls',
    imports: [...READER, 'k8s/kubectl'],
  },
  {
    path: 'ui/tutor',
    content: 'the tutor without a screen: its modes, its statechart and its views',
    imports: [...READER, 'k8s/kubectl'],
  },
  { path: 'ui/plain', content: 'plain lines for screen readers, in a terminal and in the page', imports: READER },
  { path: 'ui/ink', content: 'Ink on a full screen', imports: READER },
];

/** Code for one platform. */
export const HOSTED: readonly Folder[] = [
  {
    path: 'ui/web',
    content: 'the web page, and the platform in a Web Worker',
    imports: ['k8s/api'],
    never: ['ui/ink'],
  },
  { path: 'host/nodejs', content: 'the platform on Node', imports: [] },
  {
    path: 'host/check',
    content: 'sends manifests to a simulated API server, which may be a copy from a dump',
    imports: [...READER, 'k8s/kubectl', 'cluster/copy'],
  },
  {
    path: 'host/serve',
    content: 'turns HTTPS and gRPC of real clients into simulated requests',
    imports: [...READER, 'kernel/events.ts', 'kernel/io.ts', 'kernel/queue.ts', 'k8s/client'],
  },
  {
    path: 'host/library',
    content: "`createCluster`, the package's entry point for tests; it turns a dump into a spec",
    imports: [...READER, 'cluster/copy'],
  },
  { path: 'host/outside', content: "runs the learner's own program as a real process in a trial", imports: READER },
  {
    path: 'host/dev',
    content: 'benchmarks and fuzzers; some run etcd alone on a kernel',
    imports: [...READER, ...COMPONENT, 'k8s/etcd', 'linux/cni', 'cluster/invariants'],
  },
  { path: 'host/cli', content: 'one file for each command, loaded when it runs', imports: [...READER, 'k8s/kubectl'] },
];

/** Single files that a client or a host of the simulation imports against the table, each with its reason. */
export const EXCEPTIONS: readonly (readonly [folder: string, file: string, reason: string])[] = [
  ['shell/laptop', 'sim/addons/coredns/manifest.ts', 'kubeadm installs CoreDNS'],
  ['shell/laptop', 'sim/addons/nfs-server/exports.ts', '`exportfs` parses `/etc/exports`'],
  ['shell/laptop', 'sim/addons/prometheus/promtool.ts', 'promtool also runs on the laptop'],
  ['lessons', 'sim/cluster/copy/secrets.ts', "a demo's Secrets get the placeholders of a dump's"],
  ['lessons', 'sim/sh/parse/parse.ts', "a demo's command ends where the shell would run it"],
  ['host/nodejs', 'host/outside/editor-home.ts', "the user's editor gets a home like that of their program"],
  ['host/serve', 'sim/k8s/etcd/store/auth.ts', "writes etcd's users into a real snapshot"],
  ['host/dev', 'sim/k8s/apiserver/read/list-options.ts', 'the fuzzer makes up continue tokens'],
];

/** Folders that begin with a README.md on their design and invariants. */
export const DOCUMENTED = [
  ...['kernel', 'sh', 'linux', 'apps', 'addons', 'cluster'].map((name) => `sim/${name}`),
  ...['etcd', 'apiserver', 'scheduler', 'controllers', 'kubelet', 'proxy', 'kubectl'].map((name) => `sim/k8s/${name}`),
  'shell/why',
  'shell/laptop',
  'shell/boot',
  'lessons',
  'ui/tutor',
  'ui/ink',
  'ui/web',
];
