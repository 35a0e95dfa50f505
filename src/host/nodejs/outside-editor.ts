/** `kubectl edit` in the tutor: hands the terminal to the user's $EDITOR while it is open. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join, relative, resolve, sep } from 'node:path';
import { decodeCharacters, decodeText } from '../../platform/decode-text.ts';
import type { OutsideEditor } from '../../platform/outside-editor.ts';
import { quotePath } from '../../platform/path.ts';
import { attempt } from './attempt.ts';
import { remove } from './remove.ts';
import { saveFile } from './save-file.ts';
import { scratchFolder } from './state-folder.ts';

/** An editor that exits sooner did not let the user edit. */
const instantMs = 400;
const notFound = 127;
/** The swap files, backups and undo files of editors. */
const editorsOwn = /^\..*\.sw[a-p]$|~$|^#.*#$/;

/** @param directory  for the temporary copy: the tutor's state directory */
export function createOutsideEditor(
  directory: string,
  environment: Readonly<Record<string, string | undefined>>,
): OutsideEditor {
  // npm and npx set EDITOR to vi, or on Windows to Notepad, if the user has not set it.
  const isFromNpm =
    /^vi$|\\notepad\.exe$/.test(environment['EDITOR'] ?? '') && environment['npm_execpath'] !== undefined;
  const own = environment['KUBE_EDITOR'] || (isFromNpm ? undefined : environment['EDITOR']);
  let hasExplainedVi = false;
  let edits = 0;
  const outside: OutsideEditor = {
    handOver: (action) => action(),
    tell: () => {},
    aboutVi: () => '',
    wants: (asked = 'editor') => asked === 'vi' || asked === 'vim' || (asked === 'editor' && Boolean(own)),
    async edit(text, path, asked, save) {
      // Imported lazily to keep the first frame fast.
      const { spawnSync } = await import('node:child_process');
      const isWindows = process.platform === 'win32';
      const hasNano = () => spawnSync('command -v nano', { shell: true, env: environment }).status === 0;
      const command = own || (isWindows ? 'notepad' : asked === 'nano' && hasNano() ? 'nano' : 'vi');
      const isViByDefault = !own && command === 'vi';
      if (isViByDefault && asked === 'nano') outside.tell('noNano', command);
      const about = isViByDefault && !hasExplainedVi ? outside.aboutVi() : '';
      hasExplainedVi ||= isViByDefault;
      const first = about === '' ? '' : 'printf "%s" "$K8SD_ABOUT"; [ ! -t 0 ] || read -r _; ';
      const folder = resolve(scratchFolder(directory), `edit-${process.pid}-${++edits}`);
      const file = join(folder, basename(path) || 'object.yaml');
      let isRefused = false;
      try {
        if (saveFile(file, text, { mode: 0o600, makesFolders: true }) !== undefined) {
          outside.tell('noCopy', directory);
          return undefined;
        }
        let status: number | null = 1;
        const openedAt = performance.now();
        outside.handOver(() => {
          // $EDITOR may contain flags, such as `code --wait`, so the user's shell parses it.
          status = spawnSync(`${first}${withAbsolutePaths(command)} ${isWindows ? '"%K8SD_FILE%"' : '"$K8SD_FILE"'}`, {
            shell: true,
            cwd: folder,
            stdio: 'inherit',
            env: { ...environment, K8SD_FILE: file, K8SD_ABOUT: about },
          }).status;
        });
        // An editor may change the encoding and the line endings; carriage returns that were there before stay.
        const decode = text.includes('\r') ? decodeCharacters : decodeText;
        const saved = existsSync(file) ? decode(readFileSync(file)) : text;
        // What the editor has saved counts even if it fails later, as it does when its window is closed.
        const refused = saved !== text && save?.(saved) !== undefined ? [file] : [];
        for (const other of filesBelow(folder).filter((each) => each !== file)) {
          const otherPath = relative(folder, other).replaceAll(sep, '/');
          if (save?.(decode(readFileSync(other)), otherPath) !== undefined) refused.push(other);
        }
        isRefused = refused.length > 0;
        if (isRefused) outside.tell('refused', refused.join(', '));
        if (status !== 0) {
          outside.tell(status === notFound ? 'missing' : 'failed', command);
          return undefined;
        }
        if (saved === text && performance.now() - openedAt < instantMs) outside.tell('instant', command);
        return saved;
      } finally {
        if (!isRefused) remove(folder);
      }
    },
  };
  return outside;
}

/** The editor starts in another folder than the tutor, where a path such as `./my-editor` would not be found. */
function withAbsolutePaths(command: string): string {
  return command.replace(/(?<=^| )[\w.-]+[/\\][\w./\\-]+(?= |$)/g, (path) =>
    existsSync(path) ? quotePath(resolve(path)) : path,
  );
}

/** The files that the user has saved. */
function filesBelow(folder: string): string[] {
  return (attempt(() => readdirSync(folder, { recursive: true, withFileTypes: true })) ?? [])
    .filter((entry) => entry.isFile() && !editorsOwn.test(entry.name))
    .map(({ name, parentPath }) => join(parentPath, name));
}
