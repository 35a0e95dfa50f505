/** `apt-get`, `apt` and `apk`: print what the real ones print, then the programs are there. Nothing is downloaded. */

import { steadyRegex } from '../../api/regex/steady-regex.ts';
import { SECOND } from '../../kernel/units.ts';
import type { ContainerRun, ContainerTool } from '../container-run.ts';
import { programFile } from '../installed-program.ts';
import { changeNode, listNames, makeDirectory, readText, remove, stat } from '../shell/files.ts';
import { hasTerminal, readLine, write, writeText } from '../shell/streams.ts';
import { INPUT, type Tool } from '../shell/tool.ts';
import { imageOf } from './container-image.ts';
import { fail, notSimulated } from './options.ts';
import { ALPINE_PACKAGES, DEBIAN_PACKAGES, type Package } from './packages.ts';

/** What is still to be printed and done, one step after another. */
interface Steps {
  readonly steps: (() => number | undefined | 'asks')[];
  until: number;
}

/** Virtual time of a download. */
const DOWNLOAD = 1.5 * SECOND;

const stepByStep: NonNullable<ContainerTool<Steps>['go']> = (run, state) => {
  if (run.io.now < state.until) return { k: 'sleep', until: state.until };
  const [step] = state.steps;
  if (step === undefined) return 0;
  const result = step();
  if (result === 'asks') return INPUT;
  if (result !== undefined) return result;
  state.steps.shift();
  state.until = run.io.now + DOWNLOAD;
  return state.steps.length === 0 ? 0 : { k: 'sleep', until: state.until };
};

function isInstalled(run: ContainerRun, { programs }: Package): boolean {
  const { binaries } = imageOf(run);
  return programs.every((name) => Object.hasOwn(binaries, name) || stat(run, `/usr/bin/${name}`) !== undefined);
}

function install(run: ContainerRun, { programs }: Package): void {
  for (const name of programs) {
    writeText(run, `/usr/bin/${name}`, programFile(name));
    changeNode(run, `/usr/bin/${name}`, { mode: 0o755 });
  }
}

function uninstall(run: ContainerRun, { programs }: Package): void {
  for (const name of programs) remove(run, `/usr/bin/${name}`);
}

const LISTS = '/var/lib/apt/lists';
const STATE = ['Reading package lists...', 'Building dependency tree...', 'Reading state information...'];

function stateText(run: ContainerRun): string {
  return STATE.map((line) => `${line}${hasTerminal(run) ? ' Done' : ''}\n`).join('');
}

/** Debian's release names its archive: `trixie`. */
function debianRelease(run: ContainerRun): { readonly id: string; readonly name: string } {
  const text = readText(run, '/etc/os-release') ?? '';
  const value = (key: string) => steadyRegex(`^${key}="?([^"\n]*)`, 'm').exec(text)?.[1] ?? '';
  return { id: value('ID'), name: value('VERSION_CODENAME') };
}

function archive(run: ContainerRun): string {
  return debianRelease(run).id === 'ubuntu' ? 'http://archive.ubuntu.com/ubuntu' : 'http://deb.debian.org/debian';
}

const apt: ContainerTool<Steps> = {
  start(run, args, tool) {
    const words = args.filter((arg) => !arg.startsWith('-'));
    const [action = '', ...names] = words;
    const quiet = args.some((arg) => /^-qq|^-q=2/.test(arg)) || args.filter((arg) => arg === '-q').length > 1;
    const say = (text: string) => {
      if (!quiet) write(run, text);
    };
    if (tool === 'apt')
      write(run, '\nWARNING: apt does not have a stable CLI interface. Use with caution in scripts.\n\n', 2);
    if (action === 'clean' || action === 'autoclean') return 0;
    if (!['update', 'install', 'remove', 'purge', 'upgrade', 'dist-upgrade', 'autoremove'].includes(action))
      return action === '' ? 0 : notSimulated(run, `${tool} ${action}`);
    if (action === 'update') return { steps: updateLists(run, say, tool), until: 0 };
    const problem = lockProblem(run, '/var/lib/dpkg/lock-frontend');
    if (problem !== undefined)
      return fail(
        run,
        `E: Could not open lock file /var/lib/dpkg/lock-frontend - open (${problem})\nE: Unable to acquire the dpkg frontend lock (/var/lib/dpkg/lock-frontend), are you root?`,
        100,
      );
    say(stateText(run));
    if (action !== 'install' && action !== 'remove' && action !== 'purge') {
      say('0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.\n');
      return 0;
    }
    const hasLists = listNames(run, LISTS).length > 0;
    const found = names.map((name) => DEBIAN_PACKAGES.get(name.replace(/=.*/, '')));
    const missing = names.filter((_, index) => found[index] === undefined);
    if (!hasLists && action === 'install')
      return fail(run, names.map((name) => `E: Unable to locate package ${name}`).join('\n'), 100);
    if (missing.length > 0) return notSimulated(run, `the package ${missing.join(', ')}`);
    const packages = [...new Set(found)].filter((one) => one !== undefined);
    const changed = packages.filter((one) => isInstalled(run, one) === (action !== 'install'));
    if (action === 'install')
      for (const one of packages)
        if (!changed.includes(one)) say(`${one.name} is already the newest version (${one.version}).\n`);
    const isSure = args.some((arg) => /^-[a-z]*y|^--yes$|^--assume-yes$/.test(arg)) || changed.length === 0;
    return { steps: changePackages(run, changed, action === 'install', { say, isSure, quiet }), until: 0 };
  },
  go: stepByStep,
};

