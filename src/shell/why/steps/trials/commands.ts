/** Edits that write the command of a container, a probe or a hook as it was probably meant. None removes a word. */

import { filesOfImage } from '../../../../sim/cluster/observe/images.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { has, text, texts } from '../../../../sim/lib/fields.ts';
import { showsAny } from '../evidence/clues.ts';
import { commandMistakeIn, scriptIndex, throughShell, VARIABLE } from '../evidence/command-lines.ts';
import { type Change, type Edit, type Field, fieldsOf } from './edit.ts';
import type { Scope } from './scope.ts';

const LIKELIHOOD = 4;

export function commandEdits(scope: Scope, object: KubeObject): readonly Edit[] {
  return fieldsOf(object)
    .filter(({ place }) => /(ontainers\.\*|(Probe|postStart)\.exec)$/.test(place))
    .flatMap((field) => [rewritten(scope, field), withEntrypoint(scope, field), withoutEntrypoint(scope, field)])
    .filter((changes) => changes.length > 0)
    .map((changes) => ({ object, changes, likelihood: LIKELIHOOD }));
}

function rewritten(scope: Scope, { path, value }: Field): readonly Change[] {
  const [command, args] = [texts(value, 'command'), texts(value, 'args')];
  const [program = ''] = command;
  // Small images have no bash.
  if (/^(\/bin\/)?bash$/.test(program) && /bash\W.*(not found|no such file)/.test(scope.error))
    return [{ path: [...path, 'command', '0'], value: program.replace('bash', 'sh') }];
  const meant = meantBy(scope, [...command, ...args]);
  if (meant === undefined) return [];
  if (command.every((word, index) => word === meant[index]))
    return [{ path: [...path, 'args'], value: meant.slice(command.length) }];
  return [{ path: [...path, 'command'], value: meant }, ...(args.length > 0 ? [{ path: [...path, 'args'] }] : [])];
}

function meantBy(scope: Scope, words: readonly string[]): readonly string[] | undefined {
  const hasVariable = scriptIndex(words) === undefined && words.some((word) => VARIABLE.test(word));
  const needsShell = hasVariable && showsAny(scope, ['unexpanded', 'unexpandedInProbe']);
  return commandMistakeIn(words, scope.error)?.meant ?? (needsShell ? throughShell(words) : undefined);
}

/** `command` replaces the image's entrypoint and its default arguments, whereas Docker's replaces only the arguments. */
function withEntrypoint({ context, kinds }: Scope, { path, value }: Field): readonly Change[] {
  const [program, ...rest] = texts(value, 'command');
  const hasEnded = kinds.has('containerEnds') || kinds.has('containerEnded') || kinds.has('podWaits');
  if (program === undefined || text(value, 'image') === '' || !hasEnded) return [];
  const { entrypoint, cmd } = filesOfImage(context.spec, text(value, 'image'));
  const args = [program, ...rest, ...texts(value, 'args')];
  // An entrypoint may ignore the name of another program, and the pod would then run without doing its work.
  if (entrypoint.length === 0 || (!program.startsWith('-') && program !== cmd[0])) return [];
  const isDefault = args.every((word, index) => word === cmd[index]);
  return [{ path: [...path, 'command'] }, { path: [...path, 'args'], value: isDefault ? cmd : args }];
}

function withoutEntrypoint({ kinds }: Scope, { path, value }: Field): readonly Change[] {
  if (!kinds.has('afterEntrypoint') || has(value, 'command') || !has(value, 'args')) return [];
  return [{ path: [...path, 'args'] }, { path: [...path, 'command'], value: texts(value, 'args') }];
}
