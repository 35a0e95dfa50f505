/**
 * Impersonation. The constrained modes are tried first (as a node, a service account or another user); each needs one permission for the
 * impersonated user and one for the action. Then the legacy verb `impersonate`, which grants everything the other user may do.
 * @source staging/src/k8s.io/apiserver/pkg/endpoints/filters/impersonation/{constrained_impersonation,mode}.go
 */

import { goQuote } from '../../../lib/go-quote.ts';
import { fieldErrorText, invalid } from '../../api/field-error.ts';
import type { WantedUser } from '../../api/http.ts';
import { isDnsSubdomain } from '../../api/names.ts';
import { badRequest } from '../../api/status.ts';
import type { Status } from '../../api/types.ts';
import { authorize, forbiddenStatus, refusalOf } from '../authorize/authorization.ts';
import type { ApiServer, Attributes, User } from '../memory.ts';

type Mode = 'associated-node' | 'arbitrary-node' | 'serviceaccount' | 'user-info' | 'legacy';

const MODES: readonly Mode[] = ['associated-node', 'arbitrary-node', 'serviceaccount', 'user-info', 'legacy'];
const NODE_NAME = 'authentication.kubernetes.io/node-name';
/** With at least this many groups or extras, permission for all of them (`*`) is checked first. */
const MANY = 4;

export type Impersonation =
  | {
      readonly user: User;
      /** The verb that permitted it; '' in legacy mode. */
      readonly constraint: string;
    }
  | { readonly refusal: Status };

/** Starts with the mode that last succeeded for this user, so that a refusal reports that mode's error. */
export function impersonate(me: ApiServer, wanted: WantedUser, attributes: Attributes): Impersonation {
  if (wanted.user === '')
    return { refusal: badRequest(`requested ${goText(wanted)} without impersonating a user name`) };
  const last = me.impersonations.get(attributes.user.name) as Mode | undefined;
  const modes = last === undefined ? MODES : [last, ...MODES.filter((mode) => mode !== last)];
  let refusal: Status | undefined;
  for (const mode of modes) {
    if (!applies(mode, wanted, attributes.user)) continue;
    const problem = problemWith(me, mode, wanted, attributes);
    if (problem === undefined) {
      if (me.impersonations.size > 10_000) me.impersonations.clear();
      me.impersonations.set(attributes.user.name, mode);
      return {
        user: impersonated(wanted, mode === 'legacy'),
        constraint: mode === 'legacy' ? '' : `impersonate:${mode}`,
      };
    }
    refusal ??= problem;
  }
  // The legacy mode applies to every request, so there is a refusal by now.
  return { refusal: refusal! };
}

/** The user as Go's `%#v` prints it. */
function goText({ uid = '', groups, extra }: WantedUser): string {
  const list = (values: readonly string[]) => `[]string{${values.map(goQuote).join(', ')}}`;
  const pairs = Object.entries(extra ?? {}).map(([key, values]) => `${goQuote(key)}:${list(values)}`);
  const extras = `map[string][]string${extra === undefined ? '(nil)' : `{${pairs.join(', ')}}`}`;
  const names = groups === undefined ? '[]string(nil)' : list(groups);
  return `&user.DefaultInfo{Name:"", UID:${goQuote(uid)}, Groups:${names}, Extra:${extras}}`;
}

function applies(mode: Mode, wanted: WantedUser, requester: User): boolean {
  if (mode === 'legacy') return true;
  const node = nodeOf(wanted.user);
  const account = accountOf(wanted.user);
  if (mode === 'user-info') return node === undefined && account === undefined;
  if (wanted.uid !== undefined || wanted.groups !== undefined || wanted.extra !== undefined) return false;
  if (mode === 'serviceaccount') return account !== undefined;
  if (node === undefined || mode === 'arbitrary-node') return node !== undefined;
  return (
    accountOf(requester.name) !== undefined &&
    requester.extra[NODE_NAME]?.length === 1 &&
    requester.extra[NODE_NAME][0] === node
  );
}

