/** The text that `verify` prints about one subject. */
import type { Rehearsal } from '../../lessons/verify/rehearsal/rehearse.ts';
import { counted } from '../../sim/lib/language.ts';
import { formatSchemaError } from '../../sim/lib/schema/yaml-position.ts';
import type { Proof } from './verify-order.ts';

/** @param demoFile  set if the subject is a demo, which has only a rehearsal */
export function reportOf({ checks, id, ok, rehearsal }: Proof, demoFile?: string): string {
  const ofChecks = checks.flatMap(({ seed, lang, name, ok, detail, warning }) => [
    ...(ok ? [] : [`    seed ${seed}${lang ? ` ${lang}` : ''}: ${name}: ${detail}`]),
    ...(warning === undefined ? [] : [`    warning: ${name}: ${warning}`]),
  ]);
  // Without indentation, an editor finds the file and the line.
  const warnings = rehearsal?.warnings.map((warning) => formatSchemaError({ ...warning, field: '' })) ?? [];
  const verdict = ok ? 'ok ' : 'BAD';
  if (rehearsal && demoFile !== undefined) {
    const summary = `${ok && warnings.length > 0 ? '' : `${verdict} `}${demoFile}: ${summaryOf(rehearsal)}`;
    return `${[...warnings, summary, ...ofChecks].join('\n')}\n`;
  }
  const doubts = rehearsal && warnings.length > 0 ? `; ${summaryOf(rehearsal)}` : '';
  return `${[`${verdict} ${id}: ${checks.length} checks${doubts}`, ...ofChecks, ...warnings].join('\n')}\n`;
}

function summaryOf({ commands, warnings }: Rehearsal): string {
  return `${counted(commands, 'command')} ran, ${counted(warnings.length, 'warning')}`;
}
