/**
 * Reads the `#!` line of a script. Only spaces and tabs separate its words, so the `\r` of a Windows line end belongs to the last one.
 * @source linux fs/binfmt_script.c
 */
import { baseName } from '../paths.ts';

interface InterpreterLine {
  /** The path of `env`, if the line asks that to find the program. */
  readonly env: string | undefined;
  readonly program: string;
  readonly options: readonly string[];
}

/** @returns undefined if the script has no such line */
export function interpreterLine(script: string): InterpreterLine | undefined {
  const [first, ...rest] = /^#!([^\n]*)/.exec(script)?.[1]?.match(/[^ \t]+/g) ?? [];
  if (first === undefined) return undefined;
  const [program, ...options] = rest[0] === '-S' ? rest.slice(1).map((word) => word.trimEnd()) : rest;
  return baseName(first) === 'env' && program !== undefined
    ? { env: first, program, options }
    : { env: undefined, program: first, options: rest };
}
