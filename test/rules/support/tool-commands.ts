/** Every command of a tool that has a table of flags, with the code that runs it. */

import { COMMAND_FLAGS, CRICTL_FLAGS } from '../../../src/shell/laptop/commands/crictl/flags.ts';
import { commands as etcdctl } from '../../../src/shell/laptop/commands/etcdctl/commands.ts';
import { RESTORE_FLAGS } from '../../../src/shell/laptop/commands/etcdctl/members.ts';
import * as etcd from '../../../src/shell/laptop/commands/etcdctl/options.ts';
import * as helm from '../../../src/shell/laptop/commands/helm/command-table.ts';
import { CERTS_FLAGS } from '../../../src/shell/laptop/commands/kubeadm/certs.ts';
import { CONFIG_FLAGS } from '../../../src/shell/laptop/commands/kubeadm/config.ts';
import { GLOBAL_FLAGS, KUBEADM_IDLE_FLAGS } from '../../../src/shell/laptop/commands/kubeadm/flags.ts';
import { PHASE_FLAGS } from '../../../src/shell/laptop/commands/kubeadm/init.ts';
import { JOIN_FLAGS } from '../../../src/shell/laptop/commands/kubeadm/join/join.ts';
import { KUBECONFIG_FLAGS } from '../../../src/shell/laptop/commands/kubeadm/kubeconfig.ts';
import { INIT_FLAGS } from '../../../src/shell/laptop/commands/kubeadm/options.ts';
import { RESET_FLAGS } from '../../../src/shell/laptop/commands/kubeadm/reset.ts';
import { COMMON_TOKEN_FLAGS, TOKEN_FLAGS } from '../../../src/shell/laptop/commands/kubeadm/token.ts';
import { DIFF_FLAGS, UPGRADE_FLAGS } from '../../../src/shell/laptop/commands/kubeadm/upgrade/upgrade.ts';
import { HOSTNAMECTL_FLAGS, REBOOT_FLAGS } from '../../../src/shell/laptop/commands/machine.ts';
import { APPARMOR_PARSER_FLAGS } from '../../../src/shell/laptop/commands/system/app-armor.ts';
import { JOURNALCTL_FLAGS } from '../../../src/shell/laptop/commands/system/journalctl.ts';
import { MODPROBE_FLAGS, RMMOD_FLAGS } from '../../../src/shell/laptop/commands/system/modules.ts';
import { NSENTER_FLAGS } from '../../../src/shell/laptop/commands/system/network-namespaces.ts';
import { SCP_FLAGS } from '../../../src/shell/laptop/commands/system/scp.ts';
import { SSH_FLAGS } from '../../../src/shell/laptop/commands/system/ssh.ts';
import { SSH_KEYGEN_FLAGS } from '../../../src/shell/laptop/commands/system/ssh-keygen.ts';
import { SWAPOFF_FLAGS, SWAPON_FLAGS } from '../../../src/shell/laptop/commands/system/swap.ts';
import { SYSTEMCTL_FLAGS } from '../../../src/shell/laptop/commands/system/systemctl.ts';
import { commandAt, flagsOf, subcommandsOf } from '../../../src/sim/k8s/kubectl/commands.ts';
import { type FlagSpec, globalFlags, parseSpecs } from '../../../src/sim/k8s/kubectl/flags.ts';
import { KUBECTL_IDLE_FLAGS } from '../../../src/sim/k8s/kubectl/idle-flags.ts';
import { type IdleFlags, verdictOf } from '../../../src/sim/lib/flags/idle-flags.ts';
import { parseEntries, type Support } from '../../../src/sim/lib/flags/support.ts';
import * as netfilter from '../../../src/sim/linux/netfilter/tool-flags.ts';
import { IP_FLAGS } from '../../../src/sim/linux/network/ip-command.ts';
import * as openssl from '../../../src/sim/sh/tools/openssl/openssl-flags.ts';
import {
  childrenOf,
  declarationOf,
  filesIn,
  nameOf,
  nodesIn,
  type Place,
  sourceOf,
  textOf,
} from './reachable-texts.ts';

