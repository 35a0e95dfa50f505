/**
 * `kubectl wait`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/wait
 */

import { at, integer, objects, text } from '../../../lib/fields.ts';
import { goText } from '../../../lib/go-template/format.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { parseJsonPath, relaxedPath } from '../../api/json-path/json-path.ts';
import { findResults } from '../../api/json-path/json-path-eval.ts';
import { resultPrinter } from '../change/changes.ts';
import { KubectlError, StatusError, throwAll } from '../errors.ts';
import { withPathErrors } from '../output/printers.ts';
import { collect, queryOf, type ResourceInfo, type ResourceQuery, select } from '../resources.ts';
import type { Session } from '../session.ts';
import { PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';
import { timedOut, type WaitDecision, waitDeleted, waitFor } from './waiting.ts';

type Condition =
  | { readonly kind: 'delete' }
  | { readonly kind: 'create' }
  | { readonly kind: 'met'; readonly check: (object: JsonObject) => boolean };

function* wait(session: Session): Task<undefined> {
  const { flags } = session;
  const conditions = flags.list('for').map(parseCondition);
  if (conditions.length === 0) throw new KubectlError('unrecognized condition: []');
  const timeoutMs = flags.durationMs('timeout');
  const deadlineMs = session.connection.now() + (timeoutMs < 0 ? 168 * 3600 * 1000 : timeoutMs);
  const query = { ...queryOf(session, flags.args), latest: true };
  if (conditions.some((condition) => condition.kind === 'create')) yield* waitCreated(session, query, deadlineMs);
  const deleting = conditions.some((condition) => condition.kind === 'delete');
  const print = yield* resultPrinter(session);
  const { infos, errors } = yield* select(session, query);
  const failures = errors.filter((error) => !(deleting && error instanceof StatusError && error.isNotFound));
  for (const info of infos) {
    yield* collect(failures, function* () {
      for (const condition of conditions) {
        const final = yield* waitOne(session, info, condition, deadlineMs, timeoutMs === 0);
        print(final, 'condition met', info.resource);
      }
    });
  }
  throwAll(failures);
  if (infos.length === 0 && !deleting) throw new KubectlError('no matching resources found');
  return undefined;
}

function* waitOne(
  session: Session,
  info: ResourceInfo,
  condition: Condition,
  deadlineMs: number,
  once: boolean,
): Task<JsonObject> {
  const waiter = { ...info, deadlineMs };
  if (condition.kind === 'create') return info.object;
  if (condition.kind === 'delete') {
    yield* waitDeleted(session, waiter, text(info.object, 'metadata', 'uid'));
    return info.object;
  }
  if (once) {
    if (condition.check(info.object)) return info.object;
    throw new KubectlError(`condition not met for ${info.resource.name}/${info.name}`);
  }
  // All objects share one deadline.
  if (session.connection.now() >= deadlineMs) throw timedOut(waiter);
  const verdict = (object: JsonObject | undefined): WaitDecision =>
    object !== undefined && condition.check(object) ? 'done' : 'keep waiting';
  const result = yield* waitFor(session, waiter, verdict);
  if (result === 'timeout' || result === undefined) throw timedOut(waiter);
  return result;
}

/** --for=create checks twice a second until the object exists. */
function* waitCreated(session: Session, query: ResourceQuery, deadlineMs: number): Task<void> {
  for (;;) {
    const { infos, errors } = yield* select(session, query);
    const other = errors.find((error) => !(error instanceof StatusError && error.isNotFound));
    if (other !== undefined) throw other;
    if (infos.length > 0 && errors.length === 0) return;
    if (session.connection.now() >= deadlineMs) throw new KubectlError('timed out waiting for the condition');
    yield* session.connection.sleep(500);
  }
}

function parseCondition(written: string): Condition {
  const lower = written.toLowerCase();
  if (lower === 'delete' || lower === 'create') return { kind: lower };
  if (written.startsWith('condition=')) {
    const [name = '', ...rest] = written.slice('condition='.length).split('=');
    const wanted = rest.length === 0 ? 'true' : rest.join('=');
    return { kind: 'met', check: (object) => conditionHolds(object, name.toLowerCase(), wanted.toLowerCase()) };
  }
  if (written.startsWith('jsonpath=')) return pathCondition(written.slice('jsonpath='.length));
  throw new KubectlError(`unrecognized condition: ${JSON.stringify(written)}`);
}

function conditionHolds(object: JsonObject, name: string, wanted: string): boolean {
  const found = objects(object, 'status', 'conditions').find(
    (condition) => text(condition, 'type').toLowerCase() === name,
  );
  if (found === undefined) return false;
  const observed = found['observedGeneration'] ?? at(object, 'status', 'observedGeneration');
  if (typeof observed === 'number' && observed < integer(object, 'metadata', 'generation')) return false;
  return text(found, 'status').toLowerCase() === wanted;
}

function pathCondition(written: string): Condition {
  const parts = splitOnSingleEquals(written);
  if (parts.length > 2) {
    throw new KubectlError(
      "jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 or --for=jsonpath='{.status.readyReplicas}'",
    );
  }
  const [expression = '', value] = parts;
  const wanted = value?.replace(/^['"]+|['"]+$/g, '');
  if (wanted === '') {
    throw new KubectlError(
      "jsonpath wait has to have a value after equal sign, like --for=jsonpath='{.status.readyReplicas}'=3",
    );
  }
  if (expression === '') throw new KubectlError('jsonpath expression cannot be empty');
  const path = withPathErrors(() => relaxedPath(expression));
  withPathErrors(() => parseJsonPath(path));
  return { kind: 'met', check: (object) => pathHolds(object, path, wanted) };
}

function pathHolds(object: JsonObject, path: string, wanted: string | undefined): boolean {
  const found = withPathErrors(() => findResults(path, object, true).flat());
  const [only] = found;
  if (found.length === 0) return false;
  if (found.length > 1) throw new KubectlError('given jsonpath expression matches more than one value');
  if (wanted === undefined) return true;
  if (isRecord(only) || Array.isArray(only)) {
    throw new KubectlError('jsonpath leads to a nested object or list which is not supported');
  }
  return goText(only).trim() === wanted.trim();
}

/** `a==b=c` → `a==b`, `c`. */
function splitOnSingleEquals(written: string): string[] {
  const parts = [''];
  for (let i = 0; i < written.length; i++) {
    const last = parts.length - 1;
    if (written[i] !== '=') parts[last] = (parts[last] ?? '') + (written[i] ?? '');
    else if (written[i + 1] === '=') {
      parts[last] = `${parts[last] ?? ''}==`;
      i++;
    } else parts.push('');
  }
  return parts;
}

export const waitCommand: Subcommand = {
  name: 'wait',
  short: 'Wait for a specific condition on one or many resources',
  usage:
    "kubectl wait ([-f FILENAME] | resource.group/resource.name | resource.group [(-l label | --all)]) [--for=create|--for=delete|--for condition=available|--for=jsonpath='{}'[=value]] [options]",
  examples: [
    ['Wait for a condition, for at most a minute', 'kubectl wait pod/menu --for=condition=Ready --timeout=60s'],
    ['Wait until a field has a value', "kubectl wait deployment/web --for=jsonpath='{.status.readyReplicas}'=1"],
    ['Wait until a pod is gone', 'kubectl wait pod/old --for=delete'],
  ],
  flags: [
    ...PRINT_FLAGS,
    'all=false',
    'A all-namespaces=false',
    "field-selector=''",
    'f filename=[]',
    "for=''",
    'local=false',
    'R recursive=true',
    "l selector=''",
    'timeout=30s',
  ],
  completes: 'resource',
  run: wait,
};
