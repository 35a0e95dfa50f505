/** What never ends in a demo goes on while the next lines are typed. */
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { typeLine } from '../../../../src/lessons/run/script/type-line.ts';
import { boot, enter } from '../../../../src/lessons/start/prepare.ts';
import type { World } from '../../../../src/sim/cluster/world.ts';
import { VARIATION } from '../../../support/sweep.ts';

const FORWARD = 'kubectl port-forward deployment/web 8080:80';
const CURL = 'curl -s -o /dev/null -w "%{http_code}" localhost:8080';
const LOOP = 'while sleep 1; do wget -qO- web | grep title; done';
let start: World;

beforeAll(async () => {
  const prepared = enter(await boot('single', 1));
  for (const line of [
    'kubectl create deployment web --image=nginx',
    'kubectl expose deployment web --port=80',
    'kubectl rollout status deployment/web',
  ])
    await typeLine(prepared, line);
  start = prepared.world;
});

function openDemo() {
  const prepared = enter(start.fork(), { demoScript: '' });
  const second = prepared.shell.second()!;
  onTestFinished(() => second.endAll());
  /** @returns the output of the last line */
  const type = async (...lines: string[]) => {
    let output = '';
    for (const line of lines) ({ output } = await typeLine(prepared, line));
    return output;
  };
  return { ...prepared, second, type };
}

test('the prompt keeps its variables, its folder and its jobs, and ^C ends the newest line', async () => {
  const { second, type } = openDemo();
  await type('WHO=room; cd /tmp', `${FORWARD} &`, 'kubectl get deployments -w');
  expect(await type(`echo $WHO $PWD; ${CURL}`)).toBe('room /tmp\n200');
  await type('kubectl scale deployment web --replicas=2');
  expect(second.shown().map(({ lines }) => lines.at(-1))).toEqual([
    'Handling connection for 8080',
    expect.stringMatching(/^web +\d\/2/),
  ]);
  await type('^C');
  expect(second.commands()).toEqual([`${FORWARD} &`]);
  await type('kill %1');
  expect(await type(CURL)).toContain('000');
  expect([second.commands(), second.takeFailures()]).toEqual([[], []]);
});

test('a port-forward makes way for the next on its port, and fails when its pod is gone', async () => {
  const { second, type } = openDemo();
  const again = 'kubectl port-forward service/web 8080:80';
  expect(await type(FORWARD, again, CURL)).toBe('200');
  await type('kubectl delete pods -l app=web', CURL);
  expect(second.takeFailures()).toEqual([{ command: again, exitCode: 1 }]);
});

test('load from a pod goes on until its name is needed, and a loop takes its shell along', async () => {
  const { second, shell, type } = openDemo();
  const run = 'kubectl run -it --rm load --image=busybox --restart=Never -- sh';
  expect(await type(`${run} -c '${LOOP}'`, 'kubectl get pod load')).toContain('Running');
  expect(await type(run, LOOP, 'hostname')).toBe('load\n');
  expect(await type(LOOP, 'kubectl get pod load')).toContain('Running');
  expect(second.shown()).toEqual([{ command: LOOP, lines: expect.arrayContaining([expect.stringMatching('nginx')]) }]);
  expect(await type('exit', 'sleep 40', 'kubectl get pod load')).toContain('NotFound');
  expect(shell.place()).toMatchObject({ kind: 'machine', isNested: false });
});

test('a loop in a pod goes on, even if the computer is so fast that the loop never has to yield', async () => {
  const { type } = openDemo();
  await type('kubectl run -it --rm load --image=busybox --restart=Never -- sh');
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  expect(await type(LOOP, 'kubectl get pod load')).toContain('Running');
});

test('a line that has ended by itself is shown with its exit status until the next one', async () => {
  const { second, type } = openDemo();
  await type(FORWARD, 'kubectl get deployments -w', 'kubectl delete pods --all', CURL);
  expect(second.shown().map(({ exitCode }) => exitCode)).toEqual([1, undefined]);
});

test('loops make no time pass, and play alike each time', VARIATION, async () => {
  const play = async () => {
    const { second, type, world } = openDemo();
    await type(`(${FORWARD} &)`, 'ssh node-1 journalctl -fu kubelet &', 'watch -n 1 date &');
    await type(`while [ true ]; do ${CURL}; echo; done`);
    const { now } = world;
    await new Promise((resolve) => setTimeout(resolve, 100));
    expect([world.now, second.commands().length]).toEqual([now, 4]);
    const shown = second.shown();
    await second.endAll();
    return [shown, world.now, world.inputCount];
  };
  expect(await play()).toEqual(await play());
});

test('a job that ends by itself prints in the first terminal', async () => {
  const { second, type } = openDemo();
  expect(await type('(sleep 5; echo late) &', 'sleep 5')).toContain('late');
  expect(second.shown()).toEqual([]);
});
