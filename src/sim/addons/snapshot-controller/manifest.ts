/**
 * The official manifests of volume snapshots: three custom resources, and the snapshot controller with its rights.
 * @source kubernetes-csi/external-snapshotter:client/config/crd, deploy/kubernetes/snapshot-controller
 */
import type { KubeObject } from '../../k8s/api/types.ts';
import { accountSubject, binding, serviceAccount } from '../../k8s/manifests/objects.ts';
import { type PublishedManifest, RAW_GITHUB } from '../addon.ts';

const GROUP = 'snapshot.storage.k8s.io';
const NAME = 'snapshot-controller';
const APPROVAL = { 'api-approved.kubernetes.io': 'https://github.com/kubernetes-csi/external-snapshotter/pull/814' };

const text = { type: 'string' };
const bool = { type: 'boolean' };
const number = { type: 'integer', format: 'int64' };
const policy = { type: 'string', enum: ['Delete', 'Retain'] };
const fields = (properties: object, required: readonly string[] = []) => ({
  type: 'object',
  properties,
  ...(required.length > 0 && { required }),
});
const error = fields({ message: text, time: { type: 'string', format: 'date-time' } });
const immutable = (name: string) => ({
  ...text,
  'x-kubernetes-validations': [{ message: `${name} is immutable`, rule: 'self == oldSelf' }],
});
/** A source has one of two fields, which cannot be changed. */
const exactlyOneOf = (one: string, other: string) => ({
  ...fields({ [one]: immutable(one), [other]: immutable(other) }),
  'x-kubernetes-validations': [
    ...[one, other].map((name) => ({
      message: `${name} is required once set`,
      rule: `!has(oldSelf.${name}) || has(self.${name})`,
    })),
    {
      message: `exactly one of ${one} and ${other} must be set`,
      rule: `(has(self.${one}) && !has(self.${other})) || (!has(self.${one}) && has(self.${other}))`,
    },
  ],
});

type Column = readonly [name: string, jsonPath: string, type?: string];
const AGE: Column = ['Age', '.metadata.creationTimestamp', 'date'];

interface Definition {
  readonly kind: string;
  readonly shortNames: readonly string[];
  readonly isNamespaced?: true;
  readonly columns: readonly Column[];
  readonly properties: object;
  readonly required: readonly string[];
}

const DEFINITIONS: Readonly<Record<string, Definition>> = {
  volumesnapshotclasses: {
    kind: 'VolumeSnapshotClass',
    shortNames: ['vsclass', 'vsclasses'],
    columns: [['Driver', '.driver'], ['DeletionPolicy', '.deletionPolicy'], AGE],
    properties: { driver: text, deletionPolicy: policy, parameters: { type: 'object', additionalProperties: text } },
    required: ['deletionPolicy', 'driver'],
  },
  volumesnapshotcontents: {
    kind: 'VolumeSnapshotContent',
    shortNames: ['vsc', 'vscs'],
    columns: [
      ['ReadyToUse', '.status.readyToUse', 'boolean'],
      ['RestoreSize', '.status.restoreSize', 'integer'],
      ['DeletionPolicy', '.spec.deletionPolicy'],
      ['Driver', '.spec.driver'],
      ['VolumeSnapshotClass', '.spec.volumeSnapshotClassName'],
      ['VolumeSnapshot', '.spec.volumeSnapshotRef.name'],
      ['VolumeSnapshotNamespace', '.spec.volumeSnapshotRef.namespace'],
      AGE,
    ],
    properties: {
      spec: fields(
        {
          deletionPolicy: policy,
          driver: text,
          source: exactlyOneOf('volumeHandle', 'snapshotHandle'),
          sourceVolumeMode: text,
          volumeSnapshotClassName: text,
          volumeSnapshotRef: fields({
            apiVersion: text,
            fieldPath: text,
            kind: text,
            name: text,
            namespace: text,
            resourceVersion: text,
            uid: text,
          }),
        },
        ['deletionPolicy', 'driver', 'source', 'volumeSnapshotRef'],
      ),
      status: fields({ creationTime: number, error, readyToUse: bool, restoreSize: number, snapshotHandle: text }),
    },
    required: ['spec'],
  },
  volumesnapshots: {
    kind: 'VolumeSnapshot',
    shortNames: ['vs'],
    isNamespaced: true,
    columns: [
      ['ReadyToUse', '.status.readyToUse', 'boolean'],
      ['SourcePVC', '.spec.source.persistentVolumeClaimName'],
      ['SourceSnapshotContent', '.spec.source.volumeSnapshotContentName'],
      ['RestoreSize', '.status.restoreSize'],
      ['SnapshotClass', '.spec.volumeSnapshotClassName'],
      ['SnapshotContent', '.status.boundVolumeSnapshotContentName'],
      ['CreationTime', '.status.creationTime', 'date'],
      AGE,
    ],
    properties: {
      spec: fields(
        {
          source: exactlyOneOf('volumeSnapshotContentName', 'persistentVolumeClaimName'),
          volumeSnapshotClassName: text,
        },
        ['source'],
      ),
      status: fields({
        boundVolumeSnapshotContentName: text,
        creationTime: { type: 'string', format: 'date-time' },
        error,
        readyToUse: bool,
        restoreSize: text,
      }),
    },
    required: ['spec'],
  },
};

