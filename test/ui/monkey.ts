/** Generates random keys for tests, from all keys of the keymap, with a seed to reproduce failures. */
import { nextInt, type RandomStream, randomStream } from '../../src/sim/kernel/random.ts';
import { keymap } from '../../src/ui/input/keymap.ts';

export type MonkeyAction =
  | { readonly kind: 'bytes'; readonly bytes: string }
  | { readonly kind: 'resize'; readonly width: number; readonly height: number }
  | { readonly kind: 'stop' };

const named: Readonly<Record<string, string>> = {
  enter: '\r',
  tab: '\t',
  'shift+tab': '\x1b[Z',
  esc: '\x1b',
  space: ' ',
  backspace: '\x7f',
  up: '\x1b[A',
  down: '\x1b[B',
  right: '\x1b[C',
  left: '\x1b[D',
  home: '\x1b[H',
  end: '\x1b[F',
  delete: '\x1b[3~',
  pageup: '\x1b[5~',
  pagedown: '\x1b[6~',
  f1: '\x1bOP',
  f2: '\x1bOQ',
  f3: '\x1bOR',
  f4: '\x1bOS',
  f5: '\x1b[15~',
  f6: '\x1b[17~',
  f7: '\x1b[18~',
  f8: '\x1b[19~',
  f9: '\x1b[20~',
  f10: '\x1b[21~',
};

/** @returns the bytes that a terminal sends for a key of the keymap */
export function bytesOf(name: string): string {
  const known = named[name];
  if (known !== undefined) return known;
  if (name.startsWith('ctrl+')) return String.fromCharCode(name.charCodeAt(5) & 0x1f);
  if (name.startsWith('alt+')) return `\x1b${bytesOf(name.slice(4))}`;
  return name;
}

/** Keys that leave a screen are rarer; otherwise, the test would mostly see the first screen. */
const leaving = ['q', 'esc', 'ctrl+c', 'left'];
const ending = ['ctrl+q', 'ctrl+z'];
const keys = [...new Set([...keymap.flatMap((binding) => binding.keys), ...Object.keys(named)])].filter(
  (key) => !leaving.includes(key) && !ending.includes(key),
);
const sizes = [
  [60, 16],
  [80, 24],
  [120, 40],
  [200, 60],
] as const;

const lines = [
  'kubectl get pods -A',
  'kubectl get pods -w',
  'kubectl describe node node-1',
  'kubectl delete pod --all -A --wait=false',
  'kubectl create deployment web --image=nginx:1.27 --replicas=5',
  'kubectl scale deployment web --replicas=0',
  'kubectl edit deployment web',
  'kubectl drain node-2 --force --ignore-daemonsets --delete-emptydir-data',
  'fault list',
  'fault inject node-down node-3',
  'systemctl stop kubelet',
  'ssh node-1',
  'ssh cp-1',
  'exit',
  'advance 10s',
  'sleep 100',
  'rewind 5s',
  'cat',
  'while true; do echo y; done',
  'seq 1 3000',
  "printf '\\033[2J\\033]52;c;aGk=\\007'",
  'echo "unfinished',
  "cat <<'E'",
  '',
];

const texts = [
  'ñandú 👍 漢字',
  'e\u0301\u200d\u202e',
  '\x1b[999;999H\x1b[?1049l',
  '|&;()<>$`"\'\\',
  '\0\0\0',
  '{'.repeat(99),
];

export function createMonkey(seed: number): () => MonkeyAction {
  const chance = randomStream(seed, 'monkey');
  const one = <Thing>(things: readonly Thing[]): Thing => pick(chance, things);
  const bytes = (text: string): MonkeyAction => ({ kind: 'bytes', bytes: text });
  return () => {
    const dice = nextInt(chance, 0, 1_000);
    if (dice < 620) return bytes(bytesOf(one(keys)));
    if (dice < 760) return bytes(String.fromCharCode(nextInt(chance, 0x20, 0x7f)));
    if (dice < 880) return bytes(`${one(lines)}\r`);
    if (dice < 910) return bytes(bytesOf(one(leaving)));
    if (dice < 930) return bytes('\x03');
    if (dice < 950) return bytes(`\x1b[200~${one([...lines, ...texts]).repeat(nextInt(chance, 1, 41))}\x1b[201~`);
    if (dice < 965) return bytes(one(texts));
    // Split in the middle, as on a slow connection.
    if (dice < 970) return bytes(one(['\x1b[', '\x1b[200~half', '\x1bO', '\x1b[1;']));
    if (dice < 975) return { kind: 'resize', width: nextInt(chance, 1, 210), height: nextInt(chance, 1, 65) };
    const [width, height] = one(sizes);
    if (dice < 998) return { kind: 'resize', width, height };
    return { kind: 'stop' };
  };
}

/** Keys that navigate in a lesson without changing the cluster or pausing time. */
const wandering: readonly (readonly string[])[] = [
  ...['f6', 'f6', 'right', 'left', 'up', 'down', 'pagedown', 'pageup', 'f5', 'f7'].map((key) => [key]),
  ...['n', 'b', 'h', 'm', 'x', '?', '+', 'j', 'tab'].map((key) => ['esc', key]),
];

/** Generates random keys that only navigate. @returns the next keys, by name */
export function createWanderer(seed: number): () => readonly string[] {
  const chance = randomStream(seed, 'wanderer');
  return () => pick(chance, wandering);
}

function pick<Thing>(chance: RandomStream, things: readonly Thing[]): Thing {
  const thing = things[nextInt(chance, 0, things.length)];
  if (thing === undefined) throw new Error('nothing to pick from');
  return thing;
}
