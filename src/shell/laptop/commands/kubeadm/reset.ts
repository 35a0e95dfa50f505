/**
 * `kubeadm reset`: removes the pods and the files that `kubeadm init` or `kubeadm join` has created, and the machine's etcd member.
 * @source cmd/kubeadm/app/cmd/reset.go, app/cmd/phases/reset
 */

import { type ClusterConfiguration, etcdDataDir } from '../../../../sim/cluster/bootstrap/configuration.ts';
import { KubectlError } from '../../../../sim/k8s/kubectl/errors.ts';
import { logPrefix } from '../../../../sim/k8s/kubectl/request-log.ts';
import { text } from '../../../../sim/lib/fields.ts';
import type { CommandIo } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';
import { type ClusterClient, clientOf, readConfigMap } from './cluster-client.ts';
import { dryRunClient } from './dry-run.ts';
import { etcdOf, removeMember } from './etcd.ts';
import { kubeadmFlags } from './flags.ts';
import { clusterFrom, parseDocument } from './options.ts';
import { type Phase, runPhases, splitPhase, wrapError } from './workflow.ts';

export const RESET_FLAGS =
  "f force=false cert-dir='/etc/kubernetes/pki' cri-socket='' kubeconfig='/etc/kubernetes/admin.conf' config='' cleanup-tmp-dir=false " +
  'dry-run=false ignore-preflight-errors=[] skip-phases=[]';
const KUBELET = '/var/lib/kubelet';
const ETCD_MANIFEST = '/etc/kubernetes/manifests/etcd.yaml';
const FILES = ['admin', 'super-admin', 'kubelet', 'bootstrap-kubelet', 'controller-manager', 'scheduler'].map(
  (name) => `/etc/kubernetes/${name}.conf`,
);
const INSTRUCTIONS = `
The reset process does not perform cleanup of CNI plugin configuration,
network filtering rules and kubeconfig files.

For information on how to perform this cleanup manually, please see:
    https://k8s.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/

`;

interface ResetRun {
  readonly io: CommandIo;
  readonly isForced: boolean;
  readonly isDryRun: boolean;
  readonly certificates: string;
  readonly cleansTmp: boolean;
  /** Undefined if the machine has no admin.conf, or the API does not answer. */
  readonly cluster: { readonly client: ClusterClient; readonly configuration: ClusterConfiguration } | undefined;
}

export const RESET_PHASES: readonly Phase<ResetRun>[] = [
  { name: 'preflight', about: 'Run reset pre-flight checks', run: preflight },
  { name: 'remove-etcd-member', about: 'Remove a local etcd member.', run: removeEtcd },
  { name: 'cleanup-node', about: 'Run cleanup node.', run: cleanUp },
];

/** @throws KubectlError with the message that kubeadm prints after `error: ` */
export async function resetCommand(words: readonly string[], io: CommandIo): Promise<number> {
  const flags = kubeadmFlags(io, 'reset', RESET_FLAGS, words);
  const { only, rest } = splitPhase(RESET_PHASES, flags.args, 'kubeadm reset');
  if (rest.length > 0) throw new KubectlError(`unknown command "${rest[0]}" for "kubeadm reset"`);
  const isDryRun = flags.is('dry-run');
  const run: ResetRun = {
    io,
    isForced: flags.is('force') || isDryRun,
    isDryRun,
    certificates: flags.text('cert-dir'),
    cleansTmp: flags.is('cleanup-tmp-dir'),
    cluster: await readCluster(io, flags.text('kubeconfig'), isDryRun),
  };
  await runPhases(RESET_PHASES, run, { skip: flags.list('skip-phases'), only });
  if (only.length === 0) io.stdout(INSTRUCTIONS);
  return 0;
}

