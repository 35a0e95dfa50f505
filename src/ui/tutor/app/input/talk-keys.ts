/** Keys whose meaning in a talk depends on the moment. A speaker may have only a clicker, which sends PgDn, so no place may keep that key for ever. */
import { rowsInView } from '../../prompt/pager/pager.ts';
import type { Tutor } from '../tutor.ts';
import { bindingFor, type KeyContext } from './keymap.ts';

/** @returns undefined if the key has its usual meaning */
export function commandInTalk(tutor: Tutor, place: KeyContext, key: string): 'beatForward' | 'stopCommand' | undefined {
  const { shell, talk } = tutor;
  if (!talk || !shell || tutor.model().screen !== 'talk') return undefined;
  if (key === 'pagedown') return isAtEnd(tutor, place) ? 'beatForward' : undefined;
  const isActing = shell.terminal.isBusy || talk.getSnapshot().hasTag('acting');
  const wouldQuit = bindingFor(key, place)?.action === 'quit';
  return key === 'ctrl+c' && wouldQuit && isActing ? 'stopCommand' : undefined;
}

/** Whether PgDn has nothing more to show here, and no typed text would be lost. */
function isAtEnd({ shell, state: { document } }: Tutor, place: KeyContext): boolean {
  const { editor, pager, scrollback } = shell?.terminal ?? {};
  if (place === 'improvising') return editor?.line === '' && scrollback?.offset === 0;
  if (place === 'pager' && pager) return (rowsInView(pager).at(-1)?.line ?? 0) >= pager.text.lines.length - 1;
  if (place !== 'editor' || !document) return false;
  return document.text === document.saved.text && !document.text.slice(document.cursor).trimEnd().includes('\n');
}
