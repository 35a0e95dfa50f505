/** On a real node, `sh` is dash. Here it is bash, so a script that needs bash works by mistake, and gets a notice. */
import { steadyRegex } from '../../../lib/regex/steady-regex.ts';
import type { ShellRun } from '../../task.ts';
import { isOnMachine } from '../coreutils.ts';

const COMMENT_OR_LITERAL = steadyRegex(/(?:^|\s)#.*|'[^']*'/gm);
const BASH_COMMAND = steadyRegex(
  /(?:^|[;&|]|\b(?:if|then|else|while|until|do|for) )[ \t]*(\[\[ |\(\(|source |function |declare |shopt |mapfile |\w+=\()/m,
);
const BASH_WORD = steadyRegex(/(<<<|&>|[<>]\(|\$\{\w+(?:\/|:\d|\[|\^|,)|\{\w+(?:\.\.|,)\w+\}|\$RANDOM\b)/);

export function noteBashisms(run: ShellRun, script: string): void {
  if (!isOnMachine(run) || !/^(\S*\/)?sh( |$)/.test(run.task.title)) return;
  const code = script.replace(COMMENT_OR_LITERAL, '');
  const [, found] = BASH_COMMAND.exec(code) ?? BASH_WORD.exec(code) ?? [];
  if (found !== undefined)
    run.io.meetLimit(`not simulated: dash, the sh of a real node, which lacks ${found.trim()}; bash ran the script`);
}
