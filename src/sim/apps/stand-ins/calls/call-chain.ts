/**
 * Makes the calls of a path of an own image, one after the other, and then answers the request.
 * Each call is sent in the step that handles the request or the previous reply, so that the trace shows what caused it.
 */

import type { CallProtocol, OwnCall } from '../../../k8s/api/protocols/own-call.ts';
import type { OwnProgram } from '../../../k8s/api/protocols/own-image.ts';
import { RETRIES, settingValue } from '../../../k8s/api/protocols/own-setting.ts';
import type { ReplyEvent } from '../../../kernel/events.ts';
import type { CallId, Io } from '../../../kernel/io.ts';
import { LimitError } from '../../../lib/limit.ts';
import type { AppRequest, AppResponse } from '../../../lib/network/http.ts';
import { parseDuration } from '../../../lib/time/time.ts';
import { MILLISECOND } from '../../../lib/units.ts';
import type { ContainerProcessConfig } from '../../../linux/container/container-process.ts';
import { containerFiles } from '../../shared/container-files.ts';
import { routeFor } from '../../shared/go-http.ts';
import { headerOf } from '../../shared/http-text.ts';
import { print, textResponse } from '../stand-in.ts';
import { fill, fillBody, pathAndQuery, type Values } from './fill.ts';
import { hasConnectionTo, type Pool } from './pool.ts';
import { type CallOutcome, CLIENTS, HOPS_HEADER } from './protocols.ts';
import { targetOf } from './target.ts';

interface Caller {
  readonly me: {
    readonly env: Readonly<Record<string, string>>;
    readonly config: ContainerProcessConfig | undefined;
    openCalls?: number;
    readonly pool?: Pool;
  };
  readonly io: Io;
}

/** A request that is being answered. */
interface Progress {
  readonly client: CallId;
  readonly request: AppRequest;
  readonly call: OwnCall;
  readonly later: readonly OwnCall[];
  readonly result: string;
  readonly results: readonly (readonly [name: string, result: string])[];
  /** How often `call` has been made again; absent at first. */
  readonly retried?: number;
}

/** The tag of an open call. Plain data, and part of saved sessions. */
export interface CallChain extends Progress {
  readonly protocol: CallProtocol;
  /** The server, for messages. */
  readonly shown: string;
}

const MAX_HOPS = 16;
/** Also ends a loop through a server that drops the header with the hops. */
const MAX_OPEN_CALLS = 256;
const LOOP_DETECTED = 508;
const DEFAULT_TIMEOUT = '5s';

/** @returns undefined if no path of `calls` matches, or one of `http` is more exact */
export function callsFor({ calls, http = {} }: OwnProgram, request: AppRequest): readonly OwnCall[] | undefined {
  if (calls === undefined) return undefined;
  const method = `${request.method === 'HEAD' ? 'GET' : request.method} `;
  const routes: Record<string, readonly OwnCall[] | undefined> = {};
  for (const path of Object.keys(http)) routes[path] = undefined;
  for (const prefix of ['', method, `${request.method} `])
    for (const [key, list] of Object.entries(calls))
      if (key.startsWith(`${prefix}/`)) routes[key.slice(prefix.length)] = list;
  return routeFor(routes, pathAndQuery(request)[0]);
}

export function startChain(caller: Caller, client: CallId, given: AppRequest, calls: readonly OwnCall[]): void {
  const [call, ...later] = calls;
  // Clients of the Kubernetes API send their bodies as objects.
  const request = typeof given.body === 'object' ? { ...given, body: JSON.stringify(given.body) } : given;
  const refuse = (status: number, reason: string) => {
    log(caller, `${nameOf(request)}: ${reason}`);
    caller.io.reply(client, textResponse(status, `${reason}\n`));
  };
  if (hopsOf(request) >= MAX_HOPS) refuse(LOOP_DETECTED, `a loop of calls: the request has passed ${MAX_HOPS} servers`);
  else if ((caller.me.openCalls ?? 0) >= MAX_OPEN_CALLS) refuse(503, `overloaded: ${MAX_OPEN_CALLS} calls are open`);
  else if (call !== undefined) advance(caller, { client, request, call, later, result: '', results: [] }, undefined);
}

export function continueChain(caller: Caller, { tag, ok, body, error }: ReplyEvent<CallChain>): void {
  caller.me.openCalls = (caller.me.openCalls ?? 1) - 1;
  const foreign: CallOutcome = { ok: false, error: `the server does not speak ${tag.protocol}` };
  const broken: CallOutcome = ok || error.includes('malformed') ? foreign : { ok: false, error };
  const outcome = (ok ? CLIENTS[tag.protocol].outcome(body) : undefined) ?? broken;
  advance(caller, tag, outcome.ok ? outcome : { ...outcome, error: `${tag.shown}: ${outcome.error}` });
}

