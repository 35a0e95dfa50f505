/**
 * Generates the objects of `kubectl create KIND NAME …`, with fields in the order of the API's structs.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/create/create_*.go
 */

import { objects, text, texts } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { isDnsSubdomain, isPortName, isPortNumber } from '../../api/names.ts';
import { parseQuantity } from '../../api/quantity.ts';
import { parseSelector } from '../../api/selector.ts';
import { KubectlError } from '../errors.ts';
import type { Session } from '../session.ts';
import { CREATE_FLAGS, type ObjectGenerator, PRINT_FLAGS } from '../subcommand.ts';

function serviceOf(session: Session, name: string): JsonObject {
  const { flags } = session;
  const type =
    { clusterip: 'ClusterIP', nodeport: 'NodePort', loadbalancer: 'LoadBalancer', externalname: 'ExternalName' }[
      session.command.split(' ').at(-1) ?? ''
    ] ?? 'ClusterIP';
  const headless = flags.text('clusterip') === 'None';
  if (type === 'ExternalName' && isDnsSubdomain(flags.text('external-name')).length > 0) {
    throw new KubectlError(`invalid service external name ${flags.text('external-name')}`);
  }
  const pairs = flags.list('tcp');
  if (pairs.length === 0 && !headless && type !== 'ExternalName')
    throw new KubectlError('at least one tcp port specifier must be provided');
  const nodePort = flags.number('node-port');
  const ports = pairs.map((pair) => servicePort(pair, nodePort));
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, labels: { app: name } },
    spec: {
      ...(ports.length === 0 ? {} : { ports }),
      selector: { app: name },
      ...(flags.text('clusterip') === '' ? {} : { clusterIP: flags.text('clusterip') }),
      type,
      ...(type === 'ExternalName' ? { externalName: flags.text('external-name') } : {}),
    },
    status: { loadBalancer: {} },
  };
}

function servicePort(pair: string, nodePort: number): JsonObject {
  const [left = '', right] = pair.split(':');
  const port = portNumber(left);
  const target = right === undefined ? port : /^-?\d+$/.test(right) ? Number(right) : right;
  const wrong = typeof target === 'number' ? isPortNumber(target) : isPortName(target);
  if (right !== undefined && wrong.length > 0) throw new KubectlError(wrong.join(','));
  return {
    name: pair.replaceAll(':', '-'),
    protocol: 'TCP',
    port,
    targetPort: target,
    ...(nodePort === 0 ? {} : { nodePort }),
  };
}

function portNumber(written: string): number {
  const number = Number(written);
  if (!/^\d+$/.test(written))
    throw new KubectlError(`strconv.ParseUint: parsing ${JSON.stringify(written)}: invalid syntax`);
  if (number > 65535)
    throw new KubectlError(`strconv.ParseUint: parsing ${JSON.stringify(written)}: value out of range`);
  return number;
}

function quotaOf({ flags }: Session, name: string): JsonObject {
  const hard = resourceList(flags.text('hard'), 'Invalid');
  const scopes = flags.text('scopes') === '' ? [] : flags.text('scopes').split(',');
  if (scopes.includes('')) throw new KubectlError('invalid resource quota scope ""');
  const spec = { ...(hard === undefined ? {} : { hard }), ...(scopes.length === 0 ? {} : { scopes }) };
  return { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name }, spec, status: {} };
}

/**
 * Parses `cpu=1,memory=2Gi`; undefined if empty.
 * @param invalid  the first word of the error, which the real commands spell differently
 */
export function resourceList(written: string, invalid = 'invalid'): Record<string, string> | undefined {
  if (written === '') return undefined;
  const list: Record<string, string> = {};
  for (const statement of written.split(',')) {
    const [key = '', value] = statement.split('=');
    if (value === undefined || statement.split('=').length !== 2) {
      throw new KubectlError(`${invalid} argument syntax ${statement}, expected <resource>=<value>`);
    }
    const parsed = parseQuantity(value);
    if (!parsed.ok) throw new KubectlError(parsed.error);
    list[key] = value;
  }
  return list;
}

function budgetOf({ flags }: Session, name: string): JsonObject {
  const selector = flags.text('selector');
  const minimum = flags.text('min-available');
  const maximum = flags.text('max-unavailable');
  if (selector === '') throw new KubectlError('a selector must be specified');
  if (minimum === '' && maximum === '')
    throw new KubectlError('one of min-available or max-unavailable must be specified');
  if (minimum !== '' && maximum !== '')
    throw new KubectlError('min-available and max-unavailable cannot be both specified');
  for (const [value, flag] of [
    [minimum, 'min-available'],
    [maximum, 'max-unavailable'],
  ]) {
    if (value !== '' && !/^\d+%?$/.test(value ?? '')) throw new KubectlError(`invalid format specified for ${flag}`);
  }
  const amount = (value: string): number | string => (value.endsWith('%') ? value : Number(value));
  return {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name },
    spec: {
      ...(minimum === '' ? {} : { minAvailable: amount(minimum) }),
      selector: labelSelectorOf(selector),
      ...(maximum === '' ? {} : { maxUnavailable: amount(maximum) }),
    },
    status: { disruptionsAllowed: 0, currentHealthy: 0, desiredHealthy: 0, expectedPods: 0 },
  };
}

