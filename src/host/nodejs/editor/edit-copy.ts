/** Runs a real editor on a copy of a simulated file. The tutor keeps running meanwhile, so its clocks and its saving go on. */
import { spawn, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { OutsideEditor } from '../../../platform/outside-editor.ts';
import { quotePath } from '../../../platform/path.ts';
import { type EditorHome, openEditorHome } from '../../outside/editor-home.ts';
import { attempt } from '../attempt.ts';
import { remove } from '../remove.ts';
import { createFolder, saveFile } from '../save-file.ts';
import { scratchFolder } from '../state-folder.ts';
import type { Environment } from './choose-editor.ts';
import { CopyFolder, type EditedFile } from './copy-folder.ts';
import { type ViKind, viArguments } from './vi-arguments.ts';

interface EditorLaunch {
  /** It may contain flags, such as `code --wait`, so the user's shell parses it. */
  readonly command: string;
  /** Shown first, until the user presses Enter. */
  readonly about: string;
  readonly vimrc: string;
  /** The copy's folder and the editor's home are created in it. */
  readonly directory: string;
  /** The user's. The editor gets it without the ways to their clusters. */
  readonly environment: Environment;
  /** Ends the editor. What it saves afterwards does not count. */
  readonly signal: AbortSignal;
}

/** An editor that exits sooner did not let the user edit. */
const INSTANT_MS = 400;
const LOOK_EVERY_MS = 200;
const VERSION_TIMEOUT_MS = 5_000;
const NOT_FOUND = 127;
/** The program of a command, if its name is that of a vi. */
const VI_PROGRAM = /^(?:\w+=\S* +)*(?:["'][^"']*[/\\]|\S*[/\\]|busybox )?[gmn]?vim?(?:\.\w+)?["']?(?= |$)/;
/** Any other editor may have a window that stays open after the file is closed. */
const ENDS_WITH_ITS_FILE = /^(?:\w+=\S* +)*(?:\S*\/|busybox )?(?:n?vim?|nano)(?:\.\w+)?(?= |$)/;
let edits = 0;

/** @returns the saved text, which is undefined if the editor failed, and what vi has not got of the `.vimrc` */
export async function editCopy(
  edited: EditedFile,
  launch: EditorLaunch,
  terminal: Pick<OutsideEditor, 'handOver' | 'tell'>,
): Promise<{ readonly saved: string | undefined; readonly leftOutLines: readonly string[] }> {
  const { command, directory, signal } = launch;
  const folder = resolve(scratchFolder(directory), `edit-${process.pid}-${++edits}`);
  const copy = new CopyFolder(folder, edited);
  const isCopied = saveFile(copy.file, edited.text, { mode: 0o600, makesFolders: true }) === undefined;
  const home = isCopied ? attempt(() => openEditorHome(launch.environment, directory)) : undefined;
  if (!home) {
    remove(folder);
    terminal.tell('noCopy', directory);
    return { saved: undefined, leftOutLines: [] };
  }
  const { line, leftOutLines } = withViArguments(launch, home.environment, `${folder}-version`);
  const openedAt = performance.now();
  let status: number | null = null;
  await terminal.handOver(async () => {
    status = await run(line, copy, home, launch);
  });
  removeIfTaken(copy);
  const stranded = home.close(!ENDS_WITH_ITS_FILE.test(command));
  if (stranded.length > 0) terminal.tell('refused', stranded.join(', '));
  if (status === 0 && copy.saved === edited.text && performance.now() - openedAt < INSTANT_MS)
    terminal.tell('instant', command);
  if (status !== 0 && !signal.aborted) terminal.tell(status === NOT_FOUND ? 'missing' : 'failed', command);
  for (const problem of new Set(copy.problems.values())) {
    const files = [...copy.problems.keys()].filter((file) => copy.problems.get(file) === problem);
    terminal.tell(problem, files.join(', '));
  }
  return { saved: status === 0 && !signal.aborted ? copy.saved : undefined, leftOutLines };
}

/** What the editor has saved counts even if it fails later, as it does when its window is closed. @returns its exit status */
async function run(
  line: string,
  copy: CopyFolder,
  home: EditorHome,
  { about, signal }: EditorLaunch,
): Promise<number | null> {
  if (signal.aborted) return null;
  const child = spawn(scriptOf(line, about), {
    shell: true,
    cwd: dirname(copy.file),
    stdio: 'inherit',
    // Without the last variable, cmd.exe would run a copy named `notepad.bat`.
    env: { ...home.environment, K8SD_FILE: copy.file, K8SD_ABOUT: about, NoDefaultCurrentDirectoryInExePath: '1' },
  });
  const timer = setInterval(() => copy.takeSettled(), LOOK_EVERY_MS);
  const end = () => {
    clearInterval(timer);
    process.off('exit', atExit);
    signal.removeEventListener('abort', end);
    copy.takeAll();
    // On Windows this would end only cmd.exe, and the editor would share the terminal with the tutor.
    if (process.platform !== 'win32') child.kill();
  };
  const atExit = () => {
    end();
    removeIfTaken(copy);
    home.close(true);
  };
  // It must run before the listeners that save the cluster.
  process.prependListener('exit', atExit);
  signal.addEventListener('abort', end);
  const status = await new Promise<number | null>((exited) => {
    child.on('exit', exited);
    child.on('error', () => exited(null));
  });
  if (!signal.aborted) end();
  // BusyBox's vi leaves the terminal raw when a signal ends it.
  if (status === null && process.stdin.isTTY) spawnSync('stty', ['sane'], { stdio: 'inherit' });
  return status;
}

function removeIfTaken({ file, problems }: CopyFolder): void {
  if (problems.size === 0) remove(dirname(file));
}

function scriptOf(line: string, about: string): string {
  if (process.platform === 'win32') return `${line} "%K8SD_FILE%"`;
  const first = about === '' ? '' : 'printf "%s" "$K8SD_ABOUT"; [ ! -t 0 ] || read -r _; ';
  // A single program replaces the shell, so that signals reach it.
  const unquoted = line.replace(/'[^']*'|"[^"]*"/g, '');
  const isOneProgram = !/[;&|(\n]|^\s*(exec |:)/.test(unquoted);
  const exec = /^\s*\w+=/.test(line) ? 'exec env ' : 'exec ';
  return `${first}${isOneProgram ? exec : ''}${line} "$K8SD_FILE"`;
}

/** @param emptyFolder  a path where the editor can be asked for its version */
function withViArguments({ command, vimrc }: EditorLaunch, environment: Environment, emptyFolder: string) {
  const line = withAbsolutePaths(command);
  const [program] = VI_PROGRAM.exec(line) ?? [];
  if (program === undefined) return { line, leftOutLines: [] };
  const { flags, leftOut } = viArguments(vimrc, kindOf(program, environment, emptyFolder));
  return { line: `${program} ${flags}${line.slice(program.length)}`, leftOutLines: leftOut };
}

/** The name does not tell: `vi` may be any of them, or a script that starts one. */
function kindOf(program: string, env: Environment, cwd: string): ViKind {
  createFolder(cwd);
  const { output } = spawnSync(`${program} --version`, { shell: true, cwd, env, timeout: VERSION_TIMEOUT_MS });
  remove(cwd);
  const answer = output?.join('\n') ?? '';
  if (/^N?VIM /m.test(answer)) return 'vim';
  return answer.includes('BusyBox') ? 'busybox' : 'classic';
}

/** The editor starts in another folder than the tutor, where a path such as `./my-editor` would not be found. */
function withAbsolutePaths(command: string): string {
  return command.replace(/(?<=^| )[\w.-]+[/\\][\w./\\-]+(?= |$)/g, (path) =>
    existsSync(path) ? quotePath(resolve(path)) : path,
  );
}
