/** `apt-get` and `apt`: print the output of the real ones and mark the packages as installed. Nothing is downloaded. */
import { writePackageList } from '../../../lib/linux/packages.ts';
import { matches } from '../../expansion/pattern.ts';
import { reap, spawn } from '../../interpreter/processes.ts';
import { hasTerminal, readLine, write } from '../../streams.ts';
import type { ShellRun, Wait } from '../../task.ts';
import { INPUT, type Tool } from '../../tool.ts';
import { fail, notSimulated, readOptions, type ToolOptions } from '../options.ts';
import { listPackages } from './apt-queries.ts';
import {
  installedPackages,
  isNewer,
  type PackageChange,
  type PackageDatabase,
  type PackageIndex,
  upgradable,
} from './package-database.ts';

interface AptState {
  stage: 'update' | 'ask' | 'download' | 'unpack' | 'start';
  readonly tool: string;
  readonly isQuiet: boolean;
  readonly changes: readonly PackageChange[];
  /** Commands that start servers, and the one that runs. */
  readonly starts: (readonly string[])[];
  child: number;
  until: number;
}

const FLAGS = [
  'allow-change-held-packages', 'allow-downgrades', 'allow-releaseinfo-change', 'allow-unauthenticated', 'auto-remove', 'autoremove', 'fix-broken',
  'fix-missing', 'force-yes', 'installed', 'no-install-recommends', 'no-install-suggests', 'only-upgrade', 'purge', 'reinstall', 'upgradable',
  'upgradeable', 'with-new-pkgs',
]; // biome-ignore format: a list of names reads best as running text

const LONG = { yes: 'y', 'assume-yes': 'y', quiet: 'q', simulate: 's', 'dry-run': 's', option: 'o' };
const LISTS = '/var/lib/apt/lists';
const LOCK = '/var/lib/dpkg/lock-frontend';

export const apt: Tool<AptState> = {
  start(run, args, tool) {
    const database = run.io.packages;
    if (database === undefined) return notSimulated(run, tool);
    const options = readOptions(
      run,
      tool,
      args.map((arg) => (arg === '-q=2' ? '-qq' : arg)),
      {
        letters: 'yqsfmuVo:',
        long: { ...LONG, ...Object.fromEntries(FLAGS.map((name) => [name, ''])) },
        refuse: (own, option) => notSimulated(own, `${tool} ${option}`),
      },
    );
    if (typeof options === 'number') return options;
    const [verb = '', ...names] = options.rest;
    const isQuiet = options.all('q').length > 1;
    const work: AptState = { stage: 'update', tool, isQuiet, changes: [], starts: [], child: 0, until: 0 };
    if (tool === 'apt' && !hasTerminal(run, 1))
      write(run, '\nWARNING: apt does not have a stable CLI interface. Use with caution in scripts.\n\n', 2);
    if (verb === 'clean' || verb === 'autoclean') return 0;
    if (verb === 'list' && tool === 'apt') return listPackages(run, database, names, options);
    if (verb === 'update') return startUpdate(run, database, work);
    if (!/^(install|remove|purge|autoremove|(dist-|full-)?upgrade)$/.test(verb))
      return notSimulated(run, `${tool} ${verb}`.trim());
    const problem = options.has('s') ? undefined : database.lockProblem?.(run, LOCK);
    if (problem !== undefined)
      return fail(
        run,
        `E: Could not open lock file ${LOCK} - open (${problem})\nE: Unable to acquire the dpkg frontend lock (${LOCK}), are you root?`,
        100,
      );
    printLines(run, work, ...readingLines(run));
    const changes = verb.endsWith('upgrade') ? upgrades(run, database, work) : requested(run, database, work, options);
    if (typeof changes === 'number') return changes;
    if (verb === 'install' && !options.has('s'))
      work.starts.push(
        ...names.flatMap((name) => [database.startCommand?.(name) ?? []].filter((argv) => argv.length > 0)),
      );
    return announce(run, database, { ...work, changes }, options);
  },
  go(run, work) {
    const database = run.io.packages;
    if (database === undefined) return 0;
    if (run.io.now < work.until) return { k: 'sleep', until: work.until };
    if (work.stage === 'update') return finishUpdate(run, database, work);
    if (work.stage === 'ask') {
      const answer = readLine(run);
      if (answer === null) return INPUT;
      if (answer === undefined || !/^(y.*)?$/i.test(answer.trim())) return abort(run);
      work.stage = 'download';
    }
    if (work.stage === 'download') {
      const offers = work.changes.flatMap(({ offer }) => offer ?? []);
      printLines(
        run,
        work,
        ...offers.map(
          (one, at) => `Get:${at + 1} ${one.source} ${one.name} amd64 ${one.version} [${size(one.kilobytes)}]`,
        ),
      );
      work.stage = 'unpack';
      work.until = run.io.now + database.downloadUs;
      return { k: 'sleep', until: work.until };
    }
    if (work.stage === 'unpack') unpack(run, database, work);
    work.stage = 'start';
    return startServers(run, work);
  },
};

