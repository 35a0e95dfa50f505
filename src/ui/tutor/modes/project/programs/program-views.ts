/** The learner's programs as the picture shows them. */
import type { Program, ProgramCopy } from '../../../../../lessons/format/lesson/project.ts';
import type { ProgramView } from '../../../../cluster/parts-view.ts';
import { shortened } from '../../../../words/shortened.ts';

/** A longer name would push a node out of the scene. */
const longestCommand = 20;

/**
 * @param unstarted  the state of a program on a machine that has no copy of it
 * @param command    the line of `--run`, which takes the place of the script's name
 */
export function programViews(
  programs: readonly Program[],
  copies: readonly ProgramCopy[],
  unstarted: ProgramView['state'],
  command: string | undefined,
): ProgramView[] {
  const wanted = programs.flatMap(({ file, hosts }) => hosts.map((host) => ({ file, host, state: unstarted })));
  const absent = wanted.filter(({ file, host }) => !copies.some((copy) => copy.file === file && copy.host === host));
  return [...copies, ...absent].map((copy) => ({
    ...copy,
    file: command === undefined ? copy.file : nameOfCommand(command),
    replaces: programs.find(({ file }) => file === copy.file)?.replaces,
  }));
}

/** A long line loses its folders and its flags first. */
export function nameOfCommand(line: string): string {
  const short = line.length > longestCommand ? line.replace(/\S*[/\\](?=\S)| --\S+/g, '') : line;
  return shortened(short, longestCommand);
}
