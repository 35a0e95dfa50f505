/**
 * Parses terminal input into named keys (`a`, `ctrl+r`, `alt+b`, `shift+tab`, `up`, `f5`), pasted text and the mouse.
 * Input may be split anywhere: an incomplete escape sequence is kept until its end arrives. A lone Esc is recognized when nothing follows.
 */
export type Input =
  | { readonly kind: 'key'; readonly name: string; readonly text: string }
  | { readonly kind: 'paste'; readonly text: string }
  | { readonly kind: 'pasteTooLong'; readonly size: number }
  /** The left button of the mouse, at a cell counted from 0. */
  | { readonly kind: 'press' | 'release'; readonly row: number; readonly column: number }
  /** Positive is down. */
  | { readonly kind: 'wheel'; readonly rows: number };

/** Maximum length of a paste in characters, which is more than etcd stores of one object. A longer one is discarded. */
export const pasteLimit = 2 * 2 ** 20;

const wheelRows = 2;
const pasteStart = '\x1b[200~';
const pasteEnd = '\x1b[201~';

const finals: Readonly<Record<string, string>> = {
  A: 'up',
  B: 'down',
  C: 'right',
  D: 'left',
  F: 'end',
  H: 'home',
  P: 'f1',
  Q: 'f2',
  R: 'f3',
  S: 'f4',
};

const tildes: Readonly<Record<string, string>> = {
  '1': 'home',
  '2': 'insert',
  '3': 'delete',
  '4': 'end',
  '5': 'pageup',
  '6': 'pagedown',
  '7': 'home',
  '8': 'end',
  '11': 'f1',
  '12': 'f2',
  '13': 'f3',
  '14': 'f4',
  '15': 'f5',
  '17': 'f6',
  '18': 'f7',
  '19': 'f8',
  '20': 'f9',
  '21': 'f10',
  '23': 'f11',
  '24': 'f12',
};

export class KeyReader {
  /** The start of an escape sequence whose end has not arrived. */
  #pending = '';
  /** The pieces of a paste whose end marker has not arrived. */
  #pasted: string[] | undefined;
  #pastedSize = 0;
  #endedInReturn = false;

  /** True while an Esc may still be the start of a sequence. */
  get isWaiting(): boolean {
    return this.#pending !== '' && !isBegun(this.#pending) && !this.isPasting;
  }

  /** True until the end marker of pasted text arrives. */
  get isPasting(): boolean {
    return this.#pasted !== undefined;
  }

  /** @returns the keys that are complete so far */
  push(chunk: string): Input[] {
    const inputs: Input[] = [];
    // CR LF is one line break, also if it is split between two chunks.
    let text = this.#endedInReturn && !this.isPasting ? chunk.replace(/^\n/, '') : chunk;
    this.#endedInReturn = chunk.endsWith('\r');
    for (;;) {
      if (this.#pasted) {
        const ended = this.#takePaste(this.#pasted, text);
        if (!ended) return inputs;
        inputs.push(ended.input);
        text = ended.rest;
      }
      const all = this.#pending + text;
      const start = all.indexOf(pasteStart);
      const { inputs: keys, rest } = readKeys(start === -1 ? all : all.slice(0, start));
      inputs.push(...keys);
      this.#pending = start === -1 ? rest : '';
      if (start === -1) return inputs;
      this.#pasted = [];
      text = all.slice(start + pasteStart.length);
    }
  }

  /** Call when nothing followed. @returns the Esc key, or pasted text without an end marker */
  flush(): Input[] {
    const ended = this.#pasted && this.#takePaste(this.#pasted, pasteEnd);
    if (ended) return [ended.input];
    if (!this.isWaiting) return [];
    const unfinished = this.#pending;
    this.#pending = '';
    return readUnfinished(unfinished);
  }

  /** @returns the paste and the text after it, once the end marker has arrived */
  #takePaste(pieces: string[], chunk: string): { input: Input; rest: string } | undefined {
    const text = (pieces.pop() ?? '') + chunk;
    const end = text.indexOf(pasteEnd);
    // The end marker may be split between two chunks, so the last piece is short and is searched again.
    const body = text.slice(0, end === -1 ? -pasteEnd.length : end);
    const size = this.#pastedSize + body.length;
    if (size <= pasteLimit) pieces.push(body);
    if (end === -1) {
      pieces.push(text.slice(body.length));
      this.#pastedSize = size;
      return undefined;
    }
    this.#pasted = undefined;
    this.#pastedSize = 0;
    const input: Input = size > pasteLimit ? { kind: 'pasteTooLong', size } : { kind: 'paste', text: pieces.join('') };
    return { input, rest: text.slice(end + pasteEnd.length) };
  }
}

/** Nothing followed, so what looked like the start of a sequence is Esc, or a key with Alt. */
function readUnfinished(text: string): Input[] {
  if (text === '\x1b') return [key('esc')];
  if (text.startsWith('\x1b\x1b')) return [key('esc'), ...readUnfinished(text.slice(1))];
  return readKeys(text.slice(1)).inputs.map(withAlt);
}

