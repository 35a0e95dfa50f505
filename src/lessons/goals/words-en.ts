/**
 * The sentences that explain why a goal is not met, in English. Each states a fact of the cluster, stands by itself, and begins with a capital;
 * none merely says that the goal is open.
 */
import { counted, plural } from '../../sim/lib/language.ts';
import type { Named } from './names.ts';

const inNamespace = (namespace: string | undefined) => (namespace ? ` in the namespace ${namespace}` : '');

/** `Deployment web in the namespace shop` */
function bare({ kind, name, namespace, of }: Named): string {
  const holder = of === undefined ? '' : of.kind === 'file' ? ` in ${of.name}` : ` of ${the(of)}`;
  return `${kind}${name && ` ${name}`}${holder}${inNamespace(namespace)}`;
}

const the = (what: Named) => `the ${bare(what)}`;
const The = (what: Named) => `The ${bare(what)}`;
const anyOf = (owners: readonly Named[]) => owners.map(the).join(' or ');
const machine = (host: string) => (host === 'laptop' ? 'your laptop' : host);
const sender = (from: Named) => (from.kind === 'machine' && from.name === 'laptop' ? 'Your laptop' : The(from));
const labels = (selector: string) => `the ${selector.includes(',') ? 'labels' : 'label'} ${selector}`;
const instead = (wanted: string | number | undefined) => (wanted === undefined ? '' : `, not ${wanted}`);
const because = (message: string) => (message ? `: ${message}` : '.');

/** `node-1/kubelet` → `process kubelet on node-1` */
const program = (id: string) => `process ${id.replace(/^([^/]+)\/(.+)$/, '$2 on $1')}`;

export type Words = typeof english;

