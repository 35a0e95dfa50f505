/** Statecharts of a running cluster: where the instances stand, and how a replay tells their moves. */

import { describe, expect, test } from 'vitest';
import { drawChart } from '../../../../src/ui/ink/charts/draw-chart.ts';
import { asciiLine, createTheme } from '../../../../src/ui/ink/theme.ts';
import { type Chart, tokensIn } from '../../../../src/ui/pictures/charts/chart.ts';
import { chartMechanism } from '../../../../src/ui/pictures/charts/mechanism.ts';
import { inspect } from '../../../../src/ui/pictures/xray/inspect.ts';
import { chartsOfTab } from '../../../../src/ui/pictures/xray/machine.ts';
import { cells } from '../../../../src/ui/words/line.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { booted, watch } from '../close-ups/watched-cluster.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
const [ha, small] = [booted('ha'), booted('small')];
const open = (name: string, ...entries: string[]) =>
  watch(chartMechanism(name), (name === 'etcd' ? ha : small).fork(), entries);
const drawn = (chart: Chart, width = 78, height = 5) =>
  drawChart(chart, width, height, theme).map((line) => line.trimEnd());
const namesIn = (chart: Chart, state: string) =>
  tokensIn(chart, state)
    .map(({ name }) => name)
    .sort();
const [leader] = namesIn(open('etcd').picture(), 'leader');

/** Also checks that each still fits, and that no box moves. */
function told(cluster: ReturnType<typeof open>, language: 'en' | 'es' = 'en'): string {
  const stills = cluster.stills(language);
  for (const [width, height] of [
    [66, 5],
    [78, 5],
    [67, 8],
    [112, 12],
  ] as const) {
    const places = stills.map(({ picture }) => {
      const lines = drawn(picture, width, height);
      expect(lines.length).toBeLessThanOrEqual(height);
      expect(Math.max(...lines.map(cells))).toBeLessThanOrEqual(width);
      expect(asciiLine(lines.join(''))).not.toContain('?');
      expect(cells(picture.headline.text)).toBeLessThanOrEqual(64);
      return lines
        .map((line) => line.replace(/[^╭┏]/g, ' ').replaceAll('┏', '╭').trimEnd())
        .join('\n')
        .trimEnd();
    });
    expect(new Set(places).size).toBeLessThanOrEqual(1);
  }
  return stills.map(({ sentence }) => sentence).join('\n');
}

describe('etcd', () => {
  test('elects another leader after a power cut, and none after a second one', async () => {
    const cluster = open('etcd');
    await cluster.type(`fault inject power ${leader}`, 4);
    expect(told(cluster)).toMatchInlineSnapshot(`
      "The leader cp-3 loses power. It sends no more heartbeats.
      Each waits a random 1–2 s. cp-1 drew 1.57 s, and asks first.
      Pre-vote: cp-2 hears no leader either, and would vote for cp-1.
      cp-1 could win, so it starts term 3 and asks for real votes.
      cp-2 votes for cp-1. Each member has only one vote per term.
      With its own, cp-1 has 2 of 3 votes, a majority. It leads term 3."
    `);
    expect(Math.max(...told(cluster, 'es').split('\n').map(cells))).toBeLessThanOrEqual(68);
    expect(['', ...drawn(cluster.picture()), ...drawn(cluster.picture('es'), 66)].join('\n')).toMatchInlineSnapshot(`
      "
      etcd · term 3   ✗ cp-3 powered off
      ╭ follower ─╮ random  ╭ preCandidate ╮ could ╭ candidate ╮ majority ┏ leader ┓
      │ ● cp-2    │────────▸│              │──────▸│           │━━━━━━━━━▸┃ ● cp-1 ┃
      ╰────▴──────╯ timeout ╰──────────────╯  win  ╰───────────╯  votes   ┗━━━━━┳━━┛
           ╰──────────────── sees a newer term, or no majority ─────────────────╯
      etcd · mandato 3   ✗ cp-3 apagado
      ╭follower─╮timeout╭preCandidate─╮puede╭candidate─╮ logra ┏leader━┓
      │ ● cp-2  │──────▸│             │────▸│          │━━━━━━▸┃ ● cp-1┃
      ╰───▴─────╯al azar╰─────────────╯ganar╰──────────╯mayoría┗━━━━┳━━┛
          ╰─────── ve un mandato más nuevo, o no hay mayoría ───────╯"
    `);
    expect(drawn(cluster.stills().at(-1)!.picture)).toEqual(drawn(cluster.picture()));
    await cluster.type(`fault inject power ${namesIn(cluster.picture(), 'follower')}`, 6);
    expect(told(cluster)).toMatchInlineSnapshot(`
      "cp-2 loses power. The others can go on if they are a majority.
      cp-1 no longer hears from a majority, so it steps down.
      cp-1 hears no leader, and its random timeout of 1.34 s runs out.
      cp-1 asks again and again, but cannot get 2 of 3 votes."
    `);
  });

  test('hands over when its leader is stopped cleanly, and the tab outlives that member', async () => {
    const cluster = open('etcd');
    await cluster.type(`ssh ${leader} mv /etc/kubernetes/manifests/etcd.yaml /root`, 4);
    expect(told(cluster)).toMatch(/^cp-\d hands over/);
    const conditions = (isSecret: boolean) => {
      const view = inspect(cluster.world, `${leader}/etcd`, 'machine', isSecret)?.view;
      return view?.kind === 'machine' && view.charts[0]?.tokens?.map(({ condition }) => condition);
    };
    expect(conditions(false)).toEqual(['running', 'running', 'stopped']);
    expect(conditions(true)).toEqual(['stopped']);
    await cluster.type('kubectl create configmap hello');
    expect(told(cluster)).toBe('');
  });

  test.each([9, 11])('agrees with etcdctl under random faults (seed %i)', VARIATION, async (seed) => {
    const cluster = open('etcd');
    let random = seed * 7_919;
    const pick = (choices: readonly string[]) => {
      random = (random * 48_271) % 2_147_483_647;
      return choices[random % choices.length];
    };
    for (let round = 0; round < 3; round++) {
      const host = pick(['cp-1', 'cp-2', 'cp-3']);
      const peer = host === 'cp-3' ? 'cp-1' : 'cp-3';
      await cluster.type(
        `fault ${pick([`inject power ${host}`, `inject pause ${host}/etcd`, `inject cut ${host} ${peer}`, 'heal all'])}`,
        12,
      );
      for (const name of ['cp-1', 'cp-2', 'cp-3']) {
        const { ballot, condition, path } = cluster.picture().tokens.find((token) => token.name === name)!;
        const output = await cluster.type(`timeout 1 ssh ${name} etcdctl endpoint status -w json`);
        const field = (key: string) => new RegExp(`"${key}":(\\d+)`).exec(output)?.[1];
        const reported = field('raftTerm') && [field('leader') === field('member_id'), Number(field('raftTerm'))];
        expect(condition === 'running' ? [path.at(-1) === 'leader', ballot?.term] : undefined, output).toEqual(
          reported,
        );
      }
    }
  });
});

