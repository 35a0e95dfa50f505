/**
 * The entries of `picture:` in lesson.yaml. Each lights something in the scene; those that are cards form a chain from left to right.
 *
 * | Entry                              | Lights                                                                               |
 * |------------------------------------|--------------------------------------------------------------------------------------|
 * | `pod/client`, `laptop`, `node-1`   | before a way to pods, a visitor with the result of the next goal that sends from it  |
 * | `http://web/`                      | the Ingress, Gateway or node port behind this URL, its Service and its pods          |
 * | `service/web`                      | a Service, and a wire to a pod for each rule on the visitor's node                   |
 * | `dns`, `dns/shop.example`          | the cluster's DNS; a name in the public DNS                                          |
 * | `rules`, `rules/node-1`            | the kube-proxy of the visitor's node, or of this one, with its rules for the Service |
 * | `deployment/web`, `job/report`, …  | a workload and its pods                                                              |
 * | `pods/app=web`, `pods/web-`        | pods by labels, or by how their names begin                                          |
 * | `containers`                       | after pods, the containers of the worst one                                          |
 * | `probes`, `resources`              | after pods, the probes or the requests and limits of the newest one                  |
 * | `labels`                           | the pods of the namespace `default`, each with its labels                            |
 * | `env/board/MENU_URL`               | a Deployment, and the way to the URL in this variable                                |
 * | `nodes`, `node/node-1`             | the nodes; after pods, whether these fit them                                        |
 * | `configmap/a`, `secret/a`, `pvc/a` | the object and the pods that use it; a claim with its class and its volume           |
 * | `networkpolicy/a`                  | a fence around the pods that it selects                                              |
 * | `release/shop`                     | a Helm release                                                                       |
 * | `access`                           | user, binding, role and verb of the next `canI` goal                                 |
 * | `access/board/list/pods`           | the same for a ServiceAccount in `default`, a verb and a resource                    |
 * | `control-plane`                    | kubectl, the API server and etcd                                                     |
 * | `kubectl`, `api-server`            | one of them                                                                          |
 * | `watches`                          | the scheduler and the controllers, and whether they watch the API server             |
 * | `etcd`, `etcd/UNIT`, `keys`        | the members of the cluster's etcd or of a systemd unit; the keys of `etcdKey` goals  |
 * | `machine/cp-1`, `pod-network`      | the components that a machine runs or lacks; each machine's pod range and routes     |
 * | `copies/kube-scheduler`            | a program on each control-plane machine; the kubelet and kube-proxy on each worker   |
 * | `chart/etcd`                       | instead of the cluster, a program's statechart with a token for each copy            |
 * | `addons`                           | the workloads of the system's namespaces, such as CoreDNS, with their Ready pods     |
 * | `stage`                            | nothing: the whole cluster stays drawn, large, and a removed component leaves it     |
 * | `close-up/etcd`, `close-up/packet` | a component and its close-up; also `kubelet`, `scheduler` and `controller`           |
 * | `KIND/NAME`, `KIND/NAMESPACE/NAME` | any other object with its status; if it is the only entry, also its owner            |
 *
 * Every name may have a namespace before it. An entry that begins with `cause:` is left out while the cause is secret. An entry that names
 * nothing is drawn as missing.
 */

