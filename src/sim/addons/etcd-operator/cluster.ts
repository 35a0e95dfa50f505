/**
 * Manages one EtcdCluster: creates a seed member and two Services, then reconciles every eight seconds.
 * @source etcd-operator:pkg/cluster/cluster.go, member.go, upgrade.go
 */
import { semanticEqual } from '../../k8s/api/equal.ts';
import { randomLetters } from '../../k8s/api/names.ts';
import type { MemberAddResponse, MembersResponse } from '../../k8s/api/protocols/etcd-maintenance.ts';
import type { KubeList, Pod } from '../../k8s/api/types.ts';
import { recordEvent, referenceTo } from '../../k8s/client/event-recorder.ts';
import type { Io } from '../../kernel/io.ts';
import { SECOND } from '../../lib/units.ts';
import { clearConditions, type ManagedCluster, NEW, setCondition, setStatus } from './cluster-status.ts';
import {
  clientAddress,
  type EtcdCluster,
  memberPod,
  peerUrl,
  podLabels,
  podVersion,
  servicesOf,
  unsimulatedPodFields,
  upgradePatch,
  versionOf,
} from './objects.ts';
import { nextAction } from './reconcile.ts';
import { callApi, callEtcd, log, type OperatorContext, objectName, pathOf, type StepReply } from './requests.ts';

export const RECONCILE = 'RECONCILE';
const INTERVAL_US = 8 * SECOND;
const GRACE_SECONDS = 5;
const NO_TLS = 'not simulated: TLS for the members of an EtcdCluster';

export function manage(context: OperatorContext, object: EtcdCluster): ManagedCluster {
  const cluster: ManagedCluster = { object, status: object.status ?? NEW, members: undefined, pods: [] };
  if (cluster.status.phase === 'Running') {
    startReconciling(context, cluster);
  } else if (object.spec.TLS !== undefined) {
    // Without TLS, the members would let everybody in.
    failSetup(context, cluster, NO_TLS);
  } else if (cluster.status.phase === '') {
    setStatus(cluster, { phase: 'Creating' });
    log(context.io, 'info', 'creating cluster', object);
    save(context, cluster, 'creating');
  } else {
    // The operator was interrupted while creating the cluster, and the progress is unknown.
    setStatus(cluster, { phase: 'Failed', reason: 'cluster failed to be created' });
    log(context.io, 'error', 'cluster failed to setup: cluster failed to be created', object);
    save(context, cluster, 'failed');
  }
  return cluster;
}

/** Starts a reconcile. */
export function reconcile(context: OperatorContext, cluster: ManagedCluster): void {
  const { object } = cluster;
  const { namespace, name } = objectName(object);
  if (object.spec.paused === true) {
    setStatus(cluster, { controlPaused: true });
    log(context.io, 'info', 'control is paused, skipping reconciliation', object);
    scheduleReconcile(context.io, cluster);
    return;
  }
  setStatus(cluster, { controlPaused: false });
  const absent = [...(object.spec.TLS === undefined ? [] : ['spec.TLS']), ...unsimulatedPodFields(object)];
  if (absent.length > 0) context.io.meetLimit(`not simulated: ${absent.join(', ')} of the EtcdCluster ${name}`);
  const labelSelector = Object.entries(podLabels(name)).map(([key, value]) => `${key}=${value}`);
  const query = { labelSelector: labelSelector.join() };
  send(context, cluster, { method: 'GET', path: pathOf('pods', namespace), query }, 'pods');
}

/** Step → error message when it fails, which ends the reconcile. `%s` is the member. */
const FAILURES: Readonly<Record<string, string>> = {
  pods: 'fail to poll pods: failed to list running pods',
  members: 'failed to update members',
  memberAdded: 'failed to reconcile: fail to add new member (%s)',
  started: "failed to reconcile: fail to create member's pod (%s)",
  memberRemoved: 'failed to reconcile: remove member (%s) failed',
  podRemoved: 'failed to reconcile: remove member (%s) failed',
  upgraded: 'failed to reconcile: fail to update the etcd member (%s)',
};

