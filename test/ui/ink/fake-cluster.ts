/** A small fake cluster and lesson without a simulation, for tests of the screens. */

import { noLessons } from '../../../src/host/dev/no-lessons.ts';
import { laptopPlace } from '../../../src/shell/laptop/terminals/place.ts';
import type { Hop } from '../../../src/sim/cluster/observe/hops.ts';
import type { TraceRow } from '../../../src/sim/cluster/observe/trace.ts';
import { FAULTS } from '../../../src/sim/cluster/world.ts';
import type { Language } from '../../../src/sim/lib/language.ts';
import type { ClusterView, NodeView, XRayView } from '../../../src/ui/cluster/parts-view.ts';
import type { HistoryProvider } from '../../../src/ui/cluster/time/history-view.ts';
import { PauseHolders } from '../../../src/ui/cluster/time/pause-holders.ts';
import type { TrafficView } from '../../../src/ui/cluster/time/traffic-view.ts';
import type { WhyLineView } from '../../../src/ui/cluster/why-view.ts';
import type { TerminalModel } from '../../../src/ui/ink/terminal-model.ts';
import { createTheme } from '../../../src/ui/ink/theme.ts';
import { createState, type TutorState } from '../../../src/ui/tutor/app/statechart/state.ts';
import { textFor } from '../../../src/ui/tutor/app/text/text.ts';
import { policyOf } from '../../../src/ui/tutor/core/policy.ts';
import type { ClusterProvider } from '../../../src/ui/tutor/live-cluster/cluster-provider.ts';
import { noCluster } from '../../../src/ui/tutor/live-cluster/static-cluster.ts';
import type { LessonSummary } from '../../../src/ui/tutor/modes/course/lesson-summary.ts';
import type { LessonRun } from '../../../src/ui/tutor/modes/lesson/open/open-lesson.ts';
import type { LessonView } from '../../../src/ui/tutor/modes/lesson/view/step-view.ts';
import { emptyOverview } from '../../../src/ui/tutor/modes/practice/empty-overview.ts';
import type { LessonProvider } from '../../../src/ui/tutor/modes/workspaces/lesson-provider.ts';
import { createEditor } from '../../../src/ui/tutor/prompt/shell/line-editor.ts';
import { createScrollback, print } from '../../../src/ui/tutor/prompt/shell/scrollback.ts';
import type { Health } from '../../../src/ui/words/health.ts';
import { inMode } from '../tutor/modes/lesson/in-mode.ts';
import { website } from './scene/by-node-samples.ts';

const part = (host: string, name: string, chartState: string, health: Health = 'good') => ({
  id: `${host}/${name}`,
  host,
  name,
  state: 'running' as const,
  chartState,
  health,
  isLeader: chartState === 'leader' || chartState === 'leading',
});

const worker = (name: string, health: Health = 'good'): NodeView => ({
  name,
  role: 'worker',
  health,
  state: health === 'good' ? 'Ready' : 'NotReady',
  parts: [
    part(name, 'kubelet', health === 'good' ? 'syncing' : 'stopped', health === 'good' ? 'good' : 'off'),
    part(name, 'kube-proxy', 'synced'),
  ],
});

const websites = { en: website(), es: website(undefined, {}, 'es') };

