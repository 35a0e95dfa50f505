/** Parses Apache's configuration: directives, sections, includes and modules. Reports the errors that `httpd -t` prints. @source httpd server/config.c */
import { matchesGlob } from '../../lib/regex/glob.ts';
import { validSteadyRegex } from '../../lib/regex/steady-regex.ts';
import type { ContainerFiles } from '../shared/container-files.ts';
import { APACHE_MODULES, BUILT_IN, KNOWN, OTHER_MODULES } from './directives.ts';

export interface ApacheDirective {
  /** In lower case. */
  readonly name: string;
  readonly args: readonly string[];
  /** Content of a section. */
  readonly block?: readonly ApacheDirective[];
  readonly file: string;
  readonly line: number;
}

export type ApacheConfig =
  | { readonly ok: true; readonly directives: readonly ApacheDirective[]; readonly modules: ReadonlySet<string> }
  | { readonly ok: false; readonly error: string };

class ConfigError extends Error {}

interface Reader {
  readonly files: ContainerFiles;
  readonly root: string;
  readonly modules: Set<string>;
  /** Variables of `Define`, and of the environment. */
  readonly values: Map<string, string>;
  /** Nesting level of includes. */
  readonly depth: number;
}

/** @param defined  names given with `-D` */
export function readApacheConfig(
  path: string,
  root: string,
  files: ContainerFiles,
  env: Readonly<Record<string, string>>,
  defined: readonly string[],
): ApacheConfig {
  const values = new Map([...Object.entries(env), ...defined.map((name) => [name, ''] as const)]);
  const reader: Reader = { files, root, modules: new Set(BUILT_IN), values, depth: 0 };
  try {
    const text = files.read(path);
    if (text === undefined) return { ok: false, error: `httpd: ${cannotOpen(path)}` };
    const directives = readText(reader, path, text);
    if (![...reader.modules].some((name) => name.startsWith('mpm_')))
      return { ok: false, error: 'AH00534: httpd: Configuration error: No MPM loaded.' };
    for (const directive of directives) check(directive, reader, 'server');
    return { ok: true, directives, modules: reader.modules };
  } catch (problem) {
    if (problem instanceof ConfigError) return { ok: false, error: problem.message };
    throw problem;
  }
}

const cannotOpen = (path: string) => `Could not open configuration file ${path}: No such file or directory`;

/** Throws an error of the first pass, which reads sections, includes and modules. */
function syntaxError(file: string, line: number, text: string): never {
  throw new ConfigError(`httpd: Syntax error on line ${line} of ${file}: ${text}`);
}

interface Section {
  /** Name as written: `VirtualHost`. */
  readonly title: string;
  readonly args: readonly string[];
  readonly line: number;
  readonly into: ApacheDirective[];
  /** Whether its condition, such as `<IfModule>`, is false. */
  readonly isSkipped: boolean;
}

function readText(reader: Reader, file: string, text: string): ApacheDirective[] {
  const top: ApacheDirective[] = [];
  const open: Section[] = [];
  const lines = text.split('\n');
  for (let at = 0; at < lines.length; at++) {
    const line = at + 1;
    let content = lines[at]!;
    while (content.endsWith('\\') && at + 1 < lines.length) content = content.slice(0, -1) + lines[++at]!;
    content = content.trim();
    if (content === '' || content.startsWith('#')) continue;
    const current = open.at(-1);
    const into = current?.into ?? top;
    const closing = /^<\/([^\s>]+)/.exec(content)?.[1];
    if (closing !== undefined) {
      if (current === undefined) syntaxError(file, line, `</${closing}> without matching <${closing}> section`);
      if (closing.toLowerCase() !== current.title.toLowerCase())
        syntaxError(file, line, `Expected </${current.title}> but saw </${closing}>`);
      open.pop();
      const name = current.title.toLowerCase();
      const outer = open.at(-1)?.into ?? top;
      if (CONDITIONS.has(name)) outer.push(...current.into);
      else outer.push({ name: `<${name}`, args: current.args, block: current.into, file, line: current.line });
      continue;
    }
    const isSkipped = current?.isSkipped === true;
    const opening = /^<([^\s>]+)\s*(.*?)>?$/s.exec(content);
    const words = wordsOf(expand(reader, opening?.[2] ?? content));
    if (opening !== null) {
      const title = opening[1]!;
      const fails = CONDITIONS.has(title.toLowerCase()) && !isConditionTrue(reader, title.toLowerCase(), words);
      open.push({ title, args: words, line, into: [], isSkipped: isSkipped || fails });
      continue;
    }
    if (isSkipped) continue;
    const [name = '', ...args] = words;
    into.push(...directive(reader, { name: name.toLowerCase(), args, file, line }));
  }
  const left = open.at(-1);
  if (left !== undefined) syntaxError(file, left.line, `${file}:${left.line}: <${left.title}> was not closed.`);
  return top;
}