/** Continues the reconcile with a reply. */
export function onClusterReply(context: OperatorContext, cluster: ManagedCluster, answer: StepReply): void {
  const { ok, body, error, reason, about, step } = answer;
  // The member or pod to remove may be gone already.
  const isGone = reason === 'NotFound' && step.endsWith('Removed');
  const failure = ok || isGone ? undefined : FAILURES[step];
  if (failure !== undefined) {
    failReconcile(context, cluster, `${failure.replace('%s', about)}: ${error}`);
    return;
  }
  if (ok && (step === 'creating' || step === 'saved')) cluster.object = body as EtcdCluster;
  const { object } = cluster;
  switch (step) {
    case 'creating':
      if (ok) startMember(context, cluster, newName(context.io, object), true);
      else failSetup(context, cluster, `cluster create: failed to update cluster phase (Creating): ${error}`);
      return;
    case 'seeded':
      if (ok) record(context, cluster, 'New Member Added', `New member ${about} added to cluster`);
      if (ok) startReconciling(context, cluster);
      else failSetup(context, cluster, `failed to create seed member (${about}): ${error}`);
      return;
    case 'service':
      if (!ok && reason !== 'AlreadyExists') log(context.io, 'error', `fail to setup etcd services: ${error}`, object);
      return;
    case 'saved':
      if (!ok) log(context.io, 'warning', `periodic update CR status failed: ${error}`, object);
      scheduleReconcile(context.io, cluster);
      return;
    case 'pods':
      onPodsListed(context, cluster, (body as KubeList).items as readonly Pod[]);
      return;
    case 'members':
      cluster.members = new Map((body as MembersResponse).members.map(({ id, peerUrls }) => [nameIn(peerUrls), id]));
      runNextAction(context, cluster);
      return;
    case 'memberAdded':
      cluster.members = new Map([...(cluster.members ?? []), [about, (body as MemberAddResponse).member.id]]);
      startMember(context, cluster, about, false);
      return;
    case 'memberRemoved':
      cluster.members = new Map([...(cluster.members ?? [])].filter(([name]) => name !== about));
      record(context, cluster, 'Member Removed', `Existing member ${about} removed from the cluster`);
      removePod(context, cluster, about, 'podRemoved');
      return;
    case 'started':
      log(context.io, 'info', `added member (${about})`, object);
      record(context, cluster, 'New Member Added', `New member ${about} added to cluster`);
      finish(context, cluster);
      return;
    case 'podRemoved':
      log(context.io, 'info', `removed member (${about})`, object);
      finish(context, cluster);
      return;
    case 'upgraded': {
      const before = cluster.pods.find(({ metadata }) => metadata.name === about);
      const from = before === undefined ? '' : podVersion(before);
      log(context.io, 'info', `finished upgrading the etcd member ${about}`, object);
      record(context, cluster, 'Member Upgraded', `Member ${about} upgraded from ${from} to ${versionOf(object)}`);
      finish(context, cluster);
      return;
    }
    default:
  }
}

function onPodsListed(context: OperatorContext, cluster: ManagedCluster, pods: readonly Pod[]): void {
  const { io } = context;
  const { object } = cluster;
  const own = pods.filter(
    ({ metadata }) =>
      metadata.deletionTimestamp === undefined && metadata.ownerReferences?.[0]?.uid === object.metadata.uid,
  );
  const names = (phase: string) =>
    own.filter(({ status }) => status?.phase === phase).map(({ metadata }) => metadata.name);
  const [running, pending] = [names('Running'), names('Pending')];
  cluster.pods = own.filter(({ status }) => status?.phase === 'Running');
  if (pending.length > 0) {
    const seen = `running ([${running.join(' ')}]), pending ([${pending.join(' ')}])`;
    log(io, 'info', `skip reconciliation: ${seen}`, object);
    scheduleReconcile(io, cluster);
  } else if (running.length === 0) {
    log(io, 'warning', 'all etcd pods are dead.', object);
    scheduleReconcile(io, cluster);
  } else if (cluster.members === undefined) {
    callEtcd(context, addresses(object, running), { method: 'MemberList' }, uidOf(cluster), 'members');
  } else {
    runNextAction(context, cluster);
  }
}

function runNextAction(context: OperatorContext, cluster: ManagedCluster): void {
  const { io } = context;
  const { object, pods, members = new Map<string, string>() } = cluster;
  const { size } = object.spec;
  const { namespace } = objectName(object);
  const names = [...members.keys()];
  const running = new Map(pods.map((pod) => [pod.metadata.name, podVersion(pod)]));
  for (const name of running.keys()) {
    if (members.has(name)) continue;
    log(io, 'info', `removing unexpected pods: ${name}`, object);
    removePod(context, cluster, name, 'unexpected');
  }
  const action = nextAction(
    running,
    names,
    { size, version: versionOf(object) },
    (of) => of[randomBelow(io, of.length)] ?? '',
  );
  const scaling = `Current cluster size: ${members.size}, desired cluster size: ${size}`;
  switch (action.kind) {
    case 'lostQuorum':
      failReconcile(context, cluster, 'failed to reconcile: lost quorum');
      return;
    case 'add': {
      setCondition(io, cluster, 'Scaling', 'Scaling up', scaling);
      const name = newName(io, object);
      const request = { method: 'MemberAdd', peerUrls: [peerUrl(name, namespace)] } as const;
      callEtcd(context, addresses(object, names), request, uidOf(cluster), 'memberAdded', name);
      return;
    }
    case 'remove': {
      const { member } = action;
      if (action.isDead) {
        log(io, 'info', `removing dead member "${member}"`, object);
        record(context, cluster, 'Replacing Dead Member', `The dead member ${member} is being replaced`);
      } else {
        setCondition(io, cluster, 'Scaling', 'Scaling down', scaling);
      }
      const request = { method: 'MemberRemove', id: members.get(member) ?? '0' } as const;
      const others = names.filter((name) => name !== member);
      callEtcd(context, addresses(object, others), request, uidOf(cluster), 'memberRemoved', member);
      return;
    }
    case 'upgrade': {
      const version = versionOf(object);
      setStatus(cluster, { targetVersion: version });
      setCondition(io, cluster, 'Upgrading', 'Cluster upgrading', `upgrading to ${version}`);
      const path = pathOf('pods', namespace, action.member);
      const contentType = 'application/strategic-merge-patch+json';
      const body = upgradePatch(object);
      send(context, cluster, { method: 'PATCH', path, body, contentType }, 'upgraded', action.member);
      return;
    }
    case 'nothing':
      clearConditions(cluster, ['Scaling', 'Upgrading']);
      setStatus(cluster, { targetVersion: '', currentVersion: versionOf(object) });
      setCondition(io, cluster, 'Available', 'Cluster available', '');
      finish(context, cluster);
  }
}

