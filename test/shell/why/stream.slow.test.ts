/** `why` prints each line as soon as it is known, and can be stopped. */

import { beforeAll, expect, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { allLines, firstTroubled, why, whyAnything } from '../../../src/shell/why/answer/why.ts';
import { whyEnglish } from '../../../src/shell/why/words/words-en.ts';
import { createWorld, NAMED_CLUSTERS, type World } from '../../../src/sim/cluster/world.ts';
import { VARIATION } from '../../support/sweep.ts';
import { SLOW } from './told.ts';

let broken: World;
beforeAll(async () => {
  broken = createWorld(NAMED_CLUSTERS.single, 1);
  broken.advance(60_000_000);
  await enter(
    broken,
  ).shell.runScript(`kubectl create deployment web --image=nginx; kubectl create deployment well --image=nginx
    sleep 30; kubectl set resources deployment web --requests=cpu=64; sleep 60`);
}, SLOW);

test('the symptom comes before the experiment that proves its origin, and no line comes twice', () => {
  const pieces = [...why(broken, 'deployment/web', whyEnglish)];
  const [symptom, origin] = [pieces.findIndex((line) => line?.depth === 0), pieces.findIndex((line) => line?.isRoot)];
  expect(pieces[origin]?.text).toContain('cpu=64');
  expect(pieces.slice(symptom, origin).filter((line) => line === undefined).length).toBeGreaterThan(5);
  const texts = pieces.flatMap((line) => line?.text ?? []);
  expect(texts).toEqual([...new Set(texts)]);
});

test('the first line comes before any copy runs, with or without a subject', () => {
  for (const [, line] of [why(broken, 'deployment/web', whyEnglish), whyAnything(broken, whyEnglish)])
    expect(line).toMatchObject({ depth: 0, ref: { name: 'web' } });
});

test('an answer is about the moment of its question, whatever the cluster does meanwhile', async () => {
  const world = broken.fork();
  const answer = why(world, 'deployment/web', whyEnglish);
  await enter(world).shell.runScript('kubectl delete deployment web; sleep 60');
  expect(allLines(answer)).toEqual(allLines(why(broken, 'deployment/web', whyEnglish)));
});

test('Ctrl-C after the first line ends it with 130, and no time has passed', async () => {
  const world = broken.fork();
  const interrupt = new AbortController();
  let output = '';
  const write = (text: string) => {
    output += text;
    interrupt.abort();
  };
  expect(await enter(world).shell.run('why deployment/web', write, interrupt.signal)).toBe(130);
  expect(output).toContain('deployment/web');
  expect(output).not.toContain(whyEnglish.root);
  expect(world.now).toBe(broken.now);
});

test('it works before a reader that ends early, in a fork, and as JSON', { ...VARIATION, timeout: SLOW }, async () => {
  const world = broken.fork();
  const { shell } = enter(world);
  const { stdout } = await shell.runScript('why deployment/web');
  const head = await shell.runScript('set -o pipefail; why deployment/web | head -1');
  expect(head).toEqual({ stdout: `${stdout.split('\n')[0]}\n`, stderr: '', exitCode: 0 });
  expect((await shell.runScript("fork 'why deployment/web'")).stdout).toBe(stdout);
  const { lines } = JSON.parse((await shell.runScript('why deployment/web --json')).stdout);
  expect(lines).toContainEqual(expect.objectContaining({ origin: true, text: expect.stringContaining('cpu=64') }));
  expect(world.now).toBe(broken.now);
});

test('--json keeps its released fields, and has the kind, the reference and the whole error', async () => {
  const { shell } = enter(broken.fork());
  await shell.runScript(`kubectl create namespace shop; kubectl -n shop create deployment web --image=nginx
    kubectl -n shop expose deployment web --port 80; sleep 20; kubectl -n shop set image deployment/web nginx=nginx:nope; sleep 30`);
  const answerTo = async (question: string) =>
    JSON.parse((await shell.runScript(`why --json -n shop ${question}`)).stdout);
  const text = expect.any(String);
  const ref = { kind: 'Deployment', namespace: 'shop', name: 'web' };
  expect(await answerTo('deployment/web')).toEqual({
    lines: [
      { depth: 0, text, origin: false, kind: 'oneMoreFails', ref },
      {
        depth: 1,
        text: expect.stringContaining('… docker.io/library/nginx:nope: not found'),
        origin: false,
        kind: 'podWaits',
        ref: { kind: 'Pod', namespace: 'shop', name: expect.stringMatching(/^web-/) },
        error: expect.stringMatching(/^[^…]*failed to pull and unpack image[^…]*nginx:nope: not found$/),
      },
      { depth: 2, text, seconds: expect.any(Number), origin: true, kind: 'changed', ref },
    ],
  });
  expect((await answerTo('--from deployment/web http://web:81')).lines).toContainEqual({
    depth: 1,
    text,
    hop: 'address',
    ok: false,
    command: 'kubectl get service/web -n shop',
    origin: false,
    kind: 'hopNoPort',
  });
});

test('of several subjects, the tutor explains the first that has a problem', () => {
  expect(firstTroubled(broken, ['nothing', 'deployment/well', 'deployment/web'])).toBe('deployment/web');
  expect(firstTroubled(broken, ['deployment/well'])).toBeUndefined();
});
