/**
 * The descriptions of kinds that `kubernetes-models` lacks. They come from the alpha and beta versions of those kinds in the package
 * `@kubernetes/client-node`, so the fields that were added later have none.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const TYPES =
  /^(certificates\.(ClusterTrustBundle|PodCertificateRequest)|storagemigration\.|resource\.DeviceTaint(Rule|Selector)|meta\.GroupResource$)/;
/** The newest first. */
const VERSIONS = ['V1beta1', 'V1alpha3', 'V1alpha1'];

/** @returns the description of the type, and then those of these fields; undefined for the types of other kinds */
export function previewDescriptions(root: string, typeName: string, fields: readonly string[]): string[] | undefined {
  if (!TYPES.test(typeName)) return undefined;
  const folder = join(root, 'node_modules/@kubernetes/client-node/dist/gen/models');
  const path = VERSIONS.map((version) => join(folder, `${version}${typeName.split('.')[1]}.d.ts`)).find(existsSync);
  const declarations = path === undefined ? '' : readFileSync(path, 'utf8');
  const before = (declaration: string) =>
    prose(new RegExp(`^ *\\* (.*)\\n *\\*/\\n *${declaration}`, 'm').exec(declarations)?.[1] ?? '');
  return [before('export declare class'), ...fields.map((field) => before(`'${field}'`))];
}

/** The generator has escaped quotes, and replaced each line break by a space. */
function prose(comment: string): string {
  return comment.replace(/\\(['"])/g, '$1').replace(/ {2,}/g, '\n\n');
}
