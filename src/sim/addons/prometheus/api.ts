/** The HTTP API and the pages of Prometheus. @source web/api/v1/api.go of prometheus/prometheus */

import { readQuery } from '../../k8s/api/http.ts';
import type { Io } from '../../kernel/io.ts';
import { errorMessage } from '../../lib/engine/error-message.ts';
import { LimitError } from '../../lib/limit.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { formatMilliTime, parseTime } from '../../lib/time/time.ts';
import { jsonResponse, NOT_FOUND } from '../shared/http.ts';
import { evaluationWithWarnings } from './absent-metrics.ts';
import { alertmanagersOf } from './alerting.ts';
import type { Prometheus } from './memory.ts';
import { evaluationAt } from './memory.ts';
import { alertsPage, frontPage, ownMetrics, rulesPage, targetsPage } from './pages.ts';
import { evaluate, overRange, type Value } from './promql/evaluate.ts';
import { promFloat } from './promql/format.ts';
import { parseQuery } from './promql/parse.ts';
import type { Selector } from './promql/syntax.ts';
import { promDurationMs, QueryError } from './promql/tokens.ts';
import type { Labels } from './promql/values.ts';
import type { Alert, Rule } from './rules.ts';
import { urlOf } from './scrape/targets.ts';
import { refusalByWebConfig } from './web-config.ts';

type Query = Readonly<Record<string, string>>;

export function answerWeb(me: Prometheus, io: Io, request: AppRequest | undefined, reload: () => boolean): AppResponse {
  if (typeof request?.path !== 'string') return { status: 400, body: '400 Bad Request' };
  const refusal = refusalByWebConfig(io, me.args);
  if (refusal !== undefined) return refusal;
  const [path = '', text = ''] = request.path.split('?');
  const prefix = me.options?.prefix ?? '';
  if (!path.startsWith(prefix)) return NOT_FOUND;
  const route = path.slice(prefix.length);
  const sent = request.method === 'POST' && typeof request.body === 'string' ? readQuery(request.body) : {};
  if (route.startsWith('/api/v1/'))
    return answerApi(me, io, route.slice('/api/v1/'.length), { ...readQuery(text), ...sent });
  switch (route) {
    case '':
    case '/':
      return { status: 302, headers: { Location: `${prefix}/query` }, body: `<a href="${prefix}/query">Found</a>.\n` };
    case '/query':
    case '/graph':
      return { status: 200, body: frontPage(me, io.wallMs()) };
    case '/targets':
      return { status: 200, body: targetsPage(me) };
    case '/alerts':
      return { status: 200, body: alertsPage(me) };
    case '/rules':
      return { status: 200, body: rulesPage(me) };
    case '/config':
      return { status: 200, body: me.configText };
    case '/metrics':
      return { status: 200, body: ownMetrics(me, io) };
    case '/-/healthy':
      return { status: 200, body: 'Prometheus Server is Healthy.\n' };
    case '/-/ready':
      return { status: 200, body: 'Prometheus Server is Ready.\n' };
    case '/-/reload':
      if (me.options?.canReload !== true) return { status: 403, body: 'Lifecycle API is not enabled.' };
      if (request.method !== 'POST' && request.method !== 'PUT')
        return { status: 405, body: 'Only POST or PUT requests allowed' };
      return reload() ? { status: 200, body: '' } : { status: 500, body: 'failed to reload config: see the log\n' };
    default:
      return OTHER_PAGES.test(route) ? { status: 501, body: `not simulated: ${route} of Prometheus\n` } : NOT_FOUND;
  }
}

/** Pages of the real server that are not simulated. */
const OTHER_PAGES = /^\/(federate|flags|service-discovery|status|tsdb-status|version|-\/quit|(consoles|debug)\/.*)$/;

function success(data: unknown, warnings: ReadonlySet<string> = new Set()): AppResponse {
  return jsonResponse(200, { status: 'success', data, ...(warnings.size > 0 && { warnings: [...warnings] }) });
}

function failure(status: number, errorType: string, error: string): AppResponse {
  return jsonResponse(status, { status: 'error', errorType, error });
}

/** Routes of the real API that are not simulated. */
const OTHER_ROUTES =
  /^(admin\/.+|format_query|metadata|notifications|parse_query|query_exemplars|read|scrape_pools|status\/(flags|tsdb|walreplay)|targets\/metadata|write)$/;

