/** `sh` and `bash` as programs: their command line, and where they read their commands from. */
import { turn, turnLong } from '../shell/builtin-options.ts';
import { readText } from '../shell/files.ts';
import { continueSession } from '../shell/interactive.ts';
import { isUnfinished } from '../shell/parse.ts';
import { becomeShell, exitShell, reap, spawn } from '../shell/processes.ts';
import { newSession, type Session } from '../shell/session.ts';
import { runScript } from '../shell/statements.ts';
import { hasTerminal, readLine, write } from '../shell/streams.ts';
import { withName } from '../shell/task.ts';
import { INPUT, type Tool } from '../shell/tool.ts';
import { fail } from './options.ts';

/** Starts a separate shell: `sh -c …`, `sh FILE`, or a script on its standard input. */
const shell: Tool<{ readonly pid: number }> = {
  start(run, args, name) {
    const pid = spawn(run, []);
    const task = run.me.tasks.get(pid)!;
    task.frames.length = 0;
    task.title = [name, ...args].join(' ');
    becomeShell(task, name.endsWith('bash') ? 'bash' : 'sh', args);
    return { pid };
  },
  go: (run, { pid }) => (run.me.tasks.has(pid) ? { k: 'children', pids: [pid] } : reap(run, pid, 'aloud')),
};

/** Runs inside the new shell's process. */
const shellInside: Tool<{ text: string; readonly isReading: true; linesBefore: number } | Session> = {
  start(run, args) {
    const { task } = run;
    task.name = task.isBash ? 'bash' : 'sh';
    if (task.isBash) task.origin = { name: '', linesBefore: 0 };
    let at = 0;
    let command: string | undefined;
    let isInput = false;
    for (; at < args.length && /^[-+]./.test(args[at]!); at++) {
      const arg = args[at]!;
      if (arg === '--') {
        at++;
        break;
      }
      if (arg.startsWith('--')) continue;
      for (const letter of arg.slice(1)) {
        if (letter === 'c') command = '';
        else if (letter === 's') isInput = true;
        else if (letter === 'o') turnLong(run, args[++at] ?? '', arg.startsWith('-'));
        else if (letter === 'O' && task.isBash) task.shopt = withName(task.shopt, args[++at] ?? '');
        else turn(run, letter, arg.startsWith('-'));
      }
    }
    const rest = args.slice(at);
    // The script replaces this command on the stack, because the task is now the shell itself.
    if (command !== undefined) {
      const [script, name, ...others] = rest;
      if (script === undefined) return fail(run, 'sh: -c requires an argument', 2);
      task.frames.length = 0;
      if (name !== undefined) task.name = name;
      task.args = others;
      task.options += 'c';
      runScript(run, script);
      return 0;
    }
    const [file, ...others] = rest;
    if (file !== undefined && !isInput) {
      const script = readText(run, file);
      if (script === undefined) {
        write(
          run,
          task.isBash
            ? `bash: ${file}: No such file or directory\n`
            : `sh: can't open '${file}': No such file or directory\n`,
          2,
        );
        exitShell(run, task.isBash ? 127 : 2);
        return 2;
      }
      task.frames.length = 0;
      task.name = file;
      task.isScript = true;
      task.origin = { name: file, linesBefore: 0 };
      task.args = others;
      runScript(run, script);
      return 0;
    }
    task.args = rest;
    if (hasTerminal(run)) {
      task.isInteractive = true;
      return newSession();
    }
    return { text: '', isReading: true, linesBefore: 0 };
  },
  go(run, state) {
    if (!('isReading' in state)) return continueSession(run, state);
    const { task } = run;
    // Read line by line, so that commands can read the lines after theirs.
    for (let line = readLine(run); line !== undefined; line = readLine(run)) {
      if (line === null) return INPUT;
      state.text += line;
      if (task.files[0]?.k !== 'terminal' || isUnfinished(state.text)) continue;
      const { text } = state;
      state.text = '';
      if (task.isBash) task.origin = { name: '', linesBefore: state.linesBefore };
      state.linesBefore += text.split('\n').length - 1;
      const { length } = task.frames;
      runScript(run, text);
      if (task.frames.length !== length) return { k: 'turn' };
    }
    task.frames.length = 0;
    runScript(run, state.text);
    return task.status;
  },
};

export const SHELLS: Readonly<Record<string, Tool>> = {
  ash: shell as Tool,
  bash: shell as Tool,
  sh: shell as Tool,
  'sh-inside': shellInside as Tool,
};