function updateLists(run: ContainerRun, say: (text: string) => void, tool: string): Steps['steps'] {
  const { name } = debianRelease(run);
  const from = archive(run);
  return [
    () => {
      const problem = lockProblem(run, `${LISTS}/lock`);
      if (problem !== undefined)
        return fail(
          run,
          `E: Could not open lock file ${LISTS}/lock - open (${problem})\nE: Unable to lock directory ${LISTS}/`,
          100,
        );
      say(`Get:1 ${from} ${name} InRelease [140 kB]\nGet:2 ${from} ${name}-updates InRelease [47.3 kB]\n`);
      return undefined;
    },
    () => {
      say(`Get:3 ${from} ${name}/main amd64 Packages [9670 kB]\nFetched 9857 kB in 2s (6571 kB/s)\n`);
      say(tool === 'apt' ? stateText(run) : stateText(run).replace(/\n.*/s, '\n'));
      if (tool === 'apt') say('All packages are up to date.\n');
      makeDirectory(run, LISTS);
      writeText(run, `${LISTS}/${from.slice(7).replaceAll('/', '_')}_dists_${name}_InRelease`, `Codename: ${name}\n`);
      return undefined;
    },
  ];
}

interface Manner {
  readonly say: (text: string) => void;
  readonly isSure: boolean;
  readonly quiet: boolean;
}

function changePackages(
  run: ContainerRun,
  packages: readonly Package[],
  isNew: boolean,
  { say, isSure }: Manner,
): Steps['steps'] {
  const names = packages.map(({ name }) => name).sort();
  const kilobytes = packages.reduce((sum, one) => sum + one.kilobytes, 0);
  const { name: release } = debianRelease(run);
  if (names.length > 0)
    say(
      `The following ${isNew ? 'NEW packages will be installed' : 'packages will be REMOVED'}:\n  ${names.join(' ')}\n`,
    );
  say(
    `0 upgraded, ${isNew ? names.length : 0} newly installed, ${isNew ? 0 : names.length} to remove and 0 not upgraded.\n`,
  );
  if (names.length === 0) return [];
  if (isNew) say(`Need to get ${kilobytes} kB of archives.\n`);
  say(
    `After this operation, ${kilobytes * 3} kB ${isNew ? 'of additional disk space will be used' : 'disk space will be freed'}.\n`,
  );
  if (!isSure) write(run, 'Do you want to continue? [Y/n] ');
  const answered = () => {
    const answer = isSure ? 'y' : readLine(run);
    if (answer === null) return 'asks';
    if (answer === undefined || !/^\s*(y.*)?$/i.test(answer)) {
      write(run, 'Abort.\n');
      return 1;
    }
    if (isNew)
      packages.forEach(({ name, version, kilobytes: size }, index) => {
        say(`Get:${index + 1} ${archive(run)} ${release}/main amd64 ${name} amd64 ${version} [${size} kB]\n`);
      });
    return undefined;
  };
  const unpacked = () => {
    if (isNew) {
      say(`Fetched ${kilobytes} kB in 1s (${kilobytes} kB/s)\n`);
      write(run, 'debconf: delaying package configuration, since apt-utils is not installed\n', 2);
    }
    for (const one of packages) {
      if (isNew)
        write(
          run,
          `Selecting previously unselected package ${one.name}.\n(Reading database ... 6089 files and directories currently installed.)\nPreparing to unpack .../${one.name}_${one.version.replace(':', '%3a')}_amd64.deb ...\nUnpacking ${one.name} (${one.version}) ...\n`,
        );
      else
        write(
          run,
          `(Reading database ... 6101 files and directories currently installed.)\nRemoving ${one.name} (${one.version}) ...\n`,
        );
    }
    for (const one of packages) {
      if (isNew) {
        write(run, `Setting up ${one.name} (${one.version}) ...\n`);
        install(run, one);
      } else uninstall(run, one);
    }
    return undefined;
  };
  return [answered, unpacked];
}

