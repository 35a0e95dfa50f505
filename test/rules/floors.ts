/** The floors inside the larger folders. `imports.test.ts` enforces them, and writes them into docs/ARCHITECTURE.md. */

/** By folder below `src`, its entries. An entry imports only those before it. The folder's README, or that of its parent, describes them. */
export const FLOORS: Readonly<Record<string, readonly string[]>> = {
  'shell/laptop': [
    'text',
    'gateway',
    'terminals',
    'network',
    'home',
    'context',
    'machine',
    'sessions',
    'commands',
    'canonical',
    'dry-run',
    'prompt',
    'background',
  ],
  lessons: ['texts', 'format', 'start', 'goals', 'run', 'demo', 'projects', 'verify', 'incidents', 'exam', 'skills'],
  'ui/tutor': ['live-cluster', 'core', 'prompt', 'saving', 'modes', 'app'],
  'ui/tutor/modes': [
    'course',
    'lesson',
    'incident',
    'project',
    'practice',
    'website',
    'sandbox',
    'workspaces',
    'exam',
    'talk',
    'home',
  ],
  'ui/web': ['words', 'site', 'frame', 'chart', 'drawing', 'screens', 'view', 'page', 'worker'],
};
