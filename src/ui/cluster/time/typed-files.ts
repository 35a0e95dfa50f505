/**
 * Neither `undo` nor the end of an experiment deletes a text that the learner has written. A new file on the laptop stays where it is. Any other file gets its old text back,
 * and the undone text is kept on the laptop as `NAME.undone-1` or `NAME.mine`.
 */
import { isUndoable, KEPT_BY_UNDO } from '../../../lessons/run/rewinds.ts';
import { copyPathOf, fileNameOf } from '../../../platform/path.ts';
import { isLaptopsOwn } from '../../../platform/shared-folder.ts';
import { copiedFilesIn, HOME, usesPrivateFile } from '../../../shell/laptop/home/real-files.ts';
import type { Input, KernelState, LoggedInput, World } from '../../../sim/cluster/world.ts';
import type { KeptText } from './history-view.ts';

const LAPTOP = 'laptop';

interface TypedFile {
  readonly host: string;
  readonly path: string;
  readonly content: string;
  readonly mode: number | undefined;
  /** False if only an earlier `undo` has written it, which has told the learner. */
  readonly isNew: boolean;
  /** The same inputs have copied it from the user's folder, so the next command copies it again. */
  readonly isGiven: boolean;
}

function isLearners(path: string): boolean {
  return /^\/(root|tmp)\//.test(path) && !isSetting(path);
}

/** Commands such as `sysctl` and `kubectl config` write these files, so they hold no text of the learner's. */
function isSetting(path: string): boolean {
  return path.startsWith(HOME)
    ? isLaptopsOwn(path.slice(HOME.length))
    : /^\/(proc|sys|etc\/k8s-descompuesto)\//.test(path);
}

/** @returns the files that these inputs have written, as they are in this state */
function typedFilesIn(inputs: readonly LoggedInput[], { hosts }: KernelState): TypedFile[] {
  const given = new Set(copiedFilesIn(inputs));
  const written = new Map<string, Pick<TypedFile, 'host' | 'isNew' | 'path'>>();
  for (const { command, input } of inputs.filter(
    (logged) => isUndoable(logged) || logged.command?.line === KEPT_BY_UNDO,
  )) {
    const isText = (input.type === 'write-file' && input.by === undefined) || input.type === 'append-file';
    if (isText)
      written.set(`${input.host}:${input.path}`, {
        host: input.host,
        path: input.path,
        isNew: command?.line !== KEPT_BY_UNDO,
      });
    else if (input.type === 'rename-file' && written.has(`${input.host}:${input.path}`))
      written.set(`${input.host}:${input.to}`, { host: input.host, path: input.to, isNew: true });
  }
  return [...written.values()].flatMap(({ host, isNew, path }) => {
    const [file, node] = [hosts.get(host)?.files.get(path), hosts.get(host)?.nodes.get(path)];
    if (!file?.content || file.size !== undefined || isSetting(path)) return [];
    return {
      host,
      path,
      isNew,
      isGiven: given.has(`${host}:${path}`),
      content: file.content,
      mode: node?.kind === 'file' ? node.mode : undefined,
    };
  });
}

/** Call it after the world was rewound. @param before  its state with the undone inputs */
export function bringBackTexts(
  world: World,
  undone: readonly LoggedInput[],
  before: KernelState,
  ending: 'mine' | 'undone' = 'undone',
): KeptText[] {
  const files = typedFilesIn(undone, before);
  // A text may quote a private file, so the record that one was used comes back with it.
  for (const { command, input } of files.length > 0 ? undone : [])
    if (usesPrivateFile(input)) world.inject(input, command);
  const textAt = (host: string, path: string) => world.kernel.state.hosts.get(host)?.files.get(path)?.content;
  const inject = (input: Input) => world.inject(input, { host: LAPTOP, line: KEPT_BY_UNDO, at: world.now });
  return files.flatMap(({ content, host, isGiven, isNew, mode, path }) => {
    const old = textAt(host, path);
    const isOnLaptop = host === LAPTOP && isLearners(path);
    if (content === old) return [];
    // Beside a node's file, the copy could become a static pod.
    const beside = isOnLaptop ? path : HOME + fileNameOf(path);
    const isCopy = !isOnLaptop || isGiven || old !== undefined;
    const isFirst = ending === 'mine' && (textAt(LAPTOP, `${beside}.mine`) ?? content) === content;
    const copy = isFirst ? `${beside}.mine` : copyPathOf(beside, ending, content, (each) => textAt(LAPTOP, each));
    const target = isCopy ? copy : path;
    inject({ type: 'write-file', host: LAPTOP, path: target, content });
    if (mode !== undefined)
      inject({ type: 'set-file-status', host: LAPTOP, path: target, kind: 'file', mode, uid: 0, gid: 0 });
    return isNew ? { path: target.replace(HOME, '~/'), isCopy } : [];
  });
}
