/** The learner's files of the open project: which folder they are in, and which of them are the project's. */

import type { Project, ProjectFiles, Projects } from '../../../../../lessons/format/lesson/project.ts';
import { filesOfTexts } from '../../../../../lessons/projects/files.ts';
import { hasManifestEnding } from '../../../../../lessons/projects/manifests.ts';
import type { OutsideCommand } from '../../../../../lessons/projects/outside-command.ts';
import { type FileRule, fileRuleOf, ownFiles } from '../../../../../lessons/projects/own-files.ts';
import { folderOfProject } from '../../../../../lessons/projects/project-folder.ts';
import { isHidden, type SharedFiles, type SharedFolder } from '../../../../../platform/shared-folder.ts';
import { memoizeLast } from '../../../../../sim/lib/memoize-last.ts';
import { ProjectStore } from '../../../saving/projects/project-store.ts';
import type { FolderAccess } from '../../../saving/projects/project-work.ts';
import { RecordFile } from '../../../saving/projects/record-file.ts';

export interface FilesOptions extends FolderAccess {
  /** Where the progress is kept. */
  readonly directory: string;
  readonly projects: Projects;
  /** Takes the place of the project's script, in its trials and in the learner's own cluster. */
  readonly command?: OutsideCommand | undefined;
  /** All projects of one tutor share it. `chosenFor` is the id of the project for which the learner has chosen the folder. */
  readonly series: { folder?: SharedFolder | undefined; chosenFor?: string | undefined };
}

export class LearnerFiles {
  readonly store: ProjectStore;
  /** The project's manifests in the folder of the command, as of the last `readBesideCommand`. */
  besideCommand: ProjectFiles = {};
  readonly #id: string;
  readonly #rule: FileRule;
  readonly #options: FilesOptions;
  readonly #own = memoizeLast<SharedFiles>();
  #offer: { readonly folder: SharedFolder; readonly given: SharedFolder } | undefined;

  constructor(id: string, project: Project, options: FilesOptions) {
    this.store = new ProjectStore(options.files, options.directory, id);
    this.#id = id;
    this.#rule = fileRuleOf(project, options.projects);
    this.#options = options;
  }

  /** The project's files. */
  get own(): SharedFiles {
    const { files } = this.store;
    return this.#own([files], () => ownFiles(this.#rule, files));
  }

  /** The files that a cluster gets. With a command, these are only manifests, and those in its folder win. */
  get used(): SharedFiles {
    if (!this.hasCommand) return this.own;
    return new Map([...[...this.own].filter(([path]) => hasManifestEnding(path)), ...filesOfTexts(this.besideCommand)]);
  }

  get hasCommand(): boolean {
    return this.#options.command !== undefined;
  }

  get visiblePaths(): string[] {
    return [...this.store.files.keys()].filter((path) => !isHidden(path));
  }

  /** The path of the remembered folder, until the learner has said whether to go on in it. */
  get offered(): string | undefined {
    return this.#offer?.folder.path;
  }

  readBesideCommand(): void {
    this.besideCommand = this.#options.command?.read(this.#rule.names.filter(hasManifestEnding)) ?? {};
  }

  /** Uses the tutor's folder, or offers the one that this project remembers. */
  async findFolder(): Promise<void> {
    const { directory, files, openFolder, projects, series } = this.#options;
    const given = series.folder;
    const remembered = this.store.rememberedFolder;
    if (given && (series.chosenFor === this.#id || remembered === undefined || remembered.given === given.path)) {
      const isResident = (id: string) => new RecordFile(files, directory, id).read().folder?.path === given.path;
      this.#use(folderOfProject(given, this.#id, projects, projects.ids.filter(isResident)), given);
    } else if (remembered && openFolder) {
      const folder = await openFolder(remembered.path);
      const content = folder.read();
      if ('cause' in content) this.store.notify({ kind: 'lostFolder', problem: content });
      else this.#offer = { folder, given: folder.open(remembered.given) };
    }
  }

  answerOffer(isAccepted: boolean): void {
    if (this.#offer && isAccepted) {
      this.#use(this.#offer.folder, this.#offer.given);
      Object.assign(this.#options.series, { folder: this.#offer.given, chosenFor: this.#id });
    }
    this.#offer = undefined;
  }

  /** Says which files the project uses if its folder has others too, and reminds the learner of copies that wait to be compared. */
  introduce(): void {
    const { own, store, visiblePaths } = this;
    const copies = visiblePaths.filter((path) => /\.other-\d+$/.test(path));
    if (store.folder && own.size > 0 && visiblePaths.length > own.size)
      store.notify({ kind: 'own', paths: [...own.keys()] });
    if (copies.length > 0) store.notify({ kind: 'otherVersions', paths: copies });
  }

  #use(folder: SharedFolder, given: SharedFolder): void {
    if (folder.path !== given.path) this.store.notify({ kind: 'subfolder', path: folder.path });
    this.store.switchTo(folder, given.path, this.#rule);
  }
}