export interface ToolCommand {
  /** Such as `crictl ps`. */
  readonly command: string;
  /** What is typed before a flag, if the command alone does not get as far as its flags. */
  readonly line?: string;
  readonly support: Support;
  /** Where the code that reads its flags begins. */
  readonly starts: () => readonly Place[];
}

const COMMANDS = 'src/shell/laptop/commands';

/** @param place  `FILE#NAME` of a top-level declaration */
function declared(place: string): Place {
  const [file = '', name = ''] = place.split('#');
  const found = declarationOf(file, name);
  if (found === undefined) throw new Error(`no declaration ${place}`);
  return found;
}

/** One row of a table of handlers. */
function row(place: string, key: string): Place[] {
  const { file, node } = declared(place);
  const [found] = [...nodesIn(node)].filter((each) => each.type === 'Property' && nameOf(each) === key);
  return found === undefined ? [] : [{ file, node: found }];
}

const plain = (command: string, support: Support, ...places: string[]): ToolCommand => ({
  command,
  support,
  starts: () => places.map(declared),
});

const system = (command: string, support: Support, place: string) =>
  plain(command, support, `${COMMANDS}/system/${place}`);
const network = (command: string, support: Support, place: string) => plain(command, support, `src/sim/linux/${place}`);

function opensslCommand(name: string, support: Support, place: string): ToolCommand {
  const folder = 'src/sim/sh/tools/openssl';
  return plain(`openssl ${name}`, support, `${folder}/${place}`, `${folder}/openssl-call.ts#readWordOptions`);
}

type Spec = Pick<FlagSpec, 'name'> & { readonly kind: string; readonly initial?: string; readonly fallback?: string };

/** The type of an entry is a value other than the flag's default. */
function cobra(
  tool: string,
  idle: IdleFlags,
  path: string,
  specs: readonly Spec[],
  starts: ToolCommand['starts'],
): ToolCommand {
  const entry = ({ name, kind, initial, fallback }: Spec) =>
    `--${name}:${kind === 'switch' ? (initial ?? fallback) !== 'true' : kind === 'duration' ? '7s' : '7'}`;
  const of = (verdict: string) => specs.filter(({ name }) => verdictOf(idle, path, name) === verdict);
  const harmless: Record<string, string> = {};
  for (const spec of of('harmless')) {
    const reasons = Object.entries(idle).flatMap(([key, each]) =>
      Object.entries(each.harmless ?? {}).map((pair) => [key, ...pair] as const),
    );
    const [, reason = ''] =
      reasons.find(
        ([key, why, text]) =>
          parseEntries(text, 'harmless').some(({ names }) => names.includes(`--${spec.name}`)) &&
          verdictOf({ [key]: { harmless: { [why]: text } } }, path, spec.name) === 'harmless',
      ) ?? [];
    harmless[reason] = `${harmless[reason] ?? ''} ${entry(spec)}`;
  }
  const [works = '', ignored = '', notSimulated = ''] = ['works', 'ignored', 'notSimulated'].map((verdict) =>
    of(verdict).map(entry).join(' '),
  );
  return { command: `${tool} ${path}`.trim(), support: { works, harmless, ignored, notSimulated }, starts };
}

export const kubectlPaths = (above = ''): string[] =>
  subcommandsOf(above).flatMap((name) => {
    const path = `${above} ${name}`.trim();
    return [path, ...kubectlPaths(path)];
  });

/** The object or the call that declares a command of kubectl has its description. */
function kubectlStarts(path: string): Place[] {
  const { short, ...command } = commandAt(path)!;
  const describes = (node: Place['node']) =>
    childrenOf(node).some((child) => textOf(child.type === 'Property' ? child.value : child) === short);
  const own = filesIn('src/sim/k8s/kubectl').flatMap((file) => {
    const { program, text } = sourceOf(file);
    const nodes = text.includes(short.slice(0, 20)) ? [...nodesIn(program)] : [];
    return nodes.filter((node) => node.type !== 'Property' && describes(node)).map((node) => ({ file, node }));
  });
  return 'generate' in command ? [...own, declared('src/sim/k8s/kubectl/create/create.ts#createGenerated')] : own;
}

