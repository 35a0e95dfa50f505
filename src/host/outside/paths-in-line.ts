/** Finds the paths that a shell's command line may mean. It runs nothing, so it misses a path that a command or an assignment puts together. */
import { readdirSync } from 'node:fs';
import { userInfo } from 'node:os';
import { basename, delimiter, dirname, isAbsolute, sep } from 'node:path';
import { matchesGlob } from '../../sim/lib/regex/glob.ts';
import { attempt } from '../nodejs/attempt.ts';
import { type Environment, homeOf, isWindows } from './user-environment.ts';

const WORD = /(?:"[^"]*"|'[^']*'|\\.|[^\s;&|<>()"'`])+/gs;
const QUOTED = /"([^"]*)"|'([^']*)'/gs;
const VARIABLE = /\$\{(\w+)\}|\$(\w+)|%(\w+)%/g;
const CURRENT_FOLDER = /\$\(pwd\)|`pwd`|\$PWD\b|\$\{PWD\}|%cd%/gi;
const CHANGES_FOLDER = /^(cd|pushd)$/;

/** @returns absolute paths, which need not exist. They keep each `..`, because after a link it leads to the parent of the link's target */
export function pathsInLine(line: string, folder: string, environment: Environment): string[] {
  const words = wordsIn(line.replace(CURRENT_FOLDER, '.'));
  // A `cd` may end with its subshell, so the earlier folders still count.
  const folders = [folder];
  return words.flatMap((word, index) => {
    const paths = partsOf(word, environment).flatMap((part) => folders.map((each) => pathFrom(each, part)));
    if (CHANGES_FOLDER.test(words[index - 1] ?? '')) folders.push(...paths.slice(-1));
    return [...new Set(paths)].flatMap(withMatches);
  });
}

/** A quoted text is a word, and may also be the command line of another shell. */
function wordsIn(line: string): string[] {
  return [...line.matchAll(WORD)].flatMap(([written]) => {
    const unquoted = written.replace(QUOTED, '$1$2');
    const word = isWindows() ? unquoted : unquoted.replace(/\\(.)/gs, '$1');
    return word !== written && /\s/.test(word) ? [...wordsIn(word), word] : [word];
  });
}

/** `--kubeconfig=a:b` has the parts `--kubeconfig`, `a` and `b`. */
function partsOf(word: string, environment: Environment): string[] {
  const expanded = word.replace(VARIABLE, (_, braced, bare, windows) => environment[braced ?? bare ?? windows] ?? '');
  const parts = new Set([expanded, ...expanded.replaceAll('=', delimiter).split(delimiter)]);
  return [...parts].filter(Boolean).map((part) => withHome(part, environment));
}

function withHome(path: string, environment: Environment): string {
  const account = attempt(userInfo);
  return path.replace(/^~[^/\\]*/, (tilde) => {
    if (tilde === '~') return homeOf(environment);
    return tilde === `~${account?.username}` ? String(account?.homedir) : tilde;
  });
}

function pathFrom(folder: string, path: string): string {
  return isAbsolute(path) ? path : folder + sep + path;
}

/** @returns the path, and those that match its wildcards */
function withMatches(path: string): string[] {
  if (!/[*?[]/.test(path)) return [path];
  const pattern = basename(path);
  const matches = (name: string) => name.startsWith('.') === pattern.startsWith('.') && matchesGlob(pattern, name);
  return withMatches(dirname(path)).flatMap((folder) => {
    const names = attempt(() => readdirSync(folder).filter(matches)) ?? [];
    return [...new Set([pattern, ...names])].map((name) => pathFrom(folder, name));
  });
}