test('a crashing container goes round once, and stays out of later replays', async () => {
  const cluster = open('container');
  await cluster.type('kubectl run bad --image=busybox -- false', 10);
  expect(told(cluster)).toMatchInlineSnapshot(`
    "bad needs its image. The kubelet asks the runtime.
    bad has its image. The runtime creates a container.
    The container of bad exists. The runtime starts it.
    The process of bad runs, and the kubelet watches it.
    The kubelet notices that the process of bad has ended.
    bad need not wait: the kubelet restarts it at once.
    bad has ended again, so its next restart must wait."
  `);
  await cluster.type('kubectl create configmap a; sleep 15; kubectl create configmap b');
  expect(told(cluster)).toBe('');
  await cluster.type(`ssh ${cluster.picture().tokens[0]?.host} systemctl stop kubelet`, 1);
  expect(told(cluster)).toMatch(/kubelet stops\.$/);
  expect(drawn(cluster.picture())[0]).toMatch(/✗ node-\d\/kubelet stopped/);
});

test('the entries choose the pods', async () => {
  const cluster = open('pod', 'pod/a');
  await cluster.type('kubectl run a --image=nginx; kubectl run b --image=nginx', 10);
  expect(namesIn(cluster.picture(), 'Running')).toEqual(['a']);
  await cluster.type('kubectl delete pod a');
  expect(told(cluster)).toMatchInlineSnapshot(`
    "a is ending. The kubelet stops whatever still runs.
    Nothing of a runs now. Its volumes are unmounted.
    At the end: Nothing is in these states now."
  `);
});

test('a reconcile whose write is refused backs off', async () => {
  const cluster = open('reconcile', 'deployment/web');
  await cluster.type('kubectl create quota none --hard=pods=0', 1);
  await cluster.type('kubectl create deployment web --image=nginx', 2);
  expect(told(cluster)).toMatchInlineSnapshot(`
    "A worker takes deploy/web, and compares wanted with found.
    deploy/web needs a change, so the worker writes to the API.
    A worker takes rs/web-…99d, and compares wanted with found.
    rs/web-…99d needs a change, so the worker writes to the API.
    A write fails. rs/web-…99d is retried, later each time.
    The writes are done. deploy/web rests until the next change."
  `);
  expect(cluster.picture().lit).toMatchObject({ from: 'writing', to: 'backingOff' });
});

test.each([
  ['node-1/kubelet', ['kubelet · pods', 'kubelet · containers', 'kubelet']],
  ['cp-1/kube-controller-manager', ['controllers · reconcile', 'kube-controller-manager']],
])('the X-ray of %s begins with the charts that run inside it', (id, titles) => {
  const view = inspect(small, id, 'machine')?.view;
  expect(view?.kind === 'machine' && chartsOfTab(view, 'en').map(({ title }) => title)).toEqual(titles);
});
