/** Commands in a text: lines starting with `$ ` in fenced `sh` blocks. */
export function commandsIn(markdown: string): string[] {
  const commands: string[] = [];
  for (const [, body = ''] of markdown.matchAll(/^```sh\n([\s\S]*?)^```/gm)) {
    for (const line of body.split('\n')) if (line.startsWith('$ ')) commands.push(line.slice(2));
  }
  return commands;
}
