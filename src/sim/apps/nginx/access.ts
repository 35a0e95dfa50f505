/** Decides whether nginx lets a request in: by its rate, its address and its password. */

import { LimitError } from '../../lib/limit.ts';
import { resolvePath } from '../../lib/paths.ts';
import { isInRange } from '../shared/address-range.ts';
import { checkLogin, loginOf } from '../shared/basic-auth.ts';
import { headerOf } from '../shared/http-text.ts';
import { inherited, limitOf, named, parameter, refuseLacking, setting, settings } from './scopes.ts';
import { expand } from './variables.ts';
import { failure, type Outcome, type Visit, type Worker } from './visit.ts';

/** Takes the client's address from a header, if a trusted proxy has sent it. @source ngx_http_realip_module */
export function findRealIp(visit: Visit): void {
  const { scopes, request, variables } = visit;
  const trusted = settings(scopes, 'set_real_ip_from');
  if (trusted.length === 0 || variables.has('realip_remote_addr')) return;
  variables.set('realip_remote_addr', visit.ip);
  const told = headerOf(request, setting(scopes, 'real_ip_header') ?? 'X-Real-IP')?.split(/[ ,]+/) ?? [];
  for (const ip of told.toReversed()) {
    if (!trusted.some((range) => isInRange(visit.ip, range))) return;
    visit.ip = ip;
    if (setting(scopes, 'real_ip_recursive') !== 'on') return;
  }
}

/** @returns undefined if the request may go on */
export function checkAccess(worker: Worker, visit: Visit): Outcome | undefined {
  const { scopes } = visit;
  findRealIp(visit);
  const limited = limitRate(worker, visit);
  if (limited !== undefined) return limited;
  if (inherited(scopes, 'limit_conn').some(({ args }) => worker.me.openRequests >= Number(args[1])))
    refuseLacking(scopes, 'tooManyAtOnce');
  const rule = addressRule(visit);
  const needsOne = setting(scopes, 'satisfy') === 'any';
  if (needsOne && rule === 'allow') return undefined;
  const [realm = 'off', file] = [setting(scopes, 'auth_basic'), setting(scopes, 'auth_basic_user_file')];
  const hasPasswords = realm !== 'off' && file !== undefined;
  const denied = () => failure(worker, visit, 403, 'access forbidden by rule');
  if (rule === 'deny' && !needsOne) return denied();
  const refusal = hasPasswords ? checkPassword(worker, visit, realm, file) : undefined;
  // Where one check is enough, the lacking one matters unless the password was right. Else it matters only then.
  if (needsOne ? !hasPasswords || refusal !== undefined : refusal === undefined) refuseLacking(scopes, 'accessCheck');
  return rule === 'deny' && !hasPasswords ? denied() : refusal;
}

/** The first `allow` or `deny` that matches decides. Those of an inner block replace those of the outer ones. */
function addressRule({ scopes, ip }: Visit): string | undefined {
  const block = scopes.findLast((each) => named(each, 'allow').length + named(each, 'deny').length > 0);
  return block?.find(
    ({ name, args: [range = ''] }) =>
      (name === 'allow' || name === 'deny') && (range === 'all' || isInRange(ip, range)),
  )?.name;
}

function checkPassword(worker: Worker, visit: Visit, realm: string, file: string): Outcome | undefined {
  const headers = { 'WWW-Authenticate': `Basic realm="${expand(worker, visit, realm)}"` };
  const login = loginOf(visit.request);
  if (login === undefined) return { kind: 'status', status: 401, headers };
  const path = resolvePath(worker.me.home, expand(worker, visit, file));
  const users = worker.files.read(path);
  if (users === undefined) return failure(worker, visit, 403, `open() "${path}" failed (2: No such file or directory)`);
  if (worker.files.isForbidden(path))
    return failure(worker, visit, 500, `open() "${path}" failed (13: Permission denied)`);
  const verdict = checkLogin(login, users);
  if (verdict === 'right') return undefined;
  worker.logError(
    visit,
    `user "${login.user}"${verdict === 'unknown user' ? ` was not found in "${path}"` : ': password mismatch'}`,
  );
  return { kind: 'status', status: 401, headers };
}

const MAX_BUCKETS = 1_000;

/** A leaky bucket for each key of a zone. A request is counted once, also after an internal redirect. @source ngx_http_limit_req_module */
function limitRate(worker: Worker, visit: Visit): Outcome | undefined {
  const { scopes, variables } = visit;
  const limits = inherited(scopes, 'limit_req');
  if (limits.length === 0 || variables.has('limit_req_status') || setting(scopes, 'limit_req_dry_run') === 'on')
    return undefined;
  if (worker.standsFor > 1) throw new LimitError('"limit_req" for a crowd of visitors');
  const { buckets } = worker.me;
  const counted = new Map<string, number>();
  for (const limit of limits) {
    const name = parameter(limit, 'zone') ?? '';
    const zone = named(scopes[0] ?? [], 'limit_req_zone').find((each) =>
      parameter(each, 'zone')?.startsWith(`${name}:`),
    );
    const key = expand(worker, visit, zone?.args[0] ?? '');
    if (zone === undefined || key === '') continue;
    const rate = parameter(zone, 'rate') ?? '';
    const perMs = Number.parseInt(rate, 10) / (rate.endsWith('m') ? 60_000 : 1_000);
    const before = buckets.get(`${name} ${key}`);
    const excess = before === undefined ? 0 : Math.max(0, before.excess - perMs * (worker.wallMs - before.atMs) + 1);
    if (excess > Number(parameter(limit, 'burst') ?? 0)) {
      variables.set('limit_req_status', 'REJECTED');
      const status = Number(setting(scopes, 'limit_req_status') ?? 503);
      return failure(worker, visit, status, `limiting requests, excess: ${excess.toFixed(3)} by zone "${name}"`);
    }
    if (!limit.args.includes('nodelay') && excess > Number(parameter(limit, 'delay') ?? 0))
      throw new LimitError(`the delay of ${limitOf(limit).what}; add nodelay`);
    counted.set(`${name} ${key}`, excess);
  }
  if (buckets.size >= MAX_BUCKETS) buckets.clear();
  for (const [key, excess] of counted) buckets.set(key, { excess, atMs: worker.wallMs });
  variables.set('limit_req_status', 'PASSED');
  return undefined;
}
