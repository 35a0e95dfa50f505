import { aheadEnglish } from './ahead/words-en.ts';
import { evidenceEnglish } from './evidence/words-en.ts';
import { limitsEnglish } from './limits/words-en.ts';
import { overloadEnglish } from './overload/words-en.ts';
import { requestEnglish } from './requests/words-en.ts';
import { trialsEnglish } from './trials/words-en.ts';

/** The messages of `why` in English. Names, reasons and messages of Kubernetes are used as they are. */
export const whyEnglish = {
  ...requestEnglish,
  ...overloadEnglish,
  ...limitsEnglish,
  ...trialsEnglish,
  ...evidenceEnglish,
  ...aheadEnglish,
  language: 'en' as 'en' | 'es',
  root: 'this is where it began',
  notProven: (change: string) => `Perhaps related, but not proven: ${change}`,
  alsoNeeded: (change: string) => `It shows only because ${change}`,
  well: (subject: string) => `No fault found in ${subject}.`,
  goalsUnmet: 'The cluster has no fault, but it is not as the task asks.',
  goalUnmet: (goal: string) => `Not met: ${goal}`,
  examined: 'No fault found. Examined:',
  examinedStatus: 'components, machines, certificates; workloads, Services, routes and volumes',
  examinedControlPlanes: 'flags, keys, files and versions of the control planes, compared',
  examinedPackets: 'test packets between machines, pods and Services',
  examinedRequests: 'test requests to the API, and recent errors in logs',
  tooLarge: 'This cluster is too large for test requests and for reading all logs.',
  hasLogged: (pod: string, line: string) => `${pod} recently logged an error: ${line}`,
  flagDiffers: (program: string, host: string, other: string, own: string, theirs: string) =>
    `${program} has ${own} on ${host}, but ${theirs} on ${other}.`,
  noFlag: (flag: string) => `no ${flag}`,
  fileDiffers: (path: string, host: string, other: string) => `${path} on ${host} differs from that on ${other}.`,
  noOrigin: 'No further cause was found.',
  unknown: (name: string) => `There is no ${name}: no component, machine or object has that name.`,

  podUnscheduled: (pod: string, message: string) => `${pod} waits for a node: ${message}`,
  volumesNotReady: (pod: string) => `${pod} has a node, but its volumes are not ready.`,
  podUnseen: (pod: string) => `${pod} waits for a node, and no scheduler has looked at it yet.`,
  otherScheduler: (pod: string, scheduler: string) =>
    `${pod} waits for a scheduler called ${scheduler}; no scheduler of that name runs.`,
  podOnLostNode: (pod: string, node: string) => `${pod} is on ${node}, whose kubelet does not work.`,
  isGoing: (subject: string, finalizers: string) =>
    `${subject} is being deleted, but waits for its finalizers: ${finalizers}`,
  podGoing: (pod: string, finalizers: string) =>
    `${pod} is being deleted, but waits${finalizers && ': '}${finalizers || '.'}`,
  podWaits: (pod: string, reason: string, message: string) => `${pod}: ${reason}. ${message}`.trim(),
  containerEnds: (pod: string, how: string, lastLine: string) =>
    `${pod}: its container keeps exiting (${how})${lastLine === '' ? '' : `; last log line: ${lastLine}`}`,
  capabilityDropped: (container: string, capability: string) =>
    `Container ${container} has dropped the capability ${capability}, which that operation needs.`,
  readOnlyRoot: (container: string) =>
    `Container ${container} has readOnlyRootFilesystem: it can write only to volumes, such as an emptyDir.`,
  routeToNowhere: (route: string, target: string, port: string | undefined) =>
    `${route} names ${target}, which ${port === undefined ? 'does not exist' : `has no port ${port}`}.`,
  noWorkers: (pod: string, line: string) =>
    `${pod} runs, but its server has no workers and answers no requests: ${line}`,
  profileRefuses: (container: string, profile: string) =>
    `Container ${container} has the security profile ${profile}, which refuses that.`,
  runtimeMissing: (node: string, handler: string) =>
    `containerd on ${node} has no runtime ${handler}, which the pod's RuntimeClass names.`,
  profileMissing: (node: string, profile: string, others: string) =>
    `${node} has no profile ${profile}${others === '' ? ', and neither has any other machine' : `; it is on ${others}`}.`,
  probeKills: (pod: string, message: string) =>
    `${pod}: the kubelet keeps restarting its container, because a probe fails: ${message}`,
  podNotReady: (pod: string, message: string) => `${pod} runs but is not ready${message === '' ? '.' : `: ${message}`}`,

  usesNodeDns: (pod: string) => `${pod} asks the name server of its node, which knows no Services: see its dnsPolicy.`,
  noServiceAccountToken: (pod: string) => `${pod} has no token of a ServiceAccount.`,
  awaitsProbe: (container: string, probe: string, seconds: number) =>
    `The kubelet has not probed its container ${container} yet: the ${probe} probe is due in ${seconds} s.`,
  pulls: (host: string, image: string) => `${host} is still pulling ${image}.`,
  pullWaits: (host: string, image: string) =>
    `Its image has to wait: ${host} is pulling ${image}, and limits parallel pulls (serializeImagePulls).`,
  oldSettings: (pod: string, source: string) =>
    `${pod} still has the old values of ${source}: variables and subPath files are read only when a container starts.`,
  outranks: (other: string, priority: number) =>
    `${other} has a higher priority (${priority}), so its pods get the nodes first.`,
  requestsMost: (other: string, pods: number, percent: number, resource: string) =>
    `${other} holds ${percent} % of all requests for ${resource} (pods: ${pods}).`,
  lastSaid: (line: string) => `Last log line: ${line}`,
  containerLogged: (container: string, line: string) => `Container ${container} has logged: ${line}`,
  schedulerIdle: (pod: string, scheduler: string) =>
    `${pod} waits for the scheduler ${scheduler}, which runs but has not looked at it.`,
  portTaken: (pod: string, port: string, node: string) => `${pod} holds the host port ${port} on ${node}.`,
  waitsForSuccessor: (pod: string, port: string) =>
    `${pod} holds the host port ${port}, and the rollout removes it only when its successor is ready.`,
  volumeTies: (volume: string, places: string) => `Its ${volume} can only be used on ${places}.`,
  volumeWithoutNode: (volume: string, places: string) =>
    `Its ${volume} can only be used on ${places}, and there is no such node. A new claim gets a new, empty volume.`,
  unpublished: (service: string, pod: string) =>
    `${pod} has no DNS name until it is ready: ${service} lacks publishNotReadyAddresses.`,
  endsInNewline: (pod: string, variable: string, secret: string) =>
    `${variable} of ${pod} ends with a line break, which is in ${secret}. “echo -n” encodes a value without one.`,
  oneMoreFails: (subject: string) => `${subject} has enough ready pods, but another of its pods fails.`,
  skipsRuns: (cronJob: string, job: string) =>
    `${cronJob} skips its runs: job/${job} is still active, and its concurrencyPolicy is Forbid.`,
  replacesRuns: (cronJob: string, job: string) =>
    `${cronJob} deleted job/${job} before it had finished: the next run was due, and its concurrencyPolicy is Replace.`,
  releaseStuck: (release: string, revision: string, status: string) =>
    `Revision ${revision} of the Helm release ${release} is ${status}. “helm rollback” returns to an earlier one.`,
  gatewayIdle: (gateway: string, name: string, controller: string) =>
    `No controller serves ${gateway}: its class ${name} names ${controller}, which has never answered.`,
  wrongCertificate: (ingress: string, secret: string, problem: string) =>
    `Clients of ${ingress} reject the certificate in secret/${secret}: ${problem}`,
  usesRetired: (subject: string) => `${subject} relies on something that no longer works.`,
  says: (subject: string, message: string) => `${subject} says: ${message}`,
  suspended: (subject: string) => `${subject} is suspended: it starts no pods.`,
  jobFails: (job: string, failed: number) =>
    `${job} is not done${failed === 0 ? '' : `: ${failed} of its pods have failed`}.`,
  unbound: (claim: string, message: string) => `${claim} has no volume${message === '' ? '.' : `: ${message}`}`,
  volumeUnfit: (volume: string, problem: string) => `${volume} is free, but does not fit: ${problem}.`,
  bypassesScheduler: (claim: string) =>
    `${claim} waits until the scheduler chooses a node, but the pod's nodeName bypasses the scheduler. Use a nodeSelector.`,
  volumeReleased: (volume: string) => `${volume} is Released: no claim gets it until its spec.claimRef is removed.`,
  notGrown: (claim: string, wanted: string, size: string, message: string) =>
    `${claim} asks for ${wanted}, but still has ${size}: ${message}`,
  stillUses: (pod: string) => `${pod} still uses it.`,
  nfsRefuses: (server: string, reason: string) => `The NFS server ${server} refuses to mount the directory: ${reason}.`,
  driverMissing: (driver: string, node: string) => `The storage driver ${driver} does not run on ${node}.`,
  wantsPods: (subject: string, wanted: number, ready: number) =>
    `${subject} wants ${wanted} ${wanted === 1 ? 'pod' : 'pods'}; ${ready} ${ready === 1 ? 'is' : 'are'} ready.`,
  isRenewed: (subject: string, wanted: number, renewed: number) =>
    `${subject} is stuck rolling out its new version: ${renewed} of ${wanted} pods have it.`,
  isPaused: (subject: string) => `${subject} was changed, but its rollout is paused.`,
  wantsNone: (subject: string) => `${subject} is scaled to 0 replicas.`,
  notActedUpon: (subject: string) => `${subject} was changed, and no controller has acted on it.`,
  podsRefused: (subject: string, message: string) => `${subject} cannot create its pods: ${message}`,
  selectsNobody: (service: string, selector: string) => `${service} looks for pods with ${selector}; there is none.`,
  noReadyPods: (service: string) => `${service} finds pods, but none is ready.`,
  noRules: (service: string, nodes: string) => `No kube-proxy writes the rules for ${service} on ${nodes}.`,
  wrongPort: (service: string, port: number, target: string, ports: string) =>
    `${service} sends port ${port} to port ${target} of its pods, where nobody listens${ports === '' ? '' : ` (they listen on ${ports})`}.`,
  closedOn: (service: string, nodes: string) =>
    `${service} accepts no external traffic on ${nodes}: its externalTrafficPolicy is Local, and none of its ready pods is there.`,
  proxyMisnamed: (service: string, host: string, name: string) =>
    `${service} accepts no external traffic on ${host}: its externalTrafficPolicy is Local, and kube-proxy there looks for pods on ${name}.`,
  noServerThere: (service: string, addresses: string) =>
    `${service} sends pods to ${addresses}, where no API server listens.`,
  staleEndpoints: (service: string) => `The endpoints of ${service} are not those of its pods.`,
  scalingUndone: (autoscaler: string, target: string, replicas: string) =>
    `Each “kubectl apply” of ${target} undoes the work of ${autoscaler}: its manifest says replicas: ${replicas}.`,
  oldManifest: (path: string) => `${path} cannot be applied to this cluster.`,
  noMetricsApi: 'Nothing in this cluster serves the metrics API. metrics-server does.',
  webhookBlocks: (webhook: string, resources: string) =>
    `The API server refuses requests for ${resources}, because it cannot reach the webhook ${webhook}.`,
  noLocalPod: (service: string, host: string) =>
    `${service} has no pod on ${host}, and its internalTrafficPolicy is Local.`,
  addressAsName: (service: string) =>
    `The externalName of ${service} is an address, but DNS treats it as a name. Use a Service without a selector and an EndpointSlice.`,
  stillRuns: (pod: string, done: string, running: string) =>
    `${pod} does not end: its container ${done} is done, but ${running} still runs. A sidecar belongs in initContainers, with restartPolicy: Always.`,
  noSelector: (service: string) =>
    `${service} has no endpoints: it has no selector, and nobody has written an EndpointSlice for it.`,
  wrongProtocol: (service: string, protocol: string) =>
    `${service} passes only ${protocol}, but its pods listen for TCP.`,
  onlyFromRanges: (ranges: string) => `Its load balancer accepts only clients in ${ranges} (loadBalancerSourceRanges).`,
  onlyFromNodes: (nodes: string) => `Only pods on ${nodes} reach it: its internalTrafficPolicy is Local.`,
  noIngressClass: (ingress: string, name: string, others: string) =>
    `No controller serves ${ingress}: ${name === '' ? 'it names no class' : `there is no IngressClass ${name}`}. The cluster has ${others || 'no IngressClass'}.`,
  classIdle: (ingress: string, name: string) => `No controller serves ${ingress}: none runs for the class ${name}.`,
  noBinding: (user: string) => `No RoleBinding or ClusterRoleBinding names ${user}.`,
  onlyBindings: (bindings: string) => `No role of its bindings allows that: ${bindings}.`,
  otherSubject: (binding: string, named: string, own: string) =>
    `${binding} would allow it, but names the ${named} instead of the ${own}.`,
  boundElsewhere: (binding: string, namespace: string, wanted: string) =>
    `${binding} allows it only in the namespace ${namespace}${wanted === '' ? '. A request at the cluster scope needs a ClusterRoleBinding' : `, not in ${wanted}`}.`,
  roleMissing: (binding: string, role: string) => `${binding} refers to ${role}, which does not exist.`,
  ruleLacks: (role: string, has: string, wanted: string) =>
    `The nearest rule, in ${role}, has ${has}, but not ${wanted}.`,
  ruleNeedsName: (role: string, has: string, verb: string) =>
    `The nearest rule, in ${role}, has ${has}, but this ${verb} request names no object.`,
  oldCertificate: (component: string, path: string) =>
    `${component} still uses an expired certificate. ${path} has a valid one, but is read only at the start: restart the component.`,
  otherName: (name: string, certified: string) =>
    `The kubelet calls its node ${name}, but its certificate is for ${certified}.`,
  notMounted: (path: string, host: string, program: string) =>
    `${path} exists on ${host}, but not in the container: the manifest of ${program} does not mount it there.`,
  nobodyToAsk: (subject: string) => `The state of ${subject} is unknown: no API server answers.`,
  denied: (message: string) => `The API server refuses: ${message}`,
  containerEnded: (pod: string, how: string, lastLine: string) =>
    `${pod}: its container has ended (${how})${lastLine === '' ? '' : `; last log line: ${lastLine}`}`,
  initRuns: (pod: string, container: string, lastLine: string) =>
    `${pod} waits for its init container ${container}${lastLine === '' ? '.' : `; last log line: ${lastLine}`}`,
  gated: (pod: string, condition: string) =>
    `${pod} is not ready: nobody has set the condition ${condition} of its readinessGates to True.`,
  jobGaveUp: (job: string, message: string) => `${job} has failed and starts no more pods: ${message}`,
  jobsRefused: (cronJob: string, message: string) => `${cronJob} cannot create its Jobs: ${message}`,
  noJobs: (cronJob: string) => `No controller starts the Jobs of ${cronJob}.`,
  strayPod: (service: string, pod: string, port: number) =>
    `Some connections to ${service} fail: it also selects ${pod}, which does not listen on port ${port}.`,
  lastJobFails: (cronJob: string) => `The latest run of ${cronJob} has not succeeded.`,
  fitsNoNode: (daemonSet: string) =>
    `${daemonSet} has no pods: no node fits its nodeSelector, affinity and tolerations.`,
  notReplaced: (pod: string) =>
    `${pod} has an earlier template, and a StatefulSet does not replace a pod that is not ready. Delete the pod.`,
  noPodNames: (set: string, service: string) =>
    `The pods of ${set} have no DNS names: its serviceName is ${service}, and there is no such Service.`,
  noEviction: (budget: string, needed: number, healthy: number) =>
    `${budget} allows no eviction. Healthy pods: ${healthy}; required: ${needed}.`,
  notDrained: (node: string, pod: string) => `${node} is cordoned, but not drained: ${pod} may not be evicted.`,
  notAvailable: (api: string, message: string) => `${api} is not available: ${message}`,
  otherDirectory: (host: string, path: string, usual: string) =>
    `The kubelet of ${host} does not read the manifests in ${usual}: its staticPodPath is “${path}”.`,
  wrongServer: (path: string, server: string) =>
    `kubectl reaches no API server: ${path} names ${server}, where nobody listens.`,

  nodeNotReady: (node: string, message: string) => `${node} is not Ready: ${message}`,
  nodeGone: (node: string) => `The API server knows no Node ${node}, although the machine runs.`,
  noMachine: (host: string) => `The cloud has no machine ${host}.`,
  uninitialized: (node: string) => `${node} is not initialized: that is the job of a cloud controller manager.`,
  noCloudController: 'No cloud controller manager runs in this cluster.',
  noBalancer: (service: string, message: string) =>
    `${service} has no load balancer yet${message === '' ? '.' : `: ${message}`}`,
  balancerGone: (service: string, ip: string) =>
    `${service} has the address ${ip}, but the cloud has no such load balancer. Its controller notices that when the Service changes.`,
  noRoute: (host: string, nodes: string) => `${host} has no route to the pods of ${nodes}.`,
  noPlugin: (node: string) =>
    `${node} has no network plugin: /etc/cni/net.d is empty. Install one, such as flannel or Calico.`,
  notEnforced: (policy: string, nodes: string) =>
    `${policy} has no effect on the pods of ${nodes}: nothing enforces it there. Calico and kube-router do; flannel and the bridge plugin do not.`,
  forbidden: (pod: string, service: string, port: string, policies: string) =>
    `${pod} may not reach ${service} (port ${port} of its pods): no rule of ${policies} allows it.`,
  shutOut: (service: string, policies: string) =>
    `No pod may reach ${service}: no rule of ${policies} allows any of them on its ports.`,
  limitedBy: (policies: string) => `Its traffic is limited by ${policies}.`,
  noLookups: (pod: string) => `${pod} cannot resolve names.`,
  usesOwnDns: (pod: string, addresses: string) =>
    `${pod} asks the name server ${addresses} of its dnsConfig, not that of the cluster.`,
  notReclaimed: (volume: string, message: string) =>
    `${volume} has lost its claim, but has not been deleted${message === '' ? '.' : `: ${message}`}`,
  noNameServer: (host: string, address: string) =>
    `The kubelet of ${host} gives its pods the name server ${address}, but no Service has that address.`,
  strayPods: (host: string, pods: string) =>
    `Nobody reaches ${pods} on ${host}: their addresses belong to another node now. Delete these pods, and they get new ones.`,
  oldBridge: (host: string, bridge: string) =>
    `${bridge} on ${host} still has the address of the node's earlier range. Remove it with “ip link delete ${bridge}”: the next pod creates it again.`,
  noRange: (node: string) =>
    `${node} has no range of addresses for its pods: the controller manager assigns them only with --allocate-node-cidrs.`,
  tunnelTooWide: (host: string, device: string, mtu: number, headers: number, narrow: string, room: number) =>
    `Big packets between pods of different nodes get lost: ${device} on ${host} takes ${mtu} bytes and adds ${headers}, but eth0 of ${narrow} takes only ${room}.`,
  noForwarding: (host: string, file?: string) =>
    `${host} forwards no packets between its pods and other machines (net.ipv4.ip_forward=0${file ? ` in ${file}` : ''}).`,
  noAddress: (ranges: string) =>
    `No address is left for new Services in ${ranges}. Another ServiceCIDR adds addresses.`,
  noTable: (host: string) =>
    `The rules of kube-proxy are gone from ${host}. In nftables mode it writes them again only after a change of a Service, or when it restarts.`,
  conntrackFull: (host: string, max: number) =>
    `The conntrack table of ${host} is full (nf_conntrack_max=${max}), so new connections are dropped.`,
  firewall: (host: string, from: string, to: string, port: number, rule: string) =>
    `The firewall of ${host} drops packets from ${from} to ${to} (port ${port}): ${rule}`,
  unreachable: (from: string, to: string, port: number, host: string, reason: string) =>
    `Packets from ${from} to ${to} (port ${port}) get lost on ${host}: ${reason}`,
  requestFails: (command: string, error: string) => `“${command}” fails: ${error}`,
  otherPodRange: (range: string, pod: string) =>
    `kube-proxy takes ${pod} for a client outside of the cluster, and replaces its address: its clusterCIDR is ${range}.`,
  noCluster: 'These machines are not a cluster yet: `kubeadm init` makes one of them its control plane.',
  noToken: 'All bootstrap tokens have expired: `kubeadm token create --print-join-command` makes a new one.',
  noSharedCertificates:
    'A further control plane needs the certificates of the first, whose copy has expired: `kubeadm init phase upload-certs --upload-certs`.',
  noCri: (host: string) =>
    `containerd on ${host} does not serve the kubelet: its configuration disables the plugin cri.`,
  swapAtBoot: (host: string, device: string) =>
    `/etc/fstab of ${host} switches the swap space ${device} on at every boot.`,
  swapOn: (host: string) => `${host} has swap space in use, with which the kubelet does not start: \`swapoff -a\`.`,
  kubeletTooNew: (node: string, kubelet: string, server: string) =>
    `The kubelet of ${node} (${kubelet}) is newer than the API server (${server}), which Kubernetes does not support: upgrade the control plane first.`,
  notJoined: (node: string) => `${node} has not joined the cluster: \`kubeadm join\` adds it.`,
  nodeCordoned: (node: string) => `${node} takes no new pods: it is cordoned.`,
  hostOff: (host: string) => `${host} has no power.`,
  cutOff: (from: string, to: string) => `No packet gets from ${from} to ${to}.`,
  packetsLost: (from: string, to: string, percent: number) =>
    `${percent} % of the packets from ${from} to ${to} get lost.`,
  packetsLate: (from: string, to: string, ms: number) =>
    `Packets from ${from} to ${to} take ${ms} ms longer than usual.`,
  clockWrong: (host: string, seconds: number) =>
    `The clock of ${host} is ${Math.abs(seconds)} s ${seconds > 0 ? 'fast' : 'slow'}.`,
  diskFull: (host: string) => `The disk of ${host} is full.`,
  mountFull: (host: string, directory: string) => `The disk mounted at ${directory} on ${host} is full.`,
  diskSlow: (host: string, ms: number) => `The disk of ${host} needs ${ms} ms for each write.`,
  nodePressure: (node: string, message: string) => `${node} is short of resources: ${message}`,
  certificateExpired: (host: string, path: string) => `The certificate in ${path} on ${host} has expired.`,
  wrongKey: (host: string, certificate: string, key: string) =>
    `The certificate in ${certificate} on ${host} does not belong to the key in ${key}.`,
  componentGone: (component: string) => `${component} is not running.`,
  switchedOff: (component: string, controllers: string) =>
    `${component} does not run ${controllers}: see its flag --controllers.`,
  noBinary: (unit: string, path: string) =>
    `systemd cannot start ${unit}: its ExecStart names ${path}, which does not exist.`,
  notExecutable: (unit: string, path: string) => `systemd cannot start ${unit}: ${path} is not executable.`,
  notEnabled: (host: string, unit: string) => `${unit} is not enabled on ${host}, so systemd did not start it at boot.`,
  componentFrozen: (component: string) => `${component} is frozen: its process exists, but does not respond.`,
  componentStalled: (component: string) => `${component} gets no events from the API server: its watches are silent.`,
  configIgnored: (component: string, problem: string) =>
    `${component} still works with its old settings, because it cannot read the new ones: ${problem}`,
  openPort: (component: string, setting: string) => `${component} does not check what its clients may do (${setting}).`,
  podsFromUrl: (host: string, url: string) =>
    `The kubelet of ${host} runs whatever pods ${url} names (staticPodURL). Deleting them does not help.`,
  componentSays: (component: string, line: string) => `${component} says: ${line}`,
  keepsSaying: (component: string, line: string) => `${component} runs, but keeps logging: ${line}`,
  wrongAddress: (node: string, address: string, own: string) =>
    `${node} reports the address ${address}, but its machine has ${own}: logs and exec do not reach it.`,
  noLocalListener: (service: string, port: string) =>
    `${service} does not reach its pods: they listen on port ${port} only at 127.0.0.1.`,
  deadEndpoints: (service: string, addresses: string) =>
    `The EndpointSlice of ${service} names ${addresses}, where nobody listens.`,
  otherBalancer: (service: string, name: string) =>
    `${service} waits for a load balancer of the class ${name} (loadBalancerClass), which nobody has provided.`,
  dataLost: (component: string) =>
    `${component} has started with an empty data directory: the objects of the cluster are gone.`,
  manifestGone: (component: string, path: string) => `The manifest of ${component} is missing: ${path}`,
  manifestWrong: (component: string, message: string) =>
    `The kubelet cannot read the manifest of ${component}: ${message}`,
  etcdFull: (component: string) =>
    `${component} takes no more writes: its database has reached its quota (alarm NOSPACE).`,
  emptyData: (component: string, path: string) =>
    `${component} has started with an empty data directory. The cluster's objects are in ${path}.`,
  lostLog: (component: string) =>
    `${component} has lost data that it had acknowledged, and the other members still count on that data.`,
  otherHistory: (component: string) =>
    `${component} has data that differs from the rest of the cluster, because members have lost their data or were restored.`,
  replaceMember: (host: string) =>
    `Remove the member and add it again: on a healthy member, run etcdctl member remove ID and etcdctl member add ${host} --peer-urls=URL. Then start it with an empty data directory and --initial-cluster-state=existing.`,
  rebuildEtcd:
    'Without a quorum no member can be replaced. Start a member that still has its data with --force-new-cluster, or restore a snapshot. Then add the other members again.',
  noEtcd: (addresses: string, error: string) => `It gets no answer from etcd at ${addresses}: ${error}`,
  noCertificate: (host: string, request: string) =>
    `The kubelet of ${host} waits for its certificate: nobody has approved and signed csr/${request}.`,
  noLease: (component: string, lease: string, holder: string, seconds: number) =>
    `${component} does not lead: the Lease ${lease} belongs to ${holder}, which does not run, and lasts ${seconds} s.`,
  sharedLease: (waiter: string, lease: string, holder: string) =>
    `${waiter} waits for the Lease ${lease}, which ${holder} holds for other work. Each needs a Lease of its own.`,
  otherCluster: (component: string, own: string, theirs: string) =>
    `${component} has founded a cluster of its own. Cluster ID mismatch: it has ${own}, the other members have ${theirs}.`,
  joinAsExisting: 'An added member must start with an empty data directory and --initial-cluster-state=existing.',
  noLeader: 'The members of etcd cannot agree on a leader.',
  fromTheFuture: (component: string, remembered: number, stored: number) =>
    `${component} misses all changes: it remembers revision ${remembered}, but etcd is only at ${stored}, as after a restore.`,
  deadBackend: (balancer: string, servers: string) =>
    `${balancer} still sends requests to ${servers}, where nobody answers.`,
  undecryptable: (component: string, key: string, others: number, error: string) =>
    `${component} cannot decrypt ${key}${others === 0 ? '' : ` and ${others} more`}, so it cannot list or watch that resource: ${error}`,
  keyMissing: (provider: string, name: string, path: string) =>
    `It was encrypted with the ${provider} key “${name}”. For this resource, ${path} has no such key with the same secret.`,
  noEncryptionConfig: (provider: string, name: string) =>
    `It was encrypted with the ${provider} key “${name}”, but this API server has no --encryption-provider-config.`,
  noIdentity: (path: string) => `It is not encrypted, and ${path} does not list the provider identity for it.`,
  readAtStart: (path: string) => `${path} has changed since the API server read it. Restart the API server.`,
  fileCreated: (host: string, path: string) => `somebody created ${path} on ${host}`,
  twoManifests: (host: string, ignored: string, used: string) =>
    `The kubelet of ${host} ignores ${ignored}: ${used} defines a pod of the same name, and the file that sorts last wins. Keep copies in another directory.`,
  noRangeYet: (node: string) =>
    `${node} has no range of addresses for its pods: the controller manager has not assigned one.`,
  rangesUsedUp: (node: string, range: string, mask: string, nodes: number) =>
    `${node} has no range of addresses for its pods: --cluster-cidr=${range} is used up, because each node takes a /${mask} (nodes that have one: ${nodes}).`,
  rangeFull: (node: string, range: string, pods: number) =>
    `The pod range of ${node}, ${range}, is too small: ${pods} pods have taken all of its addresses.`,
  rangeSize: (mask: string) => `The controller manager gives each node a /${mask} (--node-cidr-mask-size).`,
  rangeStays: (node: string) =>
    `A podCIDR cannot be changed: ${node} gets another only if its Node is deleted and registers again.`,
  leakedAddresses: (node: string, count: number, directory: string) =>
    `${node} has no free pod address: ${count} files in ${directory} reserve addresses that no pod has.`,
  unreserved: (host: string, addresses: string) =>
    `Two pods on ${host} can get the same address: no file in /var/lib/cni/networks reserves ${addresses} for the pod that has it.`,
  otherTokenKeys: (verifier: string, signer: string) =>
    `The API servers have different ServiceAccount keys: ${verifier} answers 401 to every token that ${signer} has signed.`,
  newTokenKeys: (host: string) => `somebody let kubeadm create a new ServiceAccount key pair on ${host}`,
  serversDiffer: (one: string, other: string, flag: string) =>
    `The API servers of ${one} and ${other} differ in ${flag}, so the answer to a request depends on which one gets it.`,
  closedDomain: (node: string, key: string) =>
    `The pod does not tolerate a taint of ${node}, but that node still counts as an empty domain of ${key}. With nodeTaintsPolicy: Honor it does not.`,
  noApiServer: 'No API server runs on these machines, so the components that do run are not a cluster yet.',
  lostEtcd: (component: string) => `${component} runs, but cannot read or store objects.`,
  notServing: (component: string) => `${component} has started, but does not accept connections yet.`,
  noQuorum: (alive: number, members: number) =>
    `etcd has no quorum: ${alive} of ${members} members take part, and it needs more than half.`,

  /** By fate; see retired/row.ts. */
  retired: {
    removed: (name: string, since: string, now: string) => `${name} was removed in ${since}: ${now}.`,
    deprecated: (name: string, since: string, now: string) => `${name} has been deprecated since ${since}: ${now}.`,
    ignored: (name: string, since: string, now: string) => `${name} has had no effect since ${since}: ${now}.`,
    replaced: (name: string, since: string, now: string) => `${name} was replaced in ${since}: ${now}.`,
    retired: (name: string, since: string, now: string) => `${name} was retired in ${since}: ${now}.`,
    abandoned: (name: string, _since: string, now: string) => `${name} was given up: ${now}.`,
    misspelt: (name: string, _since: string, now: string) => `${name} never existed: ${now}.`,
  },

  injected: (fault: string) => `somebody injected the fault “${fault}”`,
  quoted: (line: string) => `“${line}”`,
  without: (lines: string) => `it lacks ${lines}`,
  fileWritten: (host: string, path: string, lines: string) =>
    `somebody changed ${path} on ${host}${lines === '' ? '' : `: ${lines}`}`,
  fileRemoved: (host: string, path: string) => `somebody removed ${path} on ${host}`,
  unitAsked: (host: string, verb: string, unit: string) => `somebody ran “systemctl ${verb} ${unit}” on ${host}`,
  ran: (host: string, command: string) => `somebody ran “${command}”${host === 'laptop' ? '' : ` on ${host}`}`,
  whichCreated: (ran: string, subject: string) => `${ran}, which created ${subject}`,
  whichDeleted: (ran: string, subject: string) => `${ran}, which deleted ${subject}`,
  whichChanged: (ran: string, subject: string, what: string) =>
    `${ran}, which changed ${subject}${what === '' ? '' : `: ${what}`}`,
  signalled: (signal: string, process: string) => `somebody sent ${signal} to ${process}`,
  created: (subject: string) => `somebody created ${subject}`,
  deleted: (subject: string) => `somebody deleted ${subject}`,
  changed: (subject: string, what: string) => `somebody changed ${subject}${what === '' ? '' : `: ${what}`}`,
};

export type WhyWords = typeof whyEnglish;
