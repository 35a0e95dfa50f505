/** Decides whether httpd lets a request in. @source httpd modules/aaa/mod_authz_core.c, mod_access_compat.c */

import { resolvePath } from '../../lib/paths.ts';
import { isInRange } from '../shared/address-range.ts';
import { checkLogin, loginOf } from '../shared/basic-auth.ts';
import type { ApacheDirective } from './config.ts';
import { limitOf } from './lacking.ts';
import { type Directives, type Scopes, setting } from './sections.ts';
import { failure, page, type Resolution, ROOT, type Visit } from './visit.ts';

type Verdict = 'granted' | 'denied' | 'neutral' | 'needs user';

interface Applicant {
  readonly visit: Visit;
  readonly scopes: Scopes;
  readonly user?: string;
}

/** @param what  the file or URL, for the error log @returns undefined if the request may go on */
export function checkAccess(visit: Visit, scopes: Scopes, what: string): Resolution | undefined {
  const needsOne = setting(scopes, 'satisfy')?.[0]?.toLowerCase() === 'any';
  const isAllowed = isAllowedByOrder(visit, scopes);
  if (isAllowed && needsOne) return undefined;
  const denied = (module: string, code: string) =>
    failure(403, module, `${code}: client denied by server configuration: ${what}`);
  if (!isAllowed && !needsOne) return denied('access_compat', 'AH01797');
  const rules = rulesIn(visit, scopes, /^<?require/);
  const verdict = rules.length === 0 ? 'granted' : anyOf({ visit, scopes }, rules);
  if (verdict === 'granted') return undefined;
  return verdict === 'needs user' ? authenticate(visit, scopes, rules) : denied('authz_core', 'AH01630');
}

/** The last section with such directives replaces the others. Those in a `<Limit>` for other methods are left out. */
function rulesIn(visit: Visit, scopes: Scopes, names: RegExp): Directives {
  const has = (block: Directives): boolean =>
    block.some((each) => names.test(each.name) || (isLimit(each) && has(each.block ?? [])));
  return forMethod(visit, scopes.findLast(has) ?? []).filter(({ name }) => names.test(name));
}

const isLimit = ({ name }: ApacheDirective) => name === '<limit' || name === '<limitexcept';

const hasMethod = ({ request: { method } }: Visit, methods: readonly string[]) =>
  methods.some((each) => each.replace('HEAD', 'GET') === method.replace('HEAD', 'GET'));

function forMethod(visit: Visit, block: Directives): Directives {
  return block.flatMap((each) => {
    if (!isLimit(each)) return each;
    return hasMethod(visit, each.args) === (each.name === '<limit') ? (each.block ?? []) : [];
  });
}

function anyOf(applicant: Applicant, rules: Directives): Verdict {
  return firstOf(applicant, rules, ['granted', 'needs user', 'denied']);
}

/** @param order  the first of these verdicts that some rule gives is that of all. The rules after one with the very first are not asked. */
function firstOf(applicant: Applicant, rules: Directives, order: readonly Verdict[]): Verdict {
  const given: Verdict[] = [];
  for (const rule of forMethod(applicant.visit, rules))
    if (given.at(-1) !== order[0]) given.push(verdictOf(applicant, rule));
  return order.find((verdict) => given.includes(verdict)) ?? 'neutral';
}

/** A negated rule can only deny. */
const negated = (verdict: Verdict): Verdict => (verdict === 'granted' ? 'denied' : 'neutral');

function verdictOf(applicant: Applicant, rule: ApacheDirective): Verdict {
  const { name, args, block = [] } = rule;
  if (name === '<requireall') return firstOf(applicant, block, ['denied', 'needs user', 'granted']);
  if (name === '<requireany') return anyOf(applicant, block);
  if (name === '<requirenone') return negated(anyOf(applicant, block));
  if (args[0]?.toLowerCase() === 'not') return negated(verdictOf(applicant, { ...rule, args: args.slice(1) }));
  const { visit, scopes, user } = applicant;
  const [kind = '', ...values] = args;
  const when = (isMet: boolean) => (isMet ? 'granted' : 'denied');
  switch (kind) {
    case 'all':
      return when(values[0]?.toLowerCase() === 'granted');
    case 'ip':
      return when(values.some((range) => hasAddress(visit, range)));
    case 'local':
      return when(visit.ip.startsWith('127.') || visit.ip === '::1' || visit.ip === visit.serverIp);
    case 'method':
      return when(hasMethod(visit, values));
    case 'valid-user':
    case 'user':
    case 'group': {
      if (user === undefined) return 'needs user';
      if (kind !== 'group') return when(kind === 'valid-user' || values.includes(user));
      const lines = visit.files.read(resolvePath(ROOT, setting(scopes, 'authgroupfile')?.[0] ?? ''))?.split('\n') ?? [];
      return when(
        lines
          .map((line) => line.split(/[:\s]+/))
          .some(([group = '', ...users]) => values.includes(group) && users.includes(user)),
      );
    }
    default:
      throw limitOf(rule, kind);
  }
}

