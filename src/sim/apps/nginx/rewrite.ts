/** Runs `set`, `if`, `rewrite`, `return` and `break` in the order of their block. @source https://nginx.org/en/docs/http/ngx_http_rewrite_module.html */

import { pathAndQuery } from '../shared/http-text.ts';
import type { Directive } from './config.ts';
import { limitOf } from './scopes.ts';
import { matchOf } from './servers.ts';
import { typeOf } from './static-files.ts';
import { expand } from './variables.ts';
import { capture, type Outcome, page, redirect, type Visit, type Worker, withQuery } from './visit.ts';

/** `last`: nginx looks for the location of the new path. `break`: it stays in this one. */
type Stop = Outcome | 'last' | 'break';

export const REDIRECTS = [301, 302, 303, 307, 308];

/** @returns 'last' also if the block has changed the path without a flag */
export function runRewrites(worker: Worker, visit: Visit, block: readonly Directive[]): Stop | undefined {
  const { redirects } = visit;
  return runBlock(worker, visit, block, visit.scopes) ?? (visit.redirects > redirects ? 'last' : undefined);
}

function runBlock(worker: Worker, visit: Visit, block: readonly Directive[], outer: Visit['scopes']): Stop | undefined {
  for (const each of block) {
    const { name, args } = each;
    let stop: Stop | undefined;
    if (name === 'set') set(visit, args[0]?.slice(1) ?? '', expand(worker, visit, args[1] ?? ''));
    else if (name === 'break') stop = 'break';
    else if (name === 'return') stop = returned(worker, visit, args);
    else if (name === 'rewrite') stop = rewrite(worker, visit, args);
    else if (name === 'if' && each.block !== undefined && isTrue(worker, visit, each)) {
      // Of several blocks whose conditions hold, only the last one keeps its other directives.
      visit.scopes = [...outer, each.block];
      stop = runBlock(worker, visit, each.block, outer);
    }
    if (stop !== undefined) return stop;
  }
  return undefined;
}

function set(visit: Visit, name: string, value: string): void {
  if (name === 'args') visit.args = value;
  else visit.variables.set(name, value);
}

function returned(worker: Worker, visit: Visit, [first = '', second]: readonly string[]): Outcome {
  if (!/^\d+$/.test(first)) return redirect(302, expand(worker, visit, first));
  const status = Number(first);
  if (REDIRECTS.includes(status)) return redirect(status, expand(worker, visit, second ?? ''));
  if (status === 444 && !second) return { kind: 'closes' };
  if (status >= 400 && !second) return { kind: 'status', status };
  if (status === 204 || status === 304) return { kind: 'answers', response: { status, body: '' } };
  return page(status, expand(worker, visit, second ?? ''), typeOf(visit));
}

function rewrite(
  worker: Worker,
  visit: Visit,
  [pattern = '', replacement = '', flag]: readonly string[],
): Stop | undefined {
  const match = matchOf(pattern, visit.uri);
  if (match === undefined) return undefined;
  capture(visit, match);
  // The request's own parameters follow the new ones, unless the replacement ends in a question mark.
  const [path, query] = pathAndQuery(replacement.replace(/\?$/, ''));
  const uri = expand(worker, visit, path);
  const args = [expand(worker, visit, query), replacement.endsWith('?') ? '' : visit.args].filter(Boolean).join('&');
  if (flag === 'permanent' || flag === 'redirect' || /^(https?:\/\/|\$scheme)/.test(replacement))
    return redirect(flag === 'permanent' ? 301 : 302, withQuery(uri, args));
  Object.assign(visit, {
    uri,
    args,
    isInternal: true,
    hasLeftPrefix: flag === 'break',
    redirects: visit.redirects + 1,
  });
  return flag === 'last' || flag === 'break' ? flag : undefined;
}

/** The words of a condition, without the brackets around them. */
function conditionOf({ args }: Directive): string[] {
  const [first = '', last = ''] = [args[0], args.at(-1)];
  if (args.length === 1) return [first.slice(1, -1)];
  return [
    ...(first === '(' ? [] : [first.slice(1)]),
    ...args.slice(1, -1),
    ...(last === ')' ? [] : [last.slice(0, -1)]),
  ];
}

function isTrue(worker: Worker, visit: Visit, condition: Directive): boolean {
  const [first = '', second, third = ''] = conditionOf(condition);
  const { files } = worker;
  if (/^!?-[a-z]$/.test(first)) {
    if (first.endsWith('x')) throw limitOf(condition);
    const path = expand(worker, visit, second ?? '');
    const [isDirectory, isFile] = [files.isDirectory(path), files.read(path) !== undefined];
    return (first.endsWith('d') ? isDirectory : isFile || (first.endsWith('e') && isDirectory)) !== (first[0] === '!');
  }
  const value = expand(worker, visit, first);
  if (second === undefined) return value !== '' && value !== '0';
  const isNegated = second.startsWith('!');
  if (second.endsWith('=')) return (value === expand(worker, visit, third)) !== isNegated;
  const match = matchOf(third, value, second.endsWith('*'));
  capture(visit, match);
  return (match !== undefined) !== isNegated;
}
