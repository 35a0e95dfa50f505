/** The scene of a cluster as plain data: its things in one of two arrangements. Its size does not grow with the cluster. */

import type { Language } from '../../../sim/lib/language.ts';
import type { ReplayedHop } from '../../cluster/time/traffic-view.ts';
import type { Health } from '../../words/health.ts';
import type { CloseUp } from '../close-ups/close-up.ts';
import type {
  ControlPlane,
  DetailKind,
  Link,
  NodeBox,
  Owner,
  Pod,
  Pods,
  Thing,
  Trip,
  Visitor,
} from '../facts/thing.ts';

export type ClusterScene = ByNodeScene | ByOwnerScene;

export type Arrangement = ClusterScene['kind'];

/** What both arrangements have. */
export interface Arranged {
  readonly language: Language;
  /** Only links whose two ends are in the scene. */
  readonly links: readonly Link[];
  /** Oldest first. */
  readonly trips: readonly Trip[];
  /** The kinds of detail that are the subject. A medium drops them last, and draws no kind that is in neither list. */
  readonly askedDetails: readonly DetailKind[];
  /** The kinds of detail for spare room, the most useful first. */
  readonly furtherDetails: readonly DetailKind[];
  readonly attention: Attention;
  /** The most important note comes first. A medium drops the notes that do not fit, and never cuts one. */
  readonly notes: readonly Note[];
}

/** A box is a workload. Requests come from above. */
export interface ByOwnerScene extends Arranged {
  readonly kind: 'byOwner';
  /** The most important group comes first. */
  readonly groups: readonly Group[];
  /** The keys of the things that are drawn only because the learner has touched them. */
  readonly strays?: readonly string[] | undefined;
}

/** An application, or the things of a namespace or a release. */
export interface Group {
  /** A namespace or a release, which is drawn around the group. */
  readonly frame?: Thing | undefined;
  readonly gate?: Gate | undefined;
  readonly visitors: readonly Visitor[];
  /** The visitors do not belong to the frame, and stand before it. */
  readonly hasGuests?: boolean | undefined;
  /** What a request passes before it reaches a tier, in that order: a name in DNS, a Gateway, an Ingress. */
  readonly entrance: readonly Thing[];
  /** From left to right: a caller stands before what it calls. */
  readonly tiers: readonly Tier[];
  /** The number of further tiers in its frame, which a medium only counts. */
  readonly furtherCount?: number | undefined;
}

/** Pod Security, in the frame of a namespace that sets a level. */
export interface Gate {
  /** Its rules are the modes with their levels. It is `good` if it enforces one, and `off` if it lets every pod in. */
  readonly barrier: Thing;
  /** They stand outside, each with a link that ends at the barrier. */
  readonly refused: readonly Pod[];
}

/** The pods behind one Service, or of one workload, with what they use. Any of its parts may be empty. */
export interface Tier {
  /** They stand above the pods. */
  readonly services: readonly Thing[];
  /** A policy, which is drawn as a wall around the pods. Its rules are the doors. */
  readonly wall?: Thing | undefined;
  /** They stand on the left, one below the other: settings, and the file that describes the workload. */
  readonly sources: readonly Thing[];
  readonly owners: readonly Owner[];
  /** Pods without an owner. */
  readonly pods: Pods;
  /** They stand on the right, each from left to right: a claim and its volume; a user, a binding and a role; any object and what it refers to. */
  readonly chains: readonly (readonly Thing[])[];
  /** Each chain is one claim of a StatefulSet, with the files of its volume. They are in the order of their pods. */
  readonly hasOwnClaims?: boolean | undefined;
  /** Its sources are the bases of Kustomize, and each chain is an overlay with the namespace to which it leads. It has no pods. */
  readonly isOfFolders?: boolean | undefined;
}

/** A box is a machine. From top to bottom: the visitors with what they call, the nodes, and the control plane. */
export interface ByNodeScene extends Arranged {
  readonly kind: 'byNode';
  readonly visitors: readonly Visitor[];
  /** Each in the order of a request, and ending with a Service. The first is the one that the first visitor calls. */
  readonly entrances: readonly (readonly Thing[])[];
  /** The subject has no visitor and no Service. Those that a single request brings must move nothing. */
  readonly isWayPassing?: boolean | undefined;
  /** The kube-proxy whose rules the first visitor takes, for the entry `rules`. */
  readonly proxy?: Thing | undefined;
  readonly dns?: Thing | undefined;
  /** At most six. Of a larger cluster, the last stands for all others. */
  readonly nodes: readonly NodeBox[];
  readonly plane: ControlPlane;
  /** The components are no subject yet, and none is in trouble. The control plane is then one box, and a node shows only the parts that the scene points at. */
  readonly isClosed: boolean;
  /** Things that are on no node, the most important first: workloads without their pods, settings, claims, add-ons, a project's programs. */
  readonly objects: readonly Thing[];
  /** The number of further objects and entrances, which a medium only counts. */
  readonly furtherCount?: number | undefined;
  /** The big screen draws it in the place of the nodes. */
  readonly closeUp?: CloseUp | undefined;
  /** Set while `slowly` plays on the big screen. */
  readonly beat?: ReplayedHop | undefined;
}