function printLines(run: ShellRun, { isQuiet }: AptState, ...lines: string[]): void {
  if (!isQuiet) write(run, lines.map((line) => `${line}\n`).join(''));
}

const done = (run: ShellRun, line: string) => `${line}...${hasTerminal(run, 1) ? ' Done' : ''}`;
const size = (kilobytes: number) => (kilobytes < 10_000 ? `${kilobytes} kB` : `${(kilobytes / 1_000).toFixed(1)} MB`);

function readingLines(run: ShellRun): string[] {
  return ['Reading package lists', 'Building dependency tree', 'Reading state information'].map((line) =>
    done(run, line),
  );
}

function abort(run: ShellRun): number {
  write(run, 'Abort.\n');
  return 1;
}

const noKey = (key: string) =>
  `The following signatures couldn't be verified because the public key is not available: NO_PUBKEY ${key}`;

function indexLine({ name, kilobytes, unsigned }: PackageIndex, at: number): string {
  if (unsigned !== undefined) return `Err:${at + 1} ${name}\n  ${noKey(unsigned.key)}`;
  return kilobytes === undefined ? `Hit:${at + 1} ${name}` : `Get:${at + 1} ${name} [${size(kilobytes)}]`;
}

function startUpdate(run: ShellRun, database: PackageDatabase, work: AptState): AptState | number {
  const problem = database.lockProblem?.(run, `${LISTS}/lock`);
  if (problem !== undefined)
    return fail(
      run,
      `E: Could not open lock file ${LISTS}/lock - open (${problem})\nE: Unable to lock directory ${LISTS}/`,
      100,
    );
  return { ...work, until: run.io.now + database.downloadUs };
}

function finishUpdate(run: ShellRun, database: PackageDatabase, work: AptState): number {
  const indexes = database.indexes(run);
  if (typeof indexes === 'string') return notSimulated(run, indexes);
  const kilobytes = Math.round(indexes.reduce((sum, index) => sum + (index.kilobytes ?? 0), 0));
  printLines(run, work, ...indexes.map(indexLine));
  if (kilobytes > 0) printLines(run, work, `Fetched ${size(kilobytes)} in 2s (${size(Math.round(kilobytes / 1.5))}/s)`);
  printLines(run, work, ...readingLines(run).slice(0, work.tool === 'apt' ? undefined : 1));
  for (const { name, unsigned } of indexes)
    if (unsigned !== undefined)
      return fail(
        run,
        `W: GPG error: ${name}: ${noKey(unsigned.key)}\nE: The repository '${unsigned.repository}' is not signed.`,
        100,
      );
  database.saveIndexes(run);
  const { length } = upgradable(run, database);
  const hint =
    length === 1
      ? "1 package can be upgraded. Run 'apt list --upgradable' to see it."
      : `${length} packages can be upgraded. Run 'apt list --upgradable' to see them.`;
  if (work.tool === 'apt') printLines(run, work, length === 0 ? 'All packages are up to date.' : hint);
  return 0;
}

