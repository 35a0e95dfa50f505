/** Enforces the tables in `folders.ts` and `floors.ts`. `UPDATE_GOLDEN=1` writes them into docs/ARCHITECTURE.md. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { FLOORS } from './floors.ts';
import { DOCUMENTED, EXCEPTIONS, type Folder, GROUPS, HOSTED, PORTABLE, SIMULATION } from './folders.ts';

/** The files of a component share the type of its memory, so types do form cycles. Lower it when a change opens one. A new file stays out of one if the types that it needs do not import it. */
const MAX_FILES_IN_TYPE_CYCLES = 237;
const FOLDERS = [...SIMULATION, ...PORTABLE, ...HOSTED];

const root = fileURLToPath(new URL('../../src/', import.meta.url));
/** Source texts by path below `src`. */
const sources = new Map(
  readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && /\.tsx?$/.test(entry.name))
    .map((entry) => join(entry.parentPath, entry.name))
    .sort()
    .map((file) => [relative(root, file).replaceAll(sep, '/'), readFileSync(file, 'utf8')]),
);
const files = [...sources.keys()];
const imports = [...sources].flatMap(([from, text]) =>
  [...text.matchAll(/(?:from|import)\s*\(?\s*'(\.[^']+)'/g)]
    .map(([, target = '']) => ({ from, to: posix.join(posix.dirname(from), target) }))
    .filter(({ to }) => !to.startsWith('..')),
);

describe('folders', () => {
  it('are all in the table', () => {
    expect(files.filter((file) => folderOf(file) === undefined)).toEqual([]);
  });

  it('of components have a README.md', () => {
    expect(DOCUMENTED.filter((folder) => !existsSync(join(root, folder, 'README.md')))).toEqual([]);
  });

  it('are listed in ARCHITECTURE.md', () => {
    const file = new URL('../../docs/ARCHITECTURE.md', import.meta.url);
    const page = readFileSync(file, 'utf8');
    const generated =
      /(?<=<!-- Generated from test\/rules\/folders\.ts\. -->\n)[\s\S]*(?=<!-- End of the generated part\. -->)/;
    expect(page).toMatch(generated);
    const expected = page.replace(generated, foldersInMarkdown);
    if (process.env['UPDATE_GOLDEN']) writeFileSync(file, expected);
    else expect(page).toBe(expected);
  });
});

describe('imports', () => {
  const listed = (wrong: typeof imports) => wrong.map(({ from, to }) => `${from} imports ${to}`);

  it('follow the table', () => {
    const others = imports.filter(({ from, to }) => !mayImport(from, to));
    const matches = ({ from, to }: (typeof imports)[number], [folder, file]: (typeof EXCEPTIONS)[number]) =>
      isBelow(from, folder) && to === file;
    expect(listed(others.filter((one) => !EXCEPTIONS.some((exception) => matches(one, exception))))).toEqual([]);
    const unneeded = EXCEPTIONS.filter((exception) => !others.some((one) => matches(one, exception)));
    expect(unneeded, 'exceptions to delete').toEqual([]);
  });

  it("never reach another add-on's or application's machine", () => {
    const softwareOf = (file: string) => /^sim\/(addons|apps)\/[^/]+\//.exec(file)?.[0];
    const shared = /^sim\/(addons|apps)\/(shared|csi|network-policy)\//;
    const wrong = imports.filter(
      ({ from, to }) =>
        to.endsWith('.machine.ts') &&
        !shared.test(to) &&
        softwareOf(from) !== undefined &&
        softwareOf(to) !== undefined &&
        softwareOf(from) !== softwareOf(to),
    );
    expect(listed(wrong)).toEqual([]);
  });

  it('form no cycles at run time', () => {
    expect(cyclesIn(new Map(files.map((file) => [file, loadedBy(file)])))).toEqual([]);
  });

  it("keep the simulator out of the page's main thread, because only its worker needs those megabytes", () => {
    const loaded = new Set(['ui/web/page/mount.tsx', 'ui/web/view/render.tsx']);
    for (const file of loaded) for (const next of loadedBy(file)) loaded.add(next);
    expect(loaded).toContain('ui/pictures/close-ups/scheduler/rows.ts');
    expect([...loaded].filter((file) => isBelow(file, 'sim/cluster'))).toEqual([]);
  });

  it('of types form no more cycles than they have', () => {
    const graph = new Map(files.map((file): [string, string[]] => [file, []]));
    for (const { from, to } of imports) graph.get(from)?.push(to);
    const cycles = cyclesIn(graph);
    expect(cycles.filter((cycle) => new Set(cycle.map(folderOf)).size > 1)).toEqual([]);
    expect(cycles.flat().length, 'files in cycles').toBeLessThanOrEqual(MAX_FILES_IN_TYPE_CYCLES);
  });
});

describe('floors', () => {
  it.each(Object.entries(FLOORS))('of %s import only those before them, types included', (folder, order) => {
    const entries = importsBetweenEntries(folder);
    expect([...entries.keys()].sort()).toEqual(order.toSorted());
    const upwards = [...entries].flatMap(([from, targets]) =>
      targets.filter((to) => order.indexOf(to) > order.indexOf(from)).map((to) => `${from} imports ${to}`),
    );
    expect(upwards).toEqual([]);
  });

  it.each(Object.entries(FLOORS))('of %s are described in a README.md, in their order', (folder, order) => {
    const own = join(root, folder, 'README.md');
    const readme = readFileSync(existsSync(own) ? own : join(root, folder, '../README.md'), 'utf8');
    const firstCells = readme.match(/^\|[^|]+/gm)?.join() ?? '';
    expect(firstCells.match(/(?<=`)[\w-]+(?=\/`)/g)?.join()).toContain(order.join());
  });

  it('have no folder whose entries import each other', () => {
    const below = files.filter((file) => isBelow(file, 'ui') || isBelow(file, 'lessons'));
    const folders = new Set(
      below.flatMap((file) => [...file.matchAll(/\//g)].map(({ index }) => file.slice(0, index))),
    );
    const tangled = [...folders].filter((folder) => cyclesIn(importsBetweenEntries(folder)).length > 0);
    expect(tangled).toEqual([]);
  });
});

describe('the simulation', () => {
  const forbidden = {
    'a clock': /\b(new Date\b|Date\.(now|UTC|parse)|performance\.now)/,
    'a timer': /\b(setTimeout|setInterval|setImmediate|queueMicrotask)\b/,
    'unseeded random numbers': /\b(Math\.random|crypto\.)/,
    'a promise': /\b(new Promise|Promise\.|async function|async \(|await )/,
    'the locale': /\b(localeCompare|toLocale[A-Z]\w*|Intl\.)/,
    'a deep copy': /\bstructuredClone\b/,
    'a weak reference': /\b(WeakRef|FinalizationRegistry)\b/,
    'the console': /\bconsole\./,
  };

  it('uses neither the real clock, nor unseeded random numbers, nor promises', () => {
    // It reads the database of time zones with a fixed locale.
    expect(uses(filesOf(SIMULATION), forbidden)).toEqual(['sim/lib/time/time-zones.ts uses the locale']);
  });

  it("is the only code that asserts the type of a process's memory", () => {
    // Others call `memoryOf` in cluster/observe/processes.ts.
    const cast = /(?<!\bio\.)\bmemory(Of\(\w+\))?( \?\? \{\}\))? as\b/;
    expect(uses(filesOf([...PORTABLE, ...HOSTED]), { 'a cast': cast })).toEqual([]);
  });
});

describe('code that also runs in a browser', () => {
  const portable = filesOf([...SIMULATION, ...PORTABLE]);

  it('uses Node only through the Platform interface', () => {
    const forbidden = {
      'a module of Node': /(from|import|import\(|getBuiltinModule\(|require\()\s*['"]node:/,
      process: /\bprocess\.(arch|argv|cwd|env|exit|kill|nextTick|off|on|once|pid|platform|std\w+|versions?)\b/,
      'a global of Node': /\b(setImmediate|__dirname|__filename)\b|\bimport\.meta\b/,
    };
    // They use `require` and `setImmediate` where those exist.
    expect(uses(portable, forbidden)).toEqual([
      'platform/lazy-files.ts uses a global of Node',
      'platform/next-turn.ts uses a global of Node',
    ]);
  });

  it('uses Buffer only in the laptop, for which the Web Worker provides it', () => {
    const others = portable.filter((file) => !isBelow(file, 'shell/laptop'));
    expect(uses(others, { Buffer: /\bBuffer\b/ })).toEqual([]);
  });
});

function isBelow(file: string, path: string): boolean {
  return file === path || file.startsWith(`${path}/`);
}

/** @returns for each file and subfolder of the folder, the others that it imports */
function importsBetweenEntries(folder: string): Map<string, string[]> {
  const entryOf = (file: string) => file.slice(folder.length + 1).split('/')[0] ?? '';
  const graph = new Map(files.filter((file) => isBelow(file, folder)).map((file) => [entryOf(file), [] as string[]]));
  for (const { from, to } of imports) {
    const targets = isBelow(from, folder) && isBelow(to, folder) ? graph.get(entryOf(from)) : undefined;
    if (entryOf(to) !== entryOf(from) && !targets?.includes(entryOf(to))) targets?.push(entryOf(to));
  }
  return graph;
}

function folderOf(file: string): Folder | undefined {
  return FOLDERS.findLast(({ path }) => isBelow(file, path));
}

function filesOf(folders: readonly Folder[]): string[] {
  return files.filter((file) => folders.some(({ path }) => isBelow(file, path)));
}

function mayImport(from: string, to: string): boolean {
  const [importer, imported] = [folderOf(from), folderOf(to)];
  if (importer === undefined || imported === undefined) return false;
  if (isBelow(to, importer.path) || imported.path === 'sim/lib') return true;
  if (FOLDERS.indexOf(imported) > FOLDERS.indexOf(importer) || importer.never?.includes(imported.path)) return false;
  if (!SIMULATION.includes(imported) || importer.imports === undefined) return true;
  return importer.imports.flatMap((name) => GROUPS[name] ?? name).some((path) => isBelow(to, `sim/${path}`));
}

/** Searches the files' code, without comments and without strings other than names of Node's modules. */
function uses(among: readonly string[], patterns: Readonly<Record<string, RegExp>>): string[] {
  return among.flatMap((file) => {
    const code = (sources.get(file) ?? '')
      .replace(/\/\*[\s\S]*?\*\/|\/\/.*$/gm, '')
      .replace(/'(?!node:)[^'\n]*'/g, "''");
    return Object.entries(patterns).flatMap(([what, pattern]) => (pattern.test(code) ? `${file} uses ${what}` : []));
  });
}

function foldersInMarkdown(): string {
  const names = (paths: readonly string[]) => paths.map((name) => (name in GROUPS ? name : `\`${name}\``)).join(', ');
  const contentOf = ({ content, never = [] }: Folder) =>
    [content, ...never.map((path) => `never imports \`src/${path}\``)].join('; ');
  const table = (title: string, folders: readonly Folder[]) => [
    `| ${title} | content | may import of the simulation, besides \`lib\` |`,
    '|---|---|---|',
    ...folders.map(
      (folder) =>
        `| \`src/${folder.path}\` | ${contentOf(folder)} | ${folder.imports === undefined ? 'all above it' : names(folder.imports) || 'nothing'} |`,
    ),
    '',
  ];
  return [
    '',
    ...table('the simulation', SIMULATION),
    ...table('on Node and in a browser', PORTABLE),
    ...table('on one platform', HOSTED),
    ...Object.entries(GROUPS).map(([name, paths]) => `- ${name}: ${names(paths)}`),
    '',
    'Some folders have *floors*. A floor imports only those before it, types included:',
    '',
    ...Object.entries(FLOORS).map(([folder, floors]) => `- \`src/${folder}\`: ${names(floors)}`),
    '',
    '',
  ].join('\n');
}

/** Files that are loaded together with a file: no type imports and no dynamic ones. */
function loadedBy(file: string): string[] {
  const text = sources.get(file) ?? '';
  return [...text.matchAll(/^(?:import|export)\s([^;]*?)from\s'(\.[^']+)'/gm)]
    .filter(([, names = '']) => {
      const listed =
        /^[^{]*\{([^}]*)\}/
          .exec(names)?.[1]
          ?.split(',')
          .filter((name) => name.trim() !== '') ?? [];
      return !names.startsWith('type ') && !(listed.length > 0 && listed.every((name) => /^\s*type\s/.test(name)));
    })
    .map(([, , target = '']) => posix.join(posix.dirname(file), target));
}

/** Import cycles, found with Tarjan's algorithm. */
function cyclesIn(graph: ReadonlyMap<string, readonly string[]>): string[][] {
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
  for (const file of graph.keys()) if (!order.has(file)) visit(file);
  return found;
}
