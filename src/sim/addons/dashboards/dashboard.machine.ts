/**
 * Web interfaces for a cluster: the Kubernetes Dashboard and Headlamp. They ask the API server with the token of their visitor. Some are set up to use
 * their own instead, and then everybody who reaches them has the rights of their ServiceAccount.
 *
 * It keeps no state between requests: what it needs to answer a visitor travels in the tag of its request to the API server.
 */

import { type HttpRequest, type HttpResponse, readQuery, tokenOf } from '../../k8s/api/http.ts';
import { kindOf } from '../../k8s/api/kinds.ts';
import { formatApiPath } from '../../k8s/api/path.ts';
import type { KubeObject } from '../../k8s/api/types.ts';
import { type ApiConfig, inClusterConfig, inClusterNamespace, readReply } from '../../k8s/client/api-client.ts';
import type { SystemEvent } from '../../kernel/events.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import { type ActionArgs, plainServer } from '../../kernel/statechart.ts';
import type { AppRequest } from '../../lib/network/http.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { loadYamlDocuments } from '../../lib/yaml/load.ts';
import { jsonLine } from '../shared/http.ts';
import { type ContextArgs, exitCleanly } from '../shared/program.ts';
import { selfSigned } from '../shared/self-signed.ts';
import { loginPage, type Table, tableText } from './overview.ts';
import { PRODUCTS, type Product } from './products.ts';

export interface Dashboard {
  readonly product: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  config: ApiConfig | undefined;
  /** Whether visitors need no token. */
  isOpen: boolean;
}

type DashboardEvent = SystemEvent<Tag, AppRequest, HttpResponse>;
type Args = ContextArgs<Dashboard>;

/** Tag of a request to the API server: the visitor's request that waits for it. */
type Tag =
  | { readonly kind: 'api'; readonly call: CallId }
  | { readonly kind: 'created'; readonly call: CallId; readonly name: string }
  | { readonly kind: 'page'; readonly call: CallId; readonly page: Page };

interface Page {
  readonly namespace: string;
  readonly token: string;
  /** The text so far, and the resources that are still to be shown. */
  readonly text: string;
  readonly left: readonly string[];
}

const SHOWN = ['deployments', 'pods', 'services', 'secrets'];

const machine = plainServer<Dashboard, DashboardEvent>({
  id: 'dashboard',
  description: "Shows and creates objects of the cluster, with its visitor's token or its own.",
  state: 'serving',
  start,
  on: {
    REQUEST: onRequest,
    REPLY: onApiReply,
    SIGTERM: exitCleanly,
    // Other signals do not end it.
    '*': () => {},
  },
});

export const dashboardPrograms: readonly Program[] = Object.keys(PRODUCTS).map((product) => ({
  name: product,
  machine,
  init: ({ args, env }): Dashboard => ({ product, args, env, config: undefined, isOpen: false }),
}));

function productOf({ product }: Dashboard): Product {
  return PRODUCTS[product]!;
}

function log(io: Io, text: string): void {
  io.log(`${formatDate(io.wallMs(), '%Y/%m/%d %H:%M:%S')} ${text}`);
}

function start({ context: { me, io } }: Args): void {
  const product = productOf(me);
  const found = inClusterConfig(io, me.env, product.userAgent);
  if (!found.ok) {
    log(io, `Error while initializing connection to Kubernetes apiserver. Reason: ${found.error}`);
    io.exit(2);
    return;
  }
  me.config = found.config;
  me.isOpen = product.isOpen(me.args);
  const [http, https] = [product.http(me.args), product.https(me.args)];
  if (https !== undefined) {
    const pair = selfSigned(io, { subject: { cn: product.title }, years: 1 });
    io.listen(https, { tls: { ...pair, clientAuth: 'none' } });
    log(io, `Serving securely on HTTPS port: ${https}`);
  }
  if (http !== undefined) {
    io.listen(http);
    log(io, `Serving insecurely on HTTP port: ${http}`);
  }
}

