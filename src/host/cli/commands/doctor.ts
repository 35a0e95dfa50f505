/** `doctor`: checks whether the tutor can run on this computer and terminal. */

import { accessSync, constants, existsSync, statSync } from 'node:fs';
import { dirname, normalize } from 'node:path';
import { SNAPSHOT_ENDING } from '../../../platform/snapshot-name.ts';
import { PROJECT } from '../../../sim/lib/project-address.ts';
import { decideAscii, decideColour } from '../../../ui/ink/theme.ts';
import { progressPath } from '../../../ui/tutor/saving/progress/progress-file.ts';
import { readProgress } from '../../../ui/tutor/saving/progress/progress-store.ts';
import { decideLanguage } from '../../../ui/words/decide-language.ts';
import { glyphs } from '../../../ui/words/health.ts';
import { cacheFolder } from '../../nodejs/cache-folder.ts';
import { terminalSize } from '../../nodejs/device.ts';
import { openExamples } from '../../nodejs/examples.ts';
import { dropsMouseReports, otherRuntime } from '../../nodejs/runtime.ts';
import { cachedFiles, MAX_CACHE_BYTES } from '../../nodejs/snapshots/snapshot-cache.ts';
import { progressDirectory } from '../../nodejs/state-folder.ts';
import { type CommandContext, type CommandRun, complain, exitStatus } from '../command.ts';
import { type DoctorText, doctorText } from './doctor-words.ts';

interface Check {
  readonly name: string;
  readonly ok: boolean;
  readonly detail: string;
}

interface Cache {
  readonly folder: string;
  readonly images: number;
  readonly bytes: number;
}

const MEGABYTE = 1_000_000;
/** The old Windows console shows only what its one font has, and a program cannot find out what that is. */
const SAMPLE = `${glyphs.good} ${glyphs.working} ${glyphs.warning} ${glyphs.broken} ✓ ▸ ╭─╮ ⏎ ␣`;

export const runDoctor: CommandRun = async (parsed, context) => {
  const language = decideLanguage(parsed.values.get('lang'), context.environment);
  if (!language) return complain(context, 'K8SD_LANG takes es or en.', exitStatus.usage);
  const isJson = parsed.switches.has('json');
  // Scripts look for the English names.
  const text = doctorText[isJson ? 'en' : language];
  const cache = cacheOf(context);
  const checks = [...examine(context, language, text), cacheCheck(cache, text), ...examplesChecks(context, text)];
  const ok = checks.every((check) => check.ok);
  if (isJson) {
    context.stdout.write(`${JSON.stringify({ ok, checks, cache: cache ?? null }, undefined, 2)}\n`);
  } else {
    for (const check of checks)
      context.stdout.write(`${(check.ok ? text.good : text.bad).padEnd(4)} ${check.name.padEnd(10)} ${check.detail}\n`);
    if (PROJECT) context.stdout.write(`${text.reportAt(PROJECT.bugs)}\n`);
  }
  return ok ? exitStatus.good : exitStatus.failed;
};

function examine(context: CommandContext, language: string, text: DoctorText): Check[] {
  const { environment } = context;
  const { names } = text;
  const hasColour = decideColour(environment, context.stdout.isTTY);
  const { platform, versions } = process;
  const runtime = otherRuntime(versions);
  return [
    // The program in `bin` does not start on a version that is too old.
    { name: names.node, ok: true, detail: runtime ? text.otherRuntime(runtime, versions.node) : versions.node },
    terminalCheck(context, text),
    ...(dropsMouseReports(platform, versions) ? [{ name: names.mouse, ok: true, detail: text.noMouse }] : []),
    { name: names.colour, ok: true, detail: hasColour ? text.colourOn : text.colourOff },
    { name: names.characters, ok: true, detail: decideAscii(environment) ? text.ascii : text.unicode(SAMPLE) },
    { name: names.language, ok: true, detail: language },
    saveCheck(context, text),
  ];
}

function terminalCheck({ environment, stdin, stdout }: CommandContext, text: DoctorText): Check {
  const name = text.names.terminal;
  const { TERM = '' } = environment;
  if (!stdin.isTTY || !stdout.isTTY) return { name, ok: true, detail: text.noTerminal };
  if (TERM === 'dumb') return { name, ok: true, detail: text.dumbTerminal };
  const { columns, rows } = terminalSize();
  const isSilent = columns !== process.stdout.columns || rows !== process.stdout.rows;
  const ok = columns >= 40 && rows >= 10;
  const advice = ok ? (columns < 80 || rows < 24 ? text.small : '') : text.tooSmall;
  return { name, ok, detail: `${TERM} ${columns}×${rows}${isSilent ? text.assumedSize : ''}${advice}` };
}

function saveCheck({ environment, platform }: CommandContext, text: DoctorText): Check {
  const directory = progressDirectory(environment);
  const path = normalize(progressPath(directory));
  const name = text.names.saveFile;
  if (!canWriteIn(dirname(path))) return { name, ok: false, detail: text.unwritable(path) };
  if (!existsSync(path)) return { name, ok: true, detail: text.noneYet(path) };
  const { state } = readProgress(platform.files, directory);
  if (state === 'read') return { name, ok: true, detail: path };
  // What exists and is read as new is no file, such as a folder.
  return { name, ok: false, detail: state === 'new' ? text.unwritable(path) : text[state](path) };
}

function cacheOf({ environment }: CommandContext): Cache | undefined {
  const folder = cacheFolder(environment);
  if (folder === undefined) return undefined;
  const images = cachedFiles(folder).filter(({ name }) => name.endsWith(SNAPSHOT_ENDING));
  return { folder, images: images.length, bytes: images.reduce((sum, { bytes }) => sum + bytes, 0) };
}

/** Never fails, because everything works without the cache. */
function cacheCheck(cache: Cache | undefined, text: DoctorText): Check {
  const check = { name: text.names.cache, ok: true };
  if (cache === undefined) return { ...check, detail: text.cacheOff };
  const { folder, images, bytes } = cache;
  if (!canWriteIn(folder)) return { ...check, detail: text.cacheUnwritable(folder) };
  return { ...check, detail: text.cache(folder, images, (bytes / MEGABYTE).toFixed(1), MAX_CACHE_BYTES / MEGABYTE) };
}

/** No check without K8SD_EXAMPLES. */
function examplesChecks({ environment }: CommandContext, text: DoctorText): Check[] {
  const examples = openExamples(undefined, environment);
  if (examples === undefined) return [];
  const ok = typeof examples !== 'string';
  const detail = ok ? normalize(examples.folderOf('en')) : text.noCheckout(environment['K8SD_EXAMPLES'] ?? '');
  return [{ name: text.names.examples, ok, detail }];
}

/** @param folder  need not exist yet */
function canWriteIn(folder: string): boolean {
  if (!existsSync(folder) && dirname(folder) !== folder) return canWriteIn(dirname(folder));
  try {
    accessSync(folder, constants.W_OK);
    return statSync(folder).isDirectory();
  } catch {
    return false;
  }
}
