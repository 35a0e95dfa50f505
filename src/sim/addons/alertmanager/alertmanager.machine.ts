/**
 * Alertmanager: groups the alerts of Prometheus, drops silenced and inhibited ones, and notifies the receivers. Models prometheus/alertmanager v0.
 *
 * Each alert joins one group for each route that it matches. A timer per group decides when to notify: first after `group_wait`, then every
 * `group_interval`. A receiver gets a notification only if the group has changed or `repeat_interval` has passed, and never a silenced alert. Only
 * webhooks are sent.
 */

import { uuidOf } from '../../k8s/api/hash.ts';
import { readQuery } from '../../k8s/api/http.ts';
import type { ReplyEvent } from '../../kernel/events.ts';
import { hashText } from '../../kernel/hash.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import { plainServer } from '../../kernel/statechart.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { formatMilliTime, parseTime } from '../../lib/time/time.ts';
import { MILLISECOND } from '../../lib/units.ts';
import { type Labels, labelsKey, pick } from '../prometheus/promql/values.ts';
import { slog } from '../prometheus/slog.ts';
import { refusalByWebConfig } from '../prometheus/web-config.ts';
import { jsonLine, NOT_FOUND } from '../shared/http.ts';
import { type ContextArgs, exitCleanly, type HttpEvent } from '../shared/program.ts';
import {
  type AlertConfig,
  inhibits,
  isMatching,
  type Matcher,
  matcherFrom,
  type Route,
  readAlertConfig,
  routesFor,
} from './config.ts';

interface Alert {
  readonly labels: Labels;
  readonly annotations: Labels;
  readonly startsAt: string;
  readonly endsAt: string;
  readonly generatorURL?: string;
}

/** Alerts that are sent in one notification. */
interface Group {
  readonly labels: Labels;
  readonly route: Route;
  readonly alerts: Map<string, Alert>;
  /** What the last notification said, and when. */
  sent: string;
  sentMs: number;
}

interface Silence {
  readonly id: string;
  readonly matchers: readonly Matcher[];
  readonly comment: string;
  readonly endsAt: string;
}

interface Alertmanager {
  readonly args: readonly string[];
  config: AlertConfig | undefined;
  readonly groups: Map<string, Group>;
  silences: readonly Silence[];
}

type AlertmanagerEvent = HttpEvent<Tag> | { readonly type: 'FLUSH'; readonly group: string };
type Args = ContextArgs<Alertmanager>;

interface Tag {
  readonly receiver: string;
  readonly url: string;
  readonly count: number;
}

const machine = plainServer<Alertmanager, AlertmanagerEvent>({
  id: 'alertmanager',
  description: 'Groups the alerts that Prometheus sends, and notifies the receivers of those that are not silenced.',
  state: 'serving',
  start,
  on: {
    REQUEST: ({ context: { me, io }, event }) =>
      io.reply(event.call, refusalByWebConfig(io, me.args) ?? answer(me, io, event.body)),
    REPLY: ({ context: { io }, event }) => logFailedNotification(io, event),
    FLUSH: ({ context: { me, io }, event }) => flush(me, io, event.group),
    SIGHUP: ({ context: { me, io } }) => load(me, io),
    SIGTERM: exitCleanly,
    // Other signals do not end it.
    '*': () => {},
  },
});

export const alertmanagerProgram: Program = {
  name: 'alertmanager',
  machine,
  saving: { version: 1, holdsData: true },
  init: ({ args }): Alertmanager => ({ args, config: undefined, groups: new Map(), silences: [] }),
};

function start({ context: { me, io } }: Args): void {
  slog(io, 'INFO', 'main.go:191', 'Starting Alertmanager', { version: '(version=0.34.0)' });
  if (!load(me, io)) {
    io.exit(1);
    return;
  }
  const port = me.args.map((arg) => /^--web\.listen-address=.*:(\d+)$/.exec(arg)?.[1]).find(Boolean) ?? '9093';
  io.listen(Number(port));
  slog(io, 'INFO', 'tls_config.go:346', 'Listening on', { address: `[::]:${port}` });
}

/** If the file has errors, the present configuration stays in use. */
function load(me: Alertmanager, io: Io): boolean {
  const flag = me.args.find((arg) => arg.startsWith('--config.file='))?.slice('--config.file='.length);
  const file = flag ?? '/etc/alertmanager/alertmanager.yml';
  const about = { component: 'configuration', file };
  slog(io, 'INFO', 'coordinator.go:112', 'Loading configuration file', about);
  const found = readAlertConfig(io.readFile(file));
  if (typeof found === 'string') {
    slog(io, 'ERROR', 'coordinator.go:117', 'Loading configuration file failed', { ...about, err: found });
    return false;
  }
  me.config = found;
  io.endLimits();
  for (const setting of new Set(found.others)) io.log(`not simulated: ${setting} of a route`);
  if (me.args.filter((arg) => arg.startsWith('--cluster.peer=')).length > 1)
    io.log('not simulated: a cluster of Alertmanagers. Each has its own silences, and sends every notification.');
  slog(io, 'INFO', 'coordinator.go:125', 'Completed loading of configuration file', about);
  return true;
}