/** Where to look, by the keys of things. */
export interface Attention {
  /** The last command has read them, or has run on them. They light up. */
  readonly read: readonly string[];
  /** The last command has just changed them. */
  readonly changed: readonly string[];
  /** The step's text names them. */
  readonly named: readonly string[];
  /** The words by which it names them. */
  readonly mentions?: readonly Mention[] | undefined;
  /** Set on the stage, where only these things and those in trouble are solid. */
  readonly solid?: readonly string[] | undefined;
  /** Set on the stage if the step's last command has changed the cluster, however long ago. */
  readonly followsChange?: true;
  /** The labels that the last command's selector has matched, as `app=web`. They are ticked on every pod that has them. */
  readonly picked: readonly string[];
  /** What the last command has asked for and found, such as `the selector app=web picks 1 of 4 pods: web`; may be empty. */
  readonly caption: string;
  /** The key of the node to which the API server has passed the last command on, as it does with `exec` and `logs`. */
  readonly calledNode?: string | undefined;
  /** The key of the pod that this node's kubelet has reached for it. */
  readonly calledPod?: string | undefined;
}

/** A code span of the step's text, and the keys of the things that it names. */
export interface Mention {
  readonly word: string;
  readonly keys: readonly string[];
}

export const noAttention: Attention = { read: [], changed: [], named: [], picked: [], caption: '' };

/** A few words that stand at a thing, or below the picture. */
export interface Note {
  /**
   * A `symptom` is what `kubectl get` prints, and a `fact` is neutral. A `cause` and its repair (`mended`) also mark their thing.
   * A `beat` is the sentence of `slowly`, and lights its thing.
   */
  readonly moment: 'beat' | 'cause' | 'fact' | 'mended' | 'symptom';
  readonly health: Health;
  /** The key of a thing. A note without one names its subject in its text. */
  readonly at: string | undefined;
  /** Without a sign. */
  readonly text: string;
}

/** Whether the subject is how pods are found, by their labels or addresses. Their ReplicaSets and containers would distract from it. */
export function isAboutPicking(askedDetails: readonly DetailKind[]): boolean {
  return askedDetails.includes('label') || askedDetails.includes('address');
}

export function visitorsOf(scene: ClusterScene): readonly Visitor[] {
  return scene.kind === 'byNode' ? scene.visitors : scene.groups.flatMap(({ visitors }) => visitors);
}

/** Everything that is drawn with its name, in the order of reading. */
export function thingsOf(scene: ClusterScene): Thing[] {
  return scene.kind === 'byNode' ? thingsByNode(scene) : scene.groups.flatMap(thingsOfGroup);
}

export function thingsOfGroup({ entrance, frame, gate, tiers, visitors }: Group): Thing[] {
  return [
    frame ?? [],
    gate ? [gate.barrier, ...gate.refused] : [],
    visitors,
    entrance,
    tiers.flatMap(thingsOfTier),
  ].flat();
}

export function thingsOfTier({ chains, owners, pods, services, sources, wall }: Tier): Thing[] {
  return [services, wall ?? [], sources, owners.flatMap(thingsOfOwner), pods.listed, chains.flat()].flat();
}

function thingsOfOwner(owner: Owner): Thing[] {
  return [owner, ...owner.owners.flatMap(thingsOfOwner), ...owner.pods.listed];
}

function thingsByNode({ dns, entrances, nodes, objects, plane, proxy, visitors }: ByNodeScene): Thing[] {
  const { apiServer, controllers, etcd, machines, scheduler, waiting, you } = plane;
  const components = [apiServer, etcd, scheduler, controllers].flatMap((each) => [each, ...each.copies]);
  const onNodes = nodes.flatMap((node) => [node, ...node.pods.listed, ...node.parts]);
  return [
    visitors,
    entrances.flat(),
    proxy ?? [],
    dns ?? [],
    onNodes,
    waiting.listed,
    you,
    components,
    machines,
    objects,
  ].flat();
}
