/**
 * `kubectl cordon`, `uncordon` and `drain`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/drain, pkg/drain
 */

import { at, has, nameOf, namespaceOf, objects, text } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { parseTime } from '../../../lib/time/time.ts';
import { parseSelector } from '../../api/selector.ts';
import { dryRunOf, patchObject, resultPrinter, writeQuery } from '../change/changes.ts';
import { pathOf } from '../discovery.ts';
import {
  Interrupted,
  KubectlError,
  lineFor,
  ManyErrors,
  RawExit,
  StatusError,
  throwAll,
  usageError,
} from '../errors.ts';
import { goDuration } from '../output/time-text.ts';
import { type ResourceInfo, selectAll } from '../resources.ts';
import type { Session } from '../session.ts';
import type { Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';
import { DrainList } from './drain-filters.ts';

function* cordon(session: Session): Task<undefined> {
  yield* setUnschedulable(session, yield* nodesOf(session), true);
  return undefined;
}

function* uncordon(session: Session): Task<undefined> {
  yield* setUnschedulable(session, yield* nodesOf(session), false);
  return undefined;
}

function* nodesOf(session: Session): Task<readonly ResourceInfo[]> {
  const { flags } = session;
  const verb = session.command.split(' ').at(-1) ?? '';
  const selector = flags.text('selector');
  if (flags.args.length === 0 && selector === '') throw usageError(session.command, `USAGE: ${verb} NODE [flags]`);
  if (flags.args.length > 0 && selector !== '') {
    throw usageError(session.command, 'error: cannot specify both a node name and a --selector option');
  }
  const query =
    selector === ''
      ? { args: flags.args.map((arg) => (arg.includes('/') ? arg : `nodes/${arg}`)) }
      : { args: ['nodes'], selector };
  const found = yield* selectAll(session, query);
  const other = found.find(({ resource }) => resource.name !== 'nodes')?.resource;
  if (other === undefined) return found;
  const type = `${other.group}/${other.version}, Resource=${other.name}`;
  throw new KubectlError(`error: expected resource of type node, got "${type}"`);
}

function* setUnschedulable(session: Session, nodes: readonly ResourceInfo[], desired: boolean): Task<void> {
  const print = yield* resultPrinter(session);
  const word = desired ? 'cordon' : 'uncordon';
  for (const node of nodes) {
    const current = at(node.object, 'spec', 'unschedulable') === true;
    if (current === desired) {
      print(node.object, `already ${word}ed`, node.resource);
      continue;
    }
    try {
      const body = { spec: { unschedulable: desired ? true : null } };
      const changed =
        dryRunOf(session) === 'client'
          ? node.object
          : yield* patchObject(session, node.resource, node, { kind: 'strategic', body, query: writeQuery(session) });
      print(changed, `${word}ed`, node.resource);
    } catch (error) {
      if (!(error instanceof KubectlError)) throw error;
      session.err(`error: unable to ${word} node "${node.name}": ${error.message}\n`);
    }
  }
}

function* drain(session: Session): Task<undefined> {
  if (!parseSelector(session.flags.text('pod-selector')).ok)
    throw new KubectlError('--pod-selector=<pod_selector> must be a valid label selector');
  const nodes = yield* nodesOf(session);
  yield* setUnschedulable(session, nodes, true);
  const print = yield* resultPrinter(session);
  const failures: KubectlError[] = [];
  const remaining: string[] = [];
  for (const node of nodes) {
    try {
      yield* emptyNode(session, node.name);
      print(node.object, 'drained', node.resource);
    } catch (error) {
      if (!(error instanceof KubectlError)) throw error;
      session.err(`error: unable to drain node "${node.name}" due to error: ${error.message}, continuing command...\n`);
      failures.push(error);
      remaining.push(node.name);
    }
  }
  if (remaining.length === 0) return undefined;
  session.err(`There are pending nodes to be drained:\n${remaining.map((name) => ` ${name}\n`).join('')}`);
  // For a single node, print each error on its own line; for several nodes, one line per node.
  const [only] = failures;
  const lines = failures.length === 1 && only instanceof ManyErrors ? only.errors : failures;
  throw new RawExit(lines.map((error) => lineFor(error)).join('\n'), 1);
}

function* emptyNode(session: Session, node: string): Task<void> {
  const list = yield* DrainList.load(session, node);
  throwAll(list.errors());
  const warnings = list.warnings();
  if (warnings !== '') session.err(`Warning: ${warnings}\n`);
  const pods = list.pods();
  if (dryRunOf(session) === 'client') {
    for (const pod of pods) session.out(`evicting pod ${namespaceOf(pod)}/${nameOf(pod)} (dry run)\n`);
    return;
  }
  try {
    yield* evictAll(session, pods);
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    const pending = (yield* DrainList.load(session, node)).pods();
    if (pending.length > 0) {
      session.err(`There are pending pods in node "${node}" when an error occurred: ${error.message}\n`);
      for (const pod of pending) session.err(`pod/${nameOf(pod)}\n`);
    }
    throw error;
  }
}

interface PendingEviction {
  readonly pod: JsonObject;
  /** Time of the next eviction attempt; undefined once the eviction was accepted. */
  nextMs: number | undefined;
}

/** Evicts all pods at once, and retries refused evictions every five seconds until --timeout. */
function* evictAll(session: Session, pods: readonly JsonObject[]): Task<void> {
  const { connection, flags } = session;
  const timeoutMs = flags.durationMs('timeout');
  const deadlineMs = timeoutMs === 0 ? Number.POSITIVE_INFINITY : connection.now() + timeoutMs;
  const failures: KubectlError[] = [];
  let leaving: PendingEviction[] = pods.map((pod) => ({ pod, nextMs: connection.now() }));
  const deleting = flags.is('disable-eviction');
  while (leaving.length > 0) {
    if (session.context.signal?.aborted === true) throw new Interrupted();
    const count = leaving.length;
    const requested: PendingEviction[] = [];
    for (const each of leaving) if (yield* advance(session, each, deleting, deadlineMs, failures)) requested.push(each);
    leaving = [];
    for (const each of requested) {
      const stays = each.nextMs !== undefined || (yield* waitGone(session, each.pod, deleting, deadlineMs, failures));
      if (stays) leaving.push(each);
    }
    const isRefused = leaving.length === count && leaving.every(({ nextMs }) => nextMs !== undefined);
    session.context.expect?.(isRefused ? (timeoutMs === 0 ? 'blocked' : 'polls') : 'ends');
    if (leaving.length > 0) yield* connection.sleep(1000);
  }
  throwAll(failures);
}

/** Sends the next eviction when it is due. @returns false when the pod is gone or has failed */
function* advance(
  session: Session,
  each: PendingEviction,
  deleting: boolean,
  deadlineMs: number,
  failures: KubectlError[],
): Task<boolean> {
  const { pod } = each;
  const nowMs = session.connection.now();
  const server = dryRunOf(session) === 'server';
  if (each.nextMs !== undefined && nowMs >= each.nextMs) {
    if (!deleting) session.out(`evicting pod ${namespaceOf(pod)}/${nameOf(pod)}${server ? ' (server dry run)' : ''}\n`);
    if (nowMs >= deadlineMs) {
      const limit = goDuration(session.flags.durationMs('timeout'));
      failures.push(
        new KubectlError(
          `error when evicting pods/"${nameOf(pod)}" -n "${namespaceOf(pod)}": global timeout reached: ${limit}`,
        ),
      );
      return false;
    }
    const outcome = yield* evict(session, pod, deleting);
    if (outcome === 'gone') return false;
    if (outcome === 'retry') {
      each.nextMs = nowMs + 5000;
      return true;
    }
    if (outcome instanceof KubectlError) {
      failures.push(outcome);
      return false;
    }
    each.nextMs = undefined;
    if (server) return false;
  }
  return true;
}

function* evict(
  session: Session,
  pod: JsonObject,
  deleting: boolean,
): Task<'started' | 'gone' | 'retry' | KubectlError> {
  const resource = yield* session.mapping('pods');
  const grace = session.flags.number('grace-period');
  const deleteOptions = {
    ...(grace >= 0 ? { gracePeriodSeconds: grace } : {}),
    ...(dryRunOf(session) === 'server' ? { dryRun: ['All'] } : {}),
  };
  const path = pathOf(resource, namespaceOf(pod), nameOf(pod), deleting ? '' : 'eviction');
  const metadata = { name: nameOf(pod), namespace: namespaceOf(pod) };
  try {
    if (deleting)
      yield* session.object({
        method: 'DELETE',
        path,
        body: { kind: 'DeleteOptions', apiVersion: 'v1', ...deleteOptions },
      });
    else
      yield* session.object({
        method: 'POST',
        path,
        body: { apiVersion: 'policy/v1', kind: 'Eviction', metadata, deleteOptions },
      });
    return 'started';
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    if (error.isNotFound) return 'gone';
    const subject = `error when evicting pods/"${nameOf(pod)}" -n "${namespaceOf(pod)}"`;
    if (error.reason === 'TooManyRequests') {
      session.err(`${subject} (will retry after 5s): ${error.message}\n`);
      return 'retry';
    }
    const terminating = objects(error.status, 'details', 'causes').some(
      (cause) => text(cause, 'reason') === 'NamespaceTerminating',
    );
    if (error.reason === 'Forbidden' && terminating) {
      if (has(pod, 'metadata', 'deletionTimestamp')) return 'started';
      session.err(
        `error when evicting pod "${nameOf(pod)}" from terminating namespace "${namespaceOf(pod)}" (will retry after 5s): ${error.message}\n`,
      );
      return 'retry';
    }
    return new KubectlError(`${subject}: ${error.message}`);
  }
}

function* waitGone(
  session: Session,
  pod: JsonObject,
  deleting: boolean,
  deadlineMs: number,
  failures: KubectlError[],
): Task<boolean> {
  const resource = yield* session.mapping('pods');
  try {
    const current = yield* session.get(resource, namespaceOf(pod), nameOf(pod));
    const skip = session.flags.number('skip-wait-for-delete-timeout');
    const deletedAt = parseTime(text(current, 'metadata', 'deletionTimestamp')) ?? Number.NaN;
    const skipped = skip > 0 && session.connection.now() - deletedAt > skip * 1000;
    if (text(current, 'metadata', 'uid') === text(pod, 'metadata', 'uid') && !skipped) {
      if (session.connection.now() < deadlineMs) return true;
      failures.push(
        new KubectlError(
          `error when waiting for pod "${nameOf(pod)}" in namespace "${namespaceOf(pod)}" to terminate: global timeout reached: ${goDuration(session.flags.durationMs('timeout'))}`,
        ),
      );
      return false;
    }
  } catch (error) {
    if (!(error instanceof StatusError) || !error.isNotFound) throw error;
  }
  session.out(`pod/${nameOf(pod)} ${deleting ? 'deleted' : 'evicted'}\n`);
  return false;
}

export const cordonCommand: Subcommand = {
  name: 'cordon',
  short: 'Mark node as unschedulable',
  usage: 'kubectl cordon NODE [options]',
  examples: [['Keep new pods off a node; those on it stay', 'kubectl cordon node-1']],
  flags: ["dry-run='none'", "l selector=''"],
  completes: { namesOf: 'nodes' },
  run: cordon,
};

export const drainCommand: Subcommand = {
  name: 'drain',
  short: 'Drain node in preparation for maintenance',
  usage: 'kubectl drain NODE [options]',
  examples: [
    ['Cordon a node and evict its pods, except those of DaemonSets', 'kubectl drain node-2 --ignore-daemonsets'],
    [
      'Also evict pods without a controller, and accept losing emptyDir data',
      'kubectl drain node-1 --ignore-daemonsets --force --delete-emptydir-data',
    ],
  ],
  flags: [
    'chunk-size=500',
    'delete-emptydir-data=false',
    'disable-eviction=false',
    "dry-run='none'",
    'force=false',
    'grace-period=-1',
    'ignore-daemonsets=false',
    "pod-selector=''",
    "l selector=''",
    'skip-wait-for-delete-timeout=0',
    'timeout=0s',
  ],
  flagHelp: {
    'delete-emptydir-data': 'Go on even where pods use emptyDir (their data is deleted with them).',
    'disable-eviction': 'Delete pods rather than evict them; PodDisruptionBudgets are not asked.',
    'ignore-daemonsets': 'Leave pods managed by DaemonSets where they are.',
  },
  completes: { namesOf: 'nodes' },
  run: drain,
};

export const uncordonCommand: Subcommand = {
  name: 'uncordon',
  short: 'Mark node as schedulable',
  usage: 'kubectl uncordon NODE [options]',
  examples: [['Let a node take new pods again', 'kubectl uncordon node-1']],
  flags: ["dry-run='none'", "l selector=''"],
  completes: { namesOf: 'nodes' },
  run: uncordon,
};
