/**
 * `kubectl top`, which needs the metrics API.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/top, pkg/metricsutil
 */

import { compareText, nameOf, namespaceOf, objects, record, text } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { alignTabs } from '../../../lib/tabwriter.ts';
import { parseQuantity, quantityMilliValue, quantityValue } from '../../api/quantity.ts';
import { parseSelector } from '../../api/selector.ts';
import { KubectlError } from '../errors.ts';
import type { Session } from '../session.ts';
import type { Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';

interface Usage {
  readonly millicores: number;
  readonly bytes: number;
}

const usageOf = (holder: JsonObject): Usage => ({
  millicores: quantityMilliValue(quantityIn(holder, 'cpu')),
  bytes: quantityValue(quantityIn(holder, 'memory')),
});

function quantityIn(holder: JsonObject, resource: string): string {
  const quantity = text(holder, 'usage', resource) || '0';
  const parsed = parseQuantity(quantity);
  if (!parsed.ok) throw new KubectlError(parsed.error);
  return quantity;
}

const NOT_YET = 'metrics not available yet';

function* metrics(session: Session, resource: string, namespace: string, name: string): Task<JsonObject[]> {
  const selector = session.flags.text('selector');
  const parsed = parseSelector(selector);
  if (!parsed.ok) throw new KubectlError(parsed.error);
  const discovery = yield* session.discovery(true);
  if (!discovery.resources.some((each) => each.group === 'metrics.k8s.io'))
    throw new KubectlError('Metrics API not available');
  const scope = namespace === '' ? '' : `/namespaces/${namespace}`;
  const path = `/apis/metrics.k8s.io/v1beta1${scope}/${resource}${name === '' ? '' : `/${name}`}`;
  const found = yield* session.object({
    method: 'GET',
    path,
    query: selector === '' ? {} : { labelSelector: selector },
  });
  return name === '' ? [...objects(found, 'items')] : [found];
}

const cells = ({ millicores, bytes }: Usage): string[] => [`${millicores}m`, `${Math.floor(bytes / (1024 * 1024))}Mi`];

function checkOrder(session: Session): void {
  if (!['', 'cpu', 'memory'].includes(session.flags.text('sort-by')))
    throw new KubectlError('--sort-by accepts only cpu or memory');
}

function sortRows<T extends { readonly usage: Usage; readonly name: string }>(session: Session, rows: T[]): T[] {
  const sortBy = session.flags.text('sort-by');
  return rows.sort((a, b) => {
    if (sortBy === 'cpu') return b.usage.millicores - a.usage.millicores;
    return sortBy === 'memory' ? b.usage.bytes - a.usage.bytes : compareText(a.name, b.name);
  });
}

const keyOf = (pod: JsonObject) => `${namespaceOf(pod)}/${nameOf(pod)}`;

function* selectedPods(session: Session, namespace: string): Task<ReadonlySet<string>> {
  const path = `/api/v1${namespace === '' ? '' : `/namespaces/${namespace}`}/pods`;
  const selectors = {
    labelSelector: session.flags.text('selector'),
    fieldSelector: session.flags.text('field-selector'),
  };
  const query = Object.fromEntries(Object.entries(selectors).filter(([, selector]) => selector !== ''));
  return new Set(objects(yield* session.object({ method: 'GET', path, query }), 'items').map(keyOf));
}

function* topPods(session: Session): Task<undefined> {
  checkOrder(session);
  const { flags } = session;
  const namespace = flags.is('all-namespaces') ? '' : session.namespace;
  const measured = yield* metrics(session, 'pods', namespace, flags.args[0] ?? '');
  const selected = flags.text('field-selector') === '' ? undefined : yield* selectedPods(session, namespace);
  const found = measured.filter((pod) => selected?.has(keyOf(pod)) ?? true);
  if (found.length === 0) {
    if ((selected ?? (yield* selectedPods(session, namespace))).size > 0) throw new KubectlError(NOT_YET);
    session.err(
      flags.is('all-namespaces') ? 'No resources found\n' : `No resources found in ${session.namespace} namespace.\n`,
    );
    return undefined;
  }
  const perContainer = flags.is('containers');
  const pods = found.map((pod) => {
    const each = objects(pod, 'containers').map(usageOf);
    const usage = { millicores: sum(each.map((one) => one.millicores)), bytes: sum(each.map((one) => one.bytes)) };
    return { pod, name: keyOf(pod), usage };
  });
  const rows = sortRows(session, pods).flatMap(({ pod, usage }) => {
    const first = flags.is('all-namespaces') ? [namespaceOf(pod)] : [];
    if (!perContainer) return [[...first, nameOf(pod), ...cells(usage)]];
    return objects(pod, 'containers').map((container) => [
      ...first,
      nameOf(pod),
      text(container, 'name'),
      ...cells(usageOf(container)),
    ]);
  });
  const header = [
    ...(flags.is('all-namespaces') ? ['NAMESPACE'] : []),
    ...(perContainer ? ['POD', 'NAME'] : ['NAME']),
    'CPU(cores)',
    'MEMORY(bytes)',
  ];
  const total = {
    millicores: sum(pods.map(({ usage }) => usage.millicores)),
    bytes: sum(pods.map(({ usage }) => usage.bytes)),
  };
  const indent = header.slice(2).map(() => '');
  const footer = [
    [...indent, '________', '________'],
    [...indent, ...cells(total)],
  ];
  print(session, header, flags.is('sum') ? [...rows, ...footer] : rows);
  return undefined;
}

function* topNodes(session: Session): Task<undefined> {
  checkOrder(session);
  const { flags } = session;
  const found = yield* metrics(session, 'nodes', '', flags.args[0] ?? '');
  if (found.length === 0) throw new KubectlError(NOT_YET);
  const nodes = yield* session.object({ method: 'GET', path: '/api/v1/nodes' });
  const rows = sortRows(
    session,
    found.map((node) => ({ node, name: nameOf(node), usage: usageOf(node) })),
  ).map(({ name, usage }) => {
    const node = objects(nodes, 'items').find((each) => nameOf(each) === name);
    const available = record(node, 'status', flags.is('show-capacity') ? 'capacity' : 'allocatable');
    const [cpu = '', memory = ''] = cells(usage);
    const percent = (used: number, whole: number): string =>
      whole === 0 ? '<unknown>' : `${Math.trunc((used / whole) * 100)}%`;
    return [
      name,
      cpu,
      percent(usage.millicores, quantityMilliValue(text(available, 'cpu') || '0')),
      memory,
      percent(usage.bytes, quantityValue(text(available, 'memory') || '0')),
    ];
  });
  print(session, ['NAME', 'CPU(cores)', 'CPU(%)', 'MEMORY(bytes)', 'MEMORY(%)'], rows);
  return undefined;
}

function print(session: Session, header: readonly string[], rows: readonly (readonly string[])[]): void {
  const lines = [...(session.flags.is('no-headers') ? [] : [header]), ...rows].map((row) => `${row.join('\t')}\t`);
  session.out(`${alignTabs(lines.join('\n'))}\n`);
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

const topNodeCommand: Subcommand = {
  name: 'node',
  aliases: ['nodes', 'no'],
  short: 'Display resource (CPU/memory) usage of nodes',
  usage: 'kubectl top node [NAME | -l label] [options]',
  examples: [
    ['Find the node that uses most memory', 'kubectl top node --sort-by=memory'],
    ['Show one node', 'kubectl top node node-1'],
  ],
  flags: [
    'no-headers=false',
    "l selector=''",
    'show-capacity=false',
    'show-swap=false',
    "sort-by=''",
    'use-protocol-buffers=true',
  ],
  completes: { namesOf: 'nodes' },
  run: topNodes,
};

const topPodCommand: Subcommand = {
  name: 'pod',
  aliases: ['pods', 'po'],
  short: 'Display resource (CPU/memory) usage of pods',
  usage: 'kubectl top pod [NAME | -l label] [options]',
  examples: [
    ['Find the pod that uses most CPU in all namespaces', 'kubectl top pod -A --sort-by=cpu'],
    ['Compare the pods with a label', 'kubectl top pod -l app=web --sort-by=memory'],
    ['Show each container of a pod', 'kubectl top pod menu --containers'],
  ],
  flags: [
    'A all-namespaces=false',
    'containers=false',
    "field-selector=''",
    'no-headers=false',
    "l selector=''",
    'show-swap=false',
    "sort-by=''",
    'sum=false',
    'use-protocol-buffers=true',
  ],
  completes: { namesOf: 'pods' },
  run: topPods,
};

export const topCommand: Subcommand = {
  name: 'top',
  suggestedFor: ['stats'],
  short: 'Display resource (CPU/memory) usage',
  usage: 'kubectl top [flags] [options]',
  examples: [
    ['Show the CPU and memory in use on each node', 'kubectl top node'],
    ['Find the pod that uses most CPU', 'kubectl top pod -A --sort-by=cpu'],
  ],
  subcommands: [topNodeCommand, topPodCommand],
};
