/** The table of commands of a machine's shell. */
import { help as builtinHelp } from '../../../sim/sh/builtins/builtin-usage.ts';
import type { Commands, Tool } from '../../../sim/sh/tool.ts';
import { tput } from '../../../sim/sh/tools/system/tput.ts';
import { SHARED_COMMANDS } from '../../../sim/sh/tools/tools.ts';
import type { ShellCommand } from '../context/command.ts';
import { asksForPrompt } from '../text/bash-text.ts';
import { type Bridge, bridged } from './bridge.ts';

/** Builtins that Debian has in /usr/bin too. */
const ALSO_PROGRAMS = ['[', 'test', 'kill', 'pwd'];

/** The machine's own commands take the place of tools of the same name. `help` is the machine's own, and `help NAME` is bash's. */
export function commandsOf(own: ReadonlyMap<string, ShellCommand>, bridge: Bridge): Commands {
  const { builtins, bashBuiltins, tools } = SHARED_COMMANDS;
  const added = [...own].map(([name, command]) => [name, bridged(command, bridge)] as const);
  const all = new Map<string, Tool>([...tools, ['tput', { start: tput }], ...added]);
  for (const name of builtins.keys()) if (!ALSO_PROGRAMS.includes(name)) all.delete(name);
  const nested = all.get('bash')!;
  for (const name of ['bash', 'sh']) all.set(name, orNested(tools.get(name)!, nested));
  const overview = all.get('help')!;
  const help: Tool = {
    ...overview,
    start: (run, args, name) => (args.length > 0 ? builtinHelp : overview.start)(run, args, name),
  };
  return { builtins, bashBuiltins: new Map([...bashBuiltins, ['help', help]]), tools: all };
}

/** At a prompt, a shell without a script becomes a new level of the terminal. */
function orNested(shell: Tool, nested: Tool): Tool {
  return {
    start(run, args, name) {
      const isNested = run.task.files[0]?.k === 'terminal' && run.io.hasTerminal(run.me) && asksForPrompt(args);
      return (isNested ? nested : shell).start(run, args, name);
    },
    go: (run, state) => ('pid' in state ? shell : nested).go!(run, state),
  };
}

/** The names in /usr/bin. The interpreter's own helpers are not among them. */
export function programsOf({ tools }: Commands): ReadonlySet<string> {
  return new Set([...tools.keys()].filter((name) => /^[\w[]/.test(name) && name !== 'sh-inside'));
}
