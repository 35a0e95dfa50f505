/**
 * `kubeadm join`: adds this machine to a cluster, as a worker or as a further control plane.
 * @source cmd/kubeadm/app/cmd/join.go, app/cmd/phases/join
 */

import {
  type ClusterConfiguration,
  type ControlPlaneNode,
  type ExtraArgs,
  imagesOf,
  localServer,
  serverOf,
} from '../../../../../sim/cluster/bootstrap/configuration.ts';
import { controlPlaneKubeconfigs } from '../../../../../sim/cluster/bootstrap/kubeconfigs.ts';
import { PKI } from '../../../../../sim/cluster/bootstrap/pki.ts';
import { CONTROL_PLANE, MANIFESTS, staticPodManifests } from '../../../../../sim/cluster/bootstrap/static-pods.ts';
import { aggregateText } from '../../../../../sim/k8s/api/field-error.ts';
import { configFromKubeconfig } from '../../../../../sim/k8s/client/api-client.ts';
import { KubectlError, StatusError } from '../../../../../sim/k8s/kubectl/errors.ts';
import type { Flags } from '../../../../../sim/k8s/kubectl/flags.ts';
import { encodeBase64 } from '../../../../../sim/lib/base64.ts';
import { parseCertificates } from '../../../../../sim/lib/certificates/certificate.ts';
import { objects, text } from '../../../../../sim/lib/fields.ts';
import { goQuote } from '../../../../../sim/lib/go-quote.ts';
import type { CommandIo } from '../../../context/command.ts';
import { machineOf } from '../../../context/machine-state.ts';
import { type ClusterClient, clientOf, clientTo, markControlPlane, readConfigMap } from '../cluster-client.ts';
import { addLearner, etcdOf, promote } from '../etcd.ts';
import { kubeadmFlags } from '../flags.ts';
import { pullImages } from '../images.ts';
import {
  certificatePhases,
  keySource,
  pkiOf,
  writeFile,
  writeKubeconfig,
  writeKubeletConfiguration,
  writeKubeletFlags,
} from '../node-files.ts';
import { CONTROL_PLANE_TAINT, clusterFrom, documentOf, parseDocument, readDocuments } from '../options.ts';
import { type Patcher, patcherOf } from '../patches.ts';
import { checkForControlPlane, checkForJoin, report } from '../preflight.ts';
import { until } from '../until.ts';
import { downloadCertificates } from '../uploaded-certificates.ts';
import { KUBELET_HELP, waitForControlPlane, waitForKubelet } from '../wait.ts';
import { type Phase, runPhases, splitPhase, wrapError } from '../workflow.ts';
import { joinArguments, kubeletArguments } from './configuration.ts';
import { type DiscoveredCluster, discover, discoveryProblems } from './discovery.ts';

export const JOIN_FLAGS =
  "token='' discovery-token='' tls-bootstrap-token='' discovery-token-ca-cert-hash=[] " +
  "discovery-token-unsafe-skip-ca-verification=false discovery-file='' node-name='' cri-socket='' config='' " +
  "ignore-preflight-errors=[] skip-phases=[] control-plane=false certificate-key='' apiserver-advertise-address='' " +
  "apiserver-bind-port=6443 patches='' dry-run=false";
const DIRECTORY = '/etc/kubernetes';
const KUBELET_CONF = `${DIRECTORY}/kubelet.conf`;
const BOOTSTRAP_CONF = `${DIRECTORY}/bootstrap-kubelet.conf`;
const ADMIN = `${DIRECTORY}/admin.conf`;
const CA = `${PKI}/ca.crt`;
const BOOTSTRAP_TIMEOUT_MS = 300_000;

/** One run of `kubeadm join`. */
interface JoinRun {
  readonly io: CommandIo;
  readonly flags: Flags;
  readonly endpoint: string;
  /** For finding the cluster. */
  readonly token: string;
  /** For the kubelet's certificate. */
  readonly ownToken: string;
  readonly isControlPlane: boolean;
  readonly kubeletExtraArgs: ExtraArgs;
  readonly node: ControlPlaneNode;
  readonly patch: Patcher;
  readonly ignored: readonly string[];
  /** Known after the phase `preflight`. */
  found: JoinTarget | undefined;
}

interface JoinTarget extends DiscoveredCluster {
  /** Identified by the bootstrap token. */
  readonly client: ClusterClient;
  readonly cluster: ClusterConfiguration;
  /** Text of the KubeletConfiguration. */
  readonly kubelet: string;
}

