/** The commands in a lesson's Markdown. */

/** The language of a block in which a line that begins with `> ` continues the command above it. In an `sh` block, such a line is output. */
const CONTINUED = 'sh continued';
const SH_BLOCK = /^( {0,3})(`{3,}|~{3,}) *(sh(?: continued)?) *\n([\s\S]*?)^ {0,3}\2/gm;

/** Commands in a text: lines starting with `$ ` in fenced `sh` blocks. */
export function commandsIn(markdown: string): string[] {
  return [...markdown.matchAll(SH_BLOCK)].flatMap(([, indent, , language, body = '']) => {
    const prompt = `${indent}$ `;
    return entriesOfCode(body, language).flatMap((entry) =>
      entry.startsWith(prompt) ? entry.slice(prompt.length) : [],
    );
  });
}

/** Whether `commandsIn` would look for commands below this line. */
export function opensCommands(line: string): boolean {
  return hasCommands(/^ {0,3}(?:`{3,}|~{3,})(.*)/.exec(line)?.[1]);
}

export function hasCommands(language: string | undefined): boolean {
  return ['sh', CONTINUED].includes(language?.trim() ?? '');
}

/** @returns the lines of a block of code. A command of several lines is one entry, without the `> `, so that it can be copied */
export function entriesOfCode(code: string, language: string | undefined): string[] {
  if (language?.trim() !== CONTINUED) return code.split('\n');
  return code.split(/\n(?!>)/).map((entry) => entry.replace(/\n> ?/g, '\n'));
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