function upgrades(run: ShellRun, database: PackageDatabase, work: AptState): PackageChange[] {
  const all = upgradable(run, database);
  printLines(run, work, done(run, 'Calculating upgrade'));
  printNames(
    run,
    work,
    'packages have been kept back',
    all.filter(({ old }) => old?.isHeld),
  );
  return all.filter(({ old }) => !old?.isHeld);
}

/** The changes that `install`, `remove` or `purge` ask for, with words such as `kubeadm`, `kubeadm=X.Y.Z-1.1` or `kubeadm=X.Y.Z-*`. */
function requested(
  run: ShellRun,
  database: PackageDatabase,
  work: AptState,
  options: ToolOptions,
): PackageChange[] | number {
  const [verb, ...words] = options.rest;
  const installed = installedPackages(run, database);
  const changes = new Map<string, PackageChange>();
  for (const word of words) {
    const [given = '', pattern] = word.split('=');
    const offers = database.offers(run, given);
    if (offers === undefined) return notSimulated(run, `the package ${given}`);
    const name = offers[0]?.name ?? given;
    const old = installed.find((each) => each.name === name);
    if (verb !== 'install') {
      if (database.setInstalled === undefined) return notSimulated(run, `${work.tool} ${verb}`);
      if (old === undefined) printLines(run, work, `Package '${name}' is not installed, so not removed`);
      else changes.set(name, { name, old, offer: undefined });
      continue;
    }
    // A package that is not installed has only one known version, which matches any requested version.
    const offer = offers.find(({ version }) => pattern === undefined || old === undefined || matches(version, pattern));
    if (offer === undefined && pattern !== undefined)
      return fail(run, `E: Version '${pattern}' for '${name}' was not found`, 100);
    if (offer === undefined && old === undefined) return fail(run, `E: Unable to locate package ${name}`, 100);
    if (offer !== undefined && pattern?.includes('*'))
      printLines(run, work, `Selected version '${offer.version}' (${offer.label} [amd64]) for '${name}'`);
    const isCurrent =
      old !== undefined &&
      (offer === undefined ||
        (pattern === undefined ? !isNewer(offer.version, old.version) : offer.version === old.version));
    if (isCurrent) printLines(run, work, `${name} is already the newest version (${old.version}).`);
    else if (old !== undefined || !options.has('only-upgrade')) changes.set(name, { name, old, offer });
  }
  return [...changes.values()];
}

function printNames(run: ShellRun, work: AptState, what: string, changes: readonly PackageChange[]): void {
  if (changes.length > 0)
    printLines(
      run,
      work,
      `The following ${what}:`,
      `  ${changes
        .map(({ name }) => name)
        .sort()
        .join(' ')}`,
    );
}

function kindOf({ old, offer }: PackageChange): 'new' | 'removed' | 'upgraded' | 'downgraded' {
  if (old === undefined) return 'new';
  if (offer === undefined) return 'removed';
  return isNewer(old.version, offer.version) ? 'downgraded' : 'upgraded';
}

