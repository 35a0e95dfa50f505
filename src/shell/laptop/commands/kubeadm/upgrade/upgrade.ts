/**
 * `kubeadm upgrade apply` and `kubeadm upgrade node`: replace the static pods of this machine, one after the other, and its kubelet's
 * configuration. `kubeadm upgrade diff` shows how the manifests would change.
 * @source cmd/kubeadm/app/cmd/upgrade, app/cmd/phases/upgrade
 */

import {
  type ClusterConfiguration,
  type ControlPlaneNode,
  imagesOf,
  serverOf,
} from '../../../../../sim/cluster/bootstrap/configuration.ts';
import { kubeProxyObjects } from '../../../../../sim/cluster/bootstrap/kube-proxy.ts';
import {
  bootstrapRights,
  uploadedClusterConfiguration,
  uploadedKubeletConfiguration,
} from '../../../../../sim/cluster/bootstrap/kubeadm-objects.ts';
import { CONTROL_PLANE, MANIFESTS, staticPodManifests } from '../../../../../sim/cluster/bootstrap/static-pods.ts';
import type { KubeObject } from '../../../../../sim/k8s/api/types.ts';
import { KubectlError } from '../../../../../sim/k8s/kubectl/errors.ts';
import type { Flags } from '../../../../../sim/k8s/kubectl/flags.ts';
import { logPrefix } from '../../../../../sim/k8s/kubectl/request-log.ts';
import { nameOf, objects, text } from '../../../../../sim/lib/fields.ts';
import type { JsonObject } from '../../../../../sim/lib/is-record.ts';
import { steadyRegex } from '../../../../../sim/lib/regex/steady-regex.ts';
import { formatDate } from '../../../../../sim/lib/time/strftime.ts';
import { unifiedDiff } from '../../../../../sim/lib/unified-diff.ts';
import { parseKubernetesVersion } from '../../../../../sim/lib/versions/kubernetes-version.ts';
import type { CommandIo } from '../../../context/command.ts';
import { machineOf } from '../../../context/machine-state.ts';
import { configured, corednsFor, install, patched, withProxyMode } from '../addons.ts';
import { type ClusterClient, clientOf, createOrUpdate, readConfigMap } from '../cluster-client.ts';
import { dryRunClient, dryRunDirectories, printFile } from '../dry-run.ts';
import { kubeadmFlags } from '../flags.ts';
import { pullImages, WOULD_PULL } from '../images.ts';
import { type Directories, REAL_DIRECTORIES, writeFile, writeKubeletConfiguration } from '../node-files.ts';
import { clusterFrom, parseDocument } from '../options.ts';
import { type Patcher, patcherOf } from '../patches.ts';
import { report } from '../preflight.ts';
import { type Phase, runPhases, splitPhase, wrapError } from '../workflow.ts';
import { clusterHealth } from './health.ts';
import { planUpgrade } from './plan.ts';
import { checkVersions } from './policy.ts';
import { upgradeStaticPods } from './static-pods.ts';

export const UPGRADE_FLAGS =
  "allow-experimental-upgrades=false allow-release-candidate-upgrades=false certificate-renewal=true config='' dry-run=false " +
  "etcd-upgrade=true f force=false ignore-preflight-errors=[] kubeconfig='' patches='' print-config=false skip-phases=[] " +
  "y yes=false o output='text' allow-missing-template-keys=true show-managed-fields=false";
export const DIFF_FLAGS = "config='' c context-lines=3 kubeconfig=''";
const DIRECTORY = '/etc/kubernetes';
const ADMIN = `${DIRECTORY}/admin.conf`;

/** One run of `kubeadm upgrade`. */
export interface UpgradeRun {
  readonly io: CommandIo;
  readonly flags: Flags;
  readonly client: ClusterClient;
  /** With the new version. */
  readonly cluster: ClusterConfiguration;
  /** Text of the KubeletConfiguration in the cluster. */
  readonly kubelet: string;
  readonly node: ControlPlaneNode;
  readonly isControlPlane: boolean;
  readonly ignored: readonly string[];
  readonly isDryRun: boolean;
  readonly directories: Directories;
  readonly patch: Patcher;
}

