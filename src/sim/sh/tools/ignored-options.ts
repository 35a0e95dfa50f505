/** The options of the shell's tools that cannot change a result here. A tool runs without them, and names each on standard error. */
import type { Support } from '../../lib/flags/support.ts';

/** Commas separate tools. `:` follows an option that takes a value. */
const IGNORED: Readonly<Record<string, string>> = {
  'apt, apt-get': '-a: -c: -t|--target-release: -v --show-progress',
  'chgrp, chown': '-L --dereference --no-preserve-root --preserve-root',
  curl: '-J|--remote-header-name',
  df: '--no-sync --sync',
  dmesg: `-c|--read-clear -D|--console-off -d|--show-delta -E|--console-on -e|--reltime -n|--console-level: -p|--force-prefix -r|--raw -S|--syslog
    -s|--buffer-size: -w|--follow -x|--decode --noescape --time-format:`,
  hostname: '-b|--boot',
  killall: '-n|--ns: -v|--verbose -w|--wait',
  'md5sum, sha1sum, sha256sum, sha512sum': '-w|--warn',
  nc: '-b -C -D -I: -M: -m: -O: -P: -r -S -T: -V: -W:',
  netstat: '-e|--extend -N|--symbolic -o|--timers -v|--verbose --numeric-hosts --numeric-ports --numeric-users',
  od: '--traditional',
  pgrep: '-A|--ignore-ancestors -L|--logpidfile -w|--lightweight --ns: --nslist:',
  pidof: '-c -n -t -w -z',
  ping: '-D -I: -O -t:',
  pkill: '-A|--ignore-ancestors -L|--logpidfile -q|--queue: --ns: --nslist:',
  ps: '-c -j -M|--context -m -O: -P -T -y --columns: --cumulative --headers --lines: --rows:',
  ss: `-b|--bpf -e|--extended -i|--info -m|--memory -O|--oneline -o|--options -r|--resolve -T|--threads -Z|--context -z|--contexts --cgroup
    --inet-sockopt --tipcinfo --tos`,
  sync: '-d|--data -f|--file-system',
  sysctl: '-o -x --deprecated',
  tar: '-S|--sparse',
  tee: '-i|--ignore-interrupts -p',
  top: '-H',
  whereis: '-f',
  who: `-a|--all -b|--boot -d|--dead -H|--heading -l|--login -m -p|--process -q|--count -r|--runlevel -s|--short -T|-w|--mesg|--message|--writable
    -t|--time -u|--users --ips --lookup`,
  xargs: '-x|--exit',
};

export const IGNORED_OPTIONS: ReadonlyMap<string, Support> = new Map(
  Object.entries(IGNORED).flatMap(([tools, ignored]) =>
    tools.split(', ').map((tool) => [tool, { works: '', ignored }] as const),
  ),
);
