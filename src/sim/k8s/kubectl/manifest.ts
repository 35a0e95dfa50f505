/**
 * Reads manifests from `-f FILE`, `-f DIRECTORY` and `-f -`: YAML or JSON, with several documents, and Lists split into their items.
 * The error messages are those of kubectl's YAML parser.
 * @source staging/src/k8s.io/cli-runtime/pkg/resource/visitor.go, builder.go
 */

import { withoutByteOrderMark } from '../../lib/bytes.ts';
import { list, objects, text } from '../../lib/fields.ts';
import { jsonSyntaxError } from '../../lib/go-json.ts';
import { isRecord, type JsonObject } from '../../lib/is-record.ts';
import { compactJson } from '../../lib/json-text.ts';
import { isInternetName } from '../../lib/network/internet-name.ts';
import { baseName } from '../../lib/paths.ts';
import { matchesGlob } from '../../lib/regex/glob.ts';
import { YamlError } from '../../lib/yaml/cursor.ts';
import { splitYamlDocuments } from '../../lib/yaml/documents.ts';
import { MAX_DEPTH, MAX_YAML_BYTES, YAML_TOO_DEEP, YAML_TOO_LARGE } from '../../lib/yaml/nodes.ts';
import { parseYaml } from '../../lib/yaml/values.ts';
import { decodeObject } from '../api/encoding/decode.ts';
import type { CommandContext } from './client.ts';
import { KubectlError, RawExit, throwAll } from './errors.ts';
import { resolvePath } from './paths.ts';
import { catching, type Task } from './task.ts';
import { validationError } from './validation.ts';

export interface Manifest {
  readonly object: JsonObject;
  /** Name in error messages: `STDIN`, `web.yaml`. */
  readonly source: string;
  /** True for an item of a List. */
  readonly listed?: true;
}

export interface ReadOptions {
  /** Include subdirectories. */
  readonly recursive: boolean;
  /** Check apiVersion and kind first, like the commands with --validate. */
  readonly validate: boolean;
}

