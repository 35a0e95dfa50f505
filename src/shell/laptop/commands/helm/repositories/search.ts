/**
 * `helm search`: charts of the added repositories, and of Artifact Hub.
 * @source helm pkg/cmd/search_repo.go, search_hub.go, pkg/cmd/search/search.go
 */

import { errorMessage } from '../../../../../sim/lib/engine/error-message.ts';
import { compareText, text, texts } from '../../../../../sim/lib/fields.ts';
import { goRegex } from '../../../../../sim/lib/regex/go-regex.ts';
import { parseVersion } from '../../../../../sim/lib/versions/semver.ts';
import { parseRange } from '../../../../../sim/lib/versions/semver-range.ts';
import { HelmError, NotSimulated } from '../errors.ts';
import { columns, printAs } from '../releases/reports.ts';
import type { HelmRun } from '../run.ts';
import { type IndexEntry, versionOf } from './chart-index.ts';
import { cachedIndex } from './download.ts';
import { absentCharts, publishedCharts, publishedVersions } from './internet.ts';
import { readRepositories } from './repository-files.ts';

interface SearchResult {
  readonly name: string;
  readonly entry: IndexEntry;
  /** Which of its texts matches: its name, name with repository, description or keywords. */
  readonly score: number;
}

export async function search(run: HelmRun): Promise<void> {
  await (run.command === 'search hub' ? searchHub(run) : searchRepositories(run));
}

async function searchRepositories(run: HelmRun): Promise<void> {
  const { flags } = run;
  const known = await readRepositories(run);
  if (known.length === 0) throw new HelmError('no repositories configured');
  const isAllowed = rangeOf(run);
  const score = scorer(run);
  const found: SearchResult[] = [];
  const lacking: string[] = [];
  const wantsOlder = flags.changed('version') || flags.is('versions');
  for (const { name: repository, url } of known) {
    const index = await cachedIndex(run, repository).catch(() => undefined);
    if (index === undefined) {
      run.log('WARN', 'repo is corrupt or missing', { repo: repository });
      continue;
    }
    const matches = (chart: string) => score([chart, `${repository}/${chart}`]) !== undefined;
    lacking.push(
      ...absentCharts(url)
        .filter(matches)
        .map((chart) => `${repository}/${chart}`),
    );
    for (const [chart, entries] of index) {
      const name = `${repository}/${chart}`;
      if (wantsOlder && matches(chart) && publishedVersions(url, chart).length > 0)
        lacking.push(`older versions of ${name}`);
      const allowed = entries.filter((entry) => isAllowed(versionOf(entry)));
      for (const entry of flags.is('versions') ? allowed : allowed.slice(0, 1)) {
        const place = score([chart, name, text(entry, 'description'), texts(entry, 'keywords').join(' ')]);
        if (place !== undefined) found.push({ name, entry, score: place });
      }
    }
  }
  found.sort((a, b) => a.score - b.score || compareText(a.name, b.name));
  const rows = found.map(({ name, entry }) => ({
    name,
    version: versionOf(entry),
    app_version: text(entry, 'appVersion'),
    description: text(entry, 'description'),
  }));
  if (lacking.length > 0)
    tellLacking(
      run,
      rows,
      lacking.length > 3 ? 'the other charts and versions of these repositories' : lacking.join(', '),
    );
  print(run, rows, ['NAME', 'CHART VERSION', 'APP VERSION', 'DESCRIPTION']);
}

function rangeOf({ flags }: HelmRun): (version: string) => boolean {
  const wanted = flags.text('version') || (flags.is('devel') ? '>0.0.0-0' : '>0.0.0');
  try {
    const isAllowed = parseRange(wanted);
    return (version) => isAllowed(parseVersion(version));
  } catch (error) {
    throw new HelmError(`an invalid version/constraint format: ${errorMessage(error)}`);
  }
}

/** @returns a function that finds the first matching text of a chart */
function scorer({ flags }: HelmRun): (lines: readonly string[]) => number | undefined {
  const term = flags.args.join(' ');
  if (term === '') return () => 0;
  const pattern = flags.is('regexp') ? goRegex(term) : undefined;
  const matches = (line: string) =>
    pattern === undefined ? line.toLowerCase().includes(term.toLowerCase()) : pattern.test(line);
  return (lines) => {
    const place = lines.findIndex(matches);
    return place < 0 ? undefined : place;
  };
}

/** Searches the built-in charts, which stand for Artifact Hub. */
async function searchHub(run: HelmRun): Promise<void> {
  const score = scorer(run);
  const found = publishedCharts().filter(({ name, description }) => score([name, description]) !== undefined);
  const rows = found.map(({ name, repository, version, appVersion, description, url }) => ({
    url: `https://artifacthub.io/packages/helm/${repository}/${name}`,
    version,
    app_version: appVersion,
    description,
    repository: { url, name: repository },
  }));
  const withUrl = run.flags.is('list-repo-url');
  const header = ['URL', 'CHART VERSION', 'APP VERSION', 'DESCRIPTION', ...(withUrl ? ['REPO URL'] : [])];
  tellLacking(run, rows, 'the charts of Artifact Hub that are not built in');
  print(run, rows, header);
}

/** A short list is still of use, but an empty one would deny what exists. */
function tellLacking(run: HelmRun, rows: readonly object[], what: string): void {
  const limit = new NotSimulated(what);
  if (rows.length === 0) throw limit;
  run.context.stderr(`${limit.message}\n`);
}

function print(run: HelmRun, rows: readonly object[], header: readonly string[]): void {
  const { flags } = run;
  if (rows.length === 0 && flags.is('fail-on-no-result')) throw new HelmError('no results found');
  const width = flags.number('max-col-width');
  const fitted = (cell: string) => (cell.length > width ? `${cell.slice(0, width - 3)}...` : cell);
  const cells = (row: object) =>
    Object.values(row).map((value) => fitted(typeof value === 'object' ? String(value.url) : String(value)));
  printAs(run, rows, () =>
    rows.length === 0
      ? 'No results found\n'
      : columns([header, ...rows.map((row) => cells(row).slice(0, header.length))]),
  );
}
