/** Random work with two folders, two tutors and a second computer. `K8SD_FOLDER_RUNS=500` searches longer. */
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { folderWith, textsIn, writeInto } from '../../../../../support/folders.ts';
import { Computer, filesIn, manifest, type OpenedProject } from '../computer.ts';

const SECRETS = ['.env', 'keys/tls.key'];
const KINDS = [
  'write',
  'remove',
  'move',
  'look',
  'read',
  'undo',
  'outside',
  'both',
  'branch',
  'kill',
  'export',
  'away',
  'import',
] as const;
const names = fc.constantFrom('cafe.yaml', 'web.yaml', 'package.json');
const step = fc.record({
  kind: fc.constantFrom(...KINDS),
  tutor: fc.nat(1),
  /** With 2, a tutor has no folder. */
  place: fc.nat(2),
  name: names,
  other: names,
  secret: fc.constantFrom(...SECRETS),
});
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

class Scenario {
  readonly home = new Computer();
  readonly away = new Computer();
  /** Texts that the learner has written, and has not overwritten or removed. */
  readonly living = new Set<string>();
  readonly unread = new Set<string>();
  #count = 0;
  readonly folders = [0, 1].map((place) =>
    folderWith({
      '.gitignore': '*.key\n',
      'cafe.yaml': this.newText(),
      ...Object.fromEntries(SECRETS.map((name) => [name, `DUMMY-${place}-${name}`])),
    }),
  );
  readonly branches = this.folders.map((): Record<string, string> => ({}));
  readonly tutors: { readonly place: number; readonly opened: OpenedProject }[] = [];
  readonly exports: string[] = [];

  async begin(): Promise<void> {
    for (const place of [0, 1]) {
      for (const name of SECRETS) this.unread.add(`DUMMY-${place}-${name}`);
      this.tutors.push({ place, opened: await this.home.open(this.folders[place]) });
    }
  }

  newText(): string {
    const mark = `text-${++this.#count}-end`;
    this.living.add(mark);
    return manifest(mark);
  }

  discard(text = ''): void {
    this.living.delete(/text-\d+-end/.exec(text)?.[0] ?? '');
  }

  editOutside(folder: string | undefined, name: string): void {
    if (folder === undefined) return;
    this.discard(filesIn(folder)[name]);
    writeInto(folder, { [name]: this.newText() });
  }

  /** At first, the other branch has only `.gitignore`. */
  switchBranch(place: number): void {
    const folder = this.folders[place];
    if (folder === undefined) return;
    const tracked = readdirSync(folder).filter((name) => !name.startsWith('.') && name !== 'keys');
    const files = Object.entries(filesIn(folder)).filter(([name]) => tracked.includes(name));
    for (const name of tracked) rmSync(join(folder, name));
    writeInto(folder, this.branches[place]!);
    this.branches[place] = Object.fromEntries(files);
  }

  /** @returns the words that name the files which this tutor may have changed in its folder */
  async act({ kind, name, other, place, secret, tutor }: Step): Promise<string> {
    const { opened, place: own } = this.tutors[tutor]!;
    const replace = async (path: string, line: string, where = opened) => {
      this.discard(await where.type(`cat ${path}`));
      await where.type(line);
      return line;
    };
    switch (kind) {
      case 'write':
        return replace(name, `printf '${this.newText()}' > ${name}`);
      case 'remove':
        return replace(name, `rm ${name}`);
      case 'move':
        return replace(other, `mv ${name} ${other}`);
      case 'undo':
        return (await opened.undo()) ?? '';
      case 'both': {
        this.discard(await opened.type(`cat ${name}`));
        await opened.shell.runScript(`printf '${this.newText()}' > ${name}`);
        this.editOutside(this.folders[own], name);
        opened.project.keep();
        return name;
      }
      case 'kill':
        this.tutors[tutor] = { place, opened: await this.home.open(this.folders[place]) };
        return '';
      case 'read':
        this.unread.delete(`DUMMY-${own}-${secret}`);
        await opened.type(`kubectl create configmap c${++this.#count} --from-file=a=${secret}`);
        return '';
      case 'away':
        await replace(name, `printf '${this.newText()}' > ${name}`, await this.away.open());
        this.exports.push((await this.away.export()).text);
        return '';
      case 'export':
        this.exports.push((await this.home.export()).text);
        this.away.import(this.exports.at(-1)!);
        return '';
      case 'import':
        this.home.import(this.exports.at(-1 - place) ?? '{}');
        return '';
      default:
        await opened.type('ls -laR; du -s .; find . -size +0');
        return '';
    }
  }

  async take(next: Step): Promise<void> {
    if (next.kind === 'outside') this.editOutside(this.folders[next.place], next.name);
    if (next.kind === 'branch') this.switchBranch(next.place);
    const before = this.folders.map(filesIn);
    const named = await this.act(next);
    for (const [place, after] of this.folders.map(filesIn).entries()) {
      const words = this.tutors[next.tutor]?.place === place ? named.split(' ') : [];
      const changed = Object.keys({ ...before[place], ...after }).filter(
        (path) => before[place]?.[path] !== after[path],
      );
      const unnamed = changed.filter((path) => !words.includes(path.replace(/\.other-\d+$/, '')));
      expect(unnamed, 'real files that no command has named').toEqual([]);
    }
    const records = [this.home, this.away].map(({ directory }) => textsIn(directory)['projects/my-cafe.json']);
    const everything = JSON.stringify([this.folders.map(textsIn), this.branches, records]);
    expect(
      [...this.living].filter((mark) => !everything.includes(mark)),
      'lost texts',
    ).toEqual([]);
    expect(JSON.stringify([this.exports, records]), 'exports and records').not.toContain('DUMMY');
    const { cluster } = this.tutors[next.tutor]!.opened;
    const session = cluster.save();
    expect(
      [...this.unread].filter((secret) => session.includes(secret)),
      'unread secrets in a session',
    ).toEqual([]);
    for (const [, name] of session.matchAll(/DUMMY-\d-([\w./]+)/g)) expect(cluster.revealed.used).toContain(name);
    expect(cluster.repro, 'a crash report').not.toContain('DUMMY');
  }
}

test('no real file changes unless a command names it, no text is lost, and no unread secret is shared', async () => {
  const holds = async (steps: readonly Step[]) => {
    const scenario = new Scenario();
    await scenario.begin();
    for (const next of steps) await scenario.take(next);
  };
  const numRuns = Number(process.env['K8SD_FOLDER_RUNS'] ?? 8);
  await fc.assert(fc.asyncProperty(fc.array(step, { maxLength: 40, size: 'max' }), holds), {
    seed: 1,
    numRuns,
    unbiased: true,
  });
}, 1_800_000);
