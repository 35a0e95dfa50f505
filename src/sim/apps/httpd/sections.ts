/** Finds the sections of Apache's configuration that apply to a request. @source https://httpd.apache.org/docs/2.4/sections.html */

import { matchesGlob } from '../../lib/regex/glob.ts';
import { validSteadyRegex } from '../../lib/regex/steady-regex.ts';
import type { ApacheDirective } from './config.ts';

export type Directives = readonly ApacheDirective[];
/** Sections, in the order in which they are merged: a later one takes precedence. */
export type Scopes = readonly Directives[];

/** The main server, then the virtual host for a request if there is one: by name, else the first one of the port. */
export function siteFor(directives: Directives, port: number, host: string): Scopes {
  const here = directives.filter(
    ({ name, args }) => name === '<virtualhost' && args.some((arg) => matchesAddress(arg, port)),
  );
  const name = host.replace(/:\d+$/, '').toLowerCase();
  const named = here.find(({ block = [] }) => namesOf(block).some((pattern) => matchesGlob(pattern, name)));
  const block = (named ?? here[0])?.block;
  return block === undefined ? [directives] : [directives, block];
}

function matchesAddress(address: string, port: number): boolean {
  const own = /:(\d+|\*)$/.exec(address)?.[1];
  return own === undefined || own === '*' || Number(own) === port;
}

function namesOf(block: Directives): string[] {
  const names = block.flatMap(({ name, args }) => (name === 'servername' || name === 'serveralias' ? args : []));
  return names.map((name) =>
    name
      .replace(/^https?:\/\//, '')
      .replace(/:\d+$/, '')
      .toLowerCase(),
  );
}

/** Arguments of a directive; the innermost section takes precedence. */
export function setting(scopes: Scopes, name: string): readonly string[] | undefined {
  for (const scope of scopes.toReversed()) {
    const found = scope.findLast((each) => each.name === name);
    if (found !== undefined) return found.args;
  }
  return undefined;
}

export const isOn = (scopes: Scopes, name: string) => setting(scopes, name)?.[0]?.toLowerCase() === 'on';

/** A regular expression of Perl that JavaScript does not accept matches nothing. */
export function matches(pattern: string, text: string, ignoresCase = false): RegExpExecArray | null {
  const flags = ignoresCase || pattern.startsWith('(?i)') ? 'i' : '';
  return validSteadyRegex(pattern.replace(/^\(\?i\)/, ''), flags)?.exec(text) ?? null;
}

export function withGroups(text: string, match: RegExpExecArray): string {
  return text.replace(/\$(\d)/g, (_, group: string) => match[Number(group)] ?? '');
}

export function isBelow(path: string, prefix: string): boolean {
  return path === prefix || path.startsWith(prefix.endsWith('/') ? prefix : `${prefix}/`);
}

const isRegular = ({ name, args }: ApacheDirective) => name.endsWith('match') || args[0] === '~';

/** @param applies  compares a section that has no regular expression */
function sectionsFor(
  scopes: Scopes,
  kind: string,
  text: string,
  applies: (pattern: string) => boolean,
): ApacheDirective[] {
  return scopes.flat().filter((section) => {
    if (section.name !== `<${kind}` && section.name !== `<${kind}match`) return false;
    const pattern = section.args.at(-1) ?? '';
    return isRegular(section) ? matches(pattern, text) !== null : applies(pattern);
  });
}

/** A wildcard stands for a part of one name in a path. */
function matchesNames(pattern: string, names: readonly string[]): boolean {
  const wanted = pattern.split('/');
  return wanted.length === names.length && wanted.every((each, index) => matchesGlob(each, names[index] ?? ''));
}

/** They are merged in the order of the configuration. */
export function locationsFor(site: Scopes, path: string): ApacheDirective[] {
  return sectionsFor(site, 'location', path, (pattern) =>
    /[*?[]/.test(pattern) ? matchesNames(pattern, path.split('/')) : isBelow(path, pattern),
  );
}

/** They are merged from the shortest path to the longest, and those with regular expressions last. */
export function directoriesFor(site: Scopes, file: string): ApacheDirective[] {
  const trimmed = (pattern: string) => pattern.replace(/\/+$/, '');
  const depthOf = (pattern: string) => trimmed(pattern).split('/').length;
  const rank = (section: ApacheDirective) =>
    isRegular(section) ? Number.MAX_SAFE_INTEGER : depthOf(section.args[0] ?? '');
  const isAbove = (pattern: string) => matchesNames(trimmed(pattern), file.split('/').slice(0, depthOf(pattern)));
  return sectionsFor(site, 'directory', file, isAbove).sort((a, b) => rank(a) - rank(b));
}

export function filesFor(scopes: Scopes, file: string): ApacheDirective[] {
  const name = file.slice(file.lastIndexOf('/') + 1);
  return sectionsFor(scopes, 'files', name, (pattern) => matchesGlob(pattern, name));
}

export function proxiesFor(site: Scopes, url: string): ApacheDirective[] {
  return sectionsFor(site, 'proxy', url, (pattern) => url.startsWith(pattern.replace(/\*.*/, '')));
}

export const blocksOf = (sections: Directives): Scopes => sections.map(({ block = [] }) => block);