const KUBELET_CONFIG: Phase<UpgradeRun> = {
  name: 'kubelet-config',
  about: 'Upgrade the kubelet configuration for this node',
  run: async ({ io, kubelet, directories, patch, isDryRun }) => {
    const stamp = formatDate(io.gateway.now(io.host), '%Y-%m-%d-%H-%M-%S');
    const copy = `${directories.kubeconfigs}/tmp/kubeadm-kubelet-config-${stamp}`;
    io.stderr(
      `${logPrefix('W', io.gateway.now(io.host))} postupgrade.go:116] Using temporary directory ${copy} for kubelet config. To override it set the environment variable KUBEADM_UPGRADE_DRYRUN_DIR\n`,
    );
    const content = () => machineOf(io).files.get(`${directories.kubelet}/config.yaml`)?.content ?? '';
    io.stdout(
      `${isDryRun ? '[dryrun] Would back' : '[upgrade] Backing'} up kubelet config file to ${copy}/config.yaml\n`,
    );
    if (!isDryRun) writeFile(io, `${copy}/config.yaml`, content());
    writeKubeletConfiguration(io, kubelet, patch, directories.kubelet);
    if (isDryRun) printFile(io, `${REAL_DIRECTORIES.kubelet}/config.yaml`, content());
    io.stdout('[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!\n');
  },
};

const KUBECONFIG: Phase<UpgradeRun> = {
  name: 'kubeconfig',
  about: 'Upgrade kubeconfig files for this node',
  isHidden: true,
  run: async ({ io }) =>
    io.stdout('[upgrade/kubeconfig] The kubeconfig files for this node were successfully upgraded!\n'),
};

const ADDONS: Phase<UpgradeRun> = {
  name: 'addon',
  about: 'Upgrade the default kubeadm addons',
  phases: [
    {
      name: 'coredns',
      about: 'Upgrade the CoreDNS addon',
      run: (run) =>
        upgradeAddon(run, 'CoreDNS', run.cluster.dns, () =>
          corednsFor(run.cluster, run.patch, run.isDryRun ? undefined : run.client),
        ),
    },
    {
      name: 'kube-proxy',
      about: 'Upgrade the kube-proxy addon',
      run: (run) =>
        upgradeAddon(run, 'kube-proxy', run.cluster.proxy, async () => {
          const { client, cluster, node } = run;
          const stored = await configured(client, 'kube-proxy', 'config.conf');
          const manifests = kubeProxyObjects(cluster, serverOf(cluster, node), stored && withProxyMode(run.io, stored));
          return patched(manifests, 'kubeproxy', run.patch);
        }),
    },
  ],
};

/** This version has no tasks that follow an upgrade, but the phase can be named. */
const POST_UPGRADE: Phase<UpgradeRun> = { name: 'post-upgrade', about: 'Run post upgrade tasks' };

