/** The sentences that explain why a goal is not met, in English. Each sentence states a fact of the cluster; none merely says that the goal is open. */
import { counted, plural } from '../../sim/lib/language.ts';

/** Writes a lesson's KIND/NAMESPACE/NAME as KIND/NAME, the form that kubectl accepts, followed by the namespace. */
export function located(target: string, preposition: string): string {
  return target.replace(/^([^/]+)\/([^/]+)\/([^/]+)$/, `$1/$3 ${preposition} $2`);
}

/** `the label app` → `no label app` */
const no = (field: string) => `no ${field.replace(/^(the|a) /, '')}`;

export type Words = typeof english;

export const english = {
  podsReady: (ready: number, wanted: number, whose = '') =>
    ready === 0 && wanted === 1
      ? `No pod${whose && ` of ${whose}`} is Ready.`
      : `${ready} of ${wanted} ${whose && `${whose} `}pods ${plural(ready, 'is', 'are')} Ready.`,
  readyCount: (ready: number, wanted: number, whose = '') =>
    ready === 0
      ? `No pod${whose && ` of ${whose}`} is Ready.`
      : `${ready} ${whose && `${whose} `}${plural(ready, 'pod is', 'pods are')} Ready, not ${wanted}.`,
  spread: (nodes: number, wanted: number) => `They run on ${counted(nodes, 'node')}, not ${wanted}.`,
  unowned: 'Pods that you create by hand do not count.',
  otherProgram: 'The Ready pods run a different image or command.',
  otherProbe: 'The Ready pods lack the required readiness probe.',
  nodesReady: (ready: number, all: number) => `${ready} of ${all} nodes ${plural(ready, 'is', 'are')} Ready.`,
  nodeCount: (all: number, wanted: number) => `The cluster has ${counted(all, 'node')}, not ${wanted}.`,
  absent: (target: string) => `There is no ${located(target, 'in')}.`,
  present: (what: string) => `${located(what, 'in')} still exists.`,
  admits: (node: string, pods: string) => `${node} admits ${pods} pods.`,
  updated: (updated: string, wanted: string) =>
    `${updated} of ${wanted} pods ${updated === '1' ? 'is' : 'are'} of the new version.`,
  replicas: (what: string, seen: string, wanted: string) =>
    `${what} has ${seen} ${seen === '1' ? 'pod' : 'pods'}, not ${wanted}.`,
  phase: (phase: string) => `It is ${phase}.`,
  waiting: (reason: string) => `Its status is ${reason}.`,
  stillRunning: (running: number, whose: string) =>
    `${counted(running, 'container')} of ${whose} still ${plural(running, 'runs', 'run')}.`,
  containers: (running: number, wanted: number, whose: string) =>
    running === 0
      ? `No container of ${whose} runs.`
      : `${counted(running, 'container')} of ${whose} ${plural(running, 'runs', 'run')}, not ${wanted}.`,
  full: 'There is not enough free space.',
  noLeader: 'etcd has no leader.',
  members: (running: number, all: number) =>
    `Only ${running} of ${all} etcd members ${plural(running, 'works', 'work')}.`,
  memberCount: (all: number, wanted: number, cluster = 'etcd') =>
    `${cluster} has ${counted(all, 'member')}, not ${wanted}.`,
  catchingUp: 'One etcd member still has to catch up.',
  leads: (machine: string) => `${machine} leads.`,
  unit: (unit: string, running: number, wanted: number) =>
    `${running} of ${wanted} members of ${unit} are together in one cluster.`,
  unitAlone: (unit: string, clusters: number) => `The members of ${unit} have formed ${clusters} clusters, not one.`,
  unitNoLeader: (unit: string) => `The members of ${unit} have no leader.`,
  keyMissing: 'The key does not exist.',
  keyPresent: 'The key is still there.',
  encrypted: (done: number, all: number) => `${done} of ${all} objects are stored that way.`,
  unreserved: (pods: number) =>
    `${counted(pods, 'pod has no reservation of its', 'pods have no reservation of their')} own.`,
  noRelease: (name: string) => `Helm knows no release ${name}.`,
  unresolved: (name: string) => `The name ${name} does not resolve.`,
  refused: 'The connection is refused.',
  silent: 'Nobody answers.',
  oneUnanswered: 'A request got no answer.',
  failed: 'The request fails.',
  answered: (status: number) => `The answer is HTTP ${status}.`,
  otherPage: 'The page says something else.',
  share: (seen: number) => `${seen} % of the requests get that page.`,
  mayNot: 'The API server forbids it.',
  may: 'The API server still allows it.',
  serverSilent: 'The API server does not answer your laptop.',
  serverUnsure: 'The API server answers only now and then.',
  serverRefuses: 'The API server refuses changes.',
  gone: (target: string) => `${target} is gone. It has to stay.`,
  orphans: (pod: string) => `${pod} belongs to no controller any more: when it dies, nobody replaces it.`,
  tooMuch: (who: string, right: string) => `${who} may now ${right}. That is more than it needs.`,
  unsteady: 'It is so at the moment, but it has to stay so.',
  elsewhere: (target: string, namespace: string) =>
    `There is no ${located(target, 'in')}, but there is one in ${namespace}.`,
  instead: (target: string, other: string) => `There is no ${located(target, 'in')}, but there is ${other}.`,
  deleting: (what: string) => `${what} is being deleted.`,
  notReady: (what: string) => `${what} is not Ready.`,
  notRolledOut: (what: string) => `${what} has not finished its rollout.`,
  lacksCondition: (what: string, condition: string) => `${what} is not ${condition}.`,
  lacksNamedCondition: (what: string, condition: string) => `${what} does not report “${condition}”.`,
  cannotScale: (what: string) => `${what} has no measurement to scale by.`,
  noNode: (what: string) => `${what} has no node.`,
  fieldOf: (key: string, block: string) => `${key} of ${block}`,
  fieldIs: (what: string, field: string, seen: string, wanted?: string) =>
    `In ${what}, ${field} is ${seen}${wanted ? `, not ${wanted}` : ''}.`,
  fieldAbsent: (what: string, field: string, wanted?: string) =>
    `${what} has ${no(field)}${wanted ? `; it should be ${wanted}` : ''}.`,
  fieldMisspelled: (what: string, field: string, similar: string) => `${what} has ${similar}, but ${no(field)}.`,
  fieldLacks: (what: string, field: string, wanted: string) => `In ${what}, ${field} lacks ${wanted}.`,
  fieldWithout: (what: string, field: string, seen: string, part: string) =>
    `In ${what}, ${field} is ${seen}, without “${part}”.`,
  fieldHas: (what: string, field: string, seen: string) => `In ${what}, ${field} has ${seen}.`,
  fieldEmpty: (what: string, field: string) => `In ${what}, ${field} is empty.`,
  fieldStillHas: (what: string, field: string, part: string) => `In ${what}, ${field} still has ${part}.`,
  fieldAlsoHas: (what: string, field: string, seen: string) => `In ${what}, ${field} also has ${seen}.`,
  fieldOmits: (what: string, field: string, part: string) => `In ${what}, nothing in ${field} mentions ${part}.`,
  hasContainer: (what: string, name: string) => `${what} has the container ${name}.`,
  lacksContainer: (what: string, name: string) => `${what} has no container ${name}.`,
  anotherEntry: 'another entry',
  container: (name: string, object: string) => `container ${name}${object ? ` of ${object}` : ''}`,
  fieldStillSet: (what: string, field: string) => `${what} still has ${field}.`,
  fieldOther: (what: string, field: string) => `In ${what}, ${field} has another value.`,
  or: ' or ',
  noPods: (namespace: string, selector: string) => `No pod in ${namespace} has the labels ${selector}.`,
  emptyNamespace: (namespace: string) => `There are no pods in ${namespace}.`,
  podsElsewhere: (namespace: string, selector: string, other: string) =>
    `The pods with ${selector} are in ${other}, not in ${namespace}.`,
  labelled: (pod: string, label: string) => `${pod} has ${label}.`,
  podStatus: (pod: string, status: string) => `${pod} shows ${status}.`,
  runsUnready: (pod: string) => `${pod} runs, but is not Ready.`,
  noMorePods: 'There are no others.',
  runs: (pod: string, seen: string, wanted?: string) => `${pod} runs ${seen}${wanted ? `, not ${wanted}` : ''}.`,
  noProbe: (pod: string) => `${pod} has no readiness probe.`,
  probes: (seen: string, wanted?: string) => `The readiness probe checks ${seen}${wanted ? `, not ${wanted}` : ''}.`,
  stranger: (pod: string, owners: string) => `The pod ${pod} does not belong to ${owners}.`,
  strangerServes: (pod: string, owners: string) =>
    `The Service sends requests to ${pod}, which does not belong to ${owners}.`,
  onlyThesePods: (service: string, label: string) => `${service} looks for ${label}, which later pods may not have.`,
  selectsNothing: (service: string, selector: string) => `${service} looks for ${selector}, which no pod has.`,
  noEndpoints: (service: string) => `${service} has no ready endpoints.`,
  noPort: (service: string, port: string, ports: string) => `${service} has no port ${port}, only ${ports}.`,
  forwards: (service: string, port: string) => `${service} forwards to port ${port} of its pods.`,
  oneTooMany: (target: string) => `${located(target, 'in')} is one too many.`,
  notAmong: (what: string) => `${what} is not among them.`,
  counted: (seen: number, wanted: number, one: string, many: string) =>
    seen === 0
      ? `There is no such ${one} yet.`
      : `There ${plural(seen, 'is', 'are')} ${seen} such ${plural(seen, one, many)}, not ${wanted}.`,
  moreRights: (who: string) => `${who} has a right that it does not need.`,
  fewerRights: (who: string) => `${who} lacks a right that it needs.`,
  right: (verb: string, resource: string, namespace: string) =>
    `${verb} ${resource} ${namespace ? `in ${namespace}` : 'in the whole cluster'}`,
  extraRight: (who: string, right: string, binding: string) => `${who} may also ${right}, through ${binding}.`,
  hasRight: (who: string, right: string) => `${who} may still ${right}.`,
  lacksRight: (who: string, right: string) => `${who} may not ${right}.`,
  noFile: (path: string, host: string) => `There is no ${path} on ${host === 'laptop' ? 'your laptop' : host}.`,
  emptyFile: (path: string) => `${path} is empty.`,
  wrongAnswer: (path: string, seen: string) => `${path} says “${seen}”. That is not the answer.`,
  fileLacks: (path: string, wanted: string) => `${path} does not have “${wanted}”.`,
  commentedOut: (path: string, seen: string) => `In ${path}, “${seen}” is only a comment.`,
  fileStillHas: (path: string, line: number, seen: string) => `Line ${line} of ${path} still has “${seen}”.`,
  rejected: (path: string, error: string) => `kubectl would reject ${path}: ${error}`,
  notInFile: (path: string, target: string, other?: string) =>
    `${path} describes ${other ? `${located(other, 'in')}, not` : 'no'} ${located(target, 'in')}.`,
  notApplied: (path: string) => `The cluster does not have what ${path} says.`,
  onlyInCluster: (path: string) => `The cluster has the change, but ${path} does not.`,
  noContainer: (pods: string) => `No container of ${pods} runs.`,
  emptyLog: (pods: string) => `${pods} has logged nothing yet.`,
  logStale: (pods: string, seconds: number) => `${pods} has logged nothing in the last ${seconds} s.`,
  lastLine: (pods: string, line: string) => `${pods} last logged: “${line}”`,
  programSays: (program: string, line: string) => `${program} says “${line}”`,
  noPath: (path: string) => `There is no ${path}.`,
  notRunning: (process: string) => `${process} is not running.`,
  runsWith: (process: string, name: string, value: string) => `${process} runs with ${name}=${value}.`,
  runsWithout: (process: string, name: string) => `${process} runs without ${name}.`,
  lostAtRestart: (process: string, name: string) => `The next restart of ${process} would change ${name} again.`,
  wouldNotRestart: (process: string) => `${process} would not start again with the files that it has now.`,
  frozen: (process: string) => `${process} is frozen.`,
  inState: (process: string, seen: string, wanted: string) => `${process} is in the state ${seen}, not ${wanted}.`,
  asksFor: (what: string, seen: number, wanted?: number) =>
    `${what} asks for ${counted(seen, 'pod')}${wanted === undefined ? '' : `, not ${wanted}`}.`,
  nodesDown: (nodes: string) => `${nodes} ${nodes.includes(',') ? 'are' : 'is'} not.`,
  releaseIs: (name: string, status: string) => `The release ${name} is ${status}.`,
  noStore: 'etcd has no data of the cluster.',
  leaked: (addresses: number) => `${addresses} reserved ${plural(addresses, 'address has', 'addresses have')} no pod.`,
  keyDiffers: (key: string, other: string) => `${key} differs from ${other}.`,
  keyAlone: (key: string, other: string) => `${key} exists, but ${other} does not.`,
  keyIs: (key: string, seen: string) => `${key} is “${seen}”.`,
  stillAnswers: (status: number) => `It still answers, with HTTP ${status}.`,
  pageSays: (seen: string, wanted?: string) => `The page says “${seen}”${wanted ? `, not “${wanted}”` : ''}.`,
  ofLanguage: (en: string, _es: string) => en,
  heldAtTimes: 'It held only part of the time.',
  nothing: 'nothing',
  quoted: (text: string) => `“${text}”`,
  object: (kind: string, name: string, namespace?: string) =>
    `${kind}${name && ` ${name}`}${namespace ? ` in ${namespace}` : ''}`,
  noType: (type: string) => `The cluster has no resource type ${type}.`,
  onlyOthers: (what: string, names: string) => `There is no ${what}, only ${names}.`,
  stillOn: (what: string, node: string) => `${what} is still on ${node}.`,
  unasked: (what: string, content: string) => `The task does not allow the ${what}${content && `: it has ${content}`}.`,
  changed: (what: string) => `${what} was changed, and had to stay as it was.`,
  fieldForbidden: (what: string, field: string, seen: string) =>
    `In ${what}, ${field} has ${seen}, which the task does not allow.`,
  fieldNeeds: (what: string, field: string, wanted: string) =>
    `${what} has ${no(field)}${wanted && `; it needs ${wanted}`}.`,
  fieldHasOther: (what: string, field: string, seen: string, wanted: string) =>
    `In ${what}, ${field} has ${seen}, but not ${wanted}.`,
  fieldMisplaced: (what: string, seen: string, wanted: string) => `${what} sets ${seen}, but not ${wanted}.`,
  noEntry: (what: string, field: string, wanted: string) => `In ${what}, no entry of ${field} has ${wanted}.`,
  otherThan: (value: string) => `other than ${value}`,
  atLeast: (value: string) => `at least ${value}`,
  stateBecause: (what: string, state: string, message: string) =>
    `${what} is in ${state}${message ? `: ${message}` : '.'}`,
  unreadyBecause: (what: string, message: string) => `${what} is not Ready${message ? `: ${message}` : '.'}`,
  reports: (what: string, message: string) => `${what} reports: ${message}`,
  scaledToZero: (what: string) => `${what} is scaled to 0 replicas.`,
  paused: (what: string) => `The rollout of ${what} is paused.`,
  rollout: (what: string, wanted: number, updated: number, ready: number) =>
    `${what} has not rolled out. Pods wanted: ${wanted}, up to date: ${updated}, Ready: ${ready}.`,
  cannotPull: (what: string, image: string) => `${what} cannot pull the image ${image}.`,
  containerEnded: (what: string, container: string, code: string, cause: string) =>
    `In ${what}, ${container} exited with code ${code}: ${cause}`,
  unbound: (what: string, request: string) => `${what} is Pending. No volume was bound to its request: ${request}.`,
  volumeTaken: (what: string, claim: string) =>
    `${what} is Pending, because the claimRef of its volume still names ${claim}.`,
  machine: (host: string) => (host === 'laptop' ? 'your laptop' : host),
  fileElsewhere: (path: string, host: string, other: string) =>
    `There is no ${path} on ${host}, but there is one on ${other}.`,
  fileInstead: (path: string, host: string, other: string) => `There is no ${path} on ${host}, but there is ${other}.`,
  emptyAnswer: (path: string, wanted: string) => `${path} is empty. The answer is “${wanted}”.`,
  otherAnswer: (path: string, seen: string, wanted: string) => `${path} says “${seen}”, not “${wanted}”.`,
  longerAnswer: (path: string, extra: string) => `${path} has more than the answer: “${extra}”.`,
  containersOn: (pods: string, host: string, running: number, wanted: number) =>
    `${host} runs ${counted(running, 'container')} of ${pods}, not ${wanted}.`,
  logLacks: (pods: string, wanted: string, line: string) =>
    `The log of ${pods} lacks “${wanted}”. It ends with “${line}”.`,
  stillReaches: (sender: string, url: string) => `${sender} still reaches ${url}, and must not.`,
  sender: (pod: string, namespace: string) => `The pod ${pod} in ${namespace}`,
  noAnswerWithin: (seconds: number) => `The cluster gave no answer within ${seconds} s.`,
  bindsOther: (binding: string, subject: string) => `${binding} names ${subject} instead.`,
  volumeDiffers: (claim: string, volume: string, asked: string, offered: string) =>
    `${claim} is Pending: it asks for ${asked}, but the free volume ${volume} has ${offered}.`,
  noBinding: 'No binding names it.',
  ownBindings: (bindings: string) => `It has only ${bindings}.`,
  notStatic: (what: string) => `${what} is not a static pod: it does not come from a file of the kubelet.`,
  extraEntry: (what: string, field: string, seen: string) =>
    `In ${what}, ${field} has one entry too many, with ${seen}.`,
  covers: (what: string, selector: string, pods: number) =>
    `${what} selects ${selector}. Pods that it covers: ${pods}.`,
  noPodOn: (what: string, node: string, taints: string) =>
    `${what} has no pod on ${node}${taints && `, which has the taint ${taints}`}.`,
  restarted: (what: string, message: string) => `The kubelet restarts ${what}: ${message}`,
  initRuns: (what: string, container: string) => `${what} still waits for its init container ${container} to end.`,
  unscheduled: (what: string) => `${what} is Pending, and no scheduler has tried to place it.`,
};
