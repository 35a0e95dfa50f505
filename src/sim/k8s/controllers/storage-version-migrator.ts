/**
 * Carries out StorageVersionMigrations, one at a time for each resource. It sends every object a patch that changes nothing, and the API server
 * stores the object again if its version or its encryption key is no longer the current one.
 * Models pkg/controller/storageversionmigrator.
 */
import { compareText, objects, text } from '../../lib/fields.ts';
import { formatTime, parseTime } from '../../lib/time/time.ts';
import type { Kind } from '../api/kind.ts';
import type { StorageVersionMigration } from '../api/kinds/cluster/storageversionmigrations.ts';
import { kindOfResource } from '../api/kinds.ts';
import { resourceText } from '../api/status.ts';
import { findCondition, isConditionTrue } from '../api/table.ts';
import type { Condition } from '../api/types.ts';
import { referenceTo } from '../client/event-recorder.ts';
import { applyStatus } from './apply-status.ts';
import { defineController, NOTHING_TO_DO, type ReconcileResult, type View, type Write } from './controller.ts';
import { customKinds } from './custom-resources.ts';
import { objectPath } from './resources.ts';

const NAME = 'storage-version-migrator-controller';
/** The field manager of what it writes into a CustomResourceDefinition. */
const RUNNER = 'migration-runner-controller';
const MIGRATIONS = 'storageversionmigrations';
const NEEDED_VERBS = ['update', 'patch', 'list'];
/** A resource that is unknown may be about to be defined. */
const PATIENCE_MS = 60_000;
const RETRY_MS = 10_000;
/** Status 0 is a lost connection. */
const TRANSIENT_STATUSES = [0, 429, 500, 503, 504];
const RUNNING = 'The migration is running';

export const storageVersionMigrator = defineController({
  name: NAME,
  account: NAME,
  throughput: { qps: 20, burst: 100 },
  watches: [MIGRATIONS],
  startsOn: ({ resource }) => resource === MIGRATIONS,
  workers: 5,
  keysOf: ({ object }) => [resourceText(object.spec.resource)],
  reconcile(resource, view) {
    const migrations = [...view.list(MIGRATIONS)].filter(({ spec }) => resourceText(spec.resource) === resource);
    const active = migrations.find((migration) => is(migration, 'Running'));
    if (active !== undefined) return hasEnded(active) ? finish(active, view) : migrate(active, view);
    const order = ({ metadata }: StorageVersionMigration) => `${metadata.creationTimestamp} ${metadata.name}`;
    const [next] = migrations
      .filter((migration) => !hasEnded(migration))
      .sort((a, b) => compareText(order(a), order(b)));
    return next === undefined ? NOTHING_TO_DO : begin(next, view);
  },
});

const is = ({ status }: StorageVersionMigration, type: string) => isConditionTrue(status?.conditions, type);
const hasEnded = (migration: StorageVersionMigration) => is(migration, 'Succeeded') || is(migration, 'Failed');

const running = (message: string): Condition => ({
  type: 'Running',
  status: 'True',
  reason: 'MigrationRunning',
  message,
});
const ended = (type: 'Succeeded' | 'Failed', message: string): Condition => ({
  type,
  status: 'True',
  reason: `StorageVersionMigration${type}`,
  message,
});

function begin(migration: StorageVersionMigration, view: View): ReconcileResult {
  const message = `Migration ${migration.metadata.name} is running`;
  const marked = markDefinition(migration, view, { status: 'True', reason: 'MigrationRunning', message });
  return { writes: [...marked, withConditions(migration, view, running(RUNNING))] };
}

function migrate(migration: StorageVersionMigration, view: View): ReconcileResult {
  const { group, resource } = migration.spec.resource;
  const fail = (message: string) => ({ writes: [withConditions(migration, view, ended('Failed', message))] });
  const kind =
    kindOfResource(group, resource) ??
    customKinds(view).find((kind) => kind.group === group && kind.plural === resource);
  if (kind === undefined && [...view.list('apiservices')].some(({ spec }) => spec?.group === group && spec.service)) {
    const message = 'not simulated: migrating the resources of an aggregated API';
    const warning = { about: referenceTo(migration), type: 'Warning', reason: 'NotSimulated', message } as const;
    return { ...fail(message), events: [warning] };
  }
  if (kind === undefined) {
    const leftMs = (parseTime(migration.metadata.creationTimestamp) ?? 0) + PATIENCE_MS - view.nowMs;
    if (leftMs <= 0) return fail('resource does not exist in discovery');
    return { writes: [], requeueAfterMs: Math.min(leftMs, RETRY_MS) };
  }
  if (!NEEDED_VERBS.every((verb) => kind.verbs.includes(verb))) {
    const name = `${group}/${kind.version}, Resource=${resource}`;
    return fail(`resource "${name}" does not support discovery operations: [${NEEDED_VERBS.join(' ')}]`);
  }
  const { readReply: reply } = view;
  const checkpoint = migration.status?.resourceVersion;
  if (reply === undefined)
    return { writes: [], read: { method: 'GET', path: pathOf(kind), query: checkpoint ? {} : { limit: '1' } } };
  if (!reply.ok) {
    const error = {
      source: 'storageversionmigrator.go:1',
      text: `"Error syncing SVM resource, retrying" err=${JSON.stringify(reply.error)}`,
    };
    return { writes: [], error, requeueAfterMs: RETRY_MS };
  }
  if (checkpoint) return { writes: rewrite(migration, kind, objects(reply.body, 'items'), view) };
  const resourceVersion = text(reply.body, 'metadata', 'resourceVersion');
  return { writes: [putStatus({ ...migration, status: { ...migration.status, resourceVersion } })] };
}

