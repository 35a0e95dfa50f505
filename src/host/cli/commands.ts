/** The table of commands; --help and the flag parser read it. */
import { AREAS } from '../../lessons/incidents/plan.ts';
import { MODELLED_RELEASE } from '../../sim/cluster/spec/releases.ts';
import { KUBECTL } from '../serve/context-name.ts';
import type { Command, ListedCommand } from './command.ts';
import type { Flag, Parsed } from './flags.ts';

const language: Flag = {
  name: 'lang',
  value: 'LANG',
  choices: ['es', 'en'],
  about: 'language (default: K8SD_LANG, in the tutor your last choice, else the locale)',
};
const json: Flag = { name: 'json', about: 'print one JSON document and nothing else' };
const seed: Flag = { name: 'seed', value: 'N', about: 'random seed (default 1)' };
const speed: Flag = { name: 'speed', value: 'N', about: 'simulated seconds per real second (1–1000)' };
const clusters = 'single, small, ha, big, lab, bare, cloud, pair, a cluster file, or a dump (kubectl get … -A -o yaml)';
const cluster: Flag = { name: 'cluster', value: 'NAME|FILE', about: `${clusters} (default small)` };
const withSecrets: Flag = { name: 'with-secrets', about: 'with a dump as --cluster: keep the values of its Secrets' };
const lessonFolders: Flag = {
  name: 'lessons',
  value: 'DIR',
  isList: true,
  about: 'folder with your own lessons, or the file of a demo (repeatable)',
};
export const examplesFlag: Flag = {
  name: 'examples',
  value: 'DIR',
  about: 'your checkout of kubernetes/website, for the files at k8s.io/examples (default: K8SD_EXAMPLES)',
};
const filesFlag: Flag = {
  name: 'files',
  value: 'DIR',
  about: "a folder whose files appear in the laptop's home; nothing is written back",
};
const demoFiles: Flag = { ...filesFlag, about: "the folder that a demo's commands read (default: that of its file)" };
const ownProgram: readonly Flag[] = [
  {
    name: 'run',
    value: 'COMMAND',
    about:
      'test your own program for my-scheduler, my-controller or my-operator, in any language; it runs on your computer, in the folder of --files or else the current one, and must use the cluster and the client certificate in KUBECONFIG',
  },
  {
    name: 'starter',
    value: 'LANGUAGE',
    choices: ['python', 'javascript'],
    about: 'write a first program for --run into that folder; never overwrites a file',
  },
];

export function hasOwnProgram({ values }: Parsed): boolean {
  return ownProgram.some(({ name }) => values.has(name));
}

const listening: readonly Flag[] = [
  {
    name: 'host',
    value: 'ADDRESS',
    about: 'address to listen on (default 127.0.0.1); 0.0.0.0 accepts connections from your whole network',
  },
  { name: 'port', value: 'N', about: 'port to listen on (default 8036, or the next free one)' },
];
const incidentKind: readonly Flag[] = [
  { name: 'level', value: 'N', about: 'number of causes of the incident: 1, 2 or 3' },
  { name: 'area', value: 'AREA', choices: AREAS, about: 'area of its causes' },
];
const catalogueMark: Flag = {
  name: 'catalogue',
  value: 'MARK',
  about: 'the mark from a shared line; warns if your causes differ',
};
/** Flags of every command that opens the tutor. */
const screen: readonly Flag[] = [
  { name: 'no-alt-screen', about: "do not switch to the terminal's alternate screen" },
  { name: 'large', about: 'large print for a projector (L toggles it on the first screen)' },
  { name: 'screen-reader', about: 'print plain lines of text, for a screen reader' },
];

/** Runs when no command is named. */
export const tutorCommand: Command = {
  name: '',
  about: 'open the tutor, full screen',
  operands: '',
  flags: [
    language,
    lessonFolders,
    { ...cluster, about: `start in a sandbox with this cluster: ${clusters}` },
    withSecrets,
    { name: 'state', value: 'FILE', about: 'start in a sandbox from a saved session or a shared text' },
    { ...filesFlag, about: 'start in a sandbox whose home shows the files of this folder; nothing is written back' },
    examplesFlag,
    ...screen,
  ],
  operandLimit: 0,
  example: 'npx k8s-descompuesto --lang es',
  runsUntilStopped: true,
  load: async () => (await import('./commands/tutor.ts')).runTutor,
};

