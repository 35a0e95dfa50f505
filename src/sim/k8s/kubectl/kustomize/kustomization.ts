/**
 * Reads and checks a kustomization.yaml, and the files that it names.
 * @source sigs.k8s.io/kustomize/api/types/kustomization.go, api/internal/loader/fileloader.go
 */

import { text } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { isWithin } from '../../../lib/paths.ts';
import type { CommandContext } from '../client.ts';
import { KubectlError, RawExit } from '../errors.ts';
import { resolvePath } from '../paths.ts';
import { catching, type Task } from '../task.ts';
import { decodeKustomization } from './kustomization-fields.ts';

/** A build needs no cluster. `cwd` is the directory of the kustomization at work. */
export type BuildContext = Pick<CommandContext, 'cwd' | 'download' | 'env' | 'fs' | 'stderr'>;

const FILES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
const DEPRECATED = {
  bases: 'resources',
  commonLabels: 'labels',
  patchesJson6902: 'patches',
  patchesStrategicMerge: 'patches',
};
const VERSIONS = new Map([
  ['Kustomization', 'kustomize.config.k8s.io/v1beta1'],
  ['Component', 'kustomize.config.k8s.io/v1alpha1'],
]);

export function* loadKustomization(context: BuildContext): Task<JsonObject> {
  const { cwd, fs } = context;
  const names = (yield* fs.isDirectory(cwd)) ? yield* fs.list(cwd) : [];
  const [file, second] = FILES.filter((name) => names.includes(name));
  if (second !== undefined) throw new KubectlError(`Found multiple kustomization files under: ${cwd}\n`);
  if (file === undefined)
    throw new KubectlError(
      `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${cwd}'`,
    );
  const spec = decodeKustomization(yield* readFile(context, file));
  for (const [field, better] of Object.entries(DEPRECATED))
    if (spec[field] !== undefined)
      context.stderr(
        `# Warning: '${field}' is deprecated. Please use '${better}' instead. Run 'kustomize edit fix' to update your Kustomization automatically.\n`,
      );

  if (Object.keys(spec).every((field) => ['apiVersion', 'kind'].includes(field)))
    throw new KubectlError('kustomization.yaml is empty');
  checkType(spec, cwd);
  return spec;
}

export const kindOfKustomization = (spec: JsonObject) => text(spec, 'kind') || 'Kustomization';

function checkType(spec: JsonObject, directory: string): void {
  const kind = kindOfKustomization(spec);
  const version = VERSIONS.get(kind) ?? VERSIONS.get('Kustomization');
  const errors = [
    ...(VERSIONS.has(kind) ? [] : ['kind should be Kustomization or Component']),
    ...(['', version].includes(text(spec, 'apiVersion')) ? [] : [`apiVersion for ${kind} should be ${version}`]),
  ];
  if (errors.length > 0)
    throw new KubectlError(`Failed to read kustomization file under ${directory}:\n${errors.join('\n')}`);
}

/** A kustomization may read only the files in its own directory and below it. */
export function* readFile(context: BuildContext, name: string): Task<string> {
  const path = resolvePath(context, name);
  if (!(yield* context.fs.exists(path))) throw new KubectlError(missing(path, path));
  if (!isWithin(path, context.cwd)) throw new KubectlError(outsideRootError(path, context.cwd));
  if (yield* context.fs.isDirectory(path)) throw new KubectlError(`'${path}' must resolve to a file`);
  return yield* context.fs.readFile(path);
}

export const missing = (given: string, path: string) =>
  `evalsymlink failure on '${given}' : lstat ${path}: no such file or directory`;

export const outsideRootError = (file: string, root: string) => `security; file '${file}' is not in or below '${root}'`;

/** Rewords the task's error, as each level of a Go program wraps it. */
export function* wrapping<T>(task: Task<T>, reword: (message: string) => string): Task<T> {
  return yield* catching(task, (error) => {
    throw error instanceof KubectlError && !(error instanceof RawExit)
      ? new KubectlError(reword(error.message))
      : error;
  });
}
