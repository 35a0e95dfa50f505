/** The accounts of the components, in English. */
export const accountsEnglish = {
  etcd: {
    does: '**etcd** is the key-value database that stores every object of the cluster. Its members elect a leader, and a write counts once a majority has it on disk. Clients can watch keys for changes.',
    flags: `- \`--data-dir\`: where a member keeps its data. Back up etcd with snapshots.
- \`--initial-cluster\`: the members that start together.
- \`--client-cert-auth\`: only clients with a trusted certificate get in.`,
    without:
      'Without a majority of etcd, the API can neither read nor write, so nothing in the cluster can be changed. Running containers and the rules of Services stay as they are.',
  },
  kubelet: {
    does: 'The **kubelet** is the agent on every node. It starts the pods that are assigned to its node, runs their probes and reports their status. It also starts **static pods** from files in a directory, without any API server.',
    flags: `- \`--kubeconfig\`: where the API server is, and who this node is.
- \`--container-runtime-endpoint\`: the runtime that runs the containers.
- \`--config\`: a file with the rest, such as \`staticPodPath\` and \`clusterDNS\`.`,
    without:
      'Without its kubelet, a node keeps its containers running, but nobody starts, probes or restarts them. After 50 seconds the node is NotReady and Services stop using its pods. Five minutes later they are evicted.',
  },
  'kube-proxy': {
    does: '**kube-proxy** runs on every node and watches Services and their endpoints. It writes rules into the kernel that send connections for the address of a Service to one of its pods. No request passes through kube-proxy itself.',
    flags: `- \`--hostname-override\`: the name of its node.
- \`--config\`: a file with the rest. There, \`mode\` chooses iptables (the default) or nftables, and \`clusterCIDR\` is the address range of the pods.`,
    without:
      'Without kube-proxy, the rules stay in the kernel and keep working, but nobody updates them. New Services and pods get no traffic, and requests still go to pods that are gone.',
  },
  'kube-apiserver': {
    does: 'The **API server** is the only component that talks to etcd. kubectl and all the other components read, write and watch objects through it. It authenticates and authorizes each request, and admission plugins may change or refuse a write.',
    flags: `- \`--etcd-servers\`: where its data is.
- \`--client-ca-file\`: whose certificates identify users and nodes.
- \`--authorization-mode\`: who decides what they may do.
- \`--enable-admission-plugins\`: checks in addition to the default ones.
- \`--service-cluster-ip-range\`: the addresses for Services.`,
    without:
      'Without an API server, kubectl, the scheduler and the controllers can do nothing, although the data in etcd is intact. Each kubelet keeps the pods that it knows running, and restarts their containers.',
  },
  'kube-scheduler': {
    does: 'The **scheduler** watches for pods that have no node. It filters out the nodes that cannot take a pod, scores the others, and writes the best one into the pod. It starts nothing: the kubelet of that node does.',
    flags: `- \`--kubeconfig\`: it is one more client of the API server.
- \`--leader-elect\`: of several copies, only the one that holds a Lease works.
- \`--config\`: an optional file with profiles that change filters and scores.`,
    without:
      'Without a scheduler, new pods are created but stay Pending, with no node and no event that says why. Pods that already have a node are not affected.',
  },
  'kube-controller-manager': {
    does: 'The **controller manager** runs dozens of controllers in one process. Each is a loop that compares what you asked for with what exists, and corrects the difference. One turns a Deployment into a ReplicaSet; another turns that into pods.',
    flags: `- \`--controllers\`: which loops run; \`*\` means the default ones.
- \`--leader-elect\`: of several copies, only one works.
- \`--allocate-node-cidrs\`, \`--cluster-cidr\`: a pod range for each node.
- \`--cluster-signing-key-file\`: signs the certificates of new kubelets.`,
    without:
      'Without the controller manager, the API accepts changes and nothing follows from them. Deployments do not scale, lost pods are not replaced, and nobody notices a dead node. Running pods go on.',
  },
  'add-ons': {
    does: '**Add-ons** provide what the core leaves out: DNS, the pod network, Ingress, volumes, metrics, autoscaling. Most are ordinary pods that watch the API. Nearly every cluster has **CoreDNS**, which gives each Service a name.',
    flags: `Each add-on has its own settings. CoreDNS reads a \`Corefile\` from a ConfigMap:

- \`kubernetes\`: answers the names of Services, from the API.
- \`forward\`: passes all other names on.`,
    without:
      'Without an add-on, only its own feature stops, but applications may depend on it. Without CoreDNS, pods cannot resolve names. Requests to an IP address still work.',
  },
};
