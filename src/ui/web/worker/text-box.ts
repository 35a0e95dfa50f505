/** `kubectl edit`, nano and vi open the page's editor. This end of it writes the file, applies it, and keeps a draft of unsaved text. */

import { applyProblems } from '../../../lessons/run/manifests/refusals.ts';
import type { Edit, SaveEdited } from '../../../platform/edit.ts';
import { fileNameOf } from '../../../platform/path.ts';
import { isSameLogin, laptopPlace, type ShellPlace } from '../../../shell/laptop/terminals/place.ts';
import { quote } from '../../../shell/laptop/text/bash-text.ts';
import { type Remote, until } from '../../tutor/modes/workspaces/remote.ts';
import type { ShellPane } from '../../tutor/prompt/shell/shell-pane.ts';
import { openDocument, textToSave } from '../../tutor/prompt/text-editor/document.ts';
import { isManifest, objectIn } from '../../tutor/prompt/text-editor/manifest-files.ts';
import { aboutSaving, isAppliedOnClosing } from '../../tutor/prompt/text-editor/words.ts';
import type { AfterSaving, Editing, Offer } from '../frame/messages.ts';
import { pageEditorWords } from '../words/editor-words.ts';
import type { Drafts } from './drafts.ts';
import { onMessage, send } from './scope.ts';

/** A file for which a command waits. */
interface OpenFile {
  editing: Editing;
  /** As the machine has it, with its own line ends. */
  saved: string;
  /** The text without the learner's work. For `kubectl edit` a saved text is still work, because it is not applied yet. */
  untouched: string;
  /** The last text, opened or saved, in which the editor showed a final newline. */
  ended: string;
  /** The text in the editor, once the learner has typed. */
  typed?: string;
  readonly newline: string;
  readonly shell: ShellPane;
  readonly draftKey: string;
  readonly save: SaveEdited;
  readonly resolve: (text: string | undefined) => void;
}

/** @param isInProject  a project applies its files itself when the editor closes */
export function editInTextBox(remote: () => Remote, drafts: Drafts, isInProject: () => boolean): Edit {
  const box = new TextBox(remote, drafts, isInProject);
  onMessage('saveEdited', ({ after, text }) => box.save(text, after));
  onMessage('edited', ({ text }) => box.keepDraft(text));
  onMessage('finishEdited', () => box.finish());
  onMessage('closeEdited', () => box.close());
  onMessage('openFile', ({ mayCreate, path, pattern }) => box.openFromPage(path, pattern, mayCreate === true));
  return (saved, path, _asked, save) => new Promise((resolve) => box.openForCommand(saved, path, save, resolve));
}

class TextBox {
  readonly #remote: () => Remote;
  readonly #drafts: Drafts;
  readonly #isInProject: () => boolean;
  #open: OpenFile | undefined;
  /** The file that the page shows. While a file is applied, no command waits for it. */
  #shown: Editing | undefined;
  #lastId = 0;
  /** The editor starts with these notices and offers when the command that we have typed opens it. */
  #expected: { readonly path: string; readonly news: Partial<Editing> } | undefined;

  constructor(remote: () => Remote, drafts: Drafts, isInProject: () => boolean) {
    this.#remote = remote;
    this.#drafts = drafts;
    this.#isInProject = isInProject;
  }

  /** The learner has clicked on a file's name. */
  async openFromPage(path: string, pattern: string | undefined, mayCreate: boolean): Promise<void> {
    const shell = this.#remote().shell();
    const offers: Offer[] = pattern === undefined ? [] : [{ kind: 'pattern', text: pattern }];
    if (this.#open) {
      const editing = { ...this.#open.editing, calls: ++this.#lastId };
      this.#open.editing = editing;
      this.#show(
        editing,
        isSameFile(editing.path, path) ? { offers } : { notice: this.#words.closeFirst(editing.name) },
      );
    } else if (!shell || (!mayCreate && !(await exists(shell, path)))) this.#remote().say(this.#words.noFile(path));
    // The second tap of a double tap opens nothing.
    else if (!this.#expected && !this.#shown) await this.#typeNano(shell, path, { offers });
  }

  openForCommand(saved: string, path: string, save: SaveEdited, resolve: OpenFile['resolve']): void {
    const remote = this.#remote();
    const shell = remote.shell();
    // A background job may ask for a second editor.
    if (!shell || this.#open) {
      resolve(undefined);
      return;
    }
    const opened = openDocument(saved, path);
    const { isYaml, newline, problems, text } = remote.adviseOn(opened);
    const news = this.#expected && isSameFile(path, this.#expected.path) ? this.#expected.news : {};
    this.#expected = undefined;
    const { place, prompt } = shell.terminal;
    const machine = place.kind === 'machine' ? `${place.user}@${place.host}` : prompt;
    const isOnLaptop = isSameLogin(place, laptopPlace) && !/^\s*ssh /.test(remote.typed().at(-1) ?? '');
    const needsApply = isOnLaptop && isManifest(text, path) && !this.#isInProject();
    const editing: Editing = {
      id: news.id ?? ++this.#lastId,
      calls: ++this.#lastId,
      path,
      name: fileNameOf(path),
      // A text field of a browser turns every carriage return into a newline.
      text: text.replace(/\r\n?/g, '\n'),
      isYaml,
      canApply: news.id !== undefined || isAppliedOnClosing(path) || needsApply,
    };
    const draftKey = draftKeyOf(editing, machine, remote);
    const draft = this.#drafts.get(draftKey) ?? editing.text;
    const offers: Offer[] = draft === editing.text ? [] : [{ kind: 'draft', text: draft }];
    // The text that `kubectl edit` shows again after a refusal is the learner's work.
    const isRefused = opened.problems.length > 0;
    if (isRefused) this.#drafts.set(draftKey, editing.text);
    const untouched = isRefused ? '' : editing.text;
    this.#open = { editing, saved, untouched, ended: editing.text, newline, shell, draftKey, save, resolve };
    this.#show(editing, {
      ...news,
      problems: problems.length > 0 ? problems : (news.problems ?? []),
      offers: [...offers, ...(news.offers ?? [])],
    });
    void this.#closeWhenAbandoned(this.#open);
  }

