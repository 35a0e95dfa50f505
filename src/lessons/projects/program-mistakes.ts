/** Says what is wrong with a learner's program: before it starts, when it does too much, and after a failed trial. */
import { ALLOWANCE_SECONDS, ALLOWED } from '../../shell/laptop/background/allowance.ts';
import type { ScriptLogEntry } from '../../shell/laptop/background/script-log.ts';
import { quote } from '../../shell/laptop/bash-text.ts';
import type { Shell } from '../../shell/laptop/shell.ts';
import { excerpt } from '../goals/findings.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import { onLine } from './places.ts';
import type { ProjectFiles } from './project.ts';
import { encodingMistake } from './script-encoding.ts';
import { said, type TrialSentence } from './words.ts';

const MAX_QUOTED = 160;
/** Many commands print this below their error. */
const POINTER_TO_HELP = /^(Try|See) .*--help' for /;

/** @returns why bash cannot run this file */
export async function unfitProgram(
  shell: Shell,
  files: ProjectFiles,
  file: string,
): Promise<LocalizedText | undefined> {
  const text = files[file];
  if (text === undefined) return said((words) => words.noProgram(file));
  const mistake = encodingMistake(file, text);
  if (mistake) return mistake;
  const { exitCode, stderr } = await shell.runScript(`bash -n ${quote(file)}`);
  if (exitCode === 0) return undefined;
  const [, number = 1, message = stderr] = /line (\d+): (?!warning)(.*)/.exec(stderr) ?? [];
  const index = Math.min(Number(number), text.trimEnd().split('\n').length) - 1;
  return onLine({ file, firstLine: 1, text }, index, (words) =>
    message.includes('unexpected end of file') ? words.unfinishedScript : words.syntax(excerpt(message, MAX_QUOTED)),
  );
}

export function excessOf(entry: ScriptLogEntry): LocalizedText | undefined {
  if (entry.kind !== 'excess') return undefined;
  const { excess, file } = entry;
  return said((words) => {
    if (excess === 'command') return words.tooManyCommands(file, ALLOWED.command, ALLOWANCE_SECONDS);
    return excess === 'output' ? words.tooMuchOutput(file) : words.endlessLoop(file);
  });
}

/** @returns sentences about the end of the log: that a program has exited, and the last error or else the last line */
export function lastSigns(log: readonly ScriptLogEntry[]): LocalizedText | undefined {
  const sentences: TrialSentence[] = [];
  const isOne = log.every(({ file, host }) => file === log[0]?.file && host === log[0].host);
  const nameOf = ({ file, host }: ScriptLogEntry) => (isOne || host === 'laptop' ? file : `${file} (${host})`);
  const last = log.at(-1);
  if (last?.kind === 'ended') sentences.push((words) => words.programEnded(nameOf(last), last.status));
  const lines = log.filter((entry) => entry.kind === 'line').filter(({ text }) => !POINTER_TO_HELP.test(text));
  const line = lines.findLast(({ isError }) => isError) ?? lines.at(-1);
  if (line) {
    const [what, text] = [line.isError ? 'lastError' : 'lastOutput', excerpt(line.text, MAX_QUOTED)] as const;
    sentences.push((words) => words[what](nameOf(line), text));
  }
  return sentences.length > 0 ? said((words) => sentences.map((sentence) => sentence(words)).join('\n')) : undefined;
}