/** Reports all missing files before anything else is read. */
export function* checkPaths(context: CommandContext, files: readonly string[]): Task<void> {
  const missing: KubectlError[] = [];
  for (const file of files) {
    if (file === '-' || /^https?:|[*?[]/.test(file) || (yield* context.fs.exists(resolvePath(context, file)))) continue;
    missing.push(new KubectlError(`the path "${file}" does not exist`));
  }
  throwAll(missing);
}

/** The manifests of all files in order. An error takes the place of an unreadable manifest and ends its file. */
export function* readManifests(
  context: CommandContext,
  files: readonly string[],
  options: ReadOptions,
): Task<(Manifest | KubectlError)[]> {
  const manifests: (Manifest | KubectlError)[] = [];
  for (const file of files) {
    if (file === '-') {
      manifests.push(...readable(yield* context.readStdin(), 'STDIN', options.validate));
      continue;
    }
    if (/^https?:\/\//.test(file)) {
      const published = context.download?.(file);
      if (published !== undefined) {
        manifests.push(...readable(published, file, options.validate));
        continue;
      }
      const host = file.replace(/^https?:\/\//, '').replace(/[/:].*$/, '');
      if (isInternetName(host))
        throw new RawExit(`not simulated: the Internet. ${file} is not built in; write the file yourself`, 64);
      throw new KubectlError(`unable to read URL "${file}": dial tcp: lookup ${host}: no such host`);
    }
    for (const path of yield* expand(context, file, options.recursive)) {
      manifests.push(...readable(yield* context.fs.readFile(resolvePath(context, path)), path, options.validate));
    }
  }
  return manifests;
}

function readable(content: string, source: string, validate: boolean): (Manifest | KubectlError)[] {
  const found: (Manifest | KubectlError)[] = [];
  try {
    for (const manifest of manifestsIn(content, source, validate)) found.push(manifest);
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    found.push(error);
  }
  return found;
}

function* expand(context: CommandContext, file: string, recursive: boolean): Task<string[]> {
  const path = resolvePath(context, file);
  if (!(yield* context.fs.exists(path))) {
    return yield* glob(context, file);
  }
  if (!(yield* context.fs.isDirectory(path))) return [file];
  const found: string[] = [];
  for (const name of yield* context.fs.list(path)) {
    const child = `${file.replace(/\/+$/, '')}/${name}`;
    if (yield* context.fs.isDirectory(resolvePath(context, child))) {
      if (recursive) found.push(...(yield* catching(expand(context, child, true), () => [])));
    } else if (/\.(json|yaml|yml)$/.test(name)) found.push(child);
  }
  if (found.length === 0) {
    throw new KubectlError(`error reading [${file}]: recognized file extensions are [.json .yaml .yml]`);
  }
  return found;
}

function* glob(context: CommandContext, pattern: string): Task<string[]> {
  const slash = pattern.lastIndexOf('/');
  const directory = slash === -1 ? '.' : pattern.slice(0, slash);
  const resolved = resolvePath(context, directory);
  const names = (yield* context.fs.exists(resolved)) ? yield* context.fs.list(resolved) : [];
  const found = names.filter((name) => matchesGlob(baseName(pattern), name));
  if (found.length === 0) throw new KubectlError(`the path "${pattern}" does not exist`);
  return found.map((name) => (slash === -1 ? name : `${directory}/${name}`));
}

/** The manifests in a text. @param validate  see `ReadOptions` */
export function parseManifests(content: string, source: string, validate = false): Manifest[] {
  return [...manifestsIn(content, source, validate)].map(orThrow);
}

function orThrow(found: Manifest | KubectlError): Manifest {
  if (found instanceof KubectlError) throw found;
  return found;
}

/** After an object that cannot be decoded, reading continues; after a syntax error, it stops. */
function* manifestsIn(content: string, source: string, validate: boolean): Generator<Manifest | KubectlError> {
  if (content.length > MAX_YAML_BYTES) throw new RawExit(`${YAML_TOO_LARGE}; split ${source}`, 64);
  for (const part of documentsOf(withoutByteOrderMark(content).replace(/\p{Cs}/gu, '\uFFFD'), source)) {
    if (part === null || part === undefined) continue;
    if (validate) {
      const problem = problemsOf(part);
      if (problem !== '') throw validationError(source, problem);
    }
    try {
      yield* accept(part, source);
    } catch (error) {
      if (!(error instanceof KubectlError)) throw error;
      yield error;
    }
  }
}

function* documentsOf(content: string, source: string): Generator<unknown> {
  const looksLikeJson = /^\s*\{/.test(content);
  const values = looksLikeJson ? jsonDocuments(content) : undefined;
  if (values !== undefined) {
    if (isDeeperThan(MAX_DEPTH, values)) throw new RawExit(`${YAML_TOO_DEEP}, in ${source}`, 64);
    yield* values;
    return;
  }
  const problem = looksLikeJson ? jsonSyntaxError(content) : undefined;
  for (const document of yamlDocuments(content, source)) {
    try {
      yield parseYaml(document);
    } catch (error) {
      if (!(error instanceof YamlError)) throw error;
      if (error.message === YAML_TOO_DEEP) throw new RawExit(`${YAML_TOO_DEEP}, in ${source}`, 64);
      const { offset, message } = problem ?? { offset: 0, message: '' };
      const json = offset === 0 ? 'unexpected EOF' : `json: offset ${offset}: ${message}`;
      const yaml = `error converting YAML to JSON: yaml: ${error.message}`;
      throw new KubectlError(`error parsing ${source}: ${problem === undefined ? yaml : json}`);
    }
  }
}

function isDeeperThan(depth: number, value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return depth < 0 || Object.values(value).some((item) => isDeeperThan(depth - 1, item));
}

function* yamlDocuments(content: string, source: string): Generator<string> {
  const { documents, error } = splitYamlDocuments(content);
  yield* documents;
  if (error !== undefined) throw new KubectlError(`error parsing ${source}: ${error}`);
}

/** @returns what client-side validation finds in one document, or '' */
export function validationProblem(document: string): string {
  // `parseManifests` refuses it with its own message.
  if (document.length > MAX_YAML_BYTES) return '';
  try {
    return problemsOf(parseYaml(document));
  } catch (error) {
    if (error instanceof YamlError) return `yaml: ${error.message}`;
    throw error;
  }
}

/** @source staging/src/k8s.io/kubectl/pkg/validation/schema.go */
function problemsOf(value: unknown): string {
  if (!isRecord(value)) return 'invalid object to validate';
  const found = ['apiVersion', 'kind'].flatMap((name) => {
    const given = value[name];
    if (given === undefined || given === null) return [`${name} not set`];
    return typeof given === 'string' ? [] : [`${name} isn't string type`];
  });
  if (found.length > 0) return found.length === 1 ? (found[0] ?? '') : `[${found.join(', ')}]`;
  if (value['kind'] !== 'List') return '';
  return (
    list(value, 'items')
      .map(problemsOf)
      .find((problem) => problem !== '') ?? ''
  );
}

/** One or several concatenated JSON objects; undefined if the text is not JSON. */
function jsonDocuments(content: string): unknown[] | undefined {
  try {
    return [JSON.parse(content)];
  } catch {
    const parts = content.split(/(?<=\})\s*\n(?=\s*\{)/);
    if (parts.length < 2) return undefined;
    try {
      return parts.map((part): unknown => JSON.parse(part));
    } catch {
      return undefined;
    }
  }
}

function accept(value: unknown, source: string): Manifest[] {
  if (!isRecord(value)) {
    const type = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
    throw new KubectlError(
      `unable to decode "${source}": json: cannot unmarshal ${type} into Go value of type unstructured.detector`,
    );
  }
  const version = value['apiVersion'];
  if (typeof version === 'number' || typeof version === 'boolean') {
    const type = typeof version === 'boolean' ? 'bool' : typeof version;
    const field = 'metadataOnlyObject.TypeMeta.apiVersion of type string';
    throw new KubectlError(
      `unable to decode "${source}": json: cannot unmarshal ${type} into Go struct field ${field}`,
    );
  }
  // In YAML, `name: n` is false and `name: 1` a number, so check the types.
  const { metadata = {} } = value;
  const decoded = decodeObject('meta.ObjectMeta', metadata ?? {});
  if (!decoded.ok) {
    const field = isRecord(metadata) ? 'ObjectMeta.metadata' : 'metadataOnlyObject.metadata';
    const error = decoded.error.replace('Go struct field ObjectMeta', `Go struct field ${field}`);
    throw new KubectlError(
      `unable to decode "${source}": ${error.replace('Go value of type', `Go struct field ${field} of type`)}`,
    );
  }
  if (text(value, 'kind') === '') {
    throw new KubectlError(`unable to decode "${source}": Object 'Kind' is missing in '${compactJson(value)}'`);
  }
  if (text(value, 'kind').endsWith('List') && Array.isArray(value['items'])) {
    return objects(value, 'items').flatMap((item) => accept(item, source).map((each) => ({ ...each, listed: true })));
  }
  return [{ object: value, source }];
}
