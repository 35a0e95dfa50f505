/** `kubeadm kubeconfig user`: a kubeconfig file for another user. @source cmd/kubeadm/app/cmd/kubeconfig.go */

import { userKubeconfig } from '../../../../sim/cluster/bootstrap/kubeconfigs.ts';
import { PKI } from '../../../../sim/cluster/bootstrap/pki.ts';
import { KubectlError } from '../../../../sim/k8s/kubectl/errors.ts';
import type { CommandIo } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';
import { readerOn } from './api-versions.ts';
import { kubeadmFlags } from './flags.ts';
import { keySource, pkiOf } from './node-files.ts';
import { clusterFrom, documentOf, parseDocuments, readFile } from './options.ts';

export const KUBECONFIG_FLAGS = "client-name='' org=[] config='' token='' validity-period=8760h0m0s";

/** @throws KubectlError with the message that kubeadm prints after `error: ` */
export async function kubeconfigCommand(words: readonly string[], io: CommandIo): Promise<number> {
  const flags = kubeadmFlags(io, 'kubeconfig', KUBECONFIG_FLAGS, words);
  const [command] = flags.args;
  if (command === undefined) throw new KubectlError('\nerror: subcommand is required');
  if (command !== 'user') throw new KubectlError(`unknown command "${command}" for "kubeadm kubeconfig"`);
  const name = flags.text('client-name');
  if (name === '') throw new KubectlError('required flag(s) "client-name" not set');
  const pki = pkiOf(io);
  if (pki.ca.key === '')
    throw new KubectlError(
      `couldn't load the CA: couldn't load the certificate file ${PKI}/ca.crt: open ${PKI}/ca.crt: no such file or directory`,
    );
  const admin = machineOf(io).files.get('/etc/kubernetes/admin.conf')?.content ?? '';
  const path = flags.text('config');
  const documents = path === '' ? [] : parseDocuments(await readFile(path, io), readerOn(io));
  const cluster = path === '' ? undefined : clusterFrom(documentOf(documents, 'ClusterConfiguration'), io);
  const server =
    cluster?.controlPlaneEndpoint || (/server: https:\/\/(\S+)/.exec(admin)?.[1] ?? `${machineOf(io).ip}:6443`);
  const validityMs = flags.changed('validity-period') ? flags.durationMs('validity-period') : cluster?.validityMs;
  io.stdout(userKubeconfig(keySource(io, { validityMs }), pki, server, name, flags.list('org'), cluster?.clusterName));
  return 0;
}
