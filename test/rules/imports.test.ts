import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';

const root = fileURLToPath(new URL('../../', import.meta.url));
const sources = filesBelow(join(root, 'src'));

interface Import {
  readonly from: string;
  readonly to: string;
}

/** The part of `src` that a file belongs to: `sim/etcd`, `sim/world` (files directly in src/sim), `shell`, `ui`, … */
function partOf(file: string): string {
  const parts = file.split('/');
  if (parts[1] !== 'sim') return parts[1] ?? '';
  if (file === 'src/cluster/spec/spec.ts') return 'sim/spec';
  return parts.length === 3 ? 'sim/world' : `sim/${parts[2]}`;
}

const COMPONENTS = ['etcd', 'apiserver', 'scheduler', 'controllers', 'host', 'kubelet', 'runtime', 'proxy', 'addons'];

/** Source of a file without comments and strings, except names of Node modules. */
function codeOf(file: string): string {
  return readFileSync(join(root, file), 'utf8')
    .replace(/\/\*[\s\S]*?\*\/|\/\/.*$/gm, '')
    .replace(/'(?!node:)[^'\n]*'/g, "''");
}

/** The other parts that each part may import. */
const ALLOWED: Readonly<Record<string, readonly string[]>> = {
  'sim/kernel': [],
  'sim/api': [],
  'sim/client': ['sim/api', 'sim/kernel'],
  ...Object.fromEntries(COMPONENTS.map((name) => [`sim/${name}`, ['sim/api', 'sim/kernel', 'sim/client']])),
  // It contains the scheduler's code, like the real one.
  'sim/cluster-autoscaler': ['sim/api', 'sim/kernel', 'sim/client', 'sim/kubectl', 'sim/scheduler'],
  // kubectl runs on the laptop and in containers.
  'sim/kubectl': ['sim/api', 'sim/kernel', 'sim/client'],
  'sim/runtime': ['sim/api', 'sim/kernel', 'sim/client', 'sim/kubectl'],
  // kubeadm's files are derived from the cluster specification, which names one of kubeadm's releases.
  'sim/kubeadm': ['sim/api', 'sim/kernel', 'sim/client', 'sim/spec'],
  'sim/spec': ['sim/api', 'sim/kubeadm'],
  // Faults act on a cluster from outside, as an administrator does.
  'sim/faults': ['sim/api', 'sim/kernel', 'sim/client', 'sim/spec', 'sim/world'],
  'sim/world': [
    'sim/api',
    'sim/faults',
    'sim/kernel',
    'sim/client',
    'sim/kubeadm',
    'sim/kubectl',
    'sim/image',
    'sim/copy',
    'sim/spec',
    'sim/cluster-autoscaler',
    ...COMPONENTS.map((name) => `sim/${name}`),
  ],
  // Saves and restores a whole cluster.
  'sim/image': [
    'sim/api',
    'sim/cluster-autoscaler',
    'sim/faults',
    'sim/kernel',
    'sim/client',
    'sim/spec',
    'sim/world',
    ...COMPONENTS.map((name) => `sim/${name}`),
  ],
  // Turns the dump of a real cluster into a specification.
  'sim/copy': [
    'sim/api',
    'sim/kernel',
    'sim/kubeadm',
    'sim/kubectl',
    'sim/spec',
    'sim/world',
    ...COMPONENTS.map((name) => `sim/${name}`),
  ],
  // The following parts may also import all of sim.
  platform: [],
  node: ['platform'],
  why: [],
  released: [],
  shell: ['platform', 'released', 'why'],
  lessons: ['platform', 'released', 'shell'],
  check: ['shell', 'why'],
  fuzz: ['lessons', 'shell'],
  serve: ['lessons', 'node', 'platform', 'shell', 'tutor', 'ui'],
  tutor: ['lessons', 'platform', 'shell', 'why'],
  ui: ['lessons', 'platform', 'tutor', 'shell', 'why'],
  web: ['lessons', 'platform', 'shell', 'tutor', 'ui'],
  library: ['lessons', 'node', 'platform', 'serve', 'shell'],
  bench: ['fuzz', 'lessons', 'library', 'node', 'platform', 'serve', 'shell', 'tutor', 'ui'],
  cli: [
    'bench',
    'check',
    'fuzz',
    'lessons',
    'library',
    'node',
    'platform',
    'released',
    'serve',
    'shell',
    'tutor',
    'ui',
  ],
};

function importsOf(file: string): Import[] {
  const text = readFileSync(join(root, file), 'utf8');
  return [...text.matchAll(/(?:from|import)\s*\(?\s*'(\.[^']+)'/g)].map(([, target]) => ({
    from: file,
    to: normalize(join(dirname(file), target ?? '')),
  }));
}

