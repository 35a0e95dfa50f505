/** What the law Y4 tries: short cases of an application, and awkward names for two of them. */

/** The variables of a case's scripts. Each object also gets the label `app: $app`, which no renaming changes. */
export interface Names {
  readonly namespace: string;
  /** Of the workload. */
  readonly name: string;
  /** Of its Service or ConfigMap. */
  readonly part: string;
}

export interface Case {
  readonly title: string;
  readonly kind: 'Deployment' | 'StatefulSet' | 'Job' | 'Pod';
  readonly before: string;
  readonly change: string;
  /** Until the change shows. */
  readonly seconds: number;
}

const kubectl = 'kubectl -n $namespace';
const LABELS = 'labels: {app: $app}';
const NGINX = 'image: nginx:1.27';

function create(apiVersion: string, kind: string, name: string, fields: string): string {
  const object = `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}, ${LABELS}}, ${fields}}`;
  return `${kubectl} create -f - <<< "${object}"`;
}

/** @param container  fields in YAML's flow style */
function template(container: string, restartPolicy = 'Always'): string {
  const spec = `{restartPolicy: ${restartPolicy}, containers: [{name: main, ${container}}]}`;
  return `template: {metadata: {${LABELS}}, spec: ${spec}}`;
}

function workload(kind: Case['kind'], container = NGINX): string {
  return create('apps/v1', kind, '$name', `spec: {selector: {matchLabels: {app: $app}}, ${template(container)}}`);
}

function fault(title: string, kind: Case['kind'], before: string, change: string): Case {
  return { title, kind, before, change, seconds: 30 };
}

const service = create('v1', 'Service', '$part', 'spec: {selector: {app: $app}, ports: [{port: 80}]}');
const configMap = create('v1', 'ConfigMap', '$part', 'data: {MODE: fast}');

export const FAULTY_CASES: readonly Case[] = [
  fault('a wrong image', 'Deployment', workload('Deployment'), `${kubectl} set image deploy $name main=nginx:1.277`),
  fault(
    'a deleted ConfigMap',
    'Deployment',
    `${configMap}; ${workload('Deployment', `${NGINX}, envFrom: [{configMapRef: {name: $part}}]`)}`,
    `${kubectl} delete configmap $part; ${kubectl} delete pods -l app=$app --wait=false`,
  ),
  fault(
    'a wrong selector',
    'Deployment',
    `${workload('Deployment')}; ${service}`,
    `${kubectl} patch service $part -p '{"spec":{"selector":{"app":"nothing"}}}'`,
  ),
  fault(
    'too large a request',
    'StatefulSet',
    workload('StatefulSet'),
    `${kubectl} set resources statefulset $name --requests=cpu=500`,
  ),
  fault(
    'a refused probe',
    'Pod',
    'true',
    create('v1', 'Pod', '$name', `spec: {containers: [{name: main, ${NGINX}, readinessProbe: {httpGet: {port: 81}}}]}`),
  ),
  fault(
    'a Job that fails',
    'Job',
    'true',
    create('batch/v1', 'Job', '$name', `spec: {backoffLimit: 0, ${template(`${NGINX}, command: [cat, /a]`, 'Never')}}`),
  ),
];

export const CASES: readonly Case[] = [
  {
    title: 'a healthy rollout',
    kind: 'Deployment',
    before: workload('Deployment', `${NGINX}, readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 12}`),
    change: `${kubectl} set env deploy $name MODE=slow`,
    seconds: 10,
  },
  ...FAULTY_CASES,
];

export type Naming = readonly [Names, Names];

export const PLAIN_NAMES: Naming = [
  { namespace: 'orchard', name: 'apple', part: 'cherry' },
  { namespace: 'savanna', name: 'zebra', part: 'giraffe' },
];

/** The workload and its part are namesakes. */
function named(namespace: string, name: string): Names {
  return { namespace, name, part: name };
}

/** Their number shares no factor with those of the cases, so the turns reach every combination. */
export const AWKWARD_NAMES: readonly Naming[] = [
  // One name begins or ends with the other.
  [named('blog', 'wordpress'), named('blog', 'wordpress-mysql')],
  [named('shop', 'shop-api'), named('shop', 'api')],
  // Namesakes.
  [named('dev', 'web'), named('prod', 'web')],
  [named('web', 'db'), named('db', 'web')],
  // Like generated names.
  [named('jobs', 'sync-7d9c5b6f48-x2x4z'), named('jobs', 'sync-29453760')],
  // Like machines, components and their namespaces.
  [named('node-1', 'node-1'), named('node-1', 'etcd-cp-1')],
  [named('cp-1', 'kubelet'), named('cp-1', 'etcd')],
  [named('kube-apps', 'kube-proxy'), named('billing-system', 'coredns')],
  // Like kinds, and words of errors.
  [named('pod', 'service'), named('service', 'pod')],
  [named('error', 'connection'), named('error', 'forbidden')],
  [named('timeout', 'pull-secret'), named('not-found', 'unauthorized')],
];
