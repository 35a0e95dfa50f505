/** Finds the directives that apply to a request. */

import { LimitError } from '../../lib/limit.ts';
import type { Directive } from './config.ts';
import { isLacking, LACKING } from './directives.ts';

/** Blocks, from the outermost to the innermost. */
export type Scopes = readonly (readonly Directive[])[];

const NONE: readonly Directive[] = [];

/** A cache: the directives of each name in a block. */
const byName = new WeakMap<readonly Directive[], ReadonlyMap<string, readonly Directive[]>>();

export function named(block: readonly Directive[], name: string): readonly Directive[] {
  let found = byName.get(block);
  if (found === undefined) {
    const groups = new Map<string, Directive[]>();
    for (const { name: own } of block) groups.set(own, []);
    for (const each of block) groups.get(each.name)?.push(each);
    found = groups;
    byName.set(block, found);
  }
  return found.get(name) ?? NONE;
}

/** The directives of an inner block replace all those of the same name in the outer ones. */
export function inherited(scopes: Scopes, name: string): readonly Directive[] {
  const block = scopes.findLast((each) => named(each, name).length > 0);
  return block === undefined ? NONE : named(block, name);
}

/** The first argument of a directive. */
export function setting(scopes: Scopes, name: string): string | undefined {
  return inherited(scopes, name)[0]?.args[0];
}

/** All arguments of a directive that may be repeated. */
export function settings(scopes: Scopes, name: string): string[] {
  return inherited(scopes, name).flatMap(({ args }) => args);
}

/** The value of an argument such as `burst=5`. */
export function parameter({ args }: Directive, name: string): string | undefined {
  return args.find((arg) => arg.startsWith(`${name}=`))?.slice(name.length + 1);
}

export function limitOf({ name, place }: Directive): LimitError {
  return new LimitError(`"${name}" in ${place}`);
}

/** @throws LimitError if a directive that is not simulated applies to this kind of request */
export function refuseLacking(scopes: Scopes, kind: keyof typeof LACKING): void {
  for (const name of LACKING[kind]) {
    const [found] = inherited(scopes, name);
    if (found !== undefined && isLacking(found)) throw limitOf(found);
  }
}
