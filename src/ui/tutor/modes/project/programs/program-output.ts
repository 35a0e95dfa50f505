/** The answer to `output`: the last lines that the learner's programs have printed, and what has happened to them. */

import { stopReasonOf } from '../../../../../lessons/projects/program-mistakes.ts';
import type { ScriptLogEntry } from '../../../../../shell/laptop/background/script-log.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { formatTime } from '../../../../words/format-time.ts';
import { literal } from '../../../../words/markdown.ts';
import { remark, type Telling } from '../notes.ts';
import { projectWords } from '../words.ts';

/** This many lines fit on a screen of 24 rows. */
const mostLines = 15;

export function outputNote(entries: readonly ScriptLogEntry[], isOfTrial: boolean): Telling {
  if (entries.length === 0) return remark((words) => words.noOutput);
  const log = [...entries];
  const files = [...new Set(log.map(({ file }) => file))];
  return (language) => ({
    tone: 'info',
    markdown: projectWords[language].outputOf(literal(files.join(', ')), isOfTrial),
    output: logLines(log, language),
  });
}

/** A line that a program repeats stands once, with its last time and its count. */
export function logLines(log: readonly ScriptLogEntry[], language: Language): string[] {
  const differs = (field: 'file' | 'host') => log.some((entry) => entry[field] !== log[0]?.[field]);
  const fields = (['host', 'file'] as const).filter(differs);
  const lines: { readonly source: string; readonly text: string; readonly atUs: number; readonly count: number }[] = [];
  for (const entry of log) {
    const [source, text] = [fields.map((field) => `${entry[field]} `).join(''), textOf(entry, language)];
    const at = lines.findLastIndex((line) => line.source === source);
    const [repeated] = entry.kind === 'line' && lines[at]?.text === text ? lines.splice(at, 1) : [];
    lines.push({ source, text, atUs: entry.atUs, count: (repeated?.count ?? 0) + 1 });
  }
  return lines
    .slice(-mostLines)
    .map(
      ({ atUs, count, source, text }) =>
        `${formatTime(atUs, false)} ${source}${text}${count > 1 ? ` (×${count})` : ''}`,
    );
}

function textOf(entry: ScriptLogEntry, language: Language): string {
  const { events } = projectWords[language];
  // klog pads the process ID, and a wrapped line would be indented to that column.
  if (entry.kind === 'line') return `│ ${entry.text.replace(/^([IWEF]\d{4} \S+) +/, '$1 ')}`;
  if (entry.kind === 'excess' || entry.kind === 'unconnected') return `· ${stopReasonOf(entry)?.[language]}`;
  if (entry.kind === 'ended') return `· ${events.ended(entry.status)}`;
  return `· ${entry.kind === 'killed' && entry.after ? events.killedAfter(entry.after) : events[entry.kind]}`;
}