export const english = {
  podsReady: (ready: number, wanted: number, whose = '') =>
    ready === 0
      ? `No pod${whose && ` of ${whose}`} is ready.`
      : `Only ${ready} of the ${wanted} pods${whose && ` of ${whose}`} ${plural(ready, 'is', 'are')} ready.`,
  readyCount: (ready: number, wanted: number, whose = '') =>
    ready === 0
      ? `No pod${whose && ` of ${whose}`} is ready.`
      : `Only ${counted(ready, 'pod')}${whose && ` of ${whose}`} ${plural(ready, 'is', 'are')} ready, not ${wanted}.`,
  spread: (nodes: number, wanted: number) => `The pods run on ${counted(nodes, 'node')}, not on ${wanted}.`,
  unowned: 'Pods that you create by hand do not count.',
  otherProgram: 'The ready pods run a different image or command.',
  otherProbe: 'The ready pods lack the required readiness probe.',
  nodesReady: (ready: number, all: number) =>
    ready === 0 ? 'No node is ready.' : `Only ${ready} of the ${all} nodes ${plural(ready, 'is', 'are')} ready.`,
  nodesDown: (count: number, names: string) =>
    `The ${plural(count, 'node', 'nodes')} ${names} ${plural(count, 'is', 'are')} not ready.`,
  nodeCount: (all: number, wanted: number) => `The cluster has ${counted(all, 'node')}, not ${wanted}.`,
  absent: (what: Named) => `There is no ${bare(what)}.`,
  present: (what: Named) => `${The(what)} still exists.`,
  admits: (node: string, pods: string) => `The node ${node} admits ${pods} pods.`,
  updated: (updated: number, wanted: number, whose: string) =>
    updated === 0
      ? `No pod of ${whose} is up to date.`
      : `Only ${updated} of the ${wanted} pods of ${whose} ${plural(updated, 'is', 'are')} up to date.`,
  replicas: (what: Named, seen: number, wanted: number) => `${The(what)} has ${counted(seen, 'pod')}, not ${wanted}.`,
  asksFor: (what: Named, seen: number, wanted?: number) =>
    `${The(what)} wants ${counted(seen, 'pod')}${instead(wanted)}.`,
  status: (what: Named, status: string, message = '') => `${The(what)} has the status ${status}${because(message)}`,
  stillRunning: (running: number, whose: string) => `The nodes still run ${counted(running, 'container')} of ${whose}.`,
  containers: (running: number, wanted: number, whose: string) =>
    running === 0
      ? `No container of ${whose} is running.`
      : `The nodes run ${counted(running, 'container')} of ${whose}, not ${wanted}.`,
  full: 'There is not enough free space.',
  noLeader: 'The etcd cluster has no leader.',
  members: (running: number, all: number) =>
    `Only ${running} of ${all} etcd members ${plural(running, 'works', 'work')}.`,
  memberCount: (all: number, wanted: number, cluster = 'etcd') =>
    `The ${cluster} cluster has ${counted(all, 'member')}, not ${wanted}.`,
  catchingUp: 'One etcd member still has to catch up.',
  leads: (host: string) => `The etcd leader is ${host}.`,
  unit: (unit: string, running: number, wanted: number) =>
    `The ${unit} cluster has ${counted(running, 'running member')}, not ${wanted}.`,
  unitAlone: (unit: string, clusters: number) => `The members of ${unit} have formed ${clusters} clusters, not one.`,
  unitNoLeader: (unit: string) => `The members of ${unit} have no leader.`,
  keyMissing: 'The key does not exist.',
  keyPresent: 'The key is still there.',
  encrypted: (done: number, all: number) =>
    done === 0
      ? 'No object is encrypted as the goal asks.'
      : `Only ${done} of the ${all} objects ${plural(done, 'is', 'are')} encrypted as the goal asks.`,
  unreserved: (pods: number) => `The node has ${counted(pods, 'pod')} without a reserved address.`,
  unresolved: (name: string) => `The name ${name} does not resolve.`,
  refused: 'The connection is refused.',
  silent: 'The request gets no answer.',
  oneUnanswered: 'A request got no answer.',
  failed: 'The request fails.',
  answered: (status: number) => `The answer is HTTP ${status}.`,
  otherPage: 'The page says something else.',
  share: (seen: number) => `That page answers ${seen} % of the requests.`,
  mayNot: 'The API server forbids the request.',
  may: 'The API server still allows the request.',
  serverSilent: 'The API server does not answer your laptop.',
  serverUnsure: 'The API server answers only now and then.',
  serverRefuses: 'The API server refuses changes.',
  gone: (what: Named) => `${The(what)} is gone. It has to stay.`,
  orphans: (pod: string) => `The pod ${pod} belongs to no controller any more: when it dies, nobody replaces it.`,
  tooMuch: (who: Named, right: string) => `${The(who)} may now ${right}. That is more than it needs.`,
  unsteady: 'The goal holds for the moment, but you have changed nothing yet.',
  elsewhere: (what: Named, namespace: string) =>
    `There is no ${bare({ ...what, namespace: what.namespace ?? 'default' })}, only in ${namespace}.`,
  instead: (what: Named, other: Named) => `There is no ${bare(what)}, but there is ${the(other)}.`,
  deleting: (what: Named) => `${The(what)} is being deleted.`,
  notReady: (what: Named, message = '') => `${The(what)} is not ready${because(message)}`,
  notRolledOut: (what: Named) => `${The(what)} still has pods to replace.`,
  notComplete: (what: Named) => `${The(what)} has not completed.`,
  lacksCondition: (what: Named, condition: string) => `${The(what)} does not report “${condition}”.`,
  cannotScale: (what: Named) => `${The(what)} has no measurement to scale by.`,
  fixedTarget: (what: Named, amount: string, resource: string) =>
    `${The(what)} aims at a fixed ${amount} of ${resource}, not at a percentage.`,
  noNode: (what: Named) => `${The(what)} has no node.`,
  field: (key: string, block?: string) => `the field ${key}${block ? ` in ${block}` : ''}`,
  fieldIs: (what: Named, field: string, seen: string, wanted?: string) =>
    `In ${the(what)}, ${field} is ${seen}${instead(wanted)}.`,
  fieldAbsent: (what: Named, field: string, wanted?: string) =>
    `${The(what)} lacks ${field}${wanted ? `, which should be ${wanted}` : ''}.`,
  fieldMisspelled: (what: Named, field: string, similar: string) => `${The(what)} has ${similar}, but not ${field}.`,
  fieldLacks: (what: Named, field: string, wanted: string) => `In ${the(what)}, ${field} lacks ${wanted}.`,
  fieldWithout: (what: Named, field: string, seen: string, part: string) =>
    `In ${the(what)}, ${field} is ${seen}, which does not contain “${part}”.`,
  fieldHas: (what: Named, field: string, seen: string) => `In ${the(what)}, ${field} has ${seen}.`,
  fieldEmpty: (what: Named, field: string) => `In ${the(what)}, ${field} is empty.`,
  fieldStillHas: (what: Named, field: string, part: string) => `In ${the(what)}, ${field} still has ${part}.`,
  fieldAlsoHas: (what: Named, field: string, seen: string) => `In ${the(what)}, ${field} also has ${seen}.`,
  fieldOmits: (what: Named, field: string, part: string) => `In ${the(what)}, ${field} does not mention ${part}.`,
  readsNothing: (what: Named, source: Named) =>
    `${The(what)} takes no variable from ${source.name ? 'the' : 'a'} ${bare(source)}.`,
  has: (what: Named, part: Named) => `${The(what)} has ${the(part)}.`,
  hasNo: (what: Named, part: Named) => `${The(what)} has no ${bare(part)}.`,
  anotherEntry: 'another entry',
  fieldStillSet: (what: Named, field: string) => `${The(what)} still has ${field}.`,
  fieldOther: (what: Named, field: string) => `In ${the(what)}, ${field} has another value.`,
  or: ' or ',
  noPods: (selector: string, namespace?: string) => `No pod${inNamespace(namespace)} has ${labels(selector)}.`,
  emptyNamespace: (namespace?: string) => `There are no pods${inNamespace(namespace)}.`,
  podsElsewhere: (namespace: string, selector: string, other: string) =>
    `The pods with ${selector} are in the namespace ${other}, not in ${namespace}.`,
  labelled: (pod: Named, label: string, selector: string) => `${The(pod)} has the label ${label}, not ${selector}.`,
  runsUnready: (pod: Named) => `${The(pod)} is running, but is not ready.`,
  runs: (pod: Named, seen: string, wanted?: string) => `${The(pod)} runs ${seen}${instead(wanted)}.`,
  noProbe: (pod: Named) => `${The(pod)} has no readiness probe.`,
  probes: (seen: string, wanted?: string) => `The readiness probe checks ${seen}${instead(wanted)}.`,
  probeFails: (pod: Named, seen: string) => `${The(pod)} has not passed its probe, which checks ${seen}.`,
  stranger: (pod: Named, owner: Named) => `${The(pod)} does not belong to ${the(owner)}.`,
  strangerServes: (pod: string, owners: readonly Named[]) =>
    `The Service sends requests to ${pod}, which does not belong to ${anyOf(owners)}.`,
  onlyThesePods: (service: Named, label: string) =>
    `${The(service)} looks for ${label}, which later pods may not have.`,
  selectsNothing: (service: Named, selector: string) => `${The(service)} looks for ${selector}, which no pod has.`,
  noEndpoints: (service: Named) => `${The(service)} has no ready endpoints.`,
  noPort: (service: Named, port: string, ports: string) => `${The(service)} has no port ${port}, only ${ports}.`,
  forwards: (service: Named, port: string) => `${The(service)} forwards to port ${port}, but no answer comes.`,
  justStarted: (service: Named) => `The pods of ${the(service)} have only just started.`,
  oneTooMany: (what: Named) => `${The(what)} is one too many.`,
  notAmong: (what: Named) => `${The(what)} is not yet as the goal asks.`,
  counted: (seen: number, wanted: number, kind: string, many: string) =>
    seen === 0
      ? `No ${kind} is as the goal asks.`
      : `There ${plural(seen, 'is', 'are')} ${counted(seen, kind, many)} as the goal asks, not ${wanted}.`,
  moreRights: (who: Named) => `${The(who)} has a right that the task does not need.`,
  fewerRights: (who: Named) => `${The(who)} lacks a right that the task needs.`,
  right: (verb: string, resource: string, namespace: string) =>
    `${verb} ${resource} ${namespace ? `in ${namespace}` : 'in the whole cluster'}`,
  extraRight: (who: Named, right: string, binding: Named) => `${The(who)} may also ${right}, through ${the(binding)}.`,
  hasRight: (who: Named, right: string) => `${The(who)} may still ${right}.`,
  lacksRight: (who: Named, right: string) => `${The(who)} may not ${right}.`,
  noFile: (path: string, host: string) => `There is no ${path} on ${machine(host)}.`,
  emptyFile: (path: string) => `The file ${path} is empty.`,
  wrongAnswer: (path: string, seen: string) => `The file ${path} says “${seen}”, which is not the answer.`,
  fileLacks: (path: string, wanted: string) => `The file ${path} does not have “${wanted}”.`,
  commentedOut: (path: string, seen: string) => `In ${path}, “${seen}” is only a comment.`,
  fileStillHas: (path: string, line: number, seen: string) => `Line ${line} of ${path} still has “${seen}”.`,
  rejected: (path: string, error: string) => `The file ${path} cannot be applied: ${error}`,
  notInFile: (path: string, what: Named, other?: Named) =>
    `The file ${path} describes ${other ? `${the(other)}, not ${the(what)}` : `no ${bare(what)}`}.`,
  notApplied: (path: string) => `The cluster does not have what ${path} says.`,
  onlyInCluster: (path: string) => `The cluster has the change, but ${path} does not.`,
  emptyLog: (pods: string) => `The log of ${pods} is still empty.`,
  logStale: (pods: string, seconds: number) => `The log of ${pods} has had no new line for ${seconds} s.`,
  lastLine: (pods: string, line: string) => `The log of ${pods} ends with “${line}”.`,
  programSays: (command: string, line: string) => `The command ${command} says “${line}”.`,
  noPath: (path: string) => `There is no ${path}.`,
  notRunning: (process: string) => `The ${program(process)} is not running.`,
  runsWith: (process: string, setting: string) => `The ${program(process)} runs with ${setting}.`,
  runsWithout: (process: string, name: string) => `The ${program(process)} runs without ${name}.`,
  nested: (setting: string, block: string) => `“${setting}” under ${block}`,
  lostAtRestart: (process: string, name: string) => `A restart of the ${program(process)} would change ${name} again.`,
  wouldNotRestart: (process: string) => `The ${program(process)} would not start again with its present files.`,
  frozen: (process: string) => `The ${program(process)} is frozen.`,
  inState: (process: string, seen: string, wanted: string) =>
    `The ${program(process)} is in the state ${seen}, not ${wanted}.`,
  noStore: 'There is no data of the cluster in etcd.',
  leaked: (addresses: number) =>
    `The node has ${counted(addresses, 'reserved address', 'reserved addresses')} without a pod.`,
  keyDiffers: (key: string, other: string) => `The key ${key} differs from ${other}.`,
  keyAlone: (key: string, other: string) => `The key ${key} exists, but ${other} does not.`,
  keyIs: (key: string, seen: string) => `The key ${key} has the value “${seen}”.`,
  stillAnswers: (from: Named, status: number) => `${sender(from)} still gets an answer, with HTTP ${status}.`,
  pageSays: (seen: string, wanted?: string) => `The page says “${seen}”${wanted ? `, not “${wanted}”` : ''}.`,
  ofLanguage: (en: string, _es: string) => en,
  heldAtTimes: 'The goal held only part of the time.',
  nothing: 'nothing',
  quoted: (text: string) => `“${text}”`,
  noType: (type: string) => `The cluster has no resource type ${type}.`,
  onlyOthers: (what: Named, names: string) => `There is no ${bare(what)}, only ${names}.`,
  stillOn: (what: Named, node: string) => `${The(what)} is still on ${node}.`,
  unasked: (what: Named, content: string) => `The task does not allow ${the(what)}${content && `: it has ${content}`}.`,
  changed: (what: Named) => `${The(what)} was changed, and had to stay as it was.`,
  fieldForbidden: (what: Named, field: string, seen: string) =>
    `In ${the(what)}, ${field} has ${seen}, which the task does not allow.`,
  fieldNeeds: (what: Named, field: string, wanted: string) =>
    `${The(what)} lacks ${field}${wanted && `, which needs ${wanted}`}.`,
  fieldHasOther: (what: Named, field: string, seen: string, wanted: string) =>
    `In ${the(what)}, ${field} has ${seen}, but not ${wanted}.`,
  fieldMisplaced: (what: Named, seen: string, wanted: string) => `${The(what)} sets ${seen}, but not ${wanted}.`,
  noEntry: (what: Named, field: string, wanted: string) => `In ${the(what)}, no entry of ${field} has ${wanted}.`,
  otherThan: (value: string) => `other than ${value}`,
  atLeast: (value: string) => `at least ${value}`,
  reports: (what: Named, message: string) => `${The(what)} reports: ${message}`,
  paused: (what: Named) => `The rollout of ${the(what)} is paused.`,
  rollout: (what: Named, wanted: number, updated: number, ready: number) =>
    `${The(what)} wants ${counted(wanted, 'pod')}, and has ${updated} up to date and ${ready} ready.`,
  cannotPull: (what: Named, image: string) => `${The(what)} cannot pull the image ${image}.`,
  containerEnded: (what: Named, container: string, code: string, cause: string) =>
    `In ${the(what)}, the container ${container} exited with code ${code}: ${cause}`,
  unbound: (what: Named, request: string) => `${The(what)} is Pending. No volume was bound to its request: ${request}.`,
  volumeTaken: (what: Named, claim: string) =>
    `${The(what)} is Pending, because the claimRef of its volume still names ${claim}.`,
  fileElsewhere: (path: string, host: string, other: string) =>
    `There is no ${path} on ${machine(host)}, but there is one on ${machine(other)}.`,
  fileInstead: (path: string, host: string, other: string) =>
    `There is no ${path} on ${machine(host)}, but there is ${other}.`,
  emptyAnswer: (path: string, wanted: string) => `The file ${path} is empty. The answer is “${wanted}”.`,
  otherAnswer: (path: string, seen: string, wanted: string) => `The file ${path} says “${seen}”, not “${wanted}”.`,
  longerAnswer: (path: string, extra: string) => `The file ${path} has more than the answer: “${extra}”.`,
  containersOn: (pods: string, host: string, running: number, wanted: number) =>
    `The node ${host} runs ${counted(running, 'container')} of ${pods}, not ${wanted}.`,
  logLacks: (pods: string, wanted: string, line: string) =>
    `The log of ${pods} lacks “${wanted}”. It ends with “${line}”.`,
  stillReaches: (from: Named, url: string) => `${sender(from)} still reaches ${url}, and must not.`,
  requests: (from: Named, url: string) => `${sender(from)} requests ${url}.`,
  noAnswerWithin: (seconds: number) => `The cluster gave no answer within ${seconds} s.`,
  bindsOther: (binding: Named, subject: Named) => `${The(binding)} names ${the(subject)} instead.`,
  volumeDiffers: (claim: Named, volume: string, asked: string, offered: string) =>
    `${The(claim)} is Pending: it asks for ${asked}, but the free volume ${volume} has ${offered}.`,
  noBinding: 'No binding names it.',
  ownBindings: (bindings: readonly Named[]) => `It has only ${bindings.map(the).join(', ')}.`,
  notStatic: (what: Named) => `${The(what)} is not a static pod: it does not come from a file of the kubelet.`,
  extraEntry: (what: Named, field: string, seen: string) =>
    `In ${the(what)}, ${field} has one entry too many, with ${seen}.`,
  covers: (what: Named, selector: string, pods: number) =>
    `${The(what)} selects ${selector}, and covers ${counted(pods, 'pod')}.`,
  noPodOn: (what: Named, node: string, taints: string) =>
    `${The(what)} has no pod on ${node}${taints && `, which has the taint ${taints}`}.`,
  restarted: (what: Named, message: string) => `The kubelet restarts ${the(what)}: ${message}`,
  initRuns: (what: Named, container: string) => `${The(what)} still waits for its init container ${container} to end.`,
  unscheduled: (what: Named) => `${The(what)} is Pending, and no scheduler has tried to place it.`,
};
