/**
 * Renders a chart with its values into a release's manifests, hooks and notes.
 * @source helm pkg/action/action.go (renderResources)
 */
import { compareText, text } from '../../../../sim/lib/fields.ts';
import { type Chart, chartName, definitionsOf, isInRange } from './chart.ts';
import { droppedValuesNotice, hasBuiltInChart, recordReads } from './dropped-values.ts';
import { HelmError, NotSimulated } from './errors.ts';
import type { Values } from './merge-maps.ts';
import { sortManifests } from './releases/manifests.ts';
import type { Hook } from './releases/release.ts';
import type { HelmRun } from './run.ts';
import { type RenderOptions, renderTemplates } from './templates/render.ts';
import { type Capabilities, type ReleaseData, templatesOf } from './templates/template-data.ts';

import { copyOf } from './values.ts';

export interface Rendered {
  readonly hooks: readonly Hook[];
  readonly manifest: string;
  readonly notes: string;
}

export interface RenderRequest {
  readonly chart: Chart;
  /** Values of the chart including its subcharts. */
  readonly values: Values;
  readonly release: ReleaseData;
  readonly capabilities: Capabilities;
  readonly lookup: RenderOptions['lookup'];
}

const sourced = (path: string, content: string): string => `---\n# Source: ${path}\n${content}\n`;

/** A chart with a rendering error or invalid YAML; `--debug` prints the rendered files. */
export class BadChart extends HelmError {
  readonly manifest: string;
  constructor(message: string, manifest: string) {
    super(message);
    this.manifest = manifest;
  }
}

/** @throws BadChart */
export async function renderChart(run: HelmRun, request: RenderRequest): Promise<Rendered> {
  const { chart, values, release, capabilities, lookup } = request;
  const wanted = text(chart.metadata, 'kubeVersion');
  if (wanted !== '' && !isInRange(wanted, capabilities.plainVersion ?? capabilities.version))
    throw new BadChart(
      `chart requires kubeVersion: ${wanted} which is incompatible with Kubernetes ${capabilities.version}`,
      '',
    );
  const read = new Set<string>();
  const templates = () => {
    const copy = copyOf(values);
    if (hasBuiltInChart(chart)) recordReads(copy, read);
    return templatesOf(chart, copy, release, capabilities);
  };
  const files = await renderTemplates(templates, {
    environment: () => run.environment(),
    lookup,
  }).catch((error: unknown) => {
    throw error instanceof HelmError && !(error instanceof NotSimulated) ? new BadChart(error.message, '') : error;
  });
  run.context.stderr(droppedValuesNotice(chart, values, read));
  const notes: string[] = [];
  for (const [name, content] of [...files].sort(([a], [b]) => compareText(a, b))) {
    if (!name.endsWith('NOTES.txt')) continue;
    if (run.flags.is('render-subchart-notes') || name === `${chartName(chart)}/templates/NOTES.txt`)
      notes.push(content);
    files.delete(name);
  }
  const definitions = run.flags.is('include-crds') ? definitionsOf(chart) : [];
  const hidesSecrets = run.flags.is('hide-secret');
  try {
    const { hooks, manifests } = sortManifests(files, run.warn);
    const parts = [
      ...definitions.map(({ name, data }) => sourced(name, data)),
      ...manifests.map(({ path, content, kind }) =>
        sourced(path, hidesSecrets && kind === 'Secret' ? '# HIDDEN: The Secret output has been suppressed' : content),
      ),
    ];
    return { hooks, manifest: parts.join(''), notes: notes.filter((each) => each !== '').join('\n') };
  } catch (error) {
    if (!(error instanceof HelmError)) throw error;
    const all = [...files].filter(([, content]) => content.trim() !== '');
    throw new BadChart(error.message, all.map(([name, content]) => sourced(name, content)).join(''));
  }
}
