/** A value in a YAML document with its position, for complaints with file, line and field. */

import { FAILSAFE_SCHEMA } from 'js-yaml';
import { isRecord } from '../is-record.ts';
import { lineOf, type Outline, outlineOf } from '../yaml/outline.ts';
import { readSettings, type Settings } from '../yaml/settings.ts';
import { plainText } from './plain-text.ts';

export interface SchemaError {
  readonly file: string;
  /** From 1; 0 = the whole file. */
  readonly line: number;
  readonly field: string;
  readonly message: string;
  readonly isUnknownField?: true;
}

export interface YamlPlace extends Omit<SchemaError, 'message' | 'isUnknownField'> {
  /** The value is a literal block, so its lines are the next ones of the file. */
  readonly isBlock: boolean;
}

const MAX_BYTES = 256 * 1024;

/** Keys and list indexes, from the root. */
type Path = readonly (string | number)[];

interface Source {
  readonly complaints: SchemaError[];
  /** Absent for a value that comes from no text. */
  readonly locate?: (path: Path) => Omit<YamlPlace, 'field'>;
  /** Gives the document with every scalar as text. */
  readonly asTyped?: () => unknown;
}

export class YamlPosition {
  /** Undefined if the field is missing or has no value. */
  readonly value: unknown;
  readonly #source: Source;
  readonly #path: Path;
  readonly #field: string;

  /** @param field  the path as complaints show it */
  constructor(value: unknown, source: Source, path: Path = [], field = '') {
    this.value = value ?? undefined;
    this.#source = source;
    this.#path = path;
    this.#field = field;
  }

  /** The fields; empty if the value is not a map. */
  get fields(): Readonly<Record<string, unknown>> {
    return isRecord(this.value) ? this.value : {};
  }

  /** A scalar as the author typed it: `1.10` and `007` are not `1.1` and `7`. */
  get typed(): string {
    const typed = typeof this.value === 'number' ? this.#path.reduce(partOf, this.#source.asTyped?.()) : undefined;
    return typeof typed === 'string' ? typed : String(this.value);
  }

  get place(): YamlPlace {
    return { file: '', line: 0, isBlock: false, ...this.#source.locate?.(this.#path), field: this.#field };
  }

  at(name: string): YamlPosition {
    return this.#part(name, this.fields[name], this.#field === '' ? name : `${this.#field}.${name}`);
  }

  /** Like `at`, for a key that may contain dots: complaints show it as `images["shop:1.2"]`. */
  entry(name: string): YamlPosition {
    return this.#part(name, this.fields[name], `${this.#field}[${JSON.stringify(name)}]`);
  }

  /** The key itself as a value. */
  key(name: string): YamlPosition {
    return this.#part(name, name, `a key of ${this.#field}`);
  }

  item(index: number): YamlPosition {
    return this.#part(index, Array.isArray(this.value) ? this.value[index] : undefined, `${this.#field}[${index}]`);
  }

  complain(message: string, details: Pick<SchemaError, 'isUnknownField'> = {}): void {
    const { file, line, field } = this.place;
    this.#source.complaints.push({ file, line, field, message, ...details });
  }

  #part(key: string | number, value: unknown, field: string): YamlPosition {
    return new YamlPosition(value, this.#source, [...this.#path, key], field);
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
  return isRecord(read.value) ? rootOf(file, read, complaints) : fail(1, 'must be a map of fields');
}

/** The position of a whole document. Its text is parsed again only when a line or a typed number is needed. */
export function rootOf(
  file: string,
  { value, text }: Settings & { ok: true },
  complaints: SchemaError[],
): YamlPosition {
  const lines = text.split('\n');
  let outline: Outline | undefined;
  let typed: Settings | undefined;
  return new YamlPosition(value, {
    complaints,
    locate(path) {
      outline ??= outlineOf(text);
      const line = lineOf(outline, path);
      return { file, line, isBlock: /: +\|[+\d-]*( +#.*)?$/.test(lines[line - 1] ?? '') };
    },
    asTyped() {
      typed ??= readSettings(text, FAILSAFE_SCHEMA);
      return typed.ok ? typed.value : undefined;
    },
  });
}

/** Formats a complaint: `src/x.yaml:12: goals.reachable: needs …`. */
export function formatSchemaError(error: SchemaError): string {
  return plainText(`${error.file}${error.line === 0 ? '' : `:${error.line}`}: ${formatFieldError(error)}`);
}

/** Formats a complaint without file and line. */
export function formatFieldError({ field, message }: SchemaError): string {
  return field === '' ? message : `${field}: ${message}`;
}

function partOf(value: unknown, key: string | number): unknown {
  return Array.isArray(value) ? value[Number(key)] : isRecord(value) ? value[key] : undefined;
}
