/** The commands in a lesson's Markdown. */

/** The language of a block in which a line that begins with `> ` continues the command above it. In an `sh` block, such a line is output. */
const CONTINUED = 'sh continued';
const SH_BLOCK = /^( {0,3})(`{3,}|~{3,}) *(sh(?: continued)?) *\n([\s\S]*?)^ {0,3}\2/gm;

/** Commands in a text: lines starting with `$ ` in fenced `sh` blocks. */
export function commandsIn(markdown: string): string[] {
  const commands: string[] = [];
  for (const [, indent, , language, body = ''] of markdown.matchAll(SH_BLOCK)) {
    const prompt = `${indent}$ `;
    for (const line of body.split('\n')) {
      if (line.startsWith(prompt)) commands.push(line.slice(prompt.length));
      else if (language === CONTINUED && line.startsWith('>')) commands.push(`${commands.pop()}\n${line.slice(2)}`);
    }
  }
  return commands;
}

/** @returns the block in which `commandsIn` finds these commands, also those of several lines */
export function commandBlock(commands: readonly string[]): string {
  const language = commands.some((command) => command.includes('\n')) ? CONTINUED : 'sh';
  return [`\`\`\`${language}`, ...commands.map((command) => `$ ${command.replaceAll('\n', '\n> ')}`), '```'].join('\n');
}

/** The text without its `sh` blocks. */
export function withoutCommands(markdown: string): string {
  return markdown.replace(SH_BLOCK, '');
}
