/**
 * `kubectl describe`: selects the objects and prints each with the describer of its kind.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/describe/describe.go
 */

import { nameOf } from '../../../lib/fields.ts';
import { KubectlError, StatusError, throwAll } from '../errors.ts';
import { collect, queryOf, type ResourceInfo, type Selection, select } from '../resources.ts';
import type { Session } from '../session.ts';
import { FILE_FLAGS, type Subcommand } from '../subcommand.ts';
import { settled, type Task } from '../task.ts';
import { describeAutoscaler, describeSigningRequest } from './autoscaler.ts';
import {
  describeConfigMap,
  describeDisruptionBudget,
  describeLimitRange,
  describeNamespace,
  describePriorityClass,
  describeQuota,
  describeSecret,
  describeServiceAccount,
} from './config.ts';
import { describeGeneric } from './generic.ts';
import {
  describeEndpointSlice,
  describeEndpoints,
  describeIngress,
  describeIngressClass,
  describeIpAddress,
  describeNetworkPolicy,
  describeService,
  describeServiceCidr,
} from './network.ts';
import { describeNode } from './node.ts';
import { describePod } from './pod.ts';
import { describeBinding, describeRole } from './rbac.ts';
import { type Describer, DescribeTarget } from './source.ts';
import {
  describeAttributesClass,
  describeClaim,
  describePersistentVolume,
  describeStorageClass,
  describeStorageNode,
} from './storage.ts';
import {
  describeCronJob,
  describeDaemonSet,
  describeDeployment,
  describeJob,
  describeReplicaSet,
  describeStatefulSet,
} from './workloads.ts';

/** Key: `kind.group`. */
const describers: Readonly<Record<string, Describer>> = {
  'Pod.': describePod,
  'Node.': describeNode,
  'Service.': describeService,
  'Endpoints.': describeEndpoints,
  'ConfigMap.': describeConfigMap,
  'Secret.': describeSecret,
  'Namespace.': describeNamespace,
  'ResourceQuota.': describeQuota,
  'LimitRange.': describeLimitRange,
  'ServiceAccount.': describeServiceAccount,
  'PersistentVolume.': describePersistentVolume,
  'PersistentVolumeClaim.': describeClaim,
  'ReplicationController.': describeReplicaSet,
  'Deployment.apps': describeDeployment,
  'ReplicaSet.apps': describeReplicaSet,
  'StatefulSet.apps': describeStatefulSet,
  'DaemonSet.apps': describeDaemonSet,
  'Job.batch': describeJob,
  'CronJob.batch': describeCronJob,
  'EndpointSlice.discovery.k8s.io': describeEndpointSlice,
  'Ingress.networking.k8s.io': describeIngress,
  'IngressClass.networking.k8s.io': describeIngressClass,
  'NetworkPolicy.networking.k8s.io': describeNetworkPolicy,
  'IPAddress.networking.k8s.io': describeIpAddress,
  'ServiceCIDR.networking.k8s.io': describeServiceCidr,
  'CSINode.storage.k8s.io': describeStorageNode,
  'StorageClass.storage.k8s.io': describeStorageClass,
  'VolumeAttributesClass.storage.k8s.io': describeAttributesClass,
  'PriorityClass.scheduling.k8s.io': describePriorityClass,
  'PodDisruptionBudget.policy': describeDisruptionBudget,
  'HorizontalPodAutoscaler.autoscaling': describeAutoscaler,
  'CertificateSigningRequest.certificates.k8s.io': describeSigningRequest,
  'Role.rbac.authorization.k8s.io': describeRole,
  'ClusterRole.rbac.authorization.k8s.io': describeRole,
  'RoleBinding.rbac.authorization.k8s.io': describeBinding,
  'ClusterRoleBinding.rbac.authorization.k8s.io': describeBinding,
};

function* describe(session: Session): Task<undefined> {
  const { flags } = session;
  if (flags.args.length === 0 && flags.list('filename').length === 0) {
    throw new KubectlError(
      'You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported resources.',
    );
  }
  const query = { ...queryOf(session, flags.args), bareTypes: true, latest: true, chunk: flags.number('chunk-size') };
  const selection = yield* select(session, query);
  const { infos, errors } = selection;
  if (yield* describedByPrefix(session, selection)) return undefined;
  const withEvents = showsEvents(session, errors.length === 0 && infos.length === 1);
  let first = true;
  const failures: KubectlError[] = [];
  for (const info of infos) {
    yield* collect(failures, function* () {
      session.out(`${first ? '' : '\n\n'}${yield* describeOne(session, info, withEvents)}`);
      first = false;
    });
  }
  if (infos.length === 0 && errors.length === 0) {
    session.err(
      flags.is('all-namespaces') ? 'No resources found\n' : `No resources found in ${session.namespace} namespace.\n`,
    );
  }
  throwAll([...errors, ...new Map(failures.map((error) => [error.message, error])).values()]);
  return undefined;
}

/** `describe pod we`: if no pod has that name, describes all whose names start with it. */
function* describedByPrefix(session: Session, { infos, errors }: Selection): Task<boolean> {
  const [type, prefix, ...more] = session.flags.args;
  const [error] = errors;
  if (infos.length > 0 || type === undefined || prefix === undefined || more.length > 0) return false;
  if (!(error instanceof StatusError) || !error.isNotFound || errors.length > 1 || type.includes('/')) return false;
  const all = yield* select(session, { ...queryOf(session, [type]), bareTypes: true });
  const matching = all.infos.filter((info) => nameOf(info.object).startsWith(prefix));
  const withEvents = showsEvents(session, false);
  for (const info of matching) session.out(`${yield* describeOne(session, info, withEvents)}\n`);
  return matching.length > 0;
}

/** Unless the flag is given, only a single object has its events. One that is found by the start of its name does not count. */
function showsEvents({ flags }: Session, isSingle: boolean): boolean {
  return flags.changed('show-events') ? flags.is('show-events') : isSingle;
}

function* describeOne(session: Session, info: ResourceInfo, withEvents: boolean): Task<string> {
  const subject = new DescribeTarget(session, info.object);
  if (withEvents) yield* subject.loadEvents();
  yield* settled((describers[`${info.resource.kind}.${info.resource.group}`] ?? describeGeneric)(subject));
  return subject.w.finish();
}

export const describeCommand: Subcommand = {
  name: 'describe',
  suggestedFor: ['inspect'],
  short: 'Show details of a specific resource or group of resources',
  usage: 'kubectl describe (-f FILENAME | TYPE [NAME_PREFIX | -l label] | TYPE/NAME) [options]',
  examples: [
    ['Show the state of a pod and its events', 'kubectl describe pod menu'],
    ['Do so for every pod with a label', 'kubectl describe pods -l app=web --show-events'],
    ['Show the taints of a node and what its pods request', 'kubectl describe node node-1'],
  ],
  flags: [...FILE_FLAGS, 'A all-namespaces=false', 'chunk-size=500', "l selector=''", 'show-events=true'],
  flagHelp: {
    'show-events':
      'Show the events about each object. Without this flag, several objects or a prefix of a name get none.',
  },
  completes: 'resource',
  run: describe,
};
