/** The files of a built-in chart. */

import { toYaml } from '../../../../../sim/k8s/kubectl/output/yaml.ts';
import { namedTemplates } from '../../../../../sim/k8s/manifests/named-templates.ts';
import type { PublishedChart } from '../../../../../sim/k8s/manifests/published-chart.ts';
import type { Chart, ChartFile } from '../chart.ts';
import { repositories } from './published.ts';

const HELPERS = 'templates/_helpers.tpl';

export function metadataOf({ name, description, home, keywords, versions }: PublishedChart, version: string) {
  const appVersion = versions[version] ?? '';
  return {
    apiVersion: 'v2',
    appVersion,
    description,
    home,
    ...(keywords && { keywords: [...keywords] }),
    name,
    type: 'application',
    version,
  };
}

export function filesOfChart(chart: PublishedChart, version: string): ChartFile[] {
  const files = {
    'Chart.yaml': toYaml(metadataOf(chart, version)),
    'values.yaml': chart.values,
    [HELPERS]: markOf(chart) + namedTemplates(chart.name, chart.longestName),
    ...chart.files(chart.versions[version] ?? ''),
  };
  return Object.entries(files).map(([name, data]) => ({ name, data }));
}

/** The built-in chart that a chart comes from, also after `helm pull` or as a subchart with an alias. */
export function builtInChartOf({ templates }: Chart): PublishedChart | undefined {
  const helpers = templates.find(({ name }) => name === HELPERS)?.data ?? '';
  return repositories.flatMap(({ charts }) => charts).find((chart) => helpers.includes(markOf(chart)));
}

function markOf({ name }: PublishedChart): string {
  return `{{/* The simulator's built-in chart ${name}. It has fewer values than the real one. */}}\n`;
}
