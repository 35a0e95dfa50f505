/**
 * `kubeadm init`: creates a cluster whose first control plane is this machine. `kubeadm init phase` runs single steps.
 * @source cmd/kubeadm/app/cmd/init.go, app/cmd/phases/init
 */

import { etcdDataDir, imagesOf, localServer, serverOf } from '../../../../sim/cluster/bootstrap/configuration.ts';
import { kubeProxyConfiguration, kubeProxyObjects } from '../../../../sim/cluster/bootstrap/kube-proxy.ts';
import {
  administrators,
  bootstrapRights,
  clusterInfo,
  uploadedClusterConfiguration,
  uploadedKubeletConfiguration,
} from '../../../../sim/cluster/bootstrap/kubeadm-objects.ts';
import {
  controlPlaneKubeconfigs,
  firstKubeletKubeconfig,
  kubeletKubeconfig,
} from '../../../../sim/cluster/bootstrap/kubeconfigs.ts';
import { kubeletConfiguration } from '../../../../sim/cluster/bootstrap/node-files.ts';
import { type KeySource, KUBELET_PKI, PKI } from '../../../../sim/cluster/bootstrap/pki.ts';
import { CONTROL_PLANE, MANIFESTS, staticPodManifests } from '../../../../sim/cluster/bootstrap/static-pods.ts';
import { applyMergePatch } from '../../../../sim/k8s/api/patch/patch.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { KubectlError, StatusError } from '../../../../sim/k8s/kubectl/errors.ts';
import { parseCertificates, publicKeyHash } from '../../../../sim/lib/certificates/certificate.ts';
import type { JsonObject } from '../../../../sim/lib/is-record.ts';
import { resolvePath } from '../../../../sim/lib/paths.ts';
import { sorted, yamlOf } from '../../../../sim/lib/yaml/sorted-yaml.ts';
import type { CommandIo } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';
import { corednsFor, install, patched, withProxyMode } from './addons.ts';
import { type ClusterClient, clientOf, createOrUpdate, markControlPlane } from './cluster-client.ts';
import { dryRunClient, dryRunDirectories, printFile } from './dry-run.ts';
import { kubeadmFlags } from './flags.ts';
import { pullImages, WOULD_PULL } from './images.ts';
import {
  certificatePhases,
  type Directories,
  keySource,
  pkiOf,
  REAL_DIRECTORIES,
  writeFile,
  writeKubeconfig,
  writeKubeletConfiguration,
  writeKubeletFlags,
} from './node-files.ts';
import { INIT_FLAGS, type InitOptions, notSimulatedError, parseDocument, readInitOptions } from './options.ts';
import { type Patcher, patcherOf } from './patches.ts';
import { checkForInit, report } from './preflight.ts';
import { newToken, tokenSecret } from './token.ts';
import { until } from './until.ts';
import { newCertificateKey, uploadCertificates } from './uploaded-certificates.ts';
import { waitForControlPlane, waitForKubelet } from './wait.ts';
import { type Phase, runPhases, splitPhase, wrapError } from './workflow.ts';

const DIRECTORY = '/etc/kubernetes';
const ADMIN = `${DIRECTORY}/admin.conf`;
const SUPER_ADMIN = `${DIRECTORY}/super-admin.conf`;
const ADMIN_TIMEOUT_MS = 60_000;

/** One run of `kubeadm init`. */
export interface InitRun extends InitOptions {
  readonly io: CommandIo;
  readonly keys: KeySource;
  readonly directories: Directories;
  readonly patch: Patcher;
  readonly kubeconfig: string;
  readonly printsManifests: boolean;
  readonly uploadsCertificates: boolean;
  readonly hidesToken: boolean;
  readonly hidesCertificateKey: boolean;
  token: string;
  certificateKey: string;
  client: ClusterClient | undefined;
}

