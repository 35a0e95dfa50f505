/** Compares two versions of a text line by line, and reads each line as a setting or as flags. */
import { pairsOf } from './pairs.ts';
import type { Part } from './parts.ts';

export interface Difference {
  /** The field, the flag or the setting: `port`, `--bind`, `clusterDomain`. Empty for a line that has no such form. */
  readonly label: string;
  /** Undefined if it is absent; empty if it is secret, or more than one value. */
  readonly before: string | undefined;
  readonly after: string | undefined;
  /** The file or the field that has this line. */
  readonly within?: string;
  /** The whole thing that was added or removed with this value. */
  readonly part?: Part | undefined;
}

/** Longer texts are not compared line by line. */
const MAX_LINES = 500;

/** @param name  of the file or the field */
export function textDifferences(name: string, before: string, after: string): Difference[] {
  if (before === after) return [];
  const [old = [], fresh = []] = [before, after].map(linesOf);
  const whole = [{ label: name, before: '', after: '' }];
  if (Math.max(old.length, fresh.length) > MAX_LINES || old.join() === fresh.join()) return whole;
  const hasSettings = [before, after].some((text) => text.includes('\n') && /[=:]/.test(text));
  if (Math.max(old.length, fresh.length) === 1 && !hasSettings)
    return valueDifferences(name, before.trim(), after.trim());
  return wordDifferences(old, fresh).map((difference) => ({ ...difference, within: name }));
}

/** Leaves out comments, and gives a plain item of a YAML list the key of that list. */
function linesOf(text: string): string[] {
  let list = '';
  return text.split('\n').flatMap((written) => {
    const line = written.replace(/\\$/, '').trim();
    list = /^(?:- )?([\w.-]+):$/.exec(line)?.[1] ?? (line.startsWith('- ') ? list : '');
    if (line === '' || line.startsWith('#')) return [];
    return list !== '' && /^- [^-\s]\S*[^:]$/.test(line) && !line.includes('=') ? `${list}: ${line.slice(2)}` : line;
  });
}

/** @param before  lines, or the words of a command */
export function wordDifferences(before: readonly string[], after: readonly string[]): Difference[] {
  return pairsOf(before, after, (line) => settingIn(line).label).flatMap(([was, is]) => lineDifferences(was, is));
}

function lineDifferences(before: string | undefined, after: string | undefined): Difference[] {
  const [was, is] = [before, after].map((line) => (line === undefined ? undefined : settingIn(line)));
  if (!was || !is) return [{ label: was?.label ?? is?.label ?? '', before: was?.value, after: is?.value }];
  if (was.label === is.label) return valueDifferences(was.label, was.value, is.value);
  // A misspelt key.
  if (was.value === is.value) return [{ label: '', before: was.label, after: is.label }];
  if (was.label && is.label) return [...lineDifferences(undefined, after), ...lineDifferences(before, undefined)];
  return [{ label: '', before, after }];
}

function valueDifferences(label: string, before: string, after: string): Difference[] {
  if (before === after) return [];
  const [old = [], fresh = []] = [before, after].map((value) => value.match(/\S+/g) ?? []);
  const hasFlags = !label.startsWith('--') && [...old, ...fresh].some((word) => /^--[\w-]+=/.test(word));
  return hasFlags ? wordDifferences(old, fresh) : [{ label, before: before || undefined, after: after || undefined }];
}

/** Splits `- --flag=value`, `key: value` and `KEY=value`. Any other line has no label. */
export function settingIn(line: string): { readonly label: string; readonly value: string } {
  const bare = line.replace(/^- +/, '');
  const [, label, value = ''] = /^(--[\w-]+$|[\w./-]+(?= ?=|: |:$))(?: ?= ?|: ?)?(.*)$/.exec(bare) ?? [];
  return label === undefined ? { label: '', value: bare } : { label, value: value.replace(/^(["'])(.*)\1$/, '$2') };
}
