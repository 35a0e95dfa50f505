/** Commands in a text: lines starting with `$ ` in fenced `sh` blocks. */
export function commandsIn(markdown: string): string[] {
  const commands: string[] = [];
  for (const [, indent, , body = ''] of markdown.matchAll(/^( {0,3})(`{3,}|~{3,}) *sh *\n([\s\S]*?)^ {0,3}\2/gm)) {
    const prompt = `${indent}$ `;
    for (const line of body.split('\n')) if (line.startsWith(prompt)) commands.push(line.slice(prompt.length));
  }
  return commands;
}
