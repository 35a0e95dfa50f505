/**
 * All key bindings of the tutor. The footer, the help and docs/KEYS.md are generated from this table. `places` says where a key works; the most
 * specific place wins.
 */

import type { Text } from '../../tutor/text/en.ts';
import { presenterKeys } from './presenter-keys.ts';

export type Place =
  | 'anywhere'
  | 'exam'
  | 'examResult'
  | 'examShell'
  | 'examStart'
  | 'filter'
  | 'home'
  | 'lesson'
  | 'map'
  | 'menu'
  | 'overlay'
  | 'palette'
  | 'presented'
  | 'question'
  | 'reading'
  | 'shell'
  | 'timeline'
  | 'why'
  | 'xray';

export type ActionId =
  | 'answer'
  | 'attach'
  | 'back'
  | 'beatBack'
  | 'beatForward'
  | 'blank'
  | 'cancelFind'
  | 'certificate'
  | 'checkpoint'
  | 'clockFaster'
  | 'closeUp'
  | 'clockPause'
  | 'clockRewind'
  | 'clockSeek'
  | 'clockSlower'
  | 'clockStep'
  | 'copy'
  | 'compare'
  | 'down'
  | 'exam'
  | 'examBegin'
  | 'examClose'
  | 'examEnd'
  | 'examFlag'
  | 'examLonger'
  | 'examNext'
  | 'examOther'
  | 'examPrevious'
  | 'examRepeat'
  | 'examShorter'
  | 'faults'
  | 'filter'
  | 'focusNext'
  | 'focusPane'
  | 'focusPrevious'
  | 'focusShell'
  | 'fork'
  | 'help'
  | 'hint'
  | 'invite'
  | 'language'
  | 'large'
  | 'leaveShell'
  | 'leaveTalk'
  | 'leaveTimeline'
  | 'map'
  | 'menuBack'
  | 'menuChoose'
  | 'menuMove'
  | 'markLeft'
  | 'markRight'
  | 'nextStep'
  | 'nextTab'
  | 'open'
  | 'otherCourse'
  | 'pageDown'
  | 'pageUp'
  | 'palette'
  | 'peek'
  | 'placement'
  | 'previousStep'
  | 'previousTab'
  | 'quit'
  | 'restart'
  | 'review'
  | 'runMarked'
  | 'sandbox'
  | 'sandboxMenu'
  | 'scrub'
  | 'scrubFar'
  | 'scrubToEnd'
  | 'scrubToMark'
  | 'takeCommand'
  | 'glossary'
  | 'settings'
  | 'sideways'
  | 'stagePane'
  | 'timeline'
  | 'timelineCloser'
  | 'timelineWider'
  | 'toEnd'
  | 'toStart'
  | 'tab'
  | 'undo'
  | 'toRoot'
  | 'up'
  | 'vote'
  | 'why'
  | 'whyMove'
  | 'xray'
  | 'zoom';

export interface Binding {
  readonly keys: readonly string[];
  readonly action: ActionId;
  readonly places: readonly Place[];
  /** Key of its name in the dictionaries. */
  readonly label: keyof Text['keys'];
  /** The keys as shown on screen. */
  readonly shown: string;
  /** Order in the footer; without it, the key is only in the help. */
  readonly footer?: number;
}

const viewing: readonly Place[] = ['lesson', 'map', 'xray'];
/** Places where letters are shortcuts, because nothing is typed there. */
const withLetters: readonly Place[] = ['home', ...viewing, 'overlay', 'timeline', 'why', 'menu'];
/** Reading a lesson: arrows scroll the text, and letters go to the shell. */
const besideShell: readonly Place[] = ['reading', 'question'];
/** Places where letters are typed into the shell, so that no binding may be a character. */
const withShell: readonly Place[] = [...besideShell, 'shell'];
/** Pages of the practice exam on which letters are shortcuts. */
const inExam: readonly Place[] = ['examStart', 'exam', 'examResult'];
/** Places where Home and End scroll a list or text. */
const withEnds: readonly Place[] = ['home', 'lesson', 'overlay', ...besideShell, ...inExam];
const finding: readonly Place[] = ['filter', 'palette'];

