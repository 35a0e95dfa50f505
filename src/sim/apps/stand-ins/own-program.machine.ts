/** The program of an image that the user describes in the cluster file. `k8s/api/protocols/own-image.ts` explains the description. */

import { GRPC_HEALTH_PATH, healthResponse } from '../../k8s/api/protocols/grpc-health.ts';
import type { OwnProgram } from '../../k8s/api/protocols/own-image.ts';
import {
  BYTES,
  CONNECTIONS,
  CPU_TIME,
  RETRIES,
  settingProblem,
  settingValue,
} from '../../k8s/api/protocols/own-setting.ts';
import { quantityMilliValue } from '../../k8s/api/quantity.ts';
import type { ReplyEvent, RequestEvent, SignalEvent, StreamEvent } from '../../kernel/events.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { ProcessStart, Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { parseDuration } from '../../lib/time/time.ts';
import { SECOND, type Us } from '../../lib/units.ts';
import { type ContainerProcessConfig, containerConfigOf } from '../../linux/container/container-process.ts';
import { imageRegistry } from '../../linux/containerd/images.ts';
import { routeFor } from '../shared/go-http.ts';
import { isHttpRequest, isProbe } from '../shared/server.ts';
import { type CallChain, callsFor, continueChain, startChain } from './calls/call-chain.ts';
import { endPoolCall, POOL_TAG, type Pool, reviewPool, startPool, takePoolCount } from './calls/pool.ts';
import { awaitGrowth, growWithRequest, growWithTime } from './growing-memory.ts';
import { ownNotice } from './own-notice.ts';
import {
  allowReview,
  exitWith,
  isDebugging,
  isExec,
  likelyPorts,
  logIncoming,
  NOT_SIMULATED,
  print,
  reportDatagram,
  textResponse,
} from './stand-in.ts';
import { joinQueue, newWorkQueue, reviewQueue, type WorkQueue } from './work-queue.ts';

export interface OwnMemory {
  readonly image: string;
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly config: ContainerProcessConfig | undefined;
  isStopping: boolean;
  /** How many of its own calls wait for their reply; absent until the first one. */
  openCalls?: number;
  /** Absent until a request costs CPU time. */
  queue?: WorkQueue;
  grownBytes?: number;
  pool?: Pool;
}

type OwnEvent =
  | RequestEvent<AppRequest | undefined>
  | ReplyEvent<CallChain | typeof POOL_TAG>
  | StreamEvent<unknown, number>
  | { readonly type: 'REVIEW_POOL' }
  | SignalEvent
  | { readonly type: 'TURN'; readonly call: CallId; readonly body: AppRequest | undefined; readonly standsFor: number }
  | { readonly type: 'REVIEW_QUEUE' }
  | { readonly type: 'GROW' }
  | { readonly type: 'READY' }
  | { readonly type: 'UNHEALTHY' }
  | { readonly type: 'EXIT'; readonly code: number };

type Args<Type extends OwnEvent['type']> = ActionArgs<OwnMemory, OwnEvent, Type>;

const ownProgramMachine = setup({
  types: {} as { context: Context<OwnMemory, Io>; events: OwnEvent },
  actions: {
    start: ({ context: { me, io } }) => start(me, io),
    getReady: ({ context: { me, io } }) => getReady(me, io),
    reviewQueue: ({ context: { me, io } }) => me.queue && reviewQueue(me.queue, io),
    reviewPool: ({ context: { me, io } }) => me.pool && reviewPool(me.pool, io),
    grow: ({ context: { me, io } }) => growWithTime(me, io, describe(io, me.image, me.command).memoryGrowth),
    stop: ({ context: { me, io } }) => stop(me, io),
  },
}).createMachine({
  id: 'own-program',
  description: "The program of a user's own image behaves as the cluster file describes it.",
  context: givenByKernel,
  initial: 'Starting',
  on: {
    SIGTERM: { actions: 'stop' },
    EXIT: { actions: exit },
    REPLY: { actions: takeReply },
    TURN: { actions: takeTurn },
    REVIEW_QUEUE: { actions: 'reviewQueue' },
    GROW: { actions: 'grow' },
    REVIEW_POOL: { actions: 'reviewPool' },
    STREAM: { actions: takeStream },
  },
  states: {
    Starting: {
      description: 'Prints its log lines and does not listen until `readyAfter` has passed.',
      entry: 'start',
      on: { READY: { target: 'Serving', actions: 'getReady' } },
    },
    Serving: {
      description:
        'Listens on its ports, and answers requests and probes, after their wait for the CPU and the calls that their path makes.',
      on: { REQUEST: { actions: serve }, UNHEALTHY: 'Unhealthy' },
    },
    Unhealthy: {
      description: '`unhealthyAfter` has passed: it answers every request with an error.',
      on: { REQUEST: { actions: serveError } },
    },
  },
});

