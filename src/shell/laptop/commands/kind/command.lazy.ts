/** `kind` on the laptop. It loads images, and says what to do instead of its other commands. */

import type { CommandIo } from '../../context/command.ts';
import { refuseProgram } from '../help.ts';
import { refuseArchive, refuseWithoutFolder } from '../load-image.ts';
import { explainKindConfig } from './config.ts';
import { loadDockerImage } from './load.ts';

export async function runKind(args: readonly string[], io: CommandIo): Promise<number> {
  const at = args.indexOf('load');
  if (at >= 0 && args[at + 1] === 'image-archive') return refuseArchive(io, 'kind load image-archive');
  if (at >= 0 && args[at + 1] === 'docker-image')
    return refuseWithoutFolder(io, 'kind load') ?? loadDockerImage(args.toSpliced(at, 2), io);
  const exitCode = refuseProgram('kind', args, io);
  await explainKindConfig(args, io);
  return exitCode;
}
