/** The folder of `--files` in `shell` and the sandbox, and that of a demo. Nothing is written back, and the unknown images that its files name run as stand-ins. */
import { copyPathOf } from '../../../platform/path.ts';
import type { ReadOnlyFolder } from '../../../platform/shared-folder.ts';
import {
  EXPECTED_STAND_INS,
  STAND_IN_LIST,
  standInListOf,
  unknownRepositoryOf,
} from '../../../sim/cluster/observe/images.ts';
import { withoutByteOrderMark } from '../../../sim/lib/bytes.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { Gateway } from '../gateway/gateway.ts';
import { cleanText } from '../text/clean-text.ts';
import { nameList } from '../text/name-list.ts';
import { ownWords } from '../text/own-words.ts';
import { describeFolderNotice, FolderReader } from './folder-reader.ts';
import type { LaptopHome } from './laptop-home.ts';
import { addToList, HOME, injectCopy, isFolderCopy, isListed } from './real-files.ts';

/** Each name is compared with the whole catalogue. */
const MAX_IMAGES = 500;
const MAX_NAMED = 3;
/** In a manifest, in the values of a chart, in a kustomization, or in a command of a course's text. */
const IMAGE =
  /(?:(?:^[ \t-]*|[{,] ?)"?(?:image|repository|newName)"?: *|--image[= ])["']?([a-z\d][\w./:@-]{1,250})(?=["',}]|\s*(?:$|[;|&>)])|\s+[#\\-])/gm;

/** What a copy needs of the session's memory. */
interface Memory {
  readonly home: LaptopHome;
  readonly language: () => Language;
}

export class FolderCopy {
  readonly #gateway: Gateway;
  readonly #memory: Memory;
  readonly #isDemo: boolean;
  /** The names of images in the files so far, each with its repository if that is unknown. */
  readonly #images = new Map<string, string | undefined>();
  /** The repositories that have become stand-ins since the last `takeNotices`. */
  readonly #newStandIns: string[] = [];
  readonly #sentences: string[] = [];

  /** @param script  the commands of the demo that the folder belongs to. Its stand-ins get no notice, which a whole room would read */
  constructor(gateway: Gateway, folder: ReadOnlyFolder, memory: Memory, script?: string) {
    const { home, language } = memory;
    const reader = new FolderReader(folder, (notice) => this.#sentences.push(describeFolderNotice(notice, language())));
    this.#gateway = gateway;
    this.#memory = memory;
    home.onText = (text) => this.#findImages(text);
    this.#isDemo = script !== undefined;
    if (!this.#isDemo) home.onReplace = (name, text) => this.#keepEdit(name, text);
    let isFirst = true;
    home.sync = () => {
      const files = reader.read();
      if (isFirst) home.takeOverCopies(files);
      if (isFirst && script !== undefined) this.#findImages(script);
      isFirst = false;
      home.copyChanged(files);
      // A rewind may have shortened the list.
      this.#addStandIns([...this.#images.values(), this.#isDemo ? EXPECTED_STAND_INS : undefined]);
    };
  }

  /** @returns the lines to show; each comes only once */
  takeNotices(): string {
    const language = this.#memory.language();
    const names = this.#newStandIns.splice(0).map((name) => name.replace(/^docker\.io\/(library\/)?/, ''));
    const standIns =
      names.length > 0 && !this.#isDemo
        ? [ownWords(language).images.standIns(nameList(names, language, MAX_NAMED))]
        : [];
    return [...this.#sentences.splice(0), ...standIns].map((sentence) => `k8s-descompuesto: ${sentence}\n`).join('');
  }

  /** The folder never gets an edit that was made on the laptop, so a change of the real file must not destroy it. */
  #keepEdit(name: string, content: string): void {
    const { world } = this.#gateway;
    const copied = world.inputs.findLast(
      (each) => each.input.type === 'write-file' && each.input.path === HOME + name && isFolderCopy(each),
    )?.input;
    // A cluster that continues from its saved state has no such input. There, only a file that no command has touched is surely unchanged.
    const isUnchanged =
      copied?.type === 'write-file'
        ? copied.content === content
        : isListed(world, 'copied', name) && !isListed(world, 'read', name);
    if (isUnchanged) return;
    const laptop = world.kernel.state.hosts.get('laptop');
    const path = copyPathOf(HOME + name, 'mine', content, (each) => laptop?.files.get(each)?.content);
    injectCopy(this.#gateway, { type: 'write-file', host: 'laptop', path, content });
    // The user has written it, so it may be shared.
    for (const list of ['copied', 'read'] as const) addToList(this.#gateway, list, [path.slice(HOME.length)]);
    this.#sentences.push(
      ownWords(this.#memory.language()).editKept(cleanText(name), cleanText(path.slice(HOME.length))),
    );
  }

  #findImages(text: string): void {
    for (const [, image = ''] of withoutByteOrderMark(text).matchAll(IMAGE)) {
      if (this.#images.has(image) || this.#images.size >= MAX_IMAGES) continue;
      const repository = unknownRepositoryOf(this.#gateway.world.spec, image);
      this.#images.set(image, repository);
      this.#newStandIns.push(...this.#addStandIns([repository]));
    }
  }

  /** @returns the repositories that were not stand-ins before */
  #addStandIns(repositories: readonly (string | undefined)[]): string[] {
    const listed = new Set(standInListOf(this.#gateway.world.kernel.state).split('\n'));
    const added = [...new Set(repositories)].flatMap((name) => (name && !listed.has(name) ? name : []));
    const content = `${added.join('\n')}\n`;
    if (added.length > 0)
      injectCopy(this.#gateway, { type: 'append-file', host: 'laptop', path: STAND_IN_LIST, content });
    return added;
  }
}
