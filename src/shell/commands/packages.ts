/**
 * `apt-get`, `apt-cache`, `apt-mark` and `dpkg` on the nodes: the packages of Kubernetes, which come from one repository for each minor
 * version; and `lsmod` and `modprobe`.
 */
import { type InstalledPackage, PACKAGE_LIST, readPackageList, writePackageList } from '../../sim/kernel/packages.ts';
import { packagesOf } from '../../sim/kubeadm/node-files.ts';
import { REPOSITORY_LIST, SIGNING_KEY } from '../../sim/kubeadm/package-repository.ts';
import { KUBERNETES_VERSION, minorOf, versionsOf } from '../../sim/kubeadm/releases.ts';
import { alignTabs } from '../../sim/kubectl/tabwriter.ts';
import { type CommandIo, fail, notSimulated, type ShellCommand } from '../command.ts';
import { columns, machineOf } from '../machine-state.ts';

/** What `apt-get update` has downloaded: the minor version of the repository. */
const LISTS = '/var/lib/apt/lists/pkgs.k8s.io_core_stable_deb_Packages';
const KUBERNETES = ['kubeadm', 'kubectl', 'kubelet'];
/** Other packages that installation guides name; every machine has them. */
const PRESENT = [
  'apt-transport-https',
  'bash-completion',
  'ca-certificates',
  'curl',
  'gnupg',
  'gpg',
  'socat',
  'conntrack',
  'apparmor-utils',
  'dnsutils',
  'jq',
  'nfs-common',
  'nfs-kernel-server',
  'open-iscsi',
  'vim',
  'wget',
];
const MEGABYTES: Readonly<Record<string, number>> = { kubeadm: 12.6, kubectl: 11.6, kubelet: 13, 'cri-tools': 16.4 };

function readInstalled(io: CommandIo): InstalledPackage[] {
  const usual = packagesOf(KUBERNETES_VERSION);
  const text = machineOf(io).files.get(PACKAGE_LIST)?.content;
  if (text === undefined) return usual.map((each) => ({ ...each, isHeld: false }));
  const listed = new Map(readPackageList(text).map((each) => [each.name, each]));
  // A list without versions has only the packages on hold.
  return usual.map(({ name, version }) => {
    const known = listed.get(name);
    return { name, version: known?.version || version, isHeld: known?.isHeld === true };
  });
}

function write(io: CommandIo, path: string, content: string): void {
  io.gateway.inject({ type: 'write-file', host: io.host, path, content });
}

function save(io: CommandIo, packages: readonly InstalledPackage[]): void {
  write(io, PACKAGE_LIST, writePackageList(packages));
}

/** Minor version of the repository in apt's sources. */
function repositoryOf(io: CommandIo): number | undefined {
  const text = machineOf(io).files.get(REPOSITORY_LIST)?.content;
  const minor = /^\s*deb .*stable:\/v1\.(\d+)\//m.exec(text ?? '')?.[1];
  return text === undefined ? minorOf(KUBERNETES_VERSION) : minor === undefined ? undefined : Number(minor);
}

/** Minor version whose packages apt knows since the last update. */
function knownMinor(io: CommandIo): number | undefined {
  const text = machineOf(io).files.get(LISTS)?.content;
  return text === undefined ? repositoryOf(io) : Number(text) || undefined;
}

/** Versions that can be installed, newest first. */
function candidates(io: CommandIo, name: string): string[] {
  const minor = knownMinor(io);
  if (minor === undefined) return [];
  if (KUBERNETES.includes(name)) return versionsOf(minor).map((version) => `${version.slice(1)}-1.1`);
  return packagesOf(`v1.${minor}.0`)
    .filter((each) => each.name === name)
    .map(({ version }) => version);
}

const aptGet = (name: 'apt-get' | 'apt'): ShellCommand => ({
  name,
  on: 'nodes',
  async run(args, io) {
    const [verb = '', ...names] = args.filter((word) => !word.startsWith('-'));
    switch (verb) {
      case 'update':
        return update(io);
      case 'install':
        return install(names, args, io);
      case 'upgrade':
      case 'dist-upgrade':
      case 'full-upgrade':
        return upgrade(args, io);
      default:
        if (name === 'apt' && verb === 'list') return list(names, args, io);
        return notSimulated(io, `${name} ${verb}`.trim());
    }
  },
});

