/** Takes a request through nginx's phases, and to its error pages. @source https://nginx.org/en/docs/dev/development_guide.html#http_phases */

import { nginxPage } from '../../k8s/api/protocols/nginx-page.ts';
import { byteLength } from '../../lib/bytes.ts';
import { LimitError } from '../../lib/limit.ts';
import type { AppRequest } from '../../lib/network/http.ts';
import { headerOf, normalUri, pathAndQuery, refusalOf } from '../shared/http-text.ts';
import { checkAccess, findRealIp } from './access.ts';
import { bytesIn, type Directive } from './config.ts';
import { absoluteLocation, filtered, serverName } from './filters.ts';
import { REDIRECTS, runRewrites } from './rewrite.ts';
import { inherited, named, refuseLacking, setting } from './scopes.ts';
import { listensOf, locationFor, serverFor } from './servers.ts';
import { fromFiles, tryFiles } from './static-files.ts';
import { proxyPass, proxyTarget } from './upstream.ts';
import { expand } from './variables.ts';
import {
  capture,
  failure,
  type NginxAnswer,
  type Outcome,
  page,
  redirect,
  schemeOf,
  type Visit,
  type Worker,
  withQuery,
} from './visit.ts';

const MAX_REDIRECTS = 10;

/** @returns undefined if no server has this port */
export function newVisit(worker: Worker, sent: AppRequest, ip: string, port: number): Visit | undefined {
  const host = (headerOf(sent, 'Host') ?? '').replace(/:\d+$/, '').toLowerCase();
  const { server, match } = serverFor(worker.me.servers, port, host, ip.startsWith('127.') || ip === '::1');
  if (server === undefined) return undefined;
  const { scopes } = server;
  const keepsAll = setting(scopes, 'underscores_in_headers') === 'on';
  const headers = Object.fromEntries(
    Object.entries(sent.headers ?? {}).filter(([name]) => keepsAll || !name.includes('_')),
  );
  const [path, args] = pathAndQuery(sent.path);
  const visit: Visit = {
    request: { method: sent.method, path: sent.path, headers, body: sent.body },
    server,
    port,
    startedMs: worker.wallMs,
    ip,
    method: sent.method,
    uri: normalUri(path, setting(scopes, 'merge_slashes') !== 'off'),
    args,
    isInternal: false,
    hasLeftPrefix: false,
    redirects: 0,
    locations: [],
    scopes,
    variables: new Map(),
  };
  capture(visit, match);
  return visit;
}

export function answerNginx(worker: Worker, visit: Visit): NginxAnswer {
  return conclude(worker, visit, () => {
    refuseLacking(visit.scopes, 'everyRequest');
    if (schemeOf(visit) === 'https') refuseLacking(visit.scopes, 'overTls');
    const behindBalancer = listensOf(visit.server, visit.port).find(({ args }) => args.includes('proxy_protocol'));
    if (behindBalancer !== undefined) throw new LimitError(`"proxy_protocol" in ${behindBalancer.place}`);
    findRealIp(visit);
    return inServer(worker, visit);
  });
}

/** Follows the outcome of a step to an answer. A request that needs something that is not simulated gets status 501. */
export function conclude(worker: Worker, visit: Visit, step: () => Outcome): NginxAnswer {
  try {
    for (let outcome = step(); ; ) {
      if (outcome.kind === 'moves') outcome = moveTo(worker, visit, outcome.target);
      else if (outcome.kind === 'status')
        outcome = errorPage(worker, visit, outcome) ?? ownPage(worker, visit, outcome);
      else if (outcome.kind !== 'answers') return outcome;
      else {
        const { response } = outcome;
        const { status = response.status, headers } = visit.errorPage ?? {};
        return {
          kind: 'answers',
          response: filtered(worker, visit, {
            status,
            headers: { ...response.headers, ...headers },
            body: response.body,
          }),
        };
      }
    }
  } catch (error) {
    return { kind: 'answers', response: refusalOf(error) };
  }
}

function inServer(worker: Worker, visit: Visit): Outcome {
  enter(visit, []);
  const stop = runRewrites(worker, visit, visit.server.scopes.at(-1) ?? []);
  return typeof stop === 'object' ? stop : findLocation(worker, visit);
}

function enter(visit: Visit, locations: readonly Directive[]): void {
  const blocks = locations.map(({ block = [] }) => block);
  const method = visit.method === 'HEAD' ? ['HEAD', 'GET'] : [visit.method];
  const limits = named(blocks.at(-1) ?? [], 'limit_except').filter(
    ({ args }) => !args.some((each) => method.includes(each)),
  );
  visit.locations = locations;
  visit.hasLeftPrefix = false;
  visit.scopes = [...visit.server.scopes, ...blocks, ...limits.map(({ block = [] }) => block)];
}

