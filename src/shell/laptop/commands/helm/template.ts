/**
 * `helm template`: renders a chart without a cluster.
 * @source helm pkg/cmd/template.go
 */

import { resolvePath } from '../../../../sim/k8s/kubectl/paths.ts';
import { matchesGlob } from '../../../../sim/lib/regex/glob.ts';
import { perform } from '../../gateway/perform.ts';
import { HelmError } from './errors.ts';
import { prepareInstall } from './prepare.ts';
import { splitManifests } from './releases/manifests.ts';
import { BadChart } from './resources-of-chart.ts';
import type { HelmRun } from './run.ts';

export async function template(run: HelmRun): Promise<void> {
  const { flags } = run;
  let rendered: Awaited<ReturnType<typeof prepareInstall>>;
  try {
    rendered = await prepareInstall(run, { name: 'release-name', isTemplate: true });
  } catch (error) {
    if (!(error instanceof BadChart)) throw error;
    if (!flags.is('debug')) throw new HelmError(`${error.message}\n\nUse --debug flag to render out invalid YAML`);
    run.out(`${error.manifest.trim()}\n`);
    throw error;
  }
  const { manifest, hooks, name } = rendered;
  const shown = flags.is('no-hooks')
    ? []
    : hooks.filter(({ events }) => !flags.is('skip-tests') || !events.includes('test'));
  const text = `${manifest.trim()}\n${shown.map((hook) => `---\n# Source: ${hook.path}\n${hook.manifest}\n`).join('')}`;
  if (flags.text('output-dir') !== '') return writeFiles(run, text, flags.is('release-name') ? `${name}/` : '');
  if (flags.given('show-only').length === 0) return run.out(text);
  for (const wanted of flags.given('show-only')) {
    const found = splitManifests(text).filter((document) => {
      const path = /# Source: [^/]+\/(.+)/.exec(document)?.[1];
      return path !== undefined && matchesGlob(wanted, path);
    });
    if (found.length === 0) throw new HelmError(`could not find template ${wanted} in chart`);
    run.out(found.map((document) => `---\n${document}\n`).join(''));
  }
}

/** `--output-dir`: writes one file per template, with the chart's paths. */
async function writeFiles(run: HelmRun, text: string, below: string): Promise<void> {
  const files = new Map<string, string>();
  for (const document of splitManifests(text)) {
    const target = `${run.flags.text('output-dir')}/${below}${/^# Source: (.*)/.exec(document)?.[1] ?? ''}`;
    files.set(target, `${files.get(target) ?? ''}---\n${document}\n`);
    run.out(`wrote ${target}\n`);
  }
  for (const [path, content] of files) await perform(run.context.fs.writeFile(resolvePath(run.context, path), content));
  run.out('\n');
}