export const fakeCluster: ClusterView = {
  name: 'small',
  services: 2,
  nodes: [
    {
      name: 'cp-1',
      role: 'control-plane',
      health: 'good',
      state: 'Ready',
      parts: [
        part('cp-1', 'etcd', 'leader'),
        part('cp-1', 'kube-apiserver', 'serving'),
        part('cp-1', 'kube-scheduler', 'leading'),
        part('cp-1', 'kube-controller-manager', 'leading'),
        part('cp-1', 'kubelet', 'syncing'),
        part('cp-1', 'kube-proxy', 'synced'),
      ],
    },
    worker('node-1'),
    worker('node-2', 'broken'),
    worker('node-3'),
  ],
  pods: [
    {
      namespace: 'default',
      name: 'web-7d4b9c6f5-abcde',
      node: 'node-1',
      health: 'good',
      state: 'Running',
      ready: '1/1',
      restarts: 0,
    },
    {
      namespace: 'default',
      name: 'web-7d4b9c6f5-fghij',
      node: 'node-3',
      health: 'broken',
      state: 'CrashLoopBackOff',
      ready: '0/1',
      restarts: 4,
    },
    {
      namespace: 'default',
      name: 'evil\x1b]52;c;aGk=\x07name',
      node: '',
      health: 'working',
      state: 'Pending',
      ready: '0/1',
      restarts: 0,
    },
    {
      namespace: 'kube-system',
      name: 'coredns-5d78c9869d-x2x2x',
      node: 'node-1',
      health: 'good',
      state: 'Running',
      ready: '1/1',
      restarts: 0,
    },
    {
      namespace: 'kube-system',
      name: 'etcd-cp-1',
      node: 'cp-1',
      health: 'good',
      state: 'Running',
      ready: '1/1',
      restarts: 0,
    },
  ],
};

const trace: readonly TraceRow[] = [
  { atUs: 41_100_000, from: 'kubelet@node-1', to: 'kube-apiserver@cp-1', what: 'PUT leases/node-1', kind: 'call' },
  {
    atUs: 41_150_000,
    from: 'kube-apiserver@cp-1',
    to: 'etcd@cp-1',
    what: 'txn /registry/leases/kube-node-lease/node-1',
    kind: 'call',
  },
  { atUs: 41_900_000, from: 'you', to: 'node-2', what: 'stop kubelet', kind: 'fault' },
  { atUs: 42_000_000, from: 'etcd@cp-1', to: '', what: 'follower → leader', kind: 'state' },
];

const created: Hop = { from: 'laptop', to: 'cp-1/kube-apiserver', act: 'create', object: 'Deployment web' };

/** Messages just after a Deployment was created, while a kubelet is notified of its first pod. */
const traffic: TrafficView = {
  flying: [{ from: 'cp-1/kube-apiserver', to: 'node-1/kubelet', act: 'isNew', object: 'Pod web-7d4b9c6f5-abcde' }],
  progress: 0.7,
  arrived: [
    { ...created, atUs: 41_001_000 },
    { from: 'cp-1/kube-apiserver', to: 'cp-1/etcd', act: 'store', object: 'Deployment web', atUs: 41_001_400 },
    {
      from: 'cp-1/kube-scheduler',
      to: 'cp-1/kube-apiserver',
      act: 'bind',
      object: 'Pod web-7d4b9c6f5-abcde → node-1',
      atUs: 41_004_000,
    },
  ],
  busy: new Set(),
};

const xray: XRayView = {
  part: part('cp-1', 'etcd', 'leader'),
  machine: 'raft',
  initial: 'follower',
  current: 'leader',
  states: [
    {
      name: 'follower',
      transitions: [
        { label: 'after electionTimeout', guard: '', target: 'preCandidate' },
        { label: 'HEARTBEAT', guard: '', target: 'follower' },
      ],
    },
    {
      name: 'preCandidate',
      transitions: [
        { label: 'VOTE', guard: 'hasMajority', target: 'candidate' },
        { label: 'HEARTBEAT', guard: '', target: 'follower' },
      ],
    },
    {
      name: 'candidate',
      transitions: [
        { label: 'VOTE', guard: 'hasMajority', target: 'leader' },
        { label: 'after electionTimeout', guard: '', target: 'preCandidate' },
      ],
    },
    { name: 'leader', transitions: [{ label: 'HIGHER_TERM', guard: '', target: 'follower' }] },
  ],
  recent: [
    { atUs: 42_000_000, event: 'VOTE', sender: 'etcd@cp-2', from: 'candidate', to: 'leader', causes: [] },
    {
      atUs: 41_990_000,
      event: 'VOTE',
      sender: 'etcd@cp-3',
      from: 'preCandidate',
      to: 'candidate',
      causes: [{ atUs: 41_900_000, from: 'you', to: 'cp-1', what: 'stop etcd', kind: 'fault' }],
    },
  ],
  memory: [
    { key: 'term', value: '3' },
    { key: 'commitIndex', value: '841' },
    { key: 'votedFor', value: 'cp-1' },
  ],
};

