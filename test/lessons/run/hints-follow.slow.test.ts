/** Hints follow what the learner's commands have done. */

import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { loadLessons } from '../../../src/lessons/format/load/load.ts';
import { createRun } from '../../../src/lessons/run/run.ts';
import { enter, type Prepared, prepare } from '../../../src/lessons/start/prepare.ts';
import { viewOf } from '../../../src/ui/tutor/modes/lesson/view/lesson-view.ts';
import { oneIn, sweep, VARIATION } from '../../support/sweep.ts';
import { byKind } from '../../ui/tutor/modes/lesson/remarks.ts';
import { lessons as builtIn } from '../all-lessons.ts';

const fixtures = loadLessons(nodeFiles, [fileURLToPath(new URL('hinted', import.meta.url))]);
const starts = new Map<string, Prepared>();

async function open(id = 'three-tasks', goal = '') {
  expect(fixtures.complaints).toEqual([]);
  const lesson = [...fixtures.lessons, ...builtIn].find((each) => each.id === id)!;
  const start = starts.get(id) ?? (await prepare(lesson));
  starts.set(id, start);
  let nowMs = 0;
  const run = createRun(lesson, enter(start.world.fork()), () => nowMs);
  while (goal !== '' && !lesson.steps[run.state.stepIndex]?.goals.includes(goal)) run.next();
  const type = async (...lines: string[]) => {
    for (const line of lines) {
      await run.prepared.shell.run(line, () => {}, new AbortController().signal);
      run.prepared.world.advance(10_000_000);
      await run.observe();
    }
  };
  const view = (language: 'en' | 'es' = 'en') => byKind(viewOf(run, run.state.farthest, language));
  const hint = async () => {
    nowMs += 20_000;
    await run.prepareHint();
    return run.hint() ? view().hints.at(-1) : undefined;
  };
  return { run, type, view, hint };
}

test.each([
  ['kubectl create limitrange d', 'create … limit', false],
  ['kubectl scale deploy wbe --replicas=2', 'scale', false],
  ['kubectl scale deploy web --replicas=-1', 'scale', false],
  ['kubectl create deployment web --image=nginx', 'create deployment', false],
  ['kubectl rollout restart deploy web --as=nobody', 'rollout restart', false],
  ['kubectl create limitrange d; kubectl get pods', 'create … limit', false],
  ['kubectl create limitrange d || true', 'create … limit', false],
  ['kubectl label deploy web a=b; kubectl create limitrange d', 'create … limit', false],
  ['kubectl label deploy web a=b; kubectl create limitrange d', 'label deployment', true],
  ['kubectl create limitrange d && kubectl delete pod client', 'delete pod', false],
  ['kubectl delete service web nothing', 'delete service', true],
  ['ssh node-1 systemctl restart kubelt', 'systemctl restart', false],
  ['ssh node-1 systemctl restart kubelet', 'systemctl restart', true],
  ['rm nothing', 'rm ', false],
  ['kubectl describe --wide pods', 'describe', false],
  ['kubctl describe pods', 'describe', false],
  ['kubectl auth can-i get pods --as=nobody', 'can-i', true],
  ['kubectl logs client --as=nobody', 'logs', true],
  ['kubectl get pods | grep nothing', 'get pods', true],
  ['curl -m 1 node-1:1', 'curl', true],
  ['kubectl apply -f - <<EOF\nkind: Nothing\nEOF', 'apply', false],
])('after `%s`, run: "%s" is %s', async (line, text, counts) => {
  const { run, type } = await open();
  await type(...line.split('\n'));
  expect([run.holds([{ kind: 'run', text }]), run.holds([{ kind: 'notRun', text }])]).toEqual([counts, !counts]);
  if (!counts) expect(run.holds([{ kind: 'failed', text }])).toBe(true);
});

test('in a pack that does not know `failed`, a refused command still counts as run', async () => {
  const { run, type } = await open();
  run.rewrite({ ...run.lesson, isFromPack: true, hints: [] });
  await type('kubectl scale deploy web --replicas=-1');
  expect(run.holds([{ kind: 'run', text: 'scale' }])).toBe(true);
});

test('a remark or a hint of one task does not return in a later one, also in a saved lesson', async () => {
  const { run, type, view, hint } = await open();
  await type('kubectl scale rs -l app=web --replicas=4');
  expect(view().asides).toEqual(['Scaling the ReplicaSet does not last.']);
  expect(await hint()).toBe('Use `kubectl scale`.');
  await type('kubectl scale deploy web --replicas=4');
  run.next();
  run.next();
  await type('true');
  expect(view()).toMatchObject({ asides: [], hints: [] });
  const again = createRun(
    run.lesson,
    enter(run.prepared.world.fork()),
    undefined,
    JSON.parse(JSON.stringify(run.keep())),
  );
  await again.observe();
  expect(byKind(viewOf(again, 2, 'en'))).toMatchObject({ asides: [], hints: [] });
  expect(await hint()).toBe('Use `kubectl scale`.');
});

