/**
 * `helm repo`: adds, updates, lists and removes chart repositories, and writes the index of one's own.
 * @source helm pkg/cmd/repo_add.go, repo_update.go, repo_list.go, repo_remove.go, repo_index.go
 */

import { resolvePath } from '../../../../../sim/k8s/kubectl/paths.ts';
import { errorMessage } from '../../../../../sim/lib/engine/error-message.ts';
import { goQuote } from '../../../../../sim/lib/go-quote.ts';
import { toJson } from '../../../../../sim/lib/json-text.ts';
import { perform } from '../../../gateway/perform.ts';
import { contentOf, packedChart } from '../chart.ts';
import { HelmError, NotSimulated } from '../errors.ts';
import { columns, printAs } from '../releases/reports.ts';
import type { HelmRun } from '../run.ts';
import { readYamlMap } from '../templates/format-functions.ts';
import { entryOf, type IndexEntry, indexText, readIndex } from './chart-index.ts';
import { downloadIndex } from './download.ts';
import {
  cachedIndexPath,
  cachePath,
  type Repository,
  readRepositories,
  writeRepositories,
} from './repository-files.ts';

export async function repo(run: HelmRun): Promise<void> {
  const command = { add, index, list, remove, update }[run.command.slice('repo '.length)];
  await command?.(run);
}

async function add(run: HelmRun): Promise<void> {
  const { flags } = run;
  const [name = '', url = ''] = flags.args;
  if (name.includes('/'))
    throw new HelmError(`repository name (${name}) contains '/', please specify a different name without '/'`);
  const known = await readRepositories(run);
  const same = known.find((each) => each.name === name);
  if (same !== undefined && !flags.is('force-update')) {
    if (same.url !== url)
      throw new HelmError(`repository name (${name}) already exists, please specify a different name`);
    return run.out(`${goQuote(name)} already exists with the same configuration, skipping\n`);
  }
  await refresh(run, { name, url });
  const others = known.map((each) => (each.name === name ? { name, url } : each));
  await writeRepositories(run, same === undefined ? [...known, { name, url }] : others);
  run.out(`${goQuote(name)} has been added to your repositories\n`);
}

/** Downloads the index of a repository and keeps it for `search` and `install`. */
async function refresh(run: HelmRun, { name, url }: Repository): Promise<void> {
  const { content, index: charts } = await downloadIndex(run, url);
  const write = (path: string, text: string) => perform(run.context.fs.writeFile(resolvePath(run.context, path), text));
  await write(cachedIndexPath(run, name), content);
  await write(`${cachePath(run)}/${name}-charts.txt`, [...charts.keys()].map((chart) => `${chart}\n`).join(''));
}

async function update(run: HelmRun): Promise<void> {
  const known = await readRepositories(run);
  if (known.length === 0) throw new HelmError('no repositories found. You must add one before updating');
  const { args } = run.flags;
  const unknown = args.find((name) => !known.some((each) => each.name === name));
  if (unknown !== undefined)
    throw new HelmError(`no repositories found matching '${unknown}'.  Nothing will be updated`);
  await updateAll(
    run,
    known.filter(({ name }) => args.length === 0 || args.includes(name)),
  );
}

/** @throws HelmError if a repository does not answer */
export async function updateAll(run: HelmRun, repositories: readonly Repository[]): Promise<void> {
  run.out('Hang tight while we grab the latest from your chart repositories...\n');
  const failed: string[] = [];
  for (const each of repositories) {
    try {
      await refresh(run, each);
      run.out(`...Successfully got an update from the ${goQuote(each.name)} chart repository\n`);
    } catch (error) {
      if (error instanceof NotSimulated) throw error;
      const problem = errorMessage(error).replace(/^looks like .*? cannot be reached: /, '');
      run.out(
        `...Unable to get an update from the ${goQuote(each.name)} chart repository (${each.url}):\n\t${problem}\n`,
      );
      failed.push(each.url);
    }
  }
  if (failed.length > 0) throw new HelmError(`failed to update the following repositories: [${failed.join(' ')}]`);
  run.out('Update Complete. ⎈Happy Helming!⎈\n');
}

async function list(run: HelmRun): Promise<void> {
  const known = await readRepositories(run);
  if (known.length === 0 && run.flags.text('output') === 'table')
    return run.context.stderr('no repositories to show\n');
  const heading = run.flags.is('no-headers') ? [] : [['NAME', 'URL']];
  printAs(run, known, () => columns([...heading, ...known.map(({ name, url }) => [name, url])]));
}

async function remove(run: HelmRun): Promise<void> {
  for (const name of run.flags.args) {
    const known = await readRepositories(run);
    if (known.length === 0) throw new HelmError('no repositories configured');
    if (!known.some((each) => each.name === name)) throw new HelmError(`no repo named ${goQuote(name)} found`);
    await writeRepositories(
      run,
      known.filter((each) => each.name !== name),
    );
    for (const path of [cachedIndexPath(run, name), `${cachePath(run)}/${name}-charts.txt`])
      await run.context.remove(resolvePath(run.context, path));
    run.out(`${goQuote(name)} has been removed from your repositories\n`);
  }
}

/** Writes index.yaml for the packed charts in a directory and its subdirectories. */
async function index(run: HelmRun): Promise<void> {
  const { context, flags } = run;
  const { fs } = context;
  const directory = resolvePath(context, flags.args[0] ?? '');
  if (!(await perform(fs.isDirectory(directory))))
    throw new HelmError(`open ${directory}/index.yaml: no such file or directory`);
  const base = flags.text('url').replace(/\/*$/, '/').replace(/^\/$/, '');
  const entries: IndexEntry[] = [];
  const below = await perform(fs.list(directory));
  for (const name of below.concat(await namesBelow(run, directory, below))) {
    if (!name.endsWith('.tgz')) continue;
    const content = await contentOf(context, `${directory}/${name}`);
    entries.push(entryOf(packedChart(content, name).metadata, `${base}${name}`, content, context.now()));
  }
  const merged = flags.text('merge') === '' ? [] : await entriesOf(run, flags.text('merge'));
  const isNew = (old: IndexEntry) =>
    !entries.some((entry) => entry['name'] === old['name'] && entry['version'] === old['version']);
  const yaml = indexText([...entries, ...merged.filter(isNew)], context.now());
  await perform(fs.writeFile(`${directory}/index.yaml`, flags.is('json') ? toJson(readYamlMap(yaml)) : yaml));
}

async function namesBelow(run: HelmRun, directory: string, names: readonly string[]): Promise<string[]> {
  const { fs } = run.context;
  const found: string[] = [];
  for (const name of names)
    if (await perform(fs.isDirectory(`${directory}/${name}`)))
      found.push(...(await perform(fs.list(`${directory}/${name}`))).map((inner) => `${name}/${inner}`));
  return found;
}

/** Entries of an existing index, for `--merge`. */
async function entriesOf(run: HelmRun, path: string): Promise<IndexEntry[]> {
  const file = resolvePath(run.context, path);
  if (!(await perform(run.context.fs.exists(file)))) return [];
  return [...readIndex(await perform(run.context.fs.readFile(file))).values()].flat();
}