/** Tries to write a lock file. @returns the kernel's error with its number */
function lockProblem(run: ContainerRun, path: string): string | undefined {
  let problem: string | undefined;
  for (let end = path.indexOf('/', 1); end > 0 && !isReadOnly(problem); end = path.indexOf('/', end + 1))
    problem = makeDirectory(run, path.slice(0, end));
  if (!isReadOnly(problem)) problem = writeText(run, path, '');
  if (problem === undefined) {
    remove(run, path);
    return undefined;
  }
  return isReadOnly(problem) ? `30: ${problem}` : '13: Permission denied';
}

function isReadOnly(problem: string | undefined): boolean {
  return problem === 'Read-only file system';
}

const apk: ContainerTool<Steps> = {
  start(run, args) {
    const [action = '', ...names] = args.filter((arg, index) => !arg.startsWith('-') && args[index - 1] !== '-t');
    if (!['add', 'del', 'update', 'upgrade'].includes(action))
      return action === '' ? 0 : notSimulated(run, `apk ${action}`);
    const problem = lockProblem(run, '/lib/apk/db/lock')?.replace(/^\d+: /, '');
    if (problem !== undefined)
      return fail(
        run,
        `ERROR: Unable to lock database: ${problem}\nERROR: Failed to open apk database: ${problem}`,
        99,
      );
    const found = names.map((name) => ALPINE_PACKAGES.get(name.replace(/[=~<>].*/, '')));
    const missing = names.filter((_, index) => found[index] === undefined);
    if (missing.length > 0) return notSimulated(run, `the package ${missing.join(', ')}`);
    const say = (text: string) => {
      if (!args.includes('-q') && !args.includes('--quiet')) write(run, text);
    };
    const packages = [...new Set(found)].filter((one) => one !== undefined);
    const changed = packages.filter((one) => isInstalled(run, one) === (action === 'del'));
    return { steps: changeAlpine(run, action, changed, say), until: 0 };
  },
  go: stepByStep,
};

function changeAlpine(
  run: ContainerRun,
  action: string,
  packages: readonly Package[],
  say: (text: string) => void,
): Steps['steps'] {
  const release = /^\d+\.\d+/.exec(readText(run, '/etc/alpine-release') ?? '')?.[0] ?? '3.22';
  const parts = ['main', 'community'].map((part) => `https://dl-cdn.alpinelinux.org/alpine/v${release}/${part}`);
  const fetched = () => {
    say(parts.map((part) => `fetch ${part}/x86_64/APKINDEX.tar.gz\n`).join(''));
    return undefined;
  };
  const changed = () => {
    if (action === 'update') {
      say(`${parts.map((part) => `v${release}.2 [${part}]\n`).join('')}OK: 26334 distinct packages available\n`);
      return undefined;
    }
    packages.forEach((one, index) => {
      say(
        `(${index + 1}/${packages.length}) ${action === 'del' ? 'Purging' : 'Installing'} ${one.name} (${one.version})\n`,
      );
      if (action === 'del') uninstall(run, one);
      else install(run, one);
    });
    if (packages.length > 0) say('Executing busybox-1.37.0-r19.trigger\n');
    say(
      `OK: ${8 + Math.round(packages.reduce((sum, one) => sum + one.kilobytes, 0) / 400)} MiB in ${16 + packages.length} packages\n`,
    );
    return undefined;
  };
  return action === 'del' ? [changed] : [fetched, changed];
}

export const PACKAGE_MANAGERS: Readonly<Record<string, Tool>> = {
  apk: apk as Tool,
  apt: apt as Tool,
  'apt-get': apt as Tool,
};
