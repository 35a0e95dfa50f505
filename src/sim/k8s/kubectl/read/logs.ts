/**
 * `kubectl logs`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/logs/logs.go, polymorphichelpers/logsforobject.go
 */

import { nameOf, namespaceOf, withField } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { goTimeProblem } from '../../../lib/time/go-time-errors.ts';
import { isFailure } from '../client.ts';
import { pathOf } from '../discovery.ts';
import { Interrupted, KubectlError, StatusError, throwAll, usageError } from '../errors.ts';
import { select } from '../resources.ts';
import { type Session, statusErrorOf } from '../session.ts';
import type { Subcommand } from '../subcommand.ts';
import { concurrently, follow, type Task } from '../task.ts';
import { annotatedContainer, containerFor, containersOf, podSelector, podsOf } from '../troubleshoot/target-pod.ts';

interface Source {
  readonly pod: JsonObject;
  readonly container: string;
}

export function* logs(session: Session): Task<undefined> {
  const { flags } = session;
  checkArguments(session);
  const pods = yield* selectedPods(session);
  checkFlags(session);
  const sources = sourcesOf(session, pods);
  const follow = flags.is('follow');
  if (follow) session.context.follow?.();
  if (follow && sources.length > flags.number('max-log-requests')) {
    throw new KubectlError(
      `you are attempting to follow ${sources.length} log streams, but maximum allowed concurrency is ${flags.number('max-log-requests')}, use --max-log-requests to increase the limit`,
    );
  }
  if (follow && sources.length > 1) {
    yield* concurrently(sources.map((source) => consume(session, source)));
    return undefined;
  }
  for (const source of sources) yield* consume(session, source);
  return undefined;
}

function checkArguments(session: Session): void {
  const { flags } = session;
  const { args } = flags;
  const selector = flags.text('selector');
  const usage =
    "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command";
  if (args.length === 0 && selector === '') throw usageError(session.command, usage);
  if (args.length === 1 && selector !== '')
    throw usageError(session.command, 'only a selector (-l) or a POD name is allowed');
  if (args.length > 2) throw usageError(session.command, usage);
  const wrongTime = flags.text('since-time') && goTimeProblem(flags.text('since-time'), 'time');
  if (wrongTime) throw new KubectlError(wrongTime);
}

/** kubectl checks these only after it has found the pods. */
function checkFlags({ flags }: Session): void {
  if (flags.text('since-time') !== '' && flags.durationMs('since') !== 0)
    throw new KubectlError('at most one of `sinceTime` or `sinceSeconds` may be specified');
  const container = flags.args[1] ?? flags.text('container');
  if (flags.is('all-containers') && container !== '')
    throw new KubectlError(`--all-containers=true should not be specified with container name ${container}`);
  if (flags.args.length === 2 && flags.changed('container'))
    throw new KubectlError('only one of -c or an inline [CONTAINER] arg is allowed');
  if (flags.number('limit-bytes') < 0) throw new KubectlError('--limit-bytes must be greater than 0');
  if (flags.durationMs('since') < 0) throw new KubectlError('--since must be greater than 0');
  if (flags.number('tail') < -1) throw new KubectlError('--tail must be greater than or equal to -1');
}

function* selectedPods(session: Session): Task<JsonObject[]> {
  const selector = session.flags.text('selector');
  if (selector === '') return yield* podsOfTarget(session, session.flags.args[0] ?? '');
  const pods = yield* podsOf(session, session.namespace, selector);
  if (pods.length === 0) session.err(`No resources found in ${session.namespace} namespace.\n`);
  return pods;
}

function sourcesOf(session: Session, pods: readonly JsonObject[]): Source[] {
  const { flags } = session;
  const wanted = flags.args[1] ?? flags.text('container');
  return pods.flatMap((pod) => {
    const places = containersOf(pod);
    if (!flags.is('all-containers')) return [{ pod, container: loggedContainer(session, pod, wanted) }];
    const ordered = ['initContainers', 'containers', 'ephemeralContainers'].flatMap((list) =>
      places.filter((place) => place.list === list),
    );
    return ordered.map((place) => ({ pod, container: place.name }));
  });
}

/** Unlike the other commands, `logs` goes on with the first container if the annotation names a missing one. */
function loggedContainer(session: Session, pod: JsonObject, named: string): string {
  const annotated = annotatedContainer(pod);
  const isMissing = named === '' && annotated !== '' && !containersOf(pod).some(({ name }) => name === annotated);
  if (isMissing) session.err(`Default container name "${annotated}" not found in pod ${nameOf(pod)}\n`);
  const usable = isMissing ? withField(pod, ['metadata', 'annotations'], undefined) : pod;
  return containerFor(session, usable, named, session.flags.is('all-pods'));
}

function* podsOfTarget(session: Session, target: string): Task<JsonObject[]> {
  const { infos, errors } = yield* select(session, {
    args: target === '' ? [] : [target],
    defaultType: 'pods',
    latest: true,
  });
  const [error] = errors;
  if (error instanceof StatusError && error.isNotFound) {
    throw new KubectlError(`error from server (NotFound): ${error.message} in namespace "${session.namespace}"`);
  }
  throwAll(errors);
  const [info] = infos;
  if (info === undefined) throw new KubectlError('expected a resource');
  if (info.resource.kind === 'Pod') return [info.object];
  const selector = podSelector(info, 'cannot get the logs from');
  const deadlineMs = session.connection.now() + session.flags.durationMs('pod-running-timeout');
  for (;;) {
    const pods = yield* podsOf(session, info.namespace, selector);
    const [first] = pods;
    if (first !== undefined) {
      if (pods.length === 1 || session.flags.is('all-pods')) return pods;
      session.err(`Found ${pods.length} pods, using pod/${nameOf(first)}\n`);
      return [first];
    }
    if (session.connection.now() >= deadlineMs) throw new KubectlError('timed out waiting for the condition');
    yield* session.connection.sleep(1000);
  }
}

