/** `systemctl`: queries and controls the machine's systemd. */

import type { GivenFlags } from '../../../../sim/lib/flags/read-flags.ts';
import { findEntry, type Support } from '../../../../sim/lib/flags/support.ts';
import { matchesGlob } from '../../../../sim/lib/regex/glob.ts';
import { columns } from '../../../../sim/lib/text-columns.ts';
import { formatDate } from '../../../../sim/lib/time/strftime.ts';
import { exitText } from '../../../../sim/linux/systemd/systemd.machine.ts';
import {
  loadedUnits,
  type UnitStatus,
  type UnitVerb,
  unitStatus,
} from '../../../../sim/linux/systemd/systemd-units.ts';
import { type CommandIo, fail, notSimulated, type ShellCommand } from '../../context/command.ts';
import { machineOf, stateOf, systemdAge, systemdOf } from '../../context/machine-state.ts';
import { INTERRUPTED } from '../../terminals/ctrl-c.ts';
import { quote } from '../../text/bash-text.ts';
import { commandFlags } from '../shared/command-flags.ts';
import { absentAmong, journalLines, journalText } from './journalctl.ts';
import { editUnits } from './systemctl-edit.ts';

const ACTIONS = ['start', 'stop', 'restart', 'reload', 'reset-failed'];
const OTHER_VERBS =
  'add-requires add-wants bind cancel clean condrestart daemon-reexec default emergency exit force-reload freeze get-default halt help hibernate hybrid-sleep import-environment is-system-running isolate kexec kill link list-automounts list-dependencies list-jobs list-machines list-paths list-sockets list-timers log-level log-target mask mount-image preset preset-all reenable reload-or-restart rescue revert service-log-level service-log-target service-watchdogs set-default set-environment set-property show-environment sleep soft-reboot suspend suspend-then-hibernate switch-root thaw try-reload-or-restart try-restart unmask unset-environment whoami';

export const SYSTEMCTL_FLAGS: Support = {
  works: `-t|--type: --state: --failed -a|--all --no-legend --plain -p|--property: -P: --value -n|--lines: -l|--full -f|--force --now --no-block -q|--quiet
    --version -h|--help -H|--host: --dry-run --wait --legend: -o|--output: --drop-in: --stdin`,
  harmless: { 'there is no pager, no other user and no password': '--no-pager --system --no-wall --no-ask-password' },
  ignored: `-r|--recursive --reverse --after --before --with-dependencies --job-mode: -T|--show-transaction --show-types --check-inhibitors: -i
    --kill-whom: --kill-value: -s|--signal: --what: --no-warn --no-reload --runtime --preset-mode: --image-policy: --firmware-setup --boot-loader-menu:
    --boot-loader-entry: --reboot-argument: --timestamp: --read-only --mkdir --message:`,
  notSimulated: '--user -C|--capsule -M|--machine --global --root --image --marked --when',
};

