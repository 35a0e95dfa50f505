/**
 * One controller on the manager's real caches, without a cluster. A test fills the caches, and sees which keys a change queues and what a
 * reconcile wants to write. Nothing is sent, so the caches change only when the test changes them.
 */

import { findKind } from '../../../../../src/sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import { type ApiReply, createApiClient } from '../../../../../src/sim/k8s/client/api-client.ts';
import type {
  ReconcileResult,
  ResourceChange,
  WriteFailure,
} from '../../../../../src/sim/k8s/controllers/controller.ts';
import { controllerNamed } from '../../../../../src/sim/k8s/controllers/controllers.ts';
import { controllerManagerFlags } from '../../../../../src/sim/k8s/controllers/manager/flags.ts';
import { createMemory } from '../../../../../src/sim/k8s/controllers/manager/memory.ts';
import { viewOf } from '../../../../../src/sim/k8s/controllers/manager/view.ts';
import { type ResourceName, resourceOfKind, resources } from '../../../../../src/sim/k8s/controllers/resources.ts';
import type { Io } from '../../../../../src/sim/kernel/io.ts';
import { type ParsedFlags, parseFlags } from '../../../../../src/sim/lib/flags/flag-table.ts';
import { KUBERNETES_VERSION } from '../../../../../src/sim/lib/versions/releases.ts';
import { NOW_MS, type Patch, patched } from './objects.ts';

export interface Settings {
  readonly flags?: readonly string[];
  readonly files?: Readonly<Record<string, string>>;
  /** The answer to the controller's read. */
  readonly reply?: ApiReply | undefined;
  /** How the last reconcile failed. */
  readonly failure?: WriteFailure | undefined;
}

/** What happens to an object: it is added, deleted, or updated with a patch. */
export type Change = 'added' | 'deleted' | Patch;

export const answer = (body: unknown): ApiReply => ({ ok: true, status: 200, body });
export const refusal = (status: number): ApiReply => ({ ok: false, status, reason: '', error: 'no', body: undefined });

export function flagsOf(args: readonly string[]): ParsedFlags {
  const parsed = parseFlags(controllerManagerFlags(KUBERNETES_VERSION), args);
  if (!parsed.ok) throw new Error(parsed.error);
  return parsed.flags;
}

const DEFAULT_FLAGS = flagsOf([]);
const client = createApiClient({ server: '', tls: {}, userAgent: '' });

/** @param name  the controller's name without `-controller` */
export function bench(name: string, objects: readonly KubeObject[], settings: Settings = {}) {
  const controller = controllerNamed(`${name}-controller`);
  const me = createMemory([]);
  me.flags = settings.flags === undefined ? DEFAULT_FLAGS : flagsOf(settings.flags);
  me.own.set(controller.name, controller.createOwn?.());
  if (settings.failure !== undefined) me.failures.set('', settings.failure);
  const log: string[] = [];
  const machine = {
    now: 0,
    wallMs: () => NOW_MS + machine.now / 1_000,
    readFile: (path: string) => settings.files?.[path],
    log: (line: string) => log.push(line),
    request: () => 0,
  };
  const io = machine as unknown as Io;
  const view = viewOf(me, io, controller, '', settings.reply);
  let version = 0;

  /** Passes a watch event to the informer, and returns the keys that the controller queues. */
  function watch(type: string, given: KubeObject): string[] {
    const informer = resourceOf(given);
    resources.follow(me.caches, informer, client, io);
    const object = { ...given, metadata: { ...given.metadata, resourceVersion: String(++version) } };
    const tag = { informer, generation: me.caches[informer]?.generation };
    const event = { type: 'STREAM', call: 0, tag, item: [{ type, object }] };
    const keys: string[] = [];
    resources.event(me.caches, client, io, event, (resource, delta) => {
      if (controller.watchesCustom || controller.watches.includes(resource))
        keys.push(...controller.keysOf({ resource, ...delta } as ResourceChange, view));
    });
    return [...new Set(keys)];
  }

  for (const object of objects) watch('ADDED', object);
  return {
    me,
    log,
    put: (object: KubeObject) => watch('MODIFIED', object),
    remove: (object: KubeObject) => watch('DELETED', object),
    wait(seconds: number): void {
      machine.now += seconds * 1_000_000;
    },
    sync: (key = 'default/web') => outcomeOf(controller.reconcile(key, view)),
    /** Reconciles again, with the reply to the read of the last reconcile. */
    resume: (key: string, reply: ApiReply) =>
      outcomeOf(controller.reconcile(key, viewOf(me, io, controller, '', reply))),
    cacheProblem: () => controller.cacheProblem?.(view),
    periodicKeys: () => controller.every?.keys(view) ?? [],
    delayMs: (resource: ResourceName, key = 'default/web') => controller.delayMs?.(resource, key, view),
  };
}