export const INIT_PHASES: readonly Phase<InitRun>[] = [
  { name: 'preflight', about: 'Run pre-flight checks', run: preflight },
  {
    name: 'certs',
    about: 'Certificate generation',
    run: async ({ io, directories }) => io.stdout(`[certs] Using certificateDir folder "${directories.pki}"\n`),
    phases: certificatePhases().map(({ name, about, make }) => ({
      name,
      about,
      run: async ({ io, keys, cluster, node, directories }) => make(io, keys, cluster, node, directories.pki),
    })),
  },
  {
    name: 'kubeconfig',
    about: 'Generate all kubeconfig files necessary to establish the control plane and the admin kubeconfig file',
    run: async ({ io, directories }) =>
      io.stdout(`[kubeconfig] Using kubeconfig folder "${directories.kubeconfigs}"\n`),
    phases: [
      ['admin', 'the admin to use and for kubeadm itself'],
      ['super-admin', 'the super-admin'],
      ['kubelet', 'the kubelet to use *only* for cluster bootstrapping purposes'],
      ['controller-manager', 'the controller manager to use'],
      ['scheduler', 'the scheduler to use'],
    ].map(([name = '', whom]) => ({
      name,
      about: `Generate a kubeconfig file for ${whom}`,
      run: async (run) => kubeconfigFile(run, name),
    })),
  },
  {
    name: 'etcd',
    about: 'Generate static Pod manifest file for local etcd',
    phases: [
      {
        name: 'local',
        about: 'Generate the static Pod manifest file for a local, single-node local etcd instance',
        run: writeEtcdManifest,
      },
    ],
  },
  {
    name: 'control-plane',
    about: 'Generate all static Pod manifest files necessary to establish the control plane',
    run: async ({ io, directories }) => io.stdout(`[control-plane] Using manifest folder "${directories.manifests}"\n`),
    phases: ['apiserver', 'controller-manager', 'scheduler'].map((name) => ({
      name,
      about: `Generates the kube-${name} static Pod manifest`,
      run: async (run) => {
        run.io.stdout(`[control-plane] Creating static Pod manifest for "kube-${name}"\n`);
        writeManifest(run, `kube-${name}`);
      },
    })),
  },
  { name: 'kubelet-start', about: 'Write kubelet settings and (re)start the kubelet', run: startKubelet },
  { name: 'wait-control-plane', about: 'Wait for the control plane to start', run: waitForAll },
  {
    name: 'upload-config',
    about: 'Upload the kubeadm and kubelet configuration to a ConfigMap',
    phases: [
      {
        name: 'kubeadm',
        about: 'Upload the kubeadm ClusterConfiguration to a ConfigMap',
        run: (run) =>
          upload(
            run,
            '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace',
            uploadedClusterConfiguration(run.cluster),
          ),
      },
      {
        name: 'kubelet',
        about: 'Upload the kubelet component config to a ConfigMap',
        run: (run) =>
          upload(
            run,
            '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster',
            uploadedKubeletConfiguration(kubeletText(run)),
          ),
      },
    ],
  },
  { name: 'upload-certs', about: 'Upload certificates to kubeadm-certs', run: uploadCerts },
  {
    name: 'mark-control-plane',
    about: 'Mark a node as a control-plane',
    run: async (run) => markControlPlane(run.io, await adminClient(run), run.node.name, run.taints),
  },
  {
    name: 'bootstrap-token',
    about: 'Generates bootstrap tokens used to join a node to a cluster',
    run: bootstrapToken,
  },
  {
    name: 'kubelet-finalize',
    about: 'Updates settings relevant to the kubelet after TLS bootstrap',
    phases: [
      {
        name: 'enable-client-cert-rotation',
        about: 'Enable kubelet client certificate rotation',
        run: enableRotation,
      },
    ],
  },
  {
    name: 'addon',
    about: 'Install required addons for passing conformance tests',
    phases: [
      {
        name: 'coredns',
        about: 'Install the CoreDNS addon to a Kubernetes cluster',
        run: async (run) => {
          const client = await addonClient(run);
          await install(run.io, client, 'CoreDNS', await corednsFor(run.cluster, run.patch, client));
        },
      },
      {
        name: 'kube-proxy',
        about: 'Install the kube-proxy addon to a Kubernetes cluster',
        run: async (run) => {
          const { io, cluster, node, proxy } = run;
          const configuration = withProxyMode(io, changed(kubeProxyConfiguration(cluster), proxy));
          const manifests = kubeProxyObjects(cluster, serverOf(cluster, node), configuration);
          await install(io, await addonClient(run), 'kube-proxy', patched(manifests, 'kubeproxy', run.patch));
        },
      },
    ],
  },
  { name: 'show-join-command', about: 'Show the join command for control-plane and worker node', run: showJoinCommand },
];

/** Only some phases have them. */
export const PHASE_FLAGS = `kubeconfig='${ADMIN}' kubeconfig-dir='/etc/kubernetes' print-manifest=false`;

