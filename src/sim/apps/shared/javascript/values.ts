/** JavaScript values as plain data. */
import type { ArrowFunctionExpression, FunctionDeclaration, FunctionExpression } from 'acorn';
import { complete, mapEach, type Recursion } from '../../../lib/engine/recursion.ts';

export type Value = undefined | null | boolean | number | string | Value[] | Fields;

export interface Fields {
  [name: string]: Value;
}

export type FunctionNode = ArrowFunctionExpression | FunctionDeclaration | FunctionExpression;

export interface Scope {
  readonly variables: Map<string, Value>;
  readonly above: Scope | undefined;
}

/** Key that marks special objects, such as dates. Scripts cannot contain this name. */
const KIND = '#kind';

interface ScriptFunction {
  readonly [KIND]: 'function';
  readonly name: string;
  readonly node: FunctionNode;
  readonly scope: Scope;
}

interface NativeFunction {
  readonly [KIND]: 'native';
  /** Name in the table of library functions. */
  readonly name: string;
}

export type Callable = ScriptFunction | NativeFunction;

export function scriptFunction(name: string, node: FunctionNode, scope: Scope): Value {
  return { [KIND]: 'function', name, node, scope } as unknown as Fields;
}

export function native(name: string): Value {
  return { [KIND]: 'native', name } as unknown as Fields;
}

export function asCallable(value: Value): Callable | undefined {
  return isFields(value) && KIND in value ? (value as unknown as Callable) : undefined;
}

export function isNative(callable: Callable): callable is NativeFunction {
  return callable[KIND] === 'native';
}

export function isFields(value: Value): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function errorOf(message: string, name = 'Error'): Fields {
  return { name, message };
}

export function isError(value: Value): boolean {
  return isFields(value) && typeof value['message'] === 'string' && /Error$/.test(String(value['name']));
}

export function typeOf(value: Value): string {
  if (value === null) return 'object';
  return asCallable(value) === undefined ? typeof value : 'function';
}

/** Converts a value like `String(value)`. */
export function textOf(value: Value): string {
  if (Array.isArray(value)) return complete(itemText(value), NESTING);
  if (isFields(value) && isError(value)) return `${value['name']}: ${value['message']}`;
  if (asCallable(value) !== undefined) return 'function () { [code] }';
  return isFields(value) ? '[object Object]' : String(value);
}

export const NESTING = 'levels of nesting in a script';

function* itemText(item: Value): Recursion<string> {
  if (Array.isArray(item)) return (yield* mapEach(item, itemText)).join(',');
  return item === null || item === undefined ? '' : textOf(item);
}

export function numberOf(value: Value): number {
  return typeof value === 'object' && value !== null ? Number(textOf(value)) : Number(value);
}
