/** Puts texts of the cluster and of the catalogue into Markdown. */

/** Inline code, whatever backticks the text has. */
export function code(text: string): string {
  return text.includes('`') ? `\`\`\` ${text.replace(/`{3,}/g, '`')} \`\`\`` : `\`${text}\``;
}

/** For a text inside a line. Only its inline code stays markup. */
export function literal(text: string): string {
  return text.replaceAll('\n', ' ').replace(/(`[^`]+`)|[\\`*_[\]<>&~|]/g, (sign, span) => span ?? `\\${sign}`);
}