function exit({ context, event }: Args<'EXIT'>): void {
  context.io.exit(event.code);
}

function serve({ context: { me, io }, event }: Args<'REQUEST'>): void {
  const { call, body } = event;
  const program = describe(io, me.image, me.command);
  if (program.logs === undefined) logIncoming(io, me.config, event);
  reportDatagram(io, event);
  const isFree = isHttpRequest(body) && isProbe(body);
  if (!isFree) growWithRequest(me, io, program.memoryGrowth);
  const costUs = isFree ? 0 : (settingValue(program.cpuPerRequest, CPU_TIME, me.env) ?? 0);
  if (costUs > 0) me.queue ??= newWorkQueue(io, steadyCores(program));
  const waitUs = me.queue === undefined ? 0 : joinQueue(me.queue, io, costUs);
  if (waitUs === 0) answer(me, io, program, event);
  else io.setTimer(`turn ${call}`, waitUs, { type: 'TURN', call, body, standsFor: io.standsFor });
}

function takeTurn({ context: { me, io }, event }: Args<'TURN'>): void {
  if (io.isOpen(event.call)) answer(me, io, describe(io, me.image, me.command), event);
}

function answer(me: OwnMemory, io: Io, program: OwnProgram, { call, body }: Args<'REQUEST' | 'TURN'>['event']): void {
  const calls = isHttpRequest(body) && body.path !== GRPC_HEALTH_PATH ? callsFor(program, body) : undefined;
  if (body === undefined || calls === undefined) io.reply(call, responseTo(me, io, program, body));
  else startChain({ me, io }, call, body, calls);
}

function takeReply({ context, event }: Args<'REPLY'>): void {
  const { tag } = event;
  if (tag === POOL_TAG) endPoolCall(context, event);
  else continueChain(context, { ...event, tag });
}

function takeStream({ context, event }: Args<'STREAM'>): void {
  takePoolCount(context, event);
}

function serveError({ context: { me, io }, event }: Args<'REQUEST'>): void {
  if (describe(io, me.image, me.command).logs === undefined) logIncoming(io, me.config, event);
  io.reply(event.call, failureOf(event.body));
}

export const ownProgram: Program = {
  name: 'own-program',
  omitsTls: true,
  machine: ownProgramMachine,
  saving: { version: 1, holdsData: true },
  init: ({ args: [image = '', ...command], env, config }: ProcessStart): OwnMemory => ({
    image,
    command,
    env,
    config: containerConfigOf(config),
    isStopping: false,
  }),
};

/** The description for a command line, and whether `commands` has an entry for it. */
function describe(io: Io, image: string, command: readonly string[]): OwnProgram & { readonly isCommand: boolean } {
  const found = imageRegistry(io).lookUp(image);
  const own = (found.ok && found.image.own) || {};
  const special = Object.entries(own.commands ?? {}).find(([word]) => command.includes(word))?.[1];
  return { ...own, ...special, isCommand: special !== undefined };
}

function durationOf(text: string | undefined): Us | undefined {
  return text === undefined ? undefined : parseDuration(text);
}

function timesOf({ readyAfter, unhealthyAfter }: OwnProgram): { readonly readyUs: Us; readonly unhealthyUs: Us } {
  return {
    readyUs: durationOf(readyAfter) ?? SECOND,
    unhealthyUs: durationOf(unhealthyAfter) ?? Number.POSITIVE_INFINITY,
  };
}

function start(me: OwnMemory, io: Io): void {
  const { command, config, env } = me;
  const program = describe(io, me.image, command);
  const problem = variableProblem(program, env);
  if (config?.isProbe === true && !program.isCommand) probe(me, io, program);
  else if ((isExec(io) || isDebugging(config)) && !program.isCommand)
    exitWith(io, config, NOT_SIMULATED, `not simulated: ${command.join(' ')}`);
  else if (problem !== undefined) exitWith(io, config, 1, `${command[0]}: ${problem}`);
  else run(me, io, program);
}

function variableProblem(program: OwnProgram, env: OwnMemory['env']): string | undefined {
  const { needs, cpuPerRequest, memoryGrowth = {}, calls = {}, pool } = program;
  const missing = needs?.find((name) => (env[name] ?? '') === '');
  return [
    missing && `the environment variable ${missing} is not set`,
    settingProblem(cpuPerRequest, CPU_TIME, env),
    ...Object.values(memoryGrowth).map((setting) => settingProblem(setting, BYTES, env)),
    ...[pool?.size, pool?.leaksPerMinute].map((setting) => settingProblem(setting, CONNECTIONS, env)),
    ...Object.values(calls).flatMap((list) => list.map(({ retries }) => settingProblem(retries, RETRIES, env))),
  ].find((problem) => problem !== undefined);
}

