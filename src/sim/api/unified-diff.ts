import { structuredPatch } from 'diff';

/** A unified diff of two texts, without a header. Empty when the texts are equal. */
export function unifiedDiff(before: string, after: string, context = 3): string {
  const { hunks } = structuredPatch('', '', before, after, '', '', { context });
  return hunks
    .map(({ oldStart, oldLines, newStart, newLines, lines }) => {
      const ranges = `-${range(oldStart, oldLines)} +${range(newStart, newLines)}`;
      return `@@ ${ranges} @@\n${lines.join('\n')}\n`;
    })
    .join('');
}

/** GNU diff puts an empty range after the line before it; the library names the line that would follow. */
function range(start: number, count: number): string {
  if (count === 0) return `${start - 1},0`;
  return count === 1 ? `${start}` : `${start},${count}`;
}