/** Goes on until a call is open or the request is answered. @param first  the outcome of the current call, if it has been made */
function advance(caller: Caller, start: Progress, first: CallOutcome | undefined): void {
  let progress: Progress | undefined = start;
  try {
    for (let known = first; progress !== undefined; known = undefined) {
      const outcome: CallOutcome | undefined = known ?? send(caller, progress);
      progress = outcome && afterCall(caller, progress, outcome);
    }
  } catch (problem) {
    if (!(problem instanceof LimitError)) throw problem;
    log(caller, `${nameOf(start.request)}: ${problem.message}`);
    caller.io.reply(start.client, textResponse(501, `${problem.message}\n`));
  }
}

/** @returns the failure, if the call cannot be sent */
function send(caller: Caller, progress: Progress): CallOutcome | undefined {
  const { call, request } = progress;
  const missing: string[] = [];
  const values: Values = { ...valuesOf(caller, progress), onMissing: (problem) => missing.push(problem) };
  const target = targetOf(fill(call.url, values, 'url'));
  if (typeof target === 'string') return { ok: false, error: missing[0] ?? target };
  const { protocol, address, shown } = target;
  const body = CLIENTS[protocol].request(call, target, values, hopsOf(request) + 1);
  if (missing[0] !== undefined) return { ok: false, error: missing[0] };
  if (protocol === 'http' && call.statement !== undefined)
    return { ok: false, error: `${shown}: a statement needs the URL of a database` };
  const timeoutMs = Math.ceil((parseDuration(call.timeout ?? DEFAULT_TIMEOUT) ?? 0) / MILLISECOND);
  caller.me.openCalls = (caller.me.openCalls ?? 0) + 1;
  const sent = hasConnectionTo(caller.me.pool, address) ? { ...body, isPooled: true } : body;
  caller.io.request(address, sent, { tag: { ...progress, protocol, shown } satisfies CallChain, timeoutMs });
  return undefined;
}

/** @returns the next call; undefined if the request is over */
function afterCall(caller: Caller, progress: Progress, outcome: CallOutcome): Progress | undefined {
  const { io } = caller;
  const { client, request, call, later } = progress;
  if (!outcome.ok) {
    const { retried = 0 } = progress;
    const retries = settingValue(call.retries, RETRIES, caller.me.env) ?? 0;
    // A status below 500 would be the same again.
    const { status: got = 500 } = outcome;
    if (retried < retries && got >= 500 && got !== LOOP_DETECTED && io.isOpen(client)) {
      log(caller, `${nameOf(request)}: ${outcome.error}; retry ${retried + 1} of ${retries}`);
      return { ...progress, retried: retried + 1 };
    }
    const { failure: { status = 500, body, log: line } = {} } = call;
    const values = { ...valuesOf(caller, progress), error: outcome.error };
    log(caller, line === undefined ? `${nameOf(request)}: ${outcome.error}` : fill(line, values));
    // A loop ends at once: with several optional calls in each round, it would take exponential time.
    const isLoop = outcome.status === LOOP_DETECTED;
    if (isLoop || call.optional !== true) {
      const text = body === undefined ? `${outcome.error}\n` : fillBody(body, values);
      io.reply(client, textResponse(isLoop ? LOOP_DETECTED : status, text));
      return undefined;
    }
  }
  const result = outcome.ok ? outcome.result : '';
  const results = call.name === undefined ? progress.results : [...progress.results, [call.name, result] as const];
  const [next, ...rest] = later;
  if (next !== undefined)
    return io.isOpen(client) ? { client, request, call: next, later: rest, result, results } : undefined;
  io.reply(client, answerOf(call, outcome, valuesOf(caller, { ...progress, result, results })));
  return undefined;
}

function answerOf({ answer = {} }: OwnCall, outcome: CallOutcome, values: Values): AppResponse {
  if (answer.body !== undefined) return textResponse(answer.status ?? 200, fillBody(answer.body, values));
  if (!outcome.ok) return textResponse(answer.status ?? 200, '');
  const { status = 200, headers, result } = outcome;
  return headers === undefined
    ? textResponse(answer.status ?? status, `${result}\n`)
    : { status: answer.status ?? status, headers, body: result };
}

function valuesOf(caller: Caller, { request, result, results }: Progress): Values {
  const readFile = (path: string) => {
    const files = containerFiles(caller);
    return files.isForbidden(path) ? undefined : files.read(path);
  };
  return { env: caller.me.env, readFile, request, result, results: new Map(results), error: '' };
}

function hopsOf(request: AppRequest): number {
  return Math.max(0, Number.parseInt(headerOf(request, HOPS_HEADER) ?? '', 10) || 0);
}

function nameOf(request: AppRequest): string {
  return `${request.method} ${pathAndQuery(request)[0]}`;
}

function log({ me, io }: Caller, text: string): void {
  print(io, me.config, 'stderr', text);
}