/** No key press sends this much of a sequence, so its rest is on the way, however slow the connection is. */
function isBegun(text: string): boolean {
  return text.startsWith('\x1b[') && text.length > 2;
}

function readKeys(text: string): { inputs: Input[]; rest: string } {
  const inputs: Input[] = [];
  let index = 0;
  while (index < text.length) {
    if (text[index] !== '\x1b') {
      const character = String.fromCodePoint(text.codePointAt(index) ?? 0);
      inputs.push(plainKey(character));
      index += text.startsWith('\r\n', index) ? 2 : character.length;
      continue;
    }
    const sequence = escapeSequence(text, index);
    if (sequence === undefined) return { inputs, rest: text.slice(index) };
    const named = nameOf(sequence);
    if (named) inputs.push(named);
    index += sequence.length;
  }
  return { inputs, rest: '' };
}

/** @returns the escape sequence that starts at `index`; undefined if it is incomplete */
function escapeSequence(text: string, index: number): string | undefined {
  const second = text[index + 1];
  if (second === undefined) return undefined;
  if (second === '[') {
    // A terminal without the SGR mode reports the mouse in three more characters, which must not be typed.
    if (text[index + 2] === 'M') return text.length < index + 6 ? undefined : text.slice(index, index + 6);
    for (let end = index + 2; end < text.length; end++) {
      const code = text.charCodeAt(end);
      // A control key cancels the sequence, as in a terminal.
      if (code < 0x20) return text.slice(index, end);
      // The Linux console sends ESC [ [ A for F1.
      if (code === 0x5b && end === index + 2) continue;
      if (code >= 0x40 && code <= 0x7e) return text.slice(index, end + 1);
    }
    return undefined;
  }
  if (second === 'O') return text.length > index + 2 ? text.slice(index, index + 3) : undefined;
  if (second === '\x1b') {
    // With "Option as Meta", Option and an arrow key send Esc and the arrow's sequence.
    const start = text.slice(index, index + 4);
    if (/^\x1b\x1b[[O]?$/.test(start)) return undefined;
    return /^\x1b\x1b[[O][A-D]$/.test(start) ? start : '\x1b';
  }
  return text.slice(index, index + 1 + String.fromCodePoint(text.codePointAt(index + 1) ?? 0).length);
}

function nameOf(sequence: string): Input | undefined {
  if (sequence === '\x1b') return key('esc');
  if (sequence.startsWith('\x1b\x1b')) return key(`alt+${finals[sequence.slice(-1)]}`);
  const mouse = /^\x1b\[<(\d+);(\d+);(\d+)([Mm])$/.exec(sequence);
  if (mouse) return mouseInput(Number(mouse[1]), Number(mouse[3]) - 1, Number(mouse[2]) - 1, mouse[4] === 'M');
  const control = /^\x1b(?:\[|O)([0-9;]*)([A-Z~])$/.exec(sequence);
  if (control) {
    const [, parameters = '', final = ''] = control;
    const [first = '', modifier = ''] = parameters.split(';');
    if (final === 'Z') return key('shift+tab');
    const name = final === '~' ? tildes[first] : finals[final];
    return name ? key(modifiers(modifier) + name) : undefined;
  }
  const linux = /^\x1b\[\[([A-E])$/.exec(sequence);
  if (linux) return key(`f${'ABCDE'.indexOf(linux[1] ?? 'A') + 1}`);
  if (sequence.startsWith('\x1b[') || sequence.startsWith('\x1bO')) return undefined;
  return withAlt(plainKey(sequence.slice(1)));
}

/** @param button  as in xterm's SGR mouse mode: 0 is the left one, 64 and 65 are the wheel */
function mouseInput(button: number, row: number, column: number, isDown: boolean): Input | undefined {
  if (button === 64 || button === 65) return { kind: 'wheel', rows: button === 64 ? -wheelRows : wheelRows };
  return button === 0 ? { kind: isDown ? 'press' : 'release', row, column } : undefined;
}

/** xterm's modifier parameter is 1 plus a bit set: 1 shift, 2 alt, 4 control. */
function modifiers(parameter: string): string {
  const bits = (Number(parameter) || 1) - 1;
  return `${bits & 4 ? 'ctrl+' : ''}${bits & 2 ? 'alt+' : ''}${bits & 1 ? 'shift+' : ''}`;
}

function plainKey(character: string): Input {
  const code = character.codePointAt(0) ?? 0;
  if (code === 0x0d || code === 0x0a) return key('enter');
  if (code === 0x09) return key('tab');
  if (code === 0x7f || code === 0x08) return key('backspace');
  if (code === 0) return key('ctrl+space');
  if (code < 0x1b) return key(`ctrl+${String.fromCharCode(code + 0x60)}`);
  if (code < 0x20) return key(`ctrl+${String.fromCharCode(code + 0x40).toLowerCase()}`);
  return { kind: 'key', name: character === ' ' ? 'space' : character, text: character };
}

function withAlt(input: Input): Input {
  return input.kind === 'key' ? { kind: 'key', name: `alt+${input.name}`, text: '' } : input;
}

function key(name: string): Input {
  return { kind: 'key', name, text: '' };
}