function problemWith(me: ApiServer, mode: Mode, wanted: WantedUser, attributes: Attributes): Status | undefined {
  const isLegacy = mode === 'legacy';
  const check = (asked: Attributes): Status | undefined => {
    const decision = authorize(me, asked);
    return decision.allowed ? undefined : refusalOf(asked, decision);
  };
  /** Checks each item; where there are many, permission for all (`*`) suffices. */
  const checkEach = (asked: readonly Attributes[], all: Attributes): Status | undefined => {
    if (!isLegacy && asked.length >= MANY && check(all) === undefined) return undefined;
    for (const one of asked) {
      const problem = check(one);
      if (problem !== undefined) return problem;
    }
    return undefined;
  };
  const ask = (resource: string, name: string, subresource = ''): Attributes => ({
    user: attributes.user,
    verb: isLegacy ? 'impersonate' : `impersonate:${mode}`,
    // The legacy mode checks users, groups and service accounts in the core group.
    group: isLegacy && ['users', 'groups', 'serviceaccounts'].includes(resource) ? '' : 'authentication.k8s.io',
    version: 'v1',
    resource,
    subresource,
    namespace: '',
    name,
    path: '',
    fields: [],
  });
  const { user, uid, groups = [], extra = {} } = wanted;
  const extras = Object.entries(extra).flatMap(([key, values]) => values.map((value) => ask('userextras', value, key)));
  return (
    (isLegacy ? undefined : check({ ...attributes, verb: `impersonate-on:${mode}:${attributes.verb}` })) ??
    check(impersonatedResource(mode, user, ask)) ??
    (uid === undefined ? undefined : check(ask('uids', uid))) ??
    (isLegacy ? undefined : wrongGroups(groups, ask)) ??
    checkEach(
      groups.map((name) => ask('groups', name)),
      ask('groups', '*'),
    ) ??
    (isLegacy ? undefined : wrongExtra(extra, ask)) ??
    checkEach(extras, ask('userextras', '*', '*'))
  );
}

type Ask = (resource: string, name: string, subresource?: string) => Attributes;

function impersonatedResource(mode: Mode, user: string, ask: Ask): Attributes {
  const account = accountOf(user);
  if (account !== undefined) return { ...ask('serviceaccounts', account.name), namespace: account.namespace };
  const node = mode === 'legacy' ? undefined : nodeOf(user);
  if (node === undefined) return ask('users', user);
  return ask('nodes', mode === 'associated-node' ? '*' : node);
}

/** Groups that only the legacy mode may impersonate. */
function wrongGroups(groups: readonly string[], ask: Ask): Status | undefined {
  if (groups.includes(''))
    return forbiddenStatus(ask('groups', ''), 'impersonating the empty string group is not allowed');
  if (!groups.includes('system:masters')) return undefined;
  return forbiddenStatus(ask('groups', 'system:masters'), 'impersonating the system:masters group is not allowed');
}

function wrongExtra(extra: NonNullable<WantedUser['extra']>, ask: Ask): Status | undefined {
  for (const [key, values] of Object.entries(extra)) {
    const what =
      key === '' ? 'the empty string key' : values.includes('') ? 'the empty string value' : 'an invalid key';
    const why = what === 'an invalid key' ? wrongKey(key) : '';
    if (why !== undefined)
      return forbiddenStatus(ask('userextras', ''), `impersonating ${what} in extra is not allowed${why}`);
  }
  return undefined;
}

function wrongKey(key: string): string | undefined {
  const [, host, path] = /^([^/]+)\/(.+)$/.exec(key) ?? [];
  const [value, complaint] =
    host === undefined || path === undefined
      ? [key, 'must be a domain-prefixed path (such as "acme.io/foo")']
      : [host, isDnsSubdomain(host)[0]];
  return complaint === undefined ? undefined : `: ${fieldErrorText(invalid('extra.key', value, complaint))}`;
}

/** The impersonated user, with the groups that Kubernetes adds when none are given. */
export function impersonated({ user, uid = '', groups = [], extra = {} }: WantedUser, isLegacy = false): User {
  const account = accountOf(user);
  const known =
    groups.length > 0
      ? groups
      : account !== undefined
        ? ['system:serviceaccounts', `system:serviceaccounts:${account.namespace}`]
        : !isLegacy && nodeOf(user) !== undefined
          ? ['system:nodes']
          : [];
  const isNobody = user === 'system:anonymous' || known.includes('system:unauthenticated');
  const last = isNobody ? 'system:unauthenticated' : 'system:authenticated';
  return { name: user, uid, groups: known.includes(last) ? known : [...known, last], extra };
}

function accountOf(user: string): { readonly namespace: string; readonly name: string } | undefined {
  const [, namespace, name] = /^system:serviceaccount:([^:]+):([^:]+)$/.exec(user) ?? [];
  return namespace === undefined || name === undefined ? undefined : { namespace, name };
}

function nodeOf(user: string): string | undefined {
  const name = /^system:node:(.*)$/.exec(user)?.[1];
  return name === undefined || isDnsSubdomain(name).length > 0 ? undefined : name;
}
