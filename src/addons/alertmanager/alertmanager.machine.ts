/**
 * Alertmanager: groups the alerts of Prometheus, leaves out silenced ones, and tells the receivers. Models prometheus/alertmanager v0.
 */
import { uuidOf } from '../../k8s/api/hash.ts';
import { type AppRequest, type AppResponse, readQuery } from '../../k8s/api/http.ts';
import { hashText } from '../../kernel/hash.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import { formatMilliTime, parseTime } from '../../lib/time/time.ts';
import { MILLISECOND } from '../../lib/units.ts';
import { type Labels, labelsKey, pick } from '../prometheus/promql/values.ts';
import { slog } from '../prometheus/slog.ts';
import { type AlertConfig, isMatching, type Matcher, type Route, readAlertConfig, routesFor } from './config.ts';

interface Alert {
  readonly labels: Labels;
  readonly annotations: Labels;
  readonly startsAt: string;
  readonly endsAt: string;
  readonly generatorURL?: string;
}

/** Alerts that one notification names. */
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

type Ctx = Context<Alertmanager, Io>;
type Args = { context: Ctx; event: KernelEvent };

interface Tag {
  readonly receiver: string;
  readonly url: string;
  readonly count: number;
}

const machine = setup({
  types: {} as { context: Ctx; events: KernelEvent },
  actions: {
    start,
    work,
    load: ({ context: { me, io } }) => void load(me, io),
    end: ({ context: { io } }) => io.exit(0),
  },
}).createMachine({
  id: 'alertmanager',
  context: givenByKernel,
  initial: 'serving',
  states: {
    serving: {
      entry: 'start',
      on: { SIGTERM: { actions: 'end' }, SIGHUP: { actions: 'load' }, '*': { actions: 'work' } },
    },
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
  const given = me.args.find((arg) => arg.startsWith('--config.file='))?.slice('--config.file='.length);
  const file = given ?? '/etc/alertmanager/alertmanager.yml';
  const about = { component: 'configuration', file };
  slog(io, 'INFO', 'coordinator.go:112', 'Loading configuration file', about);
  const found = readAlertConfig(io.readFile(file));
  if (typeof found === 'string') {
    slog(io, 'ERROR', 'coordinator.go:117', 'Loading configuration file failed', { ...about, err: found });
    return false;
  }
  me.config = found;
  slog(io, 'INFO', 'coordinator.go:125', 'Completed loading of configuration file', about);
  return true;
}

function work({ context: { me, io }, event }: Args): void {
  if (event.type === 'REQUEST') io.reply(event['call'] as CallId, answer(me, io, event['body'] as AppRequest));
  if (event.type === 'FLUSH') flush(me, io, String(event['group']));
  if (event.type === 'REPLY') told(io, event);
}

function json(status: number, body: unknown): AppResponse {
  return { status, headers: { 'Content-Type': 'application/json' }, body: `${JSON.stringify(body)}\n` };
}

function answer(me: Alertmanager, io: Io, { method, path: whole = '/', body = '' }: AppRequest): AppResponse {
  const [path = '', query = ''] = whole.split('?');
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
      return json(
        200,
        alertsOf(me, io)
          .map((alert) => shown(me, io, alert))
          .filter(({ labels }) => isAsked(labels, query)),
      );
    case 'GET /api/v2/silences':
      return json(200, me.silences);
  }
  if (method !== 'POST' || !/^\/api\/v2\/(alerts|silences)$/.test(path))
    return { status: 404, body: '404 page not found\n' };
  let sent: unknown;
  try {
    sent = JSON.parse(body);
  } catch {
    return json(400, { code: 400, message: 'parsing body failed: invalid JSON' });
  }
  if (path.endsWith('/alerts')) {
    for (const alert of sent as readonly Partial<Alert>[]) receive(me, io, alert);
    return { status: 200, body: '' };
  }
  const silence = { ...(sent as Silence), id: uuidOf(`silence ${me.silences.length} ${io.wallMs()}`) };
  me.silences = [...me.silences, silence];
  return json(200, { silenceID: silence.id });
}

function isAsked(labels: Labels, query: string): boolean {
  const { filter } = readQuery(query);
  if (filter === undefined) return true;
  const [, name = '', value = ''] = /^(\w+)="?([^"]*)"?$/.exec(filter) ?? [];
  return labels[name] === value;
}

/** An alert without an end time is resolved if it is not sent again within this time. */
const RESOLVE_MS = 300_000;

