/** The control address of `serve --json`, through which tests in other languages move time, inject faults and go back. docs/FORMATS.md has its requests. */
import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { World } from '../../sim/cluster/world.ts';
import { durationUs } from '../library/arguments.ts';
import { dateOf } from '../library/clients.ts';
import { healFaults, injectFault } from '../library/faults.ts';
import { HOST } from '../serve/host.ts';
import { listenLocally } from '../serve/local-port.ts';
import type { SteeredWorld } from '../serve/steered-world.ts';
import { takeBody } from '../serve/take-body.ts';

export interface Control {
  /** `http://127.0.0.1:40123` */
  readonly address: string;
  readonly token: string;
  /** With an incident: opens only its routes, so that an agent cannot reset the cluster. */
  readonly agentToken: string;
  close(): void;
}

interface Order {
  readonly live: SteeredWorld;
  /** By name; the newest comes last. */
  readonly snapshots: Map<string, World>;
  /** Value of the request's one parameter. */
  readonly argument: string | undefined;
  /** Undefined if it is empty. */
  readonly body: unknown;
  /** Aborted when the client disconnects. */
  readonly signal: AbortSignal;
}

export interface Route {
  readonly parameter?: string;
  readonly hasBody?: true;
  /** @returns more fields for the response @throws a sentence for the client */
  run(order: Order): Promise<object> | object;
}

const START = 'start';
/** Each keeps a whole cluster in memory. */
const MAX_SNAPSHOTS = 100;

const ROUTES: Readonly<Record<string, Route>> = {
  '/advance': {
    parameter: 'for',
    async run({ live, argument = '', signal }) {
      const us = readDuration(argument);
      await live.advance(us, signal);
      return {};
    },
  },
  '/fault': {
    hasBody: true,
    run({ live, body }) {
      if (body === undefined)
        throw new Error('/fault takes JSON in its body, such as {"kind": "power", "host": "node-1"}.');
      return { fault: injectFault(live.world, body) };
    },
  },
  '/heal': {
    hasBody: true,
    run({ live, body }) {
      healFaults(live.world, body);
      return {};
    },
  },
  '/snapshot': { parameter: 'name', run: takeSnapshot },
  '/reset': {
    parameter: 'to',
    run({ live, snapshots, argument }) {
      const name = argument ?? [...snapshots.keys()].at(-1) ?? START;
      const snapshot = snapshots.get(name);
      if (snapshot === undefined)
        throw new Error(`there is no snapshot ${JSON.stringify(name)}; there are ${[...snapshots.keys()].join(', ')}.`);
      live.restore(snapshot);
      return { snapshot: name };
    },
  },
};

function readDuration(text: string): number {
  try {
    return durationUs('advance', text);
  } catch {
    throw new Error(`/advance takes a duration with its unit, as in /advance?for=5m, not ${JSON.stringify(text)}.`);
  }
}

function takeSnapshot({ live, snapshots, argument }: Order): object {
  const name = argument ?? `snapshot-${snapshots.size}`;
  if (name === '' || name === START)
    throw new Error(`a snapshot cannot be called ${JSON.stringify(name)}; choose another name.`);
  if (!snapshots.delete(name) && snapshots.size > MAX_SNAPSHOTS)
    throw new Error(`there are ${MAX_SNAPSHOTS} snapshots already; replace one with /snapshot?name=NAME.`);
  snapshots.set(name, live.snapshot());
  return { snapshot: name };
}

type Answer = readonly [status: number, body: object];

/** Listens on a free port of the loopback address. @param forAgents  the routes of an incident */
export async function openControl(
  live: SteeredWorld,
  forAgents: Readonly<Record<string, Route>> = {},
): Promise<Control> {
  const [token = '', agentToken = ''] = [1, 2].map(() => randomBytes(24).toString('base64url'));
  const snapshots = new Map([[START, live.snapshot()]]);
  /** Requests take turns, so that no reset falls into an advance. */
  let last: Promise<unknown> = Promise.resolve();

  async function answer(request: IncomingMessage, signal: AbortSignal): Promise<Answer> {
    const routes = hasToken(request, token) ? { ...ROUTES, ...forAgents } : hasToken(request, agentToken) && forAgents;
    if (!routes) return [401, { error: 'send the token that serve printed: Authorization: Bearer TOKEN.' }];
    const { pathname: path, searchParams } = new URL(request.url ?? '/', `http://${HOST}`);
    const route = routes[path];
    if (route === undefined)
      return [404, { error: `there is no ${path}; there are ${Object.keys(routes).join(', ')}.` }];
    if (request.method !== 'POST') return [405, { error: `${path} takes POST, not ${request.method}.` }];
    const unknown = [...searchParams.keys()].find((name) => name !== route.parameter);
    const known = route.parameter === undefined ? 'JSON in its body' : `?${route.parameter}=`;
    if (unknown !== undefined)
      return [400, { error: `${path} has no parameter ${JSON.stringify(unknown)}; it takes ${known}.` }];
    const body = await bodyOf(request);
    const isEmpty = body === undefined || JSON.stringify(body) === '{}';
    if (!isEmpty && route.hasBody !== true) return [400, { error: `${path} has no body; it takes ${known}.` }];
    const argument = searchParams.get(route.parameter ?? '') ?? undefined;
    const done = last.then(() => route.run({ live, snapshots, argument, body: isEmpty ? undefined : body, signal }));
    last = done.catch(() => {});
    return [200, { ...(await done), now: dateOf(live.world).toISOString() }];
  }

  const server = createServer((request, response) => {
    const gone = new AbortController();
    response.on('close', () => gone.abort());
    void answer(request, gone.signal)
      .catch((error: unknown): Answer => [400, { error: error instanceof Error ? error.message : String(error) }])
      .then((result) => respond(response, result));
  });
  // A client must not find its idle connection closed just as it sends the next request.
  server.keepAliveTimeout = 0;
  const { port, close } = await listenLocally(server, 0);
  return { address: `http://${HOST}:${port}`, token, agentToken, close };
}

function hasToken({ headers }: IncomingMessage, token: string): boolean {
  const digestOf = (text: string) => createHash('sha256').update(text).digest();
  return timingSafeEqual(digestOf(/^Bearer +(\S+)$/i.exec(headers.authorization ?? '')?.[1] ?? ''), digestOf(token));
}

async function bodyOf(request: IncomingMessage): Promise<unknown> {
  const text = (await takeBody(request))?.toString().trim();
  if (text === undefined) throw new Error('the body is larger than 3 MiB.');
  try {
    return text === '' ? undefined : JSON.parse(text);
  } catch {
    throw new Error('the body is not JSON, such as {"kind": "power", "host": "node-1"}.');
  }
}

function respond(response: ServerResponse, [status, body]: Answer): void {
  const more = status === 401 ? { 'www-authenticate': 'Bearer' } : status === 405 ? { allow: 'POST' } : {};
  response.writeHead(status, { 'content-type': 'application/json', ...more });
  response.end(`${JSON.stringify(body)}\n`);
}
