/** What one typed line has read and changed. It follows from the requests and their answers, never from the line's text, and it is not saved. */

import { spelledOut, targetOnHost } from '../../../../lessons/run/moments/target.ts';
import type { Activity } from '../../../../shell/laptop/gateway/gateway.ts';
import { revisionOf } from '../../../../sim/cluster/observe/etcd.ts';
import { definitionCalled } from '../../../../sim/cluster/observe/objects.ts';
import { isCommand } from '../../../../sim/cluster/observe/requests/ways.ts';
import { type Input, isCacheWrite, isChange, type TypedCommand, type World } from '../../../../sim/cluster/world.ts';
import { findKind, kindOfResource } from '../../../../sim/k8s/api/kinds.ts';
import { parseApiPath, type ResourcePath } from '../../../../sim/k8s/api/path.ts';
import { parseSelector, type Selector } from '../../../../sim/k8s/api/selector.ts';
import type { ReplyChunk } from '../../../../sim/k8s/kubectl/connection.ts';
import { at, has, integer, list, nameOf, namespaceOf, text } from '../../../../sim/lib/fields.ts';
import { lastLegOf, recentWays } from '../../facts/traffic/requests.ts';
import { hostsOf } from '../../mechanism/change.ts';
import type { Access, LastCommand, Mark, PodCall, Selection } from '../../subject/last-command.ts';
import { type Look, wordsIn } from '../../subject/last-command.ts';
import { accessAskedBy } from './access-asked.ts';

interface ApiRequest extends ResourcePath {
  /** In the singular. */
  readonly kind: string;
  readonly method: string;
  readonly isOfKubectl: boolean;
  readonly selector: Selector | undefined;
}

/** A request for one of these subresources runs on its pod, and changes no object. The values are kubectl's verbs. */
const onPod = new Map([
  ['attach', 'attach'],
  ['exec', 'exec'],
  ['log', 'logs'],
  ['portforward', 'port-forward'],
  ['proxy', 'proxy'],
]);

/** Of a longer output, nobody reads the beginning. */
const mostPrinted = 64_000;

export class Footprint implements LastCommand, Look {
  readonly atUs: number;
  readonly read = new Map<string, Mark>();
  readonly changed = new Map<string, Mark>();
  readonly servers = new Set<string>();
  selection: Selection | undefined;
  call: PodCall | undefined;
  access: Access | undefined;
  /** The pod that the terminal is in, or was in last. */
  terminal: ApiRequest | undefined;
  readonly #world: World;
  /** The last call that has asked for an object by its name. Its later lists only follow references, as in `describe` and `logs deployment/web`. */
  #naming: TypedCommand | undefined;
  /** That of etcd when the last request was sent. An update that answers with no later version has changed nothing. */
  #revision = 0;
  #printed = '';
  #words: ReadonlySet<string> | undefined;

  constructor(world: World, earlier?: Footprint) {
    this.#world = world;
    this.atUs = world.now;
    this.terminal = earlier?.terminal;
  }

  add(activity: Activity, by: TypedCommand | undefined): void {
    if (activity.kind === 'login') this.addHost(activity.host);
    else if (activity.kind === 'input') this.#addInput(activity.input, by);
    else this.#addAnswer(activity.request, activity.answer, by);
  }

