const SH_BLOCK = /^( {0,3})(`{3,}|~{3,}) *sh *\n([\s\S]*?)^ {0,3}\2/gm;

/** Commands in a text: lines starting with `$ ` in fenced `sh` blocks. */
export function commandsIn(markdown: string): string[] {
  const commands: string[] = [];
  for (const [, indent, , body = ''] of markdown.matchAll(SH_BLOCK)) {
    const prompt = `${indent}$ `;
    for (const line of body.split('\n')) if (line.startsWith(prompt)) commands.push(line.slice(prompt.length));
  }
  return commands;
}

/** The text without its `sh` blocks. */
export function withoutCommands(markdown: string): string {
  return markdown.replace(SH_BLOCK, '');
}
