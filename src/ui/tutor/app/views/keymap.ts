/**
 * All key bindings of the tutor. The footer, the help and docs/KEYS.md are generated from this table. `places` says where a key works; the most
 * specific place wins. At the prompt every key that types or edits goes to the shell, and the words in `ui/tutor/core/tutor-words.ts` do the rest.
 * The X-ray and a replay stand beside the prompt, so they have no letters, and get their keys only while the line is empty.
 * Alt is never the only way, because a Mac's terminal types characters with it.
 */

import type { CommandId } from '../../../words/command-id.ts';
import type { PagerKey } from '../../prompt/pager/keys.ts';
import type { Text } from '../text/text.ts';

export type KeyContext = keyof Text['places'];
type Label = keyof Text['keys'];

/** Actions on the selection or the input line of the view on top. The dispatcher carries them out itself. */
export type ViewAction =
  | 'cancelFind'
  | 'escape'
  | 'followLink'
  | 'move'
  | 'nextPart'
  | 'pagerKey'
  | 'palette'
  | 'runMarked'
  | 'tab';

export type ActionId = CommandId | ViewAction;

export interface Binding {
  readonly keys: readonly string[];
  readonly action: ActionId;
  readonly places: readonly KeyContext[];
  /** Key of its name in the dictionaries. */
  readonly label: Label;
  /** The keys as shown on screen. */
  readonly shown: string;
  /** Order in the footer; without it, the key is only in the help. */
  readonly footer?: number | undefined;
}

/** An action that has a name in the dictionaries, or an action and the name that it has here. */
type Named = (ActionId & Label) | readonly [ActionId, Label];

/** One row of the table. @param keys  separated by spaces */
function bind(keys: string, shown: string, named: Named, places: readonly KeyContext[], footer?: number): Binding {
  const [action, label] = typeof named === 'string' ? [named, named] : named;
  return { keys: keys.split(' '), shown, action, places, footer, label };
}

const digits = '1 2 3 4 5 6 7 8 9';
const home: readonly KeyContext[] = ['welcome', 'list'];
const examPages: readonly KeyContext[] = ['examStart', 'examResult'];
/** Places where letters are short cuts, because nothing is typed there. */
const withLetters: readonly KeyContext[] = [...home, 'skills', 'trace', 'timeline', 'why', 'menu', 'window'];
const scrolling: readonly KeyContext[] = ['skills', 'trace', 'why', 'menu', 'window', ...examPages];
const typing: readonly KeyContext[] = ['prompt', 'exam', 'improvising'];
const finding: readonly KeyContext[] = ['filter', 'palette'];

