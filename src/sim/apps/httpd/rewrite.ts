/** `RewriteRule` and `RewriteCond`. @source https://httpd.apache.org/docs/2.4/mod/mod_rewrite.html */

import { headerOf, pathAndQuery } from '../shared/http-text.ts';
import type { ApacheDirective } from './config.ts';
import { limitOf } from './lacking.ts';
import { type Directives, matches, setting } from './sections.ts';
import { page, type Resolution, redirect, type Visit } from './visit.ts';

export interface Target {
  /** Decoded. */
  readonly path: string;
  readonly query: string;
}

export type Rewritten =
  /** `isFinal`: no rule may change it again. */
  | ({ readonly kind: 'path'; readonly isFinal: boolean; readonly usesAliases: boolean } & Target)
  | { readonly kind: 'proxy'; readonly url: string }
  | ({ readonly kind: 'answer' } & Resolution);

/** The rules of a `<Directory>` see the path of the file below that directory. */
interface Place {
  readonly file: string;
  readonly subject: string;
  /** What a relative substitution follows. */
  readonly base: string;
}

interface Attempt {
  readonly visit: Visit;
  readonly target: Target;
  readonly file: string;
  readonly groups: readonly string[];
  conditionGroups: readonly string[];
}

const FLAGS = /^(L|END|R|F|G|P|PT|NC|NE|QSA|QSD|OR|LAST|REDIRECT|NOCASE|ORNEXT)$/;

/** @returns undefined if no rule has changed the request */
export function rewrite(visit: Visit, block: Directives, asked: Target, place?: Place): Rewritten | undefined {
  if (setting([block], 'rewriteengine')?.[0]?.toLowerCase() !== 'on' && place === undefined) return undefined;
  let [subject, query] = [place?.subject ?? asked.path, asked.query];
  let result: Rewritten | undefined;
  let conditions: ApacheDirective[] = [];
  for (const rule of block) {
    if (rule.name === 'rewritecond') conditions.push(rule);
    if (rule.name !== 'rewriterule') continue;
    const [pattern = '', substitution = ''] = rule.args;
    const [own, flags] = [conditions, flagsOf(rule)];
    conditions = [];
    const groups = groupsOf(pattern, subject, flags);
    if (groups === undefined) continue;
    const attempt: Attempt = {
      visit,
      target: { path: asked.path, query },
      file: place?.file ?? subject,
      groups,
      conditionGroups: [],
    };
    if (!areMet(attempt, own)) continue;
    const other = [...flags.keys()].find((flag) => !FLAGS.test(flag));
    if (other !== undefined) throw limitOf(rule, `[${other}]`);
    const code = flags.get('R') ?? flags.get('REDIRECT');
    const status = flags.has('F') ? 403 : flags.has('G') ? 410 : code === 'permanent' ? 301 : Number(code) || 302;
    if (status < 300 || status >= 400) return { kind: 'answer', ...page(status) };
    if (substitution !== '-') {
      const text = expand(attempt, rule, substitution);
      const [path, added] = pathAndQuery(text);
      const keepsQuery = !flags.has('QSD') && (flags.has('QSA') || !text.includes('?'));
      [subject, query] = [path, [added, keepsQuery ? query : ''].filter(Boolean).join('&')];
      const isUrl = /^\w+:\/\//.test(path);
      const whole = isUrl || path.startsWith('/') ? path : `${place?.base ?? '/'}${path}`;
      const url = query === '' ? whole : `${whole}?${query}`;
      if (flags.has('P')) return { kind: 'proxy', url };
      if (isUrl || code !== undefined) result = { kind: 'answer', ...redirect(visit, status, url) };
      else result = { kind: 'path', path: whole, query, isFinal: flags.has('END'), usesAliases: flags.has('PT') };
    }
    if (['L', 'LAST', 'END', 'PT'].some((flag) => flags.has(flag))) break;
  }
  return result;
}

