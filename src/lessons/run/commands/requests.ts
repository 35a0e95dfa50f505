/** Describes what a command has asked of the cluster, in texts that are equal for all its spellings. */
import { type ApiRequest, apiRequestOf } from '../../../shell/why/changes/changes.ts';
import { fileOn } from '../../../sim/cluster/observe/machines.ts';
import { objectSince } from '../../../sim/cluster/observe/objects.ts';
import { type Input, isCacheWrite, isChange, type KernelState, type LoggedInput } from '../../../sim/cluster/world.ts';
import { hashText } from '../../../sim/kernel/hash.ts';
import { at } from '../../../sim/lib/fields.ts';
import { changesOfRequest } from '../moments/object-changes.ts';

/** A text that occurs twice stands for two requests. */
export interface Requests {
  /** Described by their result where that is known, so that `create` equals `apply`, and `patch` equals `scale`. */
  readonly changes: readonly string[];
  /** The requests that have changed nothing, including refused ones. */
  readonly looks: readonly string[];
}

/** Fields of an input that do not affect the answer. */
const INCIDENTAL = /^(\w*[tT]imeout(Ms|Seconds)?|handshakeMs|sourcePort|connection|userAgent|fieldManager|number)$/;
/** The API server chooses these values. */
const ALLOCATED = /\.(clusterIPs?|nodePort|healthCheckNodePort|volumeName|uid)\b/;
const SSH_PORT = 22;
/** The random end of a generated name. */
const SUFFIX_LENGTH = 5;

/** @param state  the cluster right after these inputs */
export function requestsIn(state: KernelState, inputs: readonly LoggedInput[]): Requests {
  const [changes, looks]: [string[], string[]] = [[], []];
  for (const logged of inputs.filter(({ input }) => !isPreparation(input))) {
    const made = logged.refused || !isChange(logged.input) ? [] : changesOf(state, logged);
    if (made.length === 0) looks.push(textOf(logged.input));
    // Two requests for one object, or two writes of one file, have the same result.
    else changes.push(...made.filter((change) => !isResult(change) || !changes.includes(change)));
  }
  return { changes, looks };
}

/** @returns the requests that are left without the wanted ones; undefined if one of those is missing */
export function without(requests: readonly string[], wanted: readonly string[]): string[] | undefined {
  const left = [...requests];
  for (const each of wanted) {
    if (!left.includes(each)) return undefined;
    left.splice(left.indexOf(each), 1);
  }
  return left;
}

/** Logins, kubectl's discovery and the handling of open calls depend on where and when a command runs. */
function isPreparation(input: Input): boolean {
  if (input.type === 'packet') return input.port === SSH_PORT;
  if (input.type === 'request')
    return !apiRequestOf(input) && /^\/(apis?|openapi)\b/.test(String(at(input.body, 'path')));
  return isCacheWrite(input) || ['accept', 'answer', 'cancel', 'end-input', 'feed'].includes(input.type);
}

function changesOf(state: KernelState, { input, revision = 0 }: LoggedInput): string[] {
  const request = apiRequestOf(input);
  if (request) return changesOfObject(state, request, revision);
  const file = (host: string, path: string) => {
    const content = fileOn(state, host, path);
    return result(`${host}:${path}`, content === undefined ? 'deleted' : String(hashText(content)));
  };
  switch (input.type) {
    case 'write-file':
    case 'append-file':
    case 'remove-file':
      return [file(input.host, input.path)];
    case 'rename-file':
      return [file(input.host, input.path), file(input.host, input.to)];
    case 'touch-file':
      return [result(`${input.host}:${input.path}`, 'touched')];
    case 'unit':
      return [textOf({ ...input, unit: input.unit.replace(/\.service$/, '') })];
    default:
      return [textOf(input)];
  }
}

function changesOfObject(state: KernelState, api: ApiRequest, revision: number): string[] {
  const { name, namespace, request, resource } = api;
  if (request.method === 'PATCH' && JSON.stringify(request.body ?? '').includes('restartedAt'))
    return [`restart ${resource}/${namespace}/${name}`];
  return changesOfRequest(state, revision, api, '').flatMap(({ after, at: target, before, isScratch, kind }) => {
    // A command in a container may do anything, so it is compared as it was sent.
    if (kind === 'restart' && isScratch) return [];
    if (kind !== 'object') return [`${kind} ${replicaOf(state, api, revision) ?? target}`];
    if (after === undefined) return [result(target, 'deleted')];
    const [old, fresh] = [valuesIn(JSON.parse(before ?? '{}')), valuesIn(JSON.parse(after))];
    return [...new Set([...old.keys(), ...fresh.keys()])]
      .filter((path) => old.get(path) !== fresh.get(path) && !ALLOCATED.test(path))
      .map((path) => result(`${target}${path}`, fresh.get(path) ?? 'deleted'));
  });
}

/** The pods of a ReplicaSet or a Job stand for each other. @returns the name that they share; undefined for any other object */
function replicaOf(state: KernelState, api: ApiRequest, revision: number): string | undefined {
  const { generateName = '', name, ownerReferences = [] } = objectSince(state, api, revision).before?.metadata ?? {};
  const isReplica = ownerReferences.some(({ kind }) => kind === 'ReplicaSet' || kind === 'Job');
  return isReplica && name?.length === generateName.length + SUFFIX_LENGTH
    ? `${api.namespace}/${generateName}`
    : undefined;
}

/** @returns the path of each plain value, with that value as JSON */
function valuesIn(value: unknown, path = '', found = new Map<string, string>()): Map<string, string> {
  if (typeof value !== 'object' || value === null) return found.set(path, JSON.stringify(value));
  for (const [key, inner] of Object.entries(value)) valuesIn(inner, `${path}.${key}`, found);
  return found;
}

const result = (place: string, value: string) => `= ${place} ${value}`;
const isResult = (change: string) => change.startsWith('= ');

function textOf(input: Input): string {
  return JSON.stringify(input, (key, value: unknown) => (INCIDENTAL.test(key) ? undefined : value));
}
