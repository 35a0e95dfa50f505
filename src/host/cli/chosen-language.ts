/** The language that the user last chose in the tutor. It has a file of its own, because it belongs to this computer and not to the progress. */

import { join } from 'node:path';
import type { Language } from '../../sim/lib/language.ts';
import { progressDirectory } from '../nodejs/state-folder.ts';
import type { CommandContext } from './command.ts';

type Context = Pick<CommandContext, 'environment' | 'platform'>;

/** @returns undefined if the file is missing, cannot be read or names another language */
export function chosenLanguage(context: Context): Language | undefined {
  const name = context.platform.files.read(pathIn(context))?.trim();
  return name === 'en' || name === 'es' ? name : undefined;
}

/** If the file cannot be written, the choice lasts until the tutor ends. */
export function rememberLanguage(context: Context, language: Language): void {
  context.platform.files.save(pathIn(context), `${language}\n`, true);
}

function pathIn({ environment }: Context): string {
  return join(progressDirectory(environment), 'language');
}
