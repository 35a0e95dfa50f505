/** Reads YAML line by line, because a text that is being edited often cannot be parsed. */

/** The parts of a line in their order; together they are the whole line. */
export interface YamlLine {
  /** Indentation and the dashes of list items. */
  readonly lead: string;
  /** With its colon; empty if the line has no key. */
  readonly key: string;
  readonly value: string;
  readonly comment: string;
}

export function splitYamlLine(line: string): YamlLine {
  const lead = /^[ \t]*(?:-(?: +|$))*/.exec(line)?.[0] ?? '';
  const key = /^(?:"[^"]*"|'[^']*'|[^\s"'#{[]\S*?):(?=\s|$)/.exec(line.slice(lead.length))?.[0] ?? '';
  const rest = line.slice(lead.length + key.length);
  const quoted = /^\s*(?:"[^"]*"|'[^']*')/.exec(rest)?.[0].length ?? 0;
  const hash = rest.slice(quoted).search(/(?<!\S)#/);
  const end = hash === -1 ? rest.length : quoted + hash;
  return { lead, key, value: rest.slice(0, end), comment: rest.slice(end) };
}

/** By the file's extension, or else by its first line that is no comment, as for a kubeconfig. */
export function looksLikeYaml(text: string, path: string): boolean {
  const first = /^[^#\n].*/m.exec(text)?.[0] ?? '';
  return /\.ya?ml$/i.test(path) || /^(---|(- )?[\w.-]+:( |$))/.test(first);
}