describe('imports', () => {
  it('follow the allowed directions', () => {
    const wrong = sources
      .flatMap(importsOf)
      .filter(({ from, to }) => {
        const [part, other] = [partOf(from), partOf(to)];
        if (part === other || to.startsWith('..') || !to.startsWith('src/')) return false;
        if (ALLOWED[part]?.includes(other) === true) return false;
        // Code outside the simulation may read any part of it: types, pure functions, a machine's memory.
        return part.startsWith('sim/') || !other.startsWith('sim/');
      })
      .map(({ from, to }) => `${from} imports ${to}`);
    expect(wrong).toEqual([]);
  });

  it('form no cycles', () => {
    expect(importCycles(sources)).toEqual([]);
  });

  it('never connect two components', () => {
    const wrong = sources
      .filter((file) => COMPONENTS.includes(partOf(file).slice(4)))
      .flatMap(importsOf)
      .filter(({ from, to }) => COMPONENTS.includes(partOf(to).slice(4)) && partOf(from) !== partOf(to));
    expect(wrong).toEqual([]);
  });
});

/** Files that are loaded together with a file: no type imports and no dynamic ones. */
function loadedBy(file: string): string[] {
  const text = readFileSync(join(root, file), 'utf8');
  return [...text.matchAll(/^(?:import|export)\s([^;]*?)from\s'(\.[^']+)'/gm)]
    .filter(([, names = '']) => {
      const listed =
        /^[^{]*\{([^}]*)\}/
          .exec(names)?.[1]
          ?.split(',')
          .filter((name) => name.trim() !== '') ?? [];
      return !names.startsWith('type ') && !(listed.length > 0 && listed.every((name) => /^\s*type\s/.test(name)));
    })
    .map(([, , target = '']) => normalize(join(dirname(file), target)));
}

/** Import cycles, found with Tarjan's algorithm. */
function importCycles(files: readonly string[]): string[][] {
  const graph = new Map(files.map((file) => [file, loadedBy(file)]));
  const order = new Map<string, number>();
  const open: string[] = [];
  const found: string[][] = [];
  const visit = (file: string): number => {
    order.set(file, order.size);
    let low = order.size - 1;
    open.push(file);
    for (const next of graph.get(file) ?? []) {
      if (!order.has(next) && graph.has(next)) low = Math.min(low, visit(next));
      else if (open.includes(next)) low = Math.min(low, order.get(next) ?? low);
    }
    if (low === order.get(file)) {
      const cycle = open.splice(open.indexOf(file));
      if (cycle.length > 1) found.push(cycle.sort());
    }
    return low;
  };
  for (const file of files) if (!order.has(file)) visit(file);
  return found;
}

describe('the simulation', () => {
  const simulation = sources.filter((file) => file.startsWith('src/sim/'));
  const forbidden: readonly [string, RegExp][] = [
    ['a clock', /\b(new Date\b|Date\.(now|UTC|parse)|performance\.now)/],
    ['a timer', /\b(setTimeout|setInterval|setImmediate|queueMicrotask)\b/],
    ['unseeded random numbers', /\b(Math\.random|crypto\.)/],
    ['a promise', /\b(new Promise|Promise\.|async function|async \(|await )/],
    ['the locale', /\b(localeCompare|toLocale[A-Z]\w*|Intl\.)/],
    ['a deep copy', /\bstructuredClone\b/],
    ['a weak reference', /\b(WeakRef|FinalizationRegistry)\b/],
    ['the platform', /from 'node:|\bprocess\.(env|argv|cwd|platform)\b|\bconsole\./],
  ];

  /** Reads the database of time zones with a fixed locale. */
  const timeZones = 'src/lib/time/time-zones.ts uses the locale';

  it('uses neither the real clock, nor unseeded random numbers, nor the platform', () => {
    const found = simulation.flatMap((file) => {
      const text = codeOf(file);
      return forbidden.filter(([, pattern]) => pattern.test(text)).map(([what]) => `${file} uses ${what}`);
    });
    expect(found).toEqual([timeZones]);
  });
});

describe('code that also runs in a browser', () => {
  const parts = ['fuzz', 'lessons', 'platform', 'shell', 'sim', 'tutor', 'ui', 'why'];
  const portable = sources.filter((file) => parts.includes(file.split('/')[1] ?? ''));
  const modules = /(from|import|import\(|getBuiltinModule\(|require\()\s*['"]node:/;
  const globals = /\bprocess\.(arch|argv|cwd|env|exit|kill|nextTick|off|on|once|pid|platform|std\w+|versions?)\b/;
  const others = /\b(setImmediate|__dirname|__filename)\b|\bimport\.meta\b/;
  /** Allowed in the shell, which encodes bytes for real clients; a browser bundle can include a polyfill. */
  const buffer = /\bBuffer\b/;
  /** Uses setImmediate where it exists. */
  const exception = 'src/platform/next-turn.ts';

  it('uses Node only through the Platform interface', () => {
    const found = portable
      .filter((file) => file !== exception)
      .filter((file) => {
        const text = codeOf(file);
        const patterns = [modules, globals, others, ...(file.startsWith('src/shell/') ? [] : [buffer])];
        return patterns.some((pattern) => pattern.test(text));
      });
    expect(found).toEqual([]);
  });
});

function filesBelow(directory: string): string[] {
  return readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && /\.tsx?$/.test(entry.name))
    .map((entry) => relative(root, join(entry.parentPath, entry.name)))
    .sort();
}