export const APPLY_PHASES: readonly Phase<UpgradeRun>[] = [
  { name: 'preflight', about: 'Run preflight checks before upgrade', run: checkApply },
  {
    name: 'control-plane',
    about: 'Upgrade the control plane',
    run: async (run) => {
      if (run.isDryRun) return printManifests(run);
      const version = run.cluster.kubernetesVersion;
      run.io.stdout(
        `[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version "${version}" (timeout: 5m0s)...\n`,
      );
      await upgradeControlPlane(run);
    },
  },
  {
    name: 'upload-config',
    about: 'Upload the kubeadm and kubelet configurations to ConfigMaps',
    phases: [
      {
        name: 'kubeadm',
        about: 'Upload the kubeadm ClusterConfiguration to a ConfigMap',
        run: async ({ io, client, cluster, isDryRun }) => {
          if (isDryRun) return io.stdout('[dryrun] Would upload the kubeadm ClusterConfiguration to a ConfigMap\n');
          io.stdout(
            '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace\n',
          );
          await createOrUpdate(io, client, uploadedClusterConfiguration(cluster));
        },
      },
      {
        name: 'kubelet',
        about: 'Upload the kubelet configuration to a ConfigMap',
        run: async ({ io, client, kubelet, isDryRun }) => {
          if (isDryRun)
            return io.stdout(
              '[dryrun] Would upload the kubelet configuration to a ConfigMap\n[dryrun] Would write the CRISocket annotation for the control-plane node\n',
            );
          io.stdout(
            '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster\n',
          );
          await createOrUpdate(io, client, uploadedKubeletConfiguration(kubelet));
        },
      },
    ],
  },
  KUBECONFIG,
  KUBELET_CONFIG,
  {
    name: 'bootstrap-token',
    about: 'Configures bootstrap token and cluster-info RBAC rules',
    run: async ({ io, client, isDryRun }) => {
      if (isDryRun) return io.stdout('[dryrun] Would configure bootstrap token and cluster-info RBAC rules\n');
      io.stdout('[upgrade/bootstrap-token] Configuring bootstrap token and cluster-info RBAC rules\n');
      await createOrUpdate(io, client, bootstrapRights());
    },
  },
  ADDONS,
  POST_UPGRADE,
];

export const NODE_PHASES: readonly Phase<UpgradeRun>[] = [
  { name: 'preflight', about: 'Run upgrade node pre-flight checks', run: checkNode },
  {
    name: 'control-plane',
    about: 'Upgrade the control plane instance deployed on this node, if any',
    run: async (run) => {
      if (!run.isControlPlane) {
        run.io.stdout('[upgrade/control-plane] Skipping phase. Not a control plane node.\n');
        return;
      }
      if (run.isDryRun) return printManifests(run);
      const version = run.cluster.kubernetesVersion;
      run.io.stdout(
        `[upgrade/control-plane] Upgrading your Static Pod-hosted control plane instance to version "${version}"...\n`,
      );
      await upgradeControlPlane(run);
    },
  },
  KUBECONFIG,
  KUBELET_CONFIG,
  ADDONS,
  POST_UPGRADE,
];

/** @throws KubectlError with the message that kubeadm prints after `error: ` */
export async function upgradeCommand(words: readonly string[], io: CommandIo): Promise<number> {
  const flags = kubeadmFlags(io, 'upgrade', words.includes('diff') ? DIFF_FLAGS : UPGRADE_FLAGS, words);
  const [command = '', ...args] = flags.args;
  switch (command) {
    case 'plan':
      await planUpgrade(io, flags, args[0]);
      return 0;
    case 'diff':
      await printDiff(io, flags, args[0]);
      return 0;
    case 'apply': {
      const { only, rest } = splitPhase(APPLY_PHASES, args, 'kubeadm upgrade apply');
      if (rest.length === 0)
        throw new KubectlError('missing one or more required arguments. Required arguments: [version]');
      if (rest.length > 1) throw new KubectlError(`too many arguments. Required arguments: [version]`);
      const run = await readRun(io, flags, command, rest[0]);
      await runPhases(APPLY_PHASES, run, { skip: flags.list('skip-phases'), only });
      if (only.length === 0) io.stdout(run.isDryRun ? DRY_RUN_DONE : successText(run));
      return 0;
    }
    case 'node': {
      const { only, rest } = splitPhase(NODE_PHASES, args, 'kubeadm upgrade node');
      if (rest.length > 0) throw new KubectlError(`unknown command "${rest[0]}" for "kubeadm upgrade node"`);
      const run = await readRun(io, flags, command);
      await runPhases(NODE_PHASES, run, { skip: flags.list('skip-phases'), only });
      if (only.length === 0 && run.isDryRun) io.stdout(DRY_RUN_DONE);
      return 0;
    }
    case '':
      throw new KubectlError('\nerror: subcommand is required');
    default:
      throw new KubectlError(`unknown command "${command}" for "kubeadm upgrade"`);
  }
}