/** @throws KubectlError with the message that kubeadm prints after `error: ` */
export async function initCommand(words: readonly string[], io: CommandIo): Promise<number> {
  const flags = kubeadmFlags(io, 'init', `${INIT_FLAGS} ${PHASE_FLAGS}`, words);
  const { only, rest } = splitPhase(INIT_PHASES, flags.args, 'kubeadm init');
  const command = ['kubeadm init', ...flags.args.slice(0, -rest.length)].join(' ');
  if (rest.length > 0) throw new KubectlError(`unknown command "${rest[0]}" for "${command}"`);
  if (flags.changed('print-manifest') && only[0] !== 'addon') throw new KubectlError('unknown flag: --print-manifest');
  const options = await readInitOptions(flags, io);
  const run: InitRun = {
    ...options,
    io,
    keys: keySource(io, options.cluster),
    directories: options.isDryRun ? dryRunDirectories(io, 'init') : REAL_DIRECTORIES,
    patch: await patcherOf(io, options.patchDirectory),
    kubeconfig: resolvePath(io.cwd, flags.text('kubeconfig')),
    printsManifests: flags.is('print-manifest'),
    uploadsCertificates: flags.is('upload-certs'),
    hidesToken: flags.is('skip-token-print'),
    hidesCertificateKey: flags.is('skip-certificate-key-print'),
    token: options.token || (await newToken(io)),
    client: options.isDryRun ? dryRunClient(io) : undefined,
  };
  if (only.length === 0) io.stdout(`[init] Using Kubernetes version: ${options.cluster.kubernetesVersion}\n`);
  await runPhases(INIT_PHASES, run, { skip: options.skippedPhases, only });
  return 0;
}

async function preflight({ io, cluster, node, ignored, isDryRun }: InitRun): Promise<void> {
  io.stdout('[preflight] Running pre-flight checks\n');
  report(io, await checkForInit(io, cluster, node.port), ignored);
  if (isDryRun) io.stdout(`[preflight] ${WOULD_PULL}\n`);
  else await pullImages(io, Object.values(imagesOf(cluster)), ignored);
}

function kubeconfigFile({ io, keys, cluster, node, directories }: InitRun, name: string): void {
  if (cluster.hasExternalCa) throw notSimulatedError('kubeadm init with an external CA');
  const pki = pkiOf(io, directories.pki);
  if (pki.ca.key === '')
    throw new KubectlError(
      `couldn't create a kubeconfig; the CA files couldn't be loaded: open ${PKI}/ca.crt: no such file or directory`,
    );
  const path = `${DIRECTORY}/${name}.conf`;
  const content =
    name === 'kubelet'
      ? firstKubeletKubeconfig(keys, pki, node)
      : controlPlaneKubeconfigs(keys, pki, serverOf(cluster, node), node, cluster.clusterName)[path];
  writeKubeconfig(io, `${directories.kubeconfigs}/${name}.conf`, content ?? '');
}

async function writeEtcdManifest(run: InitRun): Promise<void> {
  const { io, cluster, directories, isDryRun } = run;
  if (isDryRun) io.stdout(`[etcd] Would ensure that "${etcdDataDir(cluster)}" directory is present\n`);
  io.stdout(`[etcd] Creating static Pod manifest for local etcd in "${directories.manifests}"\n`);
  writeManifest(run, 'etcd');
  if (isDryRun) printWritten(run, `${MANIFESTS}/etcd.yaml`);
}

function writeManifest({ io, cluster, node, directories, patch }: InitRun, component: string): void {
  const manifest = staticPodManifests(cluster, node)[`${MANIFESTS}/${component}.yaml`] ?? '';
  writeFile(io, `${directories.manifests}/${component}.yaml`, patch(component, manifest));
}

/** Prints a file of a dry run under the path that it would have. */
function printWritten({ io, directories }: InitRun, path: string): void {
  const written = `${directories.manifests}/${path.split('/').at(-1)}`;
  const content = machineOf(io).files.get(written)?.content;
  if (content === undefined)
    throw new KubectlError(`error printing files on dryrun: open ${written}: no such file or directory`);
  printFile(io, path, content);
}

/** A component's configuration with the changes of `--config`. */
function changed(usual: string, changes: JsonObject): string {
  return Object.keys(changes).length === 0 ? usual : yamlOf(sorted(applyMergePatch(parseDocument(usual), changes)));
}

