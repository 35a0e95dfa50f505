/** Traefik's static configuration: from /etc/traefik/traefik.yml if there is one, else from flags. Names are case-insensitive. */
import { loadTypedYaml } from '../../lib/yaml/load.ts';
import { YAML_ANY, yamlMap } from '../../lib/yaml/typed.ts';
import { readBuckets } from '../shared/request-metrics.ts';
import { namePattern } from '../shared/unsimulated.ts';

export interface EntryPoint {
  readonly name: string;
  readonly port: number;
  /** Serves HTTPS for all its routers. */
  readonly isTls: boolean;
  /** Redirects all requests to this entry point. */
  readonly redirectsTo: string;
  /** A setting that is not simulated, and that decides which requests get in. */
  readonly lacks?: string | undefined;
}

export interface Options {
  readonly entryPoints: readonly EntryPoint[];
  readonly servesIngresses: boolean;
  readonly ingressClass: string;
  /** The path type `Prefix` compares whole path elements, as Kubernetes specifies; by default it compares characters. */
  readonly matchesPrefixStrictly: boolean;
  readonly servesGateways: boolean;
  /** Serves IngressRoutes. */
  readonly servesRoutes: boolean;
  readonly routeClass: string;
  /** Objects may name Services and Middlewares of other namespaces. */
  readonly crossesNamespaces: boolean;
  /** A route whose Service has no pods answers 503 instead of 404. */
  readonly allowsEmptyServices: boolean;
  /** Where the status of Ingresses and Gateways says that they are reached. */
  readonly ingressAddress: PublishedAddress;
  readonly gatewayAddress: PublishedAddress;
  /** Port of the API and the dashboard; undefined: off. */
  readonly apiPort: number | undefined;
  readonly answersPing: boolean;
  readonly logsRequests: boolean;
  readonly metrics: MetricsOptions | undefined;
  /** Flags, such as `--providers.file.directory`. */
  readonly notSimulated: readonly string[];
}

export interface MetricsOptions {
  /** The name of the entry point that serves `/metrics`. */
  readonly servedAt: string;
  /** In seconds. */
  readonly buckets: readonly number[];
  /** Whether requests are counted at this level. */
  readonly entrypoint: boolean;
  readonly router: boolean;
  readonly service: boolean;
}

export interface PublishedAddress {
  readonly ip: string;
  readonly hostname: string;
  /** `namespace/name` of a Service. */
  readonly service: string;
}

export type OptionsResult =
  | { readonly ok: true; readonly options: Options }
  | { readonly ok: false; readonly error: string };

const SECTIONS =
  'accesslog api certificatesresolvers configfile core entrypoints experimental global hostresolver log metrics ocsp ping providers serverstransport spiffe tcpserverstransport tracing'.split(
    ' ',
  );

/** The settings that work, and those that nobody could notice here. Each other one gets a notice. */
const KNOWN =
  namePattern(`accesslog* api api.dashboard api.insecure global.* log* ping metrics.prometheus metrics.prometheus.entrypoint
  metrics.prometheus.buckets* metrics.prometheus.add*labels entrypoints.*.address entrypoints.*.http.tls entrypoints.*.http.redirections.entrypoint.to
  providers.kubernetescrd providers.kubernetescrd.allowcrossnamespace providers.kubernetescrd.allowemptyservices providers.*.ingressclass
  providers.kubernetesgateway providers.*.statusaddress.* providers.kubernetesingress providers.*.ingressendpoint.*
  providers.kubernetesingress.allowemptyservices providers.*.strictprefixmatching *throttleduration`);

/** The usual values of a redirection, which are what it does here. */
const USUAL = namePattern('*.redirections.entrypoint.scheme=https *.redirections.entrypoint.permanent=true');

export function readOptions(args: readonly string[], file: string | undefined): OptionsResult {
  const yaml = file === undefined ? undefined : loadTypedYaml(file, yamlMap(YAML_ANY), 'v3');
  if (yaml?.ok === false) return { ok: false, error: `command traefik error: yaml: ${yaml.error}` };
  const settings = yaml === undefined ? fromFlags(args.filter((arg) => arg !== 'traefik')) : fromFile(yaml.value);
  const unknown = [...settings.keys()].find((name) => !SECTIONS.includes(name.split('.')[0] ?? ''));
  if (unknown !== undefined)
    return {
      ok: false,
      error: `command traefik error: failed to decode configuration from flags: field not found, node: ${unknown.split('.')[0]}`,
    };
  const buckets = readBuckets(bucketsIn(settings));
  if (buckets === undefined)
    return {
      ok: false,
      error: 'command traefik error: metrics.prometheus.buckets must be numbers in increasing order',
    };
  return { ok: true, options: optionsOf(settings, buckets) };
}

