/** Records the terminal's output as an asciicast file for asciinema: https://docs.asciinema.org/manual/asciicast/v2/ */
import { openSync, writeSync } from 'node:fs';

export interface RecordedTerminal {
  readonly columns: number;
  readonly rows: number;
}

/**
 * Creates the file; throws if that fails.
 * @returns a function to call with all terminal output; each chunk is written to disk immediately
 */
export function createRecorder(path: string, terminal: RecordedTerminal): (output: string) => void {
  // The screen may show a password.
  const file = openSync(path, 'w', 0o600);
  const startedAt = performance.now();
  const write = (line: unknown) => writeSync(file, `${JSON.stringify(line)}\n`);
  let size = sizeOf(terminal);
  write({
    version: 2,
    width: terminal.columns || 80,
    height: terminal.rows || 24,
    timestamp: Math.floor(Date.now() / 1_000),
    title: 'k8s-descompuesto',
    env: { TERM: process.env['TERM'] ?? 'xterm-256color' },
  });
  return (output) => {
    const seconds = Math.round(performance.now() - startedAt) / 1_000;
    const now = sizeOf(terminal);
    if (now !== size) write([seconds, 'r', now]);
    size = now;
    // The terminal driver converts \n to \r\n; the recording must contain the result.
    write([seconds, 'o', output.replace(/(?<!\r)\n/g, '\r\n')]);
  };
}

function sizeOf({ columns, rows }: RecordedTerminal): string {
  return `${columns || 80}x${rows || 24}`;
}
