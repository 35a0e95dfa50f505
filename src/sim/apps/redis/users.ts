/** The users of redis: `requirepass`, and the lines `user` of its configuration. @source redis src/acl.c */
import { sha256Hex } from '../../lib/certificates/certificate.ts';
import { error, OK, type RedisReply, type RedisStore } from './store.ts';

/** A client without a user is the default user. */
export interface Login {
  readonly user?: string | undefined;
  readonly password: string;
}

const WRONG_PASSWORD = error('WRONGPASS invalid username-password pair or user is disabled.');

/** @returns undefined if there is no such user */
function rulesOf({ settings }: RedisStore, name: string): readonly string[] | undefined {
  const lines = (settings.get('user') ?? '').split('\n').map((line) => line.split(' '));
  const own = lines.findLast(([user]) => user === name)?.slice(1);
  if (own !== undefined || name !== 'default') return own;
  const password = settings.get('requirepass') ?? '';
  return ['on', password === '' ? 'nopass' : `>${password}`, '~*', '+@all'];
}

function isAccepted(store: RedisStore, { user = 'default', password }: Login): boolean {
  const rules = rulesOf(store, user) ?? [];
  const isProven = (rule: string) =>
    rule === 'nopass' || rule === `>${password}` || (rule[0] === '#' && rule === `#${sha256Hex(password)}`);
  return rules.findLast((rule) => rule === 'on' || rule === 'off') === 'on' && rules.some(isProven);
}

export const needsNoPassword = (store: RedisStore) => rulesOf(store, 'default')?.includes('nopass') === true;

/** `AUTH password` or `AUTH user password` */
export function loginIn(words: readonly string[]): Login {
  return { user: words.length > 1 ? words[0] : undefined, password: words.at(-1) ?? '' };
}

export function auth(store: RedisStore, words: readonly string[]): RedisReply {
  if (words.length === 1 && needsNoPassword(store))
    return error(
      'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
    );
  return isAccepted(store, loginIn(words)) ? OK : WRONG_PASSWORD;
}

/** Rules that take no command and no key away. */
const HARMLESS_RULE =
  /^(on|off|nopass|[>#&].*|~\*|\+@all|all(keys|commands|channels)|reset(pass|channels)|(skip-)?sanitize-payload)$/;

/** @returns undefined if the client may run commands */
export function loginProblem(store: RedisStore, login: Login): RedisReply | undefined {
  const { user = 'default' } = login;
  if (!isAccepted(store, login))
    return login.user === undefined ? error('NOAUTH Authentication required.') : WRONG_PASSWORD;
  const rules = rulesOf(store, user) ?? [];
  const hasAll = [/^(~\*|allkeys)$/, /^(\+@all|allcommands)$/].every((right) => rules.some((rule) => right.test(rule)));
  if (hasAll && rules.every((rule) => HARMLESS_RULE.test(rule))) return undefined;
  return error(`ERR not simulated: the limited rights of the user ${user}`);
}