export const keymap: readonly Binding[] = [
  bind('up down k j', '↑ ↓', ['move', 'choose'], home, 0),
  bind('enter', 'Enter', ['choose', 'open'], home, 1),
  bind('right', '→', 'unfold', home),
  bind('left', '←', 'fold', ['list']),
  bind('tab', 'Tab', 'list', ['welcome']),
  bind('x', 'x', 'breakWebsite', ['welcome']),
  bind('v', 'v', 'today', [...home, 'skills']),
  bind('h', 'h', 'skills', home),
  bind('n', 'n', 'recommended', home),
  bind('s', 's', 'sandbox', home),
  bind('i', 'i', 'incident', home),
  bind('P', 'P', 'project', home),
  bind('E', 'E', 'exam', home),
  bind('a', 'a', 'placement', home),
  bind('C', 'C', 'certificate', home),
  bind('S', 'S', 'sandboxMenu', home),
  bind('L', 'L', 'large', home),
  bind('W', 'W', ['word', 'glossary'], home),
  bind('D', 'D', ['discard', 'discardTalk'], ['list']),
  bind('esc q', 'Esc', ['listBack', 'close'], ['list'], 6),
  bind('q', 'q', 'quit', ['welcome'], 6),

  bind('left right tab shift+tab', '← →', 'skillArea', ['skills'], 1),
  bind('enter', '⏎', ['skillNext', 'open'], ['skills']),
  bind('p', 'p', 'skillPractice', ['skills'], 2),
  bind('n', 'n', ['recommended', 'skillLesson'], ['skills'], 3),
  bind('q esc', 'q', ['skillsBack', 'close'], ['skills'], 0),

  bind('esc', 'Esc', ['escape', 'leaveLesson'], ['prompt']),
  bind('f5', 'F5', 'hint', ['prompt']),
  bind('f6', 'F6', 'next', ['prompt', 'exam']),
  bind('f7', 'F7', 'takeCommand', ['prompt']),
  bind('f8', 'F8', 'pause', ['prompt', 'improvising', 'presented']),
  bind('f4', 'F4', 'zoom', [...typing, 'presented']),
  bind('pageup', 'PgUp', 'pageOutput', typing),
  bind('shift+left shift+right', '⇧← ⇧→', ['pageOutput', 'sideways'], [...typing, 'presented']),
  bind('alt+w', 'Alt-W', 'copy', typing),
  bind('alt+/', 'Alt-/', 'filter', typing),

  bind('enter', 'Enter', 'nextHop', ['replay']),
  bind('left right', '← →', 'stepReplay', ['replay']),
  bind('esc', 'Esc', 'endSlowly', ['replay', 'presented']),

  bind('left right', '← →', 'tab', ['xray'], 1),
  bind('up down', '↑ ↓', ['move', 'upDown'], ['xray'], 2),
  bind('enter', '⏎', ['followLink', 'open'], ['xray']),
  bind('tab shift+tab', 'Tab', 'nextPart', ['xray'], 3),
  bind('home end', 'Home End', ['move', 'ends'], ['xray']),
  bind('esc', 'Esc', 'close', ['xray'], 0),

  bind('t', 't', 'timeline', ['trace'], 8),
  bind('w', 'w', 'why', ['trace', 'timeline'], 17),
  bind('y', 'y', 'copy', ['trace']),
  bind('W', 'W', ['word', 'glossary'], ['trace'], 4),
  bind('space f8', '␣', 'pause', ['trace'], 5),
  bind('.', '.', 'oneEvent', ['trace'], 9),
  bind('>', '>', 'seek', ['trace'], 10),
  bind('+ =', '+', 'faster', ['trace'], 11),
  bind('-', '-', 'slower', ['trace'], 12),
  bind(',', ',', 'rewind', ['trace'], 13),
  bind('enter right', '⏎', ['menuChoose', 'choose'], ['menu'], 1),
  bind('q esc left', 'q', ['menuBack', 'close'], ['menu'], 0),
  bind('enter t', '⏎', 'toRoot', ['why'], 1),

  bind('left right', '← →', 'scrub', ['timeline'], 1),
  bind('up down', '↑ ↓', 'scrubToMark', ['timeline'], 2),
  bind('g', 'g', 'fork', ['timeline'], 3),
  bind('d', 'd', 'compare', ['timeline'], 4),
  bind('B', 'B', 'otherCourse', ['timeline'], 6),
  bind('shift+left shift+right pageup pagedown', '⇧← ⇧→', 'scrubFar', ['timeline'], 7),
  bind('home end', 'Home End', 'scrubToEnd', ['timeline']),
  bind('+ =', '+', 'timelineCloser', ['timeline'], 8),
  bind('-', '-', 'timelineWider', ['timeline'], 9),
  bind('q esc t enter', 'q', ['close', 'backToNow'], ['timeline'], 0),

  // The keys of less.
  bind('space f pagedown ctrl+f ctrl+v', '␣ f', ['pagerKey', 'pageDown'], ['pager']),
  bind('b pageup ctrl+b', 'b', ['pagerKey', 'pageUp'], ['pager']),
  bind('d ctrl+d', 'd', ['pagerKey', 'halfDown'], ['pager']),
  bind('u ctrl+u', 'u', ['pagerKey', 'halfUp'], ['pager']),
  bind('down j enter e ctrl+n', '↓ j ⏎', ['pagerKey', 'lineDown'], ['pager']),
  bind('up k y ctrl+p', '↑ k', ['pagerKey', 'lineUp'], ['pager']),
  bind('left right shift+left shift+right', '← →', ['pagerKey', 'leftRight'], ['pager']),
  bind('g home <', 'g Home', ['pagerKey', 'firstLine'], ['pager']),
  bind('G end > F', 'G End', ['pagerKey', 'lastLine'], ['pager']),
  bind('/ ?', '/ ?', ['pagerKey', 'searchText'], ['pager']),
  bind('n N', 'n N', ['pagerKey', 'nextMatch'], ['pager']),
  bind(':', ':', ['pagerKey', 'otherFile'], ['pager']),
  bind('-', '-', ['pagerKey', 'pagerOption'], ['pager']),
  bind('h H', 'h', 'help', ['pager']),
  bind('q Q esc ctrl+c', 'q', 'close', ['pager']),

  // Presentation remotes send PgDn and PgUp, and `b` or `.` for a black screen. No other letter changes the cluster in front of an audience.
  bind('space right enter pagedown f9', '␣', 'beatForward', ['presented'], 1),
  bind('left pageup f10', '←', 'beatBack', ['presented'], 3),
  bind('p', 'p', 'parts', ['presented', 'talkParts'], 4),
  bind('end', 'End', 'checkpoint', ['presented']),
  bind('home', 'Home', 'previousPart', ['presented']),
  bind('e', 'e', 'encore', ['presented']),
  bind('i alt+4', 'i', 'bigScreenPane', ['presented'], 2),
  bind('v alt+1 alt+2 alt+3', 'v', ['bigScreenPane', 'otherPane'], ['presented']),
  bind(digits, '1–9', 'vote', ['presented']),
  bind('f', 'f', 'faults', ['presented'], 5),
  bind('r', 'r', 'invite', ['presented']),
  bind('b .', 'b', 'blank', ['presented']),
  bind('+ =', '+', 'faster', ['presented']),
  bind('-', '-', 'slower', ['presented']),
  bind('q', 'q', 'leaveTalk', ['presented'], 6),
  bind('up down left right pageup pagedown', '↑ ↓', ['markPart', 'upDown'], ['talkParts'], 1),
  bind('enter space', '⏎', 'goToPart', ['talkParts'], 2),
  bind(digits, '1–9', 'goToPart', ['talkParts']),
  bind('q esc', 'q', ['parts', 'close'], ['talkParts'], 3),
  bind('f9', 'F9', 'beatForward', ['improvising'], 1),
  bind('f10', 'F10', 'beatBack', ['improvising'], 2),
  bind('esc', 'Esc', 'leaveShell', ['improvising'], 3),

  bind('enter', '⏎', 'examBegin', ['examStart'], 1),
  bind('C left right', 'C', 'examOther', ['examStart'], 2),
  bind('tab', 'Tab', 'examDomain', ['examStart'], 3),
  bind('+ =', '+', 'examLonger', ['examStart'], 4),
  bind('-', '-', 'examShorter', ['examStart'], 4),
  bind('r', 'r', 'examLast', ['examStart']),
  bind('D', 'D', ['discard', 'examReplace'], ['examStart']),
  bind('f7', 'F7', 'examFlag', ['exam']),
  bind('f9', 'F9', 'examEnd', ['exam']),
  bind('right n', '→', 'examNext', ['examResult'], 1),
  bind('left b', '←', 'examPrevious', ['examResult'], 4),
  bind('enter', '⏎', 'examReview', ['examResult'], 2),
  bind('o', 'o', 'examRepeat', ['examResult'], 3),
  bind('q esc', 'q', ['examClose', 'close'], examPages, 5),

  bind('up down k j', '↑ ↓', ['move', 'upDown'], scrolling),
  bind('up down ctrl+p ctrl+n', '↑ ↓', ['move', 'upDown'], [...finding, 'presented']),
  bind('home end', 'Home End', ['move', 'ends'], [...home, ...scrolling]),
  bind('pageup pagedown', 'PgUp PgDn', ['move', 'scroll'], ['anywhere']),
  bind('q esc', 'q', 'close', ['trace', 'why', 'window'], 0),
  bind('/', '/', ['filter', 'search'], home, 2),
  bind('/', '/', 'filter', ['trace', 'menu', 'window'], 16),
  bind(':', ':', 'palette', withLetters),
  bind('enter', '⏎', 'runMarked', finding, 1),
  bind('esc ctrl+c ctrl+g', 'Esc', 'cancelFind', finding, 4),
  bind('l', 'l', ['language', 'otherLanguage'], ['skills'], 5),
  bind('l', 'l', ['language', 'otherLanguage'], [...home, 'trace', 'timeline', 'why', 'menu', 'window', ...examPages]),
  bind('?', '?', 'help', [...withLetters, ...examPages, 'presented'], 6),
  bind('enter', '⏎', 'fullHelp', ['window'], 1),
  bind('f1', 'F1', 'help', ['anywhere']),
  bind('f2', 'F2', ['language', 'otherLanguage'], ['anywhere']),
  bind('f3', 'F3', 'palette', ['anywhere']),
  bind('ctrl+q', 'Ctrl-Q', 'quit', ['anywhere']),
  bind('ctrl+c', 'Ctrl-C', 'quit', [...withLetters, ...examPages, 'presented', 'talkParts']),
];

/** @returns the binding of `key` in `place`, if any */
export function bindingFor(key: string, place: KeyContext, bindings = keymap): Binding | undefined {
  return (
    bindings.find((binding) => binding.places.includes(place) && binding.keys.includes(key)) ??
    bindings.find((binding) => binding.places.includes('anywhere') && binding.keys.includes(key))
  );
}

/** @param text  what the key types */
export function pagerKeyOf(name: string, text = ''): PagerKey {
  return { name, text, move: bindingFor(name, 'pager')?.label };
}

/** @returns the bindings for the footer, in order */
export function footerBindings(place: KeyContext): readonly Binding[] {
  return keymap
    .filter((binding) => binding.footer !== undefined && binding.places.includes(place))
    .sort((a, b) => (a.footer ?? 0) - (b.footer ?? 0));
}