function kubeadm(path: string, table: string, place: string, rest = ''): ToolCommand {
  const starts = () => [declared(`${COMMANDS}/kubeadm/${place}`)];
  return { ...cobra('kubeadm', KUBEADM_IDLE_FLAGS, path, parseSpecs(table), starts), line: `kubeadm ${path} ${rest}` };
}

/** `-k` is resolved before any command runs. */
const withoutKustomize = (specs: readonly FlagSpec[]) => specs.filter(({ name }) => name !== 'kustomize');

export const TOOL_COMMANDS: readonly ToolCommand[] = [
  {
    ...cobra('kubectl', KUBECTL_IDLE_FLAGS, '', parseSpecs(globalFlags), () => [
      declared('src/sim/k8s/kubectl/kubectl.ts#dispatch'),
    ]),
    line: 'kubectl version',
  },
  ...kubectlPaths()
    .filter((path) => commandAt(path)?.run !== undefined && flagsOf(path).length > 0)
    .map((path) =>
      cobra('kubectl', KUBECTL_IDLE_FLAGS, path, withoutKustomize(flagsOf(path)), () => kubectlStarts(path)),
    ),
  {
    ...cobra('helm', helm.HELM_IDLE_FLAGS, '', parseSpecs(helm.GLOBAL_FLAGS), () => [
      declared(`${COMMANDS}/helm/helm.ts#dispatch`),
      ...row(`${COMMANDS}/helm/helm.ts#handlers`, 'install'),
    ]),
    line: 'helm list',
  },
  ...[...helm.commands].map(([path, { flags }]) =>
    cobra('helm', helm.HELM_IDLE_FLAGS, path, flags, () =>
      row(`${COMMANDS}/helm/helm.ts#handlers`, path.split(' ')[0] ?? ''),
    ),
  ),
  { ...kubeadm('', GLOBAL_FLAGS, 'flags.ts#kubeadmFlags'), line: 'kubeadm token list' },
  kubeadm('certs', CERTS_FLAGS, 'certs.ts#certsCommand', 'check-expiration'),
  kubeadm('config', CONFIG_FLAGS, 'config.ts#configCommand', 'images list'),
  kubeadm('init', `${INIT_FLAGS} ${PHASE_FLAGS}`, 'init.ts#initCommand'),
  kubeadm('join', JOIN_FLAGS, 'join/join.ts#joinCommand'),
  kubeadm('kubeconfig', KUBECONFIG_FLAGS, 'kubeconfig.ts#kubeconfigCommand', 'user'),
  kubeadm('reset', RESET_FLAGS, 'reset.ts#resetCommand'),
  kubeadm('token create', `${COMMON_TOKEN_FLAGS} ${TOKEN_FLAGS['create']}`, 'token.ts#tokenCommand'),
  kubeadm('token list', TOKEN_FLAGS['list'] ?? '', 'token.ts#tokenCommand'),
  kubeadm('upgrade', UPGRADE_FLAGS, 'upgrade/upgrade.ts#upgradeCommand', 'plan'),
  kubeadm('upgrade diff', DIFF_FLAGS, 'upgrade/upgrade.ts#printDiff'),
  {
    ...cobra('etcdctl', etcd.ETCDCTL_IDLE_FLAGS, '', etcd.GLOBAL_FLAGS, () => [
      declared(`${COMMANDS}/etcdctl/command.lazy.ts#runEtcdctl`),
    ]),
    line: 'etcdctl member list',
  },
  ...Object.entries(etcdctl).map(([path, { flags }]) =>
    cobra('etcdctl', etcd.ETCDCTL_IDLE_FLAGS, path, flags, () => [
      ...row(`${COMMANDS}/etcdctl/commands.ts#commands`, path),
      declared(`${COMMANDS}/etcdctl/client.ts#openClient`),
    ]),
  ),
  cobra('etcdutl', etcd.ETCDUTL_IDLE_FLAGS, 'snapshot restore', RESTORE_FLAGS, () => [
    declared(`${COMMANDS}/etcdctl/members.ts#snapshotRestore`),
  ]),
  plain('crictl', CRICTL_FLAGS, `${COMMANDS}/crictl/command.lazy.ts#dispatch`),
  ...Object.entries(COMMAND_FLAGS).map(([verb, support]) => ({
    command: `crictl ${verb}`,
    support,
    starts: () => [
      declared(`${COMMANDS}/crictl/command.lazy.ts#dispatch`),
      ...row(`${COMMANDS}/crictl/command.lazy.ts#HANDLERS`, verb),
    ],
  })),
  opensslCommand('genrsa', openssl.KEY_FLAGS, 'openssl-certificates.ts#makeKey'),
  opensslCommand('rsa', openssl.CONVERT_FLAGS, 'openssl-certificates.ts#convertKey'),
  opensslCommand('req', openssl.REQ_FLAGS, 'openssl-certificates.ts#req'),
  opensslCommand('x509', openssl.X509_FLAGS, 'openssl-certificates.ts#x509'),
  opensslCommand('verify', openssl.VERIFY_FLAGS, 'openssl-certificates.ts#verifyFiles'),
  opensslCommand('rand', openssl.RAND_FLAGS, 'openssl.ts#random'),
  opensslCommand('enc', openssl.ENC_FLAGS, 'openssl.ts#encode'),
  opensslCommand('dgst', openssl.DGST_FLAGS, 'openssl.ts#digest'),
  opensslCommand('passwd', openssl.PASSWD_FLAGS, 'passwords.ts#opensslPasswd'),
  opensslCommand('version', openssl.VERSION_FLAGS, 'openssl.ts#VERSION'),
  opensslCommand('s_client', openssl.CLIENT_FLAGS, 'openssl.ts#showServer'),
  system('systemctl', SYSTEMCTL_FLAGS, 'systemctl.ts#systemctl'),
  system('journalctl', JOURNALCTL_FLAGS, 'journalctl.ts#journalctl'),
  system('ssh', SSH_FLAGS, 'ssh.ts#ssh'),
  system('nsenter', NSENTER_FLAGS, 'network-namespaces.ts#nsenter'),
  system('scp', SCP_FLAGS, 'scp.ts#scp'),
  { ...system('ssh-keygen', SSH_KEYGEN_FLAGS, 'ssh-keygen.ts#sshKeygen'), line: 'ssh-keygen -l' },
  system('modprobe', MODPROBE_FLAGS, 'modules.ts#modprobe'),
  system('rmmod', RMMOD_FLAGS, 'modules.ts#rmmod'),
  system('swapon', SWAPON_FLAGS, 'swap.ts#swapon'),
  system('swapoff', SWAPOFF_FLAGS, 'swap.ts#swapoff'),
  system('apparmor_parser', APPARMOR_PARSER_FLAGS, 'app-armor.ts#parser'),
  plain('hostnamectl', HOSTNAMECTL_FLAGS, `${COMMANDS}/machine.ts#hostnamectl`),
  plain('reboot', REBOOT_FLAGS, `${COMMANDS}/machine.ts#shutDown`),
  { ...network('iptables', netfilter.IPTABLES_FLAGS, 'netfilter/iptables-command.ts#iptables'), line: 'iptables -S' },
  plain(
    'iptables-save',
    netfilter.IPTABLES_SAVE_FLAGS,
    'src/sim/linux/netfilter/iptables-command.ts#iptablesSave',
    `${COMMANDS}/system/network-tools.ts#save`,
  ),
  network('iptables-restore', netfilter.IPTABLES_RESTORE_FLAGS, 'netfilter/iptables-restore.ts#iptablesRestore'),
  network('nft', netfilter.NFT_FLAGS, 'netfilter/nft/command.ts#nft'),
  network('conntrack', netfilter.CONNTRACK_FLAGS, 'netfilter/conntrack-command.ts#conntrackCommand'),
  network('ip', IP_FLAGS, 'network/ip-command.ts#ipCommand'),
];
