// Records the README's film in both languages: it plays the first lesson in the built program, in a pseudo-terminal.
// Every picture is a screen that the program drew. Only how long each one stays is chosen here.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import pty from '@lydell/node-pty';
import xterm from '@xterm/headless';
import { root } from './changes.cjs';
import { cellsOf, filmOf } from './terminal-film.mjs';

const FILMS = { en: 'docs/film.svg', es: 'docs/film.es.svg' };
const SIZE = { cols: 80, rows: 24 };
const SECONDS_PER_KEY = 0.04;
/** The program draws a screen without a longer pause than this. */
const PAUSE_MS = 80;
const PATIENCE_MS = 60_000;

/** @param option  gives the text of a question's option by its id */
async function playLesson({ show, sees, type, enter, watch }, option) {
  const answer = async (id, readingSeconds) => {
    const row = await sees(option(id));
    show(readingSeconds);
    await type(row.trim()[0]);
    show(0.3);
    await enter();
  };
  await sees('Enter ▸ kubectl get');
  show(3);
  await type('kubectl get deployment web');
  show(0.3);
  await enter();
  await sees('UP-TO-DATE');
  show(2);

  await enter();
  await answer('wanted', 1.8);
  await sees('▌ ✓');
  show(2);

  await enter();
  await answer('pods-start', 1.5);
  await sees('Enter ▸');
  show(0.4);

  await enter();
  await sees('Enter ▸ kubectl scale');
  show(1.6);
  await type('kubectl scale deployment web --replicas=3');
  show(0.6, { isStill: true });
  await enter();
  // This rule follows the word “Solved”.
  await watch('━━━━━━━━', 3.2);
  await sees('╭──✓');
  await sees('3/3     3');
  show(4.4);
}

/** @returns the frames of one run: `{ cells, seconds, isStill }` */
async function record(language) {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-film-'));
  const { NO_COLOR: _noColour, CI: _ci, ...inherited } = process.env;
  const env = { ...inherited, TERM: 'xterm-256color', LC_ALL: 'C.UTF-8', XDG_STATE_HOME: home, XDG_CACHE_HOME: home };
  const args = [join(root, 'bin/k8s-descompuesto.cjs'), 'learn', 'first-look', '--lang', language];
  const program = pty.spawn(process.execPath, args, { ...SIZE, env });
  const ended = new Promise((resolve) => program.onExit(resolve));
  const texts = readFileSync(join(root, `lessons-content/tour/01-first-look/${language}.md`), 'utf8');
  const option = (id) => texts.split(`- **${id}**: `)[1].split('\n')[0];
  const frames = [];
  try {
    await playLesson(userOf(program, frames), option);
    return frames;
  } finally {
    program.kill('SIGKILL');
    await ended;
    rmSync(home, { recursive: true });
  }
}

/** Types into the program and reads its screen. What it shows is added to `frames`. */
function userOf(program, frames) {
  const terminal = new xterm.Terminal({ ...SIZE, allowProposedApi: true });
  let writtenAt = 0;
  program.onData((data) => {
    writtenAt = Date.now();
    terminal.write(data);
  });
  const rows = () => cellsOf(terminal).map((row) => row.map(({ character }) => character).join(''));
  const rowWith = (text) => rows().find((row) => row.includes(text));
  /** Asks `holds` only between two screens. */
  const until = async (holds, what) => {
    for (const end = Date.now() + PATIENCE_MS; Date.now() < end; await setTimeout(20)) {
      await new Promise((resolve) => terminal.write('', resolve));
      if (Date.now() - writtenAt > PAUSE_MS && holds()) return;
    }
    throw new Error(`The film was not recorded, because the screen did not show ${what}:\n${rows().join('\n')}`);
  };
  const press = async (key) => {
    const before = JSON.stringify(cellsOf(terminal));
    program.write(key);
    await until(() => JSON.stringify(cellsOf(terminal)) !== before, `the key ${JSON.stringify(key)}`);
  };
  const show = (seconds, { isStill = false } = {}) => frames.push({ cells: cellsOf(terminal), seconds, isStill });
  return {
    show,
    enter: () => press('\r'),
    /** Waits for a text. @returns its row */
    async sees(text) {
      await until(() => rowWith(text), `“${text}”`);
      return rowWith(text);
    },
    async type(text) {
      for (const key of text) {
        await press(key);
        show(SECONDS_PER_KEY);
      }
    },
    /** Shows each screen that comes before the one with `text`. They share `seconds`. */
    async watch(text, seconds) {
      const screens = new Map();
      await until(() => {
        if (rowWith(text)) return true;
        screens.set(rows().join(), cellsOf(terminal));
        return false;
      }, `“${text}”`);
      for (const cells of screens.values()) frames.push({ cells, seconds: seconds / screens.size, isStill: false });
    },
  };
}

for (const [language, path] of Object.entries(FILMS)) {
  const film = filmOf(await record(language), { title: 'npx k8s-descompuesto', language });
  writeFileSync(join(root, path), film);
  console.log(`${path}: ${Buffer.byteLength(film)} bytes`);
}
