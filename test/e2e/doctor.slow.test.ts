import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bin } from '../support/built-program.ts';
import { openTerminal } from './terminal.ts';

test('doctor accepts a terminal that does not report its size, as the tutor does', async () => {
  const script = 'stty rows 0 cols 0; exec "$0" "$1" doctor';
  const env = { XDG_STATE_HOME: mkdtempSync(join(tmpdir(), 'k8sd-')) };
  const person = openTerminal('bash', ['-c', script, process.execPath, bin], { env, width: 120 });
  try {
    const { status, screen } = await person.ended();
    expect(screen).toContain('80×24, assumed: the terminal does not report its size');
    expect(status).toBe(0);
  } finally {
    await person.stop();
  }
});