export const commands: readonly ListedCommand[] = [
  {
    name: 'learn',
    group: 'learn',
    summary: 'open a lesson or a project',
    about: 'open a lesson or a Markdown file of yours, play it automatically, or present it to an audience',
    operands: '[LESSON|FILE…]',
    takesLessons: true,
    flags: [
      { name: 'auto', about: 'play the first solution automatically; without a terminal, print a transcript' },
      {
        name: 'on',
        value: 'CONTEXT',
        about: 'run the lesson on the real cluster of this kubeconfig context, in a namespace of its own; asks first',
      },
      {
        name: 'present',
        about: 'present one or more lessons step by step, from the start; your progress does not change',
      },
      {
        name: 'minutes',
        value: 'N',
        about: 'length of the talk; selects the short version of a lesson, if it has one; `notes` shows the time left',
      },
      {
        name: 'link',
        value: 'URL',
        about:
          'with --present: URL to show on the last slide, with its QR code; with --export: URL of the web page with these lessons',
      },
      { name: 'speaker', value: 'TEXT', about: 'with --present: "NAME, CONTACT" for the first and the last slide' },
      {
        name: 'room',
        about: 'with --present: the audience follows in their browsers, each with a cluster of their own',
      },
      {
        name: 'browser',
        about: 'with --present: show the talk in a browser; prints the links to the talk and its notes',
      },
      ...listening,
      {
        name: 'export',
        value: 'FORMAT',
        choices: ['html', 'md'],
        about: 'print the played lessons as one file: texts, commands, output, map and solution',
      },
      { name: 'record', value: 'FILE', about: 'record the terminal as an asciicast; never overwrites a file' },
      language,
      speed,
      lessonFolders,
      { name: 'watch', about: 'reload the lesson when its files change, keeping your place' },
      {
        ...filesFlag,
        about:
          'with a project: the folder that holds its files, and those of later projects; it is created if missing. With a demo: the folder that its commands read (default: that of its file)',
      },
      ...ownProgram,
      examplesFlag,
      ...screen,
    ],
    operandLimit: Number.POSITIVE_INFINITY,
    example: 'k8s-descompuesto learn first-look --lang es',
    more: {
      title: 'Your own demo, from a Markdown file or a shell script',
      rows: async () => [
        ['present it', 'k8s-descompuesto learn talk.md --present'],
        ['write it', 'k8s-descompuesto learn talk.md --present --watch'],
        ['rehearse it', 'k8s-descompuesto verify talk.md'],
      ],
    },
    load: async () => (await import('./commands/learn.ts')).runLearn,
  },
  {
    name: 'practice',
    group: 'learn',
    summary: "do today's exercises, or those of one skill",
    about: "play today's exercises, ten minutes at most; or those of one skill; `hardening` plays the hardening drills",
    operands: '[SKILL]',
    flags: [language, speed, lessonFolders, examplesFlag, ...screen],
    operandLimit: 1,
    example: 'k8s-descompuesto practice services',
    runsUntilStopped: true,
    load: async () => (await import('./commands/practice.ts')).runPractice,
  },
  {
    name: 'incident',
    group: 'learn',
    summary: 'be on call: find and repair an outage',
    about:
      'be on call for an outage that is drawn from a seed; without --seed, continue your last incident or get a new one',
    operands: '',
    flags: [
      { name: 'seed', value: 'N', about: 'the same number gives the same incident with the same catalogue' },
      { name: 'today', about: "take the seed from today's date in UTC, and ignore packs" },
      ...incidentKind,
      catalogueMark,
      { name: 'room', about: 'let a room play it in their browsers, and show their progress' },
      ...listening,
      { ...json, about: 'print the ticket, the causes and a solution as one JSON document, and open no screen' },
      language,
      lessonFolders,
      ...screen,
    ],
    operandLimit: 0,
    example: 'k8s-descompuesto incident --today --level 2',
    runsUntilStopped: true,
    load: async () => (await import('./commands/incident.ts')).runIncident,
  },
  {
    name: 'exam',
    group: 'learn',
    summary: 'take a practice exam for the CKA or CKAD',
    about: `practise for the CKA or CKAD exam on Kubernetes ${MODELLED_RELEASE}, against the clock: full screen in a terminal, where the same command continues an unfinished exam; otherwise plain lines`,
    operands: '[cka | ckad]',
    flags: [
      { name: 'tasks', value: 'N', about: 'number of tasks (default 16)' },
      { name: 'minutes', value: 'N', about: 'time limit (default 7.5 minutes per task)' },
      { name: 'seed', value: 'N', about: 'random seed: the same number gives the same exam' },
      { ...json, about: 'print the result as one JSON document; everything else goes to stderr' },
      language,
      lessonFolders,
      examplesFlag,
      ...screen.filter(({ name }) => name !== 'large'),
    ],
    operandLimit: 1,
    example: 'k8s-descompuesto exam cka --tasks 4',
    runsUntilStopped: true,
    load: async () => (await import('./commands/exam.ts')).runExam,
  },
  {
    name: 'web',
    group: 'learn',
    about: 'serve the tutor as a web page; its cluster runs in the browser',
    operands: '',
    flags: [
      ...listening,
      { name: 'lesson', value: 'ID', about: 'lesson that the page opens first' },
      {
        name: 'out',
        value: 'DIR',
        about: 'write the page and its prepared lessons as static files for any web server',
      },
      { name: 'link', value: 'URL', about: 'URL at which the site will be published; link previews need it' },
      { ...language, about: "language (default: that of the visitor's browser)" },
      lessonFolders,
      demoFiles,
    ],
    operandLimit: 0,
    example: 'k8s-descompuesto web --lesson first-look',
    runsUntilStopped: true,
    load: async () => (await import('./commands/web.ts')).runWeb,
  },
  {
    name: 'notes',
    group: 'present',
    summary: 'show speaker notes and a clock in a second terminal',
    about: 'show speaker notes and a clock for `learn --present` in a second terminal',
    operands: '[LESSON|FILE]',
    takesLessons: true,
    flags: [language, lessonFolders],
    operandLimit: 1,
    example: 'k8s-descompuesto notes',
    runsUntilStopped: true,
    load: async () => (await import('./commands/notes.ts')).runNotes,
  },
  {
    name: 'play',
    group: 'present',
    summary: 'play a recorded talk',
    about: 'play a recorded talk; press a key to continue after each pause',
    operands: 'FILE',
    flags: [],
    operandLimit: 1,
    example: 'k8s-descompuesto play talk.cast',
    runsUntilStopped: true,
    load: async () => (await import('./commands/play.ts')).runPlay,
  },
  {
    name: 'handout',
    group: 'present',
    about: 'print lessons as one HTML page with every command and answer',
    operands: 'LESSON|FILE…',
    takesLessons: true,
    flags: [
      { name: 'link', value: 'URL', about: 'URL of the web page with these lessons; the handout links to it' },
      language,
      lessonFolders,
      demoFiles,
    ],
    operandLimit: Number.POSITIVE_INFINITY,
    example: 'k8s-descompuesto handout press-enter etcd-quorum > talk.html',
    load: async () => (await import('./commands/handout.ts')).runHandout,
  },
  {
    name: 'lessons',
    group: 'learn',
    about: 'list the lessons and your progress',
    operands: '',
    flags: [json, language, lessonFolders],
    operandLimit: 0,
    example: 'k8s-descompuesto lessons',
    load: async () => (await import('./commands/lessons.ts')).runLessons,
  },
  {
    name: 'skills',
    group: 'learn',
    about: 'show which skills are solid, which are weak, and what to do next',
    operands: '',
    flags: [json, language],
    operandLimit: 0,
    example: 'k8s-descompuesto skills',
    load: async () => (await import('./commands/skills.ts')).runSkills,
  },
  {
    name: 'try',
    group: 'learn',
    summary: 'test your files or your program for a project',
    about: 'run the trials of a project on the files of a folder, or on a program of yours; exit status 1 if one fails',
    operands: 'PROJECT',
    flags: [
      { ...filesFlag, about: 'the folder with your files' },
      { name: 'stage', value: 'N', about: 'try only this stage' },
      ...ownProgram,
      { ...speed, about: `with --run: ${speed.about}; default 1, because your program does not get faster` },
      json,
      language,
      seed,
      lessonFolders,
    ],
    operandLimit: 1,
    example: 'k8s-descompuesto try my-cafe --files cafe',
    load: async () => (await import('./try/try.ts')).runTry,
  },
  {
    name: 'new-lesson',
    group: 'write',
    about: 'create a new lesson from a template',
    operands: 'ID',
    flags: [
      { name: 'folder', value: 'DIR', about: 'where to create it (default: the current folder)' },
      {
        name: 'built-in',
        value: 'TRACK',
        about: 'in a clone of the project: add it to the end of this built-in track',
      },
    ],
    operandLimit: 1,
    example: 'k8s-descompuesto new-lesson broken-service',
    load: async () => (await import('./commands/new-lesson.ts')).runNewLesson,
  },
  {
    name: 'verify',
    group: 'write',
    summary: 'rehearse a demo, or test that lessons can be solved',
    about:
      'test that lessons, exercises and exam tasks start unsolved, that their solutions pass and that wrong fixes do not; rehearse a demo, and warn of each line that fails',
    operands: '[LESSON|FILE…]',
    takesLessons: true,
    flags: [
      {
        name: 'seeds',
        value: 'N|A..B',
        about:
          "how many random seeds to test, starting with the lesson's own (default 3: those that learners get; 1 for an exercise), or a range",
      },
      { name: 'incidents', value: 'A..B', about: 'instead, prove the incidents of these seeds, at all levels in turn' },
      ...incidentKind,
      { name: 'causes', about: 'instead, prove each cause of incidents alone; operands name causes' },
      { name: 'jobs', value: 'N', about: 'number of threads (default one per core, at most 8)' },
      json,
      lessonFolders,
      demoFiles,
    ],
    operandLimit: Number.POSITIVE_INFINITY,
    example: 'k8s-descompuesto verify first-look --seeds 5',
    load: async () => (await import('./commands/verify.ts')).runVerify,
  },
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
      { name: 'state', value: 'FILE', about: 'saved session to continue; it is saved again on exit' },
      filesFlag,
      examplesFlag,
    ],
    operandLimit: 1,
    example: "k8s-descompuesto shell -c 'kubectl get nodes'",
    load: async () => (await import('./commands/shell.ts')).runShell,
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
        about: 'kubeconfig to add the cluster to (default: a new file); its entries are removed on exit',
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
    load: async () => (await import('./commands/serve.ts')).runServe,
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
    load: async () => (await import('./commands/check.ts')).runCheck,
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
    load: async () => (await import('./commands/schedule.ts')).runSchedule,
  },
  {
    name: 'replay',
    group: 'test',
    about: 'replay a saved session and print its trace',
    operands: 'FILE',
    flags: [{ name: 'until', value: 'T', about: 'stop at this simulated time, such as 90s or 5m' }, json],
    operandLimit: 1,
    example: 'k8s-descompuesto replay monday.session --until 5m',
    load: async () => (await import('./commands/replay.ts')).runReplay,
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
    load: async () => (await import('./commands/fuzz.ts')).runFuzz,
  },
  {
    name: 'images',
    group: 'write',
    about: 'list the available container images',
    operands: '[WORD]',
    flags: [],
    operandLimit: 1,
    example: 'k8s-descompuesto images nginx',
    load: async () => (await import('./commands/images.ts')).runImages,
  },
  {
    name: 'machines',
    group: 'write',
    about: "list the components' statecharts, or print one",
    operands: '[NAME]',
    flags: [
      { name: 'mermaid', about: 'print a Mermaid diagram; without NAME, print all diagrams as Markdown' },
      { ...json, about: "print XState's JSON, which `createMachine` and Stately's editor accept" },
    ],
    operandLimit: 1,
    example: 'k8s-descompuesto machines kube-scheduler --mermaid',
    load: async () => (await import('./commands/machines.ts')).runMachines,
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
        (await import('../dev/bench/benchmarks.ts')).benchmarks.map(({ name, what, comparesVersions }) => [
          comparesVersions ? `${name} *` : name,
          what,
        ]),
    },
    load: async () => (await import('./commands/bench.ts')).runBench,
  },
  {
    name: 'progress',
    group: 'learn',
    about: 'export your progress as text, or import it from another computer',
    operands: 'export | import [TEXT|FILE|-]',
    flags: [],
    operandLimit: 2,
    example: 'k8s-descompuesto progress export',
    load: async () => (await import('./commands/progress.ts')).runProgress,
  },
  {
    name: 'doctor',
    group: 'learn',
    summary: 'check your terminal and your installation',
    about: 'check the terminal, Node, colours, locale, progress file, cache and K8SD_EXAMPLES',
    operands: '',
    flags: [json, language],
    operandLimit: 0,
    example: 'k8s-descompuesto doctor',
    load: async () => (await import('./commands/doctor.ts')).runDoctor,
  },
];
