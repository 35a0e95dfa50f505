/**
 * Checks the settings of the plugins in a Corefile: which are wrong, and which are not simulated.
 * @source coredns:plugin/pkg/parse/host.go, coredns:plugin/{kubernetes,forward}/setup.go
 */
import { parseIp, splitHostPort } from '../../lib/address.ts';
import { goRegexProblem } from '../../lib/regex/go-regex.ts';
import { configsOf, optionOf, type PluginConfig, type ReadFile, type ServerBlock, withoutScheme } from './corefile.ts';
import { rewriteRuleOf } from './rewrite.ts';

const MAX_TTL_SECONDS = 3_600;

/** The options in a plugin's block. The first list has those that work, or only tune connections. */
const OPTIONS: Readonly<Record<string, readonly [works: string, notSimulated: string]>> = {
  kubernetes: [
    'pods ttl fallthrough namespaces endpoint_pod_names noendpoints ignore apiserver_qps apiserver_burst apiserver_max_inflight',
    'endpoint tls kubeconfig labels namespace_labels multicluster startup_timeout',
  ],
  forward: [
    'except max_concurrent expire max_fails health_check force_tcp prefer_udp policy max_idle_conns max_connect_attempts',
    'tls tls_servername next failover failfast_all_unhealthy_upstreams',
  ],
};

/** The setup error of a plugin, which makes CoreDNS exit at startup. */
export function setupProblem(blocks: readonly ServerBlock[], path: string, readFile: ReadFile): string | undefined {
  for (const block of blocks)
    for (const name of block.plugins.keys())
      for (const config of configsOf(block, name)) {
        const problem = unknownOption(name, config, path) ?? valueProblem(name, config, path, readFile);
        if (problem !== undefined) return `plugin/${name}: ${problem}`;
      }
  return undefined;
}

/** Settings that the real CoreDNS follows and this one does not. It runs without them. */
export function ignoredSettings(blocks: readonly ServerBlock[]): string[] {
  return blocks.flatMap((block) => [
    ...block.zones.filter((zone) => zone.includes('/')).map((zone) => `CoreDNS zone ${zone}`),
    ...[...block.plugins.keys()].flatMap((name) =>
      configsOf(block, name).flatMap((config) =>
        ignoredBy(name, config).map((what) => `CoreDNS setting ${name} ${what}`),
      ),
    ),
  ]);
}

function ignoredBy(name: string, config: PluginConfig): string[] {
  const { args, options } = config;
  if (name === 'rewrite') return rewriteRuleOf(config) === undefined ? [[...args, ...options.flat()].join(' ')] : [];
  if (name === 'log' || name === 'errors') return [...args, ...options.map((words) => words.join(' '))];
  if (name === 'cache') return options.flatMap(([option]) => (option === 'serve_stale' ? option : []));
  const notSimulated = OPTIONS[name]?.[1].split(' ') ?? [];
  return [
    ...(name === 'forward' ? args.filter((word) => word.startsWith('tls://')) : []),
    ...(optionOf(config, 'pods')?.[0] === 'verified' ? ['pods verified'] : []),
    ...options.flatMap(([option = '']) => (notSimulated.includes(option) ? option : [])),
  ];
}

function unknownOption(name: string, config: PluginConfig, path: string): string | undefined {
  const known = OPTIONS[name]?.join(' ').split(' ');
  const [unknown] = config.options.find(([option = '']) => known?.includes(option) === false) ?? [];
  return unknown && parseError(config, unknown, path, `unknown property '${unknown}'`);
}

function valueProblem(name: string, config: PluginConfig, path: string, readFile: ReadFile): string | undefined {
  if (name === 'forward') {
    const wrong = config.args
      .slice(1)
      .map(withoutScheme)
      .find((word) => !parseIp(word) && !parseIp(splitHostPort(word).host) && readFile(word) === undefined);
    return wrong && `not an IP address or file: ${JSON.stringify(wrong)}`;
  }
  if (name === 'rewrite') {
    const rule = rewriteRuleOf(config);
    const wrong = [rule, rule?.answer === 'auto' ? undefined : rule?.answer].find(
      (each) => each?.match === 'regex' && goRegexProblem(each.from) !== undefined,
    );
    return wrong && `invalid regex matching pattern: ${wrong.from}`;
  }
  if (name !== 'kubernetes') return undefined;
  const [pods = 'disabled'] = optionOf(config, 'pods') ?? [];
  if (!['disabled', 'verified', 'insecure'].includes(pods))
    return `wrong value for pods: ${pods},  must be one of: disabled, verified, insecure`;
  const [ttl = '0'] = optionOf(config, 'ttl') ?? [];
  if (!/^[-+]?\d+$/.test(ttl)) return `strconv.Atoi: parsing ${JSON.stringify(ttl)}: invalid syntax`;
  if (Number(ttl) >= 0 && Number(ttl) <= MAX_TTL_SECONDS) return undefined;
  return parseError(config, 'ttl', path, `ttl must be in range [0, ${MAX_TTL_SECONDS}]: ${Number(ttl)}`);
}

function parseError({ options, optionLines, line }: PluginConfig, option: string, path: string, why: string): string {
  return `${path}:${optionLines?.[options.findIndex(([name]) => name === option)] ?? line} - Error during parsing: ${why}`;
}
