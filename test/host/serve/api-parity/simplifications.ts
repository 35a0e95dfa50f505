/** Where we differ from Kubernetes 1.36 on purpose. docs/fidelity/api-server.md tells users the same. */
import type { Explanation } from './explanation.ts';

/** A diff as the lines that it adds and removes in total. */
function netChange(line: string): string {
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
    reason: "an empty capacity of a device's request counts as not set",
    where: /^ResourceClaim(Template)? PUT/,
    body: /"capacity":\{\}/,
    real: /^FieldValueInvalid spec: .*field is immutable$/,
  },
  {
    reason: 'a dry run shows another free port',
    where: /^Service /,
    blur: (line) => line.replace(/(?<=[nN]odePort = )(?!30070)\d+/, 'PORT'),
    stops: /failed to allocate requested HealthCheck NodePort 30071/,
  },
  {
    reason: 'the annotations of autoscaling/v1 hold metrics in the form of v2',
    blur: (line) => line.replace(/(?<=autoscaling\.alpha\.kubernetes\.io\/current-metrics = ).*/, '…'),
  },
  {
    reason: 'a wrong path of a selectable field may get another reason',
    blur: (line) => line.replace(/(?<=is an invalid path).*/, ''),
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
  { reason: 'devices are not allocated', ours: /^warning .*spec\.resourceClaims: not simulated/ },
  { reason: 'a diff may pair other lines', blur: netChange },
  {
    reason: "a diff leaves out the metadata of a claim's template, and an empty namespace",
    where: /^(Pod|PersistentVolume) PUT/,
    body: /"volumeClaimTemplate"|"secretRef"/,
    blur: (line) => line.replace(/\n-?\d+ "(namespace": .*|Namespace": "")/g, '').replace(/\n$/, ''),
  },
  { reason: 'an update never answers with a selfLink', where: / PUT /, real: /^metadata\.selfLink = / },
  {
    reason: "the quantities in a container's status are not rounded",
    where: /^Pod PUT .*status$/,
    blur: (line) => line.replace(/(?<=ontainerStatuses.* = )"100u"$/, '"1m"'),
  },
  {
    reason: "a policy's variable without an expression is not declared",
    where: /^ValidatingAdmissionPolicy /,
    ifInvalid: true,
    blur: (line) =>
      line.replace(/1:\d+: (undefined field 'size'|undeclared reference to 'variables').*/s, 'no variable'),
  },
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
    reason: 'no finalizer protects a VolumeAttributesClass',
    where: /^VolumeAttributesClass POST/,
    real: /^metadata\.finalizers/,
    ours: /^metadata\.finalizers/,
  },
  {
    reason: 'the selectors of an access review are not evaluated',
    real: /^status\.evaluationError = .*ignored due to parse error/,
  },
  {
    reason: 'the inline volume of a VolumeAttachment is not validated',
    real: /^FieldValue\w+ spec\.source\.inlineVolumeSpec/,
  },
  { reason: "the field of a policy's warning is not validated", real: /fieldRef: .*invalid JSONPath/ },
  {
    reason: "a pod's status about devices is not validated",
    real: /^FieldValue\w+ status\.(extendedResourceClaimStatus|\w+\[\d+\]\.allocatedResourcesStatus)/,
  },
  {
    reason: "a node's swap status is not validated",
    real: /^FieldValue\w+ metadata\.nodeSwapStatus/,
  },
  {
    reason: 'these parts of devices are not validated',
    where: /^Resource(Claim|Slice)/,
    ours: /^warning .*adminAccess: not simulated/,
    real: /^FieldValue\w+ (status\.devices|\S*(adminAccess|[cC]ounters|binding\w*Conditions|requestPolicy\.))/,
  },
];