export const JOIN_PHASES: readonly Phase<JoinRun>[] = [
  { name: 'preflight', about: 'Run join pre-flight checks', run: preflight },
  {
    name: 'control-plane-prepare',
    about: 'Prepare the machine for serving a control plane',
    phases: [
      {
        name: 'download-certs',
        about: 'Download certificates shared among control-plane nodes from the kubeadm-certs Secret',
        run: ifControlPlane(async ({ io, flags }, { client }) => {
          const key = flags.text('certificate-key');
          if (key !== '') await downloadCertificates(io, client, key).catch(wrapError('error downloading certs'));
        }),
      },
      {
        name: 'certs',
        about: 'Generate the certificates for the new control plane components',
        run: ifControlPlane(makeCertificates),
      },
      {
        name: 'kubeconfig',
        about: 'Generate the kubeconfig for the new control plane components',
        run: ifControlPlane(makeKubeconfigs),
      },
      {
        name: 'control-plane',
        about: 'Generate the manifests for the new control plane components',
        run: ifControlPlane(makeManifests),
      },
    ],
  },
  {
    name: 'check-etcd',
    about: 'Check that the etcd cluster is healthy',
    isHidden: true,
    run: ifControlPlane(async ({ io }) => {
      io.stdout('[check-etcd] Checking that the etcd cluster is healthy\n');
      const etcd = await etcdOf(io, await clientOf(io, ADMIN));
      await etcd.must('MemberList', { method: 'MemberList' });
    }),
  },
  { name: 'kubelet-start', about: 'Write kubelet settings, certificates and (re)start the kubelet', run: startKubelet },
  { name: 'etcd-join', about: 'Join etcd for control plane nodes', run: ifControlPlane(joinEtcd) },
  { name: 'kubelet-wait-bootstrap', about: 'Wait for the kubelet to bootstrap itself', run: waitForBootstrap },
  {
    name: 'control-plane-join',
    about: 'Join a machine as a control plane instance',
    phases: [
      {
        name: 'mark-control-plane',
        about: 'Mark a node as a control-plane',
        run: ifControlPlane(async ({ io, node }) =>
          markControlPlane(io, await clientOf(io, ADMIN), node.name, [CONTROL_PLANE_TAINT]),
        ),
      },
    ],
  },
  {
    name: 'wait-control-plane',
    about: 'Wait for the control plane to start',
    run: ifControlPlane(async ({ io, node }) => {
      const server = localServer(node);
      await waitForControlPlane(io, server, await clientOf(io, ADMIN, server));
    }),
  },
];

/** @throws KubectlError with the message that kubeadm prints after `error: ` */
export async function joinCommand(words: readonly string[], io: CommandIo): Promise<number> {
  const given = kubeadmFlags(io, 'join', JOIN_FLAGS, words);
  const path = given.text('config');
  const document = path === '' ? {} : documentOf(await readDocuments(path, given, io), 'JoinConfiguration');
  const flags = path === '' ? given : kubeadmFlags(io, 'join', JOIN_FLAGS, [...words, ...joinArguments(document)]);
  const { only, rest } = splitPhase(JOIN_PHASES, flags.args, 'kubeadm join');
  const [endpoint] = rest;
  const token = flags.text('discovery-token') || flags.text('token');
  const ownToken = flags.text('tls-bootstrap-token') || flags.text('token');
  const problems = discoveryProblems(flags, endpoint, token, ownToken);
  if (endpoint === undefined || problems.length > 0) throw new KubectlError(aggregateText(problems));
  const isControlPlane = flags.is('control-plane');
  const run: JoinRun = {
    io,
    flags,
    endpoint,
    token,
    ownToken,
    isControlPlane,
    kubeletExtraArgs: kubeletArguments(document),
    node: {
      name: flags.text('node-name') || io.host,
      ip: flags.text('apiserver-advertise-address') || machineOf(io).ip,
      port: flags.number('apiserver-bind-port'),
    },
    patch: await patcherOf(io, flags.text('patches')),
    ignored: flags.list('ignore-preflight-errors').map((name) => name.toLowerCase()),
    found: undefined,
  };
  await runPhases(JOIN_PHASES, run, { skip: flags.list('skip-phases'), only });
  if (only.length === 0) io.stdout(isControlPlane ? CONTROL_PLANE_DONE : WORKER_DONE);
  return 0;
}

function ifControlPlane(work: (run: JoinRun, found: JoinTarget) => Promise<void>): (run: JoinRun) => Promise<void> {
  return async (run) => {
    if (run.isControlPlane) await work(run, await find(run));
  };
}

