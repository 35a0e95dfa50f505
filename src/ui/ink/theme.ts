/**
 * The terminal's colours. A state always has a glyph, a word and a colour, never only a colour. Only the terminal's sixteen colours are used, so that the
 * user's palette works on dark and light backgrounds.
 */
import { glyphs, type Health } from '../words/health.ts';

export type Style =
  | 'accent'
  | 'bad'
  | 'bold'
  | 'border'
  | 'borderFocused'
  /** Solid, as are `failure`, `notice` and `success`. */
  | 'caution'
  | 'code'
  | 'dim'
  | 'failure'
  | 'good'
  | 'heading'
  /** The hues of revisions. None is the colour of a state. */
  | `${'hue' | 'solidHue'}${0 | 1 | 2 | 3}`
  | 'info'
  | 'italic'
  | 'key'
  | 'notice'
  /** Black on white with any terminal palette. */
  | 'paper'
  /** The terminal's own colour, for a wire among faint frames. */
  | 'plain'
  | 'selected'
  | 'success'
  /** A word that a click explains. */
  | 'term'
  | 'warn';

export interface ThemeOptions {
  /** False with NO_COLOR; attributes such as bold are still used. */
  readonly hasColour: boolean;
  /** True for plain text without any attributes. */
  readonly isPlain?: boolean;
  /** True if the terminal can only show ASCII. */
  readonly isAscii: boolean;
}

export interface Theme extends ThemeOptions {
  paint(style: Style, text: string): string;
  /** `● Running`, painted. */
  state(health: Health, word: string): string;
  glyph(health: Health): string;
}

export const healthStyle: Readonly<Record<Health, Style>> = {
  good: 'good',
  working: 'info',
  warning: 'warn',
  broken: 'bad',
  off: 'dim',
  unknown: 'warn',
  unrevealed: 'dim',
};

/** For blocks that the back row of a room can see. */
export const solidStyle: Readonly<Partial<Record<Health, Style>>> = {
  good: 'success',
  working: 'notice',
  warning: 'caution',
  broken: 'failure',
};

const hues = [0, 1, 2, 3] as const;

/** A revision also has its sign, because a colour never stands alone. */
export function hueStyle(hue: number, isSolid = false): Style {
  return `${isSolid ? 'solidHue' : 'hue'}${hues[hue % hues.length] ?? 0}`;
}

type Sgr = readonly [open: string, close: string];

const coloured: Readonly<Record<Style, Sgr>> = {
  accent: ['36', '39'],
  bad: ['31', '39'],
  bold: ['1', '22'],
  border: ['2', '22'],
  borderFocused: ['36', '39'],
  caution: ['1;7;33', '39;27;22'],
  // Cyan reads on both black and white in the usual palettes. Yellow and bold cyan fade on white, and magenta on black.
  code: ['36', '39'],
  dim: ['2', '22'],
  failure: ['1;7;31', '39;27;22'],
  good: ['32', '39'],
  heading: ['1', '22'],
  // Bright magenta and bright blue read on both black and white.
  hue0: ['95', '39'],
  hue1: ['36', '39'],
  hue2: ['94', '39'],
  hue3: ['39', '39'],
  info: ['34', '39'],
  italic: ['3', '23'],
  key: ['1', '22'],
  notice: ['1;7;34', '39;27;22'],
  paper: ['30;107', '39;49'],
  plain: ['39', '39'],
  selected: ['7', '27'],
  solidHue0: ['1;7;95', '39;27;22'],
  solidHue1: ['1;7;36', '39;27;22'],
  solidHue2: ['1;7;94', '39;27;22'],
  solidHue3: ['1;7', '27;22'],
  success: ['1;7;32', '39;27;22'],
  term: ['4', '24'],
  warn: ['33', '39'],
};

const colourless: Readonly<Record<Style, Sgr | undefined>> = {
  ...coloured,
  accent: ['1', '22'],
  bad: ['1', '22'],
  borderFocused: ['1', '22'],
  caution: ['1;7', '27;22'],
  code: ['4', '24'],
  failure: ['1;7', '27;22'],
  good: undefined,
  hue0: undefined,
  hue1: undefined,
  hue2: undefined,
  hue3: undefined,
  info: undefined,
  notice: ['1;7', '27;22'],
  paper: undefined,
  plain: undefined,
  solidHue0: ['1;7', '27;22'],
  solidHue1: ['1;7', '27;22'],
  solidHue2: ['1;7', '27;22'],
  success: ['1;7', '27;22'],
  warn: undefined,
};

