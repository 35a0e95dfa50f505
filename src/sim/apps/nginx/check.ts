/** The errors that nginx finds in what the directives of a configuration say. */

import { allDirectives, bytesIn, type Directive, durationMs } from './config.ts';
import { patternProblem } from './pattern-problem.ts';
import { named } from './scopes.ts';
import { patternOf } from './servers.ts';
import { isBuiltIn, VARIABLE } from './variables.ts';

const checked = new WeakMap<readonly Directive[], { readonly problem: string | undefined }>();

/** @returns the message after `[emerg] `. Cached, because most pods have the same configuration. */
export function configProblem(directives: readonly Directive[]): string | undefined {
  const known = checked.get(directives) ?? { problem: findProblem(named(directives, 'http')[0]?.block ?? []) };
  checked.set(directives, known);
  return known.problem;
}

function findProblem(http: readonly Directive[]): string | undefined {
  const all = allDirectives(http);
  const formats = ['combined', ...named(http, 'log_format').map(({ args }) => args[0])];
  const problems = all.flatMap((each) => {
    const problem = patternProblem(patternIn(each)) ?? valueProblem(each, formats);
    return problem === undefined ? locationProblems(each) : `${problem} in ${each.place}`;
  });
  return problems[0] ?? unknownVariable(all);
}

/** @returns the regular expression of a directive; empty if it has none */
function patternIn(directive: Directive): string {
  const { name, args } = directive;
  if (name === 'rewrite') return args[0] ?? '';
  if (name === 'location') {
    const { modifier, path } = patternOf(directive);
    return modifier.startsWith('~') ? path : '';
  }
  const operator = name === 'if' ? args.findIndex((arg) => /^!?~\*?$/.test(arg)) : -1;
  // The parenthesis that ends the condition is a word of its own, or the end of the pattern's word.
  return operator < 0
    ? ''
    : args
        .slice(operator + 1)
        .join('')
        .replace(/\)$/, '');
}

function valueProblem({ name, args }: Directive, formats: readonly (string | undefined)[]): string | undefined {
  const [first = '', second, third] = args;
  if (/^proxy_(connect|read)_timeout$/.test(name) && durationMs(first) === undefined)
    return `"${name}" directive invalid value`;
  if (name === 'client_max_body_size' && bytesIn(first) === undefined) return `"${name}" directive invalid value`;
  if (name === 'access_log' && second !== undefined && !formats.includes(second))
    return `unknown log format "${second}"`;
  if (name === 'proxy_pass' && !first.includes('$') && !/^https?:\/\//.test(first)) return 'invalid URL prefix';
  if (name === 'rewrite' && third !== undefined && !/^(last|break|redirect|permanent)$/.test(third))
    return `invalid parameter "${third}"`;
  if (name === 'return' && !/^(\d{1,3}$|https?:\/\/|\$scheme)/.test(first)) return `invalid return code "${first}"`;
  if (name === 'if' && !first.startsWith('(')) return `invalid condition "${first}"`;
  return undefined;
}

function locationProblems({ block = [] }: Directive): string[] {
  const locations = named(block, 'location').map((location) => ({ ...location, ...patternOf(location) }));
  return locations.flatMap(({ modifier, path, place, block: inner = [] }, index) => {
    if (modifier.startsWith('~') || path.startsWith('@')) {
      const passed = named(inner, 'proxy_pass').find(
        ({ args: [url = ''] }) => !url.includes('$') && /\/\/.*\//.test(url),
      );
      const where =
        'location given by regular expression, or inside named location, or inside "if" statement, or inside "limit_except" block';
      return passed === undefined ? [] : `"proxy_pass" cannot have URI part in ${where} in ${passed.place}`;
    }
    const isSame = (other: (typeof locations)[number]) =>
      other.path === path && other.modifier.replace('^~', '') === modifier.replace('^~', '');
    return locations.findIndex(isSame) < index ? `duplicate location "${path}" in ${place}` : [];
  });
}

const TAKES_VARIABLES = /^(add_header|alias|log_format|proxy_pass|proxy_set_header|return|root|set|try_files)$/;

function unknownVariable(all: readonly Directive[]): string | undefined {
  const defined = new Set(
    all.flatMap(({ name, args, block = [] }) => {
      const texts = name === 'map' ? block.map((row) => row.name) : args;
      const groups = texts.flatMap((text) => Array.from(text.matchAll(/\(\?P?<(\w+)>/g), ([, group]) => `$${group}`));
      return [...groups, /^(map|geo|split_clients)$/.test(name) ? args.at(-1) : /(^|_)set$/.test(name) ? args[0] : ''];
    }),
  );
  const used = all
    .filter(({ name }) => TAKES_VARIABLES.test(name))
    .flatMap(({ args }) => [...args.join(' ').matchAll(VARIABLE)]);
  const unknown = used
    .map(([, braced, plain = '']) => braced ?? plain)
    .find((name) => !defined.has(`$${name}`) && !isBuiltIn(name.toLowerCase()));
  return unknown && `unknown "${unknown.toLowerCase()}" variable`;
}
