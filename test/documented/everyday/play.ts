/** Runs the everyday lines with a built program, and removes from their output what may differ between two runs. */
import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';

interface Result {
  readonly status: number;
  /** stdout and stderr together. */
  readonly output: string;
}

/** The results of a file's lines, in their order. */
export type Played = readonly (Result & { readonly line: string })[];

const folder = join(import.meta.dirname, 'lines');
export const FILES = readdirSync(folder).sort();
/** bash runs the lines of this file. Each of the others is one script of `shell`, with one cluster. */
const ON_HOST = 'program.txt';

function linesOf(file: string): string[] {
  return readFileSync(join(folder, file), 'utf8').trimEnd().split('\n');
}

const END = '\n~~ status ';

export async function play(program: string, file: string): Promise<Played> {
  const lines = linesOf(file);
  const script = lines.map((line) => `{ ${line}\n} 2>&1; echo "${END}$?"`).join('\n');
  const home = mkdtempSync(join(tmpdir(), 'k8sd-everyday-'));
  symlinkSync(program, join(home, 'k8s-descompuesto'));
  const env = {
    PATH: [home, dirname(process.execPath), process.env['PATH']].join(delimiter),
    HOME: home,
    LANG: 'en_US.UTF-8',
    K8SD_NO_CACHE: '1',
    K8SD_TRUST_DIST: '1',
  };
  const [command = '', ...args] = file === ON_HOST ? ['bash'] : ['k8s-descompuesto', 'shell'];
  const [printed, errors] = await new Promise<string[]>((resolve) => {
    execFile(command, [...args, '-c', script], { cwd: home, env }, (_, ...texts) => resolve(texts)).stdin?.end();
  });
  rmSync(home, { recursive: true });
  const ends = [...(printed ?? '').matchAll(new RegExp(`(.*?)${END}(\\d+)\n`, 'gs'))];
  if (ends.length < lines.length) throw new Error(`${file} ended at: ${lines[ends.length]}\n${errors}`);
  return ends.map(([, output = '', status], at) => ({
    line: lines[at]!,
    status: Number(status),
    output: steady(output),
  }));
}

const DRAWN = '[bcdfghjklmnpqrstvwxz2456789]';
const UNSTEADY: readonly (readonly [RegExp, string])[] = [
  [/\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z| \+0000 UTC)?|\w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \d{4}/g, '<time>'],
  [/(?<= {2})(\d+[smhd]){1,2}(?= {2}|$)/gm, '<age>'],
  [/[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g, '<uid>'],
  [new RegExp(`-${DRAWN}{8,10}-${DRAWN}{5}\\b`, 'g'), '-<drawn>'],
  [/\b10\.(?!96\.0\.10?\b)\d+\.\d+\.\d+/g, '<ip>'],
  [/(?<=resourceVersion: ")\d+/g, '<version>'],
];

function steady(output: string): string {
  const text = UNSTEADY.reduce((changed, [pattern, name]) => changed.replace(pattern, name), output);
  // The width of a table's column follows from what was removed.
  return /<(age|drawn|ip|time)>/.test(text) ? text.replace(/(?<=\S)[ \t]{2,}/g, '  ') : text;
}
