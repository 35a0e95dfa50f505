/**
 * Prometheus: finds targets, asks them for their metrics, evaluates rules and answers queries. Models prometheus/prometheus v3.
 *
 * Timers drive it: one for each target (`scraping.ts`) and one for each group of rules (`rules.ts`). Samples are kept in memory (`samples.ts`), and
 * `promql/` evaluates queries on them. A configuration or rule file with errors never replaces the one in use.
 */

import { createApiClient, inClusterConfig } from '../../k8s/client/api-client.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import { type ActionArgs, plainServer } from '../../kernel/statechart.ts';
import { parentOf, resolvePath } from '../../lib/paths.ts';
import { MILLISECOND, SECOND } from '../../lib/units.ts';
import { type ContextArgs, clientEvent, type HttpEvent } from '../shared/program.ts';
import { evaluationWithWarnings, OLD_SAMPLES } from './absent-metrics.ts';
import { notify } from './alerting.ts';
import { answerWeb } from './api.ts';
import { type Config, readConfig } from './config.ts';
import type { Prometheus } from './memory.ts';
import { readOptions } from './options.ts';
import { fileAt, matchingFiles, withFiles } from './promtool.ts';
import { evaluateGroup, type RuleGroup, readRules } from './rules.ts';
import { informers, pathsOf } from './scrape/informers.ts';
import { SCRAPE, type ScrapeEvent, scrape, scrapeEvent, syncTargets } from './scrape/scraping.ts';
import { slog } from './slog.ts';

type PrometheusEvent =
  | HttpEvent
  | ScrapeEvent
  | { readonly type: typeof SYNC }
  | { readonly type: typeof EVALUATE; readonly group: number };
type Args = ContextArgs<Prometheus>;

const SYNC = 'SYNC_TARGETS';
const EVALUATE = 'EVALUATE_RULES';
const NOT_SIMULATED = 64;
const SYNC_US = 5 * SECOND;

const prometheusMachine = plainServer<Prometheus, PrometheusEvent>({
  id: 'prometheus',
  description: 'Discovers and scrapes targets, evaluates rules, and answers queries.',
  state: 'serving',
  start,
  on: {
    REQUEST: ({ context: { me, io }, event }) =>
      io.reply(
        event.call,
        answerWeb(me, io, event.body, () => reload(me, io)),
      ),
    [SCRAPE]: ({ context: { me, io }, event }) => scrape(me, io, event.target),
    [SYNC]: ({ context: { me, io } }) => {
      me.isStale = false;
      syncTargets(me, io);
    },
    [EVALUATE]: evaluate,
    SIGHUP: ({ context: { me, io } }) => reload(me, io),
    SIGTERM: stop,
    '*': work,
  },
});

/** That of the image. */
const WORKING_DIRECTORY = '/prometheus';

interface Container {
  readonly user?: { readonly uid: number; readonly gid: number; readonly groups?: readonly number[] };
}

export const prometheusProgram: Program = {
  name: 'prometheus',
  cpu: { idleMillis: 3, eventUs: 2_000 },
  machine: prometheusMachine,
  saving: { version: 1, holdsData: true },
  init: ({ args, env, config }): Prometheus => {
    const { uid = 0, gid = 0, groups = [] } = (config as Container | undefined)?.user ?? {};
    return {
      args,
      env,
      uid,
      groups: [gid, ...groups],
      options: undefined,
      config: undefined,
      configText: '',
      client: undefined,
      caches: informers.create(),
      isStale: false,
      targets: new Map(),
      dropped: [],
      ended: [],
      groupsOfRules: [],
      resolved: [],
      startedMs: 0,
      reloadError: '',
    };
  },
};

