/** Notation for a program's template functions. Each real function is in one of the two kinds of table: it works, or it is refused. */
import { type Functions, GoFunction, Unsupported } from './values.ts';

/** Parameter types (see `GoFunction`) and implementation. */
export type Row = readonly [takes: string, run: (...args: never[]) => unknown];

export function functionsOf(table: Readonly<Record<string, Row>>): Functions {
  return Object.fromEntries(Object.entries(table).map(([name, [takes, run]]) => [name, new GoFunction(takes, run)]));
}

/** Functions or members of a struct that exist, and say `not simulated` when a template uses them. @param names  separated by spaces */
export function refused(names: string, what = 'the template function'): Functions {
  const refuse = (name: string) => () => {
    throw new Unsupported(`${what} ${name}`);
  };
  return functionsOf(Object.fromEntries(names.split(' ').map((name) => [name, ['a*', refuse(name)]])));
}
