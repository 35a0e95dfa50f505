/** `systemctl edit`: changes a unit's drop-in `override.conf`, or with `--full` a copy of the unit file in /etc. */

import type { GivenFlags } from '../../../../sim/lib/flags/read-flags.ts';
import { baseName, parentOf } from '../../../../sim/lib/paths.ts';
import { unitStatus } from '../../../../sim/linux/systemd/systemd-units.ts';
import { type CommandIo, fail } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';
import { editorOf, runEditor } from '../shared/run-editor.ts';

const startMark = '### Anything between here and the comment below will become the contents of the drop-in file';
const endMark = '### Edits below this comment will be discarded';

export async function editUnits(units: readonly string[], flags: GivenFlags, io: CommandIo): Promise<number> {
  if (units.length === 0) return fail(io, 'Too few arguments.');
  for (const unit of units) {
    const exitCode = await editUnit(unit, flags, io);
    if (exitCode !== 0) return exitCode;
  }
  return (await io.run('systemctl daemon-reload')).exitCode;
}

async function editUnit(unit: string, flags: GivenFlags, io: CommandIo): Promise<number> {
  const read = (path: string) => machineOf(io).files.get(path)?.content ?? '';
  const definition = unitStatus(io.gateway.world.kernel, io.host, unit)?.definition;
  if (unit.includes('/') || (definition === undefined && !flags.has('--force')))
    return fail(io, `No files found for ${unit}.\nRun 'systemctl edit --force --full ${unit}' to create a new unit.`);
  const isFull = flags.has('--full');
  const dropIn = `${baseName(flags.get('--drop-in') ?? 'override').replace(/\.conf$/, '')}.conf`;
  const path = `/etc/systemd/system/${unit}${isFull ? '' : `.d/${dropIn}`}`;
  const others = (definition ? [definition.path, ...definition.dropIns] : [])
    .filter((each) => each !== path)
    .map((each) => `\n\n### ${each}\n${read(each).trim().replace(/^/gm, '# ')}`);
  const before = isFull
    ? read(definition?.path ?? path)
    : `### Editing ${path}\n${startMark}\n\n${read(path) || '\n'}\n${endMark}${others.join('')}\n`;
  const editor = editorOf(io, 'SYSTEMD_EDITOR');
  const saved = flags.has('--stdin')
    ? await io.readStdin()
    : await runEditor(io, editor, before, `/tmp/.#${isFull ? unit : dropIn}`);
  if (saved === undefined) return 1;
  const content = (saved.split(startMark).at(-1)?.split(endMark)[0] ?? '').trim();
  if (content === '') {
    io.stderr(`${path}: after editing, new contents are empty, not writing file.\n`);
    return 0;
  }
  await io.fs.mkdir(parentOf(path), { recursive: true });
  await io.fs.writeFile(path, `${content}\n`);
  io.stderr(`Successfully installed edited file '${path}'.\n`);
  return 0;
}
