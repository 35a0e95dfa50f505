/**
 * `helm pull` downloads a chart, `helm package` packs one's own.
 * @source helm pkg/action/pull.go, package.go
 */

import { toYaml } from '../../../../../sim/k8s/kubectl/output/yaml.ts';
import { resolvePath } from '../../../../../sim/k8s/kubectl/paths.ts';
import { text } from '../../../../../sim/lib/fields.ts';
import { perform } from '../../../gateway/perform.ts';
import { chartName, filesOf, isVersion, loadChart } from '../chart.ts';
import { HelmError } from '../errors.ts';
import type { HelmRun } from '../run.ts';
import { readYamlMap } from '../templates/format-functions.ts';
import { packChart, unpackChart } from './archive.ts';
import { checkDependencies } from './dependencies.ts';
import { downloadChart } from './download.ts';

export async function pull(run: HelmRun): Promise<void> {
  for (const reference of run.flags.args) await pullOne(run, reference);
}

async function pullOne(run: HelmRun, reference: string): Promise<void> {
  const { context, flags } = run;
  const { fs } = context;
  const { file, content } = await downloadChart(run, reference);
  const destination = flags.text('destination') || '.';
  if (!flags.is('untar')) {
    if (!(await perform(fs.isDirectory(resolvePath(context, destination)))))
      throw new HelmError(`open ${destination}/${file}: no such file or directory`);
    return perform(fs.writeFile(resolvePath(context, `${destination}/${file}`), content));
  }
  const files = unpackChart(content) ?? [];
  const name = text(readYamlMap(files.find((each) => each.name === 'Chart.yaml')?.data ?? ''), 'name');
  const target = [flags.text('destination'), flags.text('untardir'), name]
    .filter((part) => part !== '' && part !== '.')
    .join('/');
  if (await perform(fs.exists(resolvePath(context, target))))
    throw new HelmError(`failed to untar: a file or directory with the name ${target} already exists`);
  for (const { name: path, data } of files)
    await perform(fs.writeFile(resolvePath(context, `${target}/${path}`), data));
}

export async function pack(run: HelmRun): Promise<void> {
  for (const path of run.flags.args) await packOne(run, path);
}

async function packOne(run: HelmRun, path: string): Promise<void> {
  const { context, flags } = run;
  const { fs } = context;
  const directory = resolvePath(context, path);
  if (!(await perform(fs.exists(directory)))) throw new HelmError(`stat ${path}: no such file or directory`);
  const chart = await loadChart(context, path);
  const [version, appVersion] = [flags.text('version'), flags.text('app-version')];
  if (version !== '' && !isVersion(version)) throw new HelmError('invalid semantic version');
  checkDependencies(chart);
  const metadata = {
    ...chart.metadata,
    ...(version !== '' && { version }),
    ...(appVersion !== '' && { appVersion }),
  };
  const others = (await filesOf(context, directory)).filter(({ name }) => name !== 'Chart.yaml');
  const files = [{ name: 'Chart.yaml', data: toYaml(metadata) }, ...others];
  const destination = flags.text('destination') || '.';
  const target = `${destination === '.' ? context.cwd : destination}/${chartName(chart)}-${text(metadata, 'version')}.tgz`;
  await perform(fs.writeFile(resolvePath(context, target), packChart(chartName(chart), files, context.now())));
  run.out(`Successfully packaged chart and saved it to: ${target}\n`);
}
