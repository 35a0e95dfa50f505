/**
 * One run of kubectl: flags, kubeconfig, connection and discovered resources. Its request methods print the server's warnings and turn error statuses into
 * exceptions.
 */

import { integer, text } from '../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../lib/is-record.ts';
import { durationMs } from '../../lib/time/time.ts';
import { withPluginCredentials } from './access/credentials.ts';
import { type Kubeconfig, loadKubeconfig } from './access/kubeconfig.ts';
import { choose, type KubeconfigChoice } from './access/kubeconfig-choice.ts';
import type { ApiConnection, CommandContext, ConnectionFailure, HttpRequest, HttpResponse } from './client.ts';
import { isFailure } from './client.ts';
import { builtinResource, Discovery, fromAggregated, pathOf, type Resource } from './discovery.ts';
import { Interrupted, KubectlError, StatusError, UnreachableError } from './errors.ts';
import type { Flags } from './flags.ts';
import { resolvePath } from './paths.ts';
import { logPrefix, urlOf, withRequestLog } from './request-log.ts';
import { catching, type Task } from './task.ts';

const sixHoursMs = 6 * 3600 * 1000;
export const aggregatedAccept =
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,' +
  'application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList,application/json';

export class Session {
  readonly context: CommandContext;
  readonly flags: Flags;
  /** The command as typed: `kubectl create deployment`. */
  readonly command: string;
  readonly kubeconfig: Kubeconfig;
  readonly choice: KubeconfigChoice;
  readonly connection: ApiConnection;
  /** How the latest request ended. Filling the discovery cache does not count, because commands need it to read their arguments. */
  lastRequest: 'none' | 'succeeded' | 'failed' = 'none';
  private known: Discovery | undefined;
  private readonly warned = new Set<string>();

  private constructor(
    context: CommandContext,
    flags: Flags,
    command: string,
    kubeconfig: Kubeconfig,
    choice: KubeconfigChoice,
  ) {
    this.context = context;
    this.flags = flags;
    this.command = command;
    this.kubeconfig = kubeconfig;
    this.choice = choice;
    const level = Number(flags.text('v')) || 0;
    this.connection = withRequestLog(context.connect(choice.target), level, (text) => this.err(text));
    if (level >= 6)
      this.err(
        `${logPrefix('I', this.connection.now())} loader.go:407] Config loaded from file:  ${kubeconfig.path}\n`,
      );
  }

  static *open(context: CommandContext, flags: Flags, command: string): Task<Session> {
    const kubeconfig = yield* loadKubeconfig(context, flags, command.startsWith('kubectl config '));
    const choice = yield* choose(context, kubeconfig, flags);
    if (isOffline(command, flags)) return new Session(context, flags, command, kubeconfig, choice);
    if (choice.problem !== undefined) throw choice.problem;
    const target = yield* withPluginCredentials(context, choice.exec, choice.target);
    return new Session(context, flags, command, kubeconfig, { ...choice, target });
  }

  get namespace(): string {
    return this.flags.text('namespace') || this.choice.namespace;
  }

  /** Whether the namespace was given on the command line. */
  get explicitNamespace(): boolean {
    return this.flags.text('namespace') !== '';
  }

  out(text: string): void {
    this.context.stdout(text);
  }

  err(text: string): void {
    this.context.stderr(text);
  }

  /** Prints a warning of the client or the server, each text once per run. */
  warn(text: string): void {
    if (this.warned.has(text)) return;
    this.warned.add(text);
    this.err(`Warning: ${text}\n`);
  }

  get warningCount(): number {
    return this.warned.size;
  }

  /** Prints a log line of the client, each text once per run. */
  note(text: string): void {
    if (this.warned.has(text)) return;
    this.warned.add(text);
    this.err(text);
  }

  /** Impersonation headers. */
  get headers(): Readonly<Record<string, string>> {
    return this.choice.headers;
  }