/** @param plural  `volumesnapshots` … */
export function snapshotDefinition(plural: string): KubeObject[] {
  const definition = DEFINITIONS[plural];
  if (definition === undefined) return [];
  const { kind, shortNames, isNamespaced, columns, properties, required } = definition;
  const additionalPrinterColumns = columns.map(([name, jsonPath, type = 'string']) => ({ name, jsonPath, type }));
  return [
    {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: {
        name: `${plural}.${GROUP}`,
        annotations: APPROVAL,
      },
      spec: {
        group: GROUP,
        names: { kind, listKind: `${kind}List`, plural, singular: kind.toLowerCase(), shortNames },
        scope: isNamespaced === true ? 'Namespaced' : 'Cluster',
        versions: [
          {
            name: 'v1',
            served: true,
            storage: true,
            subresources: kind === 'VolumeSnapshotClass' ? {} : { status: {} },
            additionalPrinterColumns,
            schema: { openAPIV3Schema: fields(properties, required) },
          },
        ],
      },
    },
  ];
}

const GROUP_KINDS: Readonly<Record<string, string>> = {
  volumegroupsnapshotclasses: 'VolumeGroupSnapshotClass',
  volumegroupsnapshotcontents: 'VolumeGroupSnapshotContent',
  volumegroupsnapshots: 'VolumeGroupSnapshot',
};

/** Objects of these kinds are only stored, and each request says so. */
function groupDefinition(plural: string): KubeObject[] {
  const kind = GROUP_KINDS[plural];
  if (kind === undefined) return [];
  const group = `group${GROUP}`;
  const versions = ['v1beta1', 'v1beta2', 'v1'].map((name) => ({
    name,
    served: true,
    storage: name === 'v1beta2',
    deprecated: true,
    deprecationWarning: 'not simulated: group snapshots',
    schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
  }));
  const scope = kind === 'VolumeGroupSnapshot' ? 'Namespaced' : 'Cluster';
  return [
    {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: `${plural}.${group}`, annotations: APPROVAL },
      spec: { group, names: { kind, plural }, scope, versions },
    },
  ];
}