function answer(me: Alertmanager, io: Io, { method, path: target = '/', body = '' }: AppRequest): AppResponse {
  const [path = '', query = ''] = target.split('?');
  switch (`${method} ${path}`) {
    case 'GET /':
      return { status: 200, headers: { 'Content-Type': 'text/plain' }, body: page(me, io) };
    case 'GET /-/ready':
    case 'GET /-/healthy':
      return { status: 200, body: 'OK' };
    case 'POST /-/reload':
      return load(me, io) ? { status: 200, body: '' } : { status: 500, body: 'failed to reload config: see the log\n' };
    case 'GET /metrics':
      return { status: 200, body: `alertmanager_alerts{state="active"} ${alertsOf(me, io).length}\n` };
    case 'GET /api/v2/alerts':
      return jsonLine(
        200,
        alertsOf(me, io)
          .map((alert) => describeAlert(me, io, alert))
          .filter((alert) => isWanted(alert, query)),
      );
    case 'GET /api/v2/silences':
      return jsonLine(200, me.silences);
  }
  if (OTHER_ROUTES.test(path)) return { status: 501, body: `not simulated: ${path} of Alertmanager\n` };
  if (method !== 'POST' || !/^\/api\/v2\/(alerts|silences)$/.test(path)) return NOT_FOUND;
  let sent: unknown;
  try {
    sent = JSON.parse(body);
  } catch {
    return jsonLine(400, { code: 400, message: 'parsing body failed: invalid JSON' });
  }
  if (path.endsWith('/alerts')) {
    for (const alert of sent as readonly Partial<Alert>[]) receive(me, io, alert);
    return { status: 200, body: '' };
  }
  const silence = { ...(sent as Silence), id: uuidOf(`silence ${me.silences.length} ${io.wallMs()}`) };
  me.silences = [...me.silences, silence];
  return jsonLine(200, { silenceID: silence.id });
}

const OTHER_ROUTES = /^\/api\/v2\/(alerts\/groups|receivers|silence\/.+|status)$/;

function isWanted({ labels, status }: ReturnType<typeof describeAlert>, query: string): boolean {
  const { filter = '', ...asked } = readQuery(query);
  const states = {
    active: status.state === 'active',
    silenced: status.silencedBy.length > 0,
    inhibited: status.inhibitedBy.length > 0,
  };
  const isLeftOut = Object.entries(states).some(([name, holds]) => holds && asked[name] === 'false');
  return !isLeftOut && isMatching(matcherFrom(filter), labels);
}

/** An alert without an end time is resolved if it is not sent again within this time. */
const RESOLVE_MS = 300_000;

/** Adds an alert to the groups of its routes. A new group waits `group_wait` for more alerts. */
function receive({ config, groups }: Alertmanager, io: Io, sent: Partial<Alert>): void {
  if (config === undefined) return;
  const [startsAt, endsAt] = [formatMilliTime(io.wallMs()), formatMilliTime(io.wallMs() + RESOLVE_MS)];
  const alert: Alert = { labels: {}, annotations: {}, startsAt, endsAt, ...sent };
  for (const route of routesFor(config.route, alert.labels)) {
    const labels = route.groupBy.includes('...') ? alert.labels : pick(alert.labels, route.groupBy);
    const key = `${route.receiver} ${labelsKey(labels)}`;
    let group = groups.get(key);
    if (group === undefined) {
      if (isResolved(io, alert)) continue;
      group = { labels, route, alerts: new Map(), sent: '', sentMs: 0 };
      groups.set(key, group);
      io.setTimer(`flush:${key}`, route.groupWaitMs * MILLISECOND, { type: 'FLUSH', group: key });
    }
    group.alerts.set(labelsKey(alert.labels), alert);
  }
}

function isResolved(io: Io, { endsAt }: Alert): boolean {
  return (parseTime(endsAt) ?? Number.POSITIVE_INFINITY) <= io.wallMs();
}

function silenceOf({ silences }: Alertmanager, io: Io, { labels }: Alert): Silence | undefined {
  return silences.find(
    ({ matchers, endsAt }) => (parseTime(endsAt) ?? 0) > io.wallMs() && isMatching(matchers, labels),
  );
}

function inhibitorOf(me: Alertmanager, io: Io, { labels }: Alert): Alert | undefined {
  const { config } = me;
  if (!config?.inhibitions?.some(({ target }) => isMatching(target, labels))) return undefined;
  return alertsOf(me, io).find((other) => inhibits(config, other.labels, labels));
}

