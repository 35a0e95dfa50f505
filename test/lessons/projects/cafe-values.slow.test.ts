/** Values that the API server accepts, and that make a trial of the café fail. */
import { expect, test } from 'vitest';
import { tryStages } from '../../../src/lessons/projects/try-stages.ts';
import { oneIn, sweep } from '../../support/sweep.ts';
import { lessons } from '../all-lessons.ts';

const cafe = lessons.find(({ id }) => id === 'my-cafe')!;

const mistakes: [string, string, RegExp, string, RegExp][] = [
  ['release', 'cafe.yaml', /128Mi/, '256', /: +memory: 256\n.*256 bytes/s],
  ['release', 'cafe.yaml', /port: 9898/, 'port: 80', /: +port: 80\n.*listens on .*9898/s],
  ['release', 'cafe.yaml', /readyz/, 'ready', /: +path: \/ready\n.*no such page/s],
  ['settings', 'cafe.yaml', /(?<=configMapRef:\s+name: )cafe/, 'settings.yaml', /your ConfigMap: cafe/],
  ['orders', 'cafe.yaml', /\(DB_PASSWORD\)/, '{DB_PASSWORD}', /: +value: .*with parentheses/s],
  ['serve', 'cafe.yaml', /ghcr.io\/stefanprodan\//, '', /The registry has no image podinfo:/],
  ['orders', 'cafe.yaml', /\/\/:/, '//', /a colon before the password/],
  ['doors', 'policy.yaml', /app: db/, 'app: cafe', /protects the café's pods.*See policy.yaml/],
  ['doors', 'ingress.yaml', /cafe.example/, 'cafe.com', /See ingress.yaml/],
];

test.each(sweep(mistakes, oneIn(9)))(
  '%s: in %s, %s as %s gets plain words',
  async (id, file, right, wrong, expected) => {
    const { solution } = cafe.project!.stages.find((stage) => stage.id === id)!;
    const files = { ...solution, [file]: solution[file]!.replace(right, wrong) };
    const details = [];
    for await (const news of tryStages(cafe, files, { stages: [id], seed: 1 }))
      if (news.kind === 'result') details.push(news.result.detail.en);
    expect(details).toEqual([expect.stringMatching(expected)]);
  },
);
