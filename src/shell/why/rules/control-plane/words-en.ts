import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { ControlPlaneKinds } from './kinds.ts';

export const controlPlaneEnglish: Sentences<ControlPlaneKinds> = {
  flagDiffers: ({ subject, host, other, flag, own = `no ${flag}`, theirs = `no ${flag}` }) =>
    `${subject} has ${own} on ${host}, but ${theirs} on ${other}.`,
  bindingTitle: ({ subject, namespace }) => (namespace === undefined ? subject : `${subject} (${namespace})`),
  fileDiffers: ({ path, host, other }) => `${path} on ${host} differs from that on ${other}.`,
  endsInNewline: ({ subject, variable, secret }) =>
    `${variable} of ${subject} ends with a line break, which is in ${secret}. “echo -n” encodes a value without one.`,
  webhookBlocks: ({ subject, resources }) =>
    `The API server refuses requests for ${resources}, because it cannot reach the webhook ${subject}.`,
  noBinding: ({ subject }) => `No RoleBinding or ClusterRoleBinding names ${subject}.`,
  onlyBindings: ({ bindings }) => `No role of its bindings allows that: ${bindings.join(', ')}.`,
  otherSubject: ({ binding, named, own }) => `${binding} would allow it, but names the ${named} instead of the ${own}.`,
  boundElsewhere: ({ subject, namespace, wanted }) =>
    `${subject} allows it only in the namespace ${namespace}${wanted === '' ? '. A request at the cluster scope needs a ClusterRoleBinding' : `, not in ${wanted}`}.`,
  roleMissing: ({ binding, role }) => `${binding} refers to ${role}, which does not exist.`,
  ruleLacks: ({ subject, has, wanted }) => `The nearest rule, in ${subject}, has ${has}, but not ${wanted}.`,
  ruleNeedsName: ({ subject, has, verb }) =>
    `The nearest rule, in ${subject}, has ${has}, but this ${verb} request names no object.`,
  otherName: ({ name, certified }) => `The kubelet calls its node ${name}, but its certificate is for ${certified}.`,
  notMounted: ({ path, host, program }) =>
    `${path} exists on ${host}, but not in the container. The manifest of ${program} does not mount it there.`,
  denied: ({ error }) => `The API server refuses: ${error}`,
  otherDirectory: ({ subject, path, usual }) =>
    `The kubelet of ${subject} does not read the manifests in ${usual}: its staticPodPath is “${path}”.`,
  wrongServer: ({ path, server }) => `kubectl reaches no API server: ${path} names ${server}, where nobody listens.`,
  nodeNotReady: ({ subject, error }) => `${subject} is not Ready: ${error}`,
  nodeGone: ({ subject }) => `The API server knows no Node ${subject}, although the machine runs.`,
  noMachine: ({ subject }) => `The cloud has no machine ${subject}.`,
  uninitialized: ({ subject }) => `${subject} is not initialized: that is the job of a cloud controller manager.`,
  noCloudController: 'No cloud controller manager runs in this cluster.',
  noBalancer: ({ subject, error }) => `${subject} has no load balancer yet${error === '' ? '.' : `: ${error}`}`,
  balancerGone: ({ subject, ip }) =>
    `${subject} has the address ${ip}, but the cloud has no such load balancer. Its controller notices that when the Service changes.`,
  noTable: ({ subject }) =>
    `The rules of kube-proxy are gone from ${subject}. In nftables mode it writes them again only after a change of a Service, or when it restarts.`,
  conntrackFull: ({ subject, max }) =>
    `The conntrack table of ${subject} is full (nf_conntrack_max=${max}), so new connections are dropped.`,
  noCluster: 'These machines are not a cluster yet: `kubeadm init` makes one of them its control plane.',
  noToken: 'All bootstrap tokens have expired: `kubeadm token create --print-join-command` makes a new one.',
  noSharedCertificates:
    'A further control plane needs the certificates of the first, whose copy has expired: `kubeadm init phase upload-certs --upload-certs`.',
  noCri: ({ subject }) =>
    `containerd on ${subject} does not serve the kubelet: its configuration disables the plugin cri.`,
  swapAtBoot: ({ subject, device }) => `/etc/fstab of ${subject} switches the swap space ${device} on at every boot.`,
  swapOn: ({ subject }) => `${subject} has swap space in use, with which the kubelet does not start: \`swapoff -a\`.`,
  kubeletTooNew: ({ subject, kubelet, server }) =>
    `The kubelet of ${subject} (${kubelet}) is newer than the API server (${server}). Kubernetes does not support that: upgrade the control plane first.`,
  notJoined: ({ subject }) => `${subject} has not joined the cluster: \`kubeadm join\` adds it.`,
  nodeCordoned: ({ subject }) => `${subject} takes no new pods: it is cordoned.`,
  hostOff: ({ subject }) => `${subject} has no power.`,
  cutOff: ({ subject, to }) => `No packet gets from ${subject} to ${to}.`,
  packetsLost: ({ subject, to, percent }) => `${percent} % of the packets from ${subject} to ${to} get lost.`,
  packetsLate: ({ subject, to, ms }) => `Packets from ${subject} to ${to} take ${ms} ms longer than usual.`,
  earlyTokens: ({ subject, seconds }) =>
    `The clock of ${subject} was fast. Tokens from that time become valid within ${seconds} s.`,
  clockWrong: ({ subject, seconds }) =>
    `The clock of ${subject} is ${Math.abs(seconds)} s ${seconds > 0 ? 'fast' : 'slow'}.`,
  diskFull: ({ subject }) => `The disk of ${subject} is full.`,
  mountFull: ({ subject, directory }) => `The disk mounted at ${directory} on ${subject} is full.`,
  diskSlow: ({ subject, ms }) => `The disk of ${subject} needs ${ms} ms for each write.`,
  nodePressure: ({ subject, error, condition, lingerSeconds }) =>
    lingerSeconds === undefined
      ? `${subject} is short of resources: ${error}`
      : `${subject} still reports ${condition}. The shortage is over, but the condition and its taint stay for ${lingerSeconds} s after it (evictionPressureTransitionPeriod).`,
  certificateExpired: ({ subject, path }) => `The certificate in ${path} on ${subject} has expired.`,
  wrongKey: ({ subject, certificate, key }) =>
    `The certificate in ${certificate} on ${subject} does not belong to the key in ${key}.`,
  componentGone: ({ subject }) => `${subject} is not running.`,
  switchedOff: ({ subject, controllers }) =>
    `${subject} does not run ${controllers.slice(0, 5).join(', ')}${controllers.length > 5 ? ', …' : ''}: see its flag --controllers.`,
  notEnabled: ({ subject, unit }) => `${unit} is not enabled on ${subject}, so systemd did not start it at boot.`,
  componentFrozen: ({ subject }) => `${subject} is frozen: its process exists, but does not respond.`,
  componentStalled: ({ subject }) => `${subject} gets no events from the API server: its watches are silent.`,
  componentSays: ({ subject, error }) => `${subject} says: ${error}`,
  wrongAddress: ({ subject, address, own }) =>
    `${subject} reports the address ${address}, but its machine has ${own}: logs and exec do not reach it.`,
  otherBalancer: ({ subject, name }) =>
    `${subject} waits for a load balancer of the class ${name} (loadBalancerClass), which nobody has provided.`,
  dataLost: ({ subject }) =>
    `${subject} has started with an empty data directory: the objects of the cluster are gone.`,
  manifestGone: ({ subject, path }) => `The manifest of ${subject} is missing: ${path}`,
  manifestWrong: ({ subject, path, error }) =>
    `The kubelet cannot read the manifest of ${subject}${path ? `:${path}` : ''}: ${error}`,
  etcdFull: ({ subject }) => `${subject} takes no more writes: its database has reached its quota (alarm NOSPACE).`,
  emptyData: ({ subject, path }) =>
    `${subject} has started with an empty data directory. The cluster's objects are in ${path}.`,
  lostLog: ({ subject }) =>
    `${subject} has lost data that it had acknowledged, and the other members still count on that data.`,
  otherHistory: ({ subject }) =>
    `${subject} has data that differs from the rest of the cluster. Members have lost their data or were restored.`,
  replaceMember: ({ subject }) =>
    `Remove the member and add it again. On a healthy member, run etcdctl member remove ID and etcdctl member add ${subject} --peer-urls=URL. Then start it with an empty data directory, --initial-cluster-state=existing and the --initial-cluster that member add prints.`,
  rebuildEtcd:
    'Without a quorum no member can be replaced. Start a member that still has its data with --force-new-cluster, or restore a snapshot. Then add the other members again.',
  noEtcd: ({ addresses, error }) => `It gets no answer from etcd at ${addresses}: ${error}`,
  otherCluster: ({ subject, own, theirs }) =>
    `${subject} has founded a cluster of its own. Cluster ID mismatch: it has ${own}, the other members have ${theirs}.`,
  joinAsExisting:
    'An added member must start with an empty data directory, --initial-cluster-state=existing and the --initial-cluster that member add prints.',
  noLeader: 'The members of etcd cannot agree on a leader.',
  deadBackend: ({ subject, servers }) => `${subject} still sends requests to ${servers}, where nobody answers.`,
  undecryptable: ({ subject, key, others, error }) =>
    `${subject} cannot decrypt ${key}${others === 0 ? '' : ` and ${others} more`}, so it cannot list or watch that resource: ${error}`,
  keyMissing: ({ provider, name, path }) =>
    `It was encrypted with the ${provider} key “${name}”. For this resource, ${path} has no such key with the same secret.`,
  noEncryptionConfig: ({ provider, name }) =>
    `It was encrypted with the ${provider} key “${name}”, but this API server has no --encryption-provider-config.`,
  noIdentity: ({ path }) => `It is not encrypted, and ${path} does not list the provider identity for it.`,
  twoManifests: ({ subject, ignored, used }) =>
    `The kubelet of ${subject} ignores ${ignored}: ${used} defines a pod of the same name. The file that sorts last wins. Keep copies in another directory.`,
  otherTokenKeys: ({ subject, signer }) =>
    `The API servers have different ServiceAccount keys. ${subject} answers 401 to every token that ${signer} has signed.`,
  newTokenKeys: ({ host }) => `somebody let kubeadm create a new ServiceAccount key pair on ${host}`,
  serversDiffer: ({ subject, other, flag }) =>
    `The API servers of ${subject} and ${other} differ in ${flag}. The answer to a request depends on which one gets it.`,
  noApiServer: 'No API server runs on these machines, so the components that do run are not a cluster yet.',
  lostEtcd: ({ subject }) => `${subject} runs, but cannot read or store objects.`,
  notServing: ({ subject }) => `${subject} has started, but does not accept connections yet.`,
  machineLeft: ({ subject, isOff }) =>
    `${subject} is no part of the cluster: it has no Node, and ${isOff ? 'no power' : 'its kubelet is stopped'}.`,
  lastLogged: ({ subject, error }) => `The last log line of ${subject}: ${error}`,
  memberRemoved: ({ subject }) => `${subject} starts as a member that was removed. Its ID can never return.`,
  addMemberAgain: ({ subject }) =>
    `On a healthy member, run etcdctl member add ${subject} --peer-urls=URL. Then start it with an empty data directory, --initial-cluster-state=existing and the --initial-cluster that member add prints.`,
  noQuorum: ({ alive, members }) =>
    `etcd has no quorum: ${alive} of ${members} members take part, and it needs more than half.`,
  noRange: 'Nodes get no pod ranges: the controller manager has --allocate-node-cidrs off.',
  requestFails: ({ subject, error }) => `“${subject}” fails: ${error}`,
  openPort: ({ subject, setting }) => `${subject} does not check what its clients may do (${setting}).`,
  podsFromUrl: ({ subject, url }) =>
    `The kubelet of ${subject} runs whatever pods ${url} names (staticPodURL). Deleting them does not help.`,
  noRangeYet: ({ subject }) =>
    `${subject} has no range of addresses for its pods: the controller manager has not assigned one.`,
  rangesUsedUp: ({ subject, range, mask, nodes }) =>
    `${subject} has no range of addresses for its pods: --cluster-cidr=${range} is used up. Each node takes a /${mask} (nodes that have one: ${nodes}).`,
  rangeFull: ({ subject, range, pods }) =>
    `The pod range of ${subject}, ${range}, is too small: ${pods} pods have taken all of its addresses.`,
  rangeSize: ({ mask }) => `The controller manager gives each node a /${mask} (--node-cidr-mask-size).`,
  rangeStays: ({ subject }) =>
    `A podCIDR cannot be changed: ${subject} gets another only if its Node is deleted and registers again.`,
  leakedAddresses: ({ subject, count, directory }) =>
    `${subject} has no free pod address: ${count} files in ${directory} reserve addresses that no pod has.`,
  unreserved: ({ subject, addresses }) =>
    `Two pods on ${subject} can get the same address. No file in /var/lib/cni/networks reserves ${addresses} for the pod that has it.`,
  noRules: ({ subject, nodes }) => `No kube-proxy writes the rules for ${subject} on ${nodes}.`,
  noCertificate: ({ subject, request }) =>
    `The kubelet of ${subject} waits for its certificate: nobody has approved and signed csr/${request}.`,
  noLease: ({ subject, lease, holder, seconds }) =>
    `${subject} does not lead: the Lease ${lease} belongs to ${holder}, which does not run, and lasts ${seconds} s.`,
  sharedLease: ({ subject, lease, holder }) =>
    `${subject} waits for the Lease ${lease}, which ${holder} holds for other work. Each needs a Lease of its own.`,
};
