/** Masks the parts of etcdctl's output that differ between runs, and between the recorded 3.4 and the simulated 3.7. Applied to both outputs. */
import type { Answer } from './replay.ts';

type Mask = readonly [RegExp, string | ((found: string, ...groups: string[]) => string)];

const plain = (base64: string) => Buffer.from(base64, 'base64').toString('utf8');

/** Ids, times, sizes, hashes, and the random order of Go maps. */
const MASKS: readonly Mask[] = [
  [/(?<="key":")([\w+/=]+)(?=")/g, (_found, key = '') => plain(key)],
  // Compares only the error of the client's log line, not its wording for a timeout.
  [/^\{"level":"warn".*"msg":"retrying of unary invoker failed".*"error":"(.*)"\}$/gm, 'FAILED TRY $1'],
  [/code = (DeadlineExceeded desc = .*|Unknown desc = context deadline exceeded)/g, 'code = DeadlineExceeded'],
  [/^\{"level":"info".*"msg":"([^"]*)".*\}$/gm, 'LOGGED $1'],
  [/\b[0-9a-f]{15,16}\b/g, 'ID'],
  [/("?\w*(?:cluster_id|member_id|memberID|leader|ID|id|lease)"?(?: )?: ?)\d{6,20}/gi, '$1ID'],
  [/\b\d+(\.\d+)?(ms|µs)\b/g, 'TOOK'],
  [/\b\d+(\.\d+)? [kMG]?B\b/g, 'SIZE'],
  [/("(?:dbSize(?:InUse|Quota)?|totalSize|hash|DBSize\w*|Size|Hash|raft\w*Index|Raft\w*Index)" ?:) ?\d+/g, '$1 N'],
  [/(, (?:true|false), \d+), \d+, \d+, /g, '$1, N, N, '],
  [/(\| +(?:true|false) \| +\d+ \|) +\d+ \| +\d+ \|/g, '$1 N | N |'],
  [/^(\S+:\d+|\| \S+:\d+ \|)(,? +)\d{1,10}\b/gm, '$1$2HASH'],
  [/^[0-9a-f]{7,8}(?=, )|(?<=^\| )[0-9a-f]{7,8}(?= \|)/gm, 'HASH'],
  [/(?<=with revision |"revision":)\d{4,}/g, 'N'],
  [/\b\d+(\.\d+s| writes\/s)/g, 'N'],
  [/(?<=attached keys\(\[)[^\]]*/g, (keys) => keys.split(' ').sort().join(' ')],
  [/(?<=ETCD_INITIAL_CLUSTER=")[^"]*/g, (members) => members.split(',').sort().join(',')],
  [/^(goroutine 1 \[running\]:\n)[\s\S]*/m, '$1'],
];

/** Removes from our output what is new since 3.4. @source etcd:CHANGELOG/CHANGELOG-3.5.md, CHANGELOG-3.6.md */
const NEWER: readonly Mask[] = [
  [/, 3\.7\.0, 3\.7\.0, SIZE, SIZE, \d+%, SIZE,(.*), , false$/gm, ', VERSION, SIZE,$1'],
  [/(\| 3\.7\.0 \|) 3\.7\.0 \| SIZE \| SIZE \| \d+% \| SIZE \|(.*)\| \| false \|$/gm, '| VERSION | SIZE |$2|'],
  [/ STORAGE VERSION \| DB SIZE \| IN USE \| PERCENTAGE NOT IN USE \| QUOTA \|/g, ' DB SIZE |'],
  [/ DOWNGRADE TARGET VERSION \| DOWNGRADE ENABLED \|| HASH REVISION \|/g, ''],
  [
    /,"storageVersion":"3\.7\.0","dbSizeQuota": N,"downgradeInfo":\{\}|,"hash_revision":\d+|,"version":"3\.7\.0"(?=\})/g,
    '',
  ],
  [/^"(StorageVersion|DBSizeInUse|DBSizeQuota|Downgrade\w+|HashRevision)" .*\n/gm, ''],
  [/^(\S+:\d+, HASH), \d+$/gm, '$1'],
  [/^(\| \S+:\d+ \| HASH \|) \d+ \|$/gm, '$1'],
  [/(?<=, SIZE), 3\.7\.0$|(?<=\| SIZE \|) 3\.7\.0 \|$|(?<=\| TOTAL SIZE \|) VERSION \|/gm, ''],
  // The continuation row of a table has more columns on both sides.
  [/^(\| )+(alarm:\w+)( \|)+$/gm, '| $2 |'],
  [/(?<="totalKey":|"Keys" : )\d+|(?<=^\|? ?HASH[, |]+\d+[, |]+)\d+/gm, 'N'],
  [/exists$|not empty or could not be read$/gm, 'EXISTS'],
  [/^LOGGED Trimming.*\n/gm, ''],
  [/^Server version 3\.7\.0\n|(?<=^"Size" .*\n)"Version" : "3\.7\.0"\n/gm, ''],
  [/(?<=^Member ID added) as learner/gm, ''],
  [/(?<=Finished defragmenting etcd member\[\S+\])\. took TOOK/g, ''],
  [/3\.(4\.23|7\.0)|(?<=^API version: )3\.\d/gm, 'VERSION'],
  // 3.4 printed an error of the command line a second time.
  [/^((Error: .*\n)Run .* for usage\.\n)\2/gm, '$1'],
  // 3.4 did not treat this error as final and retried a hundred times.
  [/^(FAILED TRY rpc error: code = )\w+( desc = etcdserver: rpc not supported for learner\n)(\1\w+\2)*/gm, '$1FINAL$2'],
];

export function mask(text: string): string {
  const masked = replaced(text, MASKS);
  // Column widths depend on the masked values, and lines may be sorted by random ids.
  const narrow = masked === text ? text : masked.replace(/ {2,}/g, ' ').replace(/-{3,}/g, '---');
  return replaced(narrow, NEWER)
    .replace(/(\+---)+\+/g, '+---+')
    .replace(/(^.*(\bID\b| is healthy: ).*\n)+/gm, (lines) =>
      lines
        .split(/(?<=\n)/)
        .sort()
        .join(''),
    );
}

function replaced(text: string, masks: readonly Mask[]): string {
  return masks.reduce((so, [pattern, by]) => so.replace(pattern, by as string), text);
}

/** 3.6 prints "is healthy" to stdout, 3.4 to stderr. */
export function modern({ stdout, stderr, exitCode }: Answer): Answer {
  const good = /^\S+ is healthy: .*\n/gm;
  return { stdout: stdout + (stderr.match(good) ?? []).join(''), stderr: stderr.replace(good, ''), exitCode };
}
