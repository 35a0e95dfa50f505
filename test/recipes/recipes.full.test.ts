/** Follows the recipes of the folders' READMEs in a copy of the sources: a new file, its import, and a line where its like are listed. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { quote } from '../../src/shell/laptop/text/bash-text.ts';

const root = join(import.meta.dirname, '..', '..');
const copy = mkdtempSync(join(tmpdir(), 'k8sd-recipes-'));

interface Recipe {
  readonly file: string;
  readonly exports: string;
  readonly text: string;
  /** The list, and the entry after which the new one goes. */
  readonly list: string;
  readonly after: string;
  /** The new entry, if it is not just the exported name. */
  readonly entry?: string;
}

const guides = ['sim/k8s/scheduler', 'ui/tutor', 'lessons'].map((folder) =>
  readFileSync(join(root, 'src', folder, 'README.md'), 'utf8'),
);

/** What a README prints is followed to the letter. */
function printed(pattern: RegExp): string {
  const [found] = pattern.exec(guides.join('\n')) ?? [];
  if (found === undefined) throw new Error(`No README has anything like ${pattern}`);
  return found;
}

const recipes: readonly Recipe[] = [
  {
    file: 'src/sim/addons/beacon/index.ts',
    exports: 'beacon',
    list: 'src/sim/addons/addons.ts',
    after: '  prometheus,',
    text: `
      import type { SystemEvent } from '../../kernel/events.ts';
      import { plainServer } from '../../kernel/statechart.ts';
      import type { Addon } from '../addon.ts';
      const machine = plainServer<object, SystemEvent>({
        id: 'beacon', description: 'Says that it shines.', start: ({ context: { io } }) => io.log('shining'),
      });
      const objects = (version: string) => [{
        apiVersion: 'v1', kind: 'Pod', metadata: { name: 'beacon', namespace: 'default' },
        spec: { containers: [{ name: 'beacon', image: 'example/beacon:' + version }] },
      }];
      export const beacon: Addon<'beacon'> = {
        name: 'beacon',
        programs: [{ name: 'beacon', machine, init: () => ({}) }],
        images: () => ({
          'docker.io/example/beacon': { tags: 'v1.0', megabytes: 5, memoryMegabytes: 5, cmd: ['beacon'], programs: { beacon: 'beacon' } },
        }),
        install: { key: 'beacon', objects: () => objects('v1.0') },
        manifests: [{ urls: ['https://beacon.example/VERSION/beacon.yaml'], newest: 'v1.0', objects }],
      };`,
  },
  {
    file: 'src/sim/apps/hello/index.ts',
    exports: 'helloApp',
    list: 'src/sim/apps/apps.ts',
    after: '  pauseApp,',
    text: `
      import type { App } from '../app.ts';
      import { goListen, routedServer } from '../shared/go-http.ts';
      export const helloApp: App = {
        servers: { greeting: routedServer((run) => goListen(run, 80), { '/': () => ({ body: 'hello' }) }) },
        images: () => ({
          'docker.io/example/hello': { tags: 'latest', megabytes: 3, memoryMegabytes: 4, cmd: ['/hello'], programs: { hello: 'greeting' } },
        }),
      };`,
  },
  {
    file: 'src/sim/k8s/api/kinds/cluster/lamps.ts',
    exports: 'lamps',
    list: 'src/sim/k8s/api/kinds.ts',
    after: '  jobs,',
    text: `
      import { defineKind } from '../../kind.ts';
      import { age, columns } from '../../table.ts';
      export const lamps = defineKind({
        group: 'home.example', kind: 'Lamp', plural: 'lamps', namespaced: true, schema: 'core.ConfigMap',
        columns: columns('Name,Age'),
        row: (lamp, nowMs) => [lamp.metadata.name, age(lamp, nowMs)],
      });`,
  },
  {
    file: 'src/sim/k8s/controllers/nodes/greeter.ts',
    exports: 'greeter',
    list: 'src/sim/k8s/controllers/controllers.ts',
    after: '  ttlController,',
    text: `
      import { defineController, NOTHING_TO_DO } from '../controller.ts';
      import { objectPath } from '../resources.ts';
      export const greeter = defineController({
        name: 'greeter-controller', account: 'ttl-controller', watches: ['nodes'], workers: 1,
        keysOf: ({ key }) => [key],
        reconcile(key, view) {
          const node = view.get('nodes', key);
          if (node === undefined || node.metadata.annotations?.greeted === 'yes') return NOTHING_TO_DO;
          const body = { metadata: { annotations: { greeted: 'yes' } } };
          const contentType = 'application/merge-patch+json';
          return { writes: [{ request: { method: 'PATCH', path: objectPath('nodes', node), body, contentType } }] };
        },
      });`,
  },
  {
    file: 'src/sim/k8s/scheduler/plugins/no-night-shift.ts',
    exports: 'noNightShift',
    list: 'src/sim/k8s/scheduler/registry.ts',
    after: "  { name: 'PrioritySort', points: ['queueSort'], create: () => prioritySort },",
    entry: printed(/\{ name: 'NoNightShift', .* \}(?=`)/),
    text: printed(/(?<=```ts\n)[^`]*noNightShift[^`]*(?=```)/),
  },
  {
    file: 'src/sim/cluster/faults/lose-config.ts',
    exports: 'loseConfig',
    list: 'src/sim/cluster/faults/faults.ts',
    after: '  kill,',
    text: `
      import { changeFile, restoreFile } from './changed-file.ts';
      import { defineFault, host } from './define.ts';
      const path = '/var/lib/kubelet/config.yaml';
      export const loseConfig = defineFault({
        kind: 'lose-config', fields: { host },
        words: { en: { what: 'a kubelet loses its configuration', heals: 'it is back' }, es: { what: 'un kubelet pierde su configuración', heals: 'vuelve' } },
        inject: (kernel, args) => changeFile(kernel, { host: args.host, path }, () => undefined),
        heal: (kernel, args) => restoreFile(kernel, { host: args.host, path }),
      });`,
  },
  {
    file: 'src/sim/cluster/invariants/greetings.ts',
    exports: 'checkGreetings',
    list: 'src/sim/cluster/invariants/invariants.ts',
    after: '  checkVolumes,',
    text: `
      import type { KernelState } from '../../kernel/state.ts';
      import { objectsOf } from '../observe/objects.ts';
      export const checkGreetings = (state: KernelState) => objectsOf(state, 'nodes')
        .filter(({ metadata }) => metadata.annotations?.greeted === 'yes')
        .map(({ metadata }) => ({ invariant: 'K99', detail: metadata.name + ' was greeted' }));`,
  },
  {
    file: 'src/sim/linux/cni/picky.ts',
    exports: 'attachToPicky',
    list: 'src/sim/linux/cni/chain.ts',
    after: '  flannel: attachToFlannel,',
    entry: 'picky: attachToPicky',
    text: `
      import type { Io } from '../../kernel/io.ts';
      import type { PluginConfig } from './configuration.ts';
      export const attachToPicky = (_io: Io, network: string, config: PluginConfig) =>
        ({ ok: false, error: network + ' wants ' + config.wants }) as const;`,
  },
  {
    file: 'src/sim/k8s/kubectl/read/greet.ts',
    exports: 'greetCommand',
    list: 'src/sim/k8s/kubectl/commands.ts',
    after: '      configCommand,',
    text: `
      import type { Subcommand } from '../subcommand.ts';
      export const greetCommand: Subcommand = {
        name: 'greet', aliases: ['hi'], short: 'Greet a node', usage: 'kubectl greet NODE [options]',
        examples: [['Say hello', 'kubectl greet node-1']], flags: ["w word='hello'"], flagHelp: { word: 'What to say.' },
        run(session) { session.out(session.flags.text('word') + ' ' + session.flags.args[0] + '\\n'); },
      };`,
  },
  {
    file: 'src/sim/sh/tools/system/host-id.ts',
    exports: 'hostid',
    list: 'src/sim/sh/tools/tools.ts',
    after: '      grep,',
    text: `
      import { write } from '../../streams.ts';
      import type { Tool } from '../../tool.ts';
      export const hostid: Tool = { start(run) { write(run, 'id of ' + run.io.hostname + '\\n'); return 0; } };`,
  },
  {
    file: 'src/shell/laptop/commands/shout.ts',
    exports: 'shout',
    list: 'src/shell/laptop/commands/commands.ts',
    after: '  kubectl,',
    text: `
      import type { ShellCommand } from '../context/command.ts';
      export const shout: ShellCommand = {
        name: 'shout',
        run(args, io) { io.stdout(args.join(' ').toUpperCase() + '\\n'); return 0; },
      };`,
  },
];

const images = `
  'docker.io/example/lamp': { tags: '1.0', megabytes: 5, memoryMegabytes: 5, cmd: ['lamp'] },`;

function add({ file, exports, text, list, after, entry = exports }: Recipe): void {
  mkdirSync(join(copy, dirname(file)), { recursive: true });
  writeFileSync(join(copy, file), text);
  const path = join(copy, list);
  const listed = readFileSync(path, 'utf8');
  expect(listed).toContain(`\n${after}\n`);
  const from = relative(dirname(list), dirname(file));
  writeFileSync(
    path,
    `import { ${exports} } from './${join(from, basename(file))}';\n${listed.replace(`\n${after}\n`, `\n${after}\n  ${entry},\n`)}`,
  );
}

const env = { ...process.env, INIT_CWD: copy, XDG_CACHE_HOME: copy, XDG_STATE_HOME: copy };
const options = { cwd: copy, encoding: 'utf8', env } as const;
const dev = join(copy, 'scripts/dev.mjs');

function shell(script: string, cluster = 'single'): string {
  return execFileSync(process.execPath, [dev, 'shell', '--cluster', cluster, '-c', script], options);
}

const scripts: string[] = [];
let outputs: readonly string[] | undefined;

/** Declares a test of a script's output. All scripts share one start of the program, and each runs in its own copy of the cluster. */
function testScript(name: string, script: string, check: (output: string) => void): void {
  const index = scripts.push(script) - 1;
  test(name, () => {
    outputs ??= shell(scripts.map((each) => `fork ${quote(each)}; echo "~~ status $?"`).join('\n')).split(
      /~~ status (\d+)\n/,
    );
    const [output = '', status] = outputs.slice(2 * index);
    expect(status, output).toBe('0');
    check(output);
  });
}

/** @returns the output. @throws if the line fails */
function run(line: string): string {
  const { status, stdout, stderr } = spawnSync(line, { ...options, shell: true });
  expect(status, `${line}\n${stdout}${stderr}`).toBe(0);
  return stdout;
}

/** Follows "change a screen". */
function addHintsToHeader(): void {
  const insertBefore = (file: string, anchor: string, line: string) => {
    const path = join(copy, 'src/ui/tutor', file);
    const source = readFileSync(path, 'utf8');
    expect(source).toContain(anchor);
    writeFileSync(
      path,
      source.replace(anchor, () => `${line}\n${anchor}`),
    );
  };
  for (const anchor of ['  step: (index: number', '  step: (index, count'])
    insertBefore('modes/lesson/words/lesson-words.ts', anchor, printed(/hintCount: .*?`,/));
  insertBefore('app/views/header.ts', '  return { items, progress: position };', printed(/items\.push\([^`]+/));
}

let lessonAdvice = '';

beforeAll(() => {
  for (const name of readdirSync(root).filter((each) => !/^(\.git|\.dev|dist|node_modules)$/.test(each)))
    cpSync(join(root, name), join(copy, name), { recursive: true });
  // Without the caches, which the running tests read.
  mkdirSync(join(copy, 'node_modules'));
  for (const name of readdirSync(join(root, 'node_modules')).filter((each) => !/^\.(cache|vite)/.test(each)))
    symlinkSync(join(root, 'node_modules', name), join(copy, 'node_modules', name));
  for (const recipe of recipes) add(recipe);
  addHintsToHeader();
  const tools = join(copy, 'src/sim/apps/catalogue/images/tools.ts');
  writeFileSync(
    tools,
    readFileSync(tools, 'utf8').replace('(): Images => ({', (start) => start + images),
  );
  lessonAdvice = run(printed(/npm run dev -- new-lesson [^`]+/).replace('TRACK', 'basics'));
  // Each worker would load all sources again.
  run('npm run generate -- --maxWorkers=1');
}, 600_000);

afterAll(() => rmSync(copy, { recursive: true }));

testScript(
  'a new kind is served',
  'kubectl api-resources --api-group=home.example -o name && kubectl get lamps 2>&1',
  (output) => expect(output).toBe('lamps.home.example\nNo resources found in default namespace.\n'),
);

testScript('a new controller runs', "kubectl get node node-1 -o jsonpath='{.metadata.annotations.greeted}'", (output) =>
  expect(output).toBe('yes'),
);

test('the types are right', { timeout: 600_000 }, () => {
  expect(run('npx tsc --noEmit')).toBe('');
});

testScript(
  'a new scheduler plugin refuses nodes',
  'kubectl label node node-1 shift=night; kubectl run web --image=nginx; sleep 1; kubectl describe pod web',
  (output) => expect(output).toContain('1 node(s) work the night shift'),
);

test('a new built-in lesson passes the checks that new-lesson names, and is listed in the docs', () => {
  const checks = [...lessonAdvice.matchAll(/^(?:Test it|Check the course): +(.+)$/gm)].map(([, line = '']) => line);
  expect(checks.map(run)).toEqual([expect.stringContaining('ok  my-id'), expect.stringContaining('passed')]);
  expect(readFileSync(join(copy, 'docs/LESSONS.md'), 'utf8')).toContain('`my-id`');
  // The check of the course is a test run of its own.
}, 600_000);

test('a new item of the header reaches the terminal, the page and the screen reader', () => {
  expect(run(printed(/npx vitest run \S+header-in-media\.test\.ts/))).toContain('passed');
});

test('a new fault can be injected, why names it, and the generated lists have it', () => {
  const script = 'fault inject lose-config node-1; ssh node-1 sudo systemctl restart kubelet; sleep 90';
  expect(shell(`{ ${script}; } >/dev/null; why node/node-1`, 'small')).toContain('lose-config node-1');
  for (const file of ['src/host/library/api.ts', 'lessons-content/lesson.schema.json', 'docs/TESTING-WITH-IT.md'])
    expect(readFileSync(join(copy, file), 'utf8')).toContain('lose-config');
});

testScript(
  'a new application answers',
  `{ kubectl run hello --image=example/hello; kubectl wait --for=condition=Ready pod/hello; } >/dev/null
  ssh node-1 curl -s $(kubectl get pod hello -o jsonpath='{.status.podIP}')`,
  (output) => expect(output).toBe('hello'),
);

testScript(
  'a new image can be pulled',
  'kubectl run lamp --image=example/lamp:1.0 >/dev/null; kubectl wait --for=condition=Ready pod/lamp',
  (output) => expect(output).toBe('pod/lamp condition met\n'),
);

testScript('a new command of the shell answers', 'shout good morning', (output) =>
  expect(output).toBe('GOOD MORNING\n'),
);

testScript(
  'a new subcommand of kubectl runs, and has its help',
  'kubectl hi node-1 -w hola; kubectl greet --help; kubectl --help',
  (output) => {
    expect(output).toMatch(/^hola node-1\nGreet a node\.\n/);
    expect(output).toContain('Examples:\n  # Say hello\n  kubectl greet node-1\n');
    expect(output).toContain("-w, --word='hello':\n\tWhat to say.\n");
    expect(output).toMatch(/Other Commands:[^:]*\n {2}greet +Greet a node\n/);
  },
);

testScript(
  'a new tool runs in a container',
  `{ kubectl run box --image=busybox -- sleep 1000; kubectl wait --for=condition=Ready pod/box; } >/dev/null
  kubectl exec box -- hostid`,
  (output) => expect(output).toBe('id of box\n'),
);

const pickyConfig = JSON.stringify({ cniVersion: '1.0.0', name: 'lan', plugins: [{ type: 'picky', wants: 'tea' }] });
testScript(
  'a new CNI plugin is called when a pod starts',
  `echo '${pickyConfig}' | ssh node-1 sudo tee /etc/cni/net.d/00-picky.conflist
  ssh node-1 sudo touch /opt/cni/bin/picky
  sleep 10; kubectl run web --image=nginx; sleep 10; kubectl describe pod web`,
  (output) => expect(output).toContain('plugin type="picky" failed (add): lan wants tea'),
);

test('the fuzzer checks a new invariant, which the new controller violates', () => {
  const { status, stdout } = spawnSync(process.execPath, [dev, 'fuzz', '--seeds', '1..1'], options);
  expect(stdout).toMatch(/K99.* was greeted/);
  expect(status).toBe(1);
});

test('a new add-on is installed by a cluster file and from its URL', () => {
  const file = join(copy, 'beacon.yaml');
  writeFileSync(file, 'name: beacon\ncontrolPlanes: 1\nworkers: 1\naddons: { beacon: true }\n');
  const logs = 'kubectl wait --for=condition=Ready pod/beacon >/dev/null; kubectl logs beacon';
  const again = 'kubectl delete pod beacon >/dev/null; kubectl apply -f https://beacon.example/main/beacon.yaml';
  expect(shell(`${logs}; ${again}; ${logs}`, file)).toBe('shining\npod/beacon created\nshining\n');
});