const selectorOperators: Readonly<Record<string, string>> = {
  in: 'In',
  notin: 'NotIn',
  exists: 'Exists',
  '!': 'DoesNotExist',
};

/** Parses a selector such as `a=b,c in (d)` to a LabelSelector. @source apimachinery/pkg/apis/meta/v1/helpers.go ParseToLabelSelector */
export function labelSelectorOf(written: string): JsonObject {
  const parsed = parseSelector(written);
  if (!parsed.ok) throw new KubectlError(`couldn't parse the selector string "${written}": ${parsed.error}`);
  const matchLabels: JsonObject = {};
  const matchExpressions: JsonObject[] = [];
  for (const { key, operator: sign, values } of parsed.selector.requirements) {
    const operator = selectorOperators[sign];
    if (sign.startsWith('=')) matchLabels[key] = values[0];
    else if (operator !== undefined) matchExpressions.push({ key, operator, ...(values.length > 0 && { values }) });
    else if (sign === '!=') throw new KubectlError('"!=" is not a valid label selector operator');
    else throw new KubectlError(`"${sign === '>' ? 'gt' : 'lt'}" isn't supported in label selectors`);
  }
  return {
    ...(Object.keys(matchLabels).length > 0 && { matchLabels }),
    ...(matchExpressions.length > 0 && { matchExpressions }),
  };
}

/** Selector expressions as Go prints the structs, with or without field names. */
export function expressionsText(expressions: unknown, named: boolean): string {
  const label = (name: string): string => (named ? `${name}:` : '');
  const each = objects(expressions).map(
    (one) =>
      `{${label('Key')}${text(one, 'key')} ${label('Operator')}${text(one, 'operator')} ${label('Values')}[${texts(one, 'values').join(' ')}]}`,
  );
  return `[${each.join(' ')}]`;
}

/** Parses a port like Go's strconv.Atoi. */
export function atoi(written: string): number {
  if (/^[+-]?\d+$/.test(written)) return Number(written);
  throw new KubectlError(`strconv.Atoi: parsing ${JSON.stringify(written)}: invalid syntax`);
}

function priorityClassOf({ flags }: Session, name: string): JsonObject {
  return {
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name },
    value: flags.number('value'),
    ...(flags.is('global-default') ? { globalDefault: true } : {}),
    ...(flags.text('description') === '' ? {} : { description: flags.text('description') }),
    preemptionPolicy: flags.text('preemption-policy'),
  };
}

export const namespaceGenerator: ObjectGenerator = {
  name: 'namespace',
  aliases: ['ns'],
  short: 'Create a namespace with the specified name',
  usage: 'kubectl create namespace NAME [--dry-run=server|client|none] [options]',
  examples: [
    ['Add the namespace staging', 'kubectl create namespace staging'],
    ['Only print its manifest', 'kubectl create namespace staging --dry-run=client -o yaml'],
  ],
  flags: [...PRINT_FLAGS, ...CREATE_FLAGS],
  isClusterWide: true,
  generate: (_session, name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name }, spec: {}, status: {} }),
};

export const poddisruptionbudgetGenerator: ObjectGenerator = {
  name: 'poddisruptionbudget',
  aliases: ['pdb'],
  short: 'Create a pod disruption budget with the specified name',
  usage:
    'kubectl create poddisruptionbudget NAME --selector=SELECTOR --min-available=N [--dry-run=server|client|none] [options]',
  examples: [
    [
      'Refuse evictions that would leave fewer than two ready pods of web',
      'kubectl create poddisruptionbudget web --selector=app=web --min-available=2',
    ],
    [
      'Allow evicting a quarter of the pods at a time',
      'kubectl create poddisruptionbudget web --selector=app=web --max-unavailable=25%',
    ],
  ],
  flags: [...PRINT_FLAGS, ...CREATE_FLAGS, "max-unavailable=''", "min-available=''", "selector=''"],
  flagHelp: {
    'max-unavailable': 'Maximum number or percentage of unavailable pods.',
    'min-available': 'Minimum number or percentage of available pods.',
  },
  failureName: 'poddisruptionbudgets:',
  generate: budgetOf,
};

