/** The sandbox writes what was typed as a demo, which does the same in a new cluster. */

import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { type RecordedStart, writeDemo } from '../../../src/lessons/demo/record/write-demo.ts';
import { readDemo } from '../../../src/lessons/format/demo/load-demo.ts';
import { demonstrationOf } from '../../../src/lessons/run/script/demonstration.ts';
import { playStep } from '../../../src/lessons/run/script/play-step.ts';
import type { Typed } from '../../../src/lessons/run/script/type-line.ts';
import { boot, enter, prepare } from '../../../src/lessons/start/prepare.ts';
import { fileOfText, type SharedFile } from '../../../src/platform/shared-folder.ts';
import type { ShellOptions } from '../../../src/shell/laptop/prompt/shell.ts';
import { laptopPlace } from '../../../src/shell/laptop/terminals/place.ts';
import { createWorld, parseClusterSpec, type World } from '../../../src/sim/cluster/world.ts';
import { SECOND } from '../../../src/sim/lib/units.ts';
import { WorldProvider } from '../../../src/ui/tutor/live-cluster/provider.ts';
import { sandboxWords } from '../../../src/ui/tutor/modes/sandbox/words.ts';
import { openWebsite } from '../../../src/ui/tutor/modes/website/website.ts';
import { visitFromLaptop, websiteLesson } from '../../../src/ui/tutor/modes/website/website-world.ts';
import { saveDemo } from '../../../src/ui/tutor/saving/clusters/sandbox-files.ts';
import { folderWith, textsIn } from '../../support/folders.ts';
import { VARIATION } from '../../support/sweep.ts';

/** The user presses Ctrl-C after this time. */
const PATIENCE_SECONDS = 20;

function sandbox(world: World, options: ShellOptions = {}) {
  const { gateway, shell } = enter(world, options);
  const cluster = new WorldProvider({ world, gateway, openShell: () => shell, speed: 1, earliestUs: world.now });
  const wait = (seconds: number) => {
    for (let waited = 0; waited < seconds; waited++) {
      world.advance(SECOND);
      cluster.history.catchUp();
    }
  };
  /** @returns the output of the last line */
  const type = async (...commands: string[]) => {
    let output = '';
    for (const line of commands.flatMap((command) => command.split('\n'))) {
      const stop = new AbortController();
      const cancel = gateway.alarm(world.now + PATIENCE_SECONDS * SECOND, () => stop.abort());
      output = '';
      await cluster.shell().run(line, (text) => (output += text), stop.signal);
      cancel();
      wait(1);
    }
    return output;
  };
  const write = (start?: RecordedStart) => writeDemo(cluster.recording(), sandboxWords.en.inDemo, start);
  return { cluster, type, wait, write };
}

function read(markdown = '') {
  const lesson = readDemo('my-demo.md', markdown, [])!;
  expect(lesson.demo?.warnings).toEqual([]);
  const steps = demonstrationOf(lesson, 'en');
  return { lesson, steps, shown: steps.filter((_, index) => !lesson.steps[index]?.offstage).flat() };
}

async function play(markdown = '') {
  const { lesson, steps } = read(markdown);
  const prepared = await prepare(lesson);
  const typed: Typed[] = [];
  for (const [index, lines] of steps.entries())
    await playStep(prepared, lesson, index, lines, async (each) => void typed.push(each));
  return typed;
}

const SHOP = `kubectl apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 2

  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec: {containers: [{name: shop, image: nginx}]}
EOF`;