  /** @throws UnreachableError if the server cannot be reached; never for a status code. */
  *raw(request: HttpRequest): Task<HttpResponse> {
    const timeoutMs = this.requestTimeoutMs;
    const limit = timeoutMs === undefined ? {} : { timeoutMs };
    const headers = { ...this.headers, ...request.headers };
    let answer = yield* this.connection.request({ ...request, headers, ...limit });
    // An overloaded server answers 429 with a retry delay; client-go retries up to ten times.
    for (let retry = 0; retry < 10 && 'status' in answer && isTooBusy(answer); retry++) {
      yield* this.connection.sleep(1_000);
      answer = yield* this.connection.request({ ...request, headers, ...limit });
    }
    this.lastRequest = isFailure(answer) || answer.status >= 400 ? 'failed' : 'succeeded';
    if (isFailure(answer)) {
      if (this.context.signal?.aborted === true && this.command.startsWith('kubectl')) throw new Interrupted();
      const url = urlOf(this.connection.server, request);
      throw new UnreachableError(answer.error, this.connection.server, request.method, url);
    }
    for (const warning of answer.warnings) this.warn(warning);
    return answer;
  }

  /** @throws StatusError for every error status. */
  *request(request: HttpRequest): Task<unknown> {
    const answer = yield* this.raw(request);
    if (answer.status < 400) return answer.body;
    throw statusErrorOf(answer);
  }

  *object(request: HttpRequest): Task<JsonObject> {
    const body = yield* this.request(request);
    return isRecord(body) ? body : {};
  }

  /** The error for a streamed request that has lost its connection, or never had one. */
  streamError({ error }: ConnectionFailure, request: HttpRequest): KubectlError {
    const { server } = this.connection;
    if (error === 'EOF') return new KubectlError('unexpected EOF');
    return new UnreachableError(error, server, request.method, urlOf(server, request));
  }

  /** From --request-timeout; undefined if requests have no limit. */
  get requestTimeoutMs(): number | undefined {
    const written = this.flags.text('request-timeout') || '0';
    const ms = /^\d+$/.test(written) ? Number(written) * 1000 : durationMs(written);
    return ms === undefined || ms === 0 ? undefined : ms;
  }

  *discovery(fresh = false): Task<Discovery> {
    if (this.known !== undefined && !fresh) return this.known;
    const cached = fresh ? undefined : yield* this.readCache();
    if (cached !== undefined) {
      this.known = cached;
      return cached;
    }
    const { lastRequest } = this;
    this.known = yield* this.discover();
    if (!fresh) this.lastRequest = lastRequest;
    yield* this.writeCache(this.known);
    return this.known;
  }

  /** Resolves a word to a resource. Refreshes the discovery before giving up, because a new CRD may exist. */
  *mapping(word: string): Task<Resource> {
    const found = (yield* this.discovery()).find(word) ?? (yield* this.discovery(true)).find(word);
    if (found !== undefined) return found;
    const [name, ...rest] = word.split('.');
    const group = rest.join('.');
    throw new KubectlError(`the server doesn't have a resource type "${name}"${group && ` in group "${group}"`}`);
  }

  *mappingForKind(apiVersion: string, kind: string): Task<Resource | undefined> {
    return (yield* this.discovery()).byKind(apiVersion, kind) ?? (yield* this.discovery(true)).byKind(apiVersion, kind);
  }

  /** The resource for an object's kind. The error for an unknown kind is that of `create -f`. */
  *mappingForObject(object: JsonObject, source: string): Task<Resource> {
    const apiVersion = text(object, 'apiVersion');
    const kind = text(object, 'kind');
    if (this.flags.is('local')) return builtinResource(object);
    let found: Resource | undefined;
    try {
      found = yield* this.mappingForKind(apiVersion, kind);
    } catch (error) {
      if (error instanceof UnreachableError)
        throw new KubectlError(`unable to recognize "${source}": ${error.message}`);
      throw error;
    }
    if (found !== undefined) return found;
    const name = text(object, 'metadata', 'name');
    const namespace = text(object, 'metadata', 'namespace');
    throw new KubectlError(
      `resource mapping not found for name: "${name}" namespace: "${namespace}" from "${source}": ` +
        `no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`,
    );
  }

