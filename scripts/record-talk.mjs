// Makes the README's moving picture: plays the start of the talk in a pseudo-terminal, and writes its screens to docs/talk.svg.
// Run `npm run build` first.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import pty from '@lydell/node-pty';
import xterm from '@xterm/headless';
import { animatedSvg, screenOf } from './terminal-svg.mjs';

const root = join(import.meta.dirname, '..');
const size = { cols: 80, rows: 24 };
const command = 'learn descomponiendo --present --minutes 10 --lang en';

/**
 * Each scene begins with Space, the presenter's forward key, and lasts until the screen matches `until`. The picture plays that in at
 * most `playSeconds`, however long this machine took, and then shows the next `holdSeconds` at their real speed.
 */
const scenes = [
  { until: /This is our website/, holdSeconds: 3 },
  { until: /~\$ kubectl get pods/, playSeconds: 0.5, holdSeconds: 0.3 },
  { until: /visitor +1\/1/, holdSeconds: 1.5 },
  { until: /The database that stores/, holdSeconds: 1.5 },
  { until: /What stops\?/, holdSeconds: 4 },
  { until: /Each member runs/, holdSeconds: 3 },
  { until: /~\$ for n[\s\S]*done/, playSeconds: 1.5, holdSeconds: 0.5 },
  { until: /no leader/, playSeconds: 1, holdSeconds: 2 },
  { until: /~\$ kubectl get pods --request-timeout=3s/, playSeconds: 0.7, holdSeconds: 0.3 },
  { until: /Error from server|Unable to connect/, playSeconds: 0.5, holdSeconds: 2 },
  { until: /✓ kubectl, also for reading/, holdSeconds: 2 },
  { until: /Without a majority/, holdSeconds: 3.5 },
  { until: /~\$ for n[\s\S]*done/, playSeconds: 1.5, holdSeconds: 0.5 },
  { until: /✓ etcd has three members/, playSeconds: 3, holdSeconds: 3 },
];
const TITLE_SECONDS = 2.5;
const FRAME_SECONDS = 0.1;
const TIMEOUT_MS = 120_000;

const state = mkdtempSync(join(tmpdir(), 'k8sd-talk-'));
const terminal = new xterm.Terminal({ ...size, allowProposedApi: true });
const env = { PATH: process.env.PATH, TERM: 'xterm-256color', LANG: 'C.UTF-8', XDG_STATE_HOME: state };
const talk = pty.spawn(process.execPath, [join(root, 'bin/k8s-descompuesto.cjs'), ...command.split(' ')], {
  ...size,
  env,
});
const exited = new Promise((resolve) => talk.onExit(resolve));
talk.onData((data) => terminal.write(data));

try {
  await recordUntil(/✓ \d+ ✗ 0[\s\S]*next beat/);
  const screens = await recordFor(TITLE_SECONDS);
  for (const { until, playSeconds = 0, holdSeconds } of scenes) {
    talk.write(' ');
    screens.push(...shortened(await recordUntil(until), playSeconds), ...(await recordFor(holdSeconds)));
  }
  const svg = animatedSvg(screens, FRAME_SECONDS, `k8s-descompuesto ${command}`);
  writeFileSync(join(root, 'docs/talk.svg'), svg);
  console.log(`docs/talk.svg: ${Math.round(screens.length * FRAME_SECONDS)} s, ${Buffer.byteLength(svg)} bytes`);
} finally {
  talk.kill();
  await exited;
  rmSync(state, { recursive: true });
}

async function nextScreen() {
  await sleep(FRAME_SECONDS * 1_000);
  // The tutor marks the start and the end of each frame; between them the screen is half drawn.
  while (terminal.modes.synchronizedOutputMode) await sleep(5);
  return screenOf(terminal);
}

async function recordFor(seconds) {
  const screens = [];
  while (screens.length < Math.round(seconds / FRAME_SECONDS)) screens.push(await nextScreen());
  return screens;
}

async function recordUntil(pattern) {
  const screens = [];
  const deadline = Date.now() + TIMEOUT_MS;
  for (;;) {
    const screen = await nextScreen();
    screens.push(screen);
    if (pattern.test(screen.text)) return screens;
    if (Date.now() > deadline) throw new Error(`The talk does not show ${pattern}:\n${screen.text}`);
  }
}

/** Drops screens evenly until the rest fits into `seconds`. */
function shortened(screens, seconds) {
  const count = Math.min(screens.length, Math.round(seconds / FRAME_SECONDS));
  return Array.from({ length: count }, (_, index) => screens[Math.floor((index * screens.length) / count)]);
}
