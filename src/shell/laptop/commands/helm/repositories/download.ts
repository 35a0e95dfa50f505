/**
 * Finds a chart by its repository and name, its URL, or its reference in an OCI registry, and downloads it.
 * @source helm pkg/downloader/chart_downloader.go, pkg/repo/v1/chartrepo.go
 */

import { resolvePath } from '../../../../../sim/k8s/kubectl/paths.ts';
import { errorMessage } from '../../../../../sim/lib/engine/error-message.ts';
import { texts } from '../../../../../sim/lib/fields.ts';
import { compareVersions } from '../../../../../sim/lib/versions/order.ts';
import { parseVersion } from '../../../../../sim/lib/versions/semver.ts';
import { parseRange } from '../../../../../sim/lib/versions/semver-range.ts';
import { perform } from '../../../gateway/perform.ts';
import { isVersion } from '../chart.ts';
import { HelmError, NotSimulated } from '../errors.ts';
import type { HelmRun } from '../run.ts';
import { type ChartIndex, digestOf, findVersion, type IndexEntry, readIndex } from './chart-index.ts';
import { absentCharts, publishedVersions } from './internet.ts';
import { cachedIndexPath, readRepositories } from './repository-files.ts';

export interface Downloaded {
  /** `shop-0.1.0.tgz` */
  readonly file: string;
  readonly content: string;
}

export async function downloadChart(run: HelmRun, reference: string): Promise<Downloaded> {
  if (reference.startsWith('oci://')) return downloadFromRegistry(run, reference);
  const url = await urlOf(run, reference);
  return { file: url.replace(/.*\//, ''), content: await run.context.fetch(url) };
}

/** `--version`, or any prerelease with `--devel`. */
export function wantedVersion({ flags }: HelmRun): string {
  return flags.text('version').trim() || (flags.is('devel') ? '>0.0.0-0' : '');
}

async function urlOf(run: HelmRun, reference: string): Promise<string> {
  const repositoryUrl = run.flags.text('repo');
  const wanted = wantedVersion(run);
  if (repositoryUrl !== '') {
    const { index } = await downloadIndex(run, repositoryUrl);
    try {
      return chartUrl(repositoryUrl, findVersion(index, reference, wanted, run.warn));
    } catch {
      checkBuiltIn(repositoryUrl, reference, wanted);
      const version = wanted === '' ? '' : ` version "${wanted}"`;
      throw new HelmError(`chart "${reference}"${version} not found in ${repositoryUrl} repository`);
    }
  }
  if (/^\w+:\/\//.test(reference)) return reference;
  const [, repository = '', name = ''] = /^([^/]*)\/(.*)$/.exec(reference) ?? [];
  if (!reference.includes('/'))
    throw new HelmError(`non-absolute URLs should be in form of repo_name/path_to_chart, got: ${reference}`);
  const known = (await readRepositories(run)).find((each) => each.name === repository);
  if (known === undefined) throw new HelmError(`repo ${repository} not found`);
  const index = await cachedIndex(run, repository);
  try {
    return chartUrl(known.url, findVersion(index, name, wanted, run.warn));
  } catch (error) {
    checkBuiltIn(known.url, name, wanted);
    throw new HelmError(
      `chart "${name}" matching ${wanted} not found in ${repository} index. (try 'helm repo update'): ${errorMessage(error)}`,
    );
  }
}

/** The built-in repositories have only some charts, and only their newest versions. */
function checkBuiltIn(repositoryUrl: string, name: string, wanted: string): void {
  if (absentCharts(repositoryUrl).includes(name)) throw new NotSimulated(`the chart ${name}`);
  const versions = publishedVersions(repositoryUrl, name);
  const [newest] = versions;
  if (
    newest === undefined ||
    !/^v?\d+\.\d+\.\d+$/.test(wanted) ||
    compareVersions(parseVersion(wanted), parseVersion(newest)) > 0
  )
    return;
  throw new NotSimulated(`version ${wanted} of the chart ${name}; there is ${versions.join(', ')}`);
}

function chartUrl(repositoryUrl: string, entry: IndexEntry): string {
  const [url = ''] = texts(entry, 'urls');
  return /^\w+:\/\//.test(url) ? url : `${repositoryUrl.replace(/\/+$/, '')}/${url}`;
}

export interface DownloadedIndex {
  readonly content: string;
  readonly index: ChartIndex;
}

/** @throws HelmError if there is no repository */
export async function downloadIndex({ context }: HelmRun, url: string): Promise<DownloadedIndex> {
  try {
    const content = await context.fetch(`${url.replace(/\/+$/, '')}/index.yaml`);
    return { content, index: readIndex(content) };
  } catch (error) {
    if (error instanceof NotSimulated) throw error;
    throw new HelmError(
      `looks like "${url}" is not a valid chart repository or cannot be reached: ${errorMessage(error)}`,
    );
  }
}

/**
 * A registry has no index: the client asks for the tags of the chart and takes the newest one that fits.
 * @source helm pkg/registry/client.go, tag.go
 */
async function downloadFromRegistry(run: HelmRun, reference: string): Promise<Downloaded> {
  const [, repository = '', name = '', tag = ''] = /^(.*)\/([^/:]+)(?::(.*))?$/.exec(reference) ?? [];
  const versions = publishedVersions(repository, name);
  if (versions.length === 0) throw new NotSimulated(`the chart ${reference}`);
  const wanted = tag || wantedVersion(run);
  const version = versions.find((each) => each === wanted) ?? newestFitting(versions, wanted);
  const place = `${repository.slice('oci://'.length)}/${name}`;
  if (version === undefined) {
    checkBuiltIn(repository, name, wanted);
    throw new HelmError(
      isVersion(wanted)
        ? `failed to perform "FetchReference" on source: ${place}:${wanted}: not found`
        : `could not locate a version matching provided version string ${wanted}`,
    );
  }
  const content = await run.context.fetch(`${repository}/${name}-${version}.tgz`);
  run.context.stderr(`Pulled: ${place}:${version}\nDigest: sha256:${digestOf(content)}\n`);
  return { file: `${name}-${version}.tgz`, content };
}

function newestFitting(versions: readonly string[], wanted: string): string | undefined {
  const isAllowed = parseRange(wanted === '' ? '*' : wanted);
  return isVersion(wanted) ? undefined : versions.find((version) => isAllowed(parseVersion(version)));
}

/** The index that `helm repo add` or `helm repo update` downloaded. */
export async function cachedIndex(run: HelmRun, repository: string): Promise<ChartIndex> {
  const path = cachedIndexPath(run, repository);
  if (!(await perform(run.context.fs.exists(resolvePath(run.context, path)))))
    throw new HelmError(`no cached repo found. (try 'helm repo update'): open ${path}: no such file or directory`);
  return readIndex(await perform(run.context.fs.readFile(path)));
}