function answerApi(me: Prometheus, io: Io, route: string, query: Query): AppResponse {
  const label = /^label\/([^/]+)\/values$/.exec(route)?.[1];
  if ((label !== undefined || route === 'labels') && 'match[]' in query)
    return failure(501, 'unavailable', `not simulated: match[] in /api/v1/${route}`);
  if (label !== undefined) return success(labelValues(me, io, label));
  switch (route) {
    case 'query':
    case 'query_range':
      return answerQuery(me, io, query, route === 'query_range');
    case 'labels':
      return success([...new Set(allSeries(me, io).flatMap(Object.keys))].sort());
    case 'series':
      return answerSeries(me, io, query);
    case 'targets':
      return success(targetsData(me, query['state'] ?? 'any'));
    case 'rules':
      return success({
        groups: me.groupsOfRules.map((group) => ({
          name: group.name,
          file: group.file,
          rules: group.rules
            .filter(({ type }) => (query['type'] ?? type).startsWith(type.slice(0, 5)))
            .map((rule) => ruleData(rule, group.evaluatedMs)),
          interval: group.intervalMs / 1_000,
          lastEvaluation: timeText(group.evaluatedMs),
        })),
      });
    case 'alerts':
      return success({
        alerts: me.groupsOfRules.flatMap(({ rules }) =>
          rules.flatMap(({ active }) => [...active.values()].map(alertData)),
        ),
      });
    case 'alertmanagers':
      return success({
        activeAlertmanagers: alertmanagersOf(me, io).map(({ url }) => ({ url })),
        droppedAlertmanagers: [],
      });
    case 'status/config':
      return success({ yaml: me.configText });
    case 'status/buildinfo':
      return success({
        version: '3.14.0',
        revision: '',
        branch: 'HEAD',
        buildUser: '',
        buildDate: '',
        goVersion: 'go1.26.1',
      });
    case 'status/runtimeinfo':
      return success({
        startTime: timeText(me.startedMs),
        reloadConfigSuccess: me.reloadError === '',
        storageRetention: '15d',
      });
    default:
      return OTHER_ROUTES.test(route) ? failure(501, 'unavailable', `not simulated: /api/v1/${route}`) : NOT_FOUND;
  }
}

function answerQuery(me: Prometheus, io: Io, query: Query, isRange: boolean): AppResponse {
  const time = (name: string) => timeOf(query[name]);
  const bad = (name: string, problem: string) =>
    failure(400, 'bad_data', `invalid parameter ${JSON.stringify(name)}: ${problem}`);
  const warnings = new Set<string>();
  const evaluation = (atMs: number) => evaluationWithWarnings(me, atMs, io.wallMs(), warnings);
  try {
    const expr = parseQuery(query['query'] ?? '');
    if (!isRange) {
      const nowMs = query['time'] === undefined ? io.wallMs() : time('time');
      if (nowMs === undefined) return bad('time', `cannot parse ${JSON.stringify(query['time'])} to a valid timestamp`);
      return success(resultData(evaluate(expr, evaluation(nowMs)), nowMs), warnings);
    }
    const [start, end] = [time('start'), time('end')];
    if (start === undefined)
      return bad('start', `cannot parse ${JSON.stringify(query['start'] ?? '')} to a valid timestamp`);
    if (end === undefined) return bad('end', `cannot parse ${JSON.stringify(query['end'] ?? '')} to a valid timestamp`);
    if (end < start) return bad('end', 'end timestamp must not be before start time');
    const stepMs = promDurationMs(query['step'] ?? '') ?? Number(query['step'] ?? Number.NaN) * 1_000;
    if (Number.isNaN(stepMs))
      return bad('step', `cannot parse ${JSON.stringify(query['step'] ?? '')} to a valid duration`);
    if (stepMs <= 0)
      return bad('step', 'zero or negative query resolution step widths are not accepted. Try a positive integer');
    if ((end - start) / stepMs > 11_000) {
      const problem =
        'exceeded maximum resolution of 11,000 points per timeseries. Try decreasing the query resolution (?step=XX)';
      return failure(400, 'bad_data', problem);
    }
    const series = overRange(expr, { ...evaluation(start), stepMs }, start, end);
    const result = series.map(({ labels, times, values }) => ({
      metric: inOrder(labels),
      values: times.map((at, i) => pair(at, values[i]!)),
    }));
    return success({ resultType: 'matrix', result }, warnings);
  } catch (problem) {
    if (problem instanceof QueryError) return bad('query', problem.message);
    if (problem instanceof LimitError) return failure(501, 'execution', problem.message);
    return failure(422, 'execution', errorMessage(problem));
  }
}

/** RFC 3339 or seconds since 1970. */
function timeOf(text: string | undefined): number | undefined {
  if (text === undefined || text === '') return undefined;
  return /^\d+(\.\d+)?$/.test(text) ? Number(text) * 1_000 : parseTime(text);
}