function start({ context: { me, io } }: Args): void {
  const read = readOptions(me.args);
  if (!read.ok) {
    for (const line of read.error.split('\n')) io.log(line);
    io.exit(2);
    return;
  }
  const { options } = read;
  me.options = options;
  me.startedMs = io.wallMs();
  const text = fileAt(io, options.configFile);
  const problem = text === undefined ? `open ${options.configFile}: no such file or directory` : '';
  const result = readConfig(text ?? '', options.configFile);
  if (!result.ok && 'notSimulated' in result) {
    io.log(`not simulated: ${result.notSimulated}`);
    io.exit(NOT_SIMULATED);
    return;
  }
  if (problem !== '' || !result.ok) {
    const err = problem || (result.ok ? '' : result.error);
    slog(io, 'ERROR', 'main.go:643', `Error loading config (--config.file=${options.configFile})`, {
      file: options.configFile,
      err,
    });
    io.exit(2);
    return;
  }
  slog(io, 'INFO', 'main.go:725', 'Starting Prometheus Server', { mode: 'server', version: '(version=3.14.0)' });
  const file = `${options.dataDirectory.replace(/\/$/, '')}/queries.active`;
  const directory = resolvePath(WORKING_DIRECTORY, options.dataDirectory);
  if (!canStore(me, io, directory)) {
    const err = `open ${file}: permission denied`;
    slog(io, 'ERROR', 'query_logger.go:113', 'Error opening query log file', {
      component: 'activeQueryTracker',
      file,
      err,
    });
    io.log('panic: Unable to create mmap-ed active query log');
    io.exit(2);
    return;
  }
  if (io.readFile(`${directory}/queries.active`) !== undefined) me.hasLostSamples = true;
  else io.writeFile(`${directory}/queries.active`, '');
  io.listen(options.port, options.isLocal ? { ip: '127.0.0.1' } : undefined);
  slog(io, 'INFO', 'web.go:661', 'Start listening for connections', {
    component: 'web',
    address: `0.0.0.0:${options.port}`,
  });
  if (reload(me, io)) slog(io, 'INFO', 'main.go:1307', 'Server is ready to receive web requests.');
  else io.exit(1);
}

/** Whether its user may write into the data directory, for example on a volume that belongs to root. */
function canStore({ uid, groups }: Prometheus, io: Io, directory: string): boolean {
  // Prometheus creates its default directory, data/.
  const path = io.isDirectory(directory) || parentOf(directory) !== WORKING_DIRECTORY ? directory : WORKING_DIRECTORY;
  if (uid === 0 || io.sourceOf(path).startsWith('/var/lib/containerd/')) return true;
  const { mode = 0o755, uid: owner = 0, gid = 0 } = io.readNode(path) ?? {};
  const bits = owner === uid ? mode >> 6 : groups.includes(gid) ? mode >> 3 : mode;
  return (bits & 2) !== 0;
}

/** Loads the configuration and the rule files. If they have errors, the present ones stay in use. */
export function reload(me: Prometheus, io: Io): boolean {
  const { configFile = '' } = me.options ?? {};
  slog(io, 'INFO', 'main.go:1491', 'Loading configuration file', { filename: configFile });
  const text = fileAt(io, configFile) ?? '';
  const result = readConfig(text, configFile);
  const groups = result.ok ? rulesOf(io, result.config) : [];
  const errors = groups.filter((group) => typeof group === 'string');
  if (!result.ok || errors.length > 0) {
    for (const err of errors)
      slog(io, 'ERROR', 'manager.go:199', 'loading groups failed', { component: 'rule manager', err });
    const err = result.ok
      ? 'one or more errors occurred while applying the new configuration'
      : 'notSimulated' in result
        ? `not simulated: ${result.notSimulated}`
        : `couldn't load configuration: ${result.error}`;
    me.reloadError = errors[0] ?? err;
    slog(io, 'ERROR', 'main.go:1333', 'Error reloading config', {
      err: `${err} (--config.file=${JSON.stringify(configFile)})`,
    });
    return false;
  }
  me.config = result.config;
  me.configText = text;
  me.groupsOfRules = groups.filter((group) => typeof group !== 'string').map((group) => keptGroup(me, group));
  for (const [i, { intervalMs }] of me.groupsOfRules.entries()) evaluateLater(io, i, intervalMs);
  if (!followObjects(me, io)) return false;
  syncTargets(me, io);
  me.reloadError = '';
  slog(io, 'INFO', 'main.go:1531', 'Completed loading of configuration file', { filename: configFile });
  return true;
}