function kubeletText({ cluster, kubelet }: InitRun): string {
  return changed(kubeletConfiguration(cluster), kubelet);
}

async function startKubelet(run: InitRun): Promise<void> {
  const { io, node, kubeletExtraArgs, directories, patch, isDryRun } = run;
  if (!isDryRun) await io.run('systemctl stop kubelet');
  writeKubeletFlags(io, node.name, kubeletExtraArgs, directories.kubelet);
  writeKubeletConfiguration(io, kubeletText(run), patch, directories.kubelet);
  if (isDryRun) return;
  io.stdout('[kubelet-start] Starting the kubelet\n');
  await io.run('systemctl restart kubelet');
}

function printDryRunFiles(run: InitRun): void {
  const { manifests } = run.directories;
  run.io.stdout(`[dryrun] Wrote certificates, kubeconfig files and control plane manifests to the "${manifests}" directory
[dryrun] The certificates or kubeconfig files would not be printed due to their sensitive nature
[dryrun] Please examine the "${manifests}" directory for details about what would be written
`);
  for (const name of CONTROL_PLANE) printWritten(run, `${MANIFESTS}/${name}.yaml`);
  for (const name of ['config.yaml', 'kubeadm-flags.env']) printWritten(run, `${REAL_DIRECTORIES.kubelet}/${name}`);
}

async function waitForAll(run: InitRun): Promise<void> {
  if (run.isDryRun) printDryRunFiles(run);
  const client = await adminClient(run).catch(wrapError('cannot obtain client without bootstrap'));
  run.io.stdout(
    `[wait-control-plane] Waiting for the kubelet to boot up the control plane as static Pods from directory "${run.directories.manifests}"\n`,
  );
  if (run.isDryRun) {
    run.io.stdout("[dryrun] Would make sure the kubelet returns 'ok' at http://127.0.0.1:10248/healthz\n");
    return;
  }
  await waitForKubelet(run.io);
  await waitForControlPlane(run.io, localServer(run.node), client);
}

/**
 * The client of admin.conf. The first time, super-admin.conf gives it the rights of an administrator, as soon as the API server answers.
 * @source cmd/kubeadm/app/phases/kubeconfig/kubeconfig.go (EnsureAdminClusterRoleBinding)
 */
async function adminClient(run: InitRun): Promise<ClusterClient> {
  if (run.client !== undefined) return run.client;
  const { io, node, kubeconfig } = run;
  if (kubeconfig !== ADMIN) return clientOf(io, kubeconfig);
  const client = await clientOf(io, ADMIN, localServer(node));
  const binding = { method: 'POST', path: CLUSTER_ROLE_BINDINGS, body: administrators() } as const;
  let problem = '';
  let isForbidden = false;
  const tookMs = await until(io, ADMIN_TIMEOUT_MS, 500, async () => {
    try {
      await client.request(binding);
    } catch (error) {
      if (!(error instanceof KubectlError)) throw error;
      const reason = error instanceof StatusError ? error.reason : '';
      problem = error.message;
      isForbidden = reason === 'Forbidden';
      return isForbidden || reason === 'AlreadyExists';
    }
    return true;
  });
  if (tookMs === undefined)
    throw new KubectlError(
      `could not bootstrap the admin user in file admin.conf: unable to create ClusterRoleBinding: ${problem}`,
    );
  if (isForbidden) await createOrUpdate(io, await clientOf(io, SUPER_ADMIN, localServer(node)), [administrators()]);
  run.client = client;
  return client;
}

const CLUSTER_ROLE_BINDINGS = '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings';

async function upload(run: InitRun, line: string, objects: readonly KubeObject[]): Promise<void> {
  const client = await adminClient(run);
  run.io.stdout(`${line}\n`);
  await createOrUpdate(run.io, client, objects);
}

async function uploadCerts(run: InitRun): Promise<void> {
  const { io } = run;
  if (!run.uploadsCertificates) {
    io.stdout('[upload-certs] Skipping phase. Please see --upload-certs\n');
    return;
  }
  const client = await adminClient(run);
  run.certificateKey ||= newCertificateKey(io);
  await uploadCertificates(io, client, run.certificateKey).catch(wrapError('error uploading certs'));
  if (!run.hidesCertificateKey) io.stdout(`[upload-certs] Using certificate key:\n${run.certificateKey}\n`);
}