const CONDITIONS: ReadonlySet<string> = new Set(['ifmodule', 'ifdefine', 'ifversion', 'iffile']);

function isConditionTrue({ modules, values, files }: Reader, name: string, words: readonly string[]): boolean {
  const [given = ''] = words;
  const isNegated = given.startsWith('!');
  const wanted = given.replace(/^!/, '');
  const module = wanted.replace(/_module$/, '').replace(/^mod_(.*)\.c$/, '$1');
  const isTrue =
    name === 'ifversion'
      ? isVersion(values.get('HTTPD_VERSION') ?? '2.4.68', words.length > 1 ? wanted : '=', words.at(-1) ?? '')
      : name === 'ifmodule'
        ? modules.has(module)
        : name === 'iffile'
          ? files.stat(wanted) !== undefined
          : values.has(wanted);
  return isTrue !== isNegated;
}

/** @param operator  `=`, `<`, `<=`, `>`, `>=`, or `~` for a regular expression */
function isVersion(own: string, operator: string, wanted: string): boolean {
  if (operator === '~' || wanted.startsWith('/'))
    return validSteadyRegex(wanted.replace(/^\/(.*)\/$/, '$1'))?.test(own) === true;
  const numberOf = (version: string) =>
    `${version}.0.0`.split('.', 3).reduce((sum, part) => sum * 1_000 + Number(part), 0);
  return operator.includes('<=>'.charAt(Math.sign(numberOf(own) - numberOf(wanted)) + 1));
}

