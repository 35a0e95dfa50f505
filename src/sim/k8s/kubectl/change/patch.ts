/**
 * `kubectl patch`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/patch/patch.go
 */

import { sameValue } from '../../../lib/fields.ts';
import { jsonSyntaxError } from '../../../lib/go-json.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { YamlError } from '../../../lib/yaml/cursor.ts';
import { parseYaml } from '../../../lib/yaml/values.ts';
import { KubectlError, StatusError, throwAll } from '../errors.ts';
import { outputPrinter, typeAndName } from '../output/printers.ts';
import { resolvePath } from '../paths.ts';
import { collect, queryOf, type ResourceInfo, select } from '../resources.ts';
import type { Session } from '../session.ts';
import { FILE_FLAGS, PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';
import { dryRunOf, type PatchKind, patchObject, recordCause, writeQuery } from './changes.ts';
import { applyLocally, schemaTypeOf } from './strategic.ts';

function* patch(session: Session): Task<undefined> {
  const { flags } = session;
  const inline = flags.text('patch');
  const file = flags.text('patch-file');
  if (inline !== '' && file !== '') throw new KubectlError('cannot specify --patch and --patch-file together');
  if (inline === '' && file === '')
    throw new KubectlError('must specify --patch or --patch-file containing the contents of the patch');
  const type = flags.text('type').toLowerCase();
  if (type !== 'json' && type !== 'merge' && type !== 'strategic') {
    throw new KubectlError(`--type must be one of [json merge strategic], not "${flags.text('type')}"`);
  }
  const written = file === '' ? inline : yield* readPatch(session, file);
  const body = parsePatch(written);
  const local = flags.is('local');
  const client = local || dryRunOf(session) === 'client';
  const printer = yield* outputPrinter(session);
  const subresource = flags.text('subresource');
  const { infos, errors } = yield* select(session, { ...queryOf(session, flags.args), subresource });
  const failures = [...errors];
  for (const info of infos) {
    yield* collect(failures, function* () {
      if (body === undefined) throw client ? badLocalPatch(type, written) : badPatch();
      const patched = client ? patchLocally(info, type, body) : yield* send(session, info, type, body, subresource);
      if (!client) yield* recordCause(session, info.resource, info);
      const line = `${typeAndName(patched, info.resource)} ${sameValue(patched, info.object) ? 'patched (no change)' : 'patched'}\n`;
      session.out(printer?.(patched, info.resource) ?? line);
    });
  }
  throwAll(failures);
  if (infos.length === 0) throw new KubectlError('no objects passed to patch');
  return undefined;
}

function patchLocally({ resource, object }: ResourceInfo, kind: PatchKind, body: unknown): JsonObject {
  if (kind === 'strategic' && schemaTypeOf(resource) === undefined) {
    const type = `${resource.group}/${resource.version}, Kind=${resource.kind}`;
    throw new KubectlError(`strategic merge patch is not supported for ${type} locally, try --type merge`);
  }
  try {
    return applyLocally(resource, object, kind, body);
  } catch (error) {
    const [, key] = error instanceof KubectlError ? error.message.split('doc is missing key: ') : [];
    throw key === undefined ? error : new KubectlError(`Object to be patched is missing field (${key})`);
  }
}

function* send(
  session: Session,
  info: ResourceInfo,
  kind: PatchKind,
  body: unknown,
  subresource: string,
): Task<JsonObject> {
  try {
    return yield* patchObject(session, info.resource, info, { kind, body, query: writeQuery(session), subresource });
  } catch (error) {
    if (!(error instanceof StatusError) || error.reason !== 'UnsupportedMediaType') throw error;
    const { group, version, kind: name } = info.resource;
    throw new KubectlError(
      `application/${kind}-merge-patch+json is not supported by ${group}/${version}, Kind=${name}: ${error.message}`,
    );
  }
}

function* readPatch(session: Session, file: string): Task<string> {
  const path = resolvePath(session.context, file);
  if (!(yield* session.context.fs.exists(path))) {
    throw new KubectlError(`unable to read patch file: open ${file}: no such file or directory`);
  }
  return yield* session.context.fs.readFile(path);
}

/** Undefined for malformed JSON, which is sent as it is, so that the server reports the error. */
function parsePatch(written: string): unknown {
  const isJson = written.trimStart().startsWith('{');
  try {
    return isJson ? JSON.parse(written) : parseYaml(written);
  } catch (error) {
    if (error instanceof YamlError)
      throw new KubectlError(`unable to parse ${JSON.stringify(written)}: yaml: ${error.message}`);
    return undefined;
  }
}

function badPatch(): StatusError {
  return new StatusError({
    kind: 'Status',
    apiVersion: 'v1',
    status: 'Failure',
    reason: 'BadRequest',
    message: 'invalid JSON patch',
    code: 400,
  });
}

export function badLocalPatch(kind: PatchKind, written: string): KubectlError {
  if (kind === 'json') return new KubectlError(jsonSyntaxError(written)?.message ?? '');
  return new KubectlError(kind === 'merge' ? 'Invalid JSON Patch' : 'invalid JSON document');
}

export const patchCommand: Subcommand = {
  name: 'patch',
  short: 'Update fields of a resource',
  usage: 'kubectl patch (-f FILENAME | TYPE NAME) [-p PATCH|--patch-file FILE] [options]',
  examples: [
    ['Change one field', 'kubectl patch service web -p \'{"spec":{"type":"NodePort"}}\''],
    [
      'Change one container, which is found by its name',
      'kubectl patch deployment web -p \'{"spec":{"template":{"spec":{"containers":[{"name":"nginx","image":"nginx:1.29"}]}}}}\'',
    ],
    [
      'Change an item of a list by its position',
      'kubectl patch service web --type=json -p \'[{"op":"replace","path":"/spec/ports/0/port","value":8080}]\'',
    ],
    [
      'Remove a key with a merge patch, which also works on custom resources',
      'kubectl patch configmap settings --type=merge -p \'{"data":{"COLOR":null}}\'',
    ],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...FILE_FLAGS,
    "dry-run='none'",
    "field-manager='kubectl-patch'",
    'local=false',
    "p patch=''",
    "patch-file=''",
    "subresource=''",
    "type='strategic'",
    '!record=false',
  ],
  flagHelp: { patch: 'The patch to be applied to the resource, as JSON or YAML.' },
  flagValues: { type: ['json', 'merge', 'strategic'] },
  completes: 'resource',
  run: patch,
};
