/**
 * helm's own files: the list of repositories, and their downloaded indexes.
 * @source helm pkg/helmpath, pkg/repo/v1/repo.go
 */

import { toYaml } from '../../../../../sim/k8s/kubectl/output/yaml.ts';
import { resolvePath } from '../../../../../sim/k8s/kubectl/paths.ts';
import { objects, text } from '../../../../../sim/lib/fields.ts';
import { perform } from '../../../gateway/perform.ts';
import type { HelmRun } from '../run.ts';
import { readYamlMap } from '../templates/format-functions.ts';

export interface Repository {
  readonly name: string;
  readonly url: string;
}

/** Path from a flag, a variable, or the user's home directory. */
function pathOf({ flags, context: { env } }: HelmRun, flag: string, variable: string, usual: string): string {
  return flags.text(flag) || env[variable] || `${env['HOME'] ?? '/root'}/${usual}`;
}

const configPath = (run: HelmRun) =>
  pathOf(run, 'repository-config', 'HELM_REPOSITORY_CONFIG', '.config/helm/repositories.yaml');

export const cachePath = (run: HelmRun): string =>
  pathOf(run, 'repository-cache', 'HELM_REPOSITORY_CACHE', '.cache/helm/repository');

export const cachedIndexPath = (run: HelmRun, name: string): string => `${cachePath(run)}/${name}-index.yaml`;

/** @returns undefined if there is no such file */
export async function readRepositories(run: HelmRun): Promise<readonly Repository[]> {
  const path = resolvePath(run.context, configPath(run));
  if (!(await perform(run.context.fs.exists(path)))) return [];
  const content = readYamlMap(await perform(run.context.fs.readFile(path)));
  return objects(content, 'repositories').map((each) => ({ name: text(each, 'name'), url: text(each, 'url') }));
}

export async function writeRepositories(run: HelmRun, repositories: readonly Repository[]): Promise<void> {
  const entry = ({ name, url }: Repository) => ({
    caFile: '',
    certFile: '',
    insecure_skip_tls_verify: false,
    keyFile: '',
    name,
    pass_credentials_all: false,
    password: '',
    url,
    username: '',
  });
  const content = { apiVersion: '', generated: '0001-01-01T00:00:00Z', repositories: repositories.map(entry) };
  await perform(run.context.fs.writeFile(resolvePath(run.context, configPath(run)), toYaml(content)));
}