async function bootstrapToken(run: InitRun): Promise<void> {
  const { io, cluster, node, token, tokenTtlMs } = run;
  const client = await adminClient(run);
  if (!run.hidesToken) io.stdout(`[bootstrap-token] Using token: ${token}\n`);
  io.stdout('[bootstrap-token] Configuring bootstrap tokens, cluster-info ConfigMap, RBAC Roles\n');
  const description = "The default bootstrap token generated by 'kubeadm init'.";
  await createOrUpdate(io, client, [tokenSecret(token, description, tokenTtlMs, io.gateway.now(io.host))]);
  await createOrUpdate(io, client, bootstrapRights());
  for (const line of CONFIGURED) io.stdout(`[bootstrap-token] Configured RBAC rules to allow ${line}\n`);
  io.stdout('[bootstrap-token] Creating the "cluster-info" ConfigMap in the "kube-public" namespace\n');
  await createOrUpdate(io, client, clusterInfo(pkiOf(io, run.directories.pki).ca.certificate, serverOf(cluster, node)));
}

const CONFIGURED = [
  'Node Bootstrap tokens to get nodes',
  'Node Bootstrap tokens to post CSRs in order for nodes to get long term certificate credentials',
  'the csrapprover controller automatically approve CSRs from a Node Bootstrap Token',
  'certificate rotation for all node client certificates in the cluster',
  'the API server kubelet client certificate to access the kubelet API',
];

/** From now on the kubelet uses the certificate that it rotates, not the one in its kubeconfig. */
async function enableRotation({ io, node, isDryRun }: InitRun): Promise<void> {
  if (isDryRun || !machineOf(io).files.has(`${KUBELET_PKI}/kubelet-client-current.pem`)) return;
  const path = `${DIRECTORY}/kubelet.conf`;
  io.stdout(`[kubelet-finalize] Updating "${path}" to point to a rotatable kubelet client certificate and key\n`);
  writeFile(io, path, kubeletKubeconfig(pkiOf(io), localServer(node), { name: node.name, role: 'controlPlane' }));
  await io.run('systemctl restart kubelet');
}

/** @returns undefined with `--print-manifest`, which needs no cluster */
async function addonClient(run: InitRun): Promise<ClusterClient | undefined> {
  return run.printsManifests ? undefined : adminClient(run);
}

async function showJoinCommand(run: InitRun): Promise<void> {
  const { io, cluster, node, certificateKey } = run;
  const token = run.hidesToken ? '<value withheld>' : run.token;
  const key = run.hidesCertificateKey && certificateKey !== '' ? '<value withheld>' : certificateKey;
  const hashes = parseCertificates(pkiOf(io, run.directories.pki).ca.certificate)
    .map(({ keyId }) => `--discovery-token-ca-cert-hash sha256:${publicKeyHash(keyId)} `)
    .join('');
  const worker = `kubeadm join ${serverOf(cluster, node)} --token ${token} \\\n\t${hashes}`;
  const admin = `${run.directories.kubeconfigs}/admin.conf`;
  const controlPlane = `${worker}\\\n\t--control-plane ${key === '' ? '' : `--certificate-key ${key}`}`;
  io.stdout(`
Your Kubernetes control-plane has initialized successfully!

To start using your cluster, you need to run the following as a regular user:

  mkdir -p $HOME/.kube
  sudo cp -i ${admin} $HOME/.kube/config
  sudo chown $(id -u):$(id -g) $HOME/.kube/config

Alternatively, if you are the root user, you can run:

  export KUBECONFIG=${admin}

You should now deploy a pod network to the cluster.
Run "kubectl apply -f [podnetwork].yaml" with one of the options listed at:
  https://kubernetes.io/docs/concepts/cluster-administration/addons/

${cluster.controlPlaneEndpoint === '' ? '' : controlPlanes(controlPlane, run.uploadsCertificates)}Then you can join any number of worker nodes by running the following on each as root:

${worker}
`);
}

function controlPlanes(command: string, areUploaded: boolean): string {
  return areUploaded
    ? `You can now join any number of control-plane nodes running the following command on each as root:

  ${command}

Please note that the certificate-key gives access to cluster sensitive data, keep it secret!
As a safeguard, uploaded-certs will be deleted in two hours; If necessary, you can use
"kubeadm init phase upload-certs --upload-certs" to reload certs afterward.

`
    : `You can now join any number of control-plane nodes by copying certificate authorities
and service account keys on each node and then running the following as root:

  ${command}

`;
}