/** @param range  also the first bytes of an address, `10.244`, or a network with its mask, `10.0.0.0/255.0.0.0` */
function hasAddress({ ip }: Visit, range: string): boolean {
  if (/^\d+(\.\d+){0,2}\.?$/.test(range)) return ip.startsWith(range.replace(/\.?$/, '.'));
  const bitsOf = (mask: string) =>
    mask
      .split('.')
      .map((byte) => Number(byte).toString(2))
      .join('')
      .replaceAll('0', '').length;
  return isInRange(
    ip,
    range.replace(/(?<=\/)\d+\.[\d.]+$/, (mask) => String(bitsOf(mask))),
  );
}

/** `Order`, `Allow` and `Deny` of httpd 2.2. */
function isAllowedByOrder(visit: Visit, scopes: Scopes): boolean {
  const rules = rulesIn(visit, scopes, /^(order|allow|deny)$/);
  const matches = (wanted: string) =>
    rules.some(
      (rule) =>
        rule.name === wanted &&
        rule.args.slice(1).some((from) => {
          if (!/^(all|[\d./]+|.*:.*)$/i.test(from)) throw limitOf(rule, `from ${from}`);
          return from.toLowerCase() === 'all' || hasAddress(visit, from);
        }),
    );
  const order = setting([rules], 'order')?.[0]?.toLowerCase() ?? 'deny,allow';
  return order === 'deny,allow' ? matches('allow') || !matches('deny') : matches('allow') && !matches('deny');
}

function authenticate(visit: Visit, scopes: Scopes, rules: Directives): Resolution | undefined {
  const [path] = visit.request.path.split('?');
  const type = scopes.flat().findLast(({ name }) => name === 'authtype');
  if (type === undefined)
    return failure(
      500,
      'core',
      `AH00027: No authentication done but request not allowed without authentication for ${path}. Authentication not configured?`,
    );
  if (type.args[0]?.toLowerCase() !== 'basic') throw limitOf(type, type.args[0]);
  const [realm] = setting(scopes, 'authname') ?? [];
  if (realm === undefined) return failure(500, 'auth_basic', `AH01615: need AuthName: ${path}`);
  const { response } = page(401);
  const challenge = { ...response, headers: { 'WWW-Authenticate': `Basic realm="${realm}"`, ...response.headers } };
  const refusal = (module: string, text: string) => ({ response: challenge, problem: { module, text } });
  const login = loginOf(visit.request);
  if (login === undefined) return { response: challenge };
  const provider = scopes.flat().findLast(({ name }) => name === 'authbasicprovider');
  if (provider !== undefined && provider.args.join(' ') !== 'file') throw limitOf(provider, provider.args.join(' '));
  const file = resolvePath(ROOT, setting(scopes, 'authuserfile')?.[0] ?? '');
  const users = visit.files.read(file);
  const why = users === undefined ? '(2)No such file or directory' : '(13)Permission denied';
  if (users === undefined || visit.files.isForbidden(file))
    return failure(500, 'authn_file', `${why}: AH01620: Could not open password file: ${file}`);
  const { user } = login;
  const verdict = checkLogin(login, users);
  if (verdict === 'unknown user') return refusal('auth_basic', `AH01618: user ${user} not found: ${path}`);
  if (verdict === 'wrong password')
    return refusal('auth_basic', `AH01617: user ${user}: authentication failure for "${path}": Password Mismatch`);
  if (anyOf({ visit, scopes, user }, rules) === 'granted') return undefined;
  return refusal('authz_core', `AH01631: user ${user}: authorization failure for "${path}": `);
}
