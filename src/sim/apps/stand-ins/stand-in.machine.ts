/**
 * Replaces programs of images that are not simulated. It starts like the real one, listens on its ports, responds with a page that says so, and exits on
 * SIGTERM. `catalogue/image-data.ts` describes its data.
 */

import { GRPC_HEALTH_PATH, healthResponse } from '../../k8s/api/protocols/grpc-health.ts';
import { apiRequest, createApiClient, inClusterConfig, inClusterNamespace } from '../../k8s/client/api-client.ts';
import type { EventOf, SystemEvent } from '../../kernel/events.ts';
import type { CallId, Io, ServerTls } from '../../kernel/io.ts';
import type { ProcessStart, Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import { encodeBase64 } from '../../lib/base64.ts';
import { newKeyId } from '../../lib/certificates/certificate.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { steadyRegex } from '../../lib/regex/steady-regex.ts';
import { SECOND } from '../../lib/units.ts';
import { type ContainerProcessConfig, containerConfigOf } from '../../linux/container/container-process.ts';
import { imageRegistry } from '../../linux/containerd/images.ts';
import type { Page, StandIn } from '../catalogue/image-data.ts';
import { localhostPair } from '../catalogue/localhost-certificate.ts';
import type { CatalogueImage } from '../catalogue/registry.ts';
import { type Backend, backendOf, contactBackend, problemWith } from '../shared/backend-requests.ts';
import { isOwnDirectory, isWritable } from '../shared/databases/entrypoint.ts';
import { routeFor } from '../shared/go-http.ts';
import {
  allowReview,
  contentTypeOf,
  exitWith,
  isDebugging,
  isExec,
  likelyPorts,
  logIncoming,
  NOT_SIMULATED,
  reportDatagram,
} from './stand-in.ts';

interface StandInMemory {
  /** Image name: `docker.io/library/mysql:8.4`. */
  readonly image: string;
  /** Command line: `mysqld --verbose`. */
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly config: ContainerProcessConfig | undefined;
}

type StandInEvent =
  /** A tag that is no `Purpose` belongs to the request that creates a Secret. */
  | SystemEvent<RequestTag | object, AppRequest | undefined>
  | { readonly type: 'STARTED' }
  /** Try again to reach the servers it depends on. */
  | { readonly type: 'RETRY' }
  | { readonly type: 'READY' }
  | { readonly type: 'STDIN_EOF' };

const standInMachine = setup({
  types: {} as { context: Context<StandInMemory, Io>; events: StandInEvent },
  actions: {
    start: ({ context: { me, io } }) => start(me, io),
    contactBackends: ({ context: { me, io } }) => contactNext(me, io, 0),
    takeResult: ({ context: { me, io }, event }) => {
      if (event.type === 'REPLY' || event.type === 'CONNECTED') takeResult(me, io, event);
    },
    listen: ({ context: { me, io } }) => listen(me, io),
    exit: ({ context }) => context.io.exit(0),
    stop: ({ context: { me, io } }) => io.exit(imageOf(me, io)?.standIn.stopStatus ?? 0),
  },
}).createMachine({
  id: 'stand-in',
  description: 'Runs instead of a program that is not simulated, and starts, listens and exits like it.',
  context: givenByKernel,
  initial: 'Starting',
  on: { SIGTERM: { actions: 'stop' } },
  states: {
    Starting: {
      description:
        'Checks its configuration, takes its usual start-up time and waits for the servers that it depends on; a tool exits here.',
      entry: 'start',
      on: {
        STARTED: { actions: 'contactBackends' },
        RETRY: { actions: 'contactBackends' },
        READY: 'Serving',
        CONNECTED: { actions: 'takeResult' },
        REPLY: { actions: 'takeResult' },
        STDIN_EOF: { actions: 'exit' },
      },
    },
    Serving: {
      description: 'Listens on the ports of the real program, and answers HTTP requests with fixed pages.',
      entry: 'listen',
      on: { REQUEST: { actions: serve }, CONNECTED: { actions: 'takeResult' }, REPLY: { actions: 'takeResult' } },
    },
  },
});

export const standInProgram: Program = {
  name: 'stand-in',
  omitsTls: true,
  machine: standInMachine,
  saving: { version: 1, holdsData: false },
  init: ({ args: [image = '', ...command], env, config }: ProcessStart): StandInMemory => ({
    image,
    command,
    env,
    config: containerConfigOf(config),
  }),
};

function imageOf(me: StandInMemory, io: Io): CatalogueImage | undefined {
  const found = imageRegistry<CatalogueImage>(io).lookUpPublic(me.image);
  return found.ok ? found.image : undefined;
}

/** What the program does, depending on its command line. */
type Behaviour =
  | { readonly kind: 'ends'; readonly status: number; readonly text: string }
  /** Health check: prints the text if the port accepts connections. */
  | { readonly kind: 'checks'; readonly port: number; readonly text: string }
  /** The unknown command of a probe or a hook: it succeeds if the port, where there is one, accepts connections. */
  | { readonly kind: 'replaces a probe'; readonly port: number | undefined }
  | { readonly kind: 'reads input' }
  /** Creates a Secret, then exits. */
  | { readonly kind: 'makes a secret' }
  /** Exits successfully without doing anything, because other containers wait for it. */
  | { readonly kind: 'does nothing' }
  | { readonly kind: 'serves'; readonly startSeconds: number };

function behaviourOf(me: StandInMemory, io: Io): Behaviour {
  const line = me.command.join(' ');
  const notSimulated: Behaviour = { kind: 'ends', status: NOT_SIMULATED, text: `not simulated: ${line}` };
  const image = imageOf(me, io);
  if (image === undefined) return notSimulated;
  const { answers = {}, checks = {}, needs, refuses = [], keeps, startSeconds = 1 } = image.standIn;
  const known = Object.entries(answers).find(([start]) => `${line} `.startsWith(`${start} `))?.[1];
  if (known !== undefined) return { kind: 'ends', status: 0, text: known.replaceAll('{version}', image.version) };
  const typed = line.split(/[\s/=;]/);
  const check = Object.keys(checks).find((words) => words.split(' ').every((word) => typed.includes(word)));
  const [port] = portsOf(me, image).all;
  if (check !== undefined && port !== undefined) return { kind: 'checks', port, text: checks[check] ?? '' };
  const probed = port ?? me.config?.expected?.ports[0];
  if (me.config?.isProbe === true) return { kind: 'replaces a probe', port: probed };
  const isOwn = [...image.entrypoint, ...image.cmd].some((word) => word.split('/').at(-1) === me.command[0]);
  if (isTool(me, io)) {
    if (secretOf(me, io) !== undefined) return { kind: 'makes a secret' };
    if (me.command.length > 1 && isInitializing(me, io)) return { kind: 'does nothing' };
    if (me.command.length > 1) return notSimulated;
    if (me.config?.keepsStdin === true) return { kind: 'reads input' };
    // The image's own command is an interpreter without input. Another tool, such as `lscpu`, would print something.
    return isOwn && !isExec(io) ? { kind: 'ends', status: 0, text: '' } : notSimulated;
  }
  // A second server in the container would find its ports and files in use.
  if (isExec(io)) return notSimulated;
  if (isDebugging(me.config) && (image.standIn.isUnlisted === true || !isOwn)) return notSimulated;
  const isSet = (variable: string) => (me.env[variable] || me.env[`${variable}_FILE`] || '') !== '';
  const lacksVariable = needs?.oneOf !== undefined && !needs.oneOf.some(isSet);
  const lacksFile = needs?.file !== undefined && io.readFile(needs.file) === undefined;
  if (needs !== undefined && (lacksVariable || lacksFile))
    return { kind: 'ends', status: needs.status ?? 1, text: needs.message };
  const refusal = refuses.find(
    ({ version = '', command = '', variable: [name, value] = ['', ''], file = '', unless = '' }) =>
      image.version.startsWith(version) &&
      steadyRegex(command).test(line) &&
      (name === '' || (isSet(name) && steadyRegex(value).test(me.env[name] ?? ''))) &&
      io.readFile(file) === undefined &&
      !unless.split(' ').some(isSet),
  );
  if (refusal !== undefined) return { kind: 'ends', status: refusal.status, text: refusal.message };
  if (keeps !== undefined && !isInitializing(me, io) && !canWriteData(me, io, keeps))
    return { kind: 'ends', status: 1, text: keeps.without };
  const isJob = me.config?.expected?.ends === 'job' && image.standIn.isUnlisted === true;
  return isJob || isInitializing(me, io) ? { kind: 'does nothing' } : { kind: 'serves', startSeconds };
}

function canWriteData(me: StandInMemory, io: Io, { at, owner }: NonNullable<StandIn['keeps']>): boolean {
  const uid = me.config?.user?.uid ?? 0;
  const isOtherUser = owner !== undefined && uid !== 0 && uid !== owner;
  return isWritable({ io, me }, at) && !(isOtherUser && isOwnDirectory({ io }, at));
}

/** Whether it runs in an init container, for which the pod's other containers wait. */
function isInitializing({ config }: StandInMemory, io: Io): boolean {
  return config?.expected?.ends === 'init' && !isExec(io);
}

function start(me: StandInMemory, io: Io): void {
  const behaviour = behaviourOf(me, io);
  if (behaviour.kind === 'ends') end(me, io, behaviour.status, behaviour.text);
  else if (behaviour.kind === 'does nothing') {
    const text = `not simulated: ${me.command.join(' ')}. Nothing was done.`;
    // A script may discard the output, or pass it on as its own.
    io.meetLimit(text);
    addPodEvent(me, io, text);
    end(me, io, 0, text);
  } else if (behaviour.kind === 'checks') checkPort(io, behaviour.port, behaviour.text);
  else if (behaviour.kind === 'replaces a probe') replaceProbe(me, io, behaviour.port);
  else if (behaviour.kind === 'serves') io.setTimer('start', behaviour.startSeconds * SECOND, { type: 'STARTED' });
  if (behaviour.kind === 'serves' || behaviour.kind === 'makes a secret') makeSecret(me, io);
}

function checkPort(io: Io, port: number, prints: string): void {
  io.connect(`127.0.0.1:${port}`, { tag: { prints } satisfies RequestTag });
}

function replaceProbe(me: StandInMemory, io: Io, port: number | undefined): void {
  const text = `not simulated: ${me.command[0]} in a probe or a hook. It succeeds while the stand-in runs.`;
  io.meetLimit(text, imageOf(me, io)?.standIn.isHelper && { isExpected: true });
  if (port === undefined) io.exit(0);
  else checkPort(io, port, '');
}

function isTool(me: StandInMemory, io: Io): boolean {
  return (imageOf(me, io)?.standIn.tools ?? '').split(' ').includes(me.command[0] ?? '');
}

function secretOf(me: StandInMemory, io: Io) {
  const secrets = Object.entries(imageOf(me, io)?.standIn.secrets ?? {});
  return secrets.find(([word]) => me.command.includes(word))?.[1];
}

/** Creates a Secret with random data in its own namespace, unless it exists. */
function makeSecret(me: StandInMemory, io: Io): void {
  const secret = secretOf(me, io);
  const config = inClusterConfig(io, me.env, me.command[0] ?? '');
  if (secret === undefined || !config.ok) return;
  const namespace = inClusterNamespace(io) ?? 'default';
  const data = { [secret.key]: encodeBase64(newKeyId(() => io.random())) };
  const body = { apiVersion: 'v1', kind: 'Secret', metadata: { name: secret.name, namespace }, data };
  const path = `/api/v1/namespaces/${namespace}/secrets`;
  apiRequest(createApiClient(config.config), io, { method: 'POST', path, body }, 'secret');
}

function listen(me: StandInMemory, io: Io): void {
  const image = imageOf(me, io);
  const { all, tcp } = portsOf(me, image);
  const { isLocalUnless: local } = image?.standIn ?? {};
  const given = me.command[me.command.indexOf('-c') + 1] ?? '';
  const file = local !== undefined && given.startsWith('/') ? given : local?.file;
  const isLocal = local !== undefined && !(io.readFile(file ?? '') ?? '').includes(local.word);
  if (isLocal) for (const line of local.says.split('\n')) io.log(line);
  const tlsOf = (port: number): ServerTls | undefined =>
    port === image?.standIn.alsoHttps ? { ...localhostPair(), clientAuth: 'none', acceptsPlain: true } : undefined;
  const open = all.filter((port) =>
    io.listen(port, {
      ip: isLocal ? '127.0.0.1' : undefined,
      protocol: 'both',
      tls: tlsOf(port),
      maySpeakFirst: tcp.includes(port),
    }),
  );
  if (all.length > 0 && open.length === 0 && image?.standIn.isUnlisted !== true) {
    end(me, io, 1, `listen tcp 0.0.0.0:${all[0]}: bind: address already in use`);
    return;
  }
  const ports = open.length === 0 ? 'opens no port' : `listens on ${open.join(', ')}`;
  for (const [path, content] of Object.entries(image?.standIn.writes ?? {}))
    if (io.readFile(path) === undefined)
      io.writeFile(
        path,
        content.replace('{random}', () => randomDigits(io)),
      );
  const text = `not simulated: ${me.command[0]}. What runs in its place ${ports} and ends on SIGTERM.`;
  io.log(text);
  if (image?.standIn.isHelper === true) io.meetLimit(text, { isExpected: true });
  addPodEvent(me, io, text);
  const { prints } = image?.standIn ?? {};
  if (prints !== undefined) for (const line of expand(me, io, prints).split('\n')) io.log(line);
}

function randomDigits(io: Io): string {
  return Array.from({ length: 32 }, () => Math.floor(io.random() * 16).toString(16)).join('');
}

/** Adds an event to the pod. */
function addPodEvent({ config }: StandInMemory, io: Io, message: string): void {
  if (config !== undefined && !isExec(io))
    io.send(`${io.host}/containerd`, { type: 'STAND_IN', container: config.container, message });
}

function serve({ context: { me, io }, event }: ActionArgs<StandInMemory, StandInEvent, 'REQUEST'>): void {
  const { call, port, body } = event;
  logIncoming(io, me.config, event);
  reportDatagram(io, event);
  const allowed = allowReview(io, me.image, body);
  if (allowed !== undefined) {
    io.reply(call, allowed);
    return;
  }
  const image = imageOf(me, io);
  if (typeof body?.path !== 'string' || portsOf(me, image).tcp.includes(port)) {
    if (body?.path === GRPC_HEALTH_PATH) io.reply(call, healthResponse('SERVING'));
    else io.cancel(call, 'malformed HTTP response');
    return;
  }
  const path = body.path.replace(/[?#].*/, '');
  const text = `not simulated: ${me.image}. This page stands for all of its answers.\n`;
  const { pages = {} } = image?.standIn ?? {};
  const found = routeFor(pages, `:${port}${path}`) ?? routeFor(pages, path);
  // The front page is only returned for `/`.
  const page = found === undefined || (path !== '/' && found === pages['/']) ? text : found;
  replyAfterBackends(me, io, { call, response: responseOf(me, io, page), index: 0 });
}

/** Responds with a page after all servers it depends on have responded. */
function replyAfterBackends(me: StandInMemory, io: Io, waiting: Omit<Waiting, 'wanted'>): void {
  const wanted = backendsOf(me, io).filter(({ without }) => typeof without === 'object')[waiting.index];
  if (wanted === undefined) io.reply(waiting.call, waiting.response);
  else contactBackend(io, wanted, { ...waiting, wanted } satisfies Waiting);
}

function responseOf(me: StandInMemory, io: Io, page: string | Page): AppResponse {
  const { status, type, location, text = '' } = typeof page === 'string' ? { text: page } : page;
  // Only a page for people can say what it is. Programs read the other answers, which have the header alone.
  const body = expand(me, io, text).replace('</title>', ' (a stand-in, not simulated)</title>');
  const headers = {
    'Content-Type': type ?? contentTypeOf(body),
    ...(location && { Location: location }),
    'X-Stand-In': `not simulated: ${me.image}`,
  };
  return { status: status ?? (location === undefined ? 200 : 302), headers, body };
}

const PLACEHOLDER = steadyRegex(/\{(\w+|\/[\w./-]+)(?::-([^}]*))?\}/g);

/** Replaces placeholders in a text: `{DB_HOST:-db}`. */
function expand(me: StandInMemory, io: Io, text: string): string {
  const filled = text.replace(PLACEHOLDER, (whole, name: string, fallback = '') => {
    if (name === 'version' || name === 'hostname') return whole;
    if (name.startsWith('/')) return io.readFile(name)?.trimEnd() ?? fallback;
    const file = me.env[`${name}_FILE`];
    return me.env[name] || (file && io.readFile(file)?.trimEnd()) || fallback;
  });
  return filled.replaceAll('{version}', imageOf(me, io)?.version ?? '').replaceAll('{hostname}', io.hostname);
}

function backendsOf(me: StandInMemory, io: Io): Backend[] {
  return (imageOf(me, io)?.standIn.uses ?? []).flatMap((used) => backendOf(used, (text) => expand(me, io, text)) ?? []);
}

/** An incoming request that waits for a server the page depends on. */
interface Waiting {
  readonly call: CallId;
  readonly response: AppResponse;
  readonly index: number;
  readonly wanted: Backend;
}

/** Purpose of an outgoing request: a health check, or a server it depends on. */
type RequestTag = { readonly prints: string } | { readonly index: number; readonly wanted: Backend } | Waiting;

function isRequestTag(tag: object): tag is RequestTag {
  return typeof tag === 'object' && ('prints' in tag || 'wanted' in tag);
}

const RETRY_SECONDS = 5;

/** Contacts the servers that it needs for its start, one after the other. */
function contactNext(me: StandInMemory, io: Io, index: number): void {
  const wanted = backendsOf(me, io).filter(({ without }) => typeof without === 'string')[index];
  if (wanted === undefined) io.raise({ type: 'READY' });
  else contactBackend(io, wanted, { index, wanted } satisfies RequestTag);
}

/** Handles the result of an outgoing request. */
function takeResult(me: StandInMemory, io: Io, event: EventOf<StandInEvent, 'CONNECTED' | 'REPLY'>): void {
  const { tag } = event;
  if (!isRequestTag(tag)) {
    if (isTool(me, io)) io.exit(0);
    return;
  }
  if ('prints' in tag) {
    end(me, io, event.ok ? 0 : 1, event.ok ? tag.prints : `${me.command[0]}: cannot connect to the server`);
    return;
  }
  const { wanted } = tag;
  const problem = problemWith(wanted, event);
  if (problem !== undefined)
    for (const line of expand(
      me,
      io,
      wanted.says.replace('{error}', () => problem),
    ).split('\n'))
      io.log(line);
  if ('call' in tag) {
    const { without } = wanted;
    if (problem === undefined) replyAfterBackends(me, io, { ...tag, index: tag.index + 1 });
    else io.reply(tag.call, typeof without === 'string' ? tag.response : responseOf(me, io, without));
  } else if (problem === undefined) contactNext(me, io, tag.index + 1);
  else if (wanted.without === 'exits') io.exit(1);
  else io.setTimer('retry', RETRY_SECONDS * SECOND, { type: 'RETRY' });
}

const PORT_FLAG = steadyRegex(/-[\w.-]*(?:port|addr|listen|bind)[\w.-]*[= ](?:\S*:)?(\d{2,5})(?=\s|$)/g);

/** Ports of the image, and those in arguments (`--metrics-bind-address=:8443`) or variables (`PORT`). */
function portsOf({ command, env, config }: StandInMemory, image: CatalogueImage | undefined) {
  const { http: fallback = expectedPorts(config, image), tcp = [] } = image?.standIn ?? {};
  // Exporters for Prometheus listen there instead.
  const http = command.some((argument) => argument.startsWith('--web.listen-address=')) ? [] : fallback;
  const fromFlags = command.join(' ').matchAll(PORT_FLAG);
  const named = Object.keys(env).filter((name) => /^((APP|GRPC|HEALTH|HTTPS?|LISTEN|SERVER|WEB)_)?PORT$/.test(name));
  const others = [...Array.from(fromFlags, (match) => Number(match[1])), ...named.map((name) => Number(env[name]))];
  const isPort = (port: number) => port > 0 && port < 65_536;
  return { tcp, all: [...new Set([...tcp, ...http, ...others.filter(isPort)])] };
}

function expectedPorts(
  config: ContainerProcessConfig | undefined,
  image: CatalogueImage | undefined,
): readonly number[] {
  return image?.standIn.isUnlisted === true ? likelyPorts(config) : [];
}

function end(me: StandInMemory, io: Io, status: number, text: string): void {
  if (status === NOT_SIMULATED) addPodEvent(me, io, text);
  exitWith(io, me.config, status, text);
}
