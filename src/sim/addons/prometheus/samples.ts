/**
 * The stored samples: each scrape is one block of values, and scrapes with the same series share their labels. Blocks are frozen, so that they cost
 * nothing when the cluster is copied.
 */

import type { Samples } from './promql/evaluate.ts';
import { labelRegex } from './promql/label-regex.ts';
import type { Matcher } from './promql/syntax.ts';
import { type Labels, labelsKey, type Point, type Series } from './promql/values.ts';

/** The series of a scrape. */
export interface Layout {
  /** As written by the target: `http_requests_total{code="200"}`. */
  readonly keys: readonly string[];
  /** Undefined: dropped by a rule. */
  readonly labels: readonly (Labels | undefined)[];
}

export interface Block {
  readonly atMs: number;
  readonly layout: Layout;
  readonly values: readonly number[];
}

/** The blocks of a target or a group of rules, oldest first. */
export type Source = Block[];

/** An instant query returns samples up to this age. */
const LOOKBACK_MS = 300_000;
/** Oldest blocks are dropped beyond this time and beyond this number of values of a source. */
export const RETENTION_MS = 2 * 3_600_000;
const MAX_VALUES = 400_000;
const EMPTY: Layout = Object.freeze({ keys: [], labels: [] });

export function addBlock(source: Source, atMs: number, layout: Layout, values: readonly number[]): void {
  source.push(Object.freeze({ atMs, layout, values }));
  while (source.length > maxBlocks(values) || source[0]!.atMs < atMs - RETENTION_MS) source.shift();
}

const maxBlocks = (values: readonly number[]) => Math.max(2, Math.floor(MAX_VALUES / Math.max(1, values.length)));

/** The time before which blocks have been dropped; 0 if none have. */
export function keptSinceMs(sources: readonly Source[], startedMs: number, nowMs: number): number {
  const full = sources.filter((source) => source.length >= maxBlocks(source.at(-1)?.values ?? []));
  const byAge = nowMs - startedMs > RETENTION_MS ? nowMs - RETENTION_MS : 0;
  return full.reduce((latest, [oldest]) => Math.max(latest, oldest?.atMs ?? 0), byAge);
}

/** Ends all series of a source, as when its target disappears. */
export function endSource(source: Source, atMs: number): void {
  if (source.length > 0 && source.at(-1)!.values.length > 0) addBlock(source, atMs, EMPTY, []);
}

export function samplesOf(sources: Iterable<Source>): Samples {
  const all = [...sources];
  return {
    latest(matchers, atMs) {
      const points: Point[] = [];
      for (const source of all) {
        const block = source.findLast((one) => one.atMs <= atMs);
        if (block === undefined || block.atMs <= atMs - LOOKBACK_MS) continue;
        for (const index of matching(block.layout, matchers)) {
          points.push({ labels: block.layout.labels[index]!, value: block.values[index]!, atMs: block.atMs });
        }
      }
      return points;
    },
    between(matchers, fromMs, toMs) {
      const found = new Map<string, MutableSeries>();
      for (const source of all) {
        let last:
          | { readonly layout: Layout; readonly series: readonly (readonly [number, MutableSeries])[] }
          | undefined;
        for (const { atMs, layout, values } of source) {
          if (atMs <= fromMs || atMs > toMs) continue;
          if (last?.layout !== layout) last = { layout, series: seriesOf(found, layout, matchers) };
          for (const [index, series] of last.series) {
            series.times.push(atMs);
            series.values.push(values[index]!);
          }
        }
      }
      return [...found.values()];
    },
  };
}

interface MutableSeries extends Series {
  readonly times: number[];
  readonly values: number[];
}

function seriesOf(
  found: Map<string, MutableSeries>,
  layout: Layout,
  matchers: readonly Matcher[],
): (readonly [number, MutableSeries])[] {
  return matching(layout, matchers).map((index) => {
    const labels = layout.labels[index]!;
    const key = labelsKey(labels);
    let series = found.get(key);
    if (series === undefined) {
      series = { labels, times: [], values: [] };
      found.set(key, series);
    }
    return [index, series];
  });
}

/** Cache: indexes of the series that match. Layouts never change. */
const matches = new WeakMap<Layout, Map<string, readonly number[]>>();

function matching(layout: Layout, matchers: readonly Matcher[]): readonly number[] {
  const key = matchers.map(({ label, op, value }) => `${label}${op}${value}`).join('\u0000');
  const known = matches.get(layout) ?? new Map<string, readonly number[]>();
  matches.set(layout, known);
  let found = known.get(key);
  if (found === undefined) {
    const tests = matchers.map(testOf);
    found = layout.labels.flatMap((labels, i) =>
      labels !== undefined && tests.every((test) => test(labels)) ? [i] : [],
    );
    known.set(key, found);
  }
  return found;
}

export function testOf({ label, op, value }: Matcher): (labels: Labels) => boolean {
  const isWanted = op === '=' || op === '=~';
  if (op === '=' || op === '!=') return (labels) => ((labels[label] ?? '') === value) === isWanted;
  const pattern = labelRegex(value);
  return (labels) => pattern.test(labels[label] ?? '') === isWanted;
}