export function snapshotRights(): KubeObject[] {
  const rule = (group: string, resources: readonly string[], verbs: readonly string[]) => ({
    apiGroups: [group],
    resources,
    verbs,
  });
  const read = ['get', 'list', 'watch'];
  const role = (kind: string, name: string, rules: readonly object[], namespace?: string): KubeObject => ({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind,
    metadata: { name, ...(namespace !== undefined && { namespace }) },
    rules,
  });
  const subjects = [accountSubject(NAME)];
  const election = `${NAME}-leaderelection`;
  return [
    serviceAccount(NAME),
    role('ClusterRole', `${NAME}-runner`, [
      rule('', ['persistentvolumes'], read),
      rule('', ['persistentvolumeclaims'], [...read, 'update']),
      rule('', ['events'], ['list', 'watch', 'create', 'update', 'patch']),
      rule(GROUP, ['volumesnapshotclasses'], read),
      rule(GROUP, ['volumesnapshotcontents'], [...read, 'create', 'update', 'delete', 'patch']),
      rule(GROUP, ['volumesnapshotcontents/status'], ['patch']),
      rule(GROUP, ['volumesnapshots'], [...read, 'create', 'update', 'patch', 'delete']),
      rule(GROUP, ['volumesnapshots/status'], ['update', 'patch']),
    ]),
    binding('ClusterRole', `${NAME}-role`, `${NAME}-runner`, subjects),
    role(
      'Role',
      election,
      [rule('coordination.k8s.io', ['leases'], [...read, 'delete', 'update', 'create'])],
      'kube-system',
    ),
    binding('Role', election, election, subjects, 'kube-system'),
  ];
}

export function snapshotController(version: string): KubeObject[] {
  const labels = { 'app.kubernetes.io/name': NAME };
  const container = {
    name: NAME,
    image: `registry.k8s.io/sig-storage/${NAME}:${version}`,
    args: ['--v=5', '--leader-election=true'],
    imagePullPolicy: 'IfNotPresent',
  };
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: NAME, namespace: 'kube-system' },
      spec: {
        replicas: 2,
        selector: { matchLabels: labels },
        minReadySeconds: 35,
        strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } },
        template: { metadata: { labels }, spec: { serviceAccountName: NAME, containers: [container] } },
      },
    },
  ];
}

export function snapshotObjects(): KubeObject[] {
  const kinds = ['volumesnapshotclasses', 'volumesnapshotcontents', 'volumesnapshots'];
  return [...kinds.flatMap(snapshotDefinition), ...snapshotRights(), ...snapshotController('v8.6.0')];
}

const SNAPSHOTTER = `${RAW_GITHUB}/kubernetes-csi/external-snapshotter/VERSION`;

function kustomization(resources: readonly string[]): KubeObject[] {
  return [
    {
      apiVersion: 'kustomize.config.k8s.io/v1beta1',
      kind: 'Kustomization',
      metadata: { name: 'snapshots' },
      resources,
    },
  ];
}

export const snapshotManifests: readonly PublishedManifest[] = [
  {
    urls: [`${SNAPSHOTTER}/client/config/crd/kustomization.yaml`],
    newest: 'v8.6.0',
    objects: () =>
      kustomization([
        ...Object.keys(DEFINITIONS).map((plural) => `${GROUP}_${plural}.yaml`),
        ...Object.keys(GROUP_KINDS).map((plural) => `group${GROUP}_${plural}.yaml`),
      ]),
  },
  {
    urls: [`${SNAPSHOTTER}/client/config/crd/group${GROUP}_VARIANT.yaml`],
    newest: 'v8.6.0',
    objects: (_version, plural) => groupDefinition(plural),
  },
  {
    urls: [`${SNAPSHOTTER}/deploy/kubernetes/snapshot-controller/kustomization.yaml`],
    newest: 'v8.6.0',
    objects: () => kustomization(['rbac-snapshot-controller.yaml', 'setup-snapshot-controller.yaml']),
  },
  {
    urls: [`${SNAPSHOTTER}/client/config/crd/snapshot.storage.k8s.io_VARIANT.yaml`],
    newest: 'v8.6.0',
    objects: (_version, plural) => snapshotDefinition(plural),
  },
  {
    urls: [`${SNAPSHOTTER}/deploy/kubernetes/snapshot-controller/rbac-snapshot-controller.yaml`],
    newest: 'v8.6.0',
    objects: snapshotRights,
  },
  {
    urls: [`${SNAPSHOTTER}/deploy/kubernetes/snapshot-controller/setup-snapshot-controller.yaml`],
    newest: 'v8.6.0',
    objects: snapshotController,
  },
];
