/** `haproxy -c -f FILE` on the load balancer: checks a configuration file. */

import { resolvePath } from '../../../../sim/lib/paths.ts';
import { haproxyProblems } from '../../../../sim/linux/haproxy/haproxy-config.ts';
import { type CommandIo, notSimulated, type ShellCommand } from '../../context/command.ts';

export const haproxy: ShellCommand = {
  name: 'haproxy',
  on: 'balancer',
  async run(args, io) {
    const path = args[args.indexOf('-f') + 1];
    if (args.includes('-v')) {
      io.stdout('HAProxy version 3.0.11-1+deb13u1 - https://haproxy.org/\n');
      return 0;
    }
    const other = args.find((word) => word.startsWith('-') && !['-c', '-f', '-V'].includes(word));
    if (other !== undefined) return notSimulated(io, `haproxy ${other}`);
    if (!args.includes('-c') || !args.includes('-f') || path === undefined)
      return notSimulated(io, 'haproxy by hand; systemctl starts it, and haproxy -c -f FILE checks a configuration');
    const full = resolvePath(io.cwd, path);
    if (!(await io.fs.exists(full)))
      return alert(io, [`Cannot open configuration file/directory ${path} : No such file or directory`]);
    const problems = haproxyProblems(await io.fs.readFile(full), path);
    if (problems.length > 0)
      return alert(
        io,
        [...problems, 'Fatal errors found in configuration.'].map((problem) => `config : ${problem}`),
      );
    // Since 2.9, haproxy prints this only with `-V`.
    if (args.includes('-V')) io.stdout('Configuration file is valid\n');
    return 0;
  },
};

function alert(io: CommandIo, problems: readonly string[]): number {
  const pid = io.memory.nextPid++;
  for (const problem of problems) io.stderr(`[ALERT]    (${pid}) : ${problem}\n`);
  return 1;
}
