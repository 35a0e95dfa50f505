/**
 * Parses nginx's configuration: directives, blocks and includes. Reports the errors that `nginx -t` prints.
 * @source nginx src/core/ngx_conf_file.c
 */

import { deepFreeze } from '../../kernel/clone.ts';
import { parentOf } from '../../lib/paths.ts';
import { BLOCKS, DATA_BLOCKS, isSimpleDirective } from './directives.ts';

export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  /** File and line: `/etc/nginx/nginx.conf:12`. */
  readonly place: string;
  /** Content of a block. */
  readonly block?: readonly Directive[];
}

export type ConfigResult =
  | { readonly ok: true; readonly directives: readonly Directive[] }
  /** Message after `[emerg] `. */
  | { readonly ok: false; readonly error: string };

export interface ConfigFiles {
  read(path: string): string | undefined;
  /** Whether the user of this process may not read a file. */
  isForbidden(path: string): boolean;
  /** Directory of the main file, to which paths in `include` are relative. */
  readonly directory?: string;
  /** Nesting level of includes. */
  readonly depth?: number;
  /** Files that match a pattern such as `/etc/nginx/conf.d/*.conf`, sorted. */
  match(pattern: string): readonly string[];
}

interface Token {
  readonly text: string;
  readonly line: number;
  readonly isQuoted: boolean;
}

/** Maximum nesting of blocks and includes. */
const MAX_DEPTH = 50;

class ConfigError extends Error {}

/** A cached configuration, with the files that it read. */
interface CachedConfig {
  readonly path: string;
  readonly reads: readonly (readonly ['read' | 'match', string, string])[];
  readonly result: ConfigResult;
}
const known: CachedConfig[] = [];

/** Cached, because most pods have the same configuration. */
export function readNginxConfig(path: string, files: ConfigFiles): ConfigResult {
  const query = (kind: 'read' | 'match', name: string) =>
    kind === 'read' ? `${files.isForbidden(name)} ${files.read(name) ?? '\0'}` : files.match(name).join('\0');
  const before = known.find(
    (each) => each.path === path && each.reads.every(([method, name, content]) => query(method, name) === content),
  );
  if (before !== undefined) return before.result;
  const reads: (readonly ['read' | 'match', string, string])[] = [];
  const note = (kind: 'read' | 'match', name: string) => reads.push([kind, name, query(kind, name)]);
  const result = parse(path, {
    read: (name) => {
      note('read', name);
      return files.read(name);
    },
    isForbidden: (name) => files.isForbidden(name),
    match: (pattern) => {
      note('match', pattern);
      return files.match(pattern);
    },
  });
  if (known.length >= 32) known.shift();
  known.push({ path, reads, result: deepFreeze(result) });
  return result;
}

function parse(path: string, files: ConfigFiles): ConfigResult {
  try {
    return { ok: true, directives: readFile(path, 'main', { ...files, directory: parentOf(path) }) };
  } catch (problem) {
    if (problem instanceof ConfigError) return { ok: false, error: problem.message };
    throw problem;
  }
}

function readFile(path: string, context: string, files: ConfigFiles): Directive[] {
  const text = files.read(path);
  if (text === undefined) throw new ConfigError(`open() "${path}" failed (2: No such file or directory)`);
  if (files.isForbidden(path)) throw new ConfigError(`open() "${path}" failed (13: Permission denied)`);
  return readBlock(tokensOf(text), { at: 0, depth: 0 }, context, path, files);
}

/** Splits the text into words, quoted strings, and `;`, `{`, `}`. */
function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  let line = 1;
  const pattern =
    /\n|#[^\n]*|"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|[;{}]|(?:\$\{\w*\}|\\.|[^\s;{}"'\\])(?:\$\{\w*\}|\\.|[^\s;{}\\])*/gs;
  for (const match of text.matchAll(pattern)) {
    const [found, double, single] = match;
    if (found === '\n') line++;
    else if (!found.startsWith('#')) {
      const quoted = double ?? single;
      tokens.push({ text: unescaped(quoted ?? found), line, isQuoted: quoted !== undefined });
      line += quoted?.split('\n').length ?? 1;
      line--;
    }
  }
  tokens.push({ text: '', line, isQuoted: false });
  return tokens;
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