function resultData(value: Value, nowMs: number): object {
  switch (value.kind) {
    case 'vector':
      return {
        resultType: 'vector',
        result: value.points.map((point) => ({ metric: inOrder(point.labels), value: pair(nowMs, point.value) })),
      };
    case 'matrix':
      return {
        resultType: 'matrix',
        result: value.series.map(({ labels, times, values }) => ({
          metric: inOrder(labels),
          values: times.map((at, i) => pair(at, values[i]!)),
        })),
      };
    case 'scalar':
      return { resultType: 'scalar', result: pair(nowMs, value.value) };
    case 'string':
      return { resultType: 'string', result: [nowMs / 1_000, value.value] };
  }
}

function pair(atMs: number, value: number): readonly [number, string] {
  return [atMs / 1_000, promFloat(value)];
}

function inOrder(labels: Labels): Labels {
  return Object.fromEntries(Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1)));
}

function allSeries(me: Prometheus, io: Io): readonly Labels[] {
  const { samples, nowMs } = evaluationAt(me, io.wallMs());
  return samples.latest([{ label: '__name__', op: '!=', value: '' }], nowMs).map(({ labels }) => labels);
}

function labelValues(me: Prometheus, io: Io, name: string): readonly string[] {
  return [...new Set(allSeries(me, io).flatMap((labels) => labels[name] ?? []))].sort();
}

function answerSeries(me: Prometheus, io: Io, query: Query): AppResponse {
  const match = query['match[]'];
  if (match === undefined) return failure(400, 'bad_data', 'no match[] parameter provided');
  try {
    const expr = parseQuery(match);
    if (expr.kind !== 'selector')
      return failure(400, 'bad_data', 'invalid parameter "match[]": 1:1: parse error: unexpected expression');
    const warnings = new Set<string>();
    const { samples, nowMs } = evaluationWithWarnings(me, io.wallMs(), io.wallMs(), warnings);
    const series = samples.latest((expr satisfies Selector).matchers, nowMs).map(({ labels }) => inOrder(labels));
    return success(series, warnings);
  } catch (problem) {
    if (problem instanceof QueryError)
      return failure(400, 'bad_data', `invalid parameter "match[]": ${problem.message}`);
    throw problem;
  }
}

function targetsData(me: Prometheus, state: string): object {
  const activeTargets = [...me.targets.values()].map((target) => ({
    discoveredLabels: inOrder(target.discovered),
    labels: inOrder(target.labels),
    scrapePool: target.job,
    scrapeUrl: urlOf(target),
    globalUrl: urlOf(target),
    lastError: target.lastError,
    lastScrape: timeText(target.lastScrapeMs),
    lastScrapeDuration: target.lastSeconds,
    health: target.health,
    scrapeInterval: target.discovered['__scrape_interval__'] ?? '',
    scrapeTimeout: target.discovered['__scrape_timeout__'] ?? '',
  }));
  const droppedTargets = me.dropped.map(({ job, labels }) => ({ discoveredLabels: inOrder(labels), scrapePool: job }));
  const counts: Record<string, number> = {};
  for (const { job } of me.dropped) counts[job] = (counts[job] ?? 0) + 1;
  return {
    activeTargets: state === 'dropped' ? [] : activeTargets,
    droppedTargets: state === 'active' ? [] : droppedTargets,
    droppedTargetCounts: counts,
  };
}

function timeText(ms: number): string {
  return ms === 0 ? '0001-01-01T00:00:00Z' : formatMilliTime(ms);
}

function ruleData(rule: Rule, evaluatedMs: number): object {
  const shared = {
    name: rule.name,
    query: rule.query,
    labels: rule.labels,
    health: rule.error !== '' ? 'err' : evaluatedMs === 0 ? 'unknown' : 'ok',
    ...(rule.error !== '' && { lastError: rule.error }),
    type: rule.type,
  };
  if (rule.type === 'recording') return shared;
  const alerts = [...rule.active.values()];
  const state = alerts.some((alert) => alert.state === 'firing')
    ? 'firing'
    : alerts.length > 0
      ? 'pending'
      : 'inactive';
  return {
    state,
    ...shared,
    duration: rule.forMs / 1_000,
    annotations: rule.annotations,
    alerts: alerts.map(alertData),
  };
}

function alertData({ labels, annotations, state, activeAtMs, value }: Alert): object {
  return {
    labels: inOrder(labels),
    annotations,
    state,
    activeAt: timeText(activeAtMs),
    value: value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2'),
  };
}
