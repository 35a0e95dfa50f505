/** `help`, `history`, and the message for real programs that are not simulated, instead of "command not found". */
import { columns } from '../../../sim/lib/text-columns.ts';
import { type CommandIo, notSimulated, type ShellCommand } from '../context/command.ts';
import { quote } from '../text/bash-text.ts';
import { ownWords } from '../text/own-words.ts';
import { helpRows } from './help-words.ts';

const help: ShellCommand = {
  name: 'help',
  run(_args, io) {
    io.stdout(columns(helpRows[io.memory.language()].map(([commands, about]) => [`  ${commands}`, about])));
    return 0;
  },
};

const history: ShellCommand = {
  name: 'history',
  run(args, io) {
    const lines = io.memory.history;
    const count = Number(args[0] ?? lines.length);
    if (args[0] === '-c') {
      lines.length = 0;
      return 0;
    }
    lines.slice(-count).forEach((line, i) => {
      io.stdout(`${String(lines.length - Math.min(count, lines.length) + i + 1).padStart(5)}  ${line}\n`);
    });
    return 0;
  },
};

/** Real programs that learners may try. */
const ELSEWHERE = [
  'apk',
  'docker',
  'ctr',
  'nerdctl',
  'kustomize',
  'argocd',
  'k9s',
  'tcpdump',
  'strace',
  'nsenter',
  'ipset',
  'ipvsadm',
  'traceroute',
  'tracepath',
  'mtr',
  'ifconfig',
  'route',
  'brctl',
  'ethtool',
  'lsof',
  'htop',
  'vmstat',
  'iostat',
  'mount',
  'umount',
  'lsblk',
  'rsync',
  'sftp',
  'git',
  'screen',
  'tmux',
  'crontab',
  'timedatectl',
  'hostnamectl',
  'swapoff',
  'modprobe',
  'useradd',
  'passwd',
  'tc',
  'cilium',
  'calicoctl',
  'amtool',
  'file',
  'rg',
  'python3',
  'python',
  'node',
  'npm',
  'arp',
  'lsb_release',
  'showmount',
  'zgrep',
  'kube-bench',
  'trivy',
  'falco',
  'runc',
  'podman',
  'systemd-analyze',
  'lscpu',
  'mkswap',
  'pstree',
  'findmnt',
  'logger',
  // What the pages of kubernetes.io have their readers install.
  ...'aws az brew cfssl cfssljson cosign easyrsa eksctl gcloud go k3d kind kompose kops make mongosh mvn mysql pip psql redis-cli telepresence'.split(
    ' ',
  ),
];

const BUILDS_IMAGE = /^(?:docker|podman|nerdctl) (?:image |buildx |builder )?build /;

/** Says that a real program is not simulated, and what to do instead. */
export function refuseProgram(name: string, args: readonly string[], io: CommandIo): number {
  const { instead, images } = ownWords(io.memory.language());
  if (BUILDS_IMAGE.test(`${name} ${args.join(' ')} `)) {
    const split = args.flatMap((arg) => arg.split(/(?<=^-t|^--tag)=/));
    const tag = split.find((_, at) => split[at - 1] === '-t' || split[at - 1] === '--tag');
    const load = images.load(tag === undefined ? images.placeholder : quote(tag));
    return notSimulated(
      io,
      [`${name} build`, load, ...(io.memory.home.hasFolder ? [] : [images.needsFolder])].join('\n'),
    );
  }
  const hints = Object.entries(instead).flatMap(([names, hint]) => (names.split(' ').includes(name) ? hint : []));
  return notSimulated(io, [name, ...hints].join('\n'));
}

const elsewhere = ELSEWHERE.map((name): ShellCommand => ({ name, run: (args, io) => refuseProgram(name, args, io) }));

export const helpCommands: readonly ShellCommand[] = [help, history, ...elsewhere];
