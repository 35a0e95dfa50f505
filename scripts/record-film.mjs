// Records the README's film in both languages: it plays the start of the lesson `rolling-update` in the built program, in a pseudo-terminal.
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
/** While the cluster works, the film takes a screen this often, and plays them twice as fast. */
const WATCH_EVERY_MS = 800;
/** What the tutor offers for Enter before a wait, during it, and at the end of a step. */
const OFFERS = {
  en: { watch: 'watch what happens', skip: 'skip the wait', next: 'next step' },
  es: { watch: 'ver qué pasa', skip: 'saltar la espera', next: 'paso siguiente' },
};
const CAPTIONS = {
  en: {
    meet: "Three pods serve a café's menu to a visitor.",
    update: 'You roll out version 2.0, and the drawing follows the cluster.',
    predict: 'The next version is broken. You make a prediction.',
    crash: 'You roll it out.',
    result: 'A broken rollout gets stuck, and the old pods go on serving.',
  },
  es: {
    meet: 'Tres pods sirven el menú de un café a un visitante.',
    update: 'Despliegas la versión 2.0, y el dibujo sigue al clúster.',
    predict: 'La siguiente versión está rota. Haces una predicción.',
    crash: 'La despliegas.',
    result: 'La versión rota se atasca, y la anterior sigue sirviendo.',
  },
};

/** @param optionOf  gives the text of an option of the lesson's questions */
async function playLesson({ caption, show, watch, sees, type, enter }, language, optionOf) {
  const [captions, offers] = [CAPTIONS[language], OFFERS[language]];
  const answer = async (option) => type((await sees(optionOf(option))).trim()[0]);
  const runOffered = async (command) => {
    await sees(`Enter ▸ ${command}`);
    await enter();
    await enter();
    await sees(`$ ${command}`);
    await sees(`Enter ▸ ${offers.next}`);
  };

  const watchOffered = async () => {
    await sees(`Enter ▸ ${offers.watch}`);
    await enter();
    await sees(`Enter ▸ ${offers.skip}`);
    await watch({ whileShown: `Enter ▸ ${offers.skip}` });
  };

  caption(captions.meet);
  await sees('Enter ▸ kubectl exec');
  await watch({ seconds: 6 });
  await runOffered('kubectl exec');
  await enter();
  await answer('both');
  await enter();
  await enter();

  caption(captions.update);
  await sees('Enter ▸ kubectl set image');
  await type('kubectl set image deployment/menu menu=cafe/menu:2.0', { isShown: true });
  await enter();
  await watchOffered();
  await enter();

  caption(captions.predict);
  await sees(optionOf('stops'));
  show(4);
  await answer('stops');
  await enter();
  show(0.8);
  await enter();

  caption(captions.crash);
  await sees('Enter ▸ kubectl set image');
  await enter();
  show(1.5);
  await enter();
  await watchOffered();
  await runOffered('kubectl get deployment menu');

  caption(captions.result);
  await sees('UP-TO-DATE');
  show(5, { isStill: true });
}

/** @returns the frames of one run: `{ cells, caption, seconds, isStill }` */
async function record(language) {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-film-'));
  const { NO_COLOR: _noColour, CI: _ci, ...inherited } = process.env;
  const env = { ...inherited, TERM: 'xterm-256color', LC_ALL: 'C.UTF-8', XDG_STATE_HOME: home, XDG_CACHE_HOME: home };
  const args = [join(root, 'bin/k8s-descompuesto.cjs'), 'learn', 'rolling-update', '--lang', language];
  const program = pty.spawn(process.execPath, args, { ...SIZE, env });
  const ended = new Promise((resolve) => program.onExit(resolve));
  const texts = readFileSync(join(root, `lessons-content/basics/06-rolling-update/${language}.md`), 'utf8');
  const optionOf = (id) => texts.split(`- **${id}**: `)[1].split('\n')[0];
  const frames = [];
  try {
    await playLesson(userOf(program, frames), language, optionOf);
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
    /** Shows the running cluster for some `seconds` of real time, or as long as the screen has the text `whileShown`. */
    async watch({ seconds = PATIENCE_MS / 1_000, whileShown }) {
      for (const end = Date.now() + seconds * 1_000; Date.now() < end; await setTimeout(WATCH_EVERY_MS)) {
        await until(() => true, 'a whole frame');
        show(WATCH_EVERY_MS / 2_000);
        if (whileShown && !rowWith(whileShown)) return;
      }
    },
    /** Waits for a text. @returns its row */
    async sees(text) {
      await until(() => rowWith(text), `“${text}”`);
      return rowWith(text);
    },
    async type(text, { isShown = false } = {}) {
      for (const key of text) {
        await press(key);
        if (isShown) show(SECONDS_PER_KEY);
      }
    },
  };
}

for (const [language, path] of Object.entries(FILMS)) {
  const film = filmOf(await record(language), language);
  writeFileSync(join(root, path), film);
  console.log(`${path}: ${Buffer.byteLength(film)} bytes`);
}
