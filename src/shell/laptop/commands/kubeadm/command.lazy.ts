/** `kubeadm`: creates a cluster on prepared machines, adds and removes machines. */

import { KubectlError, RawExit } from '../../../../sim/k8s/kubectl/errors.ts';
import { toYaml } from '../../../../sim/k8s/kubectl/output/yaml.ts';
import { clientVersionOf } from '../../../../sim/k8s/kubectl/read/cluster-info.ts';
import { type CommandIo, fail, notSimulated } from '../../context/command.ts';
import { certsCommand } from './certs.ts';
import { commandHelp } from './command-help.ts';
import { configCommand } from './config.ts';
import { kubeadmFlags } from './flags.ts';
import { INIT_PHASES, initCommand } from './init.ts';
import { versionOf } from './installed.ts';
import { joinCommand } from './join/join.ts';
import { kubeconfigCommand } from './kubeconfig.ts';
import { resetCommand } from './reset.ts';
import { tokenCommand } from './token.ts';
import { upgradeCommand } from './upgrade/upgrade.ts';

type Subcommand = (words: readonly string[], io: CommandIo) => Promise<number>;

const SUBCOMMANDS: Readonly<Record<string, Subcommand>> = {
  certs: certsCommand,
  config: configCommand,
  init: initCommand,
  join: joinCommand,
  kubeconfig: kubeconfigCommand,
  reset: resetCommand,
  token: tokenCommand,
  upgrade: upgradeCommand,
  version: printVersion,
};

/** Words that may follow, for completion. */
const LINES = [
  'certs certificate-key',
  'certs check-expiration',
  'certs renew all',
  'config images list',
  'config images pull',
  'config migrate',
  'config print init-defaults',
  'config print join-defaults',
  'config validate',
  ...INIT_PHASES.map(({ name }) => `init phase ${name}`),
  'join',
  'kubeconfig user',
  'reset',
  'version',
  'token create',
  'token delete',
  'token generate',
  'token list',
  'upgrade apply',
  'upgrade diff',
  'upgrade node',
  'upgrade plan',
];

export async function runKubeadm(args: readonly string[], io: CommandIo): Promise<number> {
  const wantsHelp = args.length === 0 || args[0] === 'help' || args.some((word) => word === '-h' || word === '--help');
  const help = wantsHelp && args[0] !== 'certs' ? commandHelp(args) : undefined;
  if (help !== undefined) {
    io.stdout(help);
    return 0;
  }
  const at = args.findIndex((word) => !word.startsWith('-'));
  const part = Object.hasOwn(SUBCOMMANDS, args[at] ?? '') ? SUBCOMMANDS[args[at] ?? ''] : undefined;
  try {
    if (part === undefined) return otherCommand(args, io);
    return await part(args.toSpliced(at, 1), io);
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    if (!(error instanceof RawExit))
      return fail(io, `error: ${error.message}\nTo see the stack trace of this error execute with --v=5 or higher`);
    io.stderr(error.message);
    return error.exitCode;
  }
}

function otherCommand(args: readonly string[], io: CommandIo): number {
  const [word = ''] = kubeadmFlags(io, '', '', args).args;
  if (/^(alpha|completion|)$/.test(word)) return notSimulated(io, `kubeadm ${args.join(' ')}`);
  throw new KubectlError(`unknown command "${word}" for "kubeadm"`);
}

export function completeKubeadm(words: readonly string[]): readonly string[] {
  const before = words.slice(1, -1).join(' ');
  const next = LINES.filter((line) => `${line} `.startsWith(before === '' ? '' : `${before} `)).map(
    (line) => line.split(' ')[words.length - 2] ?? '',
  );
  return [...new Set(next)].filter((word) => word !== '' && word.startsWith(words.at(-1) ?? ''));
}

async function printVersion(words: readonly string[], io: CommandIo): Promise<number> {
  const clientVersion = clientVersionOf(versionOf(io, 'kubeadm'));
  const format = kubeadmFlags(io, 'version', "o output=''", words).text('output');
  if (format === '') {
    const fields = Object.entries(clientVersion).map(
      ([key, value]) => `${key[0]?.toUpperCase()}${key.slice(1)}:"${value}"`,
    );
    io.stdout(`kubeadm version: &version.Info{${fields.join(', ')}}\n`);
  } else if (format === 'short') io.stdout(`${clientVersion.gitVersion}\n`);
  else if (format === 'json') io.stdout(`${JSON.stringify({ clientVersion }, null, 2)}\n`);
  else if (format === 'yaml') io.stdout(`${toYaml({ clientVersion })}\n`);
  else throw new KubectlError(`invalid output format: ${format}`);
  return 0;
}
