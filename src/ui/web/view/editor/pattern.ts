/** Compares a lesson's pattern with the file that it is for. */
import { splitYamlLine } from '../../../tutor/prompt/text-editor/yaml-lines.ts';

/** Other patterns are a few fields, which belong into an object. */
export function isWhole(pattern: string): boolean {
  return /^kind:/m.test(pattern);
}

/** Ignores comments, and the indentation of a few fields. @returns the end of the first line at which the text has the pattern */
export function findLines(text: string, pattern: string): number | undefined {
  const lines = text.split('\n');
  const isIndented = isWhole(pattern);
  const codeOf = (line: string) => {
    const { key, lead, value } = splitYamlLine(line);
    return ((isIndented ? lead : lead.trimStart()) + key + value).trimEnd();
  };
  const code = lines.map(codeOf);
  const wanted = pattern.split('\n').map(codeOf);
  const first = code.findIndex((_line, start) => wanted.every((line, index) => line === code[start + index]));
  return first === -1 ? undefined : lines.slice(0, first + 1).join('\n').length;
}
