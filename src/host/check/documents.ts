/** Finds the objects in the text of a file, each with its line. A document that cannot be read does not hide those after it. */

import { fileNameOf } from '../../platform/path.ts';
import { KubectlError } from '../../sim/k8s/kubectl/errors.ts';
import { parseManifests } from '../../sim/k8s/kubectl/manifest.ts';
import { has, list, text } from '../../sim/lib/fields.ts';
import { isRecord } from '../../sim/lib/is-record.ts';
import { steadyRegex } from '../../sim/lib/regex/steady-regex.ts';
import { YamlError } from '../../sim/lib/yaml/cursor.ts';
import { MAX_YAML_BYTES, readYaml, type YamlNode } from '../../sim/lib/yaml/nodes.ts';
import { pasteMistakeIn } from '../../sim/lib/yaml/paste-mistakes.ts';
import { parseYaml, toValue } from '../../sim/lib/yaml/values.ts';
import { skipReason } from './skips.ts';
import type { Result, SourceObject, SourcePosition } from './verdict.ts';

export interface SourceFile {
  readonly file: string;
  readonly text: string;
  /** It was found in a folder, where other YAML files may be beside the manifests. */
  readonly isFound: boolean;
  /** The value of `--skip` that leaves it out. */
  readonly skip?: string | undefined;
}

/** An object, or already the result for a document that is none. */
export type ParsedDocument = SourceObject | Result;

const NO_OBJECT = { apiVersion: '', kind: '', namespace: '', name: '' };
const NO_KIND = 'it has no kind, so it is not a Kubernetes object';

export function objectsIn(source: SourceFile): ParsedDocument[] {
  if (source.skip !== undefined)
    return [{ file: source.file, line: 1, ...NO_OBJECT, verdict: 'skipped', warnings: [skipReason(source.skip)] }];
  return documentsOf(source.text).flatMap(({ content, line }) => {
    const place = { file: source.file, line };
    const reason =
      source.isFound || isKustomization(source.file, content) ? notAManifest(source.file, content) : undefined;
    if (reason === undefined) return read(content, place).map((each) => (source.isFound ? withSkipHint(each) : each));
    return [{ ...place, ...NO_OBJECT, verdict: 'skipped', warnings: [reason] }];
  });
}

/** A folder may have files of other tools that look like manifests. */
function withSkipHint(found: ParsedDocument): ParsedDocument {
  if ('object' in found || found.refusal === undefined) return found;
  const { hint = `if this file is no manifest: --skip ${found.file}` } = found.refusal;
  return { ...found, refusal: { ...found.refusal, hint } };
}

