/** Objects about which a controller warns. */
import {
  claim,
  container,
  create,
  patch,
  pod,
  quota,
  remove,
  type Step,
  signingRequest,
  uidOf,
} from '../admission/requests.ts';
import { boundClaim, type Cases, shows, volume, warns } from './objects.ts';
import { refusedAfterApproval, refusedRequest } from './signing-requests.ts';

const labels = { app: 'web' };
const selector = { matchLabels: labels };
const template = { metadata: { labels }, spec: { containers: [container()] } };
const jobSpec = { template: { spec: { containers: [container()], restartPolicy: 'Never' } } };
const LONG_AGO = '2000-01-01T00:00:00Z';

/** The claim `data` asks by name for a volume with these fields. */
function requested(inside: string, spec: object, problem: string): Step[] {
  return [
    volume(inside, spec),
    claim(inside, 'data', '1Gi', { storageClassName: inside, volumeName: inside }),
    warns(inside, 'data', problem),
  ];
}

/** A volume whose claim is gone. */
function released(inside: string, policy: string, source: object, message: string): Step[] {
  const claimRef = { namespace: inside, name: 'gone', uid: '1' };
  return [
    volume(inside, { csi: null, ...source, claimRef, persistentVolumeReclaimPolicy: policy }),
    shows(`persistentvolumes/${inside}`, `Failed ${message}`),
    warns('default', inside, message),
  ];
}

/** The autoscaler `name` has a problem with its metric or its target. */
function autoscaler(
  inside: string,
  name: string,
  metric: object,
  problem: string,
  scaleTargetRef = DEPLOYMENT,
): Step[] {
  const collection = `/apis/autoscaling/v2/namespaces/${inside}/horizontalpodautoscalers`;
  return [
    create(collection, name, { spec: { scaleTargetRef, maxReplicas: 2, metrics: [metric] } }),
    warns(inside, name, problem),
    shows(`${collection}/${name}`, 'False'),
    remove(`${collection}/${name}`),
  ];
}

/** A budget whose pod has this controller. */
function budget(inside: string, name: string, owner: object, problem: string): Step[] {
  const labels = { app: name };
  return [
    pod(
      inside,
      name,
      {},
      {
        labels,
        finalizers: ['example.com/hold'],
        ownerReferences: [{ name: 'web', uid: '1', controller: true, ...owner }],
      },
    ),
    create(`${inside}:poddisruptionbudgets`, name, { spec: { maxUnavailable: 1, selector: { matchLabels: labels } } }),
    shows(`${inside}:poddisruptionbudgets/${name}`, problem),
  ];
}

/** An Indexed Job adopts the pod of its first index, which has ended with this status. */
function indexedJob(inside: string, status: object, spec: object, outcome: string): Step[] {
  const index = { 'batch.kubernetes.io/job-completion-index': '0' };
  const unscheduled = { restartPolicy: 'Never', schedulerName: 'none' };
  const job = { completionMode: 'Indexed', completions: 2, manualSelector: true, selector, ...spec };
  return [
    pod(inside, 'p', unscheduled, { labels, annotations: index }),
    patch(`${inside}:pods/p/status`, { status }),
    create(`${inside}:jobs`, 'work', {
      spec: { ...job, template: { ...template, spec: { ...template.spec, ...unscheduled } } },
    }),
    shows(`${inside}:jobs/work`, outcome),
  ];
}

const DEPLOYMENT = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
const CLIENT = 'kube-apiserver-client-kubelet';
const LOAD = { metric: { name: 'load' }, target: { type: 'AverageValue', averageValue: '1' } };
const TOTAL = { ...LOAD, target: { type: 'Value', value: '1' } };
const USAGE = { name: 'cpu', container: 'c', target: LOAD.target };