function queryOf(session: Session, container: string): Record<string, string> {
  const { flags } = session;
  const query: Record<string, string> = { container };
  for (const name of ['follow', 'previous', 'timestamps']) if (flags.is(name)) query[name] = 'true';
  const tail = flags.number('tail');
  if (flags.text('selector') !== '' && !flags.changed('tail')) query['tailLines'] = '10';
  else if (tail !== -1) query['tailLines'] = String(tail);
  if (flags.durationMs('since') !== 0) query['sinceSeconds'] = String(Math.round(flags.durationMs('since') / 1000));
  if (flags.text('since-time') !== '') query['sinceTime'] = flags.text('since-time');
  if (flags.number('limit-bytes') !== 0) query['limitBytes'] = String(flags.number('limit-bytes'));
  return query;
}

/** With --follow, asks again each second while the server refuses, for example because the container has not started. */
function* consume(session: Session, source: Source): Task<void> {
  const { flags, connection, context } = session;
  const deadlineMs = connection.now() + flags.durationMs('pod-running-timeout');
  for (;;) {
    try {
      return yield* printLogOf(session, source);
    } catch (error) {
      if (!(error instanceof KubectlError)) throw error;
      if (flags.is('ignore-errors')) return session.out(`error: ${error.message}\n`);
      if (!flags.is('follow') || context.signal?.aborted === true) throw error;
      session.err(`${error.message}\n`);
      if (!(error instanceof StatusError)) throw error;
    }
    yield* connection.sleep(Math.max(0, Math.min(1000, deadlineMs - connection.now())));
    if (context.signal?.aborted) throw new Interrupted();
    if (connection.now() >= deadlineMs) throw new KubectlError('context deadline exceeded');
  }
}

function* printLogOf(session: Session, { pod, container }: Source): Task<void> {
  const { flags } = session;
  const resource = yield* session.mapping('pods');
  const prefixed = flags.is('prefix') || flags.is('all-pods');
  const prefix = prefixed ? `[pod/${nameOf(pod)}/${container}] ` : '';
  const print = linePrinter(session, prefix);
  const request = {
    method: 'GET' as const,
    path: pathOf(resource, namespaceOf(pod) || session.namespace, nameOf(pod), 'log'),
    query: queryOf(session, container),
  };
  if (!flags.is('follow')) {
    const body = yield* session.request(request);
    print(typeof body === 'string' ? body : '');
    return;
  }
  const chunks = session.connection.stream({ ...request, headers: session.headers });
  let hasBegun = false;
  yield* follow(chunks, (chunk) => {
    if (typeof chunk === 'string') {
      hasBegun = true;
      print(chunk);
    } else if (isFailure(chunk)) throw session.streamError(chunk, request);
    // Once the log has begun, a real server can only cut it off, and kubectl does not ask again.
    else throw hasBegun ? session.streamError({ error: 'EOF' }, request) : statusErrorOf(chunk);
  });
}

/** Adds the prefix to every line, even if a line arrives in several chunks. */
function linePrinter(session: Session, prefix: string): (chunk: string) => void {
  let atStart = true;
  return (chunk) => {
    if (chunk === '') return;
    if (prefix === '') {
      session.out(chunk);
      return;
    }
    const lines = chunk.split('\n');
    const last = lines.pop() ?? '';
    let output = '';
    for (const line of lines) {
      output += `${atStart ? prefix : ''}${line}\n`;
      atStart = true;
    }
    if (last !== '') {
      output += (atStart ? prefix : '') + last;
      atStart = false;
    }
    session.out(output);
  };
}

export const logsCommand: Subcommand = {
  name: 'logs',
  short: 'Print the logs for a container in a pod',
  usage: 'kubectl logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER] [options]',
  examples: [
    ['Print what a pod has logged', 'kubectl logs menu'],
    ['Print the log of one container from before its last restart', 'kubectl logs flaky -c flaky --previous'],
    ['Print the last 20 lines and then new ones, until Ctrl-C', 'kubectl logs deployment/web --tail=20 -f'],
    [
      'Read all pods with a label, and mark where each line comes from',
      'kubectl logs -l app=web --all-containers --prefix',
    ],
    ['Print the last ten minutes, with times', 'kubectl logs menu --since=10m --timestamps'],
  ],
  flags: [
    'all-containers=false',
    'all-pods=false',
    "c container=''",
    'f follow=false',
    'ignore-errors=false',
    'insecure-skip-tls-verify-backend=false',
    'limit-bytes=0',
    'max-log-requests=5',
    'pod-running-timeout=20s',
    'prefix=false',
    'p previous=false',
    "l selector=''",
    'since=0s',
    "since-time=''",
    'tail=-1',
    'timestamps=false',
  ],
  flagHelp: {
    'all-containers': 'Get the logs of all containers in the pod(s).',
    'all-pods': 'Get the logs of all the pods. Sets --prefix to true.',
    follow: 'Stream the log as it grows.',
    previous: 'The log of the previous instance of the container.',
    since: 'Only lines newer than this (5s, 2m, 3h).',
    'since-time': 'Only lines after this time (RFC3339).',
    tail: 'Lines of the end of the log to show; -1 is all.',
    timestamps: 'Put the time before each line.',
  },
  completes: 'pod',
  run: logs,
};