function wordsOf(text: string): string[] {
  return Array.from(text.matchAll(/"((?:[^"\\]|\\.)*)"?|'((?:[^'\\]|\\.)*)'?|(\S+)/g), ([, double, single, plain]) =>
    (double ?? single ?? plain ?? '').replace(/\\(["'\\])/g, '$1'),
  );
}

function expand({ values }: Reader, text: string): string {
  return text.replace(/\$\{(\w+)\}/g, (all, name: string) => values.get(name) ?? all);
}

/** Evaluates includes, modules and variables at once; keeps all other directives for the second pass. */
function directive(reader: Reader, found: ApacheDirective): ApacheDirective[] {
  const { name, args, file, line } = found;
  const [first = '', second = ''] = args;
  switch (name) {
    case 'define':
      reader.values.set(first, second);
      return [];
    case 'undefine':
      reader.values.delete(first);
      return [];
    case 'loadmodule': {
      const module = first.replace(/_module$/, '');
      if (!Object.hasOwn(APACHE_MODULES, module) && !OTHER_MODULES.has(module)) {
        const path = absolute(reader, second);
        syntaxError(
          file,
          line,
          `Cannot load ${second} into server: ${path}: cannot open shared object file: No such file or directory`,
        );
      }
      reader.modules.add(module);
      return [];
    }
    case 'include':
    case 'includeoptional':
      return included(reader, found, absolute(reader, first), name === 'includeoptional');
    default:
      return [found];
  }
}

function absolute({ root }: Reader, path: string): string {
  return path.startsWith('/') ? path : `${root}/${path}`;
}

const MAX_DEPTH = 128;

function included(
  reader: Reader,
  { file, line }: ApacheDirective,
  path: string,
  isOptional: boolean,
): ApacheDirective[] {
  const { files, depth } = reader;
  if (depth > MAX_DEPTH) syntaxError(file, line, `Exceeded maximum include directory nesting level of ${MAX_DEPTH}`);
  const directory = path.slice(0, path.lastIndexOf('/'));
  const paths: string[] = [];
  if (/[*?[]/.test(path)) {
    if (files.stat(directory) === undefined && !isOptional)
      syntaxError(
        file,
        line,
        `Include/IncludeOptional: Could not open directory ${directory}: No such file or directory`,
      );
    const names = files.names(directory).filter((name) => matchesGlob(path.slice(directory.length + 1), name));
    paths.push(...names.map((name) => `${directory}/${name}`));
    if (paths.length === 0 && !isOptional)
      syntaxError(
        file,
        line,
        `No matches for the wildcard '${path.slice(directory.length + 1)}' in '${directory}', failing (use IncludeOptional if required)`,
      );
  } else if (files.stat(path)?.kind === 'directory') paths.push(...files.names(path).map((name) => `${path}/${name}`));
  else paths.push(path);
  return paths.flatMap((each) => {
    const text = files.read(each);
    if (text !== undefined) return readText({ ...reader, depth: depth + 1 }, each, text);
    return isOptional ? [] : syntaxError(file, line, cannotOpen(each));
  });
}

type DirectiveContext = 'server' | 'directory';

/** Number of arguments, and the error message for any other number. */
const ARGUMENTS: Readonly<Record<string, readonly [least: number, most: number, problem: string]>> = {
  documentroot: [1, 1, 'takes one argument, Root directory of the document tree'],
  errordocument: [2, 2, 'takes two arguments, Change responses for HTTP errors'],
  listen: [1, 2, 'requires 1 or 2 arguments.'],
  redirect: [
    1,
    3,
    'takes one, two or three arguments, an optional status, then document to be redirected and destination URL',
  ],
  serveradmin: [1, 1, 'takes one argument, The email address of the server administrator'],
  servername: [1, 1, 'takes one argument, The hostname and port of the server'],
};

const OPTIONS =
  /^[+-]?(all|none|indexes|includes|includesnoexec|followsymlinks|symlinksifownermatch|execcgi|multiviews|runscripts)$/i;

/** Second pass: checks that each directive is known, allowed in its context, and has valid arguments. */
function check(found: ApacheDirective, reader: Reader, place: DirectiveContext): void {
  const { name, args, block, file, line } = found;
  const fail = (text: string) => {
    throw new ConfigError(`AH00526: Syntax error on line ${line} of ${file}:\n${text}`);
  };
  const known = KNOWN.get(name);
  const title = known?.name ?? titleIn(reader, found);
  if (known === undefined || !reader.modules.has(known.module)) {
    // The directives of some modules are not listed, so an unknown one may belong to them.
    if (
      known === undefined &&
      [...reader.modules].some((module) => OTHER_MODULES.has(module) && !MODULES_WITHOUT_DIRECTIVES.has(module))
    )
      return;
    fail(
      `Invalid command '${title}', perhaps misspelled or defined by a module not included in the server configuration`,
    );
    return;
  }
  if (known.place !== 'any' && known.place !== place)
    fail(`${title}${block === undefined ? '' : '>'} not allowed here`);
  if (
    block !== undefined &&
    args.length === 0 &&
    name !== '<requireall' &&
    name !== '<requireany' &&
    name !== '<requirenone'
  )
    fail(`${title}> directive requires additional arguments`);
  const [least, most, problem] = ARGUMENTS[name] ?? [0, Number.POSITIVE_INFINITY, ''];
  if (args.length < least || args.length > most) fail(`${title} ${problem}`);
  const [first = ''] = args;
  if (name === 'listen' && !/(^|:)\d+$/.test(first)) fail('Port must be specified');
  if (name === 'listen' && !(portOf(first) > 0 && portOf(first) < 65_536)) fail('Invalid address or port');
  if (name === 'documentroot' && reader.files.stat(absolute(reader, first))?.kind !== 'directory')
    fail(`DocumentRoot '${first}' is not a directory, or is not readable`);
  const illegal = name === 'options' ? args.find((option) => !OPTIONS.test(option)) : undefined;
  if (illegal !== undefined) fail(`Illegal option ${illegal}`);
  const inside: DirectiveContext = name === '<virtualhost' ? 'server' : 'directory';
  for (const each of block ?? []) check(each, reader, inside);
}

/** Modules without directives. */
const MODULES_WITHOUT_DIRECTIVES: ReadonlySet<string> = new Set([
  'authz_host',
  'authz_user',
  'status',
  'socache_shmcb',
  'slotmem_shm',
  'proxy_http',
  'proxy_wstunnel',
  'proxy_connect',
]);

/** The directive's name as written in the file, for error messages. */
function titleIn({ files }: Reader, { file, line, name }: ApacheDirective): string {
  const text = files.read(file)?.split('\n')[line - 1]?.trim() ?? name;
  return /^[^\s>]+/.exec(text)?.[0] ?? name;
}

export function portOf(address: string): number {
  return Number(/(\d+)$/.exec(address)?.[1]);
}
