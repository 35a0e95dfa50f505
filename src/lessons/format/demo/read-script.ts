/**
 * Reads a shell script as a demo. Its comments and what it prints are the text. In a script that says itself what to show, as one for
 * demo-magic does, comments are notes and other commands run offstage.
 */

import { KnownState } from '../../../shell/laptop/dry-run/known-state.ts';
import { readIn } from '../../../shell/laptop/dry-run/names.ts';
import { withNotesApart } from './notes/comments.ts';
import { warnOfDirectivesInCode } from './notes/directives.ts';
import type { Command, Piece, Prose, Warn } from './pieces.ts';
import { Follower } from './script/follow.ts';
import { KEPT_OUTPUT, KITS, kitOf } from './script/kits.ts';
import { Stage } from './script/stage.ts';
import { inBoth } from './script/words.ts';
import { splitShellComments } from './shell-comments.ts';
import { piecesOfScript } from './shell-text.ts';

export interface ScriptFile {
  /** Without its folder. */
  readonly name: string;
  /** @param path  from the script's folder @returns undefined if there is no such file, or an audience may not get it */
  readHelper(path: string): string | undefined;
}

const MAX_HELPERS = 20;
const ALONE: ScriptFile = { name: 'demo.sh', readHelper: () => undefined };

export function readScript(lines: readonly string[], warnEachTime: Warn, file = ALONE): Piece[] {
  const warn = once(warnEachTime);
  const written = piecesOfScript({ lines, firstLine: 1 }, warn);
  warnOfDirectivesInCode(lines, 1, warn);
  const script = lines.join('\n');
  const commands = written.flatMap((piece) => (piece.kind === 'command' ? piece.text : []));
  const kit = kitOf(commands) ?? kitOf(helpersOf(script, file));
  const reader = lines.findIndex((line) => !/^\s*#/.test(line) && readIn(line).expanded.includes(KEPT_OUTPUT));
  if (reader >= 0)
    warn(
      reader + 1,
      inBoth((words) => words.lostVariable(KEPT_OUTPUT)),
    );
  const used = new Set(readIn(script).expanded);
  const readHelper = (path: string) => {
    const text = file.readHelper(path)?.replaceAll('\r\n', '\n');
    for (const name of readIn(text ?? '').expanded) used.add(name);
    return text;
  };
  const state = new KnownState(file.name, (name) => used.has(name));
  const stage = new Stage(state, kit);
  if (kit) state.run(KITS[kit].script);
  for (const [name, role] of Object.entries(kit ? KITS[kit].roles : {})) stage.define(name, role);
  const follower = new Follower({ kit, readHelper, stage, state, warn });
  const pieces = kit ? written.flatMap(withCommentsApart) : written;
  const ending = pieces.findIndex((piece) => {
    if (piece.kind === 'command') follower.lines({ text: piece.text, line: piece.line, isOwn: true });
    else if (kit) stage.recording.pieces.push({ kind: 'note', text: piece.markdown });
    else stage.recording.addText(piece.markdown);
    return follower.exit !== undefined;
  });
  const { exit } = follower;
  if (exit && (exit.status !== 0 || pieces.slice(ending + 1).some(({ kind }) => kind === 'command')))
    warn(
      exit.line,
      inBoth((words) => words.exits(exit.status)),
      exit.status === 0 ? 'note' : undefined,
    );
  const { onExit } = stage;
  stage.onExit = undefined;
  if (onExit) follower.lines({ ...onExit, isOwn: false });
  stage.endLine();
  return withNotesApart(stage.recording.pieces);
}

/** The kit is needed before any variable is known, so a helper is looked for by the end of its path. */
function helpersOf(script: string, file: ScriptFile): string[] {
  const paths = [...script.matchAll(/^[ \t]*(?:source|\.) +(?:.*?[)}"]\/|"?\$\w+\/|["']?)([\w./-]+)["']?[ \t]*$/gm)];
  return paths.slice(0, MAX_HELPERS).flatMap(([, path = '']) => file.readHelper(path) ?? []);
}

/** A loop or a function reaches its lines several times. */
function once(warn: Warn): Warn {
  const given = new Set<string>();
  return (line, message, level) => {
    if (!given.has(`${line} ${message.en}`)) warn(line, message, level);
    given.add(`${line} ${message.en}`);
  };
}

/** The comments behind a command and inside it follow it as text. */
function withCommentsApart(piece: Command | Prose): (Command | Prose)[] {
  if (piece.kind === 'text') return [piece];
  const { comments, text } = splitShellComments(piece.text);
  const prose = comments.map((comment): Prose => ({ kind: 'text', markdown: comment.trim() }));
  return [...(text === '' ? [] : [{ ...piece, text }]), ...prose.filter(({ markdown }) => markdown !== '')];
}
