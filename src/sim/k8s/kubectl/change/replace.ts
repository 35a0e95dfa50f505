/**
 * `kubectl replace` and `kubectl edit`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/replace/replace.go, util/editor/editoptions.go
 */

import { nameOf, objects, sameValue, text, withField } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { compactJson, toJson } from '../../../lib/json-text.ts';
import { pathOf, qualifiedName } from '../discovery.ts';
import { asOne, KubectlError, RawExit, StatusError, throwAll, withSource } from '../errors.ts';
import { parseManifests, validationProblem } from '../manifest.ts';
import { withoutManagedFields } from '../output/printers.ts';
import { toYaml } from '../output/yaml.ts';
import { sendRaw } from '../read/raw.ts';
import { deadlineAfter, waitDeleted } from '../read/waiting.ts';
import { collect, queryOf, type ResourceInfo, select } from '../resources.ts';
import type { Session } from '../session.ts';
import { FILE_FLAGS, PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import { settled, type Task } from '../task.ts';
import {
  dryRunOf,
  patchObject,
  type ResultPrinter,
  resultPrinter,
  withCause,
  withLastApplied,
  withoutResourceVersion,
  writeQuery,
} from './changes.ts';
import { cascadeOf, requestDeletion } from './delete.ts';
import { twoWayPatch } from './strategic.ts';

function* replace(session: Session): Task<undefined> {
  const { flags } = session;
  if (flags.list('filename').length === 0) throw new KubectlError('must specify one of -f and -k');
  if (flags.text('raw') !== '') return yield* sendRaw(session, 'PUT');
  const print = yield* resultPrinter(session);
  const { infos, errors } = yield* select(session, queryOf(session, []));
  const failures: KubectlError[] = [];
  for (const info of infos) {
    yield* collect(failures, function* () {
      const object = withCause(session, flags.is('save-config') ? withLastApplied(info.object) : info.object);
      if (dryRunOf(session) === 'client') print(object, 'replaced', info.resource);
      else if (flags.is('force')) print(yield* forceReplace(session, info, object), 'replaced', info.resource);
      else print(yield* put(session, info, object), 'replaced', info.resource);
    });
  }
  throwAll(failures.length === 0 ? errors : [...failures, ...asOne(errors)]);
  if (infos.length > 0 || !flags.is('force')) return undefined;
  session.out('No resources found\n');
  throw new KubectlError('no objects passed to replace');
}

function* put(session: Session, info: ResourceInfo, object: JsonObject): Task<JsonObject> {
  const path = pathOf(info.resource, info.namespace, info.name, session.flags.text('subresource'));
  let body = object;
  if (text(object, 'metadata', 'resourceVersion') === '') {
    // Without a resourceVersion, replace the live version, whatever it is.
    const { status, body: live } = yield* session.raw({ method: 'GET', path });
    if (status < 400)
      body = withField(object, ['metadata', 'resourceVersion'], text(live, 'metadata', 'resourceVersion'));
  }
  try {
    return yield* session.object({ method: 'PUT', path, query: writeQuery(session, { validate: true }), body });
  } catch (error) {
    throw withSource(error, 'replacing', info.source);
  }
}

/** --force deletes the object and creates it again. */
function* forceReplace(session: Session, info: ResourceInfo, object: JsonObject): Task<JsonObject> {
  const grace = session.flags.number('grace-period');
  const options = {
    gracePeriod: Math.max(grace, 0),
    force: true,
    cascade: cascadeOf(session),
    dryRun: dryRunOf(session),
  };
  try {
    const uid = yield* requestDeletion(session, info, options);
    const place = info.namespace === '' ? '' : ` from ${info.namespace} namespace`;
    session.out(
      `${info.resource.kind.toLowerCase()}${info.resource.group === '' ? '' : `.${info.resource.group}`} "${info.name}" deleted${place}\n`,
    );
    yield* waitDeleted(
      session,
      { ...info, deadlineMs: deadlineAfter(session, session.flags.durationMs('timeout')) },
      uid,
    );
  } catch (error) {
    if (!(error instanceof StatusError) || !error.isNotFound) throw error;
  }
  return yield* session.object({
    method: 'POST',
    path: pathOf(info.resource, info.namespace),
    query: writeQuery(session, { validate: true }),
    body: withoutResourceVersion(object),
  });
}

const editHeader = `# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
`;

function* edit(session: Session): Task<undefined> {
  const { flags } = session;
  const { infos, errors } = yield* select(session, {
    ...queryOf(session, flags.args),
    bareTypes: true,
    latest: true,
    subresource: flags.text('subresource'),
  });
  throwAll(errors);
  const [first, ...others] = infos.map((info) =>
    flags.is('show-managed-fields') ? info : { ...info, object: withoutManagedFields(info.object) },
  );
  if (first === undefined) throw new KubectlError('edit cancelled, no objects found');
  yield* editTogether(session, [first, ...others], yield* resultPrinter(session));
  return undefined;
}

interface RefusedEdit {
  readonly name: string;
  readonly error: StatusError;
}

const quotedName = ({ name, resource }: ResourceInfo) => `${qualifiedName(resource)} "${name}"`;

/** Several objects are edited as one List. The editor opens again as long as one of them is invalid. */
function* editTogether(
  session: Session,
  infos: readonly [ResourceInfo, ...ResourceInfo[]],
  print: ResultPrinter,
): Task<void> {
  const [first] = infos;
  const json = session.flags.text('output') === 'json';
  const items = infos.map(({ object }) => object);
  const isList = items.length > 1;
  const shown = isList ? { apiVersion: 'v1', items, kind: 'List', metadata: {} } : first.object;
  const name = quotedName(first);
  const path = `/tmp/kubectl-edit-${isList ? first.resource.name : first.name}.${json ? 'json' : 'yaml'}`;
  let content = json ? toJson(shown) : toYaml(shown);
  /** Why the file is opened again. */
  let problem = '';
  for (;;) {
    const written = json ? content : editHeader + problem + content;
    const saved = (yield* settled(session.context.edit?.(written, path))) ?? written;
    const edited = saved.replace(/^#.*\n?/gm, '').trimStart();
    const failed = function* (message: string): Task<never> {
      yield* session.context.fs.writeFile(path, saved);
      session.err(`A copy of your changes has been stored to "${path}"\n`);
      throw new KubectlError(message);
    };
    if (problem !== '' && edited === content) return yield* failed('Edit cancelled, no valid changes were saved.');
    content = edited;
    const invalid = ['false', 'ignore'].includes(session.flags.text('validate')) ? '' : validationProblem(edited);
    if (invalid !== '') {
      session.err(`error: ${name} is invalid\n`);
      problem = reopened(`${name} was not valid`, [
        `<nil>: Invalid value: "The edited file failed validation": ${invalid}`,
      ]);
      continue;
    }
    if (edited.trim() === '') {
      session.err('Edit cancelled, saved file was empty.\n');
      return;
    }
    const after = parseEdited(edited);
    if (typeof after === 'string') {
      problem = reopened(`The edited file had a syntax error: ${after}`);
      continue;
    }
    if (sameValue(after, items)) {
      session.err('Edit cancelled, no changes made.\n');
      return;
    }
    const refused = yield* sendAll(session, infos, after, print);
    if (typeof refused === 'string') return yield* failed(refused);
    if (refused.length === 0) return;
    const final = refused.filter(({ error }) => error.reason !== 'Invalid');
    if (final.length > 0) {
      yield* session.context.fs.writeFile(path, saved);
      session.err(
        final.every(({ error }) => error.isNotFound)
          ? `The edits you made on deleted resources have been saved to "${path}"\n`
          : `You can run \`kubectl replace -f ${path}\` to try this update again.\n`,
      );
      throw new RawExit('');
    }
    problem = refused.map(commentOn).join('');
  }
}

/**
 * Patches each object that has changed. One that was deleted from the List stays as it is.
 * @returns what the server has refused, or why kubectl stopped at an object
 */
function* sendAll(
  session: Session,
  infos: readonly ResourceInfo[],
  edited: readonly JsonObject[],
  print: ResultPrinter,
): Task<RefusedEdit[] | string> {
  const refused: RefusedEdit[] = [];
  const uidOf = (object: JsonObject) => text(object, 'metadata', 'uid');
  for (const after of edited) {
    const info = infos.length === 1 ? infos[0] : infos.find(({ object }) => uidOf(object) === uidOf(after));
    if (info === undefined) return `no original object found for ${compactJson(after)}`;
    if (nameOf(after) !== info.name || ['apiVersion', 'kind'].some((field) => after[field] !== info.object[field]))
      return 'At least one of apiVersion, kind and name was changed';
    if (sameValue(after, info.object)) {
      print(after, 'skipped', info.resource);
      continue;
    }
    const error = yield* send(session, info, after, print);
    if (error === undefined) continue;
    session.err(`error: ${quotedName(info)} ${describeRefusal(error)}\n`);
    refused.push({ name: quotedName(info), error });
  }
  return refused;
}

function describeRefusal(error: StatusError): string {
  if (error.reason === 'Invalid') return 'is invalid';
  return error.isNotFound ? 'could not be found on the server' : `could not be patched: ${error.message}`;
}

function commentOn({ error, name }: RefusedEdit): string {
  const causes = objects(error.status, 'details', 'causes');
  return reopened(
    `${name} was not valid`,
    causes.map((cause) => `${text(cause, 'field')}: ${text(cause, 'message')}`),
  );
}

/** The comment that tells the user why the file is opened again. */
function reopened(reason: string, causes: readonly string[] = []): string {
  const lines = [causes.length > 0 ? `${reason}:` : reason, ...causes.map((cause) => `* ${cause}`)];
  return `${lines.map((line) => `# ${line.replace(/\n(?=[^#])/g, '\n# ')}\n`).join('')}#\n`;
}

/** The edited objects, or what is wrong with their text. */
function parseEdited(content: string): JsonObject[] | string {
  try {
    return parseManifests(content, 'edited-file').map(({ object }) => object);
  } catch (error) {
    if (error instanceof KubectlError) return error.message;
    throw error;
  }
}

function* send(
  session: Session,
  info: ResourceInfo,
  after: JsonObject,
  print: ResultPrinter,
): Task<StatusError | undefined> {
  const saved = session.flags.is('save-config') ? withLastApplied(after) : after;
  const { kind, body } = twoWayPatch(info.resource, info.object, withCause(session, saved));
  if (session.flags.is('output-patch')) session.out(`Patch: ${compactJson(body)}\n`);
  try {
    const subresource = session.flags.text('subresource');
    const patched = yield* patchObject(session, info.resource, info, {
      kind,
      body,
      query: writeQuery(session, { validate: true }),
      subresource,
    });
    print(patched, 'edited', info.resource);
    return undefined;
  } catch (error) {
    if (error instanceof StatusError) return error;
    throw error;
  }
}

export const editCommand: Subcommand = {
  name: 'edit',
  short: 'Edit a resource on the server',
  usage: 'kubectl edit (RESOURCE/NAME | -f FILENAME) [options]',
  examples: [
    ['Change an object in an editor; the change applies when you save and quit', 'kubectl edit deployment web'],
    ['Choose the editor', 'KUBE_EDITOR=nano kubectl edit configmap settings'],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...FILE_FLAGS,
    "field-manager='kubectl-edit'",
    'output-patch=false',
    'save-config=false',
    "subresource=''",
    "validate='strict'",
    'windows-line-endings=false',
    '!record=false',
  ],
  completes: 'resource',
  run: edit,
};

export const replaceCommand: Subcommand = {
  name: 'replace',
  short: 'Replace a resource by file name or stdin',
  usage: 'kubectl replace -f FILENAME [options]',
  examples: [
    ['Overwrite a whole object with a manifest', 'kubectl replace -f web.yaml'],
    ['Delete it and create it again, to change an immutable field', 'kubectl replace -f web.yaml --force'],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...FILE_FLAGS,
    "cascade='background'",
    "dry-run='none'",
    "field-manager='kubectl-replace'",
    'force=false',
    'grace-period=-1',
    "raw=''",
    'save-config=false',
    "subresource=''",
    'timeout=0s',
    "validate='strict'",
    'wait=false',
    '!record=false',
  ],
  run: replace,
};
