/** Recording and alerting rules. @source rules/{manager,alerting,recording}.go, model/rulefmt/rulefmt.go of prometheus/prometheus */

import { errorMessage } from '../../lib/engine/error-message.ts';
import { goQuote } from '../../lib/go-quote.ts';
import { loadTypedYaml } from '../../lib/yaml/load.ts';
import { expandTemplate, templateProblem } from './alert-templates.ts';
import { RULE_FILE } from './file-types.ts';
import { type Evaluation, evaluate, pointsOf, type Value } from './promql/evaluate.ts';
import { parseQuery } from './promql/parse.ts';
import { promDurationMs, QueryError } from './promql/tokens.ts';
import { type Labels, labelsKey, type Point, withoutName } from './promql/values.ts';
import { addBlock, type Source } from './samples.ts';

export interface RuleGroup {
  readonly name: string;
  readonly file: string;
  readonly intervalMs: number;
  readonly rules: readonly Rule[];
  /** Results of the recording rules, and the series `ALERTS`. */
  readonly source: Source;
  evaluatedMs: number;
}

export interface Rule {
  readonly type: 'alerting' | 'recording';
  readonly name: string;
  readonly query: string;
  readonly forMs: number;
  readonly keepFiringMs: number;
  readonly labels: Labels;
  readonly annotations: Labels;
  /** By the labels of the series. */
  readonly active: Map<string, Alert>;
  error: string;
}

export interface Alert {
  readonly labels: Labels;
  readonly annotations: Labels;
  readonly activeAtMs: number;
  readonly state: 'pending' | 'firing';
  readonly value: number;
  /** When the query last returned it. */
  readonly seenMs: number;
}

interface RuleFile {
  readonly groups?: readonly {
    readonly name?: string;
    readonly interval?: string;
    readonly rules?: readonly RuleText[];
  }[];
}

interface RuleText {
  readonly alert?: string;
  readonly record?: string;
  readonly expr?: string | number;
  readonly for?: string;
  readonly keep_firing_for?: string;
  readonly labels?: Labels;
  readonly annotations?: Labels;
}

/** The groups of a rule file, or the errors that `promtool check rules` prints too. */
export function readRules(text: string, file: string, defaultMs: number): readonly RuleGroup[] | readonly string[] {
  const yaml = loadTypedYaml(text, RULE_FILE, 'v3');
  if (!yaml.ok) return [`${file}: yaml: ${yaml.error}`];
  const parsed = yaml.value as RuleFile | null;
  const errors: string[] = [];
  const lines = text.split('\n');
  const groups = (parsed?.groups ?? []).map(({ name = '', interval, rules = [] }): RuleGroup => {
    const read = rules.map((rule, i) => {
      const problem = problemOf(rule);
      const title = rule.alert ?? rule.record ?? '';
      if (problem !== undefined) {
        const key = problem.startsWith('could not parse') ? 'expr:' : title;
        const from = Math.max(
          0,
          lines.findIndex((line) => line.includes(title)),
        );
        const at = lines.findIndex((line, number) => number >= from && line.includes(key));
        const column = (lines[at]?.indexOf(key) ?? 0) + key.length + (key === 'expr:' ? 2 : 1 - key.length);
        errors.push(
          `${file}: ${at + 1}:${column}: group ${goQuote(name)}, rule ${i + 1}, ${goQuote(title)}: ${problem}`,
        );
      }
      for (const mistake of templateProblems(rule))
        errors.push(`${file}: group ${goQuote(name)}, rule ${i + 1}, ${goQuote(title)}: ${mistake}`);
      return ruleFrom(rule);
    });
    return {
      name,
      file,
      intervalMs: promDurationMs(interval ?? '') ?? defaultMs,
      rules: read,
      source: [],
      evaluatedMs: 0,
    };
  });
  return errors.length > 0 ? errors : groups;
}

function problemOf({ alert, record, expr }: RuleText): string | undefined {
  if (alert !== undefined && record !== undefined) return "only one of 'record' and 'alert' must be set";
  if (alert === undefined && record === undefined) return "one of 'record' or 'alert' must be set";
  if (expr === undefined || expr === '') return "field 'expr' must be set in rule";
  if (record !== undefined && !/^[a-zA-Z_:][\w:]*$/.test(record)) return `invalid recording rule name: ${record}`;
  try {
    parseQuery(String(expr));
    return undefined;
  } catch (problem) {
    if (problem instanceof QueryError) return `could not parse expression: ${problem.message}`;
    throw problem;
  }
}