/** Finds the cluster and reads its configuration, once. */
async function find(run: JoinRun): Promise<JoinTarget> {
  if (run.found !== undefined) return run.found;
  const { io, flags, endpoint, token, ownToken } = run;
  const cluster = await discover(flags, io, endpoint, token).catch(
    wrapError("couldn't validate the identity of the API Server"),
  );
  const client = clientTo(io, { server: cluster.server, certificateAuthority: cluster.ca, token: ownToken });
  io.stdout(
    `[preflight] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...\n[preflight] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.\n`,
  );
  const read = (name: string) => readConfigMap(io, client, name).catch(wrapError('failed to get config map'));
  const configuration = text(await read('kubeadm-config'), 'ClusterConfiguration');
  const kubelet = text(await read('kubelet-config'), 'kubelet');
  run.found = { ...cluster, client, cluster: clusterFrom(parseDocument(configuration), io), kubelet };
  return run.found;
}

async function preflight(run: JoinRun): Promise<void> {
  const { io, flags, isControlPlane, ignored, node } = run;
  io.stdout('[preflight] Running pre-flight checks\n');
  report(io, await checkForJoin(io, isControlPlane), ignored);
  const { cluster } = await find(run);
  if (!isControlPlane) return;
  const problem =
    cluster.controlPlaneEndpoint === ''
      ? "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address"
      : flags.text('certificate-key') === ''
        ? missingCertificates(io)
        : '';
  if (problem !== '') throw new KubectlError(notReady(problem));
  io.stdout('[preflight] Running pre-flight checks before initializing the new control plane instance\n');
  report(io, await checkForControlPlane(io, cluster, node.port ?? 6_443), ignored);
  await pullImages(io, Object.values(imagesOf(cluster)), ignored);
}

/** Without a certificate key, somebody must have copied the CAs and the service account key. */
function missingCertificates(io: CommandIo): string {
  const { files } = machineOf(io);
  const problems = [
    ['certificate for CA', 'certificate', 'ca.crt'],
    ['key for service account', 'private key', 'sa.key'],
    ['certificate for front-proxy CA', 'certificate', 'front-proxy-ca.crt'],
    ['certificate for etcd CA', 'certificate', 'etcd/ca.crt'],
  ].flatMap(([what, kind, name]) => {
    const path = `${PKI}/${name}`;
    return files.has(path)
      ? []
      : [`failure loading ${what}: couldn't load the ${kind} file ${path}: open ${path}: no such file or directory`];
  });
  return problems.length === 0 ? '' : aggregateText(problems);
}

function notReady(problem: string): string {
  return `
One or more conditions for hosting a new control plane instance is not satisfied.

${problem}

Please ensure that:
* The cluster has a stable controlPlaneEndpoint address.
* The certificates that must be shared among control plane instances are provided.

`;
}

async function makeCertificates({ io, node }: JoinRun, { cluster }: JoinTarget): Promise<void> {
  const keys = keySource(io, cluster);
  io.stdout(`[certs] Using certificateDir folder "${PKI}"\n`);
  const phases = certificatePhases();
  const isAccount = ({ name }: { readonly name: string }) => name === 'sa';
  // The shared CAs are there already, and kubeadm does not mention them.
  for (const { name, make } of phases.filter((phase) => !isAccount(phase)))
    if (!/^(front-proxy-|etcd-)?ca$/.test(name)) make(io, keys, cluster, node, PKI);
  io.stdout(`[certs] Valid certificates and keys now exist in "${PKI}"\n`);
  phases.find(isAccount)?.make(io, keys, cluster, node, PKI);
}

async function makeKubeconfigs({ io, node }: JoinRun, { cluster }: JoinTarget): Promise<void> {
  io.stdout(`[kubeconfig] Generating kubeconfig files\n[kubeconfig] Using kubeconfig folder "${DIRECTORY}"\n`);
  const contents = controlPlaneKubeconfigs(
    keySource(io, cluster),
    pkiOf(io),
    serverOf(cluster, node),
    node,
    cluster.clusterName,
  );
  for (const name of ['admin', 'controller-manager', 'scheduler']) {
    const path = `${DIRECTORY}/${name}.conf`;
    writeKubeconfig(io, path, contents[path] ?? '');
  }
}

async function makeManifests({ io, node, patch }: JoinRun, { cluster }: JoinTarget): Promise<void> {
  io.stdout(`[control-plane] Using manifest folder "${MANIFESTS}"\n`);
  const manifests = staticPodManifests(cluster, node);
  for (const name of CONTROL_PLANE) {
    io.stdout(`[control-plane] Creating static Pod manifest for "${name}"\n`);
    writeFile(io, `${MANIFESTS}/${name}.yaml`, patch(name, manifests[`${MANIFESTS}/${name}.yaml`] ?? ''));
  }
}

