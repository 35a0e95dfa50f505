/** Makes a finding of an input. If a command has made the change, it names that command as it was typed. */

import type { TypedCommand } from '../../../sim/cluster/world.ts';
import { type Finding, finding, type Investigation, type Statement } from '../core/finding.ts';
import { isHelmRecord } from './changes.ts';

/** @param change  what the input itself does */
export function inputFinding({ inputs }: Investigation, index: number, change: Statement): Finding {
  const { at, command, input } = inputs[index]!;
  const standing = { atUs: at, input: index };
  // An injected fault is its own command line.
  if (command === undefined || command.line.startsWith('fault ')) return { ...finding(change), ...standing };
  const detailed = isHelmRecord(input) && change.kind !== 'deleted' ? undefined : withCommand(change, command);
  return { ...finding(detailed ?? { kind: 'ran', host: command.host, commandLine: command.line }), ...standing };
}

/** Of the command's steps, only the object, the fields and the lines that it has changed help the user. */
function withCommand(change: Statement, typed: TypedCommand): Statement | undefined {
  switch (change.kind) {
    case 'created':
    case 'deleted':
    case 'evicted':
    case 'changed':
      return { ...change, typed };
    case 'fileWritten':
      return change.lines && { ...change, typed };
    case 'newTokenKeys':
      return { kind: 'fileCreated', host: change.host, path: 'sa.key', typed };
    default:
      return undefined;
  }
}
