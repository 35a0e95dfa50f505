/**
 * The fields that kustomize rewrites. The gaps are real: it renames no ServiceAccount in a ReplicaSet, and no IngressClass in an Ingress.
 * @source sigs.k8s.io/kustomize/api/internal/konfig/builtinpluginconsts
 */

import type { FieldRule, TypePattern } from './field-rules.ts';

/** @param written  `[GROUP/][VERSION/]KIND`, or '' for all types */
function typeOf(written: string): TypePattern {
  const [kind = '', ...before] = written.split('/').reverse();
  const version = before.find((part) => /^v\d/.test(part)) ?? '';
  return { kind, version, group: before.find((part) => part !== version) ?? '' };
}

/** @param types  separated by spaces */
const existing = (types: string, ...paths: readonly string[]): FieldRule[] =>
  types.split(' ').flatMap((type) => paths.map((path) => ({ ...typeOf(type), path, creates: false })));

const created = (types: string, ...paths: readonly string[]) =>
  existing(types, ...paths).map((rule) => ({ ...rule, creates: true }));

/** Each combination of a start and an end. */
const joined = (starts: readonly string[], ends: readonly string[]) =>
  starts.flatMap((start) => ends.map((end) => `${start}/${end}`));

const POD_SPECS = new Map([
  ['Pod', 'spec'],
  ['PodTemplate', 'template/spec'],
  ['CronJob', 'spec/jobTemplate/spec/template/spec'],
]);

const inPodSpec = (types: string, ...paths: readonly string[]) =>
  types
    .split(' ')
    .flatMap((type) => existing(type, ...joined([POD_SPECS.get(typeOf(type).kind) ?? 'spec/template/spec'], paths)));

const inMetadata = (part: string, statefulSet: string) => [
  ...created('', `metadata/${part}`),
  ...created(
    `v1/ReplicationController Deployment ReplicaSet DaemonSet ${statefulSet} batch/Job`,
    `spec/template/metadata/${part}`,
  ),
  ...created('batch/CronJob', `spec/jobTemplate/metadata/${part}`, `spec/jobTemplate/spec/template/metadata/${part}`),
];

export const ANNOTATIONS = inMetadata('annotations', 'StatefulSet');

export const OWN_LABELS = created('', 'metadata/labels');

export const LABELS_WITH_TEMPLATES = [
  ...inMetadata('labels', 'apps/StatefulSet'),
  ...created('apps/StatefulSet', 'spec/volumeClaimTemplates[]/metadata/labels'),
];

const AFFINITY_TERMS = joined(
  ['affinity/podAffinity', 'affinity/podAntiAffinity'],
  ['preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm', 'requiredDuringSchedulingIgnoredDuringExecution'],
);

export const LABELS_WITH_SELECTORS = [
  ...LABELS_WITH_TEMPLATES,
  ...created('v1/Service v1/ReplicationController', 'spec/selector'),
  ...created('Deployment ReplicaSet DaemonSet apps/StatefulSet', 'spec/selector/matchLabels'),
  ...existing('batch/Job policy/PodDisruptionBudget', 'spec/selector/matchLabels'),
  ...existing('batch/CronJob', 'spec/jobTemplate/spec/selector/matchLabels'),
  ...inPodSpec(
    'apps/Deployment apps/StatefulSet',
    ...joined([...AFFINITY_TERMS, 'topologySpreadConstraints'], ['labelSelector/matchLabels']),
  ),
  ...existing(
    'networking.k8s.io/NetworkPolicy',
    ...joined(['spec', 'spec/ingress/from', 'spec/egress/to'], ['podSelector/matchLabels']),
  ),
];

/** Besides `metadata/namespace`, and the subjects of bindings. */
export const NAMESPACES = [
  ...created('v1/Namespace', 'metadata/name'),
  ...created('apiregistration.k8s.io/APIService', 'spec/service/namespace'),
  ...existing(
    'apiextensions.k8s.io/CustomResourceDefinition',
    'spec/conversion/webhook/clientConfig/service/namespace',
  ),
];

export const WITHOUT_AFFIXES = ['Namespace', 'CustomResourceDefinition', 'apiregistration.k8s.io/APIService'].map(
  typeOf,
);

export const REPLICAS = created('Deployment StatefulSet ReplicaSet ReplicationController', 'spec/replicas');

export const IMAGES = existing(
  '',
  ...joined(
    ['spec', 'spec/template/spec'],
    ['containers[]/image', 'initContainers[]/image', 'volumes[]/image/reference'],
  ),
);

