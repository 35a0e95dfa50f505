/** `images`: lists the container images that the simulator knows. */
import { catalogue } from '../../cluster/programs.ts';
import { type CommandRun, complain, exitStatus } from '../command.ts';

export const runImages: CommandRun = async ({ operands: [word = ''] }, context) => {
  const names = catalogue.names().filter((name) => name.includes(word.toLowerCase()));
  if (names.length === 0)
    return complain(context, `there is no image with ${JSON.stringify(word)}.`, exitStatus.failed);
  const width = Math.max(...names.map((name) => name.length));
  for (const name of names) {
    const { programs, tags } = catalogue.find(name)!;
    context.stdout.write(`${name.padEnd(width)}  ${programs === undefined ? 'stand-in ' : 'simulated'}  ${tags}\n`);
  }
  return exitStatus.good;
};
