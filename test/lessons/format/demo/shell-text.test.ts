/** Which lines of a shell block are played, and which are named. In the texts, ´ is a backtick and ¶ ends a line. */
import { expect, test } from 'vitest';
import { isKnownCommand } from '../../../../src/lessons/format/demo/known-commands.ts';
import { readDemo } from '../../../../src/lessons/format/demo/load-demo.ts';
import { commandsFor } from '../../../../src/shell/laptop/commands/commands.ts';
import { allHostsOf, parseClusterSpec, type World } from '../../../../src/sim/cluster/world.ts';
import { SHARED_COMMANDS } from '../../../../src/sim/sh/tools/tools.ts';

/** @returns by their numbers, the lines that are played (`2$`), that have a warning (`2!`), and that have a note (`2?`) */
function read(text: string): string {
  const demo = readDemo('talk.md', text.replaceAll('´', '`').replaceAll('¶', '\n'), [])?.demo;
  const played = Object.values(demo?.commandLines ?? {}).flatMap((lines) => lines.map((line) => `${line}$`));
  const named = demo?.warnings.map(({ isNote, line }) => `${line}${isNote ? '?' : '!'}`) ?? [];
  return [...played, ...named].join(' ');
}

const sh = (lines: string) => `´´´bash¶${lines}¶´´´`;
const TABLE = 'kubectl get pods¶NAME   READY   STATUS';

test.each([
  ['N=3¶[ "$N" = 3 ] && kubectl create ns three¶printf done¶kubectl get ns', '2$ 3$ 4$ 5$'],
  ['{¶  ls¶  id¶}¶pwd', '2$ 6$'],
  ['{ own; }¶(cd a; ls)¶! grep a b¶[[ -f a ]]¶((n++))', '2$ 3$ 4$ 5$ 6$'],
  [`${TABLE}¶while true; do¶  date¶done¶if ls¶then id¶fi¶for i in 1; do :; done`, '2$ 4$ 7$ 10$'],
  [`${TABLE}¶n=3¶echo $n¶A=1 ./run¶$KUBECTL get ns¶~/bin/own¶scripts/up.sh`, '2$ 4$ 5$ 6$ 7$ 8$ 9$'],
  [`${TABLE}¶date¶nslookup web¶istioctl install¶time ls¶test -f a¶exit`, '2$ 4$ 5$ 6$ 7$ 8$ 9$'],
  ['BODY=\'{¶"a": 1}\'¶ls  a  b¶echo "a   b   c"', '2$ 4$ 5$'],
  ['alias kg="kubectl get"¶kg pods¶greet() { id; }¶greet¶$ ls', '2$ 3$ 4$ 5$ 6$'],
  ['redis-cli¶get a', '2$ 3$'],
  ['read name¶Ana¶kubeadm reset¶y', '2$ 3$ 4$ 5$'],
  ['$kubectl get pods¶[node1 ~]$ ls¶mac:~ ana$ id¶(base) $ pwd¶> helm list', '2$ 3$ 4$ 5$ 6$'],
  ['kubectl logs <pod>', '2$'],
])('commands are played: %j', (lines, expected) => expect(read(sh(lines))).toBe(expected));

test.each([
  `${TABLE}¶curl   1/1     Running¶test   0/1     Error¶echo   1/1     Running`,
  'kubectl delete all --all¶service "web" deleted¶node/a cordoned¶deployment.apps/a configured (dry run)',
  'kubectl exec a -- wget b¶wget: download timed out¶command terminated with exit code 1',
  'kubectl get a -o json¶{¶  "kind": "Pod",¶  "items": [¶  ]¶}',
  "kubectl run a¶If you don't see a command prompt, try pressing enter.¶if it fails, wait.",
  'tree¶.¶└── a.yaml',
])('pasted output is left out: %j', (lines) => expect(read(sh(lines))).toBe('2$'));

test.each([
  ['kubectl auth can-i get pods¶yes', '2$ 3?'],
  ['echo hello world¶hello world', '2$ 3?'],
  ['kubectl exec a -- env¶PATH=/bin¶HOME=/root¶ls', '2$ 5$ 3?'],
  ['which kubectl¶/usr/bin/kubectl', '2$ 3?'],
  ['helm install a b¶NOTES:¶¶  kubectl get pods¶ls', '2$ 6$ 5?'],
  ['$ cat run.sh¶kubectl get pods', '2$ 3?'],
  ['$ kubectl create ns a¶kubectl get ns', '2$ 3!'],
  ['own up¶ls', '3$ 2!'],
  ['own up', '2!'],
  ['Kubectl get pods', '2!'],
  ['ls¶./run.sh <name>', '2$ 3!'],
  ['echo "a¶kubectl get pods', '2! 3!'],
])('what is left out and could be a command is named: %j', (lines, expected) => expect(read(sh(lines))).toBe(expected));

test.each([
  [`${sh('alias kg="kubectl get"')}¶Text¶${sh('kg pods')}`, '2$ 6$'],
  [`${sh('env')}¶The output is:¶${sh('A=1')}`, '2$ 6?'],
  [`${sh('ls')}¶${sh('own up')}`, '2$ 5?'],
  ['´´´plain¶N=3¶[ "$N" = 3 ] && ls¶own up¶´´´{{exec}}', '2$ 3$ 4$'],
  ['´´´¶istioctl analyze¶´´´', '1!'],
])('the rest of the demo counts too: %j', (text, expected) => expect(read(text)).toBe(expected));

test.each([
  ['kubectl get cm a -o jsonpath=‘{.data.k}’', '2$ 2!'],
  ['kubectl get pods \\¶  –n kube-system', '2$ 3!'],
  ['kubectl exec a — ls', '2$ 2!'],
  ["kubectl patch a -p '{“a”: 1}'", '2$ 2!'],
  ['cat <<EOF¶a: “1”¶– b¶c: She said “no” — twice¶EOF', '2$ 3! 4!'],
  ['kubectl\u00a0get pods', '2$ 2?'],
  ['echo "It’s “done” — at last" # “so”¶echo it’s — done', '2$ 3$'],
])('typographic signs are named where they do harm: %j', (lines, expected) => expect(read(sh(lines))).toBe(expected));

test('the reader knows every command of the shell', () => {
  const parsed = parseClusterSpec('ha');
  if (!parsed.ok) throw new Error('no cluster');
  const { builtins, bashBuiltins, tools } = SHARED_COMMANDS;
  const world = { spec: parsed.spec } as World;
  const hosts = ['laptop', ...allHostsOf(parsed.spec).map(({ name }) => name)];
  const tables = [builtins, bashBuiltins, tools, ...hosts.map((host) => commandsFor(world, host))];
  const names = tables.flatMap((table) => [...table.keys()]).filter((name) => /^[a-z]/.test(name));
  expect(names.filter((name) => !isKnownCommand(name))).toEqual(['sh-inside']);
});
