/** A value in a YAML document with its position, for complaints with file, line and field. */

import { FAILSAFE_SCHEMA } from 'js-yaml';
import { isRecord } from '../is-record.ts';
import { quoteRegex } from '../regex/quote.ts';
import { steadyRegex } from '../regex/steady-regex.ts';
import { readSettings, type Settings } from '../yaml/settings.ts';
import { plainText } from './plain-text.ts';

export interface SchemaError {
  readonly file: string;
  /** From 1; 0 = the whole file. */
  readonly line: number;
  readonly field: string;
  readonly message: string;
}

export interface YamlPlace extends Omit<SchemaError, 'message'> {
  /** The value is a literal block, so its lines are the next ones of the file. */
  readonly isBlock: boolean;
}

const MAX_BYTES = 256 * 1024;

interface Source {
  readonly file: string;
  readonly lines: readonly string[];
  readonly complaints: SchemaError[];
}

export class YamlPosition {
  /** Undefined if the field is missing. */
  readonly value: unknown;
  readonly #source: Source;
  readonly #path: readonly string[];
  readonly #asTyped: () => unknown;

  /** @param asTyped  gives the value with every scalar as text */
  constructor(value: unknown, source: Source, path: readonly string[] = [], asTyped = (): unknown => undefined) {
    this.#asTyped = asTyped;
    this.value = value ?? undefined;
    this.#source = source;
    this.#path = path;
  }

  /** The fields; empty if the value is not a map. */
  get fields(): Readonly<Record<string, unknown>> {
    const { value } = this;
    return typeof value === 'object' && value !== null && !Array.isArray(value)
      ? (value as Readonly<Record<string, unknown>>)
      : {};
  }

  /** A scalar as the author typed it: `1.10` and `007` are not `1.1` and `7`. */
  get typed(): string {
    const typed = typeof this.value === 'number' ? this.#asTyped() : undefined;
    return typeof typed === 'string' ? typed : String(this.value);
  }

  get place(): YamlPlace {
    const { file, lines } = this.#source;
    const line = lineOf(lines, this.#path);
    return { file, line, field: this.#path.join('.'), isBlock: /: +\|[+\d-]*( +#.*)?$/.test(lines[line - 1] ?? '') };
  }

  at(name: string): YamlPosition {
    return new YamlPosition(this.fields[name], this.#source, [...this.#path, name], () =>
      partOf(this.#asTyped(), name),
    );
  }

  item(index: number): YamlPosition {
    const [name = '', ...path] = [...this.#path].reverse();
    const value = Array.isArray(this.value) ? this.value[index] : undefined;
    return new YamlPosition(value, this.#source, [...path.reverse(), `${name}[${index}]`], () =>
      partOf(this.#asTyped(), index),
    );
  }

  complain(message: string): void {
    const { file, line, field } = this.place;
    this.#source.complaints.push({ file, line, field, message });
  }
}

/** Parses a YAML text; if it is invalid or not a map, adds a complaint and returns undefined. */
export function readYaml(file: string, text: string, complaints: SchemaError[]): YamlPosition | undefined {
  const fail = (line: number, message: string) => {
    complaints.push({ file, line, field: '', message });
    return undefined;
  };
  if (text.length > MAX_BYTES) return fail(1, 'is larger than 256 kB');
  // Spaces at the end of a line would end up in commands, where they break a `\` or the end of a here-document.
  const lines = text.split('\n').map((line) => line.trimEnd());
  const read = readSettings(lines.join('\n'));
  if (!read.ok) return fail(read.line, `is not YAML: ${read.problem}`);
  const { value } = read;
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return fail(1, 'must be a map of fields');
  let typed: Settings | undefined;
  return new YamlPosition(value, { file, lines, complaints }, [], () => {
    typed ??= readSettings(lines.join('\n'), FAILSAFE_SCHEMA);
    return typed.ok ? typed.value : undefined;
  });
}

/** Formats a complaint: `src/x.yaml:12: goals.reachable: needs …`. */
export function formatSchemaError({ file, line, field, message }: SchemaError): string {
  return plainText(`${file}${line === 0 ? '' : `:${line}`}: ${field === '' ? '' : `${field}: `}${message}`);
}

function partOf(value: unknown, key: string | number): unknown {
  return Array.isArray(value) ? value[Number(key)] : isRecord(value) ? value[key] : undefined;
}

/** The line of a path, as far as its keys can be found; from 1. */
function lineOf(lines: readonly string[], path: readonly string[]): number {
  let line = 0;
  for (const [depth, part] of path.entries()) {
    const [, key = '', index] = /^(.*?)(?:\[(\d+)\])?$/.exec(part) ?? [];
    const before = depth === 0 ? '^' : '(^|[\\s{,-])';
    const at = find(lines, line, steadyRegex(`${before}"?${quoteRegex(key)}"?:`));
    if (at < 0) break;
    line = at;
    if (index === undefined) continue;
    // Items of nested lists are indented further.
    const first = find(lines, line + 1, /^\s*- /);
    const dash = /^\s*- /.exec(lines[first] ?? '')?.[0] ?? '- ';
    for (let n = -1, i = Math.max(first, 0); first >= 0 && i < lines.length; i++) {
      if (lines[i]!.startsWith(dash) && ++n === Number(index)) {
        line = i;
        break;
      }
    }
  }
  return line + 1;
}

function find(lines: readonly string[], from: number, pattern: RegExp): number {
  for (let i = from; i < lines.length; i++) if (pattern.test(lines[i]!)) return i;
  return -1;
}
