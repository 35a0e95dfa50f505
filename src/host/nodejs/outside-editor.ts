/** The user's own editor, for `vi` and `kubectl edit`. The code that runs it is loaded later, to keep the first frame fast. */

import type { OutsideEditor } from '../../platform/outside-editor.ts';
import { lendKeyboard } from './device.ts';
import { chosenEditor, defaultEditor, type Environment, firstInstalled, installedVi } from './editor/choose-editor.ts';

/** @param directory  for the temporary copy: the tutor's state directory */
export function createOutsideEditor(directory: string, environment: Environment): OutsideEditor {
  const own = chosenEditor(environment);
  const namedLines = new Set<string>();
  let hasExplainedVi = false;
  let closing = new AbortController();
  let found: { readonly vi: string | undefined } | undefined;
  /** Editors take turns, because a background job or a pipeline may ask for a second one. */
  let last: Promise<unknown> = Promise.resolve();

  const commandFor = (asked: string | undefined) =>
    own ??
    firstInstalled(asked === 'nano' || asked === 'vim' ? [asked] : [], environment) ??
    defaultEditor(environment);

  const edit: OutsideEditor['edit'] = async (text, path, asked, save = () => undefined, vimrc = undefined) => {
    closing = new AbortController();
    const { signal } = closing;
    const installed = commandFor(asked);
    const command = installed ?? 'vi';
    const isViByDefault = !own && installed?.includes('vi') === true;
    if (isViByDefault && asked === 'nano') outside.tell('noNano', command);
    const about = isViByDefault && !hasExplainedVi ? outside.aboutVi() : '';
    hasExplainedVi ||= isViByDefault;
    const { editCopy } = await import('./editor/edit-copy.ts');
    const launch = { about, command, directory, environment, signal, vimrc: vimrc?.text ?? '' };
    const { saved, leftOutLines } = await editCopy({ path, save, text }, launch, outside);
    const lines = leftOutLines.filter((line) => !namedLines.has(line));
    for (const line of lines) namedLines.add(line);
    if (lines.length > 0) vimrc?.onLeftOut(lines);
    return saved;
  };

  const outside: OutsideEditor = {
    handOver: (action) => (process.stdin.isTTY ? lendKeyboard(action) : action()),
    tell: () => {},
    aboutVi: () => '',
    wants: (asked = 'editor') => asked === 'vi' || asked === 'vim' || (asked === 'editor' && Boolean(own)),
    chosenOrVi() {
      found ??= { vi: installedVi(environment) };
      return own ?? found.vi;
    },
    edit(...request) {
      const saved = Promise.allSettled([last]).then(() => edit(...request));
      last = saved;
      return saved;
    },
    close: () => closing.abort(),
  };
  return outside;
}
