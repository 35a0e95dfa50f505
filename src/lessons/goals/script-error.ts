/** Finds the fact in the error output of a goal's script. The script itself is the author's tool, and is never shown. */
import { excerpt, FOUR_ROWS, plainText, type Sentence } from './lack.ts';

/** The programs whose errors describe the cluster. Those of `grep`, `jq` or `test` describe the script. */
const CLIENTS = /\b(kubectl|kubeadm|helm|curl|wget|nslookup|ping|openssl|etcdctl|etcdutl|promtool|systemctl)(?= )/g;

const MARK = '@found@';
const FILE_MARK = '@missing@';
const QUOTE_LENGTH = 140;

const REPORTS = `found() { echo "${MARK}$1${MARK}$2${MARK}$3${MARK}" >&2; exit 1; }
missing() { echo "${FILE_MARK}$1${FILE_MARK}$2${FILE_MARK}" >&2; exit 1; }
lines() { jq -Rrs 'rtrimstr("\\n") | split("\\n") | join("\\\\n")' "$1"; }`;

/** Defines `found ENGLISH SPANISH [OUTPUT]` and `missing PATH [MACHINE]`, with which a script fails and says why, and `lines PATH`, which marks a file's line breaks. */
export function withReports(script: string): string {
  return /\b(found|missing)\s/.test(script) ? `${REPORTS}\n${script}` : script;
}

export function statedMissingFile(stderr: string): Readonly<Record<'host' | 'path', string>> | undefined {
  const [, path, host] = stderr.split(FILE_MARK);
  return path === undefined ? undefined : { path, host: host || 'laptop' };
}

/** The sentence that the script gave to `found`, with the output, or else the script's last error, in the place of `%s`. */
export function statedLack(stderr: string): Sentence | undefined {
  const [errors = '', en, es, output] = stderr.split(MARK);
  if (en === undefined || es === undefined) return undefined;
  const message = (output || lastError(errors)).replace(
    /^(command terminated|Defaulted container|Warning: Permanently).*|^(error|Error from server[^:]*): |<\/?(!doctype|html|head|title|body|center|h1|hr|p)\b[^>]*>/gim,
    '',
  );
  return (words) => {
    const sentence = excerpt(words.ofLanguage(en, es), FOUR_ROWS);
    const seen = excerpt(message, QUOTE_LENGTH);
    return sentence.replace('%s', () => (seen === '' ? words.nothing : words.quoted(seen)));
  };
}

/** kubectl exec adds lines of its own to an error, and curl adds advice. */
function lastError(stderr: string): string {
  const lines = stderr.split('\n').filter((line) => !/^\s*$|^(command terminated|Defaulted container)/.test(line));
  return lines.findLast((line) => line.startsWith('curl: ')) ?? lines.at(-1) ?? '';
}

/** @returns undefined if the output tells nothing that is certain to be the reason */
export function scriptError(script: string, stderr: string): Sentence | undefined {
  // After a negation, or in a script that goes on after a failure, the last error may be an intended one.
  if (/(^|[\s'"])! |[;\n]\s*\S|\|\|/.test(script)) return undefined;
  // kubectl exec adds this line to the command's own error.
  const error = stderr.split('\n').findLast((line) => line.trim() !== '' && !line.startsWith('command terminated'));
  if (error === undefined) return undefined;
  if (/No such file or directory/i.test(error)) return missingFile(script, error);
  const clients = [...new Set(script.match(CLIENTS))];
  const [, speaker, message = ''] = /^(?:(?!error:)([a-z][\w-]*): )?(.*)$/.exec(error) ?? [];
  const program = clients.find((name) => (speaker === undefined ? clients.length === 1 : name === speaker));
  const line = plainText(message, 110);
  return program === undefined || line === undefined ? undefined : (words) => words.programSays(program, line);
}

/** Not a file that the script should have written itself. */
function missingFile(script: string, error: string): Sentence | undefined {
  const [path] = /(?<=^|[\s'"])\/[\w./-]*\w/.exec(error) ?? [];
  if (path === undefined || !script.includes(path) || script.includes(`> ${path}`)) return undefined;
  return (words) => words.noPath(excerpt(path, 70));
}
