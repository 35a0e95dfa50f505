// Replaces some of Ink's dependencies by faster ones or by nothing; `src/ui/ink/packages` has the replacements and their reasons.
import { join } from 'node:path';

export function inkPackages(root) {
  const own = (name) => join(root, 'src/ui/ink/packages', name);
  function handler(name, importer = '') {
    if (name === 'signal-exit') return own('unused-package.ts');
    if (name === './devtools.js')
      return /[\\/]ink[\\/]build[\\/]/.test(importer) ? own('unused-package.ts') : undefined;
    if (name === 'string-width') return own('string-width.ts');
    return name === '@alcalzone/ansi-tokenize' && importer !== own('ansi-tokenize.ts')
      ? own('ansi-tokenize.ts')
      : undefined;
  }
  return {
    name: 'ink-packages',
    resolveId: { filter: { id: /^[^./]|^\.\/devtools\.js$/ }, handler },
    // Yoga would fetch its own data: URL, and Node loads its whole HTTP client for that.
    transform: {
      filter: { id: /yoga-wasm-base64-esm\.js$/ },
      handler: (code) => ({ code: `const fetch = undefined;${code}`, map: null }),
    },
  };
}
