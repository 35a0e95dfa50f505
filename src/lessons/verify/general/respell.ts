/** Varies a solution: each object that it sends is written another way with the same meaning, as another learner might. `respell-lines.ts` varies its commands. */
import { apiRequestOf } from '../../../shell/why/changes/changes.ts';
import { objectNamed } from '../../../sim/cluster/observe/objects.ts';
import type { Input, World } from '../../../sim/cluster/world.ts';
import { list } from '../../../sim/lib/fields.ts';
import { isRecord } from '../../../sim/lib/is-record.ts';
import { inputsBetween } from './solved.ts';

/** Their order means nothing. */
const SETS = [
  'verbs',
  'resources',
  'subjects',
  'tolerations',
  'policyTypes',
  'volumes',
  'volumeMounts',
  'ports',
  'env',
];
const PEER_SELECTORS = ['podSelector', 'namespaceSelector'];
const BYTES: Readonly<Record<string, number>> = { Ki: 2 ** 10, Mi: 2 ** 20, Gi: 2 ** 30 };

/** Rewrites the value of a field. @returns undefined if the spelling does not apply */
type Spelling = (key: string, value: unknown) => unknown;

const SPELLINGS: Readonly<Record<string, Spelling>> = {
  'a quantity in bytes': (key, value) => {
    const [, count, unit = ''] = /^(\d+)([KMG]i)$/.exec(String(value)) ?? [];
    const bytes = BYTES[unit];
    return bytes && /memory$|storage$|^sizeLimit$/.test(key) ? String(Number(count) * bytes) : undefined;
  },
  'a slash after mountPath': (key, value) =>
    key === 'mountPath' && /\w$/.test(String(value)) ? `${value}/` : undefined,
  'an image with its registry': (key, value) =>
    key === 'image' && /^[a-z][^/]*$/.test(String(value)) ? `docker.io/library/${value}` : undefined,
  'a list in another order': (key, value) =>
    SETS.includes(key) && Array.isArray(value) && value.length > 1 && !JSON.stringify(value).includes('$(')
      ? value.toReversed()
      : undefined,
  'a rule for each verb': (key, value) =>
    key === 'rules' && Array.isArray(value) && value.some((rule) => list(rule, 'verbs').length > 1)
      ? value.flatMap((rule) => list(rule, 'verbs').map((verb) => ({ ...rule, verbs: [verb] })))
      : undefined,
  'matchExpressions instead of matchLabels': (key, value) => {
    const labels = isRecord(value) && !value['matchExpressions'] && value['matchLabels'];
    if (!PEER_SELECTORS.includes(key) || !isRecord(labels)) return undefined;
    return { matchExpressions: Object.entries(labels).map(([key, one]) => ({ key, operator: 'In', values: [one] })) };
  },
};

/**
 * From now on, this world respells the objects that are created or replaced in it. Patches stay as they are, except for single values.
 * @param world  a copy that nobody else uses
 * @returns      the spellings that have been used so far
 */
export function respellRequests(world: World): ReadonlySet<string> {
  const used = new Set<string>();
  const { inject } = world;
  world.inject = (input, command) => inject(respelledInput(world, input, used), command);
  return used;
}

/** Whether `respellRequests` would have changed one of the inputs that `end` got after `start`. */
export function hasOtherSpelling(start: World, end: World): boolean {
  const used = new Set<string>();
  for (const input of inputsBetween(start, end)) respelledInput(start, input, used);
  return used.size > 0;
}

function respelledInput({ kernel }: World, input: Input, used: Set<string>): Input {
  const api = apiRequestOf(input);
  const body = api?.request.body;
  if (input.type !== 'request' || !api || api.subresource !== '' || !isRecord(body)) return input;
  const { method, query } = api.request;
  if (method === 'DELETE' || query?.['dryRun'] || /reviews$|^customresourcedefinitions$/.test(api.resource))
    return input;
  // A value that the object has already is not the solution's, and may be immutable.
  const old = JSON.stringify(objectNamed(kernel.state, `${api.resource}/${api.namespace || 'default'}/${api.name}`));
  const respelled = (node: unknown): unknown => {
    if (Array.isArray(node)) return node.map(respelled);
    if (!isRecord(node)) return node;
    const entries = Object.entries(node).map(([key, value]) => {
      if (key === 'metadata' || old?.includes(`"${key}":${JSON.stringify(value)}`)) return [key, value];
      if (method === 'PATCH' && typeof value === 'object') return [key, respelled(value)];
      for (const [name, spelling] of Object.entries(SPELLINGS)) {
        const other = spelling(key, value);
        if (other === undefined || (method === 'PATCH' && key === 'mountPath')) continue;
        used.add(name);
        return [key, respelled(other)];
      }
      return [key, respelled(value)];
    });
    return Object.fromEntries(entries);
  };
  const written = method === 'POST' ? withLabel(respelled(body), used) : respelled(body);
  return { ...input, body: { ...api.request, body: written } };
}

function withLabel(object: unknown, used: Set<string>): unknown {
  if (!isRecord(object) || !isRecord(object['metadata'])) return object;
  used.add('a further label');
  const { labels } = object['metadata'];
  return { ...object, metadata: { ...object['metadata'], labels: { ...(isRecord(labels) && labels), author: 'me' } } };
}
