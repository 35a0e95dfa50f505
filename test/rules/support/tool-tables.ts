/** The tables of the command-line tools, by their title in docs/fidelity/flags.md. */
import type { Support } from '../../../src/lib/flags/support.ts';

export const TOOL_TABLES: Readonly<Record<string, Support>> = {};
