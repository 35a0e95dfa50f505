/** Error messages of GNU's tools that differ from busybox's. Recorded from Debian 12. */

/** busybox's message, GNU's message, and GNU's exit status if that differs. */
const WORDS: readonly (readonly [RegExp, string, number?])[] = [
  [/^ls: (?:can't open ')?(.*?)'?: (No such file or directory|Permission denied)$/s, "ls: cannot access '$1': $2", 2],
  [/^(head|tail): (?:can't open ')?(.*?)'?: (No such.*|Perm.*)$/s, "$1: cannot open '$2' for reading: $3"],
  [/^sed: (?:can't open ')?(.*?)'?: (No such.*|Perm.*)$/s, "sed: can't read $1: $2", 2],
  [/^sort: (?:can't open ')?(.*?)'?: (No such.*|Perm.*)$/s, 'sort: cannot read: $1: $2', 2],
  [/^split: (?:can't open ')?(.*?)'?: (No such.*)$/s, "split: cannot open '$1' for reading: $2"],
  [/^tac: (?:can't open ')?(.*?)'?: (No such.*)$/s, "tac: failed to open '$1' for reading: $2"],
  [/^(cat|wc|uniq|fold|nl|od|paste|shuf|(?:md5|sha\d+)sum|base64|cut|comm|cmp): can't open '(.*)': (.*)$/s, '$1: $2: $3'],
  [/^(\w+): read error: Is a directory$/, '$1: read error: Is a directory'],
  [/^rm: can't remove '(.*)': (.*)$/s, "rm: cannot remove '$1': $2"],
  [/^rm: '(.*)' is a directory$/s, "rm: cannot remove '$1': Is a directory"],
  [/^rmdir: '(.*)': (.*)$/s, "rmdir: failed to remove '$1': $2"],
  [/^mkdir: can't create directory '(.*)': (.*)$/s, "mkdir: cannot create directory '$1': $2"],
  [/^(cp|install): can't stat '(.*)': (.*)$/s, "$1: cannot stat '$2': $3"],
  [/^cp: omitting directory '(.*)'$/s, "cp: -r not specified; omitting directory '$1'"],
  [/^(cp|install): can't create '(.*)': (.*)$/s, "$1: cannot create regular file '$2': $3"],
  [/^mv: can't rename '(.*)': No such file or directory$/s, "mv: cannot stat '$1': No such file or directory"],
  [/^mv: can't (?:rename|create) '(.*)': (.*)$/s, "mv: cannot move to '$1': $2"],
  [/^touch: (.*): (.*)$/s, "touch: cannot touch '$1': $2"],
  [/^ln: (.*): File exists$/s, "ln: failed to create symbolic link '$1': File exists"],
  [/^ln: (.*): No such file or directory$/s, "ln: failed to access '$1': No such file or directory"],
  [/^ln: (.*): Operation not permitted$/s, 'ln: $1: hard link not allowed for directory'],
  [/^(chmod|chown|chgrp|du): (.*): No such file or directory$/s, "$1: cannot access '$2': No such file or directory"],
  [/^chown: unknown user(?:\/group)? (.*)$/s, "chown: invalid user: '$1'"],
  [/^stat: can't stat '(.*)': (.*)$/s, "stat: cannot statx '$1': $2"],
  [/^find: unrecognized: (.*)$/s, "find: unknown predicate `$1'"],
  [/^find: (.*): No such file or directory$/s, "find: '$1': No such file or directory"],
  [/^diff: can't stat '(.*)': (.*)$/s, 'diff: $1: $2'],
  [/^(timeout|nohup|stdbuf): can't execute '(.*)': (.*)$/s, "$1: failed to run command '$2': $3"],
  [/^(env|nice|setsid): can't execute '(.*)': (.*)$/s, "$1: '$2': $3"],
  [/^(sleep|timeout): invalid number '(.*)'$/s, "$1: invalid time interval '$2'\nTry '$1 --help' for more information."],
  [/^seq: invalid number '(.*)'$/s, "seq: invalid floating point argument: '$1'\nTry 'seq --help' for more information."],
  [/^dd: can't open '(.*)': (.*)$/s, "dd: failed to open '$1': $2"],
  [/^mkfifo: (.*): (.*)$/s, "mkfifo: cannot create fifo '$1': $2"],
  [/^id: unknown user (.*)$/s, "id: '$1': no such user"],
  [/^df: (.*): can't find mount point$/s, 'df: $1: No such file or directory'],
  [/^awk: (.*): No such file or directory$/s, 'awk: cannot open $1 (No such file or directory)', 2],
  [/^tar: removing leading '\/' from member names$/, 'tar: Removing leading `/\' from member names'],
  [/^tar: can't open '(.*)': (.*)$/s, 'tar: $1: Cannot open: $2\ntar: Error is not recoverable: exiting now', 2],
  [/^tar: (?:short read|invalid magic|invalid tar magic)$/, 'tar: This does not look like a tar archive\ntar: Exiting with failure status due to previous errors', 2],
  [/^cut: expected a list of bytes, characters, or fields$/, "cut: you must specify a list of bytes, characters, or fields\nTry 'cut --help' for more information."],
  [/^grep: bad regex .*: (.*)$/s, 'grep: $1'],
]; // biome-ignore format: a table reads best as running text

export function inWordsOfGnu(message: string, status: number): { readonly message: string; readonly status: number } {
  const known = WORDS.find(([pattern]) => pattern.test(message));
  if (known === undefined) return { message, status };
  return { message: message.replace(known[0], known[1]), status: known[2] ?? status };
}
