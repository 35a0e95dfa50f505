/**
 * `kubectl auth reconcile`: adds the permissions and subjects from a file that are missing in roles and bindings.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/auth/reconcile.go, component-helpers/auth/rbac/reconciliation
 */

import { at, objects, record, sameValue, text } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { inGoOrder } from '../../api/encoding/encode.ts';
import { ruleOf, ruleText, uncoveredRules } from '../create/rbac-rules.ts';
import { pathOf } from '../discovery.ts';
import { KubectlError, StatusError, throwAll } from '../errors.ts';
import { outputPrinter, typeAndName } from '../output/printers.ts';
import { queryOf, type ResourceInfo, select } from '../resources.ts';
import type { Session } from '../session.ts';
import { FILE_FLAGS, PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import { catching, type Task } from '../task.ts';
import { dryRunOf, dryRunSuffix, withoutResourceVersion } from './changes.ts';

interface Plan {
  readonly object: JsonObject;
  readonly operation: 'none' | 'create' | 'update' | 'recreate';
  /** Output lines about missing and about extra permissions. */
  readonly missing: readonly string[];
  readonly extra: readonly string[];
}

function* reconcile(session: Session): Task<undefined> {
  const { flags } = session;
  if (flags.list('filename').length === 0 && flags.text('kustomize') === '')
    throw new KubectlError('must specify one of -f and -k');
  if (flags.args.length > 0) throw new KubectlError('no arguments are allowed');
  if (dryRunOf(session) === 'server')
    throw new KubectlError('--dry-run=server for command reconcile is not supported yet');
  const print = yield* outputPrinter(session, { typed: true });
  const { infos, errors } = yield* select(session, queryOf(session, []));
  for (const info of infos) {
    if (info.resource.group !== 'rbac.authorization.k8s.io') continue;
    const existing = yield* existingOf(session, info);
    const plan = planFor(session, info, existing);
    const isProtected =
      text(existing, 'metadata', 'annotations', 'rbac.authorization.kubernetes.io/autoupdate') === 'false';
    const isDone = isProtected || dryRunOf(session) === 'client' || plan.operation === 'none';
    const object = isDone ? plan.object : yield* applyPlan(session, info, plan);
    const ordered = inGoOrder(object);
    session.out(
      print?.(isRecord(ordered) ? ordered : object, info.resource) ??
        `${typeAndName(object, info.resource)} reconciled${dryRunSuffix(dryRunOf(session))}\n`,
    );
    explain(session, info, plan, isProtected);
  }
  throwAll(errors);
  return undefined;
}

function* existingOf(session: Session, { resource, namespace, name }: ResourceInfo): Task<JsonObject | undefined> {
  try {
    return yield* session.get(resource, namespace, name);
  } catch (error) {
    if (error instanceof StatusError && error.isNotFound) return undefined;
    throw error;
  }
}

function planFor(session: Session, { resource, object: wanted }: ResourceInfo, existing: JsonObject | undefined): Plan {
  const isRole = resource.kind.endsWith('Role');
  const list = isRole ? 'rules' : 'subjects';
  const [expected, present] = [objects(wanted, list), objects(existing, list)];
  if (existing === undefined) {
    const missing = expected.map((each) => (isRole ? ruleText(ruleOf(each)) : subjectText(each)));
    return { object: wanted, operation: 'create', missing, extra: [] };
  }
  if (!isRole && refText(wanted) !== refText(existing))
    return { object: wanted, operation: 'recreate', missing: [], extra: [] };
  const removing = session.flags.is(isRole ? 'remove-extra-permissions' : 'remove-extra-subjects');
  const gathers = isRole && has(wanted) && has(existing);
  const missing: readonly object[] = isRole ? uncoveredRules(present, expected) : without(expected, present);
  const extra: readonly object[] = isRole
    ? gathers
      ? []
      : uncoveredRules(expected, present)
    : without(present, expected);
  const changed: Record<string, unknown> = { ...existing, metadata: mergedMetadata(wanted, existing) };
  if (removing && missing.length + extra.length > 0) changed[list] = expected;
  else if (missing.length > 0) changed[list] = [...present, ...missing.map(withoutEmptyLists)];
  if (resource.kind === 'ClusterRole') mergeAggregationRule(changed, wanted, existing, removing);
  const shown = (each: object): string => (isRole ? ruleText(ruleOf({ ...each })) : subjectText({ ...each }));
  return {
    object: changed,
    operation: sameValue(changed, existing) ? 'none' : 'update',
    missing: missing.map(shown),
    extra: removing ? extra.map(shown) : [],
  };
}

const has = (role: JsonObject): boolean => at(role, 'aggregationRule') !== undefined;

/** Merges the aggregation rule, which selects the roles that a ClusterRole combines. */
function mergeAggregationRule(
  changed: Record<string, unknown>,
  wanted: JsonObject,
  existing: JsonObject,
  removing: boolean,
): void {
  const [expected, present] = [wanted, existing].map((role) =>
    objects(role, 'aggregationRule', 'clusterRoleSelectors'),
  );
  const lacking = (expected ?? []).filter((each) => !present?.some((other) => sameValue(each, other)));
  const extra = (present ?? []).filter((each) => !expected?.some((other) => sameValue(each, other)));
  if (!has(wanted)) delete changed['aggregationRule'];
  else if (removing && lacking.length + extra.length > 0) changed['aggregationRule'] = wanted['aggregationRule'];
  else if (lacking.length > 0) changed['aggregationRule'] = { clusterRoleSelectors: [...(present ?? []), ...lacking] };
}

/** Adds labels and annotations from the file; existing ones keep their values. */
function mergedMetadata(wanted: JsonObject, existing: JsonObject): JsonObject {
  const metadata: Record<string, unknown> = { ...record(existing, 'metadata') };
  for (const map of ['labels', 'annotations']) {
    const merged = { ...record(wanted, 'metadata', map), ...record(existing, 'metadata', map) };
    if (Object.keys(merged).length > 0) metadata[map] = merged;
  }
  return metadata;
}

function without(list: readonly JsonObject[], others: readonly JsonObject[]): JsonObject[] {
  const known = new Set(others.map(subjectText));
  const once = new Map(list.map((each) => [subjectText(each), each]));
  return [...once].filter(([key]) => !known.has(key)).map(([, subject]) => subject);
}

/** Removes the empty lists of a rule. */
const withoutEmptyLists = (each: object): JsonObject =>
  Object.fromEntries(Object.entries(each).filter(([, value]) => !Array.isArray(value) || value.length > 0));

const refText = (binding: JsonObject): string =>
  ['apiGroup', 'kind', 'name'].map((field) => text(binding, 'roleRef', field)).join('/');

const subjectText = (subject: JsonObject): string =>
  `{Kind:${text(subject, 'kind')} APIGroup:${text(subject, 'apiGroup')} Name:${text(subject, 'name')} Namespace:${text(subject, 'namespace')}}`;

function* applyPlan(session: Session, info: ResourceInfo, { object, operation }: Plan): Task<JsonObject> {
  const { resource, namespace, name } = info;
  const path = pathOf(resource, namespace, name);
  if (operation === 'update') return yield* session.object({ method: 'PUT', path, body: object });
  if (operation === 'recreate') yield* session.request({ method: 'DELETE', path });
  if (namespace !== '') yield* ensureNamespace(session, namespace);
  return yield* session.object({
    method: 'POST',
    path: pathOf(resource, namespace),
    body: withoutResourceVersion(object),
  });
}

/** Creates a missing namespace. Without permission to read or create namespaces, it continues. */
function* ensureNamespace(session: Session, name: string): Task<void> {
  const resource = yield* session.mapping('namespaces');
  const ignore = (error: unknown): boolean => {
    if (error instanceof StatusError && ['NotFound', 'Forbidden', 'AlreadyExists'].includes(error.reason)) return false;
    throw error;
  };
  if ((yield* catching(session.get(resource, '', name), ignore)) !== false) return;
  const body = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } };
  yield* catching(session.object({ method: 'POST', path: pathOf(resource, ''), body }), ignore);
}