const fingerprintOf = ({ labels }: Alert) => hashText(labelsKey(labels)).toString(16);

/** Notifies the receiver if the group has changed, or again after `repeat_interval`. */
function flush(me: Alertmanager, io: Io, key: string): void {
  const group = me.groups.get(key);
  if (group === undefined) return;
  const { route, alerts } = group;
  const unmuted = [...alerts.values()].filter((alert) => !silenceOf(me, io, alert) && !inhibitorOf(me, io, alert));
  const state = unmuted.map((alert) => `${labelsKey(alert.labels)} ${isResolved(io, alert)}`).join('\n');
  const isRepeated = io.wallMs() - group.sentMs >= route.repeatIntervalMs;
  if (unmuted.length > 0 && (state !== group.sent || isRepeated)) notify(me, io, group, unmuted);
  group.sent = state;
  for (const [name, alert] of alerts) if (isResolved(io, alert)) alerts.delete(name);
  if (alerts.size === 0) me.groups.delete(key);
  else io.setTimer(`flush:${key}`, route.groupIntervalMs * MILLISECOND, { type: 'FLUSH', group: key });
}

function notify({ config }: Alertmanager, io: Io, group: Group, alerts: readonly Alert[]): void {
  group.sentMs = io.wallMs();
  const receiver = config?.receivers.find(({ name }) => name === group.route.receiver);
  if (receiver === undefined) return;
  for (const other of receiver.others) io.log(`not simulated: ${other} of the receiver ${receiver.name}`);
  const status = (alert: Alert) => (isResolved(io, alert) ? 'resolved' : 'firing');
  const body = {
    receiver: receiver.name,
    status: alerts.some((alert) => status(alert) === 'firing') ? 'firing' : 'resolved',
    alerts: alerts.map((alert) => ({ status: status(alert), ...alert })),
    groupLabels: group.labels,
    version: '4',
  };
  for (const url of receiver.webhooks) {
    const [, host = '', path = '/'] = /^https?:\/\/([^/]+)(.*)$/.exec(url) ?? [];
    const headers = { 'Content-Type': 'application/json', 'User-Agent': 'Alertmanager/0.34.0' };
    const request: AppRequest = { method: 'POST', path: path || '/', headers, body: JSON.stringify(body) };
    const tag: Tag = { receiver: receiver.name, url, count: alerts.length };
    io.request(host.includes(':') ? host : `${host}:80`, request, { tag, timeoutMs: 10_000 });
  }
}

function logFailedNotification(io: Io, event: ReplyEvent<Tag, AppResponse>): void {
  const { receiver, url, count } = event.tag;
  const status = event.body?.status ?? 0;
  if (event.ok && status >= 200 && status < 300) return;
  const why = event.ok ? `unexpected status code ${status}: ${url}` : `Post "${url}": ${event.error}`;
  const err = `${receiver}/webhook[0]: notify retry canceled due to unrecoverable error after 1 attempts: ${why}`;
  slog(io, 'ERROR', 'dispatch.go:360', 'Notify for alerts failed', { component: 'dispatcher', num_alerts: count, err });
}

function alertsOf({ groups }: Alertmanager, io: Io): readonly Alert[] {
  const all = [...groups.values()].flatMap(({ alerts }) => [...alerts]);
  return [...new Map(all).values()].filter((alert) => !isResolved(io, alert));
}

function describeAlert(me: Alertmanager, io: Io, alert: Alert) {
  const [silence, inhibitor] = [silenceOf(me, io, alert), inhibitorOf(me, io, alert)];
  const receivers = me.config === undefined ? [] : routesFor(me.config.route, alert.labels);
  return {
    ...alert,
    fingerprint: fingerprintOf(alert),
    receivers: receivers.map(({ receiver }) => ({ name: receiver })),
    status: {
      inhibitedBy: inhibitor === undefined ? [] : [fingerprintOf(inhibitor)],
      silencedBy: silence === undefined ? [] : [silence.id],
      state: silence || inhibitor ? 'suppressed' : 'active',
    },
    updatedAt: formatMilliTime(io.wallMs()),
  };
}

/** What the web interface shows, as text. */
function page(me: Alertmanager, io: Io): string {
  const lines = alertsOf(me, io).map((alert) => {
    const { labels, receivers, status } = describeAlert(me, io, alert);
    const { alertname = '', ...others } = labels;
    const pairs = Object.entries(others).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
    return `  ${status.state.padEnd(10)}  ${alertname}  ${pairs.join(' ')}  → ${receivers.map(({ name }) => name).join(', ')}\n`;
  });
  return `Alertmanager\n\n${lines.length === 0 ? '  No alert groups found\n' : lines.join('')}`;
}
