/** The tables of the components and of their configuration files, by their title in docs/fidelity/flags.md. */
import type { Support } from '../../../src/lib/flags/support.ts';

export const COMPONENT_TABLES: Readonly<Record<string, Support>> = {};