import { objectNamed, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { Card } from '../panorama.ts';
import { isOfSystem } from '../tiles.ts';
import { accessChain } from './access.ts';
import { addonCards } from './addons.ts';
import { explained } from './close-up.ts';
import { broken, card, fullTarget, linked, type PictureContext, type ShownGoal } from './context.ts';
import { keysCard, lightComponent, lightCopies, lightEtcd, lightKubectl, lightWatches } from './control-plane.ts';
import { lightMachine, lightPodNetwork } from './machines.ts';
import { lightNode, lightNodes, lightPlacement } from './nodes.ts';
import { objectCard, releaseCard } from './objects.ts';
import { rulesCard, serviceCards } from './services.ts';
import { containerNotes, lightLabels, probeNotes, resourceNotes, variableOf } from './settings.ts';
import { dnsCard, entriesOfUrl, gatewayCard, ingressCard, routeCard, visitorCard } from './traffic.ts';
import { claimCards, policyCard, settingCard } from './uses.ts';
import { groupOf, lightGroup, lightPods, workloadKinds } from './workloads.ts';

/** Lights the entries. Requests pass the cards of one chain; the other cards stand beside it. */
export function lightEntries(context: PictureContext, listed: readonly string[]): void {
  const { isSecret, subject } = context;
  const entries = listed
    .filter((entry) => !(isSecret && entry.startsWith('cause:')))
    .map((entry) => entry.replace(/^cause:/, ''))
    .filter((entry) => entry !== 'stage' && !entry.startsWith('chart/'))
    .map((entry) => entryOfCloseUp(entry) ?? entry)
    .flatMap((entry) => (entry.startsWith('env/') ? [entry, ...entriesOfVariable(context, entry)] : [entry]))
    .flatMap((entry, _, [client = '']) => (entry.includes('://') ? entriesOfUrl(context, entry, client) : [entry]));
  const made = entries.map((_, index) => cardsOf(context, entries, index));
  const isOnWay = ({ shape }: Card) => shape === 'visitor' || shape === 'pill' || shape === 'fence';
  const way = linked(made.flat().filter(isOnWay));
  const others = made.map((cards) => cards.filter((each) => !isOnWay(each)));
  const drawn = subject.chains.flat();
  const isKnown = (each: Card) =>
    drawn.some(({ key, word }) => key === each.key && (word === each.word || each.word === ''));
  const shared = subject.chains.findIndex((chain) => chain.at(-1)?.key === way.at(-1)?.key && way.length > 1);
  // A Service is drawn once. A further visitor stands beside its first one, and a further way ends before it.
  const own =
    shared < 0
      ? way
      : linked(way.slice(0, way.findLastIndex((each) => !isKnown(each)) + 1).filter((each) => each !== way.at(-1)));
  if (own.length === 1 && shared >= 0) subject.chains[shared] = [...own, ...(subject.chains[shared] ?? [])];
  else others.unshift(own);
  subject.chains.push(...others.filter((chain) => !chain.every(isKnown)));
}

/** A close-up lights the program that it explains. */
function entryOfCloseUp(entry: string): string | undefined {
  const program = entry.startsWith('close-up/') ? explained.get(entry.slice('close-up/'.length)) : undefined;
  return program && `copies/${program}`;
}

/** @param entry  `env/board/MENU_URL` */
function entriesOfVariable(context: PictureContext, entry: string): string[] {
  const { namespace: deployment, name } = partsOfTarget(entry);
  const url = variableOf(context, `deployment/${deployment}`, name);
  return [...(/^(\w+:\/\/)?\d/.test(url) ? [] : ['dns']), ...entriesOfUrl(context, url, `pod/${deployment}`)];
}

function kindOf(entry: string): string {
  return entry.startsWith('pods/') ? 'pods' : (fullTarget(entry).split('/')[0] ?? '');
}

const waysToPods = ['dns', 'gateway', 'httproute', 'ingress', 'networkpolicy', 'rules', 'service'];

/** The node whose rules a request from the first entry meets. */
function callersNode(context: PictureContext, entries: readonly string[]): string | undefined {
  const [first = ''] = entries;
  const named = entries.find((entry) => entry.startsWith('rules/'))?.slice('rules/'.length);
  const isNode = context.all('Node').some(({ metadata }) => metadata.name === first);
  return named ?? (isNode ? first : groupOf(context, first).pods[0]?.spec.nodeName || undefined);
}

/** By kind, the entries that only light what the scene has anyway. */
const withoutCards = new Map<string, (context: PictureContext, name: string) => void>([
  ['api-server', (context) => lightComponent(context, 'kube-apiserver')],
  ['control-plane', (context) => lightEntries(context, ['kubectl', 'api-server', 'etcd'])],
  ['copies', lightCopies],
  ['etcd', (context, unit) => lightEtcd(context, unit || undefined)],
  ['kubectl', lightKubectl],
  ['labels', (context) => lightLabels(context, 'default')],
  ['machine', lightMachine],
  ['pod-network', lightPodNetwork],
  ['watches', lightWatches],
]);

/** By kind, the entries that are one card. */
const withOneCard = new Map<string, (context: PictureContext, entry: string) => Card>([
  ['configmap', settingCard],
  ['gateway', gatewayCard],
  ['httproute', routeCard],
  ['ingress', ingressCard],
  ['keys', keysCard],
  ['networkpolicy', policyCard],
  ['release', releaseCard],
  ['secret', settingCard],
]);

/** The entries that are about the pods before them. */
const aboutPods = new Map([
  ['containers', containerNotes],
  ['probes', probeNotes],
  ['resources', resourceNotes],
]);

function cardsOf(context: PictureContext, entries: readonly string[], index: number): Card[] {
  const { state } = context.world.kernel;
  const [before = '', entry = '', next = ''] = [entries[index - 1], entries[index], entries[index + 1]];
  const { namespace, name } = partsOfTarget(entry);
  const kind = kindOf(entry);
  const isCaller = waysToPods.includes(kindOf(next));
  if (state.hosts.has(entry)) return [visitorCard(context, entry)];
  if (workloadKinds.some((each) => each.toLowerCase() === kind)) return lightGroup(context, entry);
  const [lightIt, cardOf, notesOf] = [withoutCards.get(kind), withOneCard.get(kind), aboutPods.get(entry)];
  if (cardOf) return [cardOf(context, entry)];
  if (notesOf) return notesOf(context, groupOf(context, before));
  if (lightIt) {
    lightIt(context, name);
    return [];
  }
  if (entry === 'addons') return addonCards(context);
  if (entry === 'nodes') {
    if (before === '' || before === 'api-server') return lightNodes(context);
    lightPlacement(context, groupOf(context, before).pods);
    return [];
  }
  switch (kind) {
    case 'pod': {
      const isSender = ({ predicate }: ShownGoal) =>
        'from' in predicate && fullTarget(predicate.from) === fullTarget(entry);
      const isVisitor = isCaller || (next !== '' && !aboutPods.has(next) && context.goals.some(isSender));
      return isVisitor ? [visitorCard(context, entry)] : singlePod(context, entry);
    }
    case 'pods': {
      const group = groupOf(context, entry);
      const isVisitor = index === 0 && isCaller && kindOf(next) !== 'networkpolicy';
      return [...(isVisitor ? [card('visitor', '', group.name)] : []), ...lightGroup(context, entry, group)];
    }
    case 'env': {
      const deployment = `deployment/${namespace}`;
      const detail = context.isSecret ? '' : `${name}=${variableOf(context, deployment, name)}`;
      return [card('visitor', '', namespace, { detail }), ...lightGroup(context, deployment)];
    }
    case 'service':
      return serviceCards(context, entry, callersNode(context, entries), kindOf(before) === 'rules');
    case 'dns':
      return [name === '' ? dnsCard(context) : card('pill', 'DNS', name, { key: 'dns' })];
    case 'rules': {
      const node = callersNode(context, entries);
      const service = entries.find((each) => kindOf(each) === 'service');
      return node === undefined ? [] : [rulesCard(context, node, service)];
    }
    case 'persistentvolumeclaim':
      return claimCards(context, entry);
    case 'node':
      return lightNode(context, name);
    case 'access':
      if (addAccess(context, entry)) return [];
      break;
    case 'namespace':
      if (!isOfSystem(name)) lightPods(context, context.all('Pod', name));
  }
  if (name === '') return [card('tag', '', entry, broken(context.words.missing))];
  const owner = entries.length === 1 ? objectNamed(state, entry)?.metadata.ownerReferences?.[0] : undefined;
  const owners = owner ? [objectCard(context, `${owner.kind}/${namespace}/${owner.name}`)] : [];
  return linked([...owners, objectCard(context, entry)]);
}

/** @returns a card only if the pod's tile cannot tell: the pod does not exist, or a goal about it is open */
function singlePod(context: PictureContext, entry: string): Card[] {
  const notes = lightGroup(context, entry);
  const own = objectCard(context, entry, { health: 'unrevealed', word: '' });
  return own.id === undefined || own.word === context.words.goalOpen || own.word === context.words.stillThere
    ? [own]
    : notes;
}

/** @returns false if there is no right to show */
function addAccess(context: PictureContext, entry: string): boolean {
  const [, account, verb, resource] = entry.split('/');
  const as = `system:serviceaccount:default:${account}`;
  const goal = context.goals.find((each) => each.predicate.kind === 'canI' && !context.drawn.has(each));
  const asked =
    verb && resource
      ? ({ kind: 'canI', as, verb, resource, namespace: 'default', allowed: true } as const)
      : goal?.predicate;
  if (asked?.kind !== 'canI') return false;
  if (goal?.predicate === asked) context.drawn.add(goal);
  context.subject.access.push(accessChain(context, asked));
  return true;
}
