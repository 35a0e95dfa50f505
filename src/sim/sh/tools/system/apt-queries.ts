/** `apt list`, `apt-cache`, `apt-mark` and `dpkg -l`. */
import { writePackageList } from '../../../lib/linux/packages.ts';
import { alignTabs } from '../../../lib/tabwriter.ts';
import { matches } from '../../expansion/pattern.ts';
import { hasTerminal, write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { Tool } from '../../tool.ts';
import { fail, notSimulated, type ToolOptions } from '../options.ts';
import { installedPackages, type PackageDatabase, upgradable } from './package-database.ts';

function installedLike(run: ShellRun, database: PackageDatabase, patterns: readonly string[]) {
  return installedPackages(run, database).filter(
    ({ name }) => patterns.length === 0 || patterns.some((pattern) => matches(name, pattern)),
  );
}

/** A real system may have or offer a package that we know nothing about. @returns the exit status, if one is named */
function refuseUnknown(run: ShellRun, database: PackageDatabase, patterns: readonly string[]): number | undefined {
  const unknown = patterns.find(
    (each) =>
      !each.startsWith('-') &&
      installedLike(run, database, [each]).length === 0 &&
      database.offers(run, each) === undefined,
  );
  return unknown === undefined ? undefined : notSimulated(run, `the package ${unknown}`);
}

export function listPackages(
  run: ShellRun,
  database: PackageDatabase,
  patterns: readonly string[],
  options: ToolOptions,
): number {
  const refused = refuseUnknown(run, database, patterns);
  if (refused !== undefined) return refused;
  const newer = new Map(upgradable(run, database).map(({ name, offer }) => [name, offer?.version]));
  write(run, `Listing...${hasTerminal(run, 1) ? ' Done' : ''}\n`);
  for (const { name, version } of installedLike(run, database, patterns)) {
    const next = newer.get(name);
    if (next === undefined) {
      if (!options.has('upgradable') && !options.has('upgradeable'))
        write(run, `${name}/unknown,now ${version} amd64 [installed]\n`);
    } else if (options.has('installed'))
      write(run, `${name}/now ${version} amd64 [installed,upgradable to: ${next}]\n`);
    else write(run, `${name}/unknown ${next} amd64 [upgradable from: ${version}]\n`);
  }
  return 0;
}

type Query = (run: ShellRun, database: PackageDatabase, names: readonly string[]) => number;

/** A tool whose first argument is a subcommand. */
function byVerb(verbs: Readonly<Record<string, Query>>): Tool {
  return {
    start(run, [verb = '', ...names], tool) {
      const database = run.io.packages;
      const query = Object.hasOwn(verbs, verb) ? verbs[verb] : undefined;
      if (database === undefined) return notSimulated(run, tool);
      if (query === undefined) return notSimulated(run, `${tool} ${verb}`.trim());
      return refuseUnknown(run, database, names) ?? query(run, database, names);
    },
  };
}

export const aptCache = byVerb({
  madison(run, database, names) {
    for (const { name, version, source } of names.flatMap((one) => database.offers(run, one) ?? []))
      write(run, `${name.padStart(10)} | ${version.padStart(10)} | ${source} Packages\n`);
    return 0;
  },
  policy(run, database, names) {
    for (const name of names) {
      const current = installedLike(run, database, [name])[0]?.version ?? '(none)';
      const candidate = database.offers(run, name)?.[0]?.version ?? current;
      write(run, `${name}:\n  Installed: ${current}\n  Candidate: ${candidate}\n`);
    }
    return 0;
  },
});

const setHold =
  (isHeld: boolean): Query =>
  (run, database, names) => {
    const installed = installedPackages(run, database);
    const unknown = names.find((name) => !installed.some((each) => each.name === name));
    if (unknown !== undefined) return fail(run, `E: Unable to locate package ${unknown}\nE: No packages found`, 100);
    for (const name of names) {
      const isDone = installed.some((each) => each.name === name && each.isHeld === isHeld);
      if (isHeld) write(run, `${name} ${isDone ? 'was already ' : ''}set on hold.\n`);
      else write(run, isDone ? `${name} was already not on hold.\n` : `Canceled hold on ${name}.\n`);
    }
    database.saveStatus(
      run,
      writePackageList(installed.map((each) => (names.includes(each.name) ? { ...each, isHeld } : each))),
    );
    return 0;
  };

export const aptMark = byVerb({
  hold: setHold(true),
  unhold: setHold(false),
  showhold(run, database, names) {
    for (const { name, isHeld } of installedLike(run, database, names)) if (isHeld) write(run, `${name}\n`);
    return 0;
  },
});

const list: Query = (run, database, patterns) => {
  const chosen = installedLike(run, database, patterns);
  if (chosen.length === 0) return fail(run, `dpkg-query: no packages found matching ${patterns.join(' ')}`);
  const rows = chosen.map(({ name, version, isHeld }) => `${isHeld ? 'hi' : 'ii'}\t${name}\t${version}\tamd64\n`);
  write(run, alignTabs(`||/\tName\tVersion\tArchitecture\n${rows.join('')}`, { minWidth: 4, padding: 2 }));
  return 0;
};

export const dpkg = byVerb({
  '-l': list,
  '--list': list,
  '--print-architecture'(run) {
    write(run, 'amd64\n');
    return 0;
  },
});
