/** Golden tests of kubectl in a running cluster; UPDATE_GOLDEN=1 rewrites the output. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type Cluster, startCluster } from './cluster.ts';

for (const name of ['transcripts-of-objects', 'transcripts-of-pods', 'transcripts-of-refusals']) {
  const file = new URL(`./${name}.txt`, import.meta.url);
  test(name, async () => {
    const transcript = readFileSync(file, 'utf8');
    const retold = await rerun(await startCluster(), transcript.split('\n'));
    if (process.env['UPDATE_GOLDEN'] === '1') writeFileSync(file, retold);
    expect(retold).toBe(transcript);
  }, 60_000);
}

/** Runs every command of a transcript and replaces its recorded output by the current one. */
async function rerun(cluster: Cluster, lines: readonly string[]): Promise<string> {
  let retold = '';
  for (let i = 0; i < lines.length; i++) {
    const line = lines[i] ?? '';
    if (i === 0) retold += `${line}\n`;
    if (!line.startsWith('$ ')) continue;
    retold += `\n${line}\n`;
    let manifest = '';
    if (line.endsWith(' <<EOF')) {
      const end = lines.indexOf('EOF', i);
      manifest = `${lines.slice(i + 1, end).join('\n')}\n`;
      retold += `${manifest}EOF\n`;
      i = end;
    }
    const { out, err, code } = await cluster.kubectl(line.slice('$ kubectl '.length).replace(/ <<EOF$/, ''), manifest);
    const text = out === '' || out.endsWith('\n') ? out : `${out}⏎\n`;
    retold += withoutVariableParts(text + err.replace(/^(?=.|\n)/gm, '! ')) + (code === 0 ? '' : `[${code}]\n`);
  }
  return retold;
}

/** Replaces ages, random names and dates, which this test does not check. */
function withoutVariableParts(text: string): string {
  return text
    .replace(/-[bcdfghjklmnpqrstvwxz2456789]{5}\b/g, '-xxxxx')
    .replace(/\b(\d+[dhms])+(?=$| {2})/gm, (age) => age.replace(/\d/g, '#'))
    .replace(/^! \{.*"uid":.*/m, '! LIVE OBJECT')
    .replace(/(LIVE|MERGED)-\d+/g, '$1-#')
    .replace(/\d{4}-\d\d-\d\d[T ][\d:.]+/g, 'TIME')
    .replace(/X509SHA256=\w+/, 'X509SHA256=#');
}