export function fakeProvider(): ClusterProvider & { view: ClusterView } {
  const clock = { atUs: 42_000_000, isPaused: false, speed: 10, earliestUs: 0 };
  const setPaused = (isPaused: boolean) => {
    clock.isPaused = isPaused;
  };
  const provider = {
    view: fakeCluster,
    revision: 1,
    repro: 'made up',
    crashes: [],
    revealed: { files: [], unread: [], used: [], isCopy: false },
    shared: () => undefined,
    name: fakeCluster.name,
    second: 0,
    cluster: () => provider.view,
    trace: (count: number) => trace.slice(-count),
    traffic: () => traffic,
    clock: () => ({ ...clock }),
    xray: (id: string) => (id === 'cp-1/etcd' ? xray : undefined),
    inspect: (id: string) =>
      id === 'cp-1/etcd'
        ? {
            id,
            health: 'good' as const,
            state: 'leader',
            tabs: ['machine' as const, 'raft' as const],
            view: { kind: 'machine' as const, charts: [{ title: '', ...xray }], ...xray, atUs: 42_000_000 },
          }
        : undefined,
    subjects: () => ['cp-1/etcd', 'cp-1/kube-scheduler'],
    shell: () => ({
      prompt: () => 'laptop:~$ ',
      place: () => laptopPlace,
      run: async (line: string, write: (text: string) => void) => {
        if (line === 'crash')
          setTimeout(() => {
            throw new Error('made to crash');
          }, 0);
        write(`you said ${line}\n`);
        return 0;
      },
      complete: async (line: string, cursor: number) => {
        const from = line.lastIndexOf(' ', cursor - 1) + 1;
        return {
          from,
          candidates: ['kubectl', 'kubeadm', 'pods'].filter((word) => word.startsWith(line.slice(from, cursor))),
        };
      },
    }),
    pass: (elapsedMs: number) => {
      if (clock.isPaused) return;
      clock.atUs += elapsedMs * 1000 * clock.speed;
      provider.revision++;
    },
    setPaused,
    pauses: new PauseHolders({ clock: () => clock, setPaused }),
    setSpeed: (speed: number) => {
      clock.speed = speed;
    },
    step: () => {
      clock.atUs += 1000;
    },
    moment: () => ({ atUs: 0, inputs: 0 }),
    returnTo: () => {},
    letPass: () => {},
    arrive: () => {},
    rewind: (byUs: number) => {
      clock.atUs = Math.max(0, clock.atUs - byUs);
      clock.isPaused = true;
    },
    undo: () => undefined,
    history: {
      commands: [],
      changeCount: 0,
      marks: () => [
        { atUs: 12_000_000, kind: 'command', subject: '', what: 'kubectl apply -f web.yaml' },
        { atUs: 20_000_000, kind: 'fault', subject: '', what: 'power node-2' },
        { atUs: 31_000_000, kind: 'node', subject: 'node-2', what: 'Ready → NotReady' },
        {
          atUs: 31_000_000,
          kind: 'warning',
          subject: 'pod default/web-7d4b9c6f5-fghij',
          what: 'NodeNotReady: Node is not ready',
        },
      ],
      nowUs: 42_000_000,
      lookingAtUs: 30_000_000,
      look: () => {},
      differences: () => [
        {
          kind: 'host',
          change: 'changed',
          subject: 'node-2',
          fields: [{ path: 'powered', before: 'true', after: 'false' }],
        },
        { kind: 'object', change: 'removed', subject: 'service default/web', fields: [] },
      ],
      fork: () => {},
      others: [],
      takeOther: () => {},
      note: () => {},
      typed: () => {},
    } satisfies HistoryProvider as HistoryProvider,
    seek: () => {},
    why: () => ({ name: '', lines: fakeWhy }),
    controls: () => [],
    shownControls: () => [],
    stage: (language: Language) => websites[language],
    asksForStage: () => false,
    scene: noCluster.scene,
    faults: {
      broken: () => [{ number: 1, name: 'power node-2' }],
      next: () => ({ asks: 'KIND', words: ['kill', 'power', 'cut'] }),
      about: (kind: string, language: Language) =>
        FAULTS.find((fault) => fault.kind === kind)?.words[language].what ?? '',
    },
    save: () => '{}',
    attach: async () => 'nothing to attach to',
  };
  return provider;
}