  addOutput(text: string): void {
    this.#printed += text;
    if (this.#printed.length > 2 * mostPrinted) this.#printed = this.#printed.slice(-mostPrinted);
    this.#words = undefined;
  }

  /** The record of requests is short, so this is called when the line has ended. */
  addServers(): void {
    for (const way of recentWays(this.#world)) {
      const pod = way.at >= this.atUs && isCommand(way.from) ? lastLegOf(way).server?.pod : undefined;
      if (pod) this.servers.add(targetOf('pod', pod.namespace, pod.name));
    }
  }

  get words(): ReadonlySet<string> {
    this.#words ??= new Set(wordsIn(this.#printed.replace(/\p{Cc}\[[\d;]*m/gu, '')));
    return this.#words;
  }

  /** A command has run on this machine. */
  addHost(host: string): void {
    const key = `node/default/${host}`;
    if (host !== 'laptop' && !this.read.has(key)) this.read.set(key, { atUs: this.#world.now, by: undefined });
  }

  #addInput(input: Input, by: TypedCommand | undefined): void {
    if (input.type === 'request') {
      this.#revision = revisionOf(this.#world.kernel.state);
      const request = this.#requestOf(input.body);
      if (!request || !onPod.has(request.subresource)) return;
      this.terminal = request;
      this.#addRunOn(request, by);
    } else if (input.type === 'feed') {
      if (this.terminal) this.#addRunOn(this.terminal, by);
    } else if (isChange(input) && !isCacheWrite(input)) {
      const subject = ['unit', 'path', 'process'].map((field) => text(input, field)).join(' ');
      for (const host of hostsOf(input, [...this.#world.kernel.state.hosts.keys()]))
        if (host !== 'laptop') this.changed.set(targetOnHost(host, subject), { atUs: this.#world.now, by });
    }
  }

  /** The pods that kubectl has listed to choose this one were not what the user asked for. */
  #addRunOn({ kind, name, namespace }: ApiRequest, by: TypedCommand | undefined): void {
    for (const [key, mark] of this.read) if (mark.by === by && mark.selector) this.read.delete(key);
    const key = spelledOut(targetOf(kind, namespace, name));
    if (!this.read.has(key)) this.read.set(key, { atUs: this.#world.now, by });
  }

  #addAnswer(body: unknown, answer: ReplyChunk, by: TypedCommand | undefined): void {
    const request = this.#requestOf(body);
    if (!request) return;
    const atUs = this.#world.now;
    const response = 'end' in answer && answer.end.ok ? answer.end.body : undefined;
    const status = 'item' in answer ? 200 : integer(response, 'status');
    if (!this.access || status === 403) this.access = accessAskedBy(body) ?? this.access;
    const isAnswered = status >= 200 && status < 300;
    const verb = onPod.get(request.subresource);
    if (verb !== undefined) {
      if (isAnswered) this.call = { verb, pod: targetOf(request.kind, request.namespace, request.name) };
      return;
    }
    if (request.namespace !== '' && (isAnswered || status === 404)) this.#addNamespace(request.namespace);
    if (!isAnswered) return;
    const bodies = 'item' in answer ? [answer.item].flat().map((event) => at(event, 'object')) : [at(response, 'body')];
    const objects = bodies.flatMap(objectsIn);
    const isRow = bodies.some((each) => text(each, 'kind') === 'Table');
    for (const object of request.name === '' ? objects : [objects[0]]) this.#addObject(request, object, by, isRow);
    const { kind, namespace, selector } = request;
    if (request.name !== '') this.#naming = by;
    else if (selector?.requirements.length && request.isOfKubectl && this.#naming !== by && 'end' in answer)
      this.selection = { atUs, kind, namespace, selector, found: objects.length };
  }

  #addObject(request: ApiRequest, answered: unknown, by: TypedCommand | undefined, isRow: boolean): void {
    const [name, namespace] = [request.name || nameOf(answered), request.namespace || namespaceOf(answered)];
    if (name === '') return;
    if (namespace !== '' && request.kind !== 'namespace') this.#addNamespace(namespace);
    const target = targetOf(request.kind, request.kind === 'namespace' ? '' : namespace, name);
    const metadata = at(answered, 'metadata');
    const object = { target, uid: text(metadata, 'uid') };
    const mark = { atUs: this.#world.now, by, object, selector: request.selector, isRow };
    // Helm keeps a release in Secrets.
    const isRelease = request.kind === 'secret' && text(metadata, 'labels', 'owner') === 'helm';
    const key = isRelease ? targetOf('release', namespace, text(metadata, 'labels', 'name')) : spelledOut(target);
    const isUpdate = request.method === 'PATCH' || request.method === 'PUT';
    const isSame = isUpdate && Number(text(metadata, 'resourceVersion')) <= this.#revision;
    if (request.method !== 'GET' && !isSame) {
      this.changed.set(key, mark);
      this.read.delete(key);
    } else if (!this.changed.has(key) || this.changed.get(key)?.by !== by) {
      // A watch answers again and again, and the timeline needs the first time.
      const known = this.read.get(key);
      this.read.set(key, known?.object?.uid === object.uid ? { ...mark, atUs: known.atUs } : mark);
    }
  }

  #addNamespace(name: string): void {
    const key = targetOf('namespace', '', name);
    if (!this.read.has(key)) this.read.set(key, { atUs: this.#world.now, by: undefined });
  }

  /** @returns undefined unless it asks the API server about objects. A dry run reads and changes nothing that is stored */
  #requestOf(body: unknown): ApiRequest | undefined {
    const path = parseApiPath(text(body, 'path'));
    if (path.type !== 'resource' || has(body, 'query', 'dryRun') || has(body, 'body', 'dryRun')) return undefined;
    const kind = this.#kindOf(path);
    const parsed = parseSelector(text(body, 'query', 'labelSelector'));
    const method = text(body, 'method');
    const selector = parsed.ok && path.name === '' && method === 'GET' ? parsed.selector : undefined;
    const isOfKubectl = text(body, 'userAgent').startsWith('kubectl');
    return kind === undefined ? undefined : { ...path, kind, method, isOfKubectl, selector };
  }

  /** The metrics of a pod or a node stand for it. */
  #kindOf({ group, resource }: ResourcePath): string | undefined {
    const kind = group === 'metrics.k8s.io' ? findKind(resource) : kindOfResource(group, resource);
    if (kind) return kind.singular;
    return definitionCalled(this.#world.kernel.state, `${resource}.${group}`)?.spec.names.kind.toLowerCase();
  }
}

function targetOf(kind: string, namespace: string, name: string): string {
  return `${kind}/${namespace || 'default'}/${name}`;
}

/** @param body  a table, a list or one object */
function objectsIn(body: unknown): readonly unknown[] {
  const kind = text(body, 'kind');
  if (kind === 'Table') return list(body, 'rows').map((row) => at(row, 'object'));
  return kind.endsWith('List') ? list(body, 'items') : [body];
}