const NO_KEY =
  "The following signatures couldn't be verified because the public key is not available: NO_PUBKEY 234654DA9A296436";

/** Whether the key file that apt's sources name contains the key of the repository. */
function isSigned(io: CommandIo): boolean {
  const { files } = machineOf(io);
  const list = files.get(REPOSITORY_LIST)?.content;
  const path = /signed-by=([^\s\]]+)/.exec(list ?? '')?.[1];
  return list === undefined || (path !== undefined && files.get(path)?.content === SIGNING_KEY);
}

function update(io: CommandIo): number {
  const minor = repositoryOf(io);
  const url = 'https://prod-cdn.packages.k8s.io/repositories/isv:/kubernetes:/core:/stable:';
  io.stdout('Hit:1 http://deb.debian.org/debian trixie InRelease\n');
  if (minor !== undefined) {
    if (versionsOf(minor).length === 0) return notSimulated(io, `packages of Kubernetes 1.${minor}`);
    if (!isSigned(io)) {
      const repository = `https://pkgs.k8s.io/core:/stable:/v1.${minor}/deb  InRelease`;
      io.stdout(`Err:2 ${url}/v1.${minor}/deb  InRelease\n  ${NO_KEY}\nReading package lists... Done\n`);
      return fail(
        io,
        `W: GPG error: ${url}/v1.${minor}/deb  InRelease: ${NO_KEY}\nE: The repository '${repository}' is not signed.`,
        100,
      );
    }
    io.stdout(`${knownMinor(io) === minor ? 'Hit' : 'Get'}:2 ${url}/v1.${minor}/deb  InRelease\n`);
  }
  io.stdout('Reading package lists... Done\n');
  write(io, LISTS, `${minor ?? ''}\n`);
  return 0;
}

interface Change {
  readonly old: InstalledPackage;
  readonly version: string;
}

const READING = 'Reading package lists... Done\nBuilding dependency tree... Done\nReading state information... Done\n';

/** The installed packages of which apt knows a newer version. */
function upgradable(io: CommandIo): Change[] {
  return readInstalled(io).flatMap((old) => {
    const [version = old.version] = candidates(io, old.name);
    return isNewer(version, old.version) ? [{ old, version }] : [];
  });
}

function upgrade(args: readonly string[], io: CommandIo): number {
  io.stdout(`${READING}Calculating upgrade... Done\n`);
  const all = upgradable(io);
  const kept = all.flatMap(({ old }) => (old.isHeld ? [old.name] : [])).sort();
  if (kept.length > 0) io.stdout(`The following packages have been kept back:\n  ${kept.join(' ')}\n`);
  return apply(
    all.filter(({ old }) => !old.isHeld),
    args,
    io,
  );
}

function list(patterns: readonly string[], args: readonly string[], io: CommandIo): number {
  const flags = args.filter((word) => word.startsWith('-'));
  const other = flags.find((flag) => !/^--(installed|upgrade?able)$/.test(flag));
  if (other !== undefined) return notSimulated(io, `apt list ${other}`);
  const newer = new Map(upgradable(io).map(({ old, version }) => [old.name, version]));
  io.stdout('Listing... Done\n');
  for (const { name, version } of readInstalled(io)) {
    if (patterns.length > 0 && !patterns.some((pattern) => matches(pattern, name))) continue;
    const next = newer.get(name);
    if (next === undefined) {
      if (!flags.some((flag) => flag.startsWith('--upgrad')))
        io.stdout(`${name}/unknown,now ${version} amd64 [installed]\n`);
    } else if (flags.includes('--installed'))
      io.stdout(`${name}/now ${version} amd64 [installed,upgradable to: ${next}]\n`);
    else io.stdout(`${name}/unknown ${next} amd64 [upgradable from: ${version}]\n`);
  }
  return 0;
}