const DRY_RUN_DONE = '[upgrade/successful] Finished dryrunning successfully!\n';

function successText({ cluster }: UpgradeRun): string {
  return `
[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${cluster.kubernetesVersion}".

[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.
`;
}

/** @source cmd/kubeadm/app/cmd/upgrade/diff.go */
async function printDiff(io: CommandIo, flags: Flags, version: string | undefined): Promise<void> {
  const { files } = machineOf(io);
  const paths = CONTROL_PLANE.map((name) => `${MANIFESTS}/${name}.yaml`);
  const missing = paths.find((path) => !files.has(path));
  if (missing !== undefined)
    throw new KubectlError(`the manifest file "${missing}" does not exist: stat ${missing}: no such file or directory`);
  const parsed = version === undefined ? undefined : parseKubernetesVersion(version, 'semantic');
  if (typeof parsed === 'string') throw new KubectlError(parsed);
  const client = await connect(io, flags.text('kubeconfig') || ADMIN);
  const cluster = await readCluster(io, client, 'upgrade/diff');
  const wanted = staticPodManifests(
    { ...cluster, kubernetesVersion: version ?? cluster.kubernetesVersion },
    nodeOf(io),
  );
  for (const path of paths) {
    const hunks = unifiedDiff(files.get(path)?.content ?? '', wanted[path] ?? '', flags.number('context-lines'));
    if (hunks !== '') io.stdout(`--- ${path}\n+++ new manifest\n${hunks}`);
  }
}

function connect(io: CommandIo, path: string): Promise<ClusterClient> {
  return clientOf(io, path).catch(wrapError(`couldn't create a Kubernetes client from file "${path}"`));
}

function read(io: CommandIo, client: ClusterClient, name: string): Promise<JsonObject> {
  return readConfigMap(io, client, name).catch(
    wrapError('unable to fetch the kubeadm-config ConfigMap: failed to get config map'),
  );
}

/** @param phase  printed before each line @param version  replaces that of the cluster's configuration */
async function readCluster(
  io: CommandIo,
  client: ClusterClient,
  phase: string,
  version?: string,
): Promise<ClusterConfiguration> {
  io.stdout(`[${phase}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...
[${phase}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.
`);
  const document = parseDocument(text(await read(io, client, 'kubeadm-config'), 'ClusterConfiguration'));
  return clusterFrom(version === undefined ? document : { ...document, kubernetesVersion: version }, io);
}

/** This machine, with the address of its API server. */
function nodeOf(io: CommandIo): ControlPlaneNode {
  const { files, ip } = machineOf(io);
  const manifest = files.get(`${MANIFESTS}/kube-apiserver.yaml`)?.content ?? '';
  const flag = (name: string) => steadyRegex(`--${name}=(\\S+)`).exec(manifest)?.[1];
  return { name: io.host, ip: flag('advertise-address') ?? ip, port: Number(flag('secure-port') ?? 6_443) };
}

/** @param version  to upgrade to; by default that of the cluster's configuration, which the first control plane has changed */
async function readRun(io: CommandIo, flags: Flags, command: string, version?: string): Promise<UpgradeRun> {
  const isControlPlane = machineOf(io).files.has(`${MANIFESTS}/kube-apiserver.yaml`);
  const isDryRun = flags.is('dry-run');
  const directories = isDryRun ? dryRunDirectories(io, `upgrade-${command}`) : REAL_DIRECTORIES;
  const path =
    flags.text('kubeconfig') || (isControlPlane || version !== undefined ? ADMIN : `${DIRECTORY}/kubelet.conf`);
  const real = await connect(io, path);
  if (isDryRun) io.stdout(`[dryrun] Creating a real client from "${path}"\n`);
  const client = isDryRun ? dryRunClient(io, real) : real;
  return {
    io,
    flags,
    client,
    cluster: await readCluster(io, client, 'upgrade', version),
    kubelet: text(await read(io, client, 'kubelet-config'), 'kubelet'),
    node: nodeOf(io),
    isDryRun,
    directories,
    patch: await patcherOf(io, flags.text('patches')),
    isControlPlane,
    ignored: flags.list('ignore-preflight-errors').map((name) => name.toLowerCase()),
  };
}