function steadyCores({ cpu = '0' }: OwnProgram): number {
  return quantityMilliValue(cpu) / 1_000;
}

function run(me: OwnMemory, io: Io, program: ReturnType<typeof describe>): void {
  const { config } = me;
  const notice = ownNotice(io, me, program, portsOf(me, io, program));
  const { logs = [notice.text] } = program;
  print(io, config, 'stdout', logs.join('\n'));
  for (const line of logs) io.meetLimit(line, { isExpected: true });
  if (!notice.isExpected) io.meetLimit(notice.text);
  io.spin(steadyCores(program));
  awaitGrowth(me, io, program.memoryGrowth);
  startPool({ me, io }, program.pool);
  const { readyUs } = timesOf(program);
  io.setTimer('ready', readyUs, { type: 'READY' });
  const exits = program.exits ?? (isTask(io, config) ? {} : undefined);
  if (exits !== undefined)
    io.setTimer('exit', durationOf(exits.after) ?? readyUs, { type: 'EXIT', code: exits.code ?? 0 });
}

/** Whether somebody waits for its end: a Job, the pod's other containers, or the caller of `kubectl exec`. */
function isTask(io: Io, config: ContainerProcessConfig | undefined): boolean {
  return config?.expected?.ends !== undefined || isExec(io);
}

/** The command of a probe or a hook succeeds while the container's program is healthy. */
function probe({ command, config }: OwnMemory, io: Io, fallback: OwnProgram): void {
  const neighbours = io
    .processes()
    .filter((process) => containerConfigOf(process.config)?.container === config?.container);
  const server = neighbours.find(({ program, id }) => program === ownProgram.name && id !== io.self) ?? neighbours[0];
  const { readyUs, unhealthyUs } = timesOf(
    server?.program === ownProgram.name ? describe(io, server.args[0] ?? '', server.args.slice(1)) : fallback,
  );
  const ageUs = io.now - (server?.startedAt ?? io.now);
  if (ageUs >= readyUs && ageUs < unhealthyUs) io.exit(0);
  else exitWith(io, config, 1, `${command[0]}: the server is ${ageUs < readyUs ? 'not ready' : 'unhealthy'}`);
}

function getReady(me: OwnMemory, io: Io): void {
  const program = describe(io, me.image, me.command);
  const { listens, writes = {} } = program;
  for (const [path, text] of Object.entries(writes)) {
    const problem = io.writeFile(path, text);
    if (problem !== undefined) {
      exitWith(io, me.config, 1, `open ${path}: ${problem}`);
      return;
    }
  }
  const [taken] = portsOf(me, io, program).filter((port) => !io.listen(port, { protocol: 'both' }));
  // Guessed ports may belong to another container of the pod.
  if (taken !== undefined && listens !== undefined)
    exitWith(io, me.config, 1, `listen tcp 0.0.0.0:${taken}: bind: address already in use`);
  const { readyUs, unhealthyUs } = timesOf(program);
  if (Number.isFinite(unhealthyUs)) io.setTimer('unhealthy', Math.max(0, unhealthyUs - readyUs), { type: 'UNHEALTHY' });
}

function portsOf({ config }: OwnMemory, io: Io, { listens, exits }: OwnProgram): readonly number[] {
  // A task that shares the pod's network with a server must not take its ports.
  if (isExec(io) || (isTask(io, config) && exits?.after === undefined)) return [];
  return listens ?? likelyPorts(config);
}

/** It serves until it exits, like a server that finishes its requests. */
function stop(me: OwnMemory, io: Io): void {
  if (me.isStopping) return;
  me.isStopping = true;
  io.setTimer('stop', durationOf(describe(io, me.image, me.command).stopsAfter) ?? 0, { type: 'EXIT', code: 0 });
}

function responseTo(me: OwnMemory, io: Io, { http = {} }: OwnProgram, request: AppRequest | undefined): AppResponse {
  const path = (request?.path ?? '/').replace(/[?#].*/, '');
  if (path === GRPC_HEALTH_PATH) return healthResponse('SERVING');
  const page = routeFor(http, path);
  if (page === undefined)
    return allowReview(io, me.image, request) ?? textResponse(200, `${me.image} on ${io.hostname}\n`);
  if (typeof page === 'number') return textResponse(page, '');
  return typeof page === 'string' ? textResponse(200, page) : textResponse(page.status ?? 200, page.body ?? '');
}

function failureOf(request: AppRequest | undefined): AppResponse {
  return request?.path === GRPC_HEALTH_PATH ? healthResponse('NOT_SERVING') : textResponse(500, 'unhealthy\n');
}