function onRequest({ context: { me, io }, event }: ActionArgs<Dashboard, DashboardEvent, 'REQUEST'>): void {
  const { call, body: request } = event;
  const product = productOf(me);
  const [path = '/', query = ''] = String(request?.path ?? '/').split('?');
  if (!/^kube-probe/.test(request.headers?.['User-Agent'] ?? '')) {
    const contents = request.body === undefined ? '' : ' { contents hidden }';
    log(io, `Incoming HTTP/1.1 ${request.method} ${path} request from ${event.fromIp}:${contents}`);
  }
  const own = me.isOpen ? io.readFile(me.config?.tokenFile ?? '')?.trim() : undefined;
  const token = tokenOf(request) ?? own;
  if (path === '/') {
    const namespace = readQuery(query)['namespace'] ?? 'default';
    if (token !== undefined)
      showNext(me, io, call, { namespace, token, text: `${product.title}: ${namespace}\n`, left: SHOWN });
    else io.reply(call, { status: 200, body: loginPage(product.title, inClusterNamespace(io) ?? '', 'ACCOUNT') });
  } else if (product.api !== undefined && path.startsWith(`${product.api}/`)) {
    const proxied: HttpRequest = {
      method: request.method as HttpRequest['method'],
      path: path.slice(product.api.length),
      query: readQuery(query),
      ...(request.body !== undefined && { body: parseJson(request.body) }),
    };
    callApi(me, io, proxied, token, { kind: 'api', call });
  } else if (product.api === undefined && request.method === 'POST' && path === '/api/v1/appdeploymentfromfile') {
    create(me, io, call, request, token);
  } else if (product.api === undefined && path === '/api/v1/login/skippable') {
    io.reply(call, jsonLine(200, { skippable: me.isOpen }));
  } else io.reply(call, { status: 501, body: `not simulated: ${path} of ${product.title}\n` });
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function callApi(me: Dashboard, io: Io, request: HttpRequest, token: string | undefined, tag: Tag): void {
  if (me.config === undefined) return;
  const { server, tls, userAgent } = me.config;
  io.request(server, { ...request, userAgent, ...(token !== undefined && { token }) }, { tag, tls, timeoutMs: 30_000 });
}

/** Asks for the next table of the page. */
function showNext(me: Dashboard, io: Io, call: CallId, page: Page): void {
  const [resource = ''] = page.left;
  const group = resource === 'deployments' ? '/apis/apps/v1' : '/api/v1';
  const path = `${group}/namespaces/${page.namespace}/${resource}`;
  callApi(me, io, { method: 'GET', path, accept: 'table' }, page.token, { kind: 'page', call, page });
}

/** Creates the objects of a YAML file, as people do with the button `+`. */
function create(me: Dashboard, io: Io, call: CallId, { body = '' }: AppRequest, token: string | undefined): void {
  const { content = '', namespace = 'default' } = (parseJson(body) ?? {}) as {
    readonly content?: string;
    readonly namespace?: string;
  };
  const documents = loadYamlDocuments(content);
  if (typeof documents === 'string') {
    io.reply(call, jsonLine(400, { error: documents }));
    return;
  }
  const objects = documents as readonly KubeObject[];
  const [object] = objects;
  const { apiVersion = '', kind: type = '' } = object ?? {};
  const kind = kindOf(apiVersion, type);
  if (object === undefined || kind === undefined || objects.length > 1) {
    const problem =
      objects.length > 1
        ? 'not simulated: files with several objects'
        : `no matches for kind "${type}" in version "${apiVersion}"`;
    io.reply(call, jsonLine(objects.length > 1 ? 501 : 400, { error: problem }));
    return;
  }
  const scope = kind.namespaced ? { namespace: object.metadata.namespace ?? namespace } : {};
  const path = formatApiPath({ group: kind.group, version: kind.version, resource: kind.plural, ...scope });
  callApi(me, io, { method: 'POST', path, body: object }, token, { kind: 'created', call, name: object.metadata.name });
}

function onApiReply({ context: { me, io }, event }: ActionArgs<Dashboard, DashboardEvent, 'REPLY'>): void {
  const { tag } = event;
  const reply = readReply<Table>(event);
  if (!io.isOpen(tag.call)) return;
  if (tag.kind === 'page') {
    const { page, call } = tag;
    const [resource, ...left] = page.left;
    const shown = reply.ok ? tableText(reply.body) : `  ${reply.error}`;
    const next = { ...page, text: `${page.text}\n${resource}\n${shown}\n`, left };
    if (left.length > 0) showNext(me, io, call, next);
    else io.reply(call, { status: 200, headers: { 'Content-Type': 'text/plain' }, body: next.text });
  } else if (!event.ok) io.reply(tag.call, { status: 502, body: `${event.error}\n` });
  else if (tag.kind === 'created' && reply.ok) io.reply(tag.call, jsonLine(201, { name: tag.name, error: '' }));
  else io.reply(tag.call, jsonLine(event.body.status, event.body.body));
}