async function checkApply(run: UpgradeRun): Promise<void> {
  const { io, flags, client, cluster, ignored, isDryRun } = run;
  io.stdout('[upgrade/preflight] Running preflight checks\n[upgrade] Running cluster health checks\n');
  report(io, await clusterHealth(io, client, cluster, isDryRun), ignored);
  await checkVersions(io, client, cluster.kubernetesVersion, flags.is('force'));
  if (isDryRun) return io.stdout(`[dryrun] ${WOULD_PULL}\n`);
  if (!flags.is('yes') && !flags.is('force')) {
    io.stdout('[upgrade] Are you sure you want to proceed? [y/N]: ');
    if (!/^y(es)?$/i.test((await io.readStdin()).split('\n')[0]?.trim() ?? ''))
      throw new KubectlError("won't proceed; the user didn't answer (Y|y) in order to continue");
  }
  await pullImages(io, Object.values(imagesOf(cluster)), ignored, 'upgrade/preflight');
}

async function checkNode({ io, cluster, isControlPlane, ignored, isDryRun }: UpgradeRun): Promise<void> {
  io.stdout('[upgrade/preflight] Running pre-flight checks\n');
  if (!isControlPlane) io.stdout('[upgrade/preflight] Skipping prepull. Not a control plane node.\n');
  else if (isDryRun) io.stdout(`[upgrade/preflight] ${WOULD_PULL}\n`);
  else await pullImages(io, Object.values(imagesOf(cluster)), ignored, 'upgrade/preflight');
}

function printManifests({ io, cluster, node, patch }: UpgradeRun): void {
  // As in the real kubeadm, this line has no end.
  io.stdout(`[dryrun] Would upgrade your static Pod-hosted control plane to version "${cluster.kubernetesVersion}"`);
  dryRunDirectories(io, 'upgrade');
  const manifests = staticPodManifests(cluster, node);
  for (const name of CONTROL_PLANE) {
    const path = `${MANIFESTS}/${name}.yaml`;
    printFile(io, path, patch(name, manifests[path] ?? ''));
  }
}

async function upgradeControlPlane(run: UpgradeRun): Promise<void> {
  await upgradeStaticPods(run).catch(wrapError("couldn't complete the static pod upgrade"));
  run.io.stdout('[upgrade/control-plane] The control plane instance for this node was successfully upgraded!\n');
}

/** Add-ons follow once all control planes have the same version. */
async function upgradeAddon(
  { io, client, cluster, node, isControlPlane, isDryRun }: UpgradeRun,
  name: string,
  settings: ClusterConfiguration['proxy'],
  manifests: () => Promise<readonly KubeObject[]>,
): Promise<void> {
  if (!isControlPlane || settings?.disabled) {
    const reason = isControlPlane ? 'The addon is disabled' : 'Not a control plane node';
    io.stdout(`[upgrade/addon] Skipping the addon/${name.toLowerCase()} phase. ${reason}.\n`);
    return;
  }
  const pods = await client.request({
    method: 'GET',
    path: '/api/v1/namespaces/kube-system/pods',
    query: { labelSelector: 'component=kube-apiserver' },
  });
  const servers = objects(pods, 'items').map((pod) => ({
    host: text(pod, 'spec', 'nodeName') || nameOf(pod),
    image: text(objects(pod, 'spec', 'containers')[0], 'image'),
  }));
  const own = servers.find(({ host }) => host === node.name)?.image ?? imagesOf(cluster).apiServer;
  const old = servers.filter(({ image }) => image !== own).map(({ host }) => host);
  if (old.length > 0) {
    io.stdout(
      `[upgrade/addon] Skipping upgrade of addons because control plane instances [${old.sort().join(' ')}] have not been upgraded\n`,
    );
    return;
  }
  await install(io, isDryRun ? undefined : client, name, await manifests());
}