/** @param wanted  `kubeadm`, `kubeadm=1.36.2-1.1` or `kubeadm=1.36.2-*` */
async function install(wanted: readonly string[], args: readonly string[], io: CommandIo): Promise<number> {
  io.stdout(READING);
  const installed = readInstalled(io);
  const changes: Change[] = [];
  for (const word of wanted) {
    const [name = '', pattern] = word.split('=');
    const old = installed.find((each) => each.name === name);
    if (old === undefined) {
      if (!PRESENT.includes(name)) return notSimulated(io, `the package ${name}`);
      io.stdout(`${name} is already the newest version.\n`);
      // Debian starts a server when it is installed.
      if (name === 'nfs-kernel-server') await io.run('systemctl enable --now nfs-server');
      continue;
    }
    const version = candidates(io, name).find((each) => pattern === undefined || matches(pattern, each));
    if (version === undefined)
      return fail(
        io,
        pattern === undefined
          ? `E: Unable to locate package ${name}`
          : `E: Version '${pattern}' for '${name}' was not found`,
        100,
      );
    if (pattern !== undefined && pattern !== version)
      io.stdout(
        `Selected version '${version}' (isv:kubernetes:core:stable:v1.${knownMinor(io)}:pkgs.k8s.io [amd64]) for '${name}'\n`,
      );
    if (version === old.version || (pattern === undefined && isNewer(old.version, version)))
      io.stdout(`${name} is already the newest version (${old.version}).\n`);
    else changes.push({ old, version });
  }
  return apply(changes, args, io);
}

function apply(changes: readonly Change[], args: readonly string[], io: CommandIo): number {
  const isSure = args.some((word) => /^-[a-z]*y|^--yes$|^--assume-yes$/.test(word));
  const names = changes.map(({ old }) => old.name).sort();
  const left = upgradable(io).filter(({ old }) => !names.includes(old.name));
  const held = changes.filter(({ old }) => old.isHeld);
  const isDowngrade = changes.some(({ old, version }) => isNewer(old.version, version));
  const total = changes.reduce((sum, { old }) => sum + (MEGABYTES[old.name] ?? 10), 0);
  if (held.length > 0)
    io.stdout(
      `The following held packages will be changed:\n  ${held
        .map(({ old }) => old.name)
        .sort()
        .join(' ')}\n`,
    );
  if (changes.length > 0)
    io.stdout(`The following packages will be ${isDowngrade ? 'DOWNGRADED' : 'upgraded'}:\n  ${names.join(' ')}\n`);
  io.stdout(
    `${isDowngrade ? 0 : changes.length} upgraded, 0 newly installed, ${isDowngrade ? `${changes.length} downgraded, ` : ''}0 to remove and ${left.length} not upgraded.\n`,
  );
  if (changes.length === 0) return 0;
  if (args.some((word) => /^(-s|--simulate|--dry-run)$/.test(word))) {
    for (const { old, version } of changes) io.stdout(`Inst ${old.name} [${old.version}] (${version} [amd64])\n`);
    return 0;
  }
  if (isDowngrade && isSure && !args.includes('--allow-downgrades'))
    return fail(io, 'E: Packages were downgraded and -y was used without --allow-downgrades.', 100);
  if (held.length > 0 && !args.includes('--allow-change-held-packages'))
    return fail(
      io,
      isSure ? 'E: Held packages were changed and -y was used without --allow-change-held-packages.' : 'Abort.',
      isSure ? 100 : 1,
    );
  io.stdout(
    `Need to get ${total.toFixed(1)} MB of archives.\nAfter this operation, 0 B of additional disk space will be used.\n`,
  );
  for (const { old, version } of changes)
    io.stdout(
      `Preparing to unpack .../${old.name}_${version}_amd64.deb ...\nUnpacking ${old.name} (${version}) over (${old.version}) ...\n`,
    );
  for (const { old, version } of changes) io.stdout(`Setting up ${old.name} (${version}) ...\n`);
  const versions = new Map(changes.map(({ old, version }) => [old.name, version]));
  save(
    io,
    readInstalled(io).map((each) => ({ ...each, version: versions.get(each.name) ?? each.version })),
  );
  return 0;
}

function matches(pattern: string, version: string): boolean {
  return pattern.endsWith('*') ? version.startsWith(pattern.slice(0, -1)) : version === pattern;
}

function isNewer(version: string, other: string): boolean {
  return version.localeCompare(other, 'en', { numeric: true }) > 0;
}