  keepDraft(text: string): void {
    if (!this.#open) return;
    this.#open.typed = text;
    this.#drafts.set(this.#open.draftKey, text === this.#open.untouched ? undefined : text);
  }

  finish(): void {
    const { editing, typed } = this.#open ?? {};
    if (editing && typed !== undefined && !isAppliedOnClosing(editing.path)) this.save(typed, 'close');
  }

  save(text: string, after: AfterSaving): void {
    const file = this.#open;
    // A double click sends a second message after the file is closed.
    if (!file) return;
    const { path } = file.editing;
    const written = textToSave(text, file.ended).replaceAll('\n', file.newline);
    const refused = file.save(written);
    const notice = aboutSaving(path, refused, this.#remote().language());
    if (refused !== undefined) {
      this.#show(file.editing, { problems: [{ message: notice, at: undefined }] });
      return;
    }
    file.saved = written;
    if (text.endsWith('\n')) file.ended = text;
    file.editing = { ...file.editing, text };
    if (!isAppliedOnClosing(path)) file.untouched = text;
    this.#drafts.set(file.draftKey, after === 'stay' && text !== file.untouched ? text : undefined);
    if (after === 'stay') {
      this.#show(file.editing, { notice });
      return;
    }
    this.#release(file, written);
    if (after === 'apply' && !isAppliedOnClosing(path)) void this.#apply(file);
    else this.#show(undefined);
  }

  close(): void {
    if (!this.#open) return;
    this.#drafts.set(this.#open.draftKey, undefined);
    this.#release(this.#open, this.#open.saved);
    this.#show(undefined);
  }

  get #words() {
    return pageEditorWords[this.#remote().language()];
  }

  #show(editing: Editing | undefined, news: Partial<Editing> = {}): void {
    this.#shown = editing;
    send({ type: 'edit', editing: editing && { ...editing, ...news } });
  }

  #hideUnlessOpen(): void {
    if (!this.#open) this.#show(undefined);
  }

  /** Lets the waiting command continue. */
  #release(file: OpenFile, result: string | undefined): void {
    this.#open = undefined;
    file.resolve(result);
  }

  /** The learner can leave the lesson or stop the command while the editor is open. */
  async #closeWhenAbandoned(file: OpenFile): Promise<void> {
    await until(() => this.#open !== file || this.#remote().shell() !== file.shell || file.shell.isInterrupted);
    if (this.#open !== file) return;
    this.#release(file, undefined);
    this.#show(undefined);
    if (this.#drafts.get(file.draftKey) !== undefined) this.#remote().say(this.#words.draftKept(file.editing.name));
  }

  /** Types `nano FILE`; resolves when that command has ended. */
  async #typeNano(shell: ShellPane, path: string, news: Partial<Editing>): Promise<void> {
    const expected = { path, news };
    this.#expected = expected;
    shell.submit(`nano ${quote(path)}`);
    await until(() => !shell.terminal.isBusy);
    if (this.#expected !== expected) return;
    this.#expected = undefined;
    this.#hideUnlessOpen();
  }

  /** The editor stays in the page meanwhile, so that it keeps its undo history if the file is refused. */
  async #apply({ editing, saved, shell }: OpenFile): Promise<void> {
    const { terminal } = shell;
    const isGone = async () => {
      await until(() => !terminal.isBusy || this.#open !== undefined);
      return this.#open !== undefined || this.#remote().shell() !== shell;
    };
    this.#show(editing, { isApplying: true });
    if (await isGone()) return this.#hideUnlessOpen();
    const path = asTyped(editing.path, terminal.place);
    const line = `kubectl apply -f ${quote(path)}`;
    await this.#remote().type(line);
    // The last output is of another command if one was typed ahead.
    if ((await isGone()) || this.#remote().typed().at(-1) !== line) return this.#hideUnlessOpen();
    const problems = applyProblems(openDocument(saved, path).text, terminal.lastOutput ?? '');
    if (problems.length === 0) return this.#hideUnlessOpen();
    return this.#typeNano(shell, path, { id: editing.id, problems, notice: this.#words.refused });
  }
}

/** The name of a temporary file differs between two edits of one object. */
function draftKeyOf({ path, text }: Editing, machine: string, remote: Remote): string {
  const run = remote.run();
  // The exercises of a series have the same `id`.
  const place = remote.examTask() ?? run?.extension?.exercise?.id ?? run?.id ?? 'sandbox';
  const file = isAppliedOnClosing(path) ? objectIn(text) || path.replace(/-\d+(?=(\.\w+)?$)/, '') : path;
  return [place, machine, file].join(' ');
}

function isSameFile(absolute: string, typed: string): boolean {
  return absolute === typed || absolute.endsWith(`/${typed.replace(/^[.~]\//, '')}`);
}

async function exists(shell: ShellPane, path: string): Promise<boolean> {
  const line = `cat ${path}`;
  const { candidates, from } = await shell.complete(line, line.length);
  return candidates.includes(line.slice(from));
}

/** @returns the path relative to the shell's directory, if it is below it */
function asTyped(path: string, place: ShellPlace): string {
  if (place.kind !== 'machine' || !path.startsWith(`${place.directory}/`)) return path;
  return path.slice(place.directory.length + 1).replace(/^-/, './-');
}