test('a drain that hangs, and then works, is the same in the demo', async () => {
  const { cluster, type, write } = sandbox(await boot('small', 1));
  const state = 'kubectl get nodes,deploy,pdb -o jsonpath="{..unschedulable} {..readyReplicas} {..disruptionsAllowed}"';
  const commands = [
    SHOP,
    'kubectl create pdb shop --selector=app=shop --min-available=2',
    'kubectl rollout status deployment shop',
    'kubectl get pods -o wide',
    'kubectl drain node-1 node-2 --ignore-daemonsets',
    'kubectl get pdb',
    'kubectl scale deployment shop --replicas=3',
    'kubectl drain node-1 node-2 --ignore-daemonsets',
    'kubectl rollout status deployment shop',
    state,
  ];
  await type(...commands.slice(0, 5), 'kubeclt get pods', 'kubectl get pods --wide', 'clear');
  await type(
    'kubectl delete -f - <<EOF\n{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: shop}}\nEOF',
  );
  cluster.undo();
  const last = await type(...commands.slice(5));
  const demo = write();
  expect(demo?.gaps).toEqual([]);
  expect(read(demo?.markdown).shown.filter((line) => !line.startsWith('sleep'))).toEqual(commands);
  expect(demo?.markdown).toMatch(/^## kubectl apply: Deployment shop$.*^## kubectl drain node-1 node-2$/ms);
  const typed = await play(demo?.markdown);
  expect(typed.filter(({ exitCode }) => exitCode !== 0)).toMatchObject([{ line: commands[4], stopped: 'endless' }]);
  expect([last, typed.at(-1)?.output]).toEqual(['true true 3 1', 'true true 3 1']);
});

test('editors, random names, ssh and waits work without the person', VARIATION, async () => {
  const edits = [
    () => 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  text: |\n    ```\n    one\n',
    (text: string) => text.replace('one', 'two'),
    (text: string) => text.replace('replicas: 1', 'replicas: 2'),
    () => 'on the node\n',
  ];
  const files = new Map<string, SharedFile>([['own.txt', fileOfText('first\n')]]);
  const { cluster, type, wait, write } = sandbox(await boot('small', 1), {
    edit: async (text) => edits.shift()?.(text) ?? text,
    sharedFolder: { read: () => ({ files: new Map(files), large: [], unreadable: [] }) },
  });
  await type('# Files', 'vim a.yaml && kubectl apply -f a.yaml', 'kubectl get cm a -o jsonpath={.data.text}');
  await type('nano a.yaml', 'kubectl apply -f a.yaml', 'cat own.txt');
  files.set('own.txt', fileOfText('second\n'));
  await cluster.shell().complete('cat ow', 6);
  await type('cat own.txt', '# Pods', 'kubectl create deployment web --image=nginx', 'k edit deploy web');
  wait(37);
  const pod = await type('kubectl get pods -o jsonpath={.items[0].metadata.name}');
  await type(`kubectl delete pod ${pod} --wait=false`, 'ssh node-1', 'vi /tmp/note', 'systemctl edit kubelet', 'exit');
  await type('fault inject power node-3');
  wait(70);
  await type('kubectl get node node-3 --no-headers', 'kubectl get deploy web -o jsonpath={.spec.replicas}');
  const demo = write();
  expect(demo?.markdown.match(/^## .*/gm)).toEqual(['## Files', '## Pods']);
  expect(demo?.gaps).toEqual([sandboxWords.en.inDemo.leftOut('systemctl edit kubelet')]);
  const typed = await play(demo?.markdown);
  const outputsOf = (start: string) => typed.filter(({ line }) => line.startsWith(start)).map(({ output }) => output);
  expect(typed.filter(({ exitCode }) => exitCode !== 0)).toEqual([]);
  expect(outputsOf('kubectl get cm')).toEqual(['```\none\n']);
  expect(outputsOf('kubectl apply')).toEqual(['configmap/a created\n', 'configmap/a configured\n']);
  expect(outputsOf('cat own.txt')).toEqual(['first\n', 'second\n']);
  expect(outputsOf('cat /tmp/note')).toEqual(['on the node\n']);
  expect(outputsOf('kubectl delete pod $POD')).toEqual([expect.stringContaining('deleted')]);
  expect(outputsOf('kubectl get node')).toEqual([expect.stringContaining('NotReady')]);
  expect(outputsOf('kubectl get deploy')).toEqual(['2']);
});

test('a mistyped kind is left out, a missing custom resource stays, and `exit` heads no step', VARIATION, async () => {
  const { type, write } = sandbox(await boot('small', 1));
  const kept = ['kubectl get vpa', 'kubectl get routes', 'kubectl get pods nope'];
  await type('kubectl get pdos', 'k describe deploymnet/web', ...kept);
  expect(read(write()?.markdown).shown).toEqual(kept);
  await type('kubectl run probe --image=busybox -it -- sh', 'exit');
  expect(write()?.markdown.match(/^## .*/gm)).toEqual(['## kubectl get vpa', '## kubectl run probe']);
});

test('the website is set up offstage, and any other start is named', VARIATION, async () => {
  const { type, write } = sandbox((await openWebsite()).world);
  await type('kubeclt');
  expect(write()).toBeUndefined();
  const request = 'curl -s node-1:30080';
  expect(await type(request)).toMatch(/^web-/);
  expect(write()?.gaps).toEqual([sandboxWords.en.inDemo.unknownStart]);
  const demo = write({ world: websiteLesson.world, script: visitFromLaptop });
  expect([demo?.gaps, read(demo?.markdown).shown]).toEqual([[], [request]]);
  expect((await play(demo?.markdown)).at(-1)?.output).toMatch(/^web-/);
});

test.each(['ha', 'workers: 5\nimages: {example.com/shop: {}}'])('the front matter has the cluster %j', (text) => {
  const parsed = parseClusterSpec(text);
  if (!parsed.ok) throw new Error(parsed.errors.join());
  const lines = [{ line: 'ls', atUs: 0, inputs: 0, place: laptopPlace, pods: [] }];
  const demo = writeDemo({ world: createWorld(parsed.spec), lines, eventsUs: [] }, sandboxWords.en.inDemo);
  expect(demo?.markdown).not.toContain('capacity');
  expect(parseClusterSpec(read(demo?.markdown).lesson.world.cluster)).toMatchObject({ spec: parsed.spec });
});

test('a demo replaces no file', () => {
  const folder = folderWith({ 'my-demo.md': 'mine' });
  saveDemo(nodeFiles, folder, 'my-demo', 'new');
  expect(textsIn(folder)).toEqual({ 'my-demo.md': 'mine', 'my-demo-2.md': 'new' });
});
