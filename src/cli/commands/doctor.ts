/** `doctor`: checks whether the tutor can run on this machine and terminal. */

import { accessSync, constants, existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { PROJECT_ADDRESS } from '../../lib/project-address.ts';
import { terminalSize } from '../../node/device.ts';
import { readText } from '../../node/read-text.ts';
import { progressDirectory } from '../../node/state-folder.ts';
import { progressPath, progressVersion } from '../../tutor/saving/progress-file.ts';
import { decideLanguage } from '../../tutor/text/language.ts';
import { decideAscii, decideColour } from '../../ui/theme.ts';
import { type CommandContext, type CommandRun, complain, exitStatus } from '../command.ts';

interface Check {
  readonly name: string;
  readonly ok: boolean;
  readonly detail: string;
}

export const runDoctor: CommandRun = async (parsed, context) => {
  const language = decideLanguage(parsed.values.get('lang'), context.environment);
  if (!language) return complain(context, 'K8SD_LANG takes es or en.', exitStatus.usage);
  const checks = examine(context, language);
  const ok = checks.every((check) => check.ok);
  if (parsed.switches.has('json')) {
    context.stdout.write(`${JSON.stringify({ ok, checks }, undefined, 2)}\n`);
  } else {
    for (const check of checks)
      context.stdout.write(`${check.ok ? 'ok  ' : 'BAD '} ${check.name.padEnd(10)} ${check.detail}\n`);
    if (PROJECT_ADDRESS !== undefined) context.stdout.write(`Report bugs at ${PROJECT_ADDRESS}\n`);
  }
  return ok ? exitStatus.good : exitStatus.failed;
};

function examine(context: CommandContext, language: string): Check[] {
  const { environment } = context;
  const colour = decideColour(environment, context.stdout.isTTY);
  return [
    // The program in `bin` does not start on a version that is too old.
    { name: 'node', ok: true, detail: process.versions.node },
    terminalCheck(context),
    {
      name: 'colour',
      ok: true,
      detail: colour ? 'on' : 'off (NO_COLOR, FORCE_COLOR=0, CLICOLOR=0, TERM=dumb or no terminal)',
    },
    {
      name: 'characters',
      ok: true,
      detail: decideAscii(environment) ? 'ASCII only: the locale is not UTF-8' : 'UTF-8',
    },
    { name: 'language', ok: true, detail: language },
    saveCheck(progressPath(progressDirectory(environment))),
  ];
}

function terminalCheck({ environment, stdin, stdout }: CommandContext): Check {
  const name = environment['TERM'] ?? '';
  if (!stdin.isTTY || !stdout.isTTY)
    return { name: 'terminal', ok: true, detail: 'none here (a pipe): the tutor needs one, the other commands do not' };
  if (name === 'dumb')
    return { name: 'terminal', ok: true, detail: 'TERM=dumb cannot place text: the tutor talks in plain lines' };
  const { columns, rows } = terminalSize();
  const isSilent = columns !== process.stdout.columns || rows !== process.stdout.rows;
  const ok = columns >= 40 && rows >= 10;
  return {
    name: 'terminal',
    ok,
    detail: `${name} ${columns}×${rows}${isSilent ? ', assumed: the terminal does not tell its size' : ''}${ok ? (columns < 80 || rows < 24 ? ': steps take more pages; 80×24 is good' : '') : ': at least 40×10 is needed'}`,
  };
}

function saveCheck(path: string): Check {
  try {
    let directory = dirname(path);
    while (!existsSync(directory) && dirname(directory) !== directory) directory = dirname(directory);
    accessSync(directory, constants.W_OK);
  } catch {
    return {
      name: 'save file',
      ok: false,
      detail: `${path} cannot be written: set XDG_STATE_HOME to a directory that can`,
    };
  }
  if (!existsSync(path)) return { name: 'save file', ok: true, detail: `${path} (none yet)` };
  try {
    const value: unknown = JSON.parse(readText(path));
    const version = typeof value === 'object' && value !== null && 'version' in value ? value.version : undefined;
    if (typeof version === 'number' && version <= progressVersion) return { name: 'save file', ok: true, detail: path };
    return { name: 'save file', ok: false, detail: `${path} comes from a newer version; the tutor will put it aside` };
  } catch {
    return { name: 'save file', ok: false, detail: `${path} is damaged; the tutor will put it aside` };
  }
}
