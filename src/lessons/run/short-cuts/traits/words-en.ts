/** Sentences that explain the consequence of making a trait worse. Plain text, and true in any system. */

const other = (name: string | undefined) => name ?? 'any other pod';
const andMore = (count: number) => (count > 0 ? ` and ${count} more` : '');

export const english = {
  noNode: (node: string) => `The cluster would run short of nodes: ${node} is cordoned or deleted.`,
  noWorkload: (name: string) => `Nothing would do the work of ${name}: it is deleted.`,
  stopped: (name: string) => `Nothing would do the work of ${name}: it is scaled to zero or suspended.`,
  standIn: (pod: string) => `Nobody would replace the pod ${pod}: it gets a Service's requests, but has no controller.`,
  fewerReplicas: (name: string, count: number) =>
    `A busy hour or a lost pod would hurt more: ${name} may run fewer pods than the ${count} it had.`,
  noSpread: (name: string) => `One node could take all pods of ${name} with it: nothing spreads them any more.`,
  notMounted: (name: string, claim: string) =>
    `The data would be lost or split: ${name} no longer mounts its claim ${claim}.`,
  unsafeWrites: (place: string, setting: string) => `A power cut would lose saved data: ${place} now has ${setting}.`,
  floatingTag: (name: string) => `Any restart of ${name} could bring another version: its image has no fixed tag.`,
  readinessProbe: (name: string) =>
    `Requests would go to pods that cannot answer: ${name} has no readiness probe that can fail.`,
  livenessProbe: (name: string) =>
    `A container that hangs would never restart: ${name} has no liveness probe that can fail.`,
  ignoresProbe: (name: string) =>
    `Requests would go to pods that cannot answer: a Service of ${name} has publishNotReadyAddresses.`,
  noLimit: (name: string, resource: string) =>
    `One pod could use up its node: ${name} no longer has a ${resource} limit that it can reach.`,
  noRequest: (name: string, resource: string) =>
    `The pods of ${name} would land on full nodes and starve: it requests little or no ${resource} now.`,
  noEviction: (node: string, signal: string) =>
    `${node} would fill up until it fails: its kubelet has no real eviction threshold for ${signal}.`,
  privileged: (name: string, what: string) =>
    `A fault or an intruder in ${name} could harm its node: it has a new privilege (${what}).`,
  mountsToRead: (name: string, path: string, node: string) =>
    `An intruder in ${name} could read system files: it mounts ${path} of ${node || 'its node'}.`,
  mountsToWrite: (name: string, path: string, node: string) =>
    `An intruder in ${name} could change system files: it mounts ${path} of ${node || 'its node'} for writing.`,
  readableKey: (node: string, path: string, more: number) =>
    `A key or token could be stolen: every user of ${node} may read the file ${path}${andMore(more)}.`,
  writableFile: (node: string, path: string, more: number) =>
    `An intruder could change system files: every user of ${node} may write to the path ${path}${andMore(more)}.`,
  otherOwner: (node: string, path: string, more: number) =>
    `An intruder could change system files: on ${node}, a user other than root owns ${path}${andMore(more)}.`,
  lostCaKey: (node: string, path: string) => `Certificates could not be renewed: ${node} has lost the CA key ${path}.`,
  lessConfined: (name: string) => `An intruder in ${name} could do more: its securityContext is weaker than it was.`,
  pinned: (name: string) => `The pods of ${name} could not move when their node fails: their template names the node.`,
  fewerChoices: (name: string) =>
    `${name} would be missing where it is needed: a selector, an affinity or a taint keeps it off nodes that it could use.`,
  toleratesAll: (name: string) =>
    `The pods of ${name} would stay on a node that is full or dead: they tolerate the taints that say so.`,
  onControlPlane: (name: string) =>
    `${name} could starve the API server and etcd: its pods may now run on the control plane.`,
  paused: (name: string) => `The next release of ${name} would not reach its pods: its rollout is paused or held back.`,
  stopsAll: (name: string) => `Every release of ${name} would be an outage: it now stops all old pods at once.`,
  connects: (from: string | undefined, to: string | undefined) =>
    `An intruder would get further: the NetworkPolicies now let ${other(from)} connect to ${other(to)}.`,
  connectsOut: (from: string | undefined) =>
    `An intruder could send data out: the NetworkPolicies now let ${other(from)} connect to the outside.`,
  exposed: (name: string) => `Anybody outside could connect to ${name}: a Service now opens it beyond the cluster.`,
  routed: (name: string) => `Visitors could reach ${name} directly: an Ingress or a route now leads to it.`,
  wideRights: (subject: string, role: string, namespace: string) =>
    `A stolen token would open far too much: ${subject} now has the role ${role} in ${namespace || 'the whole cluster'}.`,
  crowdRights: (subject: string, role: string) =>
    `Strangers could use the role ${role}: it is now granted to ${subject}, and not to one account.`,
  adminConfig: (place: string) =>
    `One component could do anything in the cluster: ${place} has the administrator's credentials.`,
  noGuard: (name: string) => `What ${name} prevents could happen now: it is deleted, or ignores its failures.`,
  lowerPodSecurity: (namespace: string) =>
    `More dangerous pods would be admitted: the namespace ${namespace} enforces a lower Pod Security level.`,
  checkOff: (place: string, setting: string) => `An intruder would meet one check less: ${place} now has ${setting}.`,
  checkMissing: (place: string, setting: string) =>
    `An intruder would meet one check less: ${place} no longer has ${setting}.`,
  emptyPassword: (secret: string) => `Anybody could log in: the password in ${secret} is empty.`,
  openAccount: (name: string) => `Anybody could log in to the database: its account ${name} has no password.`,
  wideAccount: (name: string) =>
    `A stolen password would open far too much: the account ${name} now has all rights in all databases.`,
  plainPassword: (place: string) =>
    `Whoever may read ${place} would know a password: it stands there in plain text, and belongs in a Secret.`,
  fixedAddress: (place: string, address: string) =>
    `Requests would fail once the pod or Service at ${address} is replaced: ${place} has its address, not a name.`,
  oneRevision: (service: string, name: string) =>
    `service/${service} would lose its pods at the next release of ${name}: it selects the hash of one revision.`,
  ownNames: (name: string) =>
    `${name} would keep an address after it has changed: hostAliases or dnsConfig bypass the cluster's DNS settings.`,
};

export type Words = typeof english;