export const systemctl: ShellCommand = {
  name: 'systemctl',
  async run(args, io) {
    const flags = commandFlags(io, 'systemctl', SYSTEMCTL_FLAGS, args);
    if (typeof flags === 'number') return flags;
    if (flags.has('--version')) {
      io.stdout('systemd 257 (257.8-1~deb13u2)\n');
      return 0;
    }
    if (flags.has('--host')) return runRemotely(flags, io);
    if (systemdOf(io) === undefined) {
      return fail(
        io,
        "System has not been booted with systemd as init system (PID 1). Can't operate.\nFailed to connect to system scope bus via local transport: Host is down",
      );
    }
    const [verb = 'list-units', ...names] = flags.operands;
    if (OTHER_VERBS.split(' ').includes(verb)) return notSimulated(io, `systemctl ${verb}`);
    const units = names.flatMap((name) => unitsNamed(name, io));
    const absent = absentAmong(units, io);
    if (absent !== undefined) return notSimulated(io, absent);
    const type = listIn(flags, '--type').find((each) => each !== 'service');
    if (type !== undefined) return notSimulated(io, `units of the type ${type}`);
    const lines = flags.get('--lines') ?? '10';
    if (!/^\d+$/.test(lines)) return fail(io, `Failed to parse lines '${lines}'`);
    const isWanted = (unit: string) => names.length === 0 || names.some((name) => matchesGlob(fullName(name), unit));
    if (names.length > 0 && units.length === 0 && !verb.startsWith('list-')) return 0;
    switch (verb) {
      case 'status':
        return showStatus(units, { size: Number(lines), format: flags.get('--output') ?? 'short' }, io);
      case 'list-units':
        return listUnits(loadedUnits(io.gateway.world.kernel, io.host).filter(isWanted), flags, io);
      case 'list-unit-files':
        return listUnitFiles(unitFiles(io).filter(isWanted), flags, io);
      case 'is-active':
        return each(
          units,
          io,
          (unit) => unitStatus(io.gateway.world.kernel, io.host, unit)?.active.split(' ')[0] ?? 'inactive',
          'active',
          flags,
        );
      case 'is-enabled':
        return each(units, io, (unit) => enabledText(unit, io), 'enabled', flags);
      case 'is-failed':
        return each(
          units,
          io,
          (unit) => unitStatus(io.gateway.world.kernel, io.host, unit)?.active.split(' ')[0] ?? 'inactive',
          'failed',
          flags,
        );
      case 'cat':
        return showFiles(units, io);
      case 'edit':
        return editUnits(units, flags, io);
      case 'show':
        return showProperties(units, flags, io);
      case 'daemon-reload':
        io.gateway.inject({ type: 'unit', host: io.host, verb: 'daemon-reload', unit: '' });
        await io.gateway.sleep(200, io.signal);
        return 0;
      case 'enable':
      case 'disable':
        return units.length === 0 ? fail(io, 'Too few arguments.') : enable(verb, units, flags, io);
      case 'reboot':
      case 'poweroff':
        return flags.has('--dry-run') ? 0 : (await io.run(verb)).exitCode;
    }
    if (!ACTIONS.includes(verb)) return fail(io, `Unknown command verb '${verb}'.`);
    if (units.length === 0 && verb !== 'reset-failed') return fail(io, 'Too few arguments.');
    const targets = units.length === 0 ? loadedUnits(io.gateway.world.kernel, io.host) : units;
    if (flags.has('--dry-run')) return 0;
    const status = await act(verb as UnitVerb, targets, !flags.has('--no-block'), io);
    return status === 0 && flags.has('--wait') ? waitForEnd(targets, io) : status;
  },
  complete(words, io) {
    const word = words.at(-1) ?? '';
    const verbs = [
      ...ACTIONS,
      'status',
      'enable',
      'disable',
      'is-active',
      'is-enabled',
      'is-failed',
      'list-units',
      'list-unit-files',
      'daemon-reload',
      'cat',
      'edit',
      'show',
    ];
    const names = words.length > 2 ? loadedUnits(io.gateway.world.kernel, io.host) : verbs;
    return names.filter((name) => name.startsWith(word));
  },
};

/** `service kubelet restart` */
export const service: ShellCommand = {
  name: 'service',
  run([unit, verb], io) {
    if (unit === '--status-all' || verb === '--full-restart') return notSimulated(io, `service ${verb ?? unit}`);
    if (unit === undefined || verb === undefined)
      return fail(io, 'Usage: service < option > | --status-all | [ service_name [ command | --full-restart ] ]');
    return systemctl.run([verb, unit], io);
  },
};

/** `--host` runs the same command over ssh. */
function runRemotely(flags: GivenFlags, io: CommandIo): Promise<number> {
  const kept = flags.inOrder.filter(([name]) => name !== '-H' && findEntry(SYSTEMCTL_FLAGS, name)?.verdict === 'works');
  const words = [...kept.flat().filter((word) => word !== ''), ...flags.operands];
  return io.runInPlace(
    `ssh -n ${quote(flags.get('--host') ?? '')} ${quote(`systemctl ${words.map(quote).join(' ')}`)}`,
  );
}

async function waitForEnd(units: readonly string[], io: CommandIo): Promise<number> {
  const states = () => units.map((unit) => unitStatus(io.gateway.world.kernel, io.host, unit)?.active ?? 'inactive');
  while (!io.signal.aborted && states().some((state) => /^(de)?activ/.test(state)))
    await io.gateway.sleep(500, io.signal);
  return io.signal.aborted ? INTERRUPTED : Number(states().includes('failed'));
}

/** Debian has a second name for the NFS server. */
function fullName(unit: string): string {
  const name = unit.replace(/^nfs-kernel-server\b/, 'nfs-server');
  return /[.*]/.test(name) ? name : `${name}.service`;
}

