/** The Go types into which Prometheus decodes its files. @source config/config.go, model/rulefmt/rulefmt.go of prometheus/prometheus */
import { YAML_ANY, YAML_BOOL, YAML_STRING, yamlList, yamlMap, yamlNumber, yamlStruct } from '../../lib/yaml/typed.ts';

/** Other ways to find targets. */
export const OTHER_DISCOVERY =
  `azure consul digitalocean docker dockerswarm dns ec2 eureka file gce hetzner http ionos kuma lightsail linode
  marathon nerve nomad openstack ovhcloud puppetdb scaleway serverset triton uyuni vultr`
    .split(/\s+/)
    .map((name) => `${name}_sd_configs`);

const STRINGS = yamlList(YAML_STRING);
const LABELS = yamlMap(YAML_STRING);

const RELABELING = yamlList(
  yamlStruct('relabel.plain', {
    source_labels: yamlList(YAML_STRING, 'model.LabelNames'),
    'separator regex target_label replacement action': YAML_STRING,
    modulus: yamlNumber('uint64'),
  }),
  '[]*relabel.Config',
);

const HTTP_CLIENT = {
  'basic_auth authorization http_headers': YAML_ANY,
  'bearer_token bearer_token_file proxy_url no_proxy': YAML_STRING,
  'follow_redirects enable_http2 proxy_from_environment': YAML_BOOL,
  tls_config: yamlStruct('config.plain', {
    'ca ca_file cert cert_file key key_file server_name min_version max_version': YAML_STRING,
    insecure_skip_verify: YAML_BOOL,
  }),
};

const KUBERNETES = yamlStruct('kubernetes.plain', {
  ...HTTP_CLIENT,
  'api_server role kubeconfig_file': YAML_STRING,
  attach_metadata: YAML_ANY,
  namespaces: yamlStruct('kubernetes.plain', { own_namespace: YAML_BOOL, names: STRINGS }),
  selectors: yamlList(yamlStruct('kubernetes.SelectorConfig', { 'role label field': YAML_STRING })),
});

const STATIC = yamlStruct(
  String.raw`struct { Targets []string "yaml:\"targets\""; Labels model.LabelSet "yaml:\"labels\"" }`,
  { targets: STRINGS, labels: yamlMap(YAML_STRING, 'model.LabelSet') },
);

const TARGETS = {
  ...HTTP_CLIENT,
  scheme: YAML_STRING,
  relabel_configs: RELABELING,
  static_configs: yamlList(STATIC, '[]*targetgroup.Group'),
  kubernetes_sd_configs: yamlList(KUBERNETES, '[]*kubernetes.SDConfig'),
  [OTHER_DISCOVERY.join(' ')]: YAML_ANY,
};

/** Settings that a job inherits from `global`. */
const INHERITED = {
  'scrape_interval scrape_timeout scrape_failure_log_file body_size_limit': YAML_STRING,
  'metric_name_validation_scheme metric_name_escaping_scheme': YAML_STRING,
  'sample_limit target_limit keep_dropped_targets': yamlNumber('uint'),
  'label_limit label_name_length_limit label_value_length_limit': yamlNumber('uint'),
  'scrape_native_histograms always_scrape_classic_histograms convert_classic_histograms_to_nhcb': YAML_BOOL,
  extra_scrape_metrics: YAML_BOOL,
  scrape_protocols: YAML_ANY,
};

const SCRAPE = yamlStruct('config.ScrapeConfig', {
  ...TARGETS,
  ...INHERITED,
  'job_name metrics_path fallback_scrape_protocol': YAML_STRING,
  'honor_labels honor_timestamps track_timestamps_staleness enable_compression': YAML_BOOL,
  'native_histogram_bucket_limit native_histogram_min_bucket_factor': YAML_ANY,
  params: yamlMap(STRINGS, 'url.Values'),
  metric_relabel_configs: RELABELING,
});

const ALERTMANAGER = yamlStruct('config.plain', {
  ...TARGETS,
  'path_prefix timeout api_version': YAML_STRING,
  sigv4: YAML_ANY,
  alert_relabel_configs: RELABELING,
});

export const CONFIG_FILE = yamlStruct('config.plain', {
  global: yamlStruct('config.plain', {
    ...INHERITED,
    'evaluation_interval rule_query_offset query_log_file': YAML_STRING,
    external_labels: LABELS,
  }),
  alerting: yamlStruct('config.plain', {
    alert_relabel_configs: RELABELING,
    alertmanagers: yamlList(ALERTMANAGER, 'config.AlertmanagerConfigs'),
  }),
  'rule_files scrape_config_files': STRINGS,
  scrape_configs: yamlList(SCRAPE, '[]*config.ScrapeConfig'),
  'runtime storage tracing remote_write remote_read otlp': YAML_ANY,
});

const RULE = yamlStruct('rulefmt.Rule', {
  'record alert expr for keep_firing_for': YAML_STRING,
  'labels annotations': LABELS,
});

const RULE_GROUP = yamlStruct('rulefmt.RuleGroup', {
  'name interval query_offset': YAML_STRING,
  limit: yamlNumber('int'),
  labels: LABELS,
  rules: yamlList(RULE),
});

export const RULE_FILE = yamlStruct('rulefmt.RuleGroups', { groups: yamlList(RULE_GROUP) });