/** Prints what will happen. @returns the exit status if there is nothing more to do */
function announce(run: ShellRun, database: PackageDatabase, work: AptState, options: ToolOptions): AptState | number {
  const { changes } = work;
  const of = (kind: ReturnType<typeof kindOf>) => changes.filter((change) => kindOf(change) === kind);
  const [added, removed, upgraded, downgraded] = [of('new'), of('removed'), of('upgraded'), of('downgraded')];
  const held = changes.filter(({ old }) => old?.isHeld);
  const left = upgradable(run, database).filter(({ name }) => !changes.some((change) => change.name === name));
  printNames(run, work, 'packages will be REMOVED', removed);
  printNames(run, work, 'NEW packages will be installed', added);
  printNames(run, work, 'held packages will be changed', held);
  printNames(run, work, 'packages will be upgraded', upgraded);
  printNames(run, work, 'packages will be DOWNGRADED', downgraded);
  const down = downgraded.length > 0 ? `${downgraded.length} downgraded, ` : '';
  printLines(
    run,
    work,
    `${upgraded.length} upgraded, ${added.length} newly installed, ${down}${removed.length} to remove and ${left.length} not upgraded.`,
  );
  if (changes.length === 0) return { ...work, stage: 'start' };
  if (options.has('s')) {
    for (const { name, old, offer } of changes)
      write(
        run,
        `${offer ? 'Inst' : 'Remv'} ${name}${old ? ` [${old.version}]` : ''}${offer ? ` (${offer.version} [amd64])` : ''}\n`,
      );
    return 0;
  }
  const assumesYes = options.has('y') || work.isQuiet;
  const lacks = (flag: string) => !options.has(flag) && !options.has('force-yes');
  if (downgraded.length > 0 && assumesYes && lacks('allow-downgrades'))
    return fail(run, 'E: Packages were downgraded and -y was used without --allow-downgrades.', 100);
  if (held.length > 0 && lacks('allow-change-held-packages'))
    return assumesYes
      ? fail(run, 'E: Held packages were changed and -y was used without --allow-change-held-packages.', 100)
      : abort(run);
  const kilobytes = (some: readonly PackageChange[]) =>
    some.reduce((sum, { name }) => sum + (database.offers(run, name)?.[0]?.kilobytes ?? 0), 0);
  if (removed.length > 0)
    printLines(run, work, `After this operation, ${size(kilobytes(removed) * 3)} disk space will be freed.`);
  else {
    const more = added.length === 0 ? '0 B' : size(kilobytes(added) * 3);
    printLines(
      run,
      work,
      `Need to get ${size(kilobytes(changes))} of archives.`,
      `After this operation, ${more} of additional disk space will be used.`,
    );
  }
  const asks = !assumesYes && added.length + removed.length > 0;
  if (asks) write(run, 'Do you want to continue? [Y/n] ');
  return { ...work, stage: asks ? 'ask' : 'download' };
}

function unpack(run: ShellRun, database: PackageDatabase, work: AptState): void {
  const { changes } = work;
  const installed = installedPackages(run, database);
  const kilobytes = changes.reduce((sum, { offer }) => sum + (offer?.kilobytes ?? 0), 0);
  if (kilobytes > 0) printLines(run, work, `Fetched ${size(kilobytes)} in 1s (${size(kilobytes)}/s)`);
  if (kilobytes > 0 && !installed.some(({ name }) => name === 'apt-utils'))
    write(run, 'debconf: delaying package configuration, since apt-utils is not installed\n', 2);
  for (const [at, { name, old, offer }] of changes.entries()) {
    if (old === undefined) write(run, `Selecting previously unselected package ${name}.\n`);
    if (at === 0) write(run, '(Reading database ... 6089 files and directories currently installed.)\n');
    if (offer === undefined) write(run, `Removing ${name} (${old?.version}) ...\n`);
    else {
      write(run, `Preparing to unpack .../${name}_${offer.version.replace(':', '%3a')}_amd64.deb ...\n`);
      write(run, `Unpacking ${name} (${offer.version}) ${old ? `over (${old.version}) ` : ''}...\n`);
    }
  }
  for (const { name, offer } of changes) {
    if (offer !== undefined) write(run, `Setting up ${name} (${offer.version}) ...\n`);
    database.setInstalled?.(run, name, offer !== undefined);
  }
  const versions = new Map(changes.map(({ name, offer }) => [name, offer?.version]));
  if (changes.some(({ old, offer }) => old !== undefined && offer !== undefined))
    database.saveStatus(
      run,
      writePackageList(installed.map((each) => ({ ...each, version: versions.get(each.name) ?? each.version }))),
    );
}

function startServers(run: ShellRun, work: AptState): number | Wait {
  if (run.me.tasks.has(work.child)) return { k: 'children', pids: [work.child] };
  reap(run, work.child);
  const argv = work.starts.shift();
  if (argv === undefined) return 0;
  work.child = spawn(run, argv, { files: [0, 1, 2].map(() => ({ k: 'device', name: 'null' })) });
  return { k: 'children', pids: [work.child] };
}