/** Groups that have not changed keep their alerts. */
function keptGroup({ groupsOfRules }: Prometheus, group: RuleGroup): RuleGroup {
  const textOf = ({ name, file, rules }: RuleGroup) =>
    JSON.stringify([
      name,
      file,
      rules.map(({ name: rule, query, forMs, labels, annotations }) => [rule, query, forMs, labels, annotations]),
    ]);
  return groupsOfRules.find((known) => textOf(known) === textOf(group)) ?? group;
}

function rulesOf(io: Io, { ruleFiles, evaluationIntervalMs }: Config): readonly (RuleGroup | string)[] {
  const files = ruleFiles.flatMap((pattern) => withFiles(io, matchingFiles(pattern)));
  return files.flatMap((path): readonly (RuleGroup | string)[] =>
    readRules(io.readFile(path) ?? '', path, evaluationIntervalMs),
  );
}

/** Starts the informers that the configuration needs, and stops the others. */
function followObjects(me: Prometheus, io: Io): boolean {
  const { scrapes = [], alertmanagers = [] } = me.config ?? {};
  const wanted = new Set(
    [...scrapes, ...alertmanagers].flatMap(({ kubernetes }) => kubernetes.flatMap((one) => pathsOf(one, io))),
  );
  for (const path of Object.keys(me.caches)) if (!wanted.has(path)) informers.forget(me.caches, path, io);
  if (wanted.size === 0) return true;
  if (me.client === undefined) {
    const found = inClusterConfig(io, me.env, 'Prometheus/3.14.0');
    if (!found.ok) {
      slog(io, 'ERROR', 'manager.go:443', 'Cannot create service discovery', {
        component: 'discovery manager scrape',
        err: found.error,
      });
      return true;
    }
    me.client = createApiClient(found.config);
  }
  for (const path of wanted) informers.follow(me.caches, path, me.client, io);
  return true;
}

function evaluateLater(io: Io, group: number, delayMs: number): void {
  io.setTimer(`rules:${group}`, delayMs * MILLISECOND, { type: EVALUATE, group });
}

function evaluate({ context: { me, io }, event }: ActionArgs<Prometheus, PrometheusEvent, typeof EVALUATE>): void {
  const group = me.groupsOfRules[event.group];
  if (group === undefined) return;
  evaluateLater(io, event.group, group.intervalMs);
  const warnings = new Set<string>();
  const evaluation = evaluationWithWarnings(me, io.wallMs(), io.wallMs(), warnings);
  me.resolved.push(...evaluateGroup(group, evaluation, me.config?.externalLabels ?? {}));
  // Most rules look a few minutes back, so each restart would bring this warning.
  if (me.hasLostSamples) warnings.delete(OLD_SAMPLES);
  const [first] = warnings;
  if (first !== undefined) io.meetLimit(`${first} The rule group ${group.name} is affected.`);
  notify(me, io, group);
}

function work({ context, event }: ActionArgs<Prometheus, PrometheusEvent>): void {
  const { me, io } = context;
  if (scrapeEvent(me, io, event)) return;
  clientEvent(informers, context, event, () => {
    if (me.isStale) return;
    me.isStale = true;
    io.setTimer(SYNC, SYNC_US, { type: SYNC });
  });
}

function stop({ context: { io } }: Args): void {
  slog(io, 'WARN', 'main.go:1003', 'Received an OS signal, exiting gracefully...', { signal: 'terminated' });
  slog(io, 'INFO', 'main.go:1462', 'See you next time!');
  io.exit(0);
}
