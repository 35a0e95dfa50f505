/**
 * `kubectl delete`: sends the deletions, prints them, and waits until the objects are gone.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/delete/delete.go
 */

import { text } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { kindName, pathOf } from '../discovery.ts';
import { KubectlError, StatusError, throwAll, withSource } from '../errors.ts';
import { printRaw, rawTarget } from '../read/raw.ts';
import { deadlineAfter, waitDeleted } from '../read/waiting.ts';
import { collect, queryOf, type ResourceInfo, select } from '../resources.ts';
import type { Session } from '../session.ts';
import { FILE_FLAGS, type Subcommand } from '../subcommand.ts';
import { catching, type Task } from '../task.ts';
import { type DryRun, dryRunOf, dryRunSuffix } from './changes.ts';

export interface DeleteOptions {
  readonly gracePeriod: number;
  readonly force: boolean;
  readonly cascade: string;
  readonly dryRun: DryRun;
}

function* deleteObjects(session: Session): Task<undefined> {
  const { flags } = session;
  const options = optionsOf(session);
  const selecting = flags.is('all') || flags.changed('selector') || flags.changed('field-selector');
  const ignoreMissing = flags.changed('ignore-not-found') ? flags.is('ignore-not-found') : selecting;
  if (flags.text('raw') !== '') {
    printRaw(session, yield* session.request({ ...rawTarget(session), method: 'DELETE' }));
    return undefined;
  }
  if (flags.is('all') && flags.changed('selector'))
    throw new KubectlError("setting 'all' parameter but found a non empty selector. ");
  if (selecting && flags.args.length === 0 && flags.list('filename').length === 0) {
    throw new KubectlError('at least one resource must be specified to use a selector');
  }
  const { infos, errors } = yield* select(session, { ...queryOf(session, flags.args), fetch: 'none' });
  const failures = errors.filter((error) => !isIgnored(error, ignoreMissing));
  if (flags.is('interactive')) {
    throwAll(failures);
    if (infos.length === 0 || !(yield* confirmed(session, infos))) {
      session.out(infos.length === 0 ? 'No resources found\n' : 'deletion is cancelled\n');
      return undefined;
    }
  }
  const deleted: { info: ResourceInfo; uid: string }[] = [];
  for (const info of infos) {
    yield* collect(failures, function* () {
      if (session.explicitNamespace && !info.resource.namespaced) {
        session.warn('deleting cluster-scoped resources, not scoped to the provided namespace');
      }
      const uid =
        options.dryRun === 'client'
          ? ''
          : yield* catching(requestDeletion(session, info, options), (error: unknown) => {
              throw withSource(error, 'deleting', info.source);
            });
      deleted.push({ info, uid });
      session.out(deletedLine(session, info, options));
    });
  }
  const left = failures.filter((error) => !isIgnored(error, ignoreMissing));
  throwAll(left);
  if (infos.length === 0 && deleted.length === 0 && !ignoreMissing) session.out('No resources found\n');
  else if (infos.length === 0 && selecting) session.out('No resources found\n');
  if (!flags.is('wait') || options.dryRun !== 'none') return undefined;
  const deadlineMs = deadlineAfter(session, flags.durationMs('timeout'));
  // A finalizer may keep the object for ever.
  if (flags.durationMs('timeout') <= 0) session.context.expect?.('polls');
  const late: KubectlError[] = [];
  for (const { info, uid } of deleted) {
    yield* collect(late, () => waitDeleted(session, { ...info, deadlineMs }, uid));
  }
  throwAll(
    late.filter(
      (error) => !(error instanceof StatusError) || !['Forbidden', 'MethodNotAllowed'].includes(error.reason),
    ),
  );
  return undefined;
}

function isIgnored(error: KubectlError, ignoreMissing: boolean): boolean {
  return ignoreMissing && error instanceof StatusError && error.isNotFound;
}

function optionsOf(session: Session): DeleteOptions {
  const { flags } = session;
  let gracePeriod = flags.number('grace-period');
  const force = flags.is('force');
  const output = flags.text('output');
  if (flags.is('now')) {
    if (gracePeriod !== -1) throw new KubectlError('--now and --grace-period cannot be specified together');
    gracePeriod = 1;
  }
  if (gracePeriod === 0 && !force) gracePeriod = 1;
  if (force && gracePeriod < 0) gracePeriod = 0;
  if (output !== '' && output !== 'name')
    throw new KubectlError(`unexpected -o output mode: ${output}. We only support '-o name'`);
  if (gracePeriod === 0 && force) {
    session.warn(
      'Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.',
    );
  } else if (gracePeriod > 0 && force) {
    throw new KubectlError('--force and --grace-period greater than 0 cannot be specified together');
  }
  return { gracePeriod, force, cascade: cascadeOf(session), dryRun: dryRunOf(session) };
}

