/** The chart repositories and registries of the Internet, to which the simulation has no access. */

import type { PublishedChart } from '../../../../../sim/k8s/manifests/published-chart.ts';
import { HelmError, NotSimulated } from '../errors.ts';
import { packChart } from './archive.ts';
import { filesOfChart, metadataOf } from './chart-files.ts';
import { indexText } from './chart-index.ts';
import { repositories, SHARED_HOSTS } from './published.ts';

const PUBLISHED_MS = Date.UTC(2025, 11, 1);

/**
 * The file at a URL: the index of a repository or a packed chart.
 * @returns undefined if no built-in repository is on that host
 * @throws HelmError if the server exists, but not the file
 */
export function publishedFile(url: string): string | undefined {
  const [base = '', file = ''] = split(url);
  const repository = repositories.find(({ urls }) => urls.includes(base));
  if (repository === undefined) {
    const host = /^\w+:\/\/[^/]+/.exec(url)?.[0] ?? '';
    if (SHARED_HOSTS.test(url)) throw absentRepository(url);
    if (repositories.some(({ urls }) => urls.some((each) => each.startsWith(`${host}/`)))) throw missing(url);
    return undefined;
  }
  if (file === 'index.yaml') return indexText(entriesOf(repository.charts), PUBLISHED_MS);
  for (const chart of repository.charts)
    for (const version of Object.keys(chart.versions))
      if (file === `${chart.name}-${version}.tgz`)
        return packChart(chart.name, filesOfChart(chart, version), PUBLISHED_MS);
  throw missing(url);
}

const split = (url: string) => /^(.*?)\/+([^/]*)$/.exec(url)?.slice(1) ?? [];

const missing = (url: string) => new HelmError(`failed to fetch ${url} : 404 Not Found`);

function entriesOf(charts: readonly PublishedChart[]) {
  const created = new Date(PUBLISHED_MS).toISOString();
  return charts.flatMap((chart) =>
    Object.keys(chart.versions).map((version) => ({
      ...metadataOf(chart, version),
      created,
      urls: [`${chart.name}-${version}.tgz`],
    })),
  );
}

/** Versions of a built-in chart, newest first; none if the chart is not built in. */
export function publishedVersions(repositoryUrl: string, name: string): readonly string[] {
  const base = repositoryUrl.replace(/\/+$/, '');
  const charts = repositories.find(({ urls }) => urls.includes(base))?.charts;
  return Object.keys(charts?.find((chart) => chart.name === name)?.versions ?? {});
}

/** The charts that a repository really has, but that are not built in. */
export function absentCharts(repositoryUrl: string): readonly string[] {
  const base = repositoryUrl.replace(/\/+$/, '');
  return repositories.find(({ urls }) => urls.includes(base))?.absent?.split(' ') ?? [];
}

/** The newest version of each built-in chart, as Artifact Hub lists them. */
export function publishedCharts() {
  return repositories.flatMap(({ name: repository, urls: [url = ''], charts }) =>
    charts.map(({ name, description, versions }) => {
      const [[version, appVersion] = ['', '']] = Object.entries(versions);
      return { name, description, version, appVersion, repository, url };
    }),
  );
}

export function absentRepository(url: string): NotSimulated {
  const known = repositories.map(({ urls }) => urls[0]).join(', ');
  return new NotSimulated(`the chart repository ${split(url)[0]}. Built in are ${known}`);
}
