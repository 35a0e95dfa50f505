/** Explains why an object is not Ready, or has not reached the status that was asked. */
import { isTrue } from '../../../sim/cluster/observe/objects.ts';
import type { UnreadyCause } from '../../../sim/cluster/observe/unready/cause.ts';
import { unreadyCause } from '../../../sim/cluster/observe/unready/unready.ts';
import { summarizePod } from '../../../sim/k8s/api/pods/pod-row.ts';
import { quantityValue } from '../../../sim/k8s/api/quantity.ts';
import type { KubeObject, Pod } from '../../../sim/k8s/api/types.ts';
import { at, integer, objects, text, texts } from '../../../sim/lib/fields.ts';
import { belongsTo, type ClusterView, podsIn } from '../cluster-view.ts';
import type { Sentence } from '../lack.ts';
import { type Named, named, nameOf } from '../names.ts';
import { described } from './mismatch.ts';

/** @returns undefined if the object, its pods and its events show no cause */
export function explainUnready(cluster: ClusterView, object: KubeObject): Sentence | undefined {
  const { kind } = object;
  const { name, namespace } = object.metadata;
  const what = nameOf(object);
  if (kind === 'Node') {
    if (isTrue(object, 'Ready')) return undefined;
    return (words) => words.notReady(what, conditionMessage(object, 'Ready', 'True').replace(/^.*message:/, ''));
  }
  if (kind === 'PersistentVolumeClaim') return unboundClaim(cluster, what, object);
  if (kind === 'PodDisruptionBudget')
    return (words) =>
      words.covers(
        what,
        described(words, at(object, 'spec', 'selector')) || words.nothing,
        integer(object, 'status', 'expectedPods'),
      );
  const target = `${kind}/${namespace}/${name}`;
  const pods = podsIn(cluster, namespace).filter((pod) => belongsTo(cluster, pod, target));
  const ofPods = explainPods(cluster, pods);
  if (ofPods) return ofPods;
  if (at(object, 'spec', 'replicas') === 0) return (words) => words.asksFor(what, 0);
  if (at(object, 'spec', 'paused') === true) return (words) => words.paused(what);
  const message = conditionMessage(object, 'ReplicaFailure', 'False') || lastWarning(cluster, object);
  if (message !== '') return (words) => words.reports(what, message.replace(/^.* is forbidden: /, ''));
  return kind === 'DaemonSet' ? nodeWithout(cluster, what, pods) : undefined;
}

function nodeWithout(cluster: ClusterView, what: Named, pods: readonly Pod[]): Sentence | undefined {
  const node = cluster.all('nodes').find(({ metadata }) => !pods.some(({ spec }) => spec.nodeName === metadata.name));
  const taints = objects(node, 'spec', 'taints').map((taint) => `${text(taint, 'key')}:${text(taint, 'effect')}`);
  return node && ((words) => words.noPodOn(what, node.metadata.name, taints.join(', ')));
}

/** Describes the newest pod that is not Ready, because it has the learner's last change. */
export function explainPods(cluster: ClusterView, pods: readonly Pod[]): Sentence | undefined {
  const created = (pod: Pod) => Date.parse(pod.metadata.creationTimestamp ?? '');
  const [pod] = pods
    .filter((each) => !isTrue(each, 'Ready') && !(each.status?.phase === 'Succeeded' && each.metadata.ownerReferences))
    .sort((a, b) => created(b) - created(a));
  if (pod === undefined) return undefined;
  const cause = unreadyCause(cluster, pod);
  const what = named('pod', pod.metadata.name);
  // Its containers are ready, but its node is not.
  if (cause === undefined) return (words) => words.notReady(what, lastWarning(cluster, pod));
  return sentenceOf(cause, what, summarizePod(pod).status);
}