export function cascadeOf(session: Session): string {
  const value = session.flags.text('cascade');
  switch (value) {
    case '':
    case 'background':
      return 'Background';
    case 'foreground':
      return 'Foreground';
    case 'orphan':
      return 'Orphan';
    case 'true':
    case 'false': {
      const now = value === 'true' ? 'background' : 'orphan';
      session.err(
        `warning: --cascade=${value} is deprecated (boolean value) and can be replaced with --cascade=${now}.\n`,
      );
      return value === 'true' ? 'Background' : 'Orphan';
    }
    default:
      throw new KubectlError(`invalid cascade value (${value}). Must be "background", "foreground", or "orphan"`);
  }
}

/** Sends the DELETE. @returns the UID of the object */
export function* requestDeletion(
  session: Session,
  info: Pick<ResourceInfo, 'resource' | 'namespace' | 'name'>,
  options: DeleteOptions,
): Task<string> {
  const body: JsonObject = {
    kind: 'DeleteOptions',
    apiVersion: 'v1',
    propagationPolicy: options.cascade,
    ...(options.gracePeriod >= 0 ? { gracePeriodSeconds: options.gracePeriod } : {}),
    ...(options.dryRun === 'server' ? { dryRun: ['All'] } : {}),
  };
  const answer = yield* session.object({
    method: 'DELETE',
    path: pathOf(info.resource, info.namespace, info.name),
    body,
  });
  return text(answer, 'details', 'uid') || text(answer, 'metadata', 'uid');
}

function deletedLine(session: Session, info: ResourceInfo, options: DeleteOptions): string {
  const kind = kindName(info.resource);
  if (session.flags.text('output') === 'name') return `${kind}/${info.name}\n`;
  const verb = options.gracePeriod === 0 ? 'force deleted' : 'deleted';
  const place = info.namespace === '' ? '' : ` from ${info.namespace} namespace`;
  return `${kind} "${info.name}" ${verb}${place}${dryRunSuffix(options.dryRun)}\n`;
}

function* confirmed(session: Session, infos: readonly ResourceInfo[]): Task<boolean> {
  session.out('You are about to delete the following ');
  session.out(`${infos.length} resource(s):\n`);
  for (const info of infos) session.out(`${kindName(info.resource)}/${info.name}\n`);
  session.out('Do you want to continue? (y/N): ');
  const [answer = ''] = (yield* session.context.readStdin()).split('\n');
  return answer.trim().toLowerCase() === 'y';
}

export const deleteCommand: Subcommand = {
  name: 'delete',
  suggestedFor: ['rm', 'remove'],
  short: 'Delete resources by file names, stdin, resources and names, or by resources and label selector',
  usage: 'kubectl delete ([-f FILENAME] | [-k DIRECTORY] | TYPE [(NAME | -l label | --all)]) [options]',
  examples: [
    ['Delete one object', 'kubectl delete pod menu'],
    ['Delete the objects of a manifest', 'kubectl delete -f web.yaml'],
    ['Delete by label', 'kubectl delete pods -l app=web'],
    [
      'Remove a pod from the API without waiting for its containers to stop',
      'kubectl delete pod menu --force --grace-period=0',
    ],
    ['Delete a Deployment and keep its ReplicaSets and pods', 'kubectl delete deployment web --cascade=orphan'],
  ],
  flags: [
    ...FILE_FLAGS,
    'all=false',
    'A all-namespaces=false',
    "cascade='background'",
    "dry-run='none'",
    "field-selector=''",
    'force=false',
    'grace-period=-1',
    'ignore-not-found=false',
    'i interactive=false',
    'now=false',
    "o output=''",
    "raw=''",
    "l selector=''",
    'timeout=0s',
    'wait=true',
  ],
  flagHelp: { now: 'Ask for immediate shutdown (as --grace-period=1).' },
  completes: 'resource',
  run: deleteObjects,
};
