/** Flags of ingress-nginx's controller. */
import {
  type FlagTable,
  flagBool,
  flagInt,
  flagTable,
  flagText,
  type ParsedFlags,
  parseFlags,
} from '../../lib/flags/flag-table.ts';
import { readBuckets } from '../shared/request-metrics.ts';

export interface Options {
  readonly controllerClass: string;
  readonly ingressClass: string;
  readonly watchesWithoutClass: boolean;
  /** `namespace/name` of the ConfigMap with the global settings. */
  readonly configMap: string;
  readonly defaultBackend: string;
  readonly electionId: string;
  readonly namespace: string;
  readonly publishService: string;
  readonly publishAddress: string;
  readonly updatesStatus: boolean;
  readonly httpPort: number;
  readonly httpsPort: number;
  readonly healthPort: number;
  readonly webhookPort: number | undefined;
  readonly webhookCertificate: string;
  readonly webhookKey: string;
  readonly hasMetrics: boolean;
  readonly metricsPerHost: boolean;
  /** In seconds. */
  readonly timeBuckets: readonly number[];
}

const WITHOUT_EFFECT_BOOL =
  'deep-inspect disable-catch-all disable-full-test disable-leader-election disable-svc-external-name disable-sync-events ' +
  'enable-annotation-validation enable-ssl-chain-completion enable-ssl-passthrough ' +
  'enable-topology-aware-routing ingress-class-by-name report-node-internal-ip-address update-status-on-shutdown';

const FLAGS: FlagTable = {
  ...flagTable({ bool: WITHOUT_EFFECT_BOOL }),
  'annotations-prefix': { type: 'string', default: 'nginx.ingress.kubernetes.io' },
  'dynamic-configuration-retries': { type: 'int', default: '15' },
  'controller-class': { type: 'string', default: 'k8s.io/ingress-nginx' },
  'ingress-class': { type: 'string', default: 'nginx' },
  'watch-ingress-without-class': { type: 'bool', default: 'false' },
  configmap: { type: 'string' },
  'default-backend-service': { type: 'string' },
  'default-ssl-certificate': { type: 'string' },
  'election-id': { type: 'string', default: 'ingress-controller-leader' },
  'election-ttl': { type: 'duration', default: '30s' },
  'watch-namespace': { type: 'string' },
  'watch-namespace-selector': { type: 'string' },
  'publish-service': { type: 'string' },
  'publish-status-address': { type: 'string' },
  'update-status': { type: 'bool', default: 'true' },
  'http-port': { type: 'int', default: '80' },
  'https-port': { type: 'int', default: '443' },
  'default-server-port': { type: 'int', default: '8181' },
  'healthz-port': { type: 'int', default: '10254' },
  'healthz-host': { type: 'string' },
  'health-check-path': { type: 'string', default: '/healthz' },
  'health-check-timeout': { type: 'int', default: '10' },
  'validating-webhook': { type: 'string' },
  'validating-webhook-certificate': { type: 'string' },
  'validating-webhook-key': { type: 'string' },
  'tcp-services-configmap': { type: 'string' },
  'udp-services-configmap': { type: 'string' },
  'shutdown-grace-period': { type: 'int', default: '0' },
  'post-shutdown-grace-period': { type: 'int', default: '10' },
  'sync-period': { type: 'duration', default: '0s' },
  'sync-rate-limit': { type: 'string', default: '0.3' },
  'enable-metrics': { type: 'bool', default: 'false' },
  'time-buckets': { type: 'string', default: '0.005,0.01,0.025,0.05,0.1,0.25,0.5,1,2.5,5,10' },
  'metrics-per-host': { type: 'bool', default: 'true' },
  'enable-profiling': { type: 'bool' },
  'profiler-port': { type: 'int' },
  'maxmind-license-key': { type: 'string' },
  kubeconfig: { type: 'string' },
  'apiserver-host': { type: 'string' },
  v: { type: 'int', default: '0' },
};

/** Flags that would change the behaviour; it warns about them. */
const NOT_SIMULATED = [
  'annotations-prefix',
  'default-ssl-certificate',
  'disable-catch-all',
  'disable-svc-external-name',
  'enable-ssl-passthrough',
  'enable-topology-aware-routing',
  'ingress-class-by-name',
  'tcp-services-configmap',
  'udp-services-configmap',
  'watch-namespace-selector',
];

export type OptionsResult =
  | { readonly ok: true; readonly options: Options; readonly notSimulated: readonly string[] }
  | { readonly ok: false; readonly error: string };

export function readOptions(args: readonly string[]): OptionsResult {
  const parsed = parseFlags(FLAGS, args);
  if (!parsed.ok) return parsed;
  const { flags } = parsed;
  const isAsked = (name: string) =>
    flags.set.has(name) && !['false', FLAGS[name]?.default].includes(flagText(flags, name));
  const buckets = flagText(flags, 'time-buckets');
  const timeBuckets = readBuckets(buckets);
  if (timeBuckets === undefined) return { ok: false, error: `invalid argument "${buckets}" for "--time-buckets" flag` };
  return { ok: true, options: { ...optionsOf(flags), timeBuckets }, notSimulated: NOT_SIMULATED.filter(isAsked) };
}

function optionsOf(flags: ParsedFlags): Omit<Options, 'timeBuckets'> {
  const text = (name: string) => flagText(flags, name);
  const webhook = text('validating-webhook');
  return {
    controllerClass: text('controller-class'),
    ingressClass: text('ingress-class'),
    watchesWithoutClass: flagBool(flags, 'watch-ingress-without-class'),
    configMap: text('configmap'),
    defaultBackend: text('default-backend-service'),
    electionId: text('election-id'),
    namespace: text('watch-namespace'),
    publishService: text('publish-service'),
    publishAddress: text('publish-status-address'),
    updatesStatus: flagBool(flags, 'update-status'),
    httpPort: flagInt(flags, 'http-port'),
    httpsPort: flagInt(flags, 'https-port'),
    healthPort: flagInt(flags, 'healthz-port'),
    webhookPort: webhook === '' ? undefined : Number(webhook.slice(webhook.lastIndexOf(':') + 1)),
    webhookCertificate: text('validating-webhook-certificate'),
    webhookKey: text('validating-webhook-key'),
    hasMetrics: flagBool(flags, 'enable-metrics'),
    metricsPerHost: flagBool(flags, 'metrics-per-host'),
  };
}