const denyAll = `echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"shut"},"spec":{"podSelector":{}}}' > shut.json`;

const mistakes: [lines: string[], blamed: string, undos: number][] = [
  [
    ['kubectl cordon node-1 node-2 node-3', 'kubectl scale deploy web --replicas=5'],
    'kubectl cordon node-1 node-2 node-3',
    2,
  ],
  [['kubectl scale deploy web --replicas=0'], 'kubectl scale deploy web --replicas=0', 1],
  [['kubectl delete service web'], 'kubectl delete service web', 1],
  [['kubectl delete deploy web'], 'kubectl delete deploy web', 1],
  [['kubectl delete pod client --now'], 'kubectl delete pod client --now', 1],
  [[denyAll, 'kubectl apply -f shut.json'], 'kubectl apply -f shut.json', 1],
  [
    ['ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp', 'kubectl scale deploy web --replicas=5'],
    'ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp',
    2,
  ],
  [
    ['ssh node-1 systemctl stop kubelet', 'kubectl scale deploy web --replicas=5'],
    'ssh node-1 systemctl stop kubelet',
    2,
  ],
];

test.each(sweep(mistakes, oneIn(5)))('after %j, the next hint names `%s`', async (lines, blamed, undos) => {
  const { type, hint } = await open('three-tasks', lines.join().includes('scheduler') ? 'four' : 'five');
  await type(...lines);
  const given = await hint();
  expect(given).toContain(`Your command \`${blamed}\``);
  expect(given).toContain(undos === 1 ? 'Type `undo` to' : `Type \`undo\` ${undos} times`);
});

test.each(['/root', '/var/tmp'])(
  'a command that an earlier task has asked for is not blamed: mv to %s',
  VARIATION,
  async (folder) => {
    const { run, type, hint } = await open();
    await type('kubectl scale deploy web --replicas=4');
    run.next();
    await type(`ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml ${folder}`, 'sleep 20');
    run.next();
    await type('kubectl scale deploy/web --replicas 6');
    expect(await hint()).toBe('Use `kubectl scale`.');
    expect(await hint()).toBeUndefined();
    expect(run.hintInMs()).toBe(Number.POSITIVE_INFINITY);
  },
);

test(
  'the hint names the copy that sed has left beside a manifest, and goes with the next change',
  VARIATION,
  async () => {
    const { type, hint, view } = await open('mended-and-still', 'scaled');
    const folder = '/etc/kubernetes/manifests';
    await type(
      `ssh cp-1 sed -i.bak s/period=90/period=90s/ ${folder}/kube-controller-manager.yaml`,
      'kubectl label pods -n kube-system -l k8s-app=kube-dns k8s-app=coredns --overwrite',
    );
    await hint();
    expect(view().hints).toEqual([expect.stringMatching(/^Your command `ssh cp-1 sed -i.bak .*yaml\.bak/)]);
    await type(`ssh cp-1 rm ${folder}/kube-controller-manager.yaml.bak`);
    expect(view().hints).toEqual([]);
  },
);

test('with two members of etcd off, the hint names the one that the lesson has not asked for', VARIATION, async () => {
  const { type, hint, view } = await open('etcd', 'elected');
  await type('fault inject power cp-1', 'fault inject power cp-3');
  await hint();
  expect(view().hints).toEqual([expect.stringMatching(/^Your command `fault inject power cp-1` .* `undo` 2 times/)]);
});

test(
  'the note on a repair names the change that has let the pod start, although the learner took it back',
  VARIATION,
  async () => {
    const { run, type } = await open('absent-guard', 'guard');
    const policy = (value: string) =>
      `kubectl patch validatingwebhookconfiguration guard --type=json -p '[{"op":"replace","path":"/webhooks/0/failurePolicy","value":"${value}"}]'`;
    await type(
      policy('Ignore'),
      'sleep 300',
      'kubectl rollout restart deployment guard -n guard',
      policy('Fail'),
      'sleep 300',
      'true',
    );
    expect(run.moments().map(({ repair }) => repair?.text)).toEqual([
      { en: 'failurePolicy Fail → Ignore for a while', es: 'failurePolicy Fail → Ignore por un rato' },
    ]);
  },
);

test('the note on an added file ends when the file is removed again', async () => {
  const { run, type } = await open('kubelet', 'static');
  const repairs = () => run.moments().flatMap(({ repair }) => repair?.text.en || []);
  await type('ssh node-2 cp menu.yaml /etc/kubernetes/manifests', 'true', 'true', 'true');
  expect(repairs()).toEqual(['you added menu.yaml']);
  await type('ssh node-2 rm /etc/kubernetes/manifests/menu.yaml');
  expect(repairs()).toEqual([]);
});
