/**
 * kube-state-metrics: watches the objects of the cluster and describes them as metrics. Models kubernetes/kube-state-metrics v2.
 *
 * It stores nothing but its informers' caches; the metrics are computed from them for each scrape.
 */

import { metricsText, OTHER_METRICS } from '../../k8s/api/protocols/prometheus.ts';
import { type ApiClient, createApiClient, inClusterConfig } from '../../k8s/client/api-client.ts';
import { defineInformers, type InformerSet } from '../../k8s/client/informer.ts';
import { klog } from '../../k8s/client/klog.ts';
import { reportUnsimulated } from '../../k8s/client/settings/unsimulated.ts';
import type { RequestEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import { plainServer } from '../../kernel/statechart.ts';
import { flagInt, flagList, flagTable, flagText, parseFlags } from '../../lib/flags/flag-table.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { NOT_FOUND } from '../shared/http.ts';
import { type ContextArgs, clientEvent, exitCleanly, type HttpEvent } from '../shared/program.ts';
import { STORES } from './object-metrics.ts';

interface KubeStateMetrics {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  telemetryPort: number;
  client: ApiClient | undefined;
  /** By path. */
  readonly caches: InformerSet<string>;
}

type Args = ContextArgs<KubeStateMetrics>;

const informers = defineInformers<string>({});
const FLAGS = flagTable({
  int: 'port=8080 telemetry-port=8081 v=0',
  string:
    'host telemetry-host node pod pod-namespace tls-config custom-resource-state-config custom-resource-state-config-file',
  strings:
    'resources namespaces namespaces-denylist metric-allowlist metric-denylist metric-opt-in-list metric-labels-allowlist metric-annotations-allowlist',
  bool: 'track-unscheduled-pods auth-filter use-apiserver-cache custom-resource-state-only',
});

const WITH_EFFECT = /^(port|host|telemetry-(port|host)|resources|namespaces|v|pod|pod-namespace|use-apiserver-cache)$/;

/** Resources that the real program describes besides ours; `--resources` may name them. */
const OTHERS =
  'certificatesigningrequests clusterrolebindings clusterroles configmaps endpoints endpointslices ingressclasses ingresses leases limitranges mutatingadmissionpolicies mutatingadmissionpolicybindings mutatingwebhookconfigurations networkpolicies replicationcontrollers rolebindings roles secrets serviceaccounts storageclasses validatingadmissionpolicies validatingadmissionpolicybindings validatingwebhookconfigurations volumeattachments'.split(
    ' ',
  );

const kubeStateMetricsMachine = plainServer<KubeStateMetrics, HttpEvent>({
  id: 'kube-state-metrics',
  description: "Serves the state of the cluster's objects as Prometheus metrics.",
  state: 'serving',
  start,
  on: {
    REQUEST: ({ context: { me, io }, event }) => io.reply(event.call, answer(me, io, event)),
    SIGTERM: exitCleanly,
    '*': ({ context, event }) => clientEvent(informers, context, event),
  },
});

export const kubeStateMetricsProgram: Program = {
  name: 'kube-state-metrics',
  cpu: { idleMillis: 1, eventUs: 500 },
  machine: kubeStateMetricsMachine,
  init: ({ args, env }): KubeStateMetrics => ({
    args,
    env,
    telemetryPort: 0,
    client: undefined,
    caches: informers.create(),
  }),
};

function start({ context: { me, io } }: Args): void {
  const parsed = parseFlags(FLAGS, me.args);
  const resources = parsed.ok ? flagList(parsed.flags, 'resources') : [];
  const unknown = resources.find((name) => STORES[name] === undefined && !OTHERS.includes(name));
  if (!parsed.ok || unknown !== undefined) {
    io.log(
      `Error: ${parsed.ok ? `resource ${unknown} does not exist. Available resources: ${Object.keys(STORES).join(',')}` : parsed.error}`,
    );
    io.exit(1);
    return;
  }
  const found = inClusterConfig(io, me.env, 'kube-state-metrics');
  if (!found.ok) {
    klog(io, 'E', 'main.go:59', `"Failed to run kube-state-metrics" err="failed to create client: ${found.error}"`);
    io.exit(1);
    return;
  }
  const ignored = [...parsed.flags.set].filter((name) => !WITH_EFFECT.test(name)).map((name) => `--${name}`);
  reportUnsimulated(io, 'kube-state-metrics', ignored);
  me.client = createApiClient(found.config);
  me.telemetryPort = flagInt(parsed.flags, 'telemetry-port');
  const ports = { metrics: flagInt(parsed.flags, 'port'), telemetry: me.telemetryPort };
  for (const [name, port] of Object.entries(ports)) {
    const isLocal = flagText(parsed.flags, name === 'metrics' ? 'host' : 'telemetry-host') === '127.0.0.1';
    io.listen(port, isLocal ? { ip: '127.0.0.1' } : undefined);
    klog(
      io,
      'I',
      'server.go:372',
      `"Started ${name === 'metrics' ? 'metrics' : 'kube-state-metrics self metrics'} server" ${name}ServerAddress="[::]:${port}"`,
    );
  }
  const wanted = resources.length === 0 ? Object.keys(STORES) : resources;
  const namespaces = flagList(parsed.flags, 'namespaces');
  for (const name of wanted) {
    const path = STORES[name]?.path;
    if (path === undefined) continue;
    const isNamespaced = !['namespaces', 'nodes', 'persistentvolumes'].includes(name);
    const paths =
      isNamespaced && namespaces.length > 0
        ? namespaces.map((one) => path.replace(/[^/]+$/, `namespaces/${one}/$&`))
        : [path];
    for (const each of paths) informers.follow(me.caches, each, me.client, io);
  }
}

function answer(me: KubeStateMetrics, io: Io, event: RequestEvent<AppRequest | undefined>): AppResponse {
  const [path] = String(event.body?.path ?? '').split('?');
  const isTelemetry = event.port === me.telemetryPort;
  switch (path) {
    case '/metrics':
      if (me.args.some((arg) => /^--auth-filter(=true)?$/.test(arg)))
        return { status: 501, body: 'not simulated: --auth-filter\n' };
      return { status: 200, body: isTelemetry ? ownMetrics(me, io) : objectMetrics(me) };
    case '/healthz':
    case '/livez':
    case '/readyz':
      return { status: 200, body: 'OK' };
    case '/':
      return { status: 200, headers: { 'Content-Type': 'text/html' }, body: PAGE };
    default:
      return NOT_FOUND;
  }
}

const PAGE = `<!doctype html>
<title>Kube-State-Metrics</title>
<h1>Kube-State-Metrics</h1>
<ul><li><a href="metrics">metrics</a></li><li><a href="healthz">healthz</a></li><li><a href="livez">livez</a></li></ul>
`;

function objectMetrics({ caches }: KubeStateMetrics): string {
  const families = Object.values(STORES).flatMap(({ path, families: all }) => {
    const resource = path.slice(path.lastIndexOf('/'));
    const found = Object.values(caches).filter((cache) => cache.path.endsWith(resource));
    const objects = found.flatMap((cache) => [...cache.objects.values()]);
    return all.map(({ name, type, help, of }) => ({ name, type, help, samples: objects.flatMap(of) }));
  });
  return OTHER_METRICS + metricsText(families);
}

function ownMetrics({ caches }: KubeStateMetrics, io: Io): string {
  const results = Object.values(caches).map(({ path, failures, synced }) => {
    const labels = {
      resource: path.slice(path.lastIndexOf('/') + 1),
      result: failures > 0 || !synced ? 'error' : 'success',
    };
    return { labels, value: Math.max(1, failures) };
  });
  return metricsText([
    {
      name: 'kube_state_metrics_list_total',
      type: 'counter',
      help: 'Number of total resource list in kube-state-metrics',
      samples: results,
    },
    {
      name: 'process_cpu_seconds_total',
      type: 'counter',
      help: 'Total user and system CPU time spent in seconds.',
      samples: [{ labels: {}, value: io.cpuTime(io.self) / 1e6 }],
    },
  ]);
}