export const keymap: readonly Binding[] = [
  ...presenterKeys,
  { keys: ['enter'], action: 'open', places: ['home', 'map', 'xray'], label: 'open', shown: '⏎', footer: 1 },
  {
    keys: ['up', 'k'],
    action: 'up',
    places: ['home', 'lesson', 'map', 'overlay', 'xray', ...inExam],
    label: 'up',
    shown: '↑',
  },
  {
    keys: ['down', 'j'],
    action: 'down',
    places: ['home', 'lesson', 'map', 'overlay', 'xray', ...inExam],
    label: 'down',
    shown: '↓',
  },
  { keys: ['up'], action: 'up', places: besideShell, label: 'up', shown: '↑' },
  { keys: ['down'], action: 'down', places: besideShell, label: 'down', shown: '↓' },
  { keys: ['v'], action: 'review', places: ['home'], label: 'review', shown: 'v', footer: 3 },
  { keys: ['a'], action: 'placement', places: ['home'], label: 'placement', shown: 'a', footer: 4 },
  { keys: ['C'], action: 'certificate', places: ['home'], label: 'certificate', shown: 'C', footer: 5 },
  { keys: ['E'], action: 'exam', places: ['home'], label: 'exam', shown: 'E', footer: 6 },
  { keys: ['e'], action: 'closeUp', places: ['map'], label: 'closeUp', shown: 'e', footer: 2 },
  { keys: ['left'], action: 'markLeft', places: ['map'], label: 'left', shown: '←' },
  { keys: ['right'], action: 'markRight', places: ['map'], label: 'right', shown: '→' },
  {
    keys: ['L'],
    action: 'large',
    places: ['home', 'lesson', 'map', 'xray'],
    label: 'large',
    shown: 'L',
    footer: 15,
  },
  { keys: ['s'], action: 'sandbox', places: ['home'], label: 'sandbox', shown: 's', footer: 2 },
  {
    keys: ['1', '2', '3', '4', '5', '6', '7', '8', '9'],
    action: 'answer',
    places: ['question', 'lesson'],
    label: 'answer',
    shown: '1–9',
    footer: 1,
  },
  {
    keys: ['1', '2', '3', '4', '5', '6', '7', '8', '9'],
    action: 'tab',
    places: ['xray'],
    label: 'tab',
    shown: '1–9',
    footer: 2,
  },
  { keys: ['right'], action: 'nextTab', places: ['xray'], label: 'nextTab', shown: '→', footer: 3 },
  { keys: ['left'], action: 'previousTab', places: ['xray'], label: 'previousTab', shown: '←' },
  { keys: ['i', 'enter'], action: 'focusShell', places: ['lesson', 'exam'], label: 'shell', shown: '⏎', footer: 2 },
  { keys: ['enter'], action: 'focusShell', places: besideShell, label: 'shell', shown: '⏎' },
  { keys: ['n', 'right', 'f6'], action: 'nextStep', places: ['lesson'], label: 'nextStep', shown: 'n', footer: 1 },
  { keys: ['right', 'f6'], action: 'nextStep', places: besideShell, label: 'nextStep', shown: '→', footer: 2 },
  { keys: ['f6'], action: 'nextStep', places: ['shell'], label: 'nextStep', shown: 'F6', footer: 2 },
  { keys: ['b', 'left'], action: 'previousStep', places: ['lesson'], label: 'previousStep', shown: 'b', footer: 8 },
  { keys: ['left'], action: 'previousStep', places: besideShell, label: 'previousStep', shown: '←', footer: 8 },
  { keys: ['h', 'f5'], action: 'hint', places: ['lesson'], label: 'hint', shown: 'h', footer: 3 },
  { keys: ['f5'], action: 'hint', places: withShell, label: 'hint', shown: 'F5', footer: 3 },
  { keys: ['u'], action: 'undo', places: ['lesson'], label: 'undo', shown: 'u', footer: 8 },
  { keys: ['p'], action: 'peek', places: ['lesson'], label: 'peek', shown: 'p' },
  { keys: ['c', 'f7'], action: 'takeCommand', places: ['lesson'], label: 'takeCommand', shown: 'c', footer: 2 },
  { keys: ['f7'], action: 'takeCommand', places: withShell, label: 'takeCommand', shown: 'F7', footer: 2 },
  {
    keys: ['esc'],
    action: 'leaveShell',
    places: [...withShell, 'examShell'],
    label: 'leaveShell',
    shown: 'Esc',
    footer: 1,
  },
  { keys: ['f8'], action: 'clockPause', places: withShell, label: 'pause', shown: 'F8', footer: 4 },
  { keys: ['space', 'f8'], action: 'clockPause', places: viewing, label: 'pause', shown: '␣', footer: 5 },
  { keys: ['.'], action: 'clockStep', places: viewing, label: 'step', shown: '.', footer: 9 },
  { keys: ['>'], action: 'clockSeek', places: viewing, label: 'seek', shown: '>', footer: 9 },
  // Terminals send this for Esc followed quickly by >.
  { keys: ['alt+>'], action: 'clockSeek', places: withShell, label: 'seek', shown: 'Esc >' },
  { keys: ['f'], action: 'faults', places: ['lesson'], label: 'faults', shown: 'f', footer: 3 },
  { keys: ['f'], action: 'faults', places: ['map', 'xray'], label: 'faults', shown: 'f' },
  {
    keys: ['S'],
    action: 'sandboxMenu',
    places: ['lesson'],
    label: 'sandboxMenu',
    shown: 'S',
    footer: 8,
  },
  { keys: ['S'], action: 'sandboxMenu', places: ['home', 'map', 'xray'], label: 'sandboxMenu', shown: 'S' },
  { keys: ['up', 'down', 'k', 'j'], action: 'menuMove', places: ['menu'], label: 'menuMove', shown: '↑ ↓', footer: 2 },
  { keys: ['enter', 'right'], action: 'menuChoose', places: ['menu'], label: 'choose', shown: '⏎', footer: 1 },
  { keys: ['q', 'esc', 'left'], action: 'menuBack', places: ['menu'], label: 'back', shown: 'q', footer: 3 },
  { keys: ['w'], action: 'why', places: [...viewing, 'timeline'], label: 'why', shown: 'w', footer: 17 },
  { keys: ['up', 'down', 'k', 'j'], action: 'whyMove', places: ['why'], label: 'whyMove', shown: '↑ ↓', footer: 2 },
  { keys: ['enter', 't'], action: 'toRoot', places: ['why'], label: 'toRoot', shown: '⏎', footer: 1 },
  { keys: ['t'], action: 'timeline', places: viewing, label: 'timeline', shown: 't', footer: 6 },
  { keys: ['+', '='], action: 'clockFaster', places: viewing, label: 'faster', shown: '+', footer: 10 },
  { keys: ['-'], action: 'clockSlower', places: viewing, label: 'slower', shown: '-', footer: 11 },
  { keys: [','], action: 'clockRewind', places: viewing, label: 'rewind', shown: ',', footer: 12 },
  { keys: ['left', 'right'], action: 'scrub', places: ['timeline'], label: 'scrub', shown: '← →', footer: 1 },
  { keys: ['up', 'down'], action: 'scrubToMark', places: ['timeline'], label: 'scrubToMark', shown: '↑ ↓', footer: 2 },
  { keys: ['g'], action: 'fork', places: ['timeline'], label: 'fork', shown: 'g', footer: 3 },
  { keys: ['d'], action: 'compare', places: ['timeline'], label: 'compare', shown: 'd', footer: 4 },
  {
    keys: ['q', 'esc', 't', 'enter'],
    action: 'leaveTimeline',
    places: ['timeline'],
    label: 'backToNow',
    shown: 'q',
    footer: 5,
  },
  { keys: ['B'], action: 'otherCourse', places: ['timeline'], label: 'otherCourse', shown: 'B', footer: 6 },
  {
    keys: ['shift+left', 'shift+right', 'pageup', 'pagedown'],
    action: 'scrubFar',
    places: ['timeline'],
    label: 'scrubFar',
    shown: '⇧← ⇧→',
    footer: 7,
  },
  { keys: ['home', 'end'], action: 'scrubToEnd', places: ['timeline'], label: 'scrubToEnd', shown: 'Home End' },
  { keys: ['+', '='], action: 'timelineCloser', places: ['timeline'], label: 'closer', shown: '+', footer: 8 },
  { keys: ['-'], action: 'timelineWider', places: ['timeline'], label: 'wider', shown: '-', footer: 9 },
  { keys: ['m'], action: 'map', places: ['lesson', 'xray', 'home'], label: 'map', shown: 'm', footer: 4 },
  { keys: ['x'], action: 'xray', places: ['lesson', 'map'], label: 'xray', shown: 'x', footer: 6 },
  {
    keys: ['tab'],
    action: 'focusNext',
    places: ['lesson', ...besideShell],
    label: 'focusNext',
    shown: 'Tab',
    footer: 7,
  },
  { keys: ['tab'], action: 'focusNext', places: ['map', 'xray'], label: 'nextPart', shown: 'Tab', footer: 7 },
  {
    keys: ['shift+tab'],
    action: 'focusPrevious',
    places: ['lesson', ...withShell],
    label: 'focusPrevious',
    shown: '⇧Tab',
  },
  { keys: ['shift+tab'], action: 'focusPrevious', places: ['map', 'xray'], label: 'previousPart', shown: '⇧Tab' },
  {
    keys: ['alt+1', 'alt+2', 'alt+3', 'alt+4'],
    action: 'focusPane',
    places: ['lesson', ...withShell],
    label: 'focusPane',
    shown: 'Alt-1…4',
  },
  { keys: ['z', 'f4'], action: 'zoom', places: ['lesson'], label: 'zoom', shown: 'z', footer: 13 },
  { keys: ['f4'], action: 'zoom', places: withShell, label: 'zoom', shown: 'F4', footer: 5 },
  {
    keys: ['shift+left', 'shift+right'],
    action: 'sideways',
    places: ['lesson', ...withShell, 'exam', 'examShell'],
    label: 'sideways',
    shown: '⇧← ⇧→',
  },
  { keys: ['home'], action: 'toStart', places: withEnds, label: 'toStart', shown: 'Home' },
  { keys: ['end'], action: 'toEnd', places: withEnds, label: 'toEnd', shown: 'End' },
  { keys: ['pageup'], action: 'pageUp', places: ['anywhere'], label: 'pageUp', shown: 'PgUp' },
  { keys: ['pagedown'], action: 'pageDown', places: ['anywhere'], label: 'pageDown', shown: 'PgDn' },
  { keys: ['r'], action: 'restart', places: ['lesson'], label: 'restart', shown: 'r' },
  {
    keys: ['l'],
    action: 'language',
    places: [...withLetters, ...inExam],
    label: 'language',
    shown: 'l',
    footer: 20,
  },
  { keys: ['f2'], action: 'language', places: ['anywhere'], label: 'language', shown: 'F2' },
  {
    keys: ['W'],
    action: 'glossary',
    places: ['home', 'lesson', 'map', 'xray'],
    label: 'glossary',
    shown: 'W',
    footer: 9,
  },
  { keys: ['o'], action: 'settings', places: ['home'], label: 'settings', shown: 'o', footer: 19 },
  {
    keys: ['?'],
    action: 'help',
    places: [...withLetters, ...inExam, 'presented'],
    label: 'help',
    shown: '?',
    footer: 0,
  },
  { keys: [':'], action: 'palette', places: withLetters, label: 'palette', shown: ':', footer: 15 },
  { keys: ['f3'], action: 'palette', places: ['anywhere', ...withShell], label: 'palette', shown: 'F3', footer: 6 },
  { keys: ['/'], action: 'filter', places: withLetters, label: 'filter', shown: '/', footer: 16 },
  { keys: ['K'], action: 'attach', places: ['lesson', 'map', 'xray'], label: 'attach', shown: 'K' },
  { keys: ['y'], action: 'copy', places: ['lesson', 'map', 'xray'], label: 'copy', shown: 'y' },
  { keys: ['alt+w'], action: 'copy', places: [...withShell, 'examShell'], label: 'copy', shown: 'Alt-W' },
  { keys: ['alt+/'], action: 'filter', places: withShell, label: 'filter', shown: 'Alt-/' },
  { keys: ['enter'], action: 'runMarked', places: ['overlay', ...finding], label: 'run', shown: '⏎', footer: 1 },
  { keys: ['up', 'ctrl+p'], action: 'up', places: finding, label: 'up', shown: '↑', footer: 2 },
  { keys: ['down', 'ctrl+n'], action: 'down', places: finding, label: 'down', shown: '↓', footer: 3 },
  {
    keys: ['esc', 'ctrl+c', 'ctrl+g'],
    action: 'cancelFind',
    places: finding,
    label: 'cancel',
    shown: 'Esc',
    footer: 4,
  },
  {
    keys: ['f1'],
    action: 'help',
    places: ['anywhere', ...withShell, 'examShell'],
    label: 'help',
    shown: 'F1',
    footer: 3,
  },
  { keys: ['q'], action: 'back', places: ['lesson'], label: 'back', shown: 'q', footer: 14 },
  {
    keys: ['q', 'esc'],
    action: 'back',
    places: ['map', 'xray', 'overlay', 'why'],
    label: 'back',
    shown: 'q',
    footer: 14,
  },
  { keys: ['q'], action: 'quit', places: ['home'], label: 'quit', shown: 'q', footer: 21 },
  { keys: ['ctrl+q'], action: 'quit', places: ['anywhere'], label: 'quit', shown: 'Ctrl-Q' },
  {
    keys: ['ctrl+c'],
    action: 'quit',
    places: [...withLetters, ...besideShell, ...inExam, 'presented'],
    label: 'quit',
    shown: 'Ctrl-C',
  },
  { keys: ['enter'], action: 'examBegin', places: ['examStart'], label: 'examBegin', shown: '⏎', footer: 1 },
  {
    keys: ['C', 'left', 'right'],
    action: 'examOther',
    places: ['examStart'],
    label: 'examOther',
    shown: 'C',
    footer: 2,
  },
  { keys: ['+', '='], action: 'examLonger', places: ['examStart'], label: 'examLonger', shown: '+', footer: 3 },
  { keys: ['-'], action: 'examShorter', places: ['examStart'], label: 'examShorter', shown: '-', footer: 4 },
  { keys: ['q', 'esc'], action: 'examClose', places: ['examStart'], label: 'back', shown: 'q', footer: 5 },
  { keys: ['f6'], action: 'examNext', places: ['examShell'], label: 'examNext', shown: 'F6', footer: 2 },
  { keys: ['f7'], action: 'examFlag', places: ['examShell'], label: 'examFlag', shown: 'F7', footer: 2 },
  { keys: ['f9'], action: 'examEnd', places: ['examShell'], label: 'examEnd', shown: 'F9', footer: 2 },
  { keys: ['n', 'right', 'f6'], action: 'examNext', places: ['exam'], label: 'examNext', shown: 'n', footer: 2 },
  { keys: ['b', 'left'], action: 'examPrevious', places: ['exam'], label: 'examPrevious', shown: 'b', footer: 6 },
  { keys: ['F', 'f7'], action: 'examFlag', places: ['exam'], label: 'examFlag', shown: 'F', footer: 3 },
  { keys: ['q', 'f9'], action: 'examEnd', places: ['exam'], label: 'examEnd', shown: 'q', footer: 4 },
  { keys: ['right', 'n'], action: 'examNext', places: ['examResult'], label: 'examNext', shown: '→', footer: 1 },
  { keys: ['left', 'b'], action: 'examPrevious', places: ['examResult'], label: 'examPrevious', shown: '←', footer: 4 },
  { keys: ['enter'], action: 'examRepeat', places: ['examResult'], label: 'examRepeat', shown: '⏎', footer: 2 },
  { keys: ['q'], action: 'examClose', places: ['examResult'], label: 'examClose', shown: 'q', footer: 3 },
];

/** @returns the binding of `key` in `place`, if any */
export function bindingFor(key: string, place: Place): Binding | undefined {
  return (
    keymap.find((binding) => binding.places.includes(place) && binding.keys.includes(key)) ??
    keymap.find((binding) => binding.places.includes('anywhere') && binding.keys.includes(key))
  );
}

/** @returns the bindings for the footer, in order */
export function footerBindings(place: Place): readonly Binding[] {
  return keymap
    .filter((binding) => binding.footer !== undefined && binding.places.includes(place))
    .sort((a, b) => (a.footer ?? 0) - (b.footer ?? 0));
}

/** @returns the key of an action as shown on screen; empty if it has none */
export function shownKey(action: ActionId, place: Place): string {
  return keymap.find((binding) => binding.action === action && binding.places.includes(place))?.shown ?? '';
}

const written: Readonly<Record<string, string>> = { right: '→' };

/** @returns a key as shown on screen, such as `F6` */
export function shownAs(key: string): string {
  return written[key] ?? (/^f\d/.test(key) ? key.toUpperCase() : key);
}