/** Creates the Services, then starts reconciling. */
function startReconciling(context: OperatorContext, cluster: ManagedCluster): void {
  const { namespace, name } = objectName(cluster.object);
  for (const body of servicesOf(cluster.object)) {
    send(context, cluster, { method: 'POST', path: pathOf('services', namespace), body }, 'service');
  }
  setStatus(cluster, { phase: 'Running', serviceName: `${name}-client`, clientPort: 2379 });
  log(context.io, 'info', 'start running...', cluster.object);
  save(context, cluster, 'saved');
}

function startMember(context: OperatorContext, cluster: ManagedCluster, name: string, isSeed: boolean): void {
  const { object, members } = cluster;
  const token = isSeed ? randomLetters(16, (n) => randomBelow(context.io, n)) : undefined;
  const body = memberPod(object, name, isSeed ? [name] : [...(members?.keys() ?? [])], token);
  const path = pathOf('pods', objectName(object).namespace);
  send(context, cluster, { method: 'POST', path, body }, isSeed ? 'seeded' : 'started', name);
}

function removePod(context: OperatorContext, cluster: ManagedCluster, name: string, step: string): void {
  const path = pathOf('pods', objectName(cluster.object).namespace, name);
  send(context, cluster, { method: 'DELETE', path, body: { gracePeriodSeconds: GRACE_SECONDS } }, step, name);
}

/** Ends a successful reconcile: updates the status. */
function finish(context: OperatorContext, cluster: ManagedCluster): void {
  const isReady = ({ status }: Pod) =>
    status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') === true;
  const names = (pods: readonly Pod[]) => pods.map(({ metadata }) => metadata.name);
  const ready = names(cluster.pods.filter(isReady));
  const unready = names(cluster.pods.filter((pod) => !isReady(pod)));
  setStatus(cluster, { size: cluster.members?.size ?? 0, members: { ready, unready } });
  if (semanticEqual(cluster.status, cluster.object.status)) scheduleReconcile(context.io, cluster);
  else save(context, cluster, 'saved');
}

/** Ends a failed reconcile: the member list must be queried from etcd again. */
function failReconcile(context: OperatorContext, cluster: ManagedCluster, error: string): void {
  log(context.io, 'error', error, cluster.object);
  cluster.members = undefined;
  scheduleReconcile(context.io, cluster);
}

function failSetup(context: OperatorContext, cluster: ManagedCluster, reason: string): void {
  log(context.io, 'error', `cluster failed to setup: ${reason}`, cluster.object);
  setStatus(cluster, { phase: 'Failed', reason });
  save(context, cluster, 'failed');
}

function scheduleReconcile(io: Io, cluster: ManagedCluster): void {
  io.setTimer(`reconcile:${uidOf(cluster)}`, INTERVAL_US, { type: RECONCILE, uid: uidOf(cluster) });
}

function save(context: OperatorContext, cluster: ManagedCluster, step: string): void {
  const { namespace, name } = objectName(cluster.object);
  const body = { ...cluster.object, status: cluster.status };
  send(context, cluster, { method: 'PUT', path: pathOf('etcdclusters', namespace, name), body }, step);
}

function send(
  context: OperatorContext,
  cluster: ManagedCluster,
  request: Parameters<typeof callApi>[1],
  step: string,
  about = '',
): void {
  callApi(context, request, uidOf(cluster), step, about);
}

function record(
  { io, client, recorder }: OperatorContext,
  { object }: ManagedCluster,
  reason: string,
  message: string,
): void {
  recordEvent(recorder, client, io, referenceTo(object), 'Normal', reason, message);
}

export function uidOf({ object }: ManagedCluster): string {
  return object.metadata.uid ?? '';
}

function addresses(object: EtcdCluster, members: readonly string[]): string[] {
  return members.map((member) => clientAddress(member, objectName(object).namespace));
}

/** Member name in a peer URL: `http://db-x2k4.db.default.svc:2380` → `db-x2k4`. */
function nameIn([url = '']: readonly string[]): string {
  return /^\w+:\/\/([^.:]+)/.exec(url)?.[1] ?? '';
}

export function newName(io: Io, { metadata }: EtcdCluster): string {
  return `${metadata.name}-${randomLetters(10, (n) => randomBelow(io, n))}`;
}

function randomBelow(io: Io, n: number): number {
  return Math.floor(io.random() * n);
}
