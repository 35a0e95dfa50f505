/**
 * Decides which pods of a node `drain` evicts, which it skips, and which make it fail.
 * @source staging/src/k8s.io/kubectl/pkg/drain/filters.go
 */

import { has, nameOf, namespaceOf, objects, text } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { parseTime } from '../../../lib/time/time.ts';
import { pathOf } from '../discovery.ts';
import { KubectlError, StatusError } from '../errors.ts';
import type { Session } from '../session.ts';
import { settled, type Task } from '../task.ts';

interface PodDeleteStatus {
  readonly remove: boolean;
  readonly level: 'okay' | 'skip' | 'warning' | 'error';
  readonly message: string;
}

const okay: PodDeleteStatus = { remove: true, level: 'okay', message: '' };
const skip: PodDeleteStatus = { remove: false, level: 'skip', message: '' };
const warning = (remove: boolean, message: string): PodDeleteStatus => ({ remove, level: 'warning', message });
const failure = (message: string): PodDeleteStatus => ({ remove: false, level: 'error', message });

export class DrainList {
  private readonly items: readonly { readonly pod: JsonObject; readonly verdict: PodDeleteStatus }[];

  private constructor(items: readonly { readonly pod: JsonObject; readonly verdict: PodDeleteStatus }[]) {
    this.items = items;
  }

  static *load(session: Session, node: string): Task<DrainList> {
    const resource = yield* session.mapping('pods');
    const selector = session.flags.text('pod-selector');
    const list = yield* session.object({
      method: 'GET',
      path: pathOf(resource, ''),
      query: {
        fieldSelector: `spec.nodeName=${node}`,
        limit: '500',
        ...(selector === '' ? {} : { labelSelector: selector }),
      },
    });
    const items: { pod: JsonObject; verdict: PodDeleteStatus }[] = [];
    for (const pod of objects(list, 'items')) items.push({ pod, verdict: yield* filterPod(session, pod) });
    return new DrainList(items);
  }

  pods(): JsonObject[] {
    return this.items.filter(({ verdict }) => verdict.remove).map(({ pod }) => pod);
  }

  warnings(): string {
    return this.grouped('warning')
      .map(([message, pods]) => `${message}: ${pods.join(', ')}`)
      .join('; ');
  }

  errors(): KubectlError[] {
    return this.grouped('error').map(
      ([message, pods]) => new KubectlError(`cannot delete ${message}: ${pods.join(', ')}`),
    );
  }

  private grouped(level: PodDeleteStatus['level']): [string, string[]][] {
    const groups = new Map<string, string[]>();
    for (const { pod, verdict } of this.items) {
      if (verdict.level !== level) continue;
      const { message } = verdict;
      groups.set(message, [...(groups.get(message) ?? []), `${namespaceOf(pod)}/${nameOf(pod)}`]);
    }
    return [...groups].sort(([a], [b]) => (a < b ? -1 : 1)).reverse();
  }
}

/** Applies the filters in order. The first one that keeps the pod decides; otherwise the last one does. */
function* filterPod(session: Session, pod: JsonObject): Task<PodDeleteStatus> {
  let verdict = okay;
  for (const filter of [skipDeleted, daemonSet, mirror, localStorage, unmanaged]) {
    verdict = yield* settled(filter(session, pod));
    if (!verdict.remove) return verdict;
  }
  return verdict;
}

const finished = (pod: JsonObject): boolean => ['Succeeded', 'Failed'].includes(text(pod, 'status', 'phase'));

const ownerOf = (pod: JsonObject): JsonObject | undefined =>
  objects(pod, 'metadata', 'ownerReferences').find((owner) => owner['controller'] === true);

function skipDeleted(session: Session, pod: JsonObject): PodDeleteStatus {
  const seconds = session.flags.number('skip-wait-for-delete-timeout');
  const deleted = text(pod, 'metadata', 'deletionTimestamp');
  return seconds > 0 && deleted !== '' && session.connection.now() - (parseTime(deleted) ?? 0) > seconds * 1000
    ? skip
    : okay;
}

function* daemonSet(session: Session, pod: JsonObject): Task<PodDeleteStatus> {
  const owner = ownerOf(pod);
  if (text(owner, 'kind') !== 'DaemonSet' || text(owner, 'apiVersion') !== 'apps/v1' || finished(pod)) return okay;
  try {
    yield* session.get(yield* session.mapping('daemonsets.apps'), namespaceOf(pod), text(owner, 'name'));
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    return error.isNotFound && session.flags.is('force') ? warning(true, error.message) : failure(error.message);
  }
  return session.flags.is('ignore-daemonsets')
    ? warning(false, 'ignoring DaemonSet-managed Pods')
    : failure('DaemonSet-managed Pods (use --ignore-daemonsets to ignore)');
}

function mirror(_session: Session, pod: JsonObject): PodDeleteStatus {
  return has(pod, 'metadata', 'annotations', 'kubernetes.io/config.mirror') ? skip : okay;
}

function localStorage(session: Session, pod: JsonObject): PodDeleteStatus {
  if (!objects(pod, 'spec', 'volumes').some((volume) => has(volume, 'emptyDir')) || finished(pod)) return okay;
  return session.flags.is('delete-emptydir-data')
    ? warning(true, 'deleting Pods with local storage')
    : failure('Pods with local storage (use --delete-emptydir-data to override)');
}

function unmanaged(session: Session, pod: JsonObject): PodDeleteStatus {
  if (finished(pod) || ownerOf(pod) !== undefined) return okay;
  return session.flags.is('force')
    ? warning(true, 'deleting Pods that declare no controller')
    : failure('cannot delete Pods that declare no controller (use --force to override)');
}