/** Resolves escaped quotes, backslashes and line breaks. Other backslashes belong to regular expressions. */
function unescaped(text: string): string {
  return text.includes('\\') ? text.replace(/\\(["'\\nrt])/g, (_, sign: string) => ESCAPES[sign] ?? sign) : text;
}

function readBlock(
  tokens: readonly Token[],
  position: { at: number; depth: number },
  context: string,
  path: string,
  files: ConfigFiles,
): Directive[] {
  const directives: Directive[] = [];
  const isNested = position.depth > 0;
  for (;;) {
    const words: Token[] = [];
    let token = tokens[position.at++]!;
    const isSign = () => !token.isQuoted && /^[;{}]?$/.test(token.text);
    while (!isSign()) {
      words.push(token);
      token = tokens[position.at++]!;
    }
    const place = `${path}:${token.line}`;
    const [first, ...rest] = words;
    if (first === undefined) {
      if (token.text === '}' && isNested) {
        position.depth--;
        return directives;
      }
      if (token.text === '' && !isNested) return directives;
      if (token.text === '') throw new ConfigError(`unexpected end of file, expecting "}" in ${place}`);
      throw new ConfigError(`unexpected "${token.text}" in ${place}`);
    }
    if (token.text === '') throw new ConfigError(`unexpected end of file, expecting ";" or "}" in ${place}`);
    if (token.text === '}') throw new ConfigError(`unexpected "}" in ${place}`);
    const name = first.text;
    const args = rest.map(({ text }) => text);
    const opens = token.text === '{';
    if (!DATA_BLOCKS.has(context)) check(name, args, context, opens, place);
    if (opens) {
      if (++position.depth > MAX_DEPTH) throw new ConfigError(`too many nested blocks in ${place}`);
      directives.push({ name, args, place, block: readBlock(tokens, position, name, path, files) });
    } else if (name === 'include' && args.length > 0) {
      const wanted = args[0]!.startsWith('/') ? args[0]! : `${files.directory}/${args[0]}`;
      const found = /[*?[]/.test(wanted) ? files.match(wanted) : [wanted];
      for (const file of found) directives.push(...included(file, context, files, place));
    } else directives.push({ name, args, place });
  }
}

/** A missing file is reported with the line that includes it. */
function included(file: string, context: string, files: ConfigFiles, place: string): Directive[] {
  if (files.read(file) === undefined)
    throw new ConfigError(`open() "${file}" failed (2: No such file or directory) in ${place}`);
  const { depth = 0 } = files;
  if (depth > MAX_DEPTH) throw new ConfigError(`open() "${file}" failed (24: Too many open files) in ${place}`);
  return readFile(file, context, { ...files, depth: depth + 1 });
}

/** The directives of all blocks, in the order of the text. */
export function allDirectives(directives: readonly Directive[]): Directive[] {
  return directives.flatMap((each) => [each, ...(DATA_BLOCKS.has(each.name) ? [] : allDirectives(each.block ?? []))]);
}

const UNIT_MS: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
  M: 2_592_000_000,
  y: 31_536_000_000,
};

/** `3s`, `1m30s`, or a number of seconds. @returns undefined for anything else */
export function durationMs(text: string): number | undefined {
  const parts = [...text.matchAll(/(\d{1,9})(ms|[smhdwMy])? ?/g)];
  if (parts.length === 0 || parts.map(([part]) => part).join('') !== text) return undefined;
  return parts.reduce((sum, [, amount, unit = 's']) => sum + Number(amount) * (UNIT_MS[unit] ?? 0), 0);
}

/** `512`, `8k` or `10m`. @returns undefined for anything else */
export function bytesIn(text: string): number | undefined {
  const [, amount, unit = ''] = /^(\d{1,15})([kmg])?$/i.exec(text) ?? [];
  return amount === undefined ? undefined : Number(amount) * (UNIT_BYTES[unit.toLowerCase()] ?? 1);
}

const UNIT_BYTES: Readonly<Record<string, number>> = { k: 1_024, m: 1_048_576, g: 1_073_741_824 };

function check(name: string, args: readonly string[], context: string, opens: boolean, place: string): void {
  const parents = Object.hasOwn(BLOCKS, name) ? BLOCKS[name] : undefined;
  // Within an upstream, `server` is a directive, not a block.
  const isBlock = parents !== undefined && !(name === 'server' && context === 'upstream');
  if (!isBlock && !isSimpleDirective(name)) throw new ConfigError(`unknown directive "${name}" in ${place}`);
  if (isBlock && !parents.split(' ').includes(context))
    throw new ConfigError(`"${name}" directive is not allowed here in ${place}`);
  if (!isBlock && context === 'main' && /^(listen|server_name|root|return|index|proxy_pass)$/.test(name))
    throw new ConfigError(`"${name}" directive is not allowed here in ${place}`);
  if (isBlock && !opens) throw new ConfigError(`directive "${name}" has no opening "{" in ${place}`);
  if (!isBlock && opens) throw new ConfigError(`directive "${name}" is not terminated by ";" in ${place}`);
  const needsOne = /^(listen|root|alias|proxy_pass|include|index|server_name|user|error_log|access_log|pid|\w+_path)$/;
  const hasTooMany = args.length > 1 && /^(root|alias|proxy_pass|include|pid)$/.test(name);
  if ((needsOne.test(name) && args.length === 0) || hasTooMany)
    throw new ConfigError(`invalid number of arguments in "${name}" directive in ${place}`);
  if (name === 'listen' && !/^(unix:.+|(\[.*\]:|[\w.*-]+:)?\d+|[\d.]+|\[.*\]|localhost)$/.test(args[0]!))
    throw new ConfigError(`host not found in "${args[0]}" of the "listen" directive in ${place}`);
}