const fakeWhy: readonly WhyLineView[] = [
  { depth: 0, text: 'service/web finds pods, but none is ready.', atUs: undefined, isRoot: false },
  { depth: 1, text: 'node-2 has no power.', atUs: undefined, isRoot: false },
  { depth: 2, text: 'somebody injected the fault “power node-2”', atUs: 20_000_000, isRoot: true },
];

export const fakeLessons: readonly LessonSummary[] = [
  {
    id: 'first-look',
    track: 'tour',
    level: 1,
    minutes: 5,
    title: 'A first look inside',
    subject: 'The parts of a cluster',
    summary: 'Meet every part of a cluster and see who talks to whom.',
    standing: 'solved',
    certs: ['CKA/services'],
    mode: 'fix',
    isNext: false,
  },
  {
    id: 'etcd-quorum',
    track: 'etcd',
    level: 2,
    minutes: 8,
    title: 'Losing the leader, then the quorum',
    subject: 'etcd: quorum',
    summary: 'Three members agree by majority. Take the leader away, then one more.',
    standing: 'started',
    certs: ['CKA/services'],
    mode: 'fix',
    isNext: true,
  },
  {
    id: 'service-selector-mismatch',
    track: 'proxy',
    level: 1,
    minutes: 6,
    title: 'A Service that leads nowhere',
    subject: 'Services: selectors',
    summary: 'Everything runs and nothing answers.',
    standing: 'new',
    certs: ['CKA/services'],
    mode: 'fix',
    isNext: false,
  },
];

export const fakeLesson: LessonView = {
  ...inMode('lesson'),
  id: 'service-selector-mismatch',
  title: 'A Service that leads nowhere',
  subject: 'Services: selectors',
  stepIndex: 2,
  stepCount: 4,
  kind: 'do',
  text: 'The web team deployed **web 2.3** at 14:02. Since then `curl http://web` does not answer.\n\n- The pods run.\n- The Service exists.\n\nFind out why, and repair it.',
  question: undefined,
  verdicts: [],
  remarks: [],
  goals: [
    { text: 'The client pod reaches http://web with status 200', state: 'open', detail: 'no endpoints' },
    { text: 'It holds for 10 seconds', state: 'holding', detail: '4 s to go' },
  ],
  changeLog: ['14:02 web: version 2.3 rolled out'],
  hints: ['Look at where the Service sends its traffic.'],
  solution: [],
  commands: ['kubectl get endpointslices'],
  canHint: true,
  hintInSeconds: 0,
  show: [],
  isStepDone: false,
  isSolved: false,
  isFinished: false,
  hasMore: false,
  allGoals: ['The client pod reaches http://web with status 200', 'It holds for 10 seconds'],
  taskStep: 2,
  stepAfterRepair: undefined,
};

export const fakeQuestion: LessonView = {
  ...fakeLesson,
  stepIndex: 1,
  kind: 'predict',
  text: 'What do you expect to be wrong?',
  goals: [],
  changeLog: [],
  hints: [],
  question: {
    options: [
      { id: 'dns', text: 'The name web does not resolve' },
      { id: 'selector', text: 'The Service selects no pods' },
      { id: 'proxy', text: 'kube-proxy has stopped' },
    ],
    chosen: undefined,
    answer: undefined,
    isOpen: true,
    seen: undefined,
  },
};

