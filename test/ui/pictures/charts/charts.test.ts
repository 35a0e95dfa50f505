/** Statecharts: which states and arrows are shown, and that every drawing fits. */
import { describe, expect, test } from 'vitest';
import { statecharts } from '../../../../src/sim/cluster/observe/statecharts.ts';
import { drawChart } from '../../../../src/ui/ink/charts/draw-chart.ts';
import { asciiLine, createTheme } from '../../../../src/ui/ink/theme.ts';
import { accounts } from '../../../../src/ui/pictures/charts/causes.ts';
import type { Token } from '../../../../src/ui/pictures/charts/chart.ts';
import { chartOf } from '../../../../src/ui/pictures/charts/chart-of.ts';
import { describeChart } from '../../../../src/ui/pictures/charts/describe-chart.ts';
import { machineOf as graphOf, transitionOf } from '../../../../src/ui/pictures/charts/graph.ts';
import { chartBlock } from '../../../../src/ui/web/chart/blocks.ts';
import { cells } from '../../../../src/ui/words/line.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
const machines = statecharts().map(({ machine }) => graphOf(machine));
const machineOf = (id: string) => machines.find(({ machine }) => machine === id)!;
const token = (name: string, ...path: string[]): Token => ({ id: name, name, path, condition: 'running' });

test.each(Object.entries(accounts))('in %s, every arrow with words is a real transition', (id, { main, causes }) => {
  const pairs = Object.keys(causes).map((pair) => pair.split(' '));
  expect(pairs.filter(([from = '', to = '']) => !transitionOf(machineOf(id), from, to))).toEqual([]);
  const way = main.split(' ');
  expect(way.slice(1).filter((to, at) => !(`${way[at]} ${to}` in causes))).toEqual([]);
});

describe('a chart shows', () => {
  const etcd = machineOf('etcd');

  test('its main cycle, in a drawing of 7 rows', () => {
    const chart = chartOf(etcd, [token('cp-1', 'leader'), token('cp-2', 'follower'), token('cp-3', 'follower')], 'en');
    expect(
      `\n${drawChart(chart, 78, 7, theme)
        .map((line) => line.trimEnd())
        .join('\n')}`,
    ).toMatchInlineSnapshot(`
      "
      etcd
                no heartbeat for a    a majority would    a majority votes
                    random time             vote               for it
      ╭ follower ─────╮    ╭ preCandidate ─╮    ╭ candidate ────╮    ╭ leader ─────╮
      │ ● cp-2 ● cp-3 │───▸│               │───▸│               │───▸│ ● cp-1      │
      ╰──────▴────────╯    ╰───────────────╯    ╰───────────────╯    ╰───────┬─────╯
             ╰────────────── sees a newer term, or no majority ──────────────╯"
    `);
  });

  test('the same boxes in each round of a crash loop', () => {
    const tops = ['Running', 'Stopping', 'Exited', 'CrashLoopBackOff', 'Pulling'].map((state) => {
      const lines = drawChart(chartOf(machineOf('container'), [token('shop', state)], 'en'), 78, 5, theme);
      expect(lines.join('\n')).toContain('shop');
      return lines.find((line) => line.includes('Running'))?.match(/[A-Z]\w+/g);
    });
    expect(tops[0]).toContain('CrashLoopBackOff');
    for (const top of tops) expect(top).toEqual(tops[0]);
  });

  test('the states that a step names, and those between them', () => {
    const chart = chartOf(
      etcd,
      [token('cp-1', 'starting', 'follower')],
      'es',
      'De `follower` a `candidate`, sin leader.',
    );
    expect(chart.states).toEqual(['follower', 'preCandidate', 'candidate']);
    expect(describeChart(chart)).toContain('De follower a preCandidate: un tiempo al azar sin latidos.');
  });

  test('the main cycle only up to where a copy has left it', () => {
    const { states, arrows } = chartOf(machineOf('container'), [token('web', 'ErrImagePull')], 'en');
    expect(states).toEqual(['Pulling', 'ErrImagePull']);
    expect(arrows.map(({ label }) => label)).toEqual(['the pull fails', 'tries again']);
  });

  test('a rare arrow only after a copy has taken it', () => {
    const causes = (...path: string[]) =>
      chartOf(etcd, [token('cp-1', ...path)], 'en').arrows.map(({ label }) => label);
    expect(causes('follower')).not.toContain('hears a leader');
    expect(causes('preCandidate', 'follower')).toContain('hears a leader');
  });

  test("the event's name where it has no words", () => {
    expect(chartOf(machineOf('etcd-operator'), [], 'en').arrows).toEqual([
      { from: 'electing', to: 'leading', label: 'leader elected' },
    ]);
  });
});

test('with a token in any state, every chart fits the terminal and a phone', () => {
  for (const machine of machines)
    for (const { name } of machine.states.filter((state) => state.name !== '*')) {
      const chart = chartOf(machine, [token('node-1', name)], 'es');
      const where = `${machine.machine} ${name}`;
      for (const [width, height] of [
        [38, 2],
        [38, 5],
        [78, 7],
        [118, 12],
        [40, 40],
      ] as const) {
        const lines = drawChart(chart, width, height, theme);
        expect(lines.length, where).toBeLessThanOrEqual(height);
        expect(Math.max(...lines.map(cells)), where).toBeLessThanOrEqual(width);
        expect(lines.join(''), where).toContain('node-1');
        expect(asciiLine(lines.join('')), where).not.toContain('?');
      }
      expect(chartBlock(chart, 358).width, where).toBeLessThanOrEqual(358 / 0.85);
    }
});
