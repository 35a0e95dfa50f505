/** Says what is wrong with a learner's program: before it starts, and when it must be stopped. */

import { ALLOWANCE_SECONDS, ALLOWED } from '../../shell/laptop/background/allowance.ts';
import type { ScriptLogEntry } from '../../shell/laptop/background/script-log.ts';
import type { Shell } from '../../shell/laptop/prompt/shell.ts';
import { quote } from '../../shell/laptop/text/bash-text.ts';
import type { PlacedText, ProjectFiles } from '../format/lesson/project.ts';
import { excerpt } from '../goals/lack.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import { onLine } from './places.ts';
import { encodingMistake } from './script-encoding.ts';
import { MAX_QUOTED, said, saidOfFile } from './words.ts';

/** The exit statuses of a shell that cannot run a command. */
const NOT_EXECUTABLE = 126;
const NOT_FOUND = 127;

/** @returns why bash cannot run this file */
export async function unfitProgram(shell: Shell, files: ProjectFiles, file: string): Promise<PlacedText | undefined> {
  const text = files[file];
  if (text === undefined) return saidOfFile(file, (words) => words.noProgram(file));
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

/** @returns why the program is not started again, if this entry says so */
export function stopReasonOf(entry: ScriptLogEntry): PlacedText | undefined {
  if (entry.kind === 'unconnected') return unconnected(entry);
  if (entry.kind !== 'excess') return undefined;
  const { excess, file } = entry;
  return saidOfFile(file, (words) => {
    if (excess === 'command') return words.tooManyCommands(file, ALLOWED.command, ALLOWANCE_SECONDS);
    if (excess === 'request') return words.tooManyRequests(file, ALLOWED.request, ALLOWANCE_SECONDS);
    return excess === 'output' ? words.tooMuchOutput(file) : words.endlessLoop(file);
  });
}

function unconnected(entry: ScriptLogEntry & { kind: 'unconnected' }): LocalizedText {
  const { file: command, hasSourceError, seconds = 0, status } = entry;
  return said((words) => {
    if (status === NOT_FOUND) return words.commandNotFound(command);
    if (status === NOT_EXECUTABLE) return words.notExecutable(command);
    const verdict = status === undefined ? words.neverConnected(command, seconds) : words.endedEarly(command, status);
    return hasSourceError ? verdict : `${verdict} ${words.otherCluster}`;
  });
}
