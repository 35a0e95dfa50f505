/**
 * `kubectl apply`: client-side, with a three-way merge from the last-applied annotation, or server-side.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/apply
 */

import { at, record, text, withField } from '../../../lib/fields.ts';
import { goText } from '../../../lib/go-template/format.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { compactJson, toJson } from '../../../lib/json-text.ts';
import { pathOf } from '../discovery.ts';
import {
  asOne,
  KubectlError,
  notSimulated,
  RawExit,
  StatusError,
  throwAll,
  usageError,
  withSource,
} from '../errors.ts';
import { toYaml } from '../output/yaml.ts';
import { deadlineAfter, waitDeleted } from '../read/waiting.ts';
import { collect, queryOf, type ResourceInfo, select } from '../resources.ts';
import type { Session } from '../session.ts';
import { FILE_FLAGS, PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import { catching, type Task } from '../task.ts';
import {
  dryRunOf,
  lastApplied,
  patchObject,
  type ResultPrinter,
  resultPrinter,
  withCause,
  withLastApplied,
  withoutLastApplied,
  withoutResourceVersion,
  writeQuery,
} from './changes.ts';
import { cascadeOf, requestDeletion } from './delete.ts';
import { prune, prunedResources } from './prune.ts';
import { applyOnServer } from './server-side-apply.ts';
import { applyLocally, haveConflicts, threeWayPatch, twoWayPatch } from './strategic.ts';

function* apply(session: Session): Task<undefined> {
  const { flags } = session;
  if (flags.args.length > 0) throw usageError(session.command, `Unexpected args: [${flags.args.join(' ')}]`);
  if (flags.list('filename').length === 0) throw new KubectlError('must specify one of -f and -k');
  const serverSide = flags.is('server-side');
  if (flags.is('force-conflicts') && !serverSide)
    throw new KubectlError('--force-conflicts only works with --server-side');
  // Only pruning has something to wait for.
  if (flags.is('wait') && flags.is('prune')) throw notSimulated('apply --prune --wait');
  if (serverSide && flags.is('force')) throw new KubectlError('--force cannot be used with --server-side');
  if (serverSide && dryRunOf(session) === 'client') {
    throw new KubectlError("--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)");
  }
  const pruned = yield* prunedResources(session);
  const printResult = yield* resultPrinter(session);
  const applied: JsonObject[] = [];
  const print: ResultPrinter = (object, ...more) => {
    applied.push(object);
    printResult(object, ...more);
  };
  const { infos, errors } = yield* select(session, queryOf(session, []));
  const failures: KubectlError[] = [];
  if (infos.length === 0 && errors.length === 0) throw new KubectlError('no objects passed to apply');
  for (const info of infos) {
    yield* collect(failures, () =>
      serverSide ? applyOnServer(session, info, print) : applyHere(session, info, print),
    );
  }
  throwAll(failures.length === 0 ? errors : [...asOne(errors), ...failures]);
  if (pruned !== undefined) yield* prune(session, pruned, applied, printResult);
  return undefined;
}

function* applyHere(session: Session, info: ResourceInfo, print: ResultPrinter): Task<void> {
  if (info.name === '') {
    const generated = text(info.object, 'metadata', 'generateName');
    if (generated !== '') throw new KubectlError(`from ${generated}: cannot use generate name with apply`);
    throw new KubectlError(
      `error when retrieving current configuration of:\n${describeInfo(info)}\nfrom server for: "${info.source}": resource name may not be empty`,
    );
  }
  const live = yield* liveObject(session, info);
  if (live === undefined) {
    yield* createApplied(session, info, print);
    return;
  }
  if (at(live, 'metadata', 'annotations', lastApplied) === undefined) {
    session.err(
      `Warning: resource ${info.resource.name}/${info.name} is missing the ${lastApplied} annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.\n`,
    );
  }
  const changed = yield* patchApplied(session, info, live);
  if (at(live, 'metadata', 'deletionTimestamp') !== undefined) {
    session.err(`Warning: Detected changes to resource ${info.name} which is currently being deleted.\n`);
  }
  print(changed ?? live, changed === undefined ? 'unchanged' : 'configured', info.resource);
}

function* liveObject(session: Session, info: ResourceInfo): Task<JsonObject | undefined> {
  try {
    return yield* session.get(info.resource, info.namespace, info.name);
  } catch (error) {
    if (error instanceof StatusError && error.isNotFound) return undefined;
    throw withSource(
      error,
      `retrieving current configuration of:\n${describeInfo(info)}\nfrom server for:`,
      info.source,
    );
  }
}

function describeInfo(info: ResourceInfo): string {
  const { group, version, name } = info.resource;
  const kind = text(info.object, 'kind');
  const prefix = group === '' ? `/${version}` : `${group}/${version}`;
  return `Resource: "${prefix}, Resource=${name}", GroupVersionKind: "${prefix}, Kind=${kind}"\nName: "${info.name}", Namespace: "${info.namespace}"`;
}

function* createApplied(session: Session, info: ResourceInfo, print: ResultPrinter): Task<void> {
  const object = withoutNulls(withLastApplied(withCause(session, info.object)));
  if (dryRunOf(session) === 'client') {
    print(object, 'created', info.resource);
    return;
  }
  try {
    const path = pathOf(info.resource, info.namespace);
    print(
      yield* session.object({
        method: 'POST',
        path,
        query: writeQuery(session, { validate: true }),
        body: withoutResourceVersion(object),
      }),
      'created',
      info.resource,
    );
  } catch (error) {
    throw withSource(error, 'creating', info.source);
  }
}

/** Nulls in a manifest mean "not set". */
function withoutNulls(object: JsonObject): JsonObject {
  const kept: JsonObject = {};
  for (const [key, value] of Object.entries(object)) {
    if (value === null) continue;
    kept[key] = isRecord(value)
      ? withoutNulls(value)
      : Array.isArray(value)
        ? value.map((item) => (isRecord(item) ? withoutNulls(item) : item))
        : value;
  }
  return kept;
}

/** The patched object; undefined if nothing changes. Retries conflicts, like the real kubectl (up to five times). */
function* patchApplied(session: Session, info: ResourceInfo, first: JsonObject): Task<JsonObject | undefined> {
  const modified = withLastApplied(withCause(session, info.object));
  let live = first;
  for (let attempt = 1; ; attempt++) {
    const problem = changedKindProblem(info, modified, live);
    if (problem !== undefined) throw unbuiltPatchError(session, info, problem);
    const { kind, body } = threeWayPatch(info.resource, originalOf(live), modified, live);
    if (Object.keys(body).length === 0) return undefined;
    if (!session.flags.is('overwrite')) refuseConflicts(session, info, modified, live, body);
    if (dryRunOf(session) === 'client') return applyLocally(info.resource, live, kind, body);
    try {
      return yield* patchObject(session, info.resource, info, {
        kind,
        body,
        query: writeQuery(session, { validate: true }),
      });
    } catch (error) {
      const reason = error instanceof StatusError ? error.reason : '';
      if (reason !== 'Conflict' || attempt > 5) {
        if (!session.flags.is('force') || !['Conflict', 'Invalid'].includes(reason))
          throw patchError(withSource(error, 'patching', info.source), info, compactJson(body));
        return yield* catching(replaceByForce(session, info, modified, live), (failure) => {
          throw patchError(failure, info, `${compactJson(modified)}\n`);
        });
      }
      if (attempt > 1) yield* session.connection.sleep(1000);
      live = yield* catching(session.get(info.resource, info.namespace, info.name), (failure) => {
        throw patchError(failure, info, '');
      });
    }
  }
}

/** For --overwrite=false. As in the real kubectl, the last-applied annotation counts too, so any change of the manifest conflicts. */
function refuseConflicts(
  session: Session,
  info: ResourceInfo,
  modified: JsonObject,
  live: JsonObject,
  patch: JsonObject,
): void {
  const changes = twoWayPatch(info.resource, originalOf(live), live).body;
  if (!haveConflicts(patch, changes)) return;
  const reason = `patch:\n${toYaml(patch)}\nconflicts with changes made from original to current:\n${toYaml(changes)}`;
  throw unbuiltPatchError(session, info, patchProblem(modified, live, reason));
}

/** A kind in lower case finds its resource but no schema, so kubectl builds a merge patch, which must not change the kind. */
export function changedKindProblem(
  info: ResourceInfo,
  modified: JsonObject,
  live: JsonObject,
): KubectlError | undefined {
  const kind = text(modified, 'kind');
  if (kind === info.resource.kind) return undefined;
  const { body } = threeWayPatch({ ...info.resource, kind }, originalOf(live), modified, live);
  return patchProblem(modified, live, `precondition failed for: ${goText(body)}`);
}

function patchProblem(modified: JsonObject, live: JsonObject, reason: string): KubectlError {
  const versions = Object.entries({ original: originalOf(live), modified, current: live }).map(
    ([name, object]) => `${name}:\n${compactJson(object)}\n\n`,
  );
  return new KubectlError(`creating patch with:\n${versions.join('')}for: ${reason}`);
}

function unbuiltPatchError(session: Session, info: ResourceInfo, problem: KubectlError): unknown {
  return patchError(dryRunOf(session) === 'client' ? problem : withSource(problem, 'patching', info.source), info, '');
}

function patchError(error: unknown, info: ResourceInfo, patch: string): unknown {
  return withSource(error, `applying patch:\n${patch}\nto:\n${describeInfo(info)}\nfor:`, info.source);
}

/** Deletes the object and creates it again. If the server refuses the new one, restores the old one. */
function* replaceByForce(
  session: Session,
  info: ResourceInfo,
  modified: JsonObject,
  old: JsonObject,
): Task<JsonObject> {
  const options = {
    gracePeriod: session.flags.number('grace-period'),
    force: true,
    cascade: cascadeOf(session),
    dryRun: dryRunOf(session),
  };
  const uid = yield* requestDeletion(session, info, options);
  yield* waitDeleted(
    session,
    { ...info, deadlineMs: deadlineAfter(session, session.flags.durationMs('timeout')) },
    uid,
  );
  const path = pathOf(info.resource, info.namespace);
  const create = (object: JsonObject) =>
    session.object({ method: 'POST', path, query: writeQuery(session), body: withoutResourceVersion(object) });
  try {
    return yield* create(modified);
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    yield* catching(create(old), (second) => {
      if (!(second instanceof KubectlError)) throw second;
      throw new KubectlError(
        `An error occurred force-replacing the existing object with the newly provided one:\n\n${error.message}.\n\nAdditionally, an error occurred attempting to restore the original object:\n\n${second.message}`,
      );
    });
    throw error;
  }
}

/** The last applied manifest, from the annotation. */
export function originalOf(live: JsonObject): JsonObject {
  const written = text(live, 'metadata', 'annotations', lastApplied);
  if (written === '') return {};
  try {
    const parsed: unknown = JSON.parse(written);
    return isRecord(parsed) ? parsed : {};
  } catch {
    return {};
  }
}

/** `kubectl apply view-last-applied`. */
function* viewLastApplied(session: Session): Task<undefined> {
  const output = session.flags.text('output') || 'yaml';
  const { infos, errors } = yield* select(session, {
    ...queryOf(session, session.flags.args),
    bareTypes: true,
    latest: true,
  });
  throwAll(errors);
  for (const info of infos) {
    const original = originalOf(info.object);
    // As in the real kubectl, an object that was never applied causes no error message.
    if (Object.keys(original).length === 0) continue;
    if (output !== 'yaml' && output !== 'json')
      throw usageError(
        session.command,
        `Unexpected -o output mode: ${output}, the flag 'output' must be one of yaml|json`,
      );
    session.out(output === 'json' ? toJson(original) : toYaml(original));
  }
  return undefined;
}

/** `kubectl apply set-last-applied`. */
function* setLastApplied(session: Session): Task<undefined> {
  const print = yield* resultPrinter(session);
  const { infos, errors } = yield* select(session, queryOf(session, []));
  throwAll(errors);
  for (const info of infos) {
    const live = yield* session.get(info.resource, info.namespace, info.name);
    if (text(live, 'metadata', 'annotations', lastApplied) === '' && !session.flags.is('create-annotation')) {
      throw new KubectlError(
        `no last-applied-configuration annotation found on resource: ${info.name}, to create the annotation, run the command with --create-annotation`,
      );
    }
    const written = compactJson(info.object);
    if (written === text(live, 'metadata', 'annotations', lastApplied).trimEnd()) {
      session.out(`set-last-applied ${info.name}: no changes required.\n`);
      continue;
    }
    const body = { metadata: { annotations: { [lastApplied]: written } } };
    const patched =
      dryRunOf(session) === 'client'
        ? withField(withoutLastApplied(live), ['metadata', 'annotations'], {
            ...record(live, 'metadata', 'annotations'),
            ...body.metadata.annotations,
          })
        : yield* patchObject(session, info.resource, info, { kind: 'merge', body, query: writeQuery(session) });
    print(patched, 'configured', info.resource);
  }
  if (infos.length === 0) throw new RawExit('error: no objects passed to set-last-applied');
  return undefined;
}

const applySetLastAppliedCommand: Subcommand = {
  name: 'set-last-applied',
  short: 'Set the last-applied-configuration annotation on a live object to match the contents of a file',
  usage: 'kubectl apply set-last-applied -f FILENAME [options]',
  examples: [
    [
      'Record a manifest as the last applied one, without applying it',
      'kubectl apply set-last-applied -f web.yaml --create-annotation',
    ],
  ],
  flags: [...PRINT_FLAGS, 'create-annotation=false', "dry-run='none'", 'f filename=[]'],
  run: setLastApplied,
};

const applyViewLastAppliedCommand: Subcommand = {
  name: 'view-last-applied',
  short: 'View the latest last-applied-configuration annotations of a resource/object',
  usage: 'kubectl apply view-last-applied (TYPE [NAME | -l label] | TYPE/NAME | -f FILENAME) [options]',
  examples: [
    ['Print the manifest with which the next apply will compare', 'kubectl apply view-last-applied deployment/web'],
  ],
  flags: [...FILE_FLAGS, 'all=false', "o output='yaml'", "l selector=''"],
  run: viewLastApplied,
};

export const applyCommand: Subcommand = {
  name: 'apply',
  short: 'Apply a configuration to a resource by file name or stdin',
  usage: 'kubectl apply (-f FILENAME | -k DIRECTORY) [options]',
  examples: [
    ['Create or update the objects of a manifest', 'kubectl apply -f web.yaml'],
    ['Build a kustomization and apply it', 'kubectl apply -k overlay'],
    ['Let the API server check a manifest, and store nothing', 'kubectl apply -f cache.yaml --dry-run=server'],
    [
      'Update a ConfigMap from a generated manifest',
      'kubectl create configmap settings --from-literal=COLOR=red --dry-run=client -o yaml | kubectl apply -f -',
    ],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...FILE_FLAGS,
    'all=false',
    "cascade='background'",
    "dry-run='none'",
    "field-manager='kubectl-client-side-apply'",
    'force=false',
    'force-conflicts=false',
    'grace-period=-1',
    'openapi-patch=true',
    'overwrite=true',
    'prune=false',
    'prune-allowlist=[]',
    "l selector=''",
    'server-side=false',
    "subresource=''",
    'timeout=0s',
    "validate='strict'",
    'wait=false',
    '!record=false',
  ],
  run: apply,
  subcommands: [applySetLastAppliedCommand, applyViewLastAppliedCommand],
};