/** Splits at `---`, and between JSON objects that follow each other. */
function documentsOf(whole: string): { readonly content: string; readonly line: number }[] {
  const isJson = /^\s*\{\s*"/.test(whole);
  const documents = [{ lines: [] as string[], line: 1 }];
  let previous = '';
  whole.split(/\r\n|\r|\n/).forEach((line, index) => {
    if (/^---\s*(#.*)?$/.test(line)) documents.push({ lines: [], line: index + 2 });
    else if (isJson && line.startsWith('{') && previous.endsWith('}'))
      documents.push({ lines: [line], line: index + 1 });
    else documents.at(-1)?.lines.push(line);
    previous = line.trimEnd() || previous;
  });
  return documents.map(({ lines, line }) => ({ content: lines.join('\n'), line }));
}

const TEMPLATE_ACTION = steadyRegex(/\{\{.*\}\}/);

function read(content: string, { file, line }: SourcePosition): ParsedDocument[] {
  try {
    const manifests = parseManifests(content, file, true);
    const lines = manifests.length === 0 ? [] : linesOfObjects(content);
    return manifests.map(({ object }, index) => ({ file, line: line + (lines[index] ?? 0), object }));
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    const items = itemsOf(content);
    const lines = linesOfObjects(content);
    if (items.length > 0)
      return items.flatMap((item, i) => read(JSON.stringify(item), { file, line: line + (lines[i] ?? 0) }));
    // kubectl counts lines from the start of the document, names the file again, and advises a flag that `check` lacks.
    const within = /yaml: line (\d+): /.exec(error.message)?.[1];
    const message = error.message
      .replace(/^(error parsing|error validating|unable to decode) .*?: (error validating data: )?/, '')
      .replace(/yaml: (line \d+: )?/, '')
      .replace(/; if you choose to ignore .*/, '');
    const hint = hintFor(content, line);
    const at = within === undefined ? line + (lines[0] ?? 0) : line + Number(within) - 1;
    const refusal = { code: 0, reason: 'Unreadable', message, ...(hint && { hint }) };
    return [{ file, line: at, ...NO_OBJECT, verdict: 'refused', refusal, warnings: [] }];
  }
}

/** The likely reason why a document that starts at `line` cannot be read. */
function hintFor(content: string, line: number): string | undefined {
  const mistake = pasteMistakeIn(content);
  if (mistake !== undefined) return `line ${line + mistake.line - 1} has ${mistake.problem}`;
  return TEMPLATE_ACTION.test(content)
    ? 'if this is a Helm template: helm template CHART | k8s-descompuesto check -f -'
    : undefined;
}

/** A List may have any size, because each of its items is checked alone. */
function readDocument(content: string): YamlNode {
  const isList = /^(kind|[{ ]{0,8}"kind"): *"?\w*List\b|,"kind":"\w*List"/m.test(content);
  return readYaml(content, isList ? Number.POSITIVE_INFINITY : MAX_YAML_BYTES);
}

/** The items of a List, so that a broken one does not hide the others. */
function itemsOf(content: string): readonly unknown[] {
  const value = unlessBroken(() => toValue(readDocument(content)));
  return text(value, 'kind').endsWith('List') && text(value, 'apiVersion') !== '' ? list(value, 'items') : [];
}

/** The line of the document's object, or those of the items of a List; from 0. */
function linesOfObjects(content: string): number[] {
  const linesOf = (node: YamlNode): number[] => {
    if (node.kind !== 'mapping') return [0];
    const field = (name: string) => node.entries.find(([key]) => key.kind === 'scalar' && key.text === name)?.[1];
    const [kind, items] = [field('kind'), field('items')];
    const isList = kind?.kind === 'scalar' && kind.text.endsWith('List') && items?.kind === 'sequence';
    return isList ? items.items.flatMap(linesOf) : [node.line ?? 0];
  };
  return unlessBroken(() => linesOf(readDocument(content))) ?? [];
}

function isKustomization(file: string, content: string): boolean {
  return /^kustomization\.ya?ml$/.test(fileNameOf(file)) || /^apiVersion: *kustomize\.config\.k8s\.io/m.test(content);
}

/** @returns why a document is not meant for the API server; undefined if it is, or may be */
function notAManifest(file: string, content: string): string | undefined {
  if (content.length > MAX_YAML_BYTES) return /\bapiVersion"?:/.test(content) ? undefined : NO_KIND;
  const value = unlessBroken(() => parseYaml(content));
  if (value === undefined || value === null) return undefined;
  if (isKustomization(file, content))
    return 'not simulated: building a kustomization; to check its result: kubectl kustomize DIR | k8s-descompuesto check -f -';
  const items = [value].flat();
  const isChart = fileNameOf(file) === 'Chart.yaml' && text(value, 'kind') === '';
  const looksLikeOne = items.some(
    (item) => isRecord(item) && ['apiVersion', 'kind', 'metadata'].some((name) => has(item, name)),
  );
  return looksLikeOne && !isChart ? undefined : NO_KIND;
}

function unlessBroken<T>(parse: () => T): T | undefined {
  try {
    return parse();
  } catch (error) {
    if (error instanceof YamlError) return undefined;
    throw error;
  }
}