/** @param status  as `kubectl get` shows it */
function sentenceOf(cause: UnreadyCause, what: Named, status: string): Sentence {
  const message = withoutPreamble(cause.message);
  switch (cause.kind) {
    case 'unseen':
      return (words) => words.unscheduled(what);
    case 'noImage':
      return (words) => words.cannotPull(what, cause.container.spec.image ?? '');
    case 'killed':
      return (words) => words.restarted(what, message);
    case 'ended':
    case 'completed': {
      const { exitCode, reason = '' } = cause.end;
      const said = (reason === 'Error' && cause.lastLogLine) || message || reason;
      return (words) => words.containerEnded(what, cause.container.spec.name, String(exitCode), said);
    }
    case 'initRuns':
      return (words) => words.initRuns(what, cause.container.spec.name);
    default:
      return (words) => (status === 'Running' ? words.notReady(what, message) : words.status(what, status, message));
  }
}

function unboundClaim(cluster: ClusterView, what: Named, claim: KubeObject): Sentence | undefined {
  if (text(claim, 'status', 'phase') !== 'Pending') return undefined;
  const [className, volume] = [text(claim, 'spec', 'storageClassName') || '""', text(claim, 'spec', 'volumeName')];
  const request = [
    text(claim, 'spec', 'resources', 'requests', 'storage'),
    ...texts(claim, 'spec', 'accessModes'),
    `storageClassName: ${className}`,
  ];
  const claimRef = at(cluster.named(`pv/${volume}`), 'spec', 'claimRef');
  const home = text(claimRef, 'namespace');
  const isElsewhere = home !== '' && home !== claim.metadata.namespace;
  const holder = isElsewhere ? `${home}/${text(claimRef, 'name')}` : text(claimRef, 'name');
  if (holder !== '' && holder !== claim.metadata.name) return (words) => words.volumeTaken(what, holder);
  const [nearest] = cluster
    .all('persistentvolumes')
    .filter((each) => text(each, 'status', 'phase') === 'Available' && ['', each.metadata.name].includes(volume))
    .map((each) => ({ name: each.metadata.name, ...differences(claim, each) }))
    .sort((a, b) => a.asked.length - b.asked.length);
  if (nearest === undefined || nearest.asked.length === 0) return (words) => words.unbound(what, request.join(', '));
  return (words) => words.volumeDiffers(what, nearest.name, nearest.asked.join(', '), nearest.offered.join(', '));
}

/** The settings that keep a claim from getting a volume. */
function differences(claim: KubeObject, volume: KubeObject) {
  const setting = (field: string, unset: string) => {
    const [asked, offered] = [claim, volume].map((each) => `${field}: ${text(each, 'spec', field) || unset}`);
    return { asked, offered, fits: asked === offered };
  };
  const size = text(claim, 'spec', 'resources', 'requests', 'storage');
  const capacity = text(volume, 'spec', 'capacity', 'storage');
  const [modes, supported] = [texts(claim, 'spec', 'accessModes'), texts(volume, 'spec', 'accessModes')];
  const unfit = [
    { asked: size, offered: capacity, fits: quantityValue(size) <= quantityValue(capacity) },
    { asked: modes.join(', '), offered: supported.join(', '), fits: modes.every((mode) => supported.includes(mode)) },
    setting('storageClassName', '""'),
    setting('volumeMode', 'Filesystem'),
  ].filter(({ fits }) => !fits);
  return { asked: unfit.map(({ asked }) => asked), offered: unfit.map(({ offered }) => offered) };
}

function conditionMessage(object: KubeObject, type: string, healthy: string): string {
  return text(
    objects(object, 'status', 'conditions').find((each) => each['type'] === type && each['status'] !== healthy),
    'message',
  );
}

function lastWarning(cluster: ClusterView, { metadata }: KubeObject): string {
  const event = cluster
    .all('events', metadata.namespace)
    .findLast((each) => each['type'] === 'Warning' && text(each, 'involvedObject', 'uid') === metadata.uid);
  return withoutPreamble(text(event, 'message'));
}

function withoutPreamble(message: string): string {
  return message.replace(/Get "[^"]*": |^MountVolume\S* failed for |^Error: |^0\/\d+ nodes are available: /, '');
}