function templateProblems({ alert, labels, annotations }: RuleText): string[] {
  if (alert === undefined) return [];
  return Object.entries({ label: labels, annotation: annotations }).flatMap(([what, texts]) =>
    Object.entries(texts ?? {}).flatMap(([name, text]) => {
      const problem = templateProblem(alert, String(text));
      return problem === undefined ? [] : `${what} ${goQuote(name)}: ${problem}`;
    }),
  );
}

function ruleFrom(text: RuleText): Rule {
  return {
    type: text.record === undefined ? 'alerting' : 'recording',
    name: text.record ?? text.alert ?? '',
    query: String(text.expr ?? '').trim(),
    forMs: promDurationMs(String(text.for ?? '0')) ?? 0,
    keepFiringMs: promDurationMs(String(text.keep_firing_for ?? '0')) ?? 0,
    labels: text.labels ?? {},
    annotations: text.annotations ?? {},
    active: new Map(),
    error: '',
  };
}

/** Evaluates all rules of a group and stores their results. @returns alerts that have ended */
export function evaluateGroup(group: RuleGroup, at: Evaluation, externalLabels: Labels): readonly Alert[] {
  const { nowMs } = at;
  const ended: Alert[] = [];
  const points = group.rules.flatMap((rule): readonly Point[] => {
    let value: Value;
    try {
      value = evaluate(parseQuery(rule.query), at);
      rule.error = '';
    } catch (problem) {
      rule.error = errorMessage(problem);
      return [];
    }
    const found = value.kind === 'scalar' ? [{ labels: {}, value: value.value, atMs: nowMs }] : pointsOf(value);
    if (rule.type === 'recording') {
      return found.map((point) => ({ ...point, labels: { ...point.labels, ...rule.labels, __name__: rule.name } }));
    }
    ended.push(...updateAlerts(rule, found, nowMs, externalLabels));
    return [...rule.active.values()].map(({ labels, state }) => ({
      labels: { __name__: 'ALERTS', ...labels, alertstate: state },
      value: 1,
      atMs: nowMs,
    }));
  });
  group.evaluatedMs = nowMs;
  storePoints(group.source, points, nowMs);
  return ended;
}

function storePoints(source: Source, points: readonly Point[], atMs: number): void {
  const keys = points.map(({ labels }) => labelsKey(labels));
  const last = source.at(-1)?.layout;
  const isSame = last?.keys.length === keys.length && keys.every((key, i) => key === last.keys[i]);
  const layout =
    isSame && last !== undefined
      ? last
      : Object.freeze({ keys, labels: points.map(({ labels }) => Object.freeze(labels)) });
  addBlock(source, atMs, layout, Object.freeze(points.map(({ value }) => value)));
}

/** A series becomes a pending alert, and after `for` a firing one. */
function updateAlerts(rule: Rule, found: readonly Point[], nowMs: number, externalLabels: Labels): readonly Alert[] {
  const seen = new Set<string>();
  for (const { labels, value } of found) {
    const own = withoutName(labels);
    const key = labelsKey(own);
    seen.add(key);
    const before = rule.active.get(key);
    const activeAtMs = before?.activeAtMs ?? nowMs;
    const expand = (texts: Labels) =>
      Object.fromEntries(
        Object.entries(texts).map(([name, text]) => [
          name,
          expandTemplate(rule.name, String(text), { labels, externalLabels, value }),
        ]),
      );
    rule.active.set(key, {
      labels: { ...own, ...expand(rule.labels), alertname: rule.name },
      annotations: expand(rule.annotations),
      activeAtMs,
      state: before?.state === 'firing' || nowMs - activeAtMs >= rule.forMs ? 'firing' : 'pending',
      value,
      seenMs: nowMs,
    });
  }
  return [...rule.active].flatMap(([key, alert]) => {
    if (seen.has(key) || (alert.state === 'firing' && nowMs - alert.seenMs < rule.keepFiringMs)) return [];
    rule.active.delete(key);
    return alert.state === 'firing' ? [alert] : [];
  });
}
