/** Finds the command that a name stands for: a builtin, or a program of the host. */

import { interpreterLine } from '../../lib/linux/interpreter-line.ts';
import { baseName } from '../../lib/paths.ts';
import { printError } from '../errors.ts';
import { readText, stat } from '../files.ts';
import type { ShellRun } from '../task.ts';
import type { Tool } from '../tool.ts';
import { notSimulated } from '../tools/options.ts';
import { CONNECT } from './connection-file.ts';
import { spawn } from './processes.ts';

/** Tools that the shells also have as builtins. */
export const SHELL_TOOLS: ReadonlySet<string> = new Set(['echo', 'printf', 'test', '[', '[[', 'true', 'false', 'kill']);

/** @returns undefined, after the shell's error message, if there is no such command */
export function findCommand(run: ShellRun, name: string): Tool | undefined {
  const { builtins, bashBuiltins, tools } = run.commands;
  const builtin = builtins.get(name) ?? (run.task.isBash ? bashBuiltins.get(name) : undefined);
  if (builtin !== undefined) return builtin;
  if (name === 'sh-inside' || name === CONNECT || SHELL_TOOLS.has(name)) return tools.get(name);
  const program = run.io.findProgram(run, name);
  if (program === undefined) printError(run, `${name}: not found`);
  return program;
}

export function isExecutable(run: ShellRun, path: string): boolean {
  const info = stat(run, path);
  return info?.kind === 'file' && (info.mode & 0o111) !== 0;
}

export function scriptAt(run: ShellRun, path: string): Tool {
  if (!isExecutable(run, path))
    return {
      start(own) {
        const isDirectory = own.task.isBash && stat(own, path)?.kind === 'directory';
        printError(own, `${path}: ${isDirectory ? 'Is a directory' : 'Permission denied'}`);
        return 126;
      },
    };
  const content = readText(run, path) ?? '';
  if (content.startsWith('\x7fELF')) return { start: (own) => notSimulated(own, `the machine code in ${path}`) };
  const line = interpreterLine(content);
  const program = line === undefined ? (run.task.isBash ? 'bash' : 'sh') : baseName(line.program);
  const options = line?.options ?? [];
  const shell = run.commands.tools.get('sh')!;
  const isMissing =
    program.endsWith('\r') || (line !== undefined && program === 'bash' && whereIs(run, program) === undefined);
  if (isMissing && line?.env !== undefined)
    return { start: (own, args) => ({ pid: spawn(own, ['env', program, ...options, path, ...args]) }), go: shell.go! };
  if (isMissing)
    return {
      start(own) {
        printError(own, `${path}: ${own.task.isBash ? 'cannot execute: required file not found' : 'not found'}`);
        return 127;
      },
    };
  if (/^(sh|ash|bash|dash)$/.test(program))
    return { start: (own, args) => shell.start(own, [...options, path, ...args], program), go: shell.go! };
  if (!/^(g?awk|sed|jq)$/.test(program))
    return { start: (own) => notSimulated(own, `${program}, which ${path} asks for`) };
  return { start: (own, args) => ({ pid: spawn(own, [program, ...options, path, ...args]) }), go: shell.go! };
}

/** All commands that can be called without a path. */
export function commandNames(run: ShellRun): string[] {
  const { task } = run;
  return [
    ...run.commands.builtins.keys(),
    ...run.io.programNames(run),
    ...task.functions.keys(),
    ...task.aliases.keys(),
  ];
}

export function whereIs(run: ShellRun, name: string): string | undefined {
  return run.io.whereIs(run, name);
}
