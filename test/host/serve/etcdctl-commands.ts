/** Command lines for Debian's etcdctl and ours, in this order; `@` is replaced by a key prefix that differs for each. */
export const COMMANDS: readonly string[] = `
etcdctl put @foo bar
etcdctl put @foo bar2 -w json
etcdctl put @foo bar3 -w fields
etcdctl put @foo bar4 --prev-kv
etcdctl put @foo bar5 --prev-kv -w json
etcdctl put @nokey --ignore-value
etcdctl put @nokey x --ignore-lease
etcdctl put @a b --lease=1234abcd
etcdctl put "" x
etcdctl get @foo
etcdctl get @nokey
etcdctl get @foo -w json
etcdctl get @foo -w fields
etcdctl get @nokey -w json
etcdctl get @foo --hex
etcdctl get @foo --print-value-only
for i in 1 2 3 4 5; do etcdctl put @p/$i v$i; done
etcdctl get @p/ --prefix
etcdctl get @p/ --prefix --keys-only
etcdctl get @p/ --prefix --limit=2 -w json
etcdctl get @p/2 @p/4
etcdctl get @p/ --prefix --order=DESCEND --sort-by=KEY --print-value-only
etcdctl get @p/ --prefix --order=ASCEND --sort-by=MODIFY --keys-only
etcdctl get @foo --consistency=s
etcdctl get @foo --rev=999999
etcdctl get @a --order=UP
etcdctl get
etcdctl del @foo
etcdctl del @foo
etcdctl del @p/1 --prev-kv
etcdctl del @p/2 --prev-kv -w json
etcdctl del @p/3 -w fields
etcdctl del @p/ --prefix
etcdctl put @t1 v1; printf 'value("@t1") = "v1"\\n\\nput @t1 v2\\nget @t1\\n\\nput @t1 fail\\n\\n' | etcdctl txn
printf 'value("@t1") = "zzz"\\n\\nput @t1 v2\\n\\nget @t1\\ndel @t1\\n\\n' | etcdctl txn
printf 'version("@t9") = "0"\\n\\nput @t9 v2\\nget @t9\\n\\n\\n' | etcdctl txn -w json
printf 'mod("@t9") > "0"\\n\\nget @t9\\n\\n\\n' | etcdctl txn -w fields
printf '\\nput @k 1\\nput @k 2\\n\\n\\n' | etcdctl txn
etcdctl lease grant 100 | sed 's/lease [0-9a-f]*/lease/'
etcdctl lease grant 9999999999
etcdctl lease timetolive 1234abcd
etcdctl lease keep-alive --once 1234abcd
etcdctl lease revoke 1234abcd
etcdctl compaction 999999
etcdctl put @ñandú '¿qué?'; etcdctl get @ñandú; etcdctl get @ñ --prefix -w json
etcdctl member list
etcdctl member list -w json
etcdctl member remove deadbeef
etcdctl member update deadbeef --peer-urls=http://127.0.0.1:1
etcdctl alarm list
etcdctl alarm disarm
etcdctl endpoint hashkv --rev=1
etcdctl move-leader deadbeef
etcdctl frobnicate
timeout 2 etcdctl watch @t1 --rev=1
timeout 2 etcdctl watch @t --prefix --rev=1 --prev-kv -w json
L=$(etcdctl lease grant 300 | cut -d" " -f2); etcdctl put @l1 v --lease=$L; etcdctl put @l2 v --lease=$L; etcdctl lease timetolive $L --keys | sed 's/lease [0-9a-f]*/lease/; s/remaining.[0-9]*s/left/'; etcdctl lease keep-alive --once $L | sed 's/lease [0-9a-f]*/lease/'; etcdctl lease revoke $L | sed 's/lease [0-9a-f]*/lease/'; etcdctl get @l --prefix --keys-only
etcdctl endpoint health 2>&1 | sed 's/took.*//'
etcdctl endpoint status
etcdctl compaction 5
etcdctl compaction 5
etcdctl get @t1 --rev=3
timeout 2 etcdctl watch @t1 --rev=1
etcdctl defrag
`
  .trim()
  .split('\n');

/** Expected differences: Debian has etcdctl 3.4, ours is 3.7. */
export const EXPLAINED: Readonly<Record<string, string>> = {
  'etcdctl compaction 5': 'the real etcdctl has compacted this revision already',
  'etcdctl frobnicate': '3.7 prints the error only once',
  'etcdctl defrag': '3.6 prints how long it took',
  'etcdctl endpoint hashkv --rev=1': '3.6 prints the revision',
  'etcdctl endpoint status': '3.6 has more columns',
};
