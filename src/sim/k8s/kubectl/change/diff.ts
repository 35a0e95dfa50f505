/**
 * `kubectl diff`: the changes that `apply` would make, in the format of `diff -u -N`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/diff/diff.go
 */

import { compareText, nameOf, namespaceOf, record } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { formatMicroTime } from '../../../lib/time/time.ts';
import { unifiedDiff } from '../../../lib/unified-diff.ts';
import { pathOf, type Resource } from '../discovery.ts';
import { KubectlError, StatusError, throwAll, withSource } from '../errors.ts';
import { withoutManagedFields } from '../output/printers.ts';
import { toYaml } from '../output/yaml.ts';
import { queryOf, type ResourceInfo, select } from '../resources.ts';
import type { Session } from '../session.ts';
import { FILE_FLAGS, type Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';
import { changedKindProblem, originalOf } from './apply.ts';
import { asApplied, patchObject } from './changes.ts';
import { allowedResources, forEachLeftOver } from './prune.ts';
import { threeWayPatch } from './strategic.ts';

/** @returns 0 without differences, 1 with differences; errors exit with a status above 1 */
function* diff(session: Session): Task<number> {
  try {
    return yield* run(session);
  } catch (error) {
    if (error instanceof KubectlError && error.exitCode === 1) Object.assign(error, { exitCode: 2 });
    throw error;
  }
}

function* run(session: Session): Task<number> {
  if (session.flags.list('filename').length === 0) throw new KubectlError('must specify one of -f and -k');
  const { infos, errors } = yield* select(session, queryOf(session, []));
  throwAll(errors.slice(0, 1));
  const differences: [name: string, text: string][] = [];
  const [liveDirectory, mergedDirectory] = directories(session.connection.now());
  const time = `\t${formatMicroTime(session.connection.now() * 1000)
    .replace('T', ' ')
    .replace('Z', '000 +0000')}`;
  const compare = ({ group, version, kind }: Resource, live?: JsonObject, merged?: JsonObject): undefined => {
    const name = `${group === '' ? '' : `${group}.`}${version}.${kind}.${namespaceOf(merged ?? live)}.${nameOf(merged ?? live)}`;
    const shown = (object: JsonObject | undefined, other: JsonObject | undefined, side: string): string => {
      if (object === undefined) return '';
      const whole = session.flags.is('show-managed-fields') ? object : withoutManagedFields(object);
      return toYaml(
        kind === 'Secret' && !session.flags.is('show-secrets')
          ? withoutSecrets(whole, record(other, 'data'), side)
          : whole,
      );
    };
    const [before, after] = [`${liveDirectory}/${name}`, `${mergedDirectory}/${name}`];
    const text = unifiedDiff(shown(live, merged, 'before'), shown(merged, live, 'after'));
    const header = `diff -u -N ${before} ${after}\n--- ${before}${time}\n+++ ${after}${time}\n`;
    if (text !== '') differences.push([name, header + text]);
  };
  const applied: JsonObject[] = [];
  for (const info of infos) {
    const live = yield* liveOf(session, info);
    const merged = yield* mergedOf(session, info, live);
    compare(info.resource, live, merged);
    applied.push(merged);
  }
  if (session.flags.is('prune')) yield* forEachLeftOver(session, yield* allowedResources(session), applied, compare);
  // `diff` compares two directories in the order of their file names.
  for (const [, text] of differences.sort(([a], [b]) => compareText(a, b))) session.out(text);
  return differences.length > 0 ? 1 : 0;
}

/** Masks secret values with asterisks that still show which values differ between the two sides. */
function withoutSecrets(secret: JsonObject, other: JsonObject, side: string): JsonObject {
  const stars = Object.entries(record(secret, 'data')).map(([key, value]) => [
    key,
    key in other && other[key] !== value ? `*** (${side})` : '***',
  ]);
  return 'data' in secret ? { ...secret, data: Object.fromEntries(stars) } : secret;
}

/** Names of the temporary directories; their numbers differ in each run. */
function directories(nowMs: number): [string, string] {
  const number = (factor: number): number => (nowMs * factor) % 4_294_967_291;
  return [`/tmp/LIVE-${number(7919)}`, `/tmp/MERGED-${number(6133)}`];
}

function* liveOf(session: Session, info: ResourceInfo): Task<JsonObject | undefined> {
  try {
    return yield* session.get(info.resource, info.namespace, info.name);
  } catch (error) {
    if (error instanceof StatusError && error.isNotFound) return undefined;
    throw error;
  }
}

/** The server computes the result in a dry run. */
function* mergedOf(session: Session, info: ResourceInfo, live: JsonObject | undefined): Task<JsonObject> {
  const query = { dryRun: 'All', fieldManager: session.flags.text('field-manager') };
  if (session.flags.is('server-side')) {
    const force = session.flags.is('force-conflicts') ? 'true' : 'false';
    return yield* patchObject(session, info.resource, info, {
      kind: 'apply',
      body: info.object,
      query: { ...query, force },
    });
  }
  if (live === undefined)
    return yield* session.object({
      method: 'POST',
      path: pathOf(info.resource, info.namespace),
      query,
      body: info.object,
    });
  const problem = changedKindProblem(info, asApplied(info.object), live);
  if (problem !== undefined) throw withSource(problem, 'patching', info.source);
  // Unlike `apply`, `diff` does not update the last-applied annotation.
  const { kind, body } = threeWayPatch(info.resource, originalOf(live), asApplied(info.object), live);
  return Object.keys(body).length === 0
    ? live
    : yield* patchObject(session, info.resource, info, { kind, body, query });
}

export const diffCommand: Subcommand = {
  name: 'diff',
  short: 'Diff the live version against a would-be applied version',
  usage: 'kubectl diff -f FILENAME [options]',
  examples: [
    ['Show what apply would change; the exit status is 1 if anything differs', 'kubectl diff -f web.yaml'],
    ['Do so for a kustomization', 'kubectl diff -k overlay'],
  ],
  flags: [
    ...FILE_FLAGS,
    'concurrency=1',
    "field-manager='kubectl-client-side-apply'",
    'force-conflicts=false',
    'prune=false',
    'prune-allowlist=[]',
    "l selector=''",
    'server-side=false',
    'show-managed-fields=false',
    'show-secrets=false',
  ],
  flagHelp: { 'show-secrets': 'Show the values of Secrets instead of asterisks.' },
  run: diff,
};
