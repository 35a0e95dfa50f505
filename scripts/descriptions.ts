/**
 * Extracts Kubernetes' descriptions of types and fields from the declarations in the package `kubernetes-models`, in the format that
 * `src/sim/k8s/api/encoding/descriptions.ts` reads.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { allKinds, otherVersions } from '../src/sim/k8s/api/kinds.ts';
import { mustTypeSchema, objectTypeOf, typeSchema } from '../src/sim/k8s/api/schema.ts';
import { previewDescriptions } from './preview-descriptions.ts';

/** Folders of groups that are neither in `GROUP/v1` nor in `GROUP.k8s.io/v1`. */
const FOLDERS: Readonly<Record<string, string>> = {
  core: 'v1',
  meta: '../@kubernetes-models/apimachinery/apis/meta/v1',
  intstr: '../@kubernetes-models/apimachinery/util/intstr',
  autoscaling: 'autoscaling/v2',
  scale: 'autoscaling/v1',
  flowcontrol: 'flowcontrol.apiserver.k8s.io/v1',
  rbac: 'rbac.authorization.k8s.io/v1',
};

/** @param root  folder that contains `node_modules` */
export function kubernetesDescriptions(root: string): string {
  const names = new Set<string>();
  for (const { schema } of [...allKinds, ...otherVersions]) addType(names, schema);
  for (const { schema, verbs } of [...allKinds, ...otherVersions])
    if (verbs.includes('list')) names.add(`${schema}List`);
  return ['meta.TypeMeta', 'meta.Time', 'meta.MicroTime', 'intstr.IntOrString', ...names]
    .map((name) => describePreview(root, name) ?? describe(root, name))
    .join('\u0001');
}

function describePreview(root: string, typeName: string): string | undefined {
  const fields = typeSchema(typeName)?.fields.map(({ name }) => name) ?? ['items', 'metadata'];
  const texts = previewDescriptions(root, typeName, fields);
  return texts && [typeName, ...texts].join('\u0002');
}

function addType(names: Set<string>, typeName: string): void {
  if (names.has(typeName)) return;
  names.add(typeName);
  for (const { type } of mustTypeSchema(typeName).fields) {
    const inner = objectTypeOf(type);
    if (inner !== undefined) addType(names, inner);
  }
}

/** Name and description of the type, then the descriptions of its fields in the schema's order. */
function describe(root: string, typeName: string): string {
  const [group = '', goName = ''] = typeName.split('.');
  const folders = [FOLDERS[group] ?? `${group}/v1`, `${group}.k8s.io/v1`];
  // Every type has the two fields of `TypeMeta`, but only `DeleteOptions` describes them.
  const file = `${goName === 'TypeMeta' ? 'DeleteOptions' : goName}.d.ts`;
  const path = folders.map((folder) => join(root, 'node_modules/kubernetes-models', folder, file)).find(existsSync);
  // The package is older than our types, so the newest types and fields have no description.
  if (path === undefined) return typeName;
  const declared = /^((?: \*.*\n)*) \*\/\nexport (?:type .*|interface .*\{\n([\s\S]*?)^\})/m.exec(
    readFileSync(path, 'utf8'),
  );
  const comments = (declared?.[2] ?? '').matchAll(/^ {4}\/\*\*\n((?: {5}\*.*\n)*) {5}\*\/\n {4}"(\w+)"/gm);
  const fields = new Map([...comments].map(([, comment = '', field]) => [field, prose(comment)]));
  const names =
    typeSchema(typeName)?.fields.map(({ name }) => name) ?? (goName.endsWith('List') ? ['items', 'metadata'] : []);
  const own = names.map((name) => fields.get(name) ?? '');
  return [typeName, prose(declared?.[1] ?? ''), ...own].join('\u0002');
}

/** Text of a comment, without its asterisks and the markers that the generator added. */
function prose(comment: string): string {
  const text = comment.replace(/^ *\* ?/gm, '').trim();
  return text.replace(/\n@deprecated$/, '').replaceAll('\\*', '*');
}
