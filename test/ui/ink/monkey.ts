/** Generates random input for tests: all keys of the keymap, words, digits, commands and the mouse, with a seed to reproduce failures. */
import { nextInt, type RandomStream, randomStream } from '../../../src/sim/kernel/random.ts';
import { keymap } from '../../../src/ui/tutor/app/views/keymap.ts';
import { words } from '../../../src/ui/tutor/core/tutor-words.ts';

export type MonkeyAction =
  | { readonly kind: 'bytes'; readonly bytes: string }
  | { readonly kind: 'resize'; readonly width: number; readonly height: number }
  | { readonly kind: 'stop' };

const named: Readonly<Record<string, string>> = {
  enter: '\r',
  tab: '\t',
  'shift+left': '\x1b[1;2D',
  'shift+right': '\x1b[1;2C',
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
  [40, 10],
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
  'nano notes.yaml',
  'sleep 1; goal; map',
  'while true; do echo y; done',
  'seq 1 3000',
  "printf '\\033[2J\\033]52;c;aGk=\\007'",
  'echo "unfinished',
  "cat <<'E'",
  '',
];

const names = words.flatMap(({ en, es }) => [en, es]);
const wordArguments = ['', '', '', '', '', ' 10', ' 0', ' etcd', ' pod', ' `*[', ' ñ漢'];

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
  let size = { width: 80, height: 24 };
  const resize = (width: number, height: number): MonkeyAction => {
    size = { width, height };
    return { kind: 'resize', width, height };
  };
  const cell = () => [nextInt(chance, 1, size.width + 1), nextInt(chance, 1, size.height + 1)].join(';');
  const drag = (from: string, to = from) => bytes(`\x1b[<0;${from}M\x1b[<0;${to}m`);
  return () => {
    const dice = nextInt(chance, 0, 1_000);
    if (dice < 380) return bytes(bytesOf(one(keys)));
    if (dice < 480) return drag(cell());
    if (dice < 490) return drag(cell(), cell());
    if (dice < 530) return bytes(`\x1b[<${one([64, 65])};${cell()}M`);
    if (dice < 610) return bytes(`\x15${one(names)}${one(wordArguments)}\r`);
    if (dice < 640) return bytes(`\x15${nextInt(chance, 0, 10)}\r`);
    if (dice < 700) return bytes('\x15\r');
    if (dice < 760) return bytes(String.fromCharCode(nextInt(chance, 0x20, 0x7f)));
    if (dice < 880) return bytes(`${one(lines)}\r`);
    if (dice < 910) return bytes(bytesOf(one(leaving)));
    if (dice < 930) return bytes('\x03');
    if (dice < 950) return bytes(`\x1b[200~${one([...lines, ...texts]).repeat(nextInt(chance, 1, 41))}\x1b[201~`);
    if (dice < 965) return bytes(one(texts));
    // Split in the middle, as on a slow connection.
    if (dice < 970) return bytes(one(['\x1b[', '\x1b[200~half', '\x1bO', '\x1b[1;', '\x1b[<0;3']));
    if (dice < 973) return resize(nextInt(chance, 1, 210), nextInt(chance, 1, 65));
    if (dice < 985) return resize(nextInt(chance, 40, 201), nextInt(chance, 10, 61));
    const [width, height] = one(sizes);
    if (dice < 998) return resize(width, height);
    return { kind: 'stop' };
  };
}

/** Keys that navigate in a lesson and end at its prompt, without changing the cluster or pausing time. */
const wandering: readonly (readonly string[])[] = [
  ...['f6', 'f6', 'right', 'left', 'esc', 'pagedown', 'f5', 'f7', 'f4'].map((key) => [key]),
  // The pager has the whole screen.
  ['pageup', 'esc'],
  ...['next', 'back', 'hint', 'goal', 'map', '1'].map((word) => ['ctrl+u', ...word, 'enter']),
  ...['xray', 'trace', 'help'].map((word) => ['ctrl+u', ...word, 'enter', 'down', 'tab', 'esc']),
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
