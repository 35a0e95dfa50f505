/** For `npm run coverage`. Vitest kills its workers, so V8 would never write their counts. */
import { takeCoverage } from 'node:v8';
import { afterAll } from 'vitest';

if (process.env['NODE_V8_COVERAGE']) afterAll(() => takeCoverage());
