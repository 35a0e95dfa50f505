/** Statements that succeed although a part of them is not simulated. Dumps and init scripts have them, so they get a notice and no error. */

import { evaluate } from './evaluate.ts';
import type { Statement } from './parse/syntax.ts';
import type { SqlResult } from './result.ts';
import { scopeOf } from './select.ts';
import type { Session } from './session.ts';
import { changesResults } from './settings.ts';
import { textOf } from './values.ts';

/** What the parser skips, in statements of these kinds. */
const SKIPPING: readonly Statement['kind'][] = ['begin', 'nothing', 'replicate'];
const SKIPPED: readonly (readonly [RegExp, string])[] = [
  [/\bREAD\s+ONLY\b/i, 'read-only transactions'],
  [/\bLOCK\s+TABLES?\b.*\bREAD\b|\bREAD\s+LOCK\b/is, 'the effect of a lock for reading'],
  [/\bALTER\s+(USER|ROLE)\b.*\bSET\b/is, "the effect of a role's own settings"],
  [/\b(IO|SQL)_THREAD\b/i, 'the two threads of a replica, which start and stop together here'],
  [/\b(SOURCE|MASTER)_DELAY\b|\bUNTIL\b/i, 'a replica that stays behind on purpose'],
];

/** @returns the part of a statement that has just run without its effect */
export function partWithoutEffect(session: Session, statement: Statement, result: SqlResult): string | undefined {
  const { statement: text = '', facts } = session;
  if (statement.kind === 'set' && statement.scope !== 'user' && statement.value.kind !== 'default') {
    const [name, value] = [statement.name.toLowerCase(), evaluate(statement.value, scopeOf(session))];
    return value !== null && changesResults(name, textOf(value, facts.dialect)) ? `the effect of ${name}` : undefined;
  }
  if (listsSettings(statement, text) && result.k === 'rows' && (result.rows.length !== 1 || text.includes('%')))
    return 'most settings and counters of the server, so their list is incomplete';
  return SKIPPING.includes(statement.kind) ? SKIPPED.find(([words]) => words.test(text))?.[1] : undefined;
}

function listsSettings(statement: Statement, text: string): boolean {
  if (statement.kind === 'show') return ['VARIABLES', 'STATUS', 'all'].includes(statement.what);
  return statement.kind === 'select' && /\bpg_settings\b/i.test(text);
}
