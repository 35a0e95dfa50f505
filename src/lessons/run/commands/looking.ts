/** The simulation does not log what a command does inside a container, so the command's words must show that it only looks. */

const LOOKING_PROGRAMS = new Set(
  `ash base64 bash cat cd clear cut date df dig do done du echo env exit false free getent grep head host hostname id ls md5sum mount nc netstat
  nslookup ping printenv printf ps pwd readlink seq sh sha256sum sleep sort ss stat tail test top tr traceroute true uname uniq uptime wc which whoami`.split(
    /\s+/,
  ),
);
/** These calls only look, although their programs can do more. */
const LOOKING_CALLS = [
  /^curl(?!.* (-[A-Za-z]*[dFOTX]|-[A-Za-z]*o(?! ?\/dev\/null)|--(data|form|json|output|remote|request|upload)))/,
  /^wget(?!.* --(post|method)).* (-[A-Za-z]*O ?(-|\/dev\/null)|--spider)/,
  /^ip (-\S+ )*\w+( (show|list|get)\b.*)?$/,
  /^redis-cli( -\w \S+)* (dbsize|exists|get|hget|hgetall|info|keys|llen|lrange|ping|smembers|ttl)\b/i,
  /^nginx -[tTvV]$/,
  /^for \w+ in /,
];
/** With arguments, they run another command or change a setting. */
const ONLY_ALONE = /^(ash|bash|env|mount|sh) /;
const DISCARDED_OUTPUT = /\d?>&\d|[\d&]?> ?\/dev\/null/g;

export function onlyLooks(line: string): boolean {
  const text = line.replace(DISCARDED_OUTPUT, '');
  const calls = text.split(/[;&|\r\n`]|\$\(/).map((call) => call.trim().replace(/^(do |timeout \d+ |\/\S*\/)+/, ''));
  const looks = (call: string) =>
    (LOOKING_PROGRAMS.has(call.split(' ')[0] ?? '') && !ONLY_ALONE.test(call)) ||
    LOOKING_CALLS.some((pattern) => pattern.test(call));
  // Ctrl-C and Ctrl-D are no calls.
  return !text.includes('>') && calls.every((call) => !/\w/.test(call) || looks(call));
}
