/**
 * Turns the simulated `.vimrc` into arguments for a real vi. The file may come from a stranger's session, so vi never reads it. Only the
 * options listed here pass, with values that mean nothing to a shell.
 */

/** `vim` includes Neovim; `classic` is nvi, or any other vi. */
export type ViKind = 'busybox' | 'classic' | 'vim';

/** Each option has its full name first. */
const SWITCHES = `autoindent,ai compatible,cp cursorcolumn,cuc cursorline,cul expandtab,et hlsearch,hls ignorecase,ic incsearch,is
  linebreak,lbr list number,nu paste relativenumber,rnu ruler,ru shiftround,sr showcmd,sc showmatch,sm showmode,smd smartcase,scs
  smartindent,si smarttab,sta visualbell,vb wrap wrapscan,ws`;

const WITH_VALUE: readonly (readonly [names: string, value: RegExp])[] = [
  ['tabstop,ts', /^[1-9]\d?$/],
  ['shiftwidth,sw scrolloff,so textwidth,tw', /^(0|[1-9]\d{0,2})$/],
  ['softtabstop,sts', /^(-1|0|[1-9]\d?)$/],
  ['colorcolumn,cc', /^(\d{1,3}(,\d{1,3}){0,9})?$/],
  ['laststatus,ls', /^[012]$/],
  ['background,bg', /^(dark|light)$/],
  ['backspace,bs', /^([012]|(indent|eol|start)(,(indent|eol|start)){0,2})$/],
  ['mouse', /^[anvi]{0,4}$/],
];

/** The smaller editors stop with an error at any other option. */
const KNOWN_TO = {
  busybox: /^(no)?(autoindent|expandtab|ignorecase|showmatch|tabstop=.*)$/,
  classic: /^(no)?(autoindent|ignorecase|list|number|ruler|shiftwidth=[1-9].*|showmatch|showmode|tabstop=.*|wrapscan)$/,
  // Neovim has only `nocompatible`.
  vim: /^(?!compatible$)/,
};

/** A modeline in the text could set any option. The autocommand runs after the user's real vimrc, which may turn them on. */
const NO_MODELINES = '--cmd "set modelines=0" --cmd "silent! autocmd BufReadPre * set nomodeline modelines=0"';
const LONGEST_QUOTE = 60;

/** @returns the arguments, quoted for sh and cmd.exe, and the lines and options that are not among them */
export function viArguments(vimrc: string, kind: ViKind): { readonly flags: string; readonly leftOut: string[] } {
  const settings = new Map<string, string>();
  const leftOut = new Set<string>();
  for (const command of commandsIn(vimrc)) {
    const setting = command.startsWith('set ') ? checked(command.slice('set '.length)) : undefined;
    if (setting === undefined || !KNOWN_TO[kind].test(setting.text)) {
      leftOut.add(command.length > LONGEST_QUOTE ? `${command.slice(0, LONGEST_QUOTE)}…` : command);
      continue;
    }
    // The order matters, because `paste` resets other options.
    settings.delete(setting.name);
    settings.set(setting.name, setting.text);
  }
  const set = settings.size > 0 ? `-c "set ${[...settings.values()].join(' ')}"` : '';
  return { flags: kind === 'vim' ? `${NO_MODELINES} ${set}`.trimEnd() : set, leftOut: [...leftOut] };
}

/** Drops comments, and gives each option a `set` of its own. A line inside `if` or `function` is marked, so that it does not apply. */
function* commandsIn(vimrc: string): Generator<string> {
  let depth = 0;
  for (const written of vimrc.replace(/\r?\n[ \t]*\\/g, '').split('\n')) {
    const line = written.replace(/^[\s:]+/, '').trimEnd();
    if (line === '' || line.startsWith('"')) continue;
    if (/^(if|for|while|fu|func?|function)\b/.test(line)) depth++;
    if (depth > 0) yield line.replace(/^set /, '… set ');
    else yield* commandsOfLine(line);
    if (depth > 0 && /(^|\|\s*)(en|end\w*)\b/.test(line)) depth--;
  }
}

/** Only `set` is known to end at a bar, so any other command takes the rest of the line. */
function* commandsOfLine(line: string): Generator<string> {
  const parts = line.split(/(?<!\\)\|/);
  for (const [index, part] of parts.entries()) {
    const [, options, comment] = /^[\s:]*(?:se|set|setl|setlocal)\s([^"]*)(")?/.exec(part) ?? [];
    if (options === undefined) {
      const rest = parts.slice(index).join('|').trim();
      if (rest !== '') yield rest;
      return;
    }
    for (const option of options.split(/(?<!\\)\s/)) if (option !== '') yield `set ${option}`;
    if (comment) return;
  }
}

/** @param option  such as `nonu` or `ts=2` @returns it with its full name; undefined unless it is allowed */
function checked(option: string): { readonly name: string; readonly text: string } | undefined {
  const [, no = '', given = '', value] = /^(no)?([a-z]+)(?:[=:](.*))?$/.exec(option) ?? [];
  if (value === undefined) {
    const name = fullName(given, SWITCHES);
    return name === undefined ? undefined : { name, text: no + name };
  }
  for (const [names, allowed] of WITH_VALUE) {
    const name = fullName(no + given, names);
    if (name !== undefined && allowed.test(value)) return { name, text: `${name}=${value}` };
  }
  return undefined;
}

function fullName(given: string, options: string): string | undefined {
  return options
    .split(/\s+/)
    .map((names) => names.split(','))
    .find((names) => names.includes(given))?.[0];
}
