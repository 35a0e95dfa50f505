/** Input of a describer: the object, its events, a writer, and functions that read related objects from the server. */

import { nameOf, namespaceOf, objects, text } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { pathOf } from '../discovery.ts';
import { KubectlError } from '../errors.ts';
import type { Session } from '../session.ts';
import { catching, type Task } from '../task.ts';
import { DescribeWriter } from './writer.ts';

export class DescribeTarget {
  readonly session: Session;
  readonly object: JsonObject;
  readonly w: DescribeWriter;
  /** Undefined if the events are not shown. */
  events: readonly JsonObject[] | undefined;

  constructor(session: Session, object: JsonObject) {
    this.session = session;
    this.object = object;
    this.w = new DescribeWriter(session.connection.now());
  }

  *list(type: string, namespace: string, query: Record<string, string> = {}): Task<readonly JsonObject[]> {
    const path = pathOf(yield* this.session.mapping(type), namespace);
    const items: JsonObject[] = [];
    let next = '';
    do {
      const page = { ...query, limit: '500', ...(next !== '' && { continue: next }) };
      const found = yield* this.session.object({ method: 'GET', path, query: page });
      items.push(...objects(found, 'items'));
      next = text(found, 'metadata', 'continue');
    } while (next !== '');
    return items;
  }

  *get(type: string, namespace: string, name: string): Task<JsonObject> {
    return yield* this.session.get(yield* this.session.mapping(type), namespace, name);
  }

  /** Events about an object; an empty `kind` or `uid` matches all. */
  *findEvents(kind: string, uid: string): Task<readonly JsonObject[]> {
    const namespace = namespaceOf(this.object);
    const selector = [`involvedObject.name=${nameOf(this.object)}`, `involvedObject.namespace=${namespace}`];
    if (kind !== '') selector.push(`involvedObject.kind=${kind}`);
    if (uid !== '') selector.push(`involvedObject.uid=${uid}`);
    return yield* orNone(this.list('events', namespace, { fieldSelector: selector.join(',') }));
  }

  *loadEvents(): Task<void> {
    const kind = text(this.object, 'kind');
    const uid = text(this.object, 'metadata', 'uid');
    if (kind === 'Pod') {
      const mirror = text(this.object, 'metadata', 'annotations', 'kubernetes.io/config.mirror');
      this.events = yield* this.findEvents('', mirror || uid);
      return;
    }
    this.events = yield* this.findEvents(kind, uid);
    if (kind === 'Node') this.events = [...this.events, ...(yield* this.findEvents(kind, nameOf(this.object)))];
  }

  /** `2 Running / 0 Waiting / 0 Succeeded / 0 Failed`, counted over the pods that this object controls. */
  *podsStatus(selector: string): Task<string> {
    const uid = text(this.object, 'metadata', 'uid');
    const pods = yield* this.list('pods', namespaceOf(this.object), { labelSelector: selector });
    const count = (phase: string): number =>
      pods.filter((pod) => {
        const owner = objects(pod, 'metadata', 'ownerReferences').find((each) => each['controller'] === true);
        return text(owner, 'uid') === uid && text(pod, 'status', 'phase') === phase;
      }).length;
    return `${count('Running')} Running / ${count('Pending')} Waiting / ${count('Succeeded')} Succeeded / ${count('Failed')} Failed`;
  }
}

export type Describer = (subject: DescribeTarget) => Task<void> | void;

/** For the lists whose errors kubectl ignores. */
export function orNone(items: Task<readonly JsonObject[]>): Task<readonly JsonObject[]> {
  return catching(items, (error) => {
    if (error instanceof KubectlError) return [];
    throw error;
  });
}

/** Name and, for namespaced kinds, Namespace. */
export function heading({ w, object }: DescribeTarget, withNamespace = true): void {
  w.field('Name', nameOf(object));
  if (withNamespace) w.field('Namespace', namespaceOf(object));
}