/** Adds an alert to the groups of its routes. A new group waits a little for others like it. */
function receive({ config, groups }: Alertmanager, io: Io, sent: Partial<Alert>): void {
  if (config === undefined) return;
  const [startsAt, endsAt] = [io.wallMs(), io.wallMs() + RESOLVE_MS].map(formatMilliTime) as [string, string];
  const alert: Alert = { labels: {}, annotations: {}, startsAt, endsAt, ...sent };
  for (const route of routesFor(config.route, alert.labels)) {
    const labels = route.groupBy.includes('...') ? alert.labels : pick(alert.labels, route.groupBy);
    const key = `${route.receiver} ${labelsKey(labels)}`;
    let group = groups.get(key);
    if (group === undefined) {
      if (isOver(io, alert)) continue;
      group = { labels, route, alerts: new Map(), sent: '', sentMs: 0 };
      groups.set(key, group);
      io.setTimer(`flush:${key}`, route.groupWaitMs * MILLISECOND, { type: 'FLUSH', group: key });
    }
    group.alerts.set(labelsKey(alert.labels), alert);
  }
}

function isOver(io: Io, { endsAt }: Alert): boolean {
  return (parseTime(endsAt) ?? Number.POSITIVE_INFINITY) <= io.wallMs();
}

function silenceOf({ silences }: Alertmanager, io: Io, { labels }: Alert): Silence | undefined {
  return silences.find(
    ({ matchers, endsAt }) => (parseTime(endsAt) ?? 0) > io.wallMs() && isMatching(matchers, labels),
  );
}

/** Tells the receiver what has changed, or the same again after `repeat_interval`. */
function flush(me: Alertmanager, io: Io, key: string): void {
  const group = me.groups.get(key);
  if (group === undefined) return;
  const { route, alerts } = group;
  const heard = [...alerts.values()].filter((alert) => silenceOf(me, io, alert) === undefined);
  const state = heard.map((alert) => `${labelsKey(alert.labels)} ${isOver(io, alert)}`).join('\n');
  const isRepeated = io.wallMs() - group.sentMs >= route.repeatIntervalMs;
  if (heard.length > 0 && (state !== group.sent || isRepeated)) notify(me, io, group, heard);
  group.sent = state;
  for (const [name, alert] of alerts) if (isOver(io, alert)) alerts.delete(name);
  if (alerts.size === 0) me.groups.delete(key);
  else io.setTimer(`flush:${key}`, route.groupIntervalMs * MILLISECOND, { type: 'FLUSH', group: key });
}

function notify({ config }: Alertmanager, io: Io, group: Group, alerts: readonly Alert[]): void {
  group.sentMs = io.wallMs();
  const receiver = config?.receivers.find(({ name }) => name === group.route.receiver);
  if (receiver === undefined) return;
  for (const other of receiver.others) io.log(`not simulated: ${other} of the receiver ${receiver.name}`);
  const status = (alert: Alert) => (isOver(io, alert) ? 'resolved' : 'firing');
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

function told(io: Io, event: KernelEvent): void {
  const { receiver, url, count } = event['tag'] as Tag;
  const { status = 0 } = (event['body'] ?? {}) as Partial<AppResponse>;
  if (event['ok'] === true && status >= 200 && status < 300) return;
  const why =
    event['ok'] === true ? `unexpected status code ${status}: ${url}` : `Post "${url}": ${String(event['error'])}`;
  const err = `${receiver}/webhook[0]: notify retry canceled due to unrecoverable error after 1 attempts: ${why}`;
  slog(io, 'ERROR', 'dispatch.go:360', 'Notify for alerts failed', { component: 'dispatcher', num_alerts: count, err });
}

function alertsOf({ groups }: Alertmanager, io: Io): readonly Alert[] {
  const all = [...groups.values()].flatMap(({ alerts }) => [...alerts]);
  return [...new Map(all).values()].filter((alert) => !isOver(io, alert));
}

function shown(me: Alertmanager, io: Io, alert: Alert) {
  const silence = silenceOf(me, io, alert);
  const receivers = me.config === undefined ? [] : routesFor(me.config.route, alert.labels);
  return {
    ...alert,
    fingerprint: hashText(labelsKey(alert.labels)).toString(16),
    receivers: receivers.map(({ receiver }) => ({ name: receiver })),
    status: {
      inhibitedBy: [],
      silencedBy: silence === undefined ? [] : [silence.id],
      state: silence === undefined ? 'active' : 'suppressed',
    },
    updatedAt: formatMilliTime(io.wallMs()),
  };
}

/** What the web interface shows, as text. */
function page(me: Alertmanager, io: Io): string {
  const lines = alertsOf(me, io).map((alert) => {
    const { labels, receivers, status } = shown(me, io, alert);
    const { alertname = '', ...others } = labels;
    const pairs = Object.entries(others).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
    return `  ${status.state.padEnd(10)}  ${alertname}  ${pairs.join(' ')}  → ${receivers.map(({ name }) => name).join(', ')}\n`;
  });
  return `Alertmanager\n\n${lines.length === 0 ? '  No alert groups found\n' : lines.join('')}`;
}