function findLocation(worker: Worker, visit: Visit): Outcome {
  const { chain, match, lacksSlash } = locationFor(visit.server.scopes.at(-1) ?? [], visit.uri);
  enter(visit, chain);
  capture(visit, match);
  if (!visit.isInternal && inherited(visit.scopes, 'internal').length > 0) return { kind: 'status', status: 404 };
  const size = visit.errorPage === undefined ? byteLength(visit.request.body ?? '') : 0;
  if (size > (bytesIn(setting(visit.scopes, 'client_max_body_size') ?? '1m') || size))
    return failure(worker, visit, 413, `client intended to send too large body: ${size} bytes`);
  return lacksSlash ? redirect(301, withQuery(`${visit.uri}/`, visit.args)) : inLocation(worker, visit);
}

function inLocation(worker: Worker, visit: Visit): Outcome {
  const stop = visit.locations.length === 0 ? undefined : runRewrites(worker, visit, visit.scopes.at(-1) ?? []);
  if (typeof stop === 'object') return stop;
  if (stop !== 'last') return checkAccess(worker, visit) ?? tryFiles(worker, visit) ?? content(worker, visit);
  if (visit.redirects <= MAX_REDIRECTS) return findLocation(worker, visit);
  return failure(worker, visit, 500, `rewrite or internal redirection cycle while processing "${visit.uri}"`);
}

function content(worker: Worker, visit: Visit): Outcome {
  const own = [visit.locations.at(-1)?.block ?? [], visit.scopes.at(-1) ?? []];
  refuseLacking(own, 'content');
  const target = proxyTarget(visit);
  if (target !== undefined) return proxyPass(worker, visit, target);
  if (inherited(own, 'stub_status').length === 0) return fromFiles(worker, visit);
  const { connections: count, openRequests } = worker.me;
  const totals = `server accepts handled requests\n ${count} ${count} ${count} \n`;
  const now = `Reading: 0 Writing: ${openRequests + 1} Waiting: 0 \n`;
  return page(200, `Active connections: ${openRequests + 1} \n${totals}${now}`, 'text/plain');
}

/** An internal redirect. */
function moveTo(worker: Worker, visit: Visit, target: string): Outcome {
  if (++visit.redirects > MAX_REDIRECTS)
    return failure(
      worker,
      visit,
      500,
      `rewrite or internal redirection cycle while internally redirecting to "${target}"`,
    );
  visit.isInternal = true;
  if (!target.startsWith('@')) {
    [visit.uri, visit.args] = pathAndQuery(target);
    return inServer(worker, visit);
  }
  const location = named(visit.server.scopes.at(-1) ?? [], 'location').find(({ args }) => args[0] === target);
  if (location === undefined) return failure(worker, visit, 500, `could not find named location "${target}"`);
  enter(visit, [location]);
  return inLocation(worker, visit);
}

type Status = Extract<Outcome, { kind: 'status' }>;

/** `error_page 404 /missing.html` keeps the status. `=200` before the page replaces it, and `=` takes that of the page. */
function errorPage(worker: Worker, visit: Visit, { status, headers }: Status): Outcome | undefined {
  const mayRepeat = setting(visit.scopes, 'recursive_error_pages') === 'on';
  if ((visit.errorPage !== undefined && !mayRepeat) || visit.redirects > MAX_REDIRECTS) return undefined;
  const rule = inherited(visit.scopes, 'error_page').find(({ args }) => args.slice(0, -1).includes(String(status)));
  if (rule === undefined) return undefined;
  const target = expand(worker, visit, rule.args.at(-1) ?? '');
  const other = rule.args.at(-2)?.startsWith('=') ? Number(rule.args.at(-2)?.slice(1)) : status;
  visit.errorPage = { status: other || undefined, headers };
  if (!/^[/@]/.test(target))
    return ownPage(worker, visit, { status: REDIRECTS.includes(other) ? other : 302, headers: { Location: target } });
  if (target.startsWith('/') && visit.method !== 'HEAD') visit.method = 'GET';
  return { kind: 'moves', target };
}

function ownPage(worker: Worker, visit: Visit, { status, headers }: Omit<Status, 'kind'>): Outcome {
  const location = headers?.['Location'];
  visit.errorPage = {
    status,
    headers: { ...headers, ...(location && { Location: absoluteLocation(visit, location) }) },
  };
  const response = nginxPage(status, serverName(worker, visit.scopes));
  return { kind: 'answers', response };
}