const aptCache: ShellCommand = {
  name: 'apt-cache',
  on: 'nodes',
  run([verb = '', ...names], io) {
    const source = `https://pkgs.k8s.io/core:/stable:/v1.${knownMinor(io)}/deb`;
    const installed = readInstalled(io);
    for (const name of names) {
      const versions = candidates(io, name);
      if (verb === 'madison') {
        for (const version of versions)
          io.stdout(`${name.padStart(10)} | ${version.padStart(10)} | ${source}  Packages\n`);
      } else if (verb === 'policy') {
        const current = installed.find((each) => each.name === name)?.version ?? '(none)';
        io.stdout(`${name}:\n  Installed: ${current}\n  Candidate: ${versions[0] ?? current}\n`);
      } else return notSimulated(io, `apt-cache ${verb}`.trim());
    }
    return 0;
  },
};

const aptMark: ShellCommand = {
  name: 'apt-mark',
  on: 'nodes',
  run([verb = '', ...names], io) {
    const installed = readInstalled(io);
    if (verb === 'showhold') {
      for (const { name, isHeld } of installed) if (isHeld) io.stdout(`${name}\n`);
      return 0;
    }
    if (verb !== 'hold' && verb !== 'unhold') return notSimulated(io, `apt-mark ${verb}`.trim());
    const unknown = names.find((name) => !installed.some((each) => each.name === name));
    if (unknown !== undefined) return fail(io, `E: Unable to locate package ${unknown}\nE: No packages found`, 100);
    const wanted = verb === 'hold';
    for (const name of names) {
      const isDone = installed.some((each) => each.name === name && each.isHeld === wanted);
      if (wanted) io.stdout(`${name} ${isDone ? 'was already ' : ''}set on hold.\n`);
      else io.stdout(isDone ? `${name} was already not on hold.\n` : `Canceled hold on ${name}.\n`);
    }
    save(
      io,
      installed.map((each) => (names.includes(each.name) ? { ...each, isHeld: wanted } : each)),
    );
    return 0;
  },
};

const dpkg: ShellCommand = {
  name: 'dpkg',
  on: 'nodes',
  run([verb = '', ...names], io) {
    if (verb !== '-l' && verb !== '--list') return notSimulated(io, `dpkg ${verb}`.trim());
    const chosen = readInstalled(io).filter(
      ({ name }) => names.length === 0 || names.some((each) => matches(each, name)),
    );
    if (chosen.length === 0) return fail(io, `dpkg-query: no packages found matching ${names.join(' ')}`);
    const rows = chosen.map(({ name, version, isHeld }) => `${isHeld ? 'hi' : 'ii'}\t${name}\t${version}\tamd64\n`);
    io.stdout(alignTabs(`||/\tName\tVersion\tArchitecture\n${rows.join('')}`, { minWidth: 4, padding: 2 }));
    return 0;
  },
};

const MODULES = [
  ['xt_conntrack', '12288', '4'],
  ['xt_comment', '12288', '60'],
  ['nf_conntrack', '204800', '3 xt_conntrack,nf_nat,xt_MASQUERADE'],
  ['br_netfilter', '32768', '0'],
  ['bridge', '389120', '1 br_netfilter'],
  ['overlay', '217088', '12'],
];

const lsmod: ShellCommand = {
  name: 'lsmod',
  on: 'nodes',
  run(_args, io) {
    io.stdout(columns([['Module', 'Size', 'Used by'], ...MODULES], 2));
    return 0;
  },
};

/** All modules that Kubernetes needs are loaded from the start. */
const modprobe: ShellCommand = {
  name: 'modprobe',
  on: 'nodes',
  run(args, io) {
    const name = args.find((word) => !word.startsWith('-')) ?? '';
    if (MODULES.some(([module]) => module === name)) return 0;
    return fail(io, `modprobe: FATAL: Module ${name} not found in directory /lib/modules/6.12.48+deb13-amd64`);
  },
};

export const packageCommands: readonly ShellCommand[] = [
  aptGet('apt-get'),
  aptGet('apt'),
  aptCache,
  aptMark,
  dpkg,
  lsmod,
  modprobe,
];
