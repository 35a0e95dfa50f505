/** `notes`: shows speaker notes, the next beat and a clock in a second terminal, in sync with `learn --present`. */

import { openLessons } from '../../../lessons/format/load/open-lessons.ts';
import { quotePath } from '../../../platform/path.ts';
import { listenForKeys } from '../../../ui/ink/input/key-input.ts';
import { composeNotes } from '../../../ui/ink/parts/notes-screen.ts';
import { plainFrame } from '../../../ui/ink/plain-frame.ts';
import { createTheme, decideAscii, decideColour } from '../../../ui/ink/theme.ts';
import { textFor } from '../../../ui/tutor/app/text/text.ts';
import { demoWords } from '../../../ui/tutor/modes/lesson/words/own-demo-words.ts';
import { boardTime, readBoard } from '../../../ui/tutor/modes/talk/notes/board.ts';
import { decideLanguage } from '../../../ui/words/decide-language.ts';
import { block, wrap } from '../../../ui/words/line.ts';
import { isRunning } from '../../nodejs/is-running.ts';
import { progressDirectory } from '../../nodejs/state-folder.ts';
import { complain, exitStatus, withPlainOutput } from '../command.ts';
import { lessonRootsOf } from '../lesson-roots.ts';
import { noSuchLesson } from '../no-such-lesson.ts';
import { suggestedCommand } from '../return-command.ts';
import { withRootsAsIds } from '../root-ids.ts';

const pollMs = 250;
const printedSize = { width: 80, height: 24 };

export const runNotes = withPlainOutput(async (parsed, context) => {
  const { environment, platform, stdin, stdout } = context;
  const language = decideLanguage(parsed.values.get('lang'), environment);
  if (!language) return complain(context, 'K8SD_LANG takes es or en.', exitStatus.usage);
  const roots = lessonRootsOf(parsed, environment);
  const library = parsed.operands.length > 0 ? await openLessons(platform.files, roots) : undefined;
  const [id = ''] = library ? withRootsAsIds(parsed, library).operands : [];
  const lesson = library?.lessonOf(id);
  if (library && !lesson)
    return complain(context, library.complaint || noSuchLesson(id, library.lessons()), exitStatus.usage);
  const directory = progressDirectory(environment);
  const hasTerminal = stdin.isTTY && stdout.isTTY;
  const theme = createTheme({
    hasColour: decideColour(environment, hasTerminal),
    isAscii: decideAscii(environment),
    isPlain: !hasTerminal,
  });
  /** When the presenting process was last seen running; the clock stops there. */
  let seenAtMs: number | undefined;
  const compose = (width: number, height: number) => {
    const board = readBoard(platform.files, directory);
    const hasEnded = board !== undefined && !isRunning(board.pid);
    if (board && !hasEnded) seenAtMs = Date.now();
    // The notes that another talk has left would be taken for those of the named one.
    if (lesson && seenAtMs === undefined && board?.title !== lesson.texts[board?.language ?? language].title) {
      const words = ['learn', quotePath(lesson.demo?.file ?? lesson.id), '--present'];
      const command = suggestedCommand(words, lesson.demo ? [] : ['lessons'], parsed, context);
      return block(wrap(demoWords[language].notPresented(command), width), width, height);
    }
    // The notes use the language of the presentation unless --lang is given.
    const spoken = parsed.values.has('lang') ? language : (board?.language ?? language);
    return composeNotes(board, hasEnded ? (seenAtMs ?? boardTime(platform.files, directory)) : Date.now(), {
      width,
      height,
      theme,
      text: textFor(spoken),
      hasEnded,
    });
  };
  if (!hasTerminal) {
    const lines = compose(printedSize.width, printedSize.height).map((line) => line.trimEnd());
    stdout.write(`${lines.join('\n').trimEnd()}\n`);
    return exitStatus.good;
  }
  let shown = '';
  const device = platform.openDevice(
    { hasAlternateScreen: true, onSignal: (status) => process.exit(status) },
    (width, height) => {
      shown = plainFrame(compose(width, height));
      return shown;
    },
  );
  const show = () => {
    const frame = plainFrame(compose(device.width, device.height));
    if (frame !== shown) device.write(frame);
    shown = frame;
  };
  const redraw = () => {
    shown = '';
    show();
  };
  device.onResize(redraw);
  device.onResume(redraw);
  setInterval(show, pollMs);
  return new Promise((resolve) => {
    listenForKeys(device, (inputs) => {
      for (const input of inputs) {
        if (input.kind !== 'key') continue;
        if (input.name === 'ctrl+z') device.suspend();
        if (!['q', 'esc', 'ctrl+c', 'ctrl+q'].includes(input.name)) continue;
        device.leave();
        resolve(exitStatus.good);
        process.exit(exitStatus.good);
      }
    });
  });
});
