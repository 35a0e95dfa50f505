/** Runs the history again in a copy of the world, without one change. */

import { objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import type { CallId, Input, LoggedInput, World } from '../../../../sim/cluster/world.ts';
import { indexOfInput, isChange } from '../../../../sim/cluster/world.ts';
import { readReply } from '../../../../sim/k8s/client/api-client.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { apiRequestOf, areStepsOfOneCommand, targetsOf } from '../../changes/changes.ts';
import { refTo } from '../../core/object-refs.ts';
import { runInPieces } from '../../core/pieces.ts';
import type { Work } from '../../core/question.ts';
import type { Restart } from './restarts.ts';

/** A world that began with a saved state must first run its earlier history. One piece is 128 events. */
const MAX_PIECES = 2_000;

/**
 * @param index  of the input that is left out, together with the later changes of the same object or file
 * @param restartBy  gives what takes the place of each of these
 * @returns the present as it would be; undefined if the other inputs cannot be repeated there
 */
export function* worldWithout(
  world: World,
  index: number,
  restartBy?: (omitted: number) => Restart | undefined,
): Work<World | undefined> {
  const { inputs, now } = world;
  const omitted = omissionsFor(inputs, index);
  const time = Math.min(inputs[Math.min(...omitted)]!.at, now - 1);
  if (world.forgotten !== undefined && time <= world.forgotten.untilUs) return undefined;
  const copy = yield* forkBefore(world, time);
  if (copy === undefined) return undefined;
  copy.stopKeyframes();
  const terminal: Terminal = {};
  for (let next = indexOfInput(world, copy.inputCount); next < inputs.length; next++) {
    const { at, input, refused } = inputs[next]!;
    if (refused === true || input.type === 'cancel') continue;
    yield* runTo(copy, at);
    for (const each of omitted.has(next) ? (restartBy?.(next)?.(copy) ?? []) : [input]) {
      if (each.type !== 'feed' && !repeat(copy, each, terminal, world)) return undefined;
      // Calls have other numbers in the copy, so keystrokes go to the newest one into a pod.
      if (each.type === 'feed' && terminal.call !== undefined) copy.inject({ ...each, call: terminal.call });
    }
  }
  yield* runTo(copy, now);
  return copy;
}

interface Terminal {
  call?: CallId;
}

function* runTo(world: World, time: number): Work<void> {
  if (time > world.now) yield* runInPieces(world, time);
}

function* forkBefore(world: World, time: number): Work<World | undefined> {
  const pieces = world.forkInPieces(time);
  for (let count = 0; count < MAX_PIECES; count++) {
    const { done, value } = pieces.next();
    if (done === true) return value;
    yield;
  }
  return undefined;
}

/** One command removes many files or writes one in several steps, and a loop makes one change on each machine. */
const LOOP_US = 30 * SECOND;

function omissionsFor(inputs: readonly LoggedInput[], index: number): ReadonlySet<number> {
  const own = inputs[index]!;
  const isSameFile = (input: Input) => 'path' in input && 'path' in own.input && input.path === own.input.path;
  const isAlike = (logged: LoggedInput) => {
    const { at, input } = logged;
    if (areStepsOfOneCommand(own, logged)) return true;
    if (!('host' in input) || !('host' in own.input)) return false;
    if (input.host === own.input.host)
      return at === own.at && (isSameFile(input) || [input, own.input].every(({ type }) => type === 'remove-file'));
    if (input.type !== own.input.type) return false;
    const kindOf = (each: Input) => ('path' in each ? each.path : JSON.stringify({ ...each, host: '' }));
    return Math.abs(at - own.at) < LOOP_US && kindOf(input) === kindOf(own.input) && isSameText(input, own.input);
  };
  const [omitted, targets] = [new Set<number>(), new Set<string>()];
  for (const [each, logged] of inputs.entries()) {
    if (logged.at <= own.at - LOOP_US && !areStepsOfOneCommand(own, logged)) continue;
    const changed = targetsOf(logged.input);
    if (each !== index && !isAlike(logged) && !changed.some((target) => targets.has(target))) continue;
    omitted.add(each);
    for (const target of changed) targets.add(target);
  }
  return omitted;
}

/** Apart from the names and addresses of the machines. */
function isSameText(one: Input, other: Input): boolean {
  const textOf = (input: Input) => ('content' in input ? input.content.replace(/\d+/g, '') : '');
  return textOf(one) === textOf(other);
}

/** kubectl waits for each answer before it sends the next request. */
const ANSWER_US = SECOND / 5;

/** @returns false if a request fails in a way that shows that the histories have parted */
function repeat(copy: World, input: Input, terminal: Terminal, real: World): boolean {
  const api = apiRequestOf(input);
  if (api === undefined || input.type !== 'request') {
    copy.inject(input);
    return true;
  }
  const { request, resource, namespace, name } = api;
  if (request.query?.['watch'] !== undefined) return true;
  const path =
    resource === 'pods'
      ? request.path.replace(`/pods/${name}`, `/pods/${podFor(copy, real, namespace, name)}`)
      : request.path;
  const sent = copy.inject({ ...input, body: { ...request, path, body: withoutIdentity(request.body) } });
  if (!sent.ok || sent.call === undefined) return true;
  if (/^(exec|attach)$/.test(api.subresource)) terminal.call = sent.call;
  if (!isChange(input) || terminal.call === sent.call) return true;
  let status: number | undefined;
  copy.onAnswer(sent.call, (event) => {
    if (event.type === 'REPLY') status = readReply(event).status;
  });
  copy.runUntil(copy.now + ANSWER_US, () => status !== undefined);
  if (status === undefined || status < 400 || request.method === 'DELETE') return true;
  if (request.method !== 'POST') return ![401, 404, 409].includes(status) && status < 500;
  // An object that is missing only in the copy has no problems there.
  const target = `${resource}/${namespace || 'default'}/${name}`;
  return status === 409 || objectNamed(real.kernel.state, target) === undefined;
}

/** Versions and uids differ in the copy. */
function withoutIdentity(body: unknown): unknown {
  if (typeof body !== 'object' || body === null || !('metadata' in body)) return body;
  const { metadata } = body;
  if (typeof metadata !== 'object' || metadata === null) return body;
  const fields = Object.entries(metadata).filter(([key]) => key !== 'resourceVersion' && key !== 'uid');
  return { ...body, metadata: Object.fromEntries(fields) };
}

/** The API server appends this many characters to a `generateName`. */
const SUFFIX_LENGTH = 5;

/** Generated names differ in the copy, so another pod of the same workload stands in. */
function podFor(copy: World, real: World, namespace: string, name: string): string {
  const pods = objectsOf(copy.kernel.state, 'pods', namespace);
  if (pods.some(({ metadata }) => metadata.name === name)) return name;
  // The pod itself may be gone, but its ReplicaSet or Job stays.
  const generateName = name.slice(0, -SUFFIX_LENGTH);
  const owner = ['replicasets', 'jobs']
    .flatMap((kind) => objectsOf(real.kernel.state, kind, namespace))
    .find(({ metadata }) => `${metadata.name}-` === generateName);
  const family = owner && refTo(real.kernel, owner).family;
  const living = pods.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const standIn =
    living.find(({ metadata }) => metadata.generateName === generateName) ??
    living.find((pod) => family !== undefined && refTo(copy.kernel, pod).family === family);
  return standIn?.metadata.name ?? name;
}