async function startKubelet(run: JoinRun): Promise<void> {
  const { io, node, ownToken, isControlPlane, kubeletExtraArgs } = run;
  const { server, ca, client, kubelet } = await find(run);
  // The kubelet of a control plane uses the API server of its own machine.
  const address = isControlPlane ? `https://${localServer(node)}` : server;
  writeFile(io, BOOTSTRAP_CONF, bootstrapKubeconfig(address, ca, ownToken));
  if (!machineOf(io).files.has(CA)) writeFile(io, CA, ca);
  const existing = await client
    .request({ method: 'GET', path: `/api/v1/nodes/${node.name}` })
    .catch((error: unknown) => {
      if (error instanceof StatusError && error.isNotFound) return undefined;
      return wrapError(`cannot get Node ${goQuote(node.name)}`)(error);
    });
  if (objects(existing, 'status', 'conditions').some(({ type, status }) => type === 'Ready' && status === 'True'))
    throw new KubectlError(
      `a Node with name ${goQuote(node.name)} and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
    );
  await io.run('systemctl stop kubelet');
  writeKubeletConfiguration(io, kubelet, run.patch);
  writeKubeletFlags(io, node.name, kubeletExtraArgs);
  io.stdout('[kubelet-start] Starting the kubelet\n');
  await io.run('systemctl restart kubelet');
}

function bootstrapKubeconfig(server: string, ca: string, token: string): string {
  return `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${encodeBase64(ca)}
    server: ${server}
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: tls-bootstrap-token-user
  name: tls-bootstrap-token-user@kubernetes
current-context: tls-bootstrap-token-user@kubernetes
kind: Config
users:
- name: tls-bootstrap-token-user
  user:
    token: ${token}
`;
}

async function joinEtcd({ io, node, patch }: JoinRun, { cluster }: JoinTarget): Promise<void> {
  const etcd = await etcdOf(io, await clientOf(io, ADMIN));
  const members = await addLearner(io, etcd, node.name, node.ip);
  io.stdout(
    '[etcd] Announced new etcd member joining to the existing etcd cluster\n[etcd] Creating static Pod manifest for "etcd"\n',
  );
  const initial = members.map(({ name, peerUrls }) => ({ name, ip: /\/\/(.*):/.exec(peerUrls[0] ?? '')?.[1] ?? '' }));
  const path = `${MANIFESTS}/etcd.yaml`;
  writeFile(io, path, patch('etcd', staticPodManifests(cluster, node, initial)[path] ?? ''));
  await promote(io, etcd, node.ip);
  io.stdout('[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s\n');
}

async function waitForBootstrap({ io }: JoinRun): Promise<void> {
  await waitForKubelet(io);
  io.stdout('[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap\n');
  const joined = await until(io, BOOTSTRAP_TIMEOUT_MS, 1_000, async () => {
    const { files } = machineOf(io);
    const kubeconfig = files.get(KUBELET_CONF)?.content;
    const path = /client-certificate: (\S+)/.exec(kubeconfig ?? '')?.[1];
    const certificate = path === undefined ? undefined : files.get(path)?.content;
    return configFromKubeconfig(kubeconfig, KUBELET_CONF, '').ok && parseCertificates(certificate ?? '').length > 0;
  });
  io.gateway.inject({ type: 'remove-file', host: io.host, path: BOOTSTRAP_CONF, by: 'kubeadm' });
  if (joined !== undefined) return;
  io.stdout(KUBELET_HELP);
  throw new KubectlError('failed while waiting for TLS bootstrap: context deadline exceeded');
}

const WORKER_DONE = `
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.

`;
const CONTROL_PLANE_DONE = `
This node has joined the cluster and a new control plane instance was created:

* Certificate signing request was sent to apiserver and approval was received.
* The Kubelet was informed of the new secure connection details.
* Control plane label and taint were applied to the new node.
* The Kubernetes control plane instances scaled up.
* A new etcd member was added to the local/stacked etcd cluster.

To start administering your cluster from this node, you need to run the following as a regular user:

\tmkdir -p $HOME/.kube
\tsudo cp -i ${ADMIN} $HOME/.kube/config
\tsudo chown $(id -u):$(id -g) $HOME/.kube/config

Run 'kubectl get nodes' to see this node join the cluster.

`;
