/** `kubectl edit`, nano and vi open the page's editor. This end of it writes the file, applies it, and keeps a draft of unsaved text. */
import type { Edit, SaveEdited } from '../../../platform/edit.ts';
import { fileNameOf } from '../../../platform/path.ts';
import { quote } from '../../../shell/laptop/bash-text.ts';
import { laptopPrompt } from '../../../shell/laptop/machine/laptop-prompt.ts';
import { type Remote, until } from '../../tutor/remote.ts';
import type { ShellPane } from '../../tutor/shell/shell-pane.ts';
import { applyProblems, isManifest, objectIn } from '../../tutor/text-editor/apply.ts';
import { openDocument, textToSave } from '../../tutor/text-editor/document.ts';
import { pageEditorWords } from '../../tutor/text-editor/page-words.ts';
import { aboutSaving, isAppliedOnClosing } from '../../tutor/text-editor/words.ts';
import type { AfterSaving, Editing, Offer } from '../messages.ts';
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
  readonly newline: string;
  readonly shell: ShellPane;
  readonly draftKey: string;
  readonly save: SaveEdited;
  readonly resolve: (text: string | undefined) => void;
}

const laptopHome = '/root';

export function editInTextBox(remote: () => Remote, drafts: Drafts): Edit {
  let open: OpenFile | undefined;
  /** What the page shows. While a file is applied, no command waits for it. */
  let shown: Editing | undefined;
  let count = 0;
  /** What the editor starts with when the command that we have typed opens it. */
  let expected: { readonly path: string; readonly news: Partial<Editing> } | undefined;
  const words = () => pageEditorWords[remote().language()];

  const show = (editing: Editing | undefined, news: Partial<Editing> = {}) => {
    shown = editing;
    send({ type: 'edit', editing: editing && { ...editing, ...news } });
  };

  const release = (file: OpenFile, result: string | undefined) => {
    open = undefined;
    file.resolve(result);
  };

  /** The learner can leave the lesson or stop the command while the editor is open. */
  const closeWhenAbandoned = async (file: OpenFile) => {
    await until(() => open !== file || remote().shell() !== file.shell || file.shell.isInterrupted);
    if (open !== file) return;
    release(file, undefined);
    show(undefined);
    if (drafts.get(file.draftKey) !== undefined) remote().say(words().draftKept(file.editing.name));
  };

  /** Types `nano FILE`; resolves when that has ended. */
  const openByCommand = async (shell: ShellPane, path: string, news: Partial<Editing>) => {
    const mine = { path, news };
    expected = mine;
    shell.submit(`nano ${quote(path)}`);
    await until(() => !shell.terminal.isBusy);
    if (expected !== mine) return;
    expected = undefined;
    if (!open) show(undefined);
  };

  /** The editor stays in the page meanwhile, so that it keeps its undo history if the file is refused. */
  const apply = async ({ editing, saved, shell }: OpenFile) => {
    const { terminal } = shell;
    const isGone = async () => {
      await until(() => !terminal.isBusy || open !== undefined);
      return open !== undefined || remote().shell() !== shell;
    };
    const end = () => open ?? show(undefined);
    show(editing, { isApplying: true });
    if (await isGone()) return end();
    const path = asTyped(editing.path, terminal.prompt);
    const line = `kubectl apply -f ${quote(path)}`;
    await remote().type(line);
    // The last output is of another command if one was typed ahead.
    if ((await isGone()) || remote().typed().at(-1) !== line) return end();
    const problems = applyProblems(openDocument(saved, path).text, terminal.lastOutput ?? '');
    if (problems.length === 0) return end();
    return openByCommand(shell, path, { id: editing.id, problems, notice: words().refused });
  };

  const saveAs = (file: OpenFile, text: string, after: AfterSaving) => {
    const { path } = file.editing;
    const written = textToSave(text, file.ended).replaceAll('\n', file.newline);
    const refused = file.save(written);
    const notice = aboutSaving(path, refused, remote().language());
    if (refused !== undefined) return show(file.editing, { problems: [{ message: notice, at: undefined }] });
    file.saved = written;
    if (text.endsWith('\n')) file.ended = text;
    file.editing = { ...file.editing, text };
    if (!isAppliedOnClosing(path)) file.untouched = text;
    drafts.set(file.draftKey, after === 'stay' && text !== file.untouched ? text : undefined);
    if (after === 'stay') return show(file.editing, { notice });
    release(file, written);
    if (after === 'apply' && !isAppliedOnClosing(path)) void apply(file);
    else show(undefined);
  };

  // A double click sends a second message after the file is closed.
  onMessage('saveEdited', ({ after, text }) => open && saveAs(open, text, after));
  onMessage('edited', ({ text }) => open && drafts.set(open.draftKey, text === open.untouched ? undefined : text));
  onMessage('closeEdited', () => {
    if (!open) return;
    drafts.set(open.draftKey, undefined);
    release(open, open.saved);
    show(undefined);
  });
  onMessage('openFile', async ({ mayCreate, path, pattern }) => {
    const shell = remote().shell();
    const offers: Offer[] = pattern === undefined ? [] : [{ kind: 'pattern', text: pattern }];
    if (open) {
      open.editing = { ...open.editing, calls: ++count };
      const news = isSameFile(open.editing.path, path) ? { offers } : { notice: words().closeFirst(open.editing.name) };
      return show(open.editing, news);
    }
    if (!shell || (!mayCreate && !(await exists(shell, path)))) return remote().say(words().noFile(path));
    // The second tap of a double tap opens nothing.
    if (!expected && !shown) await openByCommand(shell, path, { offers });
  });

  return (saved, path, _asked, save) =>
    new Promise((resolve) => {
      const shell = remote().shell();
      // A background job may ask for a second editor.
      if (!shell || open) return resolve(undefined);
      const { isYaml, newline, problems, text } = openDocument(saved, path);
      const news = expected && isSameFile(path, expected.path) ? expected.news : {};
      expected = undefined;
      const [machine = ''] = shell.terminal.prompt.split(':', 1);
      const isOnLaptop = laptopPrompt.startsWith(`${machine}:`) && !/^\s*ssh /.test(remote().typed().at(-1) ?? '');
      const editing: Editing = {
        id: news.id ?? ++count,
        calls: ++count,
        path,
        name: fileNameOf(path),
        // A text field of a browser turns every carriage return into a newline.
        text: text.replace(/\r\n?/g, '\n'),
        isYaml,
        canApply: news.id !== undefined || isAppliedOnClosing(path) || (isOnLaptop && isManifest(text, path)),
      };
      const draftKey = draftKeyOf(editing, machine, remote());
      const draft = drafts.get(draftKey) ?? editing.text;
      const offers: Offer[] = draft === editing.text ? [] : [{ kind: 'draft', text: draft }];
      // What `kubectl edit` shows again after a refusal is the learner's work.
      const isRefused = problems.length > 0;
      if (isRefused) drafts.set(draftKey, editing.text);
      const untouched = isRefused ? '' : editing.text;
      open = { editing, saved, untouched, ended: editing.text, newline, shell, draftKey, save, resolve };
      show(editing, { problems, ...news, offers: [...offers, ...(news.offers ?? [])] });
      void closeWhenAbandoned(open);
    });
}

/** The name of a temporary file differs between two edits of one object. */
function draftKeyOf({ path, text }: Editing, machine: string, remote: Remote): string {
  const place = remote.run()?.id ?? (remote.isInSandbox() ? 'sandbox' : 'exam');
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

/** @returns the path relative to the folder that the prompt names, if it is below it */
function asTyped(path: string, prompt: string): string {
  const folder = `${/:(.*)[$#] $/.exec(prompt)?.[1]?.replace(/^~/, laptopHome)}/`;
  return path.startsWith(folder) ? path.slice(folder.length).replace(/^-/, './-') : path;
}