export function createTheme(options: ThemeOptions): Theme {
  const styles: Readonly<Record<Style, Sgr | undefined>> = options.hasColour ? coloured : colourless;
  const paint = (style: Style, text: string): string => {
    const sgr = options.isPlain ? undefined : styles[style];
    return sgr && text !== '' ? `\x1b[${sgr[0]}m${text}\x1b[${sgr[1]}m` : text;
  };
  return {
    ...options,
    paint,
    glyph: (health) => paint(healthStyle[health], glyphs[health]),
    state: (health, word) => paint(healthStyle[health], `${glyphs[health]} ${word}`),
  };
}

/** `███░░░░░░` */
export function paintBar(style: Style, filled: number, width: number, theme: Theme): string {
  return theme.paint(style, '█'.repeat(filled)) + theme.paint('dim', '░'.repeat(width - filled));
}

const asciiFor: Readonly<Record<string, string>> = {
  '─': '-',
  '│': '|',
  '╭': '+',
  '╮': '+',
  '╰': '+',
  '╯': '+',
  '├': '+',
  '┤': '+',
  '┬': '+',
  '┴': '+',
  '┼': '+',
  '═': '=',
  '║': '|',
  '╪': '|',
  '╡': '[',
  '╞': ']',
  '╔': '+',
  '╗': '+',
  '╚': '+',
  '╝': '+',
  '●': 'o',
  '◐': '~',
  '▲': '!',
  '✗': 'x',
  '○': '.',
  '✓': 'v',
  '◆': '*',
  '★': '*',
  '◢': '+',
  '‹': '<',
  '›': '>',
  '▼': 'v',
  '▸': '>',
  '▾': 'v',
  '→': '>',
  '←': '<',
  '↑': '^',
  '↓': 'v',
  '…': '~',
  '·': '.',
  '█': '#',
  '▀': '"',
  '▓': '%',
  '▒': '=',
  '░': '.',
  '❯': '>',
  '⋯': '~',
  '«': '"',
  '»': '"',
  '“': '"',
  '”': '"',
  '’': "'",
  '‘': "'",
  '–': '-',
  '−': '-',
  '—': '-',
  '↺': '@',
  '■': '#',
  '□': '.',
  '⊘': '_',
  '▪': '*',
  '◇': '*',
  '▌': '|',
  '•': '*',
  '━': '=',
  '┃': '|',
  '×': 'x',
  '┏': '+',
  '┓': '+',
  '┗': '+',
  '┛': '+',
  '┣': '+',
  '┡': '+',
  '┫': '+',
  '┳': '+',
  '┻': '+',
  '╋': '+',
  '╂': '+',
  '┿': '+',
  '┯': '+',
  '┷': '+',
  '┠': '+',
  '┨': '+',
  '╌': '-',
  '┆': ':',
  '◂': '<',
  '▴': '^',
  '◌': '?',
  '◕': 'O',
  '◑': '%',
  '▁': '.',
  '▂': '.',
  '▃': ':',
  '▄': ':',
  '▅': '=',
  '▆': '=',
  '▇': '+',
  '⏎': '<',
  '␣': '_',
  '⇧': '^',
  '¿': '?',
};

/** Replaces each special character with one ASCII character. */
export function asciiLine(line: string): string {
  return line.replace(/[^\x00-\x7f]/g, (character) => {
    const base = character.normalize('NFD').charAt(0);
    return asciiFor[character] ?? (base < '\x7f' ? base : '?');
  });
}

/**
 * @param environment  the process's environment variables
 * @param hasTerminal  whether the output is a terminal
 * @returns whether to colour, by FORCE_COLOR as Node reads it, NO_COLOR (https://no-color.org), CLICOLOR_FORCE and CLICOLOR
 *          (https://bixense.com/clicolors), TERM
 */
export function decideColour(environment: Readonly<Record<string, string | undefined>>, hasTerminal: boolean): boolean {
  const forced = environment['FORCE_COLOR'];
  if (forced !== undefined) return ['', '1', 'true', '2', '3'].includes(forced);
  if (environment['NO_COLOR']) return false;
  if ((environment['CLICOLOR_FORCE'] || '0') !== '0') return true;
  if (environment['TERM'] === 'dumb' || environment['CLICOLOR'] === '0') return false;
  return hasTerminal;
}

/** @returns whether K8SD_ASCII asks for ASCII, or the locale or terminal supports nothing else; without a locale, UTF-8 is assumed */
export function decideAscii(environment: Readonly<Record<string, string | undefined>>): boolean {
  if ((environment['K8SD_ASCII'] || '0') !== '0' || environment['TERM'] === 'linux') return true;
  const locale = environment['LC_ALL'] || environment['LC_CTYPE'] || environment['LANG'];
  return locale !== undefined && locale !== '' && !/utf-?8/i.test(locale);
}