export function fakeLessonProvider(): LessonProvider {
  return {
    ...noLessons,
    list: () => fakeLessons,
    start: async (id) => (fakeLessons.some((lesson) => lesson.id === id) ? fakeRun() : undefined),
  };
}

function fakeRun(): LessonRun {
  const cluster = fakeProvider();
  let chosen: string | undefined;
  let stepIndex = 1;
  return {
    id: fakeLesson.id,
    isFinished: false,
    cluster,
    view: () => {
      if (stepIndex === 1 && fakeQuestion.question) {
        const answer = chosen === undefined ? undefined : 'selector';
        return {
          ...fakeQuestion,
          question: {
            ...fakeQuestion.question,
            chosen,
            answer,
            reply: 'No pod carries that label.',
            isOpen: chosen === undefined,
          },
        };
      }
      return { ...fakeLesson, stepIndex };
    },
    next: () => {
      stepIndex = Math.min(3, stepIndex + 1);
    },
    back: () => {
      stepIndex = Math.max(1, stepIndex - 1);
    },
    answer: (id) => {
      chosen = id;
    },
    hint: () => {},
    nameCause: () => {},
    peek: () => {},
    showMore: () => {},
    component: () => 'cp-1/etcd',
    autoplay: { answer: 'selector', commands: ['kubectl label pod web app=web'] },
    arrival: 'new',
    arrivalNotes: { keptAside: undefined, lost: [], hasOldCluster: false },
    extension: undefined,
    attempt: undefined,
    isContinuedElsewhere: () => false,
    isRefused: () => false,
    prepareHint: () => undefined,
    prepareSolution: () => undefined,
    skip: () => {},
    giveUp: () => ({ id: fakeLesson.id, kind: 'lesson', outcome: 'skipped', skills: [], at: '' }),
    noteView: () => {},
    noteAdvice: () => {},
    noteOffer: () => {},
    commands: () => [],
    tryInCopy: async () => undefined,
    linksFound: () => [],
    follow: () => {},
    prepareNext: () => undefined,
    keepRepair: () => {},
    timeline: { isOpen: false, bringBackExperiment: () => false } as LessonRun['timeline'],
    keep: () => undefined,
    typedBefore: [],
    saveProblem: undefined,
    restart: async () => {
      stepIndex = 1;
      chosen = undefined;
    },
    goToGoal: async () => {},
    watch: () => {},
    skipWatch: async () => {},
    tick: async () => {},
  };
}

/** The first screen, unless `scene` names another one or an overlay. */
export function fakeModel(changes: Partial<TutorState> = {}, model: Partial<TerminalModel> = {}): TerminalModel {
  const state: TutorState = {
    ...createState('en'),
    why: { name: '', lines: fakeWhy, row: 2, isTrying: true },
    menu: { kind: 'faults', path: [], row: 2 },
    lesson: model.lesson,
    ...changes,
  };
  const scrollback = createScrollback();
  print(
    scrollback,
    'NAME     STATUS   ROLES           AGE   VERSION\ncp-1     Ready    control-plane   42s   v1.36.2\n',
  );
  const editor = { ...createEditor(), line: 'kubectl get nodes', cursor: 17 };
  return {
    screen: 'welcome',
    policy: policyOf(model.screen ?? 'welcome', model.lesson),
    step: undefined,
    isImprovising: false,
    overlay: undefined,
    window: undefined,
    isLoading: false,
    state,
    theme: createTheme({ hasColour: false, isAscii: false }),
    text: textFor(state.language),
    cluster: fakeProvider(),
    found: () => [],
    allLessons: fakeLessons,
    overview: () => emptyOverview,
    lesson: state.lesson,
    terminal: { scrollback, editor, prompt: 'laptop:~$ ', place: laptopPlace, isBusy: false },
    progressPath: '/home/you/.local/state/k8s-descompuesto',
    savedMoments: () => [],
    sandboxPath: () => undefined,
    ...model,
  };
}
