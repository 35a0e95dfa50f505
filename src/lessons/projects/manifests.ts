/** Finds the manifests among a project's files, with their places. */

import { KubectlError, RawExit } from '../../sim/k8s/kubectl/errors.ts';
import { parseManifests } from '../../sim/k8s/kubectl/manifest.ts';
import { withoutByteOrderMark } from '../../sim/lib/bytes.ts';
import { integer, text } from '../../sim/lib/fields.ts';
import type { JsonObject } from '../../sim/lib/is-record.ts';
import type { PlacedText, ProjectFiles } from '../format/lesson/project.ts';
import { excerpt } from '../goals/lack.ts';
import { rowsOf, secondObjectIn } from '../run/manifests/explain.ts';
import { lineOfField } from '../run/manifests/field-lines.ts';
import { onLine, refused, withAdvice, type YamlDocument } from './places.ts';
import { said } from './words.ts';

/** A document may be a List, and so hold several objects. */
export interface Manifest extends YamlDocument {
  readonly objects: readonly JsonObject[];
}

export type ReadManifests =
  | { readonly ok: true; readonly manifests: readonly Manifest[] }
  | { readonly ok: false; readonly problem: PlacedText };

/** More pods would take a trial minutes, and flood the learner's own cluster. */
const MAX_REPLICAS = 100;
const MANIFEST_FILE = /\.(ya?ml|json)$/i;
const TOOL_FILE = /(^|\/)(kustomization|Chart)\.ya?ml$/;
/** A field at the top of a manifest, also if it is misspelt by its case or lacks the space after its colon. */
const MANIFEST_FIELD = /^(kind|metadata|spec)\s*:|(^|[\s{,])"?apiVersion"?\s*:/im;
const MANIFEST_SIGNS = [
  /\bapiVersion"?\s*:\s*["']?([\w.-]+\/)?v\d/i,
  /\b[kK]ind"?\s*:\s*["']?[A-Z]/,
  /^metadata\s*:/im,
  /^spec\s*:/im,
];
/** The settings of kind, k3d, kubeadm, kustomize, Skaffold and kubectl look like objects, but no API server takes them. */
const TOOL_SETTINGS =
  /^apiVersion: *["']?(kind\.x-k8s\.io|k3d\.io|kubeadm\.k8s\.io|\w+\.config\.k8s\.io|skaffold)\/|^kind: *Config\s*$/m;

/**
 * @param present  the files to name if none is a manifest
 * @returns the manifests in the order of their files, or the first mistake
 */
export function readManifests(
  files: ProjectFiles,
  mayBeNone = false,
  present: readonly string[] = Object.keys(files),
): ReadManifests {
  const names = Object.keys(files).sort();
  if (present.length === 0 && !mayBeNone) return { ok: false, problem: said((words) => words.noFiles) };
  const manifests: Manifest[] = [];
  for (const document of names.flatMap((name) => documentsIn(name, files[name] ?? ''))) {
    const second = secondObjectIn(rowsOf(document.text, document.firstLine));
    if (second) return { ok: false, problem: withAdvice(document, second) };
    try {
      const objects = parseManifests(document.text, document.file, true).map(({ object }) => object);
      const flood = tooManyReplicas(document, objects);
      if (flood) return { ok: false, problem: flood };
      if (objects.length > 0) manifests.push({ ...document, objects });
    } catch (error) {
      if (!(error instanceof KubectlError || error instanceof RawExit)) throw error;
      return { ok: false, problem: refused(document, error.message) };
    }
  }
  if (manifests.length > 0 || mayBeNone) return { ok: true, manifests };
  const sorted = present.toSorted();
  const problem = said((words) => words.noManifests(excerpt(sorted.join(', '), 60)));
  return { ok: false, problem: { ...problem, mentions: sorted.map((file) => ({ file })) } };
}

function tooManyReplicas(document: YamlDocument, objects: readonly JsonObject[]): PlacedText | undefined {
  const replicasOf = (object: JsonObject) => integer(object, 'spec', 'replicas');
  const large = objects.find((object) => replicasOf(object) > MAX_REPLICAS);
  if (large === undefined) return undefined;
  const index = lineOfField(document.text, 'spec.replicas');
  return onLine(document, index, (words) => words.replicas(nameOf(large), replicasOf(large)));
}

export function manifestsOf(files: ProjectFiles): ProjectFiles {
  return Object.fromEntries(Object.entries(files).filter(([path]) => hasManifestEnding(path)));
}

export function hasManifestEnding(file: string): boolean {
  return MANIFEST_FILE.test(file);
}

/** For a file that no stage names. One sign is not enough, because the settings of many programs have a field such as `apiVersion` or `kind`. */
export function isManifest(file: string, content: string): boolean {
  return documentsIn(file, content).some(
    (document) => MANIFEST_SIGNS.filter((sign) => sign.test(document.text)).length > 1,
  );
}

export function documentsIn(file: string, content: string): YamlDocument[] {
  const plain = withoutByteOrderMark(content);
  if (!MANIFEST_FILE.test(file) || TOOL_FILE.test(file) || !MANIFEST_FIELD.test(plain)) return [];
  const documents: { firstLine: number; lines: string[] }[] = [{ firstLine: 1, lines: [] }];
  for (const [index, line] of plain.split(/\r?\n/).entries()) {
    if (/^---\s*(#.*)?$/.test(line)) documents.push({ firstLine: index + 2, lines: [] });
    else documents.at(-1)?.lines.push(line);
  }
  return documents
    .map(({ firstLine, lines }) => ({ file, firstLine, text: `${lines.join('\n').replace(/\n$/, '')}\n` }))
    .filter((document) => !TOOL_SETTINGS.test(document.text));
}

/** `deployment/cafe` */
export function nameOf(object: JsonObject): string {
  return `${text(object, 'kind').toLowerCase()}/${text(object, 'metadata', 'name')}`;
}

/** `deployment/default/cafe` */
export function targetOf(object: JsonObject): string {
  return nameOf(object).replace('/', `/${text(object, 'metadata', 'namespace') || 'default'}/`);
}