function explain(
  session: Session,
  { resource }: ResourceInfo,
  { operation, missing, extra }: Plan,
  isProtected: boolean,
): void {
  if (operation === 'none') return;
  const caveat = isProtected ? ', but object opted out (rbac.authorization.kubernetes.io/autoupdate: false)' : '';
  session.err(`\treconciliation required ${operation}${caveat}\n`);
  const what = resource.kind.endsWith('Role') ? 'rules' : 'subjects';
  const printSection = (title: string, lines: readonly string[]): void => {
    if (lines.length > 0) session.err(`\t${title}:\n${lines.map((line) => `\t\t${line}\n`).join('')}`);
  };
  printSection(`missing ${what} added`, missing);
  printSection(`extra ${what} removed`, extra);
}

export const authReconcileCommand: Subcommand = {
  name: 'reconcile',
  short: 'Reconciles rules for RBAC role, role binding, cluster role, and cluster role binding objects',
  usage: 'kubectl auth reconcile -f FILENAME [options]',
  examples: [
    ['Add the roles, rules and subjects of a file that the cluster lacks', 'kubectl auth reconcile -f rbac.yaml'],
    [
      'Also remove from these roles the rules that the file lacks',
      'kubectl auth reconcile -f rbac.yaml --remove-extra-permissions',
    ],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...FILE_FLAGS,
    "dry-run='none'",
    'remove-extra-permissions=false',
    'remove-extra-subjects=false',
  ],
  run: reconcile,
};
