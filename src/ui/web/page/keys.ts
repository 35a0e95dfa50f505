/** The tutor's short cuts. A key that means something to the focused element stays with the browser. */
import type { Host, PageState } from '../view/parts/host.ts';
import { keyName } from '../view/parts/key-name.ts';
import { moveInRows } from './row-keys.ts';

const scrolling = /^(up|down|pageup|pagedown|home|end)$/;
/** The slider of a replay leaves all other keys to the tutor, such as Enter and Esc. */
const sliding = /^(left|right|up|down|home|end|tab|shift\+tab)$/;

export function listenForKeys({ act, ask }: Host, now: () => PageState): void {
  /** A view's letters are short cuts only for one who came by keyboard. After a click in the pane, they still type at the prompt. */
  let isInView = false;
  addEventListener('focusin', ({ target }) => {
    isInView = target instanceof Element && target.matches('.pane .view :focus-visible');
  });
  addEventListener('focusout', () => {
    isInView = false;
  });
  addEventListener('keydown', (event) => {
    const { dialog, editing, frame } = now();
    const name = keyName(event);
    const isOn = (selector: string) => event.target instanceof Element && event.target.matches(selector);
    if (event.defaultPrevented || dialog) return;
    // The editor lets PgDn pass at the end of its text, so a clicker can go on.
    const isClicker = name === 'pagedown' && frame.talk !== undefined;
    if (isOn('.editor-slot *') && !/^(f\d+|alt\+\d)$/.test(name) && !isClicker) return;
    if (frame.pager && !frame.sheet && !/^f\d+$/.test(name)) return;
    const hasDialog = frame.sheet !== undefined || (frame.view !== undefined && !frame.pane && !frame.talk?.speaker);
    const isPresenting = !hasDialog && frame.talk?.speaker !== undefined && frame.talk.layout !== 'improvise';
    const isForBrowser =
      (isOn('.sc-hops input') ? sliding.test(name) : isOn('input, textarea') && !/^(f\d+|alt\+.)$/.test(name)) ||
      (isOn('a, button, summary, [role=button], [role=switch]') && /^(enter|space)$/.test(name)) ||
      (name === 'esc' && hasDialog) ||
      (scrolling.test(name) && isOn('.view .content') && !isPresenting);
    if (!hasDialog && moveInRows(name)) event.preventDefault();
    else if (isInView && frame.pane?.keys.includes(name) && !isForBrowser) {
      event.preventDefault();
      act({ kind: 'viewKey', name });
    } else if (frame.keys?.includes(name) && !isForBrowser) {
      event.preventDefault();
      if (!(isPresenting && /^(space|right|pagedown|enter)$/.test(name) && scrollOn())) act({ kind: 'key', name });
    } else if (name === 'f10') {
      event.preventDefault();
      ask({ kind: 'menu' });
    } else if (!hasDialog && !editing && !isForBrowser && (name.length === 1 || name === 'enter')) {
      // As in the terminal, typing always goes to the prompt.
      const prompt = document.querySelector<HTMLElement>('.prompt textarea');
      prompt?.focus();
      if (!prompt || name !== 'enter') return;
      event.preventDefault();
      act({ kind: 'key', name });
    }
  });
  guardAgainstClosing(now);
}

/** A speaker's remote has only one key, so it shows the rest of a long output first. @returns whether there was any */
function scrollOn(): boolean {
  return [...document.querySelectorAll('.output')].some((pane) => {
    const before = pane.scrollTop;
    pane.scrollTop += 0.85 * pane.clientHeight;
    return pane.scrollTop - before > 24;
  });
}

/** Ctrl-W deletes a word in a shell, but closes the tab in a browser. A page can only have the browser ask first. */
function guardAgainstClosing(now: () => PageState): void {
  let isControlDown = false;
  const note = (event: Event) => {
    isControlDown = event instanceof KeyboardEvent && event.ctrlKey && event.target instanceof HTMLTextAreaElement;
  };
  for (const type of ['keydown', 'keyup', 'blur']) addEventListener(type, note, true);
  addEventListener('beforeunload', (event) => {
    const { ended, frame, hasStorageFailed, isEmbedded } = now();
    // A reader of a post is not held up by its embed, whose storage the browser often forbids.
    const wouldLoseWork = hasStorageFailed && !ended && (!isEmbedded || frame.work?.screen === 'exam');
    if (isControlDown || wouldLoseWork) event.preventDefault();
  });
}
