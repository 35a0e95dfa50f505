// Records the README's film in both languages: it plays the start of the lesson `etcd` in the built program, in a pseudo-terminal.
// Every picture is a screen that the program drew. This script chooses the screens, how long each stays, and the caption above it.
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
const ELECTION_BEATS = 6;
const CAPTIONS = {
  en: {
    meet: "Three machines hold Kubernetes' database. One is the leader.",
    predict: 'What if the leader dies? You make a prediction.',
    cut: "You cut the leader's power.",
    watch: 'The other two elect a new leader. You watch in slow motion.',
    result: "You cut the power of etcd's leader, and cp-1 won the election.",
  },
  es: {
    meet: 'Tres máquinas guardan los datos de Kubernetes. Una es el líder.',
    predict: '¿Y si el líder se cae? Haces una predicción.',
    cut: 'Le cortas la corriente al líder.',
    watch: 'Los otros dos eligen un líder nuevo. Lo ves a cámara lenta.',
    result: 'Apagaste al líder de etcd, y cp-1 ganó la elección.',
  },
};

/** @param rightAnswer  the text of that option in the lesson's first question */
async function playLesson({ caption, show, sees, type, enter, skipReplay }, captions, rightAnswer) {
  caption(captions.meet);
  await sees('Enter ▸ kubectl create');
  show(3);
  await type('kubectl create configmap hello');
  show(0.3);
  await enter();
  await sees('← 1/');
  await skipReplay();
  await enter();

  caption(captions.predict);
  const row = await sees(rightAnswer);
  show(2.8);
  await type(row.trim()[0]);
  await enter();
  await sees('Enter ▸');
  show(0.8);
  await enter();

  caption(captions.cut);
  await sees('◆ cp-3');
  show(2.5);
  await type('fault inject power cp-3');
  show(1.2);
  await enter();

  caption(captions.watch);
  for (let beat = 1; beat < ELECTION_BEATS; beat++) {
    await sees(`← ${beat}/${ELECTION_BEATS} →`);
    show(2.8);
    await enter();
  }
  await sees(`← ${ELECTION_BEATS}/${ELECTION_BEATS} →`);
  await enter();

  caption(captions.result);
  // This rule follows the words “Goal met”, and is longer than any arrow.
  await sees('━'.repeat(40));
  await sees('◆ cp-1');
  show(5, { isStill: true });
}

/** @returns the frames of one run: `{ cells, caption, seconds, isStill }` */
async function record(language) {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-film-'));
  const { NO_COLOR: _noColour, CI: _ci, ...inherited } = process.env;
  const env = { ...inherited, TERM: 'xterm-256color', LC_ALL: 'C.UTF-8', XDG_STATE_HOME: home, XDG_CACHE_HOME: home };
  const args = [join(root, 'bin/k8s-descompuesto.cjs'), 'learn', 'etcd', '--lang', language];
  const program = pty.spawn(process.execPath, args, { ...SIZE, env });
  const ended = new Promise((resolve) => program.onExit(resolve));
  const texts = readFileSync(join(root, `lessons-content/etcd/00-etcd/${language}.md`), 'utf8');
  const rightAnswer = texts.split('- **members**: ')[1].split('\n')[0];
  const frames = [];
  try {
    await playLesson(userOf(program, frames), CAPTIONS[language], rightAnswer);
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
  let caption = '';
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
  const show = (seconds, { isStill = false } = {}) =>
    frames.push({ cells: cellsOf(terminal), caption, seconds, isStill });
  return {
    show,
    caption(text) {
      caption = text;
    },
    enter: () => press('\r'),
    skipReplay: () => press('\x1b'),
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
  };
}

for (const [language, path] of Object.entries(FILMS)) {
  const film = filmOf(await record(language), language);
  writeFileSync(join(root, path), film);
  console.log(`${path}: ${Buffer.byteLength(film)} bytes`);
}
