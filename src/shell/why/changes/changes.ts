/** Sorts the inputs of the log: what each one changes, and whether it can be the origin of a fault. */

import type { Input, LoggedInput } from '../../../sim/cluster/world.ts';
import { isChange } from '../../../sim/cluster/world.ts';
import { deepEqual } from '../../../sim/k8s/api/equal.ts';
import type { HttpRequest } from '../../../sim/k8s/api/http.ts';
import { parseApiPath, type ResourcePath } from '../../../sim/k8s/api/path.ts';

export interface ApiRequest extends ResourcePath {
  readonly request: HttpRequest;
}

/** @returns undefined for any input but a request for objects; `name` is also set for a creation */
export function apiRequestOf(input: Input): ApiRequest | undefined {
  if (input.type !== 'request' || !isRequest(input.body)) return undefined;
  const parsed = parseApiPath(input.body.path);
  if (parsed.type !== 'resource') return undefined;
  return { ...parsed, name: parsed.name || nameIn(input.body.body), request: input.body };
}

function isRequest(body: unknown): body is HttpRequest {
  return (
    typeof body === 'object' &&
    body !== null &&
    'method' in body &&
    'path' in body &&
    typeof body.path === 'string' &&
    /^\/apis?\//.test(body.path)
  );
}

function nameIn(body: unknown): string {
  if (typeof body !== 'object' || body === null || !('metadata' in body)) return '';
  const { metadata } = body;
  return typeof metadata === 'object' && metadata !== null && 'name' in metadata ? String(metadata.name) : '';
}

/** Events are only records, and the laptop's files belong to no cluster. */
export function isRealChange({ input, refused }: LoggedInput): boolean {
  if (refused === true || !isChange(input) || ('path' in input && input.host === 'laptop')) return false;
  const api = apiRequestOf(input);
  return api === undefined || (api.resource !== 'events' && api.request.query?.['dryRun'] === undefined);
}

/** The object or the files that an input changes. Later changes of these build on it. */
export function targetsOf(input: Input): readonly string[] {
  if ('path' in input) return [input.path, ...('to' in input ? [input.to] : [])].map((path) => `${input.host}:${path}`);
  const api = apiRequestOf(input);
  if (api === undefined || !isChange(input) || isTrigger(input)) return [];
  return [`${api.resource}/${api.namespace}/${api.name}`];
}

export function haveOneTarget(inputs: readonly LoggedInput[], one: number, other: number): boolean {
  const own = targetsOf(inputs[one]!.input);
  return targetsOf(inputs[other]!.input).some((target) => own.includes(target));
}

/** A restart makes a program read what somebody has changed before; it is not the change. */
function isTrigger(input: Input): boolean {
  if (input.type === 'unit') return input.verb !== 'stop' && input.verb !== 'disable';
  const api = apiRequestOf(input);
  if (api === undefined) return input.type === 'signal' || input.type === 'feed';
  if (api.resource === 'pods') return api.request.method === 'DELETE' || api.subresource !== '';
  const { method, body } = api.request;
  const time = /restartedAt":"([^"]*)/.exec(JSON.stringify(body ?? ''))?.[1];
  return method === 'PATCH' && time !== undefined && deepEqual(body, restartPatch(time));
}

/** What `kubectl rollout restart` sends. */
export function restartPatch(time: string): object {
  return { spec: { template: { metadata: { annotations: { 'kubectl.kubernetes.io/restartedAt': time } } } } };
}

/** Server-side apply, which Helm uses, creates objects with a patch. */
export function isCreation(inputs: readonly LoggedInput[], index: number): boolean {
  const { input } = inputs[index]!;
  const { method, contentType = '' } = apiRequestOf(input)?.request ?? {};
  if (method !== 'PATCH' || !contentType.includes('apply-patch')) return method === 'POST';
  const [target = ''] = targetsOf(input);
  const before = inputs.slice(0, index).findLast((earlier) => targetsOf(earlier.input).includes(target));
  return before === undefined || apiRequestOf(before.input)?.request.method === 'DELETE';
}

/** Whether they stand or fall together. The objects of one `kubectl apply` or `helm upgrade` do not: only one of them may be wrong. */
export function areStepsOfOneCommand(one: LoggedInput, other: LoggedInput): boolean {
  const [own, theirs] = [one.command, other.command];
  if (own === undefined || theirs === undefined || apiRequestOf(one.input) !== undefined) return false;
  return own.at === theirs.at && own.host === theirs.host && own.line === theirs.line;
}

/** Helm's record of a revision, which nothing in the cluster reads. */
export function isHelmRecord(input: Input): boolean {
  return apiRequestOf(input)?.name.startsWith('sh.helm.release.') === true;
}

/** Objects whose mere existence can break others. */
const RESTRICTING =
  /^(limitranges|resourcequotas|(global)?networkpolicies|poddisruptionbudgets|apiservices|horizontalpodautoscalers|services)$|webhookconfigurations|admissionpolic/;

export function isRestricting(input: Input): boolean {
  return RESTRICTING.test(apiRequestOf(input)?.resource ?? '');
}

export function isOnWorkload(input: Input): boolean {
  return /^(pods|deployments|(stateful|daemon|replica)sets|(cron)?jobs)$/.test(apiRequestOf(input)?.resource ?? '');
}

/**
 * The indexes of the inputs that may have broken something, newest first. Changes of workloads come last: they make new pods, which then
 * meet whatever was broken before.
 */
export function suspectsIn(inputs: readonly LoggedInput[], limit: number): readonly number[] {
  const [changes, creations, ofWorkloads]: [number[], number[], number[]] = [[], [], []];
  for (let index = inputs.length - 1; index >= 0 && changes.length < limit; index--) {
    const logged = inputs[index]!;
    const { input } = logged;
    if (!isRealChange(logged) || isTrigger(input) || 'by' in input || (input.type === 'fault' && input.heal)) continue;
    if (input.type === 'set-directory' || input.type === 'touch-file' || isHelmRecord(input)) continue;
    if (changes.some((later) => areStepsOfOneCommand(inputs[later]!, logged))) continue;
    if (!isCreation(inputs, index)) (isOnWorkload(input) ? ofWorkloads : changes).push(index);
    else if (isRestricting(input)) creations.push(index);
  }
  return [...changes, ...creations, ...ofWorkloads].slice(0, limit);
}
