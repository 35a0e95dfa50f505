/** `wc` */
import { byteLength } from '../../../lib/bytes.ts';
import { hasUtf8Locale } from '../../expansion/variables.ts';
import { fileSize, stat } from '../../files.ts';
import { write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import { hasCoreutils } from '../coreutils.ts';
import { filter } from '../filter.ts';
import { readOptions } from '../options.ts';

/** The counts in the order in which they are stored. */
const KINDS = 'lwcmL';

interface Counts {
  readonly files: readonly string[];
  readonly shown: string;
  readonly totals: number[];
  /** Of a column; absent for busybox. */
  readonly width?: number;
  counts: number[];
  inWord: boolean;
  /** Width of the unfinished line. */
  line: number;
}

export const WC_OPTIONS = {
  letters: KINDS,
  long: { bytes: 'c', chars: 'm', lines: 'l', words: 'w', 'max-line-length': 'L' },
};

export const wc = filter<Counts>({
  begin(run, args) {
    const isGnu = hasCoreutils(run);
    const options = readOptions(run, 'wc', args, isGnu ? WC_OPTIONS : { letters: KINDS });
    if (typeof options === 'number') return options;
    const shown = [...'lwmcL'].filter(options.has).join('') || 'lwc';
    const state = { files: options.rest, shown, totals: [0, 0, 0, 0, 0], counts: [], inWord: false, line: 0 };
    return isGnu ? { ...state, width: columnWidth(run, options.rest) } : state;
  },
  fileBegins(_run, state) {
    state.counts = [0, 0, 0, 0, 0];
    state.inWord = false;
    state.line = 0;
  },
  piece(run, state, text) {
    const { counts, shown } = state;
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) counts[0]!++;
    if (shown.includes('w')) countWords(state, text);
    counts[2]! += byteLength(text);
    if (shown.includes('m'))
      counts[3]! += hasCoreutils(run) && !hasUtf8Locale(run.task) ? byteLength(text) : [...text].length;
    if (shown.includes('L'))
      for (const char of text) {
        state.line = char === '\n' || char === '\r' ? 0 : char === '\t' ? (state.line | 7) + 1 : state.line + 1;
        counts[4] = Math.max(counts[4]!, state.line);
      }
    return undefined;
  },
  fileEnds(run, state, file) {
    const { counts, totals } = state;
    countsLine(run, state, counts, file);
    for (const [at, count] of counts.entries())
      totals[at] = KINDS[at] === 'L' ? Math.max(totals[at]!, count) : totals[at]! + count;
  },
  end(run, state) {
    if (state.files.length > 1) countsLine(run, state, state.totals, 'total');
    return 0;
  },
});

/** GNU makes room for the size of all files, and for seven digits if a size is unknown. */
function columnWidth(run: ShellRun, files: readonly string[]): number {
  const infos = (files.length === 0 ? ['-'] : files).flatMap(
    (file) => stat(run, file === '-' ? '/dev/fd/0' : file) ?? [],
  );
  const bytes = infos.reduce((sum, info) => sum + (info.kind === 'file' ? fileSize(info) : 0), 0);
  return Math.max(String(bytes).length, infos.every(({ kind }) => kind === 'file') ? 1 : 7);
}

function countWords(state: Counts, text: string): void {
  const words = text.match(/\S+/g)?.length ?? 0;
  state.counts[1]! += state.inWord && /^\S/.test(text) ? words - 1 : words;
  state.inWord = /\S/.test(text.slice(-1));
}

function countsLine(run: ShellRun, { shown, files, width = 9 }: Counts, counts: readonly number[], name: string): void {
  const isAlone = shown.length === 1 && files.length < 2;
  const columns = [...shown].map((kind) => String(counts[KINDS.indexOf(kind)]).padStart(isAlone ? 0 : width));
  write(run, `${columns.join(' ')}${files.length === 0 ? '' : ` ${name}`}\n`);
}