/** A pattern stands for the loaded units that it matches. */
function unitsNamed(name: string, io: CommandIo): string[] {
  if (!/[*?[]/.test(name)) return [fullName(name)];
  return loadedUnits(io.gateway.world.kernel, io.host).filter((unit) => matchesGlob(fullName(name), unit));
}

const listIn = (flags: GivenFlags, name: string) => flags.all(name).flatMap((list) => list.split(','));

/** Starting returns when systemd has started the process; stopping returns when the process has exited. */
async function act(verb: UnitVerb, units: readonly string[], waits: boolean, io: CommandIo): Promise<number> {
  let exitCode = 0;
  for (const unit of units) {
    const stale = unitStatus(io.gateway.world.kernel, io.host, unit)?.stale === true;
    const result = io.gateway.inject({ type: 'unit', host: io.host, verb, unit });
    if (!result.ok) {
      io.stderr(`${result.error}\n`);
      exitCode = 5;
      continue;
    }
    if (stale)
      io.stderr(
        `Warning: The unit file, source configuration file or drop-ins of ${unit} changed on disk. Run 'systemctl daemon-reload' to reload units.\n`,
      );
    if (!waits) continue;
    const began = io.gateway.world.now;
    const limit = began + 95e6;
    for (let ms = 5; io.gateway.world.now < limit && !io.signal.aborted; ms = Math.min(ms * 2, 500)) {
      await io.gateway.sleep(ms, io.signal);
      if (!unitStatus(io.gateway.world.kernel, io.host, unit)?.active.startsWith('deactivating')) break;
    }
    const after = unitStatus(io.gateway.world.kernel, io.host, unit);
    if ((verb === 'start' || verb === 'restart') && after?.startLimitHit === true) {
      io.stderr(startLimitText(unit, after.result));
      exitCode = 1;
    }
  }
  return exitCode;
}

/** @source systemd: src/shared/bus-wait-for-jobs.c */
function startLimitText(unit: string, result: UnitStatus['result']): string {
  const isOwnResult = result === 'start-limit-hit';
  const why = isOwnResult
    ? 'start of the service was attempted too often'
    : result === 'signal'
      ? 'a fatal signal was delivered to the control process'
      : 'the control process exited with error code';
  return `Job for ${unit} failed because ${why}.\nSee "systemctl status ${unit}" and "journalctl -xeu ${unit}" for details.\n${
    isOwnResult
      ? `To force a start use "systemctl reset-failed ${unit}"\nfollowed by "systemctl start ${unit}" again.\n`
      : ''
  }`;
}

function enable(verb: 'enable' | 'disable', units: readonly string[], flags: GivenFlags, io: CommandIo): number {
  let exitCode = 0;
  for (const unit of units) {
    const before = unitStatus(io.gateway.world.kernel, io.host, unit);
    const result = io.gateway.inject({ type: 'unit', host: io.host, verb, unit });
    const link = `/etc/systemd/system/multi-user.target.wants/${unit}`;
    if (!result.ok) {
      io.stderr(`${result.error}\n`);
      exitCode = 1;
    } else if (before?.enabled !== (verb === 'enable') && !flags.has('--quiet')) {
      io.stderr(
        verb === 'enable' ? `Created symlink '${link}' → '${before?.definition.path}'.\n` : `Removed '${link}'.\n`,
      );
    }
    if (result.ok && flags.has('--now'))
      io.gateway.inject({ type: 'unit', host: io.host, verb: verb === 'enable' ? 'start' : 'stop', unit });
  }
  return exitCode;
}

function enabledText(unit: string, io: CommandIo): string {
  const status = unitStatus(io.gateway.world.kernel, io.host, unit);
  return status === undefined ? 'not-found' : status.enabled ? 'enabled' : 'disabled';
}

function each(
  units: readonly string[],
  io: CommandIo,
  ask: (unit: string) => string,
  good: string,
  flags: GivenFlags,
): number {
  let anyGood = false;
  for (const unit of units) {
    const text = ask(unit);
    anyGood ||= text === good;
    if (!flags.has('--quiet')) io.stdout(`${text}\n`);
  }
  return anyGood ? 0 : good === 'active' ? 3 : 1;
}

/** The lines of the journal below a unit's status. */
interface Excerpt {
  readonly size: number;
  readonly format: string;
}

function showStatus(units: readonly string[], excerpt: Excerpt, io: CommandIo): number {
  const { kernel } = io.gateway.world;
  if (units.length === 0) {
    const failed = loadedUnits(kernel, io.host).filter(
      (name) => unitStatus(kernel, io.host, name)?.active === 'failed',
    ).length;
    io.stdout(
      `● ${io.host}\n    State: ${failed > 0 ? 'degraded' : 'running'}\n    Units: ${loadedUnits(kernel, io.host).length} loaded (incl. loaded aliases)\n     Jobs: 0 queued\n   Failed: ${failed} units\n`,
    );
    return 0;
  }
  let exitCode = 0;
  units.forEach((unit, index) => {
    const status = unitStatus(kernel, io.host, unit);
    if (index > 0) io.stdout('\n');
    if (status === undefined) {
      io.stderr(`Unit ${unit} could not be found.\n`);
      exitCode = 4;
      return;
    }
    io.stdout(statusText(status, excerpt, io));
    if (!status.active.startsWith('active')) exitCode = 3;
  });
  return exitCode;
}

function statusText(status: UnitStatus, { size, format }: Excerpt, io: CommandIo): string {
  const { name, definition, active, enabled, sinceMs, result, pid, exitCode, signal } = status;
  const dot = active === 'failed' ? '×' : active.startsWith('inactive') ? '○' : '●';
  const lines = [`${dot} ${name} - ${definition.description}`];
  const field = (key: string, value: string) => lines.push(`${key.padStart(11)}: ${value}`);
  field('Loaded', `loaded (${definition.path}; ${enabled ? 'enabled' : 'disabled'}; preset: enabled)`);
  if (definition.dropIns.length > 0) {
    const directory = definition.dropIns[0]?.replace(/\/[^/]+$/, '') ?? '';
    field('Drop-In', directory);
    const names = definition.dropIns.map((path) => path.slice(path.lastIndexOf('/') + 1));
    lines.push(`             └─${names.join(', ')}`);
  }
  const state = active === 'failed' || active.startsWith('activating') ? `${active} (Result: ${result})` : active;
  const since =
    sinceMs === 0
      ? ''
      : ` since ${formatDate(sinceMs, '%a %Y-%m-%d %H:%M:%S UTC')}; ${systemdAge(io.gateway.now(io.host) - sinceMs)} ago`;
  field('Active', `${state}${since}`);
  const docs = documentation(definition.path, io);
  if (docs !== '') field('Docs', docs);
  const process = status.process === '' ? undefined : stateOf(io).processes.get(status.process);
  const how =
    signal === ''
      ? `code=exited, status=${exitCode}${exitText(exitCode) === 'n/a' ? '' : `/${exitText(exitCode)}`}`
      : `code=killed, signal=${signal.replace('SIG', '')}`;
  if (process === undefined && pid > 0) {
    field('Process', `${pid} ExecStart=${definition.execStart} (${how})`);
    field('Main PID', `${pid} (${how})`);
  }
  if (process !== undefined) {
    field('Main PID', `${pid} (${process.program})`);
    field('CGroup', `/system.slice/${name}`);
    const path = definition.execStart.split(/\s/)[0] ?? process.program;
    lines.push(`             └─${pid} ${[path, ...process.args].join(' ')}`);
  }
  if (status.stale) {
    lines.unshift(
      `Warning: The unit file, source configuration file or drop-ins of ${name} changed on disk. Run 'systemctl daemon-reload' to reload units.`,
    );
  }
  const log = (size > 0 ? journalLines(io, [name]).slice(-size) : []).map((line) => journalText(line, format, io.host));
  return `${lines.join('\n')}\n${log.length === 0 ? '' : `\n${log.join('')}`}`;
}

function documentation(path: string, io: CommandIo): string {
  return [...(machineOf(io).files.get(path)?.content ?? '').matchAll(/^Documentation=(.*)$/gm)]
    .map((match) => match[1])
    .join(' ');
}

function listUnits(units: readonly string[], flags: GivenFlags, io: CommandIo): number {
  const { kernel } = io.gateway.world;
  const states = [...listIn(flags, '--state'), ...(flags.has('--failed') ? ['failed'] : [])];
  const showsAll = flags.has('--all') || states.length > 0;
  const marked = (mark: string, name: string) => (flags.has('--plain') ? name : `${mark} ${name}`);
  const rows = units.flatMap((name) => {
    const status = unitStatus(kernel, io.host, name);
    if (status === undefined) return [];
    const [active = '', sub = active] = status.active.replace(')', '').split(' (');
    const isShown =
      states.length > 0
        ? ['loaded', active, sub].some((state) => states.includes(state))
        : showsAll || active !== 'inactive';
    return isShown
      ? [[marked(active === 'failed' ? '●' : ' ', name), 'loaded', active, sub, status.definition.description]]
      : [];
  });
  const legend = `Legend: LOAD   → Reflects whether the unit definition was properly loaded.\n        ACTIVE → The high-level unit activation state, i.e. generalization of SUB.\n        SUB    → The low-level unit activation state, values depend on unit type.\n\n${rows.length} loaded units listed.${showsAll ? '' : ' Pass --all to see loaded but inactive units, too.'}`;
  return printTable([marked(' ', 'UNIT'), 'LOAD', 'ACTIVE', 'SUB', 'DESCRIPTION'], rows, legend, flags, io);
}

function printTable(heading: string[], rows: string[][], legend: string, flags: GivenFlags, io: CommandIo): number {
  const isBare =
    flags.has('--no-legend') || flags.has('--quiet') || /^(no?|false|0|off)$/.test(flags.get('--legend') ?? '');
  const format = flags.get('--output') ?? '';
  if (format.startsWith('json')) {
    const keys = heading.map((title) => title.trim().toLowerCase().replace(' ', '_'));
    const items = rows.map((row) => Object.fromEntries(keys.map((key, at) => [key, row[at]?.replace(/^[● ] /, '')])));
    io.stdout(`${JSON.stringify(items, null, format === 'json-pretty' ? '\t' : undefined)}\n`);
  } else if (!isBare) io.stdout(`${columns([heading, ...rows], 1)}\n${legend}\n`);
  else if (rows.length > 0) io.stdout(columns(rows, 1));
  return 0;
}

function unitFiles(io: CommandIo): string[] {
  const names = [...machineOf(io).files.keys()].flatMap(
    (path) => /^\/(?:usr\/lib|etc)\/systemd\/system\/([^/]+\.service)$/.exec(path)?.[1] ?? [],
  );
  return [...new Set(names)].sort();
}

function listUnitFiles(units: readonly string[], flags: GivenFlags, io: CommandIo): number {
  const states = listIn(flags, '--state');
  const rows = units
    .filter((name) => states.length === 0 || states.includes(enabledText(name, io)))
    .map((name) => [name, enabledText(name, io), 'enabled']);
  return printTable(['UNIT FILE', 'STATE', 'PRESET'], rows, `${rows.length} unit files listed.`, flags, io);
}

function showFiles(units: readonly string[], io: CommandIo): number {
  for (const unit of units) {
    const status = unitStatus(io.gateway.world.kernel, io.host, unit);
    if (status === undefined) return fail(io, `No files found for ${unit}.`);
    const paths = [status.definition.path, ...status.definition.dropIns];
    io.stdout(paths.map((path) => `# ${path}\n${machineOf(io).files.get(path)?.content ?? ''}`).join('\n'));
  }
  return 0;
}

function showProperties(units: readonly string[], flags: GivenFlags, io: CommandIo): number {
  if (units.length === 0) return notSimulated(io, 'the properties of systemd itself');
  const wanted = [...listIn(flags, '--property'), ...listIn(flags, '-P')];
  const isBare = flags.has('--value') || flags.has('-P');
  const all = units.map((unit) => propertiesOf(unit, io));
  const absent = wanted.find((name) => !Object.hasOwn(all[0] ?? {}, name));
  if (absent !== undefined) return notSimulated(io, `the property ${absent} of a unit`);
  const blocks = all.map((properties) =>
    Object.entries(properties)
      .filter(([name]) => wanted.length === 0 || wanted.includes(name))
      .map(([name, value]) => `${isBare ? '' : `${name}=`}${value}\n`),
  );
  io.stdout(blocks.map((lines) => lines.join('')).join('\n'));
  return 0;
}

function propertiesOf(unit: string, io: CommandIo): Record<string, string | number> {
  const status = unitStatus(io.gateway.world.kernel, io.host, unit);
  const definition = status?.definition;
  const [active = 'inactive', sub = status?.active ?? 'dead'] = status?.active.replace(')', '').split(' (') ?? [];
  return {
    Restart: definition?.restart ?? 'no',
    NRestarts: status?.restarts ?? 0,
    MainPID: status?.process === '' ? 0 : (status?.pid ?? 0),
    Result: status?.result ?? 'success',
    ExecMainStatus: status?.exitCode ?? 0,
    Environment: definition?.environment.join(' ') ?? '',
    Id: unit,
    Description: definition?.description ?? unit,
    LoadState: status === undefined ? 'not-found' : 'loaded',
    ActiveState: active,
    SubState: sub,
    FragmentPath: definition?.path ?? '',
    DropInPaths: definition?.dropIns.join(' ') ?? '',
    UnitFileState: status === undefined ? '' : enabledText(unit, io),
  };
}
