/** The line discipline of a Linux terminal (n_tty). By default, programs read whole lines. */

export interface Terminal {
  rows: number;
  columns: number;
  /** `lines`: canonical mode, in which a line can be edited until Enter. `keys`: each key is read at once. `raw`: Ctrl-C is input too. */
  mode: 'lines' | 'keys' | 'raw';
  /** Whether typed keys are shown. */
  echoes: boolean;
  /** The unfinished line. */
  line: string;
  /** A program other than busybox's shell has printed a prompt, and nothing has been typed since. */
  hasPrompt?: boolean;
}

export type TerminalEffect =
  | { readonly kind: 'echo'; readonly text: string }
  | { readonly kind: 'input'; readonly text: string }
  /** Ctrl-D: end of input. */
  | { readonly kind: 'end' }
  | { readonly kind: 'signal'; readonly signal: 'SIGINT' | 'SIGQUIT' };

/** @source kernel:drivers/tty/n_tty.c */
export function typeKeys(terminal: Terminal, keys: string): TerminalEffect[] {
  const effects: TerminalEffect[] = [];
  const echo = (text: string) => {
    if (terminal.echoes && text !== '') effects.push({ kind: 'echo', text });
  };
  terminal.hasPrompt = false;
  if (terminal.mode === 'raw') return [{ kind: 'input', text: keys }];
  for (const key of keys) {
    if (key === '\x03' || key === '\x1c') {
      echo(key === '\x03' ? '^C' : '^\\');
      terminal.line = '';
      effects.push({ kind: 'signal', signal: key === '\x03' ? 'SIGINT' : 'SIGQUIT' });
    } else if (key === '\x1a')
      effects.push({ kind: 'echo', text: '^Z\nnot simulated: stopping a program with Ctrl-Z\n' });
    else if (terminal.mode === 'keys') {
      echo(key);
      effects.push({ kind: 'input', text: key });
    } else typeInLine(terminal, key, effects, echo);
  }
  return effects;
}

function typeInLine(terminal: Terminal, key: string, effects: TerminalEffect[], echo: (text: string) => void): void {
  const shorten = (length: number) => {
    const gone = [...terminal.line.slice(length)].length;
    terminal.line = terminal.line.slice(0, length);
    echo('\b \b'.repeat(gone));
  };
  const { line } = terminal;
  switch (key) {
    case '\r':
    case '\n':
      echo('\n');
      effects.push({ kind: 'input', text: `${line}\n` });
      terminal.line = '';
      return;
    case '\x04':
      effects.push(line === '' ? { kind: 'end' } : { kind: 'input', text: line });
      terminal.line = '';
      return;
    case '\x7f':
    case '\b':
      shorten(line.length - ([...line].at(-1)?.length ?? 0));
      return;
    case '\x15':
      shorten(0);
      return;
    case '\x17':
      shorten(line.replace(/\S*\s*$/, '').length);
      return;
    default:
      terminal.line += key;
      echo(key < ' ' && key !== '\t' ? `^${String.fromCharCode(key.charCodeAt(0) + 64)}` : key);
  }
}
