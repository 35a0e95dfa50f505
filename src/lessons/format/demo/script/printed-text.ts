/** Turns what a script prints into the text of a slide. */
import { withoutEscapes } from '../../../../shell/laptop/text/clean-text.ts';
import { textOfComment } from '../shell-text.ts';

const DECORATION = /^[\s#=*~_+>$|─-╿-]*$/;
const BEFORE = /^(?:[─-╿]|[#=*~_>-]{2})[\s#=*~_>─-╿-]*/;
const BEHIND = /(?:[─-╿]|[#=*~_<-]{2})[\s#=*~_<─-╿-]*$/;
/** It is meant for the speaker. */
const ASKS_FOR_KEY = /^\W*(?:press|hit|pulsa|presiona) \W?(?:enter|return|intro|any key|una tecla)\b.{0,30}$/i;
const WINDOW_TITLE = /\u001b\][^\u0007\n]*\u0007/g;
const MAX_LINE_LENGTH = 1_000;

/** @returns Markdown: a paragraph for each line, or a block if the lines are laid out with spaces */
export function markdownOfPrinted(printed: string): string {
  const all = visible(printed).split('\n');
  const lines = all.filter((line) => !DECORATION.test(line) && !ASKS_FOR_KEY.test(line));
  if (lines.length > 1 && lines.some((line) => /\S\s{2,}\S/.test(line) || !/[\p{L}\d]/u.test(line))) {
    const text = all
      .join('\n')
      .replace(/^\s*\n/, '')
      .trimEnd();
    return `\`\`\`\`\`\n${text.replace(/^ {0,3}(?=```|~~~)/gm, '    ')}\n\`\`\`\`\``;
  }
  return lines.map((line) => escaped(undecorated(line))).join('\n\n');
}

/** @returns the argument of demo-magic's `p`, which may be Markdown */
export function markdownOfArgument(argument: string): string {
  const lines = visible(argument)
    .split('\n')
    .filter((line) => !DECORATION.test(line) || line.trim() === '');
  const text = lines.map((line) => (/^\s*#/.test(line) ? textOfComment(line.trim()) : line)).join('\n');
  return text.trim().replace(/^( *)(```|~~~)/gm, '$1\\$2');
}

function visible(text: string): string {
  return withoutEscapes(text)
    .replace(WINDOW_TITLE, '')
    .replace(/\r\n?/g, '\n')
    .replace(/[^\P{Cc}\n\t]/gu, '');
}

/** Without the prompt and the signs around a heading, as in `$ # Pods` and `=== Pods ===`. */
function undecorated(line: string): string {
  const text = line.trim().replace(/^(?:\$ +)+(?=#)/, '');
  if (text.length > MAX_LINE_LENGTH) return text;
  return (text.startsWith('#') ? textOfComment(text) : text).replace(BEFORE, '').replace(BEHIND, '').trim();
}

/** A terminal shows `<pod>` and `*.yaml` as they are. */
function escaped(text: string): string {
  return text.replace(/`[^`]+`|[\\`*<~]/g, (found) => (found.length > 1 ? found : `\\${found}`));
}