/** The patches, and then the success. A patch that fails skips the rest, and the next attempt reports it. */
function rewrite(migration: StorageVersionMigration, kind: Kind, all: readonly object[], view: View): Write[] {
  const checkpoint = Number(migration.status?.resourceVersion);
  const patches = all
    .filter((object) => Number(text(object, 'metadata', 'resourceVersion')) <= checkpoint)
    .map((object) => emptyPatch(kind, object));
  const { failure } = view;
  const failedAt = patches.findIndex(({ request }) => request.path === failure?.path);
  const progress: Write[] = [];
  if (failure !== undefined && failedAt >= 0) {
    const left = `${patches.length - failedAt}/${all.length}`;
    const waiting = `${RUNNING}, ${left} objects not yet migrated`;
    if (!TRANSIENT_STATUSES.includes(failure.status)) {
      const message = `${left} not yet migrated. migration encountered unhandled error: ${failure.message}`;
      return [withConditions(migration, view, running(waiting), ended('Failed', message))];
    }
    const message = `${waiting}; transient error: ${failure.message}`;
    if (findCondition(migration.status?.conditions, 'Running')?.message !== message)
      progress.push(withConditions(migration, view, running(message)));
  }
  const verified = running(all.length === 0 ? RUNNING : `${RUNNING}, ${all.length} objects verified migrated`);
  return [
    ...progress,
    ...patches,
    withConditions(migration, view, verified, ended('Succeeded', 'Migration completed')),
  ];
}

/** An object that has changed or gone meanwhile needs no migration. */
function emptyPatch(kind: Kind, object: object): Write {
  const field = (name: string) => text(object, 'metadata', name);
  return {
    request: {
      method: 'PATCH',
      path: `${pathOf(kind, field('namespace'))}/${field('name')}`,
      query: { fieldManager: NAME },
      contentType: 'application/merge-patch+json',
      body: { kind: kind.kind, apiVersion: kind.apiVersion, metadata: { resourceVersion: field('resourceVersion') } },
    },
    tolerate: [404, 409],
  };
}

function pathOf({ group, apiVersion, plural }: Kind, namespace = ''): string {
  return `/${group === '' ? 'api' : 'apis'}/${apiVersion}${namespace && `/namespaces/${namespace}`}/${plural}`;
}

/** A definition forgets its older stored versions, unless it has changed during the migration. The real controller does so after a failure too. */
function finish(migration: StorageVersionMigration, view: View): ReconcileResult {
  const definition = definitionOf(migration, view);
  const started = findCondition(definition?.status?.conditions ?? [], 'StorageMigrating');
  const isUnchanged = started?.observedGeneration === definition?.metadata.generation;
  const succeeded = isUnchanged
    ? 'The migration has succeeded and the stored versions have been updated'
    : 'The migration has succeeded but the stored versions have not been updated due to a generation mismatch';
  const isSuccess = is(migration, 'Succeeded');
  const outcome = isSuccess
    ? { reason: 'MigrationSucceeded', message: succeeded }
    : { reason: 'MigrationFailed', message: 'The migration has failed' };
  const storedVersions = definition?.spec.versions.filter(({ storage }) => storage).map(({ name }) => name);
  const marked = markDefinition(
    migration,
    view,
    { status: 'False', ...outcome },
    isUnchanged ? storedVersions : undefined,
  );
  const completed = {
    type: 'Running',
    status: 'False',
    reason: 'MigrationCompleted',
    message: 'Migration completed',
  } as const;
  return { writes: [...marked, withConditions(migration, view, completed)] };
}

function definitionOf({ spec }: StorageVersionMigration, view: View) {
  return view.get('customresourcedefinitions', resourceText(spec.resource));
}

/** Sets the condition `StorageMigrating` of the CustomResourceDefinition, if the resource has one. */
function markDefinition(
  migration: StorageVersionMigration,
  view: View,
  condition: Omit<Condition, 'type'>,
  newVersions?: readonly string[],
): Write[] {
  const definition = definitionOf(migration, view);
  if (definition === undefined) return [];
  const observed = { observedGeneration: definition.metadata.generation, lastTransitionTime: formatTime(view.nowMs) };
  const conditions = [{ type: 'StorageMigrating', ...condition, ...observed }];
  // An apply removes what its manager has set before and now leaves out.
  const storedVersions = newVersions ?? definition.status?.storedVersions;
  return [applyStatus('customresourcedefinitions', definition, RUNNER, { conditions, storedVersions })];
}

function withConditions(migration: StorageVersionMigration, view: View, ...wanted: readonly Condition[]): Write {
  const byType = new Map(migration.status?.conditions?.map((condition) => [condition.type, condition]));
  for (const condition of wanted) {
    const before = byType.get(condition.type);
    const lastTransitionTime = before?.status === condition.status ? before.lastTransitionTime : formatTime(view.nowMs);
    byType.set(condition.type, { ...condition, lastTransitionTime });
  }
  return putStatus({ ...migration, status: { ...migration.status, conditions: [...byType.values()] } });
}

/** After a conflict, the change that caused it brings the key back. */
function putStatus(body: StorageVersionMigration): Write {
  return { request: { method: 'PUT', path: `${objectPath(MIGRATIONS, body)}/status`, body }, tolerate: [404, 409] };
}