const RBAC = 'rbac.authorization.k8s.io';
const ADMISSION = 'admissionregistration.k8s.io';
const WITH_CONFIGURATION = 'v1/Pod PodTemplate Deployment ReplicaSet DaemonSet StatefulSet Job CronJob';
const WITH_ACCOUNTS = 'Pod Deployment ReplicationController DaemonSet StatefulSet Job CronJob';

const inEnvironment = (source: string) =>
  joined(['containers', 'initContainers'], [`env/valueFrom/${source}KeyRef/name`, `envFrom/${source}Ref/name`]);

const inIngressAnnotations = (...names: readonly string[]) =>
  existing('Ingress', ...names.map((name) => `metadata/annotations/${name.replace('/', '\\/')}`));

const SCALE_TARGET = existing('HorizontalPodAutoscaler', 'spec/scaleTargetRef/name');

/** For each type, the fields that name an object of it. The order decides a field that may name several types. */
export const REFERENCES = Object.entries({
  'storage.k8s.io/v1/StorageClass': [
    ...existing('PersistentVolume PersistentVolumeClaim', 'spec/storageClassName'),
    ...existing('StatefulSet', 'spec/volumeClaimTemplates/spec/storageClassName'),
  ],
  'v1/ServiceAccount': [
    ...existing(`${RBAC}/RoleBinding ${RBAC}/ClusterRoleBinding`, 'subjects'),
    ...inPodSpec(WITH_ACCOUNTS, 'serviceAccountName'),
  ],
  [`${RBAC}/Role`]: existing(`${RBAC}/RoleBinding`, 'roleRef/name'),
  [`${RBAC}/ClusterRole`]: existing(`${RBAC}/RoleBinding ${RBAC}/ClusterRoleBinding`, 'roleRef/name'),
  'v1/ConfigMap': [
    ...inPodSpec(
      WITH_CONFIGURATION,
      ...joined(['volumes', 'volumes/projected/sources'], ['configMap/name']),
      ...inEnvironment('configMap'),
    ),
    ...existing('Node', 'spec/configSource/configMap'),
    ...existing('Role ClusterRole', 'rules/resourceNames'),
    ...inIngressAnnotations('nginx.ingress.kubernetes.io/fastcgi-params-configmap'),
  ],
  'v1/Secret': [
    ...inPodSpec(
      WITH_CONFIGURATION,
      ...['volumes/secret/secretName', 'volumes/projected/sources/secret/name', 'imagePullSecrets/name'],
      ...inEnvironment('secret'),
    ),
    ...inPodSpec('serving.knative.dev/v1/Service', 'containers/env/valueFrom/secretKeyRef/name'),
    ...existing('Ingress', 'spec/tls/secretName'),
    ...inIngressAnnotations(
      'ingress.kubernetes.io/auth-secret',
      ...joined(['nginx.ingress.kubernetes.io'], ['auth-secret', 'auth-tls-secret']),
    ),
    ...existing('ServiceAccount', 'imagePullSecrets/name'),
    ...existing(
      'StorageClass',
      ...joined(['parameters'], ['secretName', 'adminSecretName', 'userSecretName', 'secretRef']),
    ),
    ...existing('Role ClusterRole', 'rules/resourceNames'),
    ...existing('PersistentVolume', 'spec/azureFile/secretName'),
  ],
  'v1/Service': [
    ...existing('apps/StatefulSet', 'spec/serviceName'),
    ...existing('Ingress', ...joined(['spec/rules/http/paths/backend'], ['serviceName', 'service/name'])),
    ...existing('Ingress', 'spec/backend/serviceName', 'spec/defaultBackend/service/name'),
    ...existing('apiregistration.k8s.io/APIService', 'spec/service/name'),
    ...existing(
      `${ADMISSION}/ValidatingWebhookConfiguration ${ADMISSION}/MutatingWebhookConfiguration`,
      'webhooks/clientConfig/service',
    ),
  ],
  'scheduling.k8s.io/v1/PriorityClass': inPodSpec(WITH_ACCOUNTS, 'priorityClassName'),
  'v1/PersistentVolume': [
    ...existing('PersistentVolumeClaim', 'spec/volumeName'),
    ...existing('ClusterRole', 'rules/resourceNames'),
  ],
  'v1/PersistentVolumeClaim': inPodSpec(WITH_ACCOUNTS, 'volumes/persistentVolumeClaim/claimName'),
  Deployment: SCALE_TARGET,
  StatefulSet: SCALE_TARGET,
  ReplicaSet: SCALE_TARGET,
  ReplicationController: SCALE_TARGET,
  [`${ADMISSION}/ValidatingAdmissionPolicy`]: existing(
    `${ADMISSION}/ValidatingAdmissionPolicyBinding`,
    'spec/policyName',
  ),
}).map(([type, fields]) => ({ target: typeOf(type), fields }));