export const priorityclassGenerator: ObjectGenerator = {
  name: 'priorityclass',
  aliases: ['pc'],
  short: 'Create a priority class with the specified name',
  usage:
    'kubectl create priorityclass NAME --value=VALUE --global-default=BOOL [--dry-run=server|client|none] [options]',
  examples: [
    [
      'Define a priority for pods that may displace others',
      "kubectl create priorityclass urgent --value=50000 --description='Checkout and payments'",
    ],
    [
      'Set the priority of new pods that name no class',
      'kubectl create priorityclass normal --value=100 --global-default',
    ],
    [
      'Let pods be scheduled first, without displacing others',
      'kubectl create priorityclass patient --value=2000 --preemption-policy=Never',
    ],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...CREATE_FLAGS,
    "description=''",
    'global-default=false',
    "preemption-policy='PreemptLowerPriority'",
    'value=0',
  ],
  failureName: 'priorityclass:',
  isClusterWide: true,
  generate: priorityClassOf,
};

export const quotaGenerator: ObjectGenerator = {
  name: 'quota',
  aliases: ['resourcequota'],
  short: 'Create a quota with the specified name',
  usage:
    'kubectl create quota NAME [--hard=key1=value1,key2=value2] [--scopes=Scope1,Scope2] [--dry-run=server|client|none] [options]',
  examples: [
    [
      'Limit what all pods of the namespace may use together',
      'kubectl create quota budget --hard=pods=12,requests.cpu=4,limits.memory=8Gi',
    ],
    [
      'Count only the pods that have no requests or limits',
      'kubectl create quota unsized --hard=pods=3 --scopes=BestEffort',
    ],
  ],
  flags: [...PRINT_FLAGS, ...CREATE_FLAGS, "hard=''", "scopes=''"],
  flagHelp: { hard: 'A comma-delimited set of resource=quantity pairs.' },
  failureName: 'quota:',
  generate: quotaOf,
};

export const serviceClusteripGenerator: ObjectGenerator = {
  name: 'clusterip',
  short: 'Create a ClusterIP service',
  usage: 'kubectl create service clusterip NAME [--tcp=<port>:<targetPort>] [--dry-run=server|client|none] [options]',
  examples: [
    [
      'Send port 80 to port 8080 of the pods with the label app=shop',
      'kubectl create service clusterip shop --tcp=80:8080',
    ],
    [
      'Make a headless Service, whose name resolves to the addresses of its pods',
      'kubectl create service clusterip db --clusterip=None',
    ],
  ],
  flags: [...PRINT_FLAGS, ...CREATE_FLAGS, "clusterip=''", 'tcp=[]'],
  failureName: 'ClusterIP service:',
  generate: serviceOf,
};

export const serviceExternalnameGenerator: ObjectGenerator = {
  name: 'externalname',
  short: 'Create an ExternalName service',
  usage:
    'kubectl create service externalname NAME --external-name external.name [--dry-run=server|client|none] [options]',
  examples: [
    [
      'Make billing a DNS alias of a host outside the cluster',
      'kubectl create service externalname billing --external-name=billing.example.com',
    ],
  ],
  flags: [...PRINT_FLAGS, ...CREATE_FLAGS, "external-name=''", 'tcp=[]'],
  requiredFlags: ['external-name'],
  failureName: 'ExternalName service:',
  generate: serviceOf,
};

export const serviceLoadbalancerGenerator: ObjectGenerator = {
  name: 'loadbalancer',
  short: 'Create a LoadBalancer service',
  usage: 'kubectl create service loadbalancer NAME [--tcp=port:targetPort] [--dry-run=server|client|none] [options]',
  examples: [
    [
      'Ask for an external address for the pods with the label app=shop',
      'kubectl create service loadbalancer shop --tcp=80:8080',
    ],
  ],
  flags: [...PRINT_FLAGS, ...CREATE_FLAGS, 'tcp=[]'],
  failureName: 'LoadBalancer service:',
  generate: serviceOf,
};

export const serviceNodeportGenerator: ObjectGenerator = {
  name: 'nodeport',
  short: 'Create a NodePort service',
  usage: 'kubectl create service nodeport NAME [--tcp=port:targetPort] [--dry-run=server|client|none] [options]',
  examples: [
    [
      'Open port 30080 on every node for the pods with the label app=shop',
      'kubectl create service nodeport shop --tcp=80:8080 --node-port=30080',
    ],
  ],
  flags: [...PRINT_FLAGS, ...CREATE_FLAGS, 'node-port=0', 'tcp=[]'],
  failureName: 'NodePort service:',
  generate: serviceOf,
};

export const serviceaccountGenerator: ObjectGenerator = {
  name: 'serviceaccount',
  aliases: ['sa'],
  short: 'Create a service account with the specified name',
  usage: 'kubectl create serviceaccount NAME [--dry-run=server|client|none] [options]',
  examples: [
    ['Add an identity for pods in one namespace', 'kubectl create serviceaccount builder -n default'],
    ['Only print its manifest', 'kubectl create serviceaccount builder --dry-run=client -o yaml'],
  ],
  flags: [...PRINT_FLAGS, ...CREATE_FLAGS],
  failureName: 'serviceaccount:',
  generate: (_session, name) => ({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name } }),
};