async function readCluster(io: CommandIo, kubeconfig: string, isDryRun: boolean): Promise<ResetRun['cluster']> {
  if (!(await io.fs.exists(kubeconfig))) return undefined;
  io.stdout(`[reset] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...
[reset] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.
`);
  try {
    const real = await clientOf(io, kubeconfig);
    const client = isDryRun ? dryRunClient(io, real) : real;
    const data = await readConfigMap(io, client, 'kubeadm-config').catch(wrapError('failed to get config map'));
    return { client, configuration: clusterFrom(parseDocument(text(data, 'ClusterConfiguration')), io) };
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    warn(io, 'reset.go:141', `Unable to fetch the kubeadm-config ConfigMap from cluster: ${error.message}`);
    return undefined;
  }
}

function warn(io: CommandIo, place: string, words: string): void {
  io.stderr(`${logPrefix('W', io.gateway.now(io.host))} ${place}] [reset] ${words}\n`);
}

async function preflight({ io, isForced }: ResetRun): Promise<void> {
  if (!isForced) {
    warn(
      io,
      'preflight.go:56',
      "WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.",
    );
    io.stdout('[reset] Are you sure you want to proceed? [y/N]: ');
    if (!/^y(es)?$/i.test((await io.readStdin()).split('\n')[0]?.trim() ?? ''))
      throw new KubectlError("won't proceed; the user didn't answer (Y|y) in order to continue");
  }
  io.stdout('[preflight] Running pre-flight checks\n');
}

async function removeEtcd({ io, cluster, isDryRun }: ResetRun): Promise<void> {
  if (cluster === undefined)
    warn(io, 'removeetcdmember.go:105', 'No kubeadm config, using etcd pod spec to get data directory');
  const manifest = machineOf(io).files.get(ETCD_MANIFEST)?.content;
  const directory =
    cluster === undefined
      ? (/--data-dir=(\S+)/.exec(manifest ?? '')?.[1] ?? '/var/lib/etcd')
      : etcdDataDir(cluster.configuration);
  if (isDryRun) {
    if (cluster !== undefined)
      io.stdout(`[dryrun] Would remove the etcd member on this node from the etcd cluster
[dryrun] Would delete contents of the etcd data directory: ${directory}
`);
    return;
  }
  if (cluster !== undefined && manifest !== undefined) {
    const ip = /--advertise-client-urls=https:\/\/(.*):/.exec(manifest)?.[1] ?? machineOf(io).ip;
    try {
      await removeMember(io, await etcdOf(io, cluster.client), ip);
    } catch (error) {
      if (!(error instanceof KubectlError)) throw error;
      warn(
        io,
        'removeetcdmember.go:80',
        `Failed to remove etcd member: ${error.message}, please manually remove this etcd member using etcdctl`,
      );
    }
  }
  await io.run(`rm -rf ${directory}/*`);
  io.stdout(`[reset] Deleted contents of the etcd data directory: ${directory}\n`);
}

async function cleanUp({ io, certificates, cleansTmp, isDryRun }: ResetRun): Promise<void> {
  const directories = ['/etc/kubernetes/manifests', KUBELET, certificates];
  if (cleansTmp) directories.push('/etc/kubernetes/tmp');
  if (isDryRun) {
    io.stdout(`[dryrun] Would stop the kubelet service
[dryrun] Would unmount mounted directories in "${KUBELET}"
[dryrun] Would remove Kubernetes-managed containers
[dryrun] Would delete contents of directories: [${directories.join(' ')}]
[dryrun] Would delete files: [${FILES.join(' ')}]
`);
    return;
  }
  io.stdout('[reset] Stopping the kubelet service\n');
  await io.run('systemctl stop kubelet');
  io.stdout(`[reset] Unmounting mounted directories in "${KUBELET}"\n`);
  const pods = await io.run('crictl pods -q');
  if (pods.exitCode !== 0) warn(io, 'cleanupnode.go:109', `Failed to remove containers: ${pods.stderr.trim()}`);
  else for (const id of pods.stdout.split('\n').filter(Boolean)) await io.run(`crictl stopp ${id}; crictl rmp ${id}`);
  io.stdout(`[reset] Deleting contents of directories: [${directories.join(' ')}]\n`);
  for (const directory of directories) await io.run(`rm -rf ${directory}/*`);
  io.stdout(`[reset] Deleting files: [${FILES.join(' ')}]\n`);
  await io.run(`rm -f ${FILES.join(' ')}`);
}