/** `[R=301,L]` */
function flagsOf({ args: [, , text = ''] }: ApacheDirective): ReadonlyMap<string, string> {
  const flags = text.slice(1, -1).split(',').filter(Boolean);
  return new Map(flags.map((flag) => flag.split('=')).map(([name = '', value = '']) => [name.toUpperCase(), value]));
}

/** @returns undefined unless the pattern matches, or begins with `!` and does not */
function groupsOf(pattern: string, text: string, flags: ReadonlyMap<string, string>): readonly string[] | undefined {
  const match = matches(pattern.replace(/^!/, ''), text, flags.has('NC') || flags.has('NOCASE'));
  if (pattern.startsWith('!')) return match === null ? [] : undefined;
  return match ?? undefined;
}

/** All conditions must hold, but `[OR]` joins one with the next. */
function areMet(attempt: Attempt, conditions: Directives): boolean {
  let isGroupMet = false;
  for (const condition of conditions) {
    isGroupMet ||= isMet(attempt, condition);
    if (['OR', 'ORNEXT'].some((flag) => flagsOf(condition).has(flag))) continue;
    if (!isGroupMet) return false;
    isGroupMet = false;
  }
  return true;
}

function isMet(attempt: Attempt, condition: ApacheDirective): boolean {
  const [tested = '', pattern = ''] = condition.args;
  const [isNegated, test] = [pattern.startsWith('!'), pattern.replace(/^!/, '')];
  if (tested === 'expr' || /^([<>]|-(?![fdl]$)([a-zA-Z]$|eq|ge|gt|le|lt|ne))/.test(test))
    throw limitOf(condition, `${tested} ${pattern}`);
  const text = expand(attempt, condition, tested);
  const kind = new Map(Object.entries({ '-f': 'file', '-d': 'directory', '-l': 'link' })).get(test);
  if (kind !== undefined) return (attempt.visit.files.stat(text.replace(/(.)\/$/, '$1'))?.kind === kind) !== isNegated;
  if (test.startsWith('=')) return (text === test.slice(1).replace(/^""$/, '')) !== isNegated;
  const groups = groupsOf(pattern, text, flagsOf(condition));
  if (groups?.length) attempt.conditionGroups = groups;
  return groups !== undefined;
}

function expand(attempt: Attempt, directive: ApacheDirective, text: string): string {
  return text.replace(
    /\\(.)|([$%])(?:(\d)|\{([^}]*)\})/g,
    (all, escaped?: string, sign?: string, group?: string, name = '') => {
      if (escaped !== undefined) return escaped;
      if (group !== undefined) return (sign === '$' ? attempt.groups : attempt.conditionGroups)[Number(group)] ?? '';
      const value = sign === '%' ? variable(attempt, name) : undefined;
      if (value === undefined) throw limitOf(directive, all);
      return value;
    },
  );
}

function variable(
  { visit: { request, ip, port, isSecure, site }, target, file }: Attempt,
  name: string,
): string | undefined {
  if (/^HTTP[_:]/.test(name)) return headerOf(request, name.slice(5).replaceAll('_', '-')) ?? '';
  const values = {
    DOCUMENT_ROOT: setting(site, 'documentroot')?.[0],
    HTTPS: isSecure ? 'on' : 'off',
    QUERY_STRING: target.query,
    REMOTE_ADDR: ip,
    REQUEST_FILENAME: file,
    REQUEST_METHOD: request.method,
    REQUEST_SCHEME: isSecure ? 'https' : 'http',
    REQUEST_URI: target.path,
    SCRIPT_FILENAME: file,
    SERVER_NAME: headerOf(request, 'Host')?.replace(/:\d+$/, ''),
    SERVER_PORT: String(port),
    THE_REQUEST: `${request.method} ${request.path} HTTP/1.1`,
  };
  return new Map(Object.entries(values)).get(name);
}