/** Reconciles the first object once. */
export function sync(name: string, objects: readonly KubeObject[], settings?: Settings) {
  const { namespace, name: own } = objects[0]!.metadata;
  return bench(name, objects, settings).sync(namespace === undefined ? own : `${namespace}/${own}`);
}

/** The keys that the controller queues for a change of `object`. */
export function queued(name: string, others: readonly KubeObject[], object: KubeObject, change: Change): string[] {
  if (change === 'added') return bench(name, others).put(object);
  const { put, remove } = bench(name, [...others, object]);
  return change === 'deleted' ? remove(object) : put(patched(object, change));
}

/** Whether a dormant controller starts when this object appears. */
export function startsOn(name: string, object: KubeObject): boolean | undefined {
  const change = { resource: resourceOf(object), type: 'added', key: '', object } as ResourceChange;
  return controllerNamed(`${name}-controller`).startsOn?.(change);
}

/** Why the controller refuses these flags. */
export function flagProblem(name: string, flags: readonly string[], files: readonly string[] = []): string | undefined {
  return controllerNamed(`${name}-controller`).flagProblem?.(flagsOf(flags), (path) =>
    files.includes(path) ? '' : undefined,
  );
}

function resourceOf({ apiVersion, kind }: KubeObject): ResourceName {
  return resourceOfKind(kind) ?? `/apis/${apiVersion}/${findKind(kind)?.plural ?? `${kind.toLowerCase()}s`}`;
}

function outcomeOf(result: ReconcileResult) {
  const all = [...result.writes, ...(result.statusWrites ?? [])];
  const bodies = all.map(({ request }) => request.body as KubeObject | undefined);
  const writes = all.map(({ request: { method, path } }, i) => {
    const name = method === 'POST' ? bodies[i]?.metadata?.name : undefined;
    const target = path.replace(/^\/(api|apis\/[^/]+)\/[^/]+\/(namespaces\/default\/)?/, '');
    return `${method} ${target}${name === undefined ? '' : `/${name}`}`;
  });
  const events = [...(result.events ?? []), ...all.flatMap(({ event }) => event ?? [])];
  return {
    result,
    /** Like `DELETE pods/a` or `PUT jobs/web/status`. */
    writes,
    /** The writes other than those of a status. */
    actions: writes.filter((write) => !write.endsWith('/status')),
    bodies,
    body: bodies[0],
    /** The last status that is written. */
    status: bodies.findLast((_, i) => writes[i]?.endsWith('/status'))?.['status'] as
      | Readonly<Record<string, unknown>>
      | undefined,
    /** Like `Normal Completed Job completed`, provided that all writes succeed. */
    events: events.map(({ type, reason, message }) => `${type} ${reason} ${message}`),
    againSeconds: result.requeueAfterMs === undefined ? undefined : result.requeueAfterMs / 1_000,
  };
}

/** The conditions of a status, like `Available True MinimumReplicasAvailable`. */
export function conditionsIn(status: Readonly<Record<string, unknown>> | undefined): string[] {
  const list = (status?.['conditions'] ?? []) as readonly { type: string; status: string; reason?: string }[];
  return list.map(({ type, status: value, reason = '' }) => `${type} ${value} ${reason}`.trim());
}