export const CONTROLLER_CASES: Cases = {
  'a requested volume is too small': (inside) => requested(inside, { capacity: { storage: '1Mi' } }, 'too small'),
  'a requested volume is taken': (inside) =>
    requested(inside, { claimRef: { namespace: inside, name: 'other' } }, 'already bound'),
  'a reserved volume has another mode': (inside) => [
    claim(inside, 'data', '1Gi'),
    volume(inside, {
      volumeMode: 'Block',
      claimRef: { namespace: inside, name: 'data', uid: uidOf(`${inside}:persistentvolumeclaims/data`) },
    }),
    warns(inside, 'data', 'VolumeMismatch Cannot bind PersistentVolume "'),
    warns('default', inside, 'VolumeMismatch Cannot bind PersistentVolume to'),
  ],
  'a second volume names a bound claim': (inside) => [
    ...boundClaim(inside, 'data'),
    volume(inside, {
      claimRef: { namespace: inside, name: 'data', uid: uidOf(`${inside}:persistentvolumeclaims/data`) },
    }),
    shows(`persistentvolumes/${inside}`, 'Available'),
  ],
  'a second claim names a bound volume': (inside) => [
    ...boundClaim(inside, 'data'),
    ...[`${inside}-data`, undefined].flatMap((volumeName, i) => [
      claim(inside, `copy-${i}`, '1Gi', { volumeName }),
      patch(`${inside}:persistentvolumeclaims/copy-${i}`, {
        metadata: { annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } },
      }),
      shows(`${inside}:persistentvolumeclaims/copy-${i}`, 'Lost'),
    ]),
  ],
  'a hostPath cannot be deleted': (inside) =>
    released(inside, 'Delete', { hostPath: { path: '/nowhere/k8sd' } }, 'host_path deleter'),
  'an NFS share cannot be deleted': (inside) =>
    released(inside, 'Delete', { nfs: { server: 'nfs.invalid', path: '/a' } }, 'error getting deleter'),
  'a fibre channel disk cannot be recycled': (inside) =>
    released(inside, 'Recycle', { fc: { wwids: ['1'] } }, 'No recycler plugin'),
  'an owner is in another namespace': (inside) => {
    const owner = { apiVersion: 'v1', kind: 'ConfigMap', name: inside, uid: uidOf(`default:configmaps/${inside}`) };
    return [
      create('default:configmaps', inside),
      create(`${inside}:configmaps`, 'child', {}, { ownerReferences: [owner] }),
      warns(inside, 'child', 'OwnerRefInvalidNamespace'),
      shows(`${inside}:configmaps/child`, 'NotFound'),
    ];
  },
  'a schedule has no date': (inside) => [
    create(`${inside}:cronjobs`, 'never', { spec: { schedule: '0 0 30 2 *', jobTemplate: { spec: jobSpec } } }),
    warns(inside, 'never', 'InvalidSchedule'),
  ],
  'a quota refuses a ReplicaSet': (inside) => [
    ...quota(inside, 'none', { 'count/replicasets.apps': '0' }),
    create(`${inside}:deployments`, 'web', { spec: { selector, template } }),
    shows(`${inside}:deployments/web`, 'ReplicaSetCreateError'),
  ],
  'an evicted pod is not deleted': (inside) => [
    pod(inside, 'p', {}, { labels }),
    create(`${inside}:poddisruptionbudgets`, 'web', { spec: { minAvailable: 1, selector } }),
    shows(`${inside}:poddisruptionbudgets/web`, 'InsufficientPods'),
    patch(`${inside}:poddisruptionbudgets/web/status`, { status: { disruptedPods: { p: LONG_AGO } } }),
    warns(inside, 'p', 'NotDeleted'),
  ],
  'a budget selects unmanaged pods': (inside) => [
    pod(inside, 'p', {}, { labels }),
    create(`${inside}:poddisruptionbudgets`, 'web', {
      spec: {
        maxUnavailable: 1,
        selector: { matchExpressions: [{ key: 'app', operator: 'In', values: ['web', 'b'] }] },
      },
    }),
    warns(inside, 'web', 'UnmanagedPods'),
  ],
  'a budget cannot find the scale of an owner': (inside) => [
    ...budget(inside, 'unknown', { apiVersion: 'example.com/v1', kind: 'Thing' }, 'no matches for kind'),
    ...budget(inside, 'gone', { apiVersion: 'apps/v1', kind: 'ReplicaSet' }, 'found no controllers'),
    create(`${inside}:configmaps`, 'web'),
    ...budget(
      inside,
      'plain',
      { apiVersion: 'v1', kind: 'ConfigMap', uid: uidOf(`${inside}:configmaps/web`) },
      'scale subresource',
    ),
  ],
  'an autoscaler has no metrics or no target': (inside) => [
    create(`${inside}:deployments`, 'web', { spec: { selector, template, paused: true } }),
    ...autoscaler(inside, 'pods', { type: 'Pods', pods: LOAD }, 'FailedGetPodsMetric'),
    ...autoscaler(inside, 'external', { type: 'External', external: LOAD }, 'FailedGetExternalMetric'),
    ...autoscaler(
      inside,
      'object',
      { type: 'Object', object: { ...LOAD, describedObject: DEPLOYMENT } },
      'FailedGetObjectMetric',
    ),
    ...autoscaler(inside, 'unknown', { type: 'Pods', pods: LOAD }, 'no matches', { ...DEPLOYMENT, kind: 'Thing' }),
    ...autoscaler(inside, 'gone', { type: 'Pods', pods: LOAD }, '"gone" not found', { ...DEPLOYMENT, name: 'gone' }),
    ...autoscaler(inside, 'plain', { type: 'Pods', pods: LOAD }, 'FailedGetScale', {
      ...DEPLOYMENT,
      kind: 'DaemonSet',
    }),
    ...autoscaler(inside, 'total', { type: 'External', external: TOTAL }, 'external metric load'),
    ...autoscaler(
      inside,
      'sum',
      { type: 'Object', object: { ...TOTAL, describedObject: DEPLOYMENT } },
      'object metric',
    ),
    ...autoscaler(inside, 'container', { type: 'ContainerResource', containerResource: USAGE }, 'cpu usage'),
  ],
  'an autoscaler has a target without replicas': (inside) => {
    const collection = `/apis/autoscaling/v2/namespaces/${inside}/horizontalpodautoscalers`;
    return [
      create(`${inside}:deployments`, 'web', { spec: { selector, template, replicas: 0 } }),
      create(collection, 'web', { spec: { scaleTargetRef: DEPLOYMENT, maxReplicas: 2 } }),
      shows(`${collection}/web`, 'ScalingDisabled'),
      remove(`${collection}/web`),
    ];
  },
  'a rollback has no other revision': (inside) => {
    const rollBack = (revision: string) =>
      patch(`${inside}:deployments/web`, {
        metadata: { annotations: { 'deprecated.deployment.rollback.to': revision } },
      });
    return [
      create(`${inside}:deployments`, 'web', { spec: { selector, template, replicas: 0 } }),
      shows(`${inside}:deployments/web`, 'NewReplicaSetAvailable'),
      rollBack('0'),
      warns(inside, 'web', 'Unable to find last revision'),
      rollBack('1'),
      warns(inside, 'web', 'DeploymentRollbackTemplateUnchanged'),
    ];
  },
  'too many indexes fail': (inside) => {
    const conditions = [{ type: 'DisruptionTarget', status: 'True' }];
    const podFailurePolicy = { rules: [{ action: 'FailIndex', onPodConditions: conditions }] };
    const limits = { backoffLimitPerIndex: 3, maxFailedIndexes: 0, podFailurePolicy };
    return indexedJob(inside, { phase: 'Failed', conditions }, limits, 'Failed True MaxFailedIndexesExceeded');
  },
  'the leading index succeeds': (inside) =>
    indexedJob(
      inside,
      { phase: 'Succeeded' },
      { successPolicy: { rules: [{ succeededIndexes: '0' }] } },
      'Complete True SuccessPolicy',
    ),
  'more pods succeed than a Job needs': (inside) => {
    const unscheduled = { restartPolicy: 'Never', schedulerName: 'none' };
    const own = { ...template, spec: { ...template.spec, ...unscheduled } };
    return [
      ...['a', 'b'].flatMap((name) => [
        pod(inside, name, unscheduled, { labels }),
        patch(`${inside}:pods/${name}/status`, { status: { phase: 'Succeeded' } }),
      ]),
      // The warning about a later pod shows that the controller manager has seen both end.
      pod(inside, 'later', { resourceClaims: [{ name: 'gpu', resourceClaimTemplateName: 'gone' }] }),
      warns(inside, 'later', 'FailedResourceClaimCreation'),
      create(`${inside}:jobs`, 'work', { spec: { completions: 1, manualSelector: true, selector, template: own } }),
      warns(inside, 'work', 'TooManySucceededPods'),
    ];
  },
  'endpoints are too many to mirror': (inside) => {
    const addresses = Array.from({ length: 1_002 }, (_, i) => ({ ip: `10.1.${i >> 8}.${i & 255}` }));
    return [
      create(`${inside}:services`, 'web', { spec: { clusterIP: 'None' } }),
      create(`${inside}:endpoints`, 'web', { subsets: [{ addresses, ports: [{ port: 80 }] }] }),
      warns(inside, 'web', '2 addresses were skipped'),
    ];
  },
  'a signer refuses a request': () => [
    signingRequest('group', 'developers', 'kubelet-serving'),
    ...refusedAfterApproval('group', 'organization'),
    ...refusedRequest('dns', CLIENT, 'dns', 'client auth', 'DNS subjectAltNames'),
    ...refusedRequest('ip', CLIENT, 'ip', 'client auth', 'IP subjectAltNames'),
    ...refusedRequest('name', CLIENT, 'none', 'client auth', 'common name'),
    ...refusedRequest('usage', 'kubelet-serving', 'dns', 'client auth', 'usages did not match'),
    ...refusedRequest('client', 'kube-apiserver-client', 'none', 'key encipherment', 'missing required usage'),
  ],
  'a claim template is missing': (inside) => [
    pod(inside, 'p', { resourceClaims: [{ name: 'gpu', resourceClaimTemplateName: 'gone' }] }),
    warns(inside, 'p', 'FailedResourceClaimCreation'),
  ],
};
