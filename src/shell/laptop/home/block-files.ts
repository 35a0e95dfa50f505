/**
 * Saves the blocks of a demo's text that are files, as its reader would: before the next command, in the shell's directory.
 * A file on the laptop lists what has been saved, so a rewind takes that back too.
 */
import { fileOfText } from '../../../platform/shared-folder.ts';
import type { Input } from '../../../sim/cluster/world.ts';
import { hashText } from '../../../sim/kernel/hash.ts';
import { hostOf } from '../../../sim/kernel/hosts.ts';
import { resolvePath } from '../../../sim/lib/paths.ts';
import type { Gateway } from '../gateway/gateway.ts';
import type { LaptopHome } from './laptop-home.ts';
import { BLOCK_COMMAND, HOME, injectCopy } from './real-files.ts';

export interface BlockFile {
  /** As the text gives it. */
  readonly path: string;
  readonly text: string;
  /** Of the demo, at which the text begins. */
  readonly line: number;
  /** It also replaces a file that a command has made. One of the demo's folder always stays. */
  readonly replaces: boolean;
}

/** `inFolder` and `exists`: a file with another text has stayed. */
type BlockOutcome = 'saved' | 'same' | 'inFolder' | 'exists';

/** Each line has a block's path, its line and the hash of its text. */
const LIST = '/etc/k8s-descompuesto/saved-blocks';

export class BlockFiles {
  /** The versions that count at the current step. Whoever plays the demo sets them. */
  current: readonly BlockFile[] = [];
  /** By the line of the block. */
  readonly outcomes = new Map<number, BlockOutcome>();
  readonly #gateway: Gateway;
  readonly #home: Pick<LaptopHome, 'isFromFolder' | 'onText'>;

  constructor(gateway: Gateway, home: Pick<LaptopHome, 'isFromFolder' | 'onText'>) {
    this.#gateway = gateway;
    this.#home = home;
  }

  /** Saves each version once, so what commands do to the file lasts until the next version. */
  save(host: string, directory: string): void {
    if (this.current.length === 0) return;
    const listed = (this.#textAt('laptop', LIST) ?? '').split('\n');
    for (const block of this.current) {
      const entry = `${block.path} ${block.line} ${hashText(block.text)}`;
      const earlier = listed.filter((each) => each.startsWith(`${block.path} `));
      if (earlier.at(-1) === entry) continue;
      this.outcomes.set(block.line, this.#write(block, host, pathFrom(directory, block.path), earlier));
      this.#inject({ type: 'append-file', host: 'laptop', path: LIST, content: `${entry}\n` });
    }
  }

  #write({ replaces, text }: BlockFile, host: string, path: string, earlier: readonly string[]): BlockOutcome {
    const found = this.#textAt(host, path);
    if (found !== undefined && withoutRemarks(found) === withoutRemarks(text)) return 'same';
    if (host === 'laptop' && path.startsWith(HOME) && this.#home.isFromFolder(path.slice(HOME.length)))
      return 'inFolder';
    const isOfBlock = (content: string) => earlier.some((entry) => entry.endsWith(` ${hashText(content)}`));
    if (found && !replaces && !isOfBlock(found)) return 'exists';
    this.#inject({ type: 'write-file', host, path, content: text });
    const { mode } = fileOfText(text);
    if (mode & 0o100) this.#inject({ type: 'set-file-status', host, path, kind: 'file', mode, uid: 0, gid: 0 });
    this.#home.onText(text);
    return 'saved';
  }

  #textAt(host: string, path: string): string | undefined {
    return hostOf(this.#gateway.world.kernel.state, host).files.get(path)?.content;
  }

  #inject(input: Input): void {
    injectCopy(this.#gateway, input, BLOCK_COMMAND);
  }
}

/** A text may say `k8s/app.yaml` although the shell is in `k8s` already. */
function pathFrom(directory: string, path: string): string {
  const parts = path.split('/');
  const shared = parts.findLastIndex(
    (_, count) => count > 0 && directory.endsWith(`/${parts.slice(0, count).join('/')}`),
  );
  return resolvePath(directory, path.startsWith('/') ? path : parts.slice(Math.max(shared, 0)).join('/'));
}

function withoutRemarks(text: string): string {
  return text.replace(/^#.*\n|[ \t\r]+$/gm, '').trim();
}