  get(resource: Resource, namespace: string, name: string, subresource = ''): Task<JsonObject> {
    return this.object({ method: 'GET', path: pathOf(resource, namespace, name, subresource) });
  }

  private *discover(): Task<Discovery> {
    const core = yield* this.firstContact();
    const groups = yield* this.request({ method: 'GET', path: '/apis', headers: { Accept: aggregatedAccept } });
    return new Discovery([...fromAggregated(core), ...fromAggregated(groups)]);
  }

  /** If the server cannot be reached or refuses, the real client logs five failed discovery attempts before it gives up. */
  private *firstContact(): Task<unknown> {
    const request: HttpRequest = { method: 'GET', path: '/api', headers: { Accept: aggregatedAccept } };
    for (let attempt = 1; ; attempt++) {
      try {
        return yield* this.request(request);
      } catch (failure) {
        const error = withoutStatusBody(failure);
        if (!(error instanceof UnreachableError || error instanceof StatusError)) throw error;
        const problem = error.message
          .replace('/api"', `/api?timeout=${this.flags.text('request-timeout').replace(/^0?$/, '32s')}"`)
          .replaceAll('"', '\\"');
        this.err(
          `${logPrefix('E', this.connection.now())} memcache.go:265] "Unhandled Error" err="couldn't get current server API group list: ${problem}"\n`,
        );
        if (attempt === 5) throw error;
      }
    }
  }

  private cachePath(): string {
    const host = this.connection.server.replace(/^https?:\/\//, '').replace(/[:/]/g, '_');
    return resolvePath(this.context, `~/.kube/cache/discovery/${host}/resources.json`);
  }

  private *readCache(): Task<Discovery | undefined> {
    const path = this.cachePath();
    if (!(yield* this.context.fs.exists(path))) return undefined;
    try {
      const saved: unknown = JSON.parse(yield* this.context.fs.readFile(path));
      if (!isRecord(saved) || !Array.isArray(saved['resources'])) return undefined;
      const age = this.connection.now() - Number(saved['savedAtMs']);
      return age >= 0 && age < sixHoursMs ? new Discovery(saved['resources']) : undefined;
    } catch {
      return undefined;
    }
  }

  private *writeCache(discovery: Discovery): Task<void> {
    const content = JSON.stringify({ savedAtMs: this.connection.now(), resources: discovery.resources });
    yield* catching(this.context.fs.writeFile(this.cachePath(), content), () => undefined);
  }
}

/** Commands that need no server, so connection errors in the kubeconfig do not matter. */
function isOffline(command: string, flags: Flags): boolean {
  return command.startsWith('kubectl config') || flags.is('client') || flags.is('local');
}

function isTooBusy({ status, body }: HttpResponse): boolean {
  return status === 429 && typeof body === 'string';
}

/** Where client-go does not decode the response, as in discovery, it knows only the status code of a refusal. */
export function withoutStatusBody(error: unknown): unknown {
  if (!(error instanceof StatusError)) return error;
  return statusErrorOf({ status: integer(error.status, 'code'), body: 'unknown', warnings: [] });
}

/** The error for a status code above 399. For plain-text responses, it has client-go's generic message. */
export function statusErrorOf(answer: HttpResponse): StatusError {
  if (isRecord(answer.body) && text(answer.body, 'kind') === 'Status') return new StatusError(answer.body);
  const body = typeof answer.body === 'string' ? answer.body : '';
  const generic: Readonly<Record<number, readonly [string, string]>> = {
    400: ['BadRequest', 'the server rejected our request for an unknown reason'],
    401: ['Unauthorized', 'the server has asked for the client to provide credentials'],
    403: ['Forbidden', body],
    404: ['NotFound', 'the server could not find the requested resource'],
    429: ['TooManyRequests', 'the server has received too many requests and has asked us to try again later'],
    500: ['InternalError', `an error on the server ("${body.trim()}") has prevented the request from succeeding`],
    503: ['ServiceUnavailable', 'the server is currently unable to handle the request'],
  };
  const [reason, message] = generic[answer.status] ?? ['', body];
  return new StatusError({ kind: 'Status', apiVersion: 'v1', status: 'Failure', reason, message, code: answer.status });
}
