/** `sh` and `bash` as programs: their command line, and where they read their commands from. */
import { setLongOption, setShortOption } from '../../builtins/builtin-options.ts';
import { chooseOption, SHOPT, setOption } from '../../builtins/shell-options.ts';
import { filesInPath } from '../../command-names.ts';
import { startVariables } from '../../expansion/special-variables.ts';
import { getVariable } from '../../expansion/variables.ts';
import { readText, stat } from '../../files.ts';
import { continueSession } from '../../interactive/interactive.ts';
import { awaitChild, becomeShell, spawn } from '../../interpreter/processes.ts';
import { runScript } from '../../interpreter/statements.ts';
import { isUnfinished } from '../../parse/parse.ts';
import { newSession, type Session } from '../../session.ts';
import { hasTerminal, readLine, write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import { INPUT, type Tool } from '../../tool.ts';
import { fail, notSimulated } from '../options.ts';
import { noteBashisms } from './dash.ts';

/** Starts a separate shell: `sh -c …`, `sh FILE`, or a script on its standard input. */
const shell: Tool<{ readonly pid: number }> = {
  start(run, args, name) {
    const pid = spawn(run, []);
    const task = run.me.tasks.get(pid)!;
    task.frames.length = 0;
    task.title = [name, ...args].join(' ');
    becomeShell({ ...run, task }, name.endsWith('bash') ? 'bash' : 'sh', args);
    return { pid };
  },
  go: awaitChild,
};

/** Runs inside the new shell's process. */
const shellInside: Tool<{ text: string; readonly isReading: true; linesBefore: number } | Session> = {
  start(run, args) {
    const { task } = run;
    task.name = /^\/\S*sh(?= |$)/.exec(task.title)?.[0] ?? (task.isBash ? 'bash' : 'sh');
    if (task.isBash) task.origin = { name: '', linesBefore: 0 };
    // Debian's sh is dash, whose echo always reads backslashes.
    setOption(task, 'xpg_echo', !task.isBash && stat(run, '/etc/debian_version') !== undefined);
    startVariables(task);
    delete task.disabled;
    delete task.completions;
    const line = readCommandLine(run, args);
    if (typeof line === 'number') return line;
    const { flags, rest } = line;
    if (flags.includes('i') && task.isBash) setOption(task, 'expand_aliases', true);
    // The script replaces this command on the stack, because the task is now the shell itself.
    if (flags.includes('c')) {
      const [script, name, ...others] = rest;
      if (script === undefined)
        return fail(run, task.isBash ? 'bash: -c: option requires an argument' : 'sh: -c requires an argument', 2);
      task.frames.length = 0;
      if (name !== undefined) task.name = name;
      task.args = others;
      task.options += 'c';
      if (task.isBash) task.vars.set('BASH_EXECUTION_STRING', script);
      noteBashisms(run, script);
      runScript(run, script);
      return 0;
    }
    const [file, ...others] = rest;
    if (file !== undefined && !flags.includes('s')) return runFile(run, file, others);
    if (task.isBash) task.options += 's';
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

/** Long options that change nothing, because no start-up files are read. */
const WITHOUT_EFFECT = ['--login', '--noprofile', '--norc', '--noediting'];

/** Sets the options of the shell. @returns the letters that say where its commands come from, and the other arguments; or the exit status */
function readCommandLine(run: ShellRun, args: readonly string[]): { flags: string; rest: readonly string[] } | number {
  const { task } = run;
  const invalid = (option: string) =>
    fail(run, task.isBash ? `bash: ${option}: invalid option\n${USAGE}` : `sh: illegal option ${option}`, 2);
  let flags = '';
  let at = 0;
  while (/^[-+]/.test(args[at] ?? '')) {
    const arg = args[at++]!;
    const on = arg.startsWith('-');
    if (arg === '--' || arg === '-') break;
    if (arg.startsWith('--')) {
      if (!task.isBash || WITHOUT_EFFECT.includes(arg)) continue;
      if (arg === '--version' || arg === '--help') {
        write(run, `GNU bash, version ${getVariable(run, 'BASH_VERSION')} (x86_64-pc-linux-gnu)\n`);
        if (arg === '--help') write(run, `${USAGE}\n`);
        return 0;
      }
      if (/^--(rcfile|init-file|restricted|debugger)$/.test(arg)) return notSimulated(run, `bash ${arg}`);
      if (!setLongOption(run, arg.slice(2), true)) return invalid(arg);
      continue;
    }
    for (const letter of arg.slice(1)) {
      const name = letter === 'o' || letter === 'O' ? (args[at++] ?? '') : '';
      if ('csil'.includes(letter)) flags += letter;
      else if (letter === 'O' && task.isBash) {
        if (!SHOPT.includes(name)) return fail(run, `bash: line 0: ${name}: invalid shell option name`, 2);
        chooseOption(run, name, on);
      } else if (letter === 'o') {
        if (!setLongOption(run, name, on))
          return task.isBash ? fail(run, `bash: line 0: bash: ${name}: invalid option name`, 2) : invalid(`-o ${name}`);
      } else if (!setShortOption(run, letter, on)) return invalid(`-${letter}`);
    }
  }
  return { flags, rest: args.slice(at) };
}

const USAGE = 'Usage:\tbash [GNU long option] [option] ...\n\tbash [GNU long option] [option] script-file ...';

function runFile(run: ShellRun, file: string, args: readonly string[]): number {
  const { task } = run;
  if (task.isBash && stat(run, file)?.kind === 'directory') return fail(run, `${file}: ${file}: Is a directory`, 126);
  const script = readText(run, file) ?? readText(run, filesInPath(run, file)[0] ?? file);
  if (script === undefined) {
    write(run, `${task.isBash ? `bash: ${file}` : `sh: can't open '${file}'`}: No such file or directory\n`, 2);
    return task.isBash ? 127 : 2;
  }
  if (task.isBash && /^[^\n\0]{0,79}\0/.test(script))
    return fail(run, `${file}: ${file}: cannot execute binary file`, 126);
  task.frames.length = 0;
  task.name = file;
  task.isScript = true;
  task.origin = { name: file, linesBefore: 0 };
  task.args = args;
  noteBashisms(run, script);
  runScript(run, script);
  return 0;
}

export const SHELLS: Readonly<Record<string, Tool>> = {
  ash: shell,
  bash: shell,
  sh: shell,
  'sh-inside': shellInside,
};
