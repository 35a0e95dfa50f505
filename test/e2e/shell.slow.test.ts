/** The interactive command `shell`: watching, Ctrl-C, pasting, editing, and Ctrl-D to leave a machine. */

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { bin } from '../support/built-program.ts';
import { openTerminal, type TerminalUser } from './terminal.ts';

let person: TerminalUser | undefined;
afterEach(() => person?.stop());

test('Ctrl-C ends a watch, pasted lines run in order, and an editor opens', async () => {
  const env = { XDG_STATE_HOME: mkdtempSync(join(tmpdir(), 'k8sd-e2e-')), EDITOR: 'sed -i s/two/2/' };
  const shell = openTerminal(process.execPath, [bin, 'shell', '--cluster', 'single'], { env });
  person = shell;
  await shell.sees('laptop:~$', 60_000);

  shell.type('watch kubectl get nodes\r');
  await shell.sees('Every 2.0s', 15_000);
  shell.press('ctrl+c');
  await shell.sees(/\^C\n.*laptop:~\$ *\n/);

  shell.type('half a li');
  shell.press('ctrl+c');
  shell.type('cat > note <<END\rone\rtwo\rEND\rsleep 1; vim note; cat note | tr "\\n" ,\r');
  await shell.sees('one,2,', 15_000);

  shell.type('ssh node\t');
  await shell.sees('ssh node-1');
  shell.press('enter');
  await shell.sees('root@node-1:~#');
  shell.type('\x04');
  await shell.sees(/node-1 closed\.\n.*laptop:~\$ *\n/);
  shell.type('\x04');
  expect(await shell.ended()).toMatchObject({ status: 0, restored: true });
});
