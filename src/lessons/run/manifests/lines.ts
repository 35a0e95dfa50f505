/** Reads YAML in block style line by line, as a person does, so that it also works on a text that a parser refuses. */

export interface ManifestLine {
  /** From 1. */
  readonly number: number;
  readonly text: string;
  /** Where the key begins, after a dash if there is one. */
  readonly column: number;
  /** The column of its dash. */
  readonly dash: number | undefined;
  /** Undefined unless the line has the form `key: value`. */
  readonly key: string | undefined;
  /** Without a comment; of a line without a key, all of it. */
  readonly value: string;
  readonly parent: ManifestLine | undefined;
  readonly previous: ManifestLine | undefined;
}

/** @returns the lines of a document, without comments and the content of block scalars */
export function linesIn(rows: readonly string[]): ManifestLine[] {
  const lines: ManifestLine[] = [];
  for (const [index, text] of rows.entries()) {
    const previous = lines.at(-1);
    if (/^(---|\s*(#|$))/.test(text)) continue;
    if (
      previous &&
      /^[|>]/.test(previous.value) &&
      text.search(/\S/) > (previous.key ? previous.column : (previous.dash ?? 0))
    )
      continue;
    const [, indent = '', dash = '', rest = ''] = /^(\s*)(-(?: +|$))?(.*)$/.exec(text.replace(/ #.*/, '')) ?? [];
    const [, key, value = rest] = /^([\w./-]+) *:(?: +(.*))?$/.exec(rest) ?? [];
    const column = indent.length + dash.length;
    let parent = previous;
    while (parent && parent.column >= column) parent = parent.parent;
    lines.push({
      number: index + 1,
      text,
      column,
      dash: dash === '' ? undefined : indent.length,
      key,
      value: key !== undefined && value === rest ? '' : value.trim(),
      parent,
      previous,
    });
  }
  return lines;
}

/** A line and those that it is nested in, the innermost first. */
export function chainOf(line: ManifestLine | undefined): ManifestLine[] {
  return line ? [line, ...chainOf(line.parent)] : [];
}

/** @returns the keys from the top of the document down to this line */
export function keysOf(line: ManifestLine | undefined): string[] {
  return chainOf(line)
    .flatMap(({ key }) => key ?? [])
    .reverse();
}

/** @param path  such as `metadata.name`, without the indexes of lists */
export function linesAt(lines: readonly ManifestLine[], path: string): ManifestLine[] {
  return lines.filter((line) => keysOf(line).join('.') === path);
}

/** @returns the line of `kind` or `apiVersion`, also if it is indented by mistake or its key has the wrong case */
export function headerLine(lines: readonly ManifestLine[], key: string): ManifestLine | undefined {
  const isAtTop = ({ parent }: ManifestLine) => parent?.value !== '';
  return lines.find((line) => line.key?.toLowerCase() === key.toLowerCase() && isAtTop(line));
}

/** @returns the keys that have neither a value nor lines below them */
export function emptyLines(lines: readonly ManifestLine[]): ManifestLine[] {
  return lines.filter((line, index) => line.value === '' && lines[index + 1]?.parent !== line);
}