/** A flag has them in one text, and a file in a list. */
function bucketsIn(settings: Settings): string {
  const given = [...settings].filter(([key]) => key.startsWith('metrics.prometheus.buckets'));
  return given.map(([, value]) => value).join() || '0.1,0.3,1.2,5';
}

type Settings = ReadonlyMap<string, string>;

function fromFlags(args: readonly string[]): Settings {
  const pairs = args.map((arg) => {
    const [name = '', ...value] = arg.replace(/^--?/, '').split('=');
    return [name.toLowerCase(), value.length === 0 ? 'true' : value.join('=')] as const;
  });
  return new Map(pairs);
}

function fromFile(document: unknown): Settings {
  const settings = new Map<string, string>();
  const add = (name: string, value: unknown): void => {
    if (typeof value !== 'object' || value === null) settings.set(name, String(value ?? 'true'));
    else if (Object.keys(value).length === 0) settings.set(name, 'true');
    else
      for (const [key, item] of Object.entries(value))
        add(name === '' ? key.toLowerCase() : `${name}.${key.toLowerCase()}`, item);
  };
  add('', document ?? {});
  return settings;
}

function optionsOf(settings: Settings, buckets: readonly number[]): Options {
  const text = (name: string) => settings.get(name) ?? '';
  const isOn = (name: string) =>
    [...settings].some(([key, value]) => (key === name || key.startsWith(`${name}.`)) && value !== 'false');
  const names = new Set([...settings.keys()].flatMap((key) => /^entrypoints\.([^.]+)\./.exec(key)?.[1] ?? []));
  const notSimulated = [...settings]
    .filter(
      ([key, value]) =>
        !KNOWN.test(key) && !USUAL.test(`${key}=${value}`) && (value !== 'false' || key.endsWith('.permanent')),
    )
    .map(([key]) => `--${key}`);
  const lacksOf = (name: string) =>
    notSimulated.find((flag) =>
      ['middlewares', 'tls.options'].some((end) => flag.startsWith(`--entrypoints.${name}.http.${end}`)),
    );
  const configured = [...names].map((name) => ({
    name,
    port: portOf(text(`entrypoints.${name}.address`)),
    isTls: isOn(`entrypoints.${name}.http.tls`),
    redirectsTo: text(`entrypoints.${name}.http.redirections.entrypoint.to`),
    lacks: lacksOf(name),
  }));
  const entryPoints = configured.length > 0 ? configured : [{ name: 'http', port: 80, isTls: false, redirectsTo: '' }];
  const isInsecure = isOn('api.insecure');
  const apiEntry = entryPoints.find(({ name }) => name === 'traefik')?.port;
  const metrics = {
    servedAt: text('metrics.prometheus.entrypoint').toLowerCase() || 'traefik',
    buckets,
    entrypoint: text('metrics.prometheus.addentrypointslabels') !== 'false',
    router: isOn('metrics.prometheus.addrouterslabels'),
    service: text('metrics.prometheus.addserviceslabels') !== 'false',
  };
  const hasMetrics = isOn('metrics.prometheus');
  return {
    entryPoints,
    metrics: hasMetrics ? metrics : undefined,
    servesIngresses: isOn('providers.kubernetesingress'),
    ingressClass: text('providers.kubernetesingress.ingressclass'),
    matchesPrefixStrictly: isOn('providers.kubernetesingress.strictprefixmatching'),
    servesGateways: isOn('providers.kubernetesgateway'),
    servesRoutes: isOn('providers.kubernetescrd'),
    routeClass: text('providers.kubernetescrd.ingressclass'),
    crossesNamespaces: isOn('providers.kubernetescrd.allowcrossnamespace'),
    allowsEmptyServices: isOn('providers.kubernetescrd.allowemptyservices'),
    ingressAddress: {
      ip: text('providers.kubernetesingress.ingressendpoint.ip'),
      hostname: text('providers.kubernetesingress.ingressendpoint.hostname'),
      service: text('providers.kubernetesingress.ingressendpoint.publishedservice'),
    },
    gatewayAddress: {
      ip: text('providers.kubernetesgateway.statusaddress.ip'),
      hostname: text('providers.kubernetesgateway.statusaddress.hostname'),
      service: ['namespace', 'name']
        .map((part) => text(`providers.kubernetesgateway.statusaddress.service.${part}`))
        .join('/'),
    },
    apiPort:
      isInsecure || isOn('ping') || (hasMetrics && metrics.servedAt === 'traefik') ? (apiEntry ?? 8_080) : apiEntry,
    answersPing: isOn('ping'),
    logsRequests: isOn('accesslog'),
    notSimulated,
  };
}

/** `:80`, `0.0.0.0:80/tcp`. */
function portOf(address: string): number {
  return Number(/:(\d+)/.exec(address)?.[1] ?? 80);
}
