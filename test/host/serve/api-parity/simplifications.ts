/** Where we differ from Kubernetes 1.37 on purpose. docs/fidelity/api-server.md tells users the same. */
import type { Explanation } from './explanation.ts';

/** A diff as the lines that it adds and removes in total. */
export function netChange(line: string): string {
  const [text = '', ...diff] = line.split('\n');
  if (!diff[0]?.startsWith('@@')) return line;
  const counts = new Map<string, number>();
  for (const changed of diff.filter((each) => /^[-+]/.test(each))) {
    const content = changed.slice(1).trim().replace(/,$/, '');
    counts.set(content, (counts.get(content) ?? 0) + (changed.startsWith('+') ? 1 : -1));
  }
  const net = [...counts].filter(([, count]) => count !== 0).map(([content, count]) => `${count} ${content}`);
  return [text, ...net.sort()].join('\n');
}

export const SIMPLIFICATIONS: readonly Explanation[] = [
  { reason: 'we warn of what we do not simulate', ours: /^warning .*not simulated/ },
  {
    reason: 'an empty list or map is not told from an absent one',
    blur: (line) => line.replace(/(?<=": ?|value: )(\[\]|\{\})|(?<= = )\[\]/g, 'null'),
  },
  {
    reason: 'an empty list counts as not set',
    body: /"(claims|resizePolicy|restartPolicyRules|ports|finalizers|ownerReferences)":\[\]/,
    real: /^FieldValueForbidden \S+\.(claims|resizePolicy|restartPolicyRules|ports|finalizers|ownerReferences): Forbidden: (claims may not|cannot) be set/,
  },
  {
    reason: 'an empty list or certificate in place of an absent one is no change',
    where: /^(NetworkPolicy|\w+WebhookConfiguration) PUT/,
    body: /":\[\]|"caBundle":""/,
    real: /^metadata\.generation = /,
    ours: /^metadata\.generation = /,
  },
  {
    reason: 'a dry run shows another free port',
    where: /^Service /,
    blur: (line) => line.replace(/(?<=[nN]odePort = )(?!30070)\d+/, 'PORT'),
    stops: /failed to allocate requested HealthCheck NodePort 30071/,
  },
  {
    reason: 'the API server writes this status in its own time',
    where: /^(APIService|FlowSchema|ServiceCIDR) PUT (?!.*\/status$)/,
    real: /^status(\.| = )/,
    ours: /^status(\.| = )/,
  },
  {
    reason: 'the API server, not a controller, protects a ServiceCIDR',
    where: /^ServiceCIDR PUT/,
    ours: /^metadata\.finalizers.*service-cidr-finalizer/,
  },
  {
    reason: 'the real server drops the connection for a success policy without completions',
    where: /^(Cron)?Job /,
    body: /^(?!.*"completions":).*"succeeded(Indexes|Count)"/,
    stops: /^status 0$/,
  },
  {
    reason: 'the real server numbers the volumes of claim templates in the random order of a map',
    where: /^StatefulSet /,
    body: /"volumeClaimTemplates":\[/,
    blur: (line) => line.replace(/(?<=spec\.template\.spec\.volumes\[)\d+/g, 'N'),
  },
  { reason: 'a diff may pair other lines', blur: netChange },
  { reason: 'the dry run of an update does not echo a selfLink', where: / PUT /, real: /^metadata\.selfLink = / },
  {
    reason: 'syntax errors of CEL have other words',
    blur: (line) => line.replace(/ERROR: <input>:\d+:\d+: Syntax error.*/s, 'syntax error'),
  },
  {
    reason: 'large quoted values have fewer fields',
    where: /^(CustomResourceDefinition|VolumeAttachment|\w*Review) /,
    blur: (line) =>
      line.replace(/(?<=(spec\.versions|metadata): Invalid value: )[[{].*[\]}]|"InlineVolumeSpec":\{.*\}/, '…'),
  },
  { reason: 'an address that cannot be parsed is reported once', real: /^InternalError .*dual stack/ },
  {
    reason: 'no finalizer protects a VolumeAttributesClass, as a warning says',
    where: /^VolumeAttributesClass POST/,
    real: /^metadata\.finalizers/,
    ours: /^metadata\.finalizers/,
  },
];
