/** Draws a heading in letters that are five rows high. */
import { wrap } from '../../tutor/line.ts';

/** Five rows of dots for each character. */
const font: Readonly<Record<string, string>> = {
  a: ' # /# #/###/# #/# #',
  b: '## /# #/## /# #/## ',
  c: ' ##/#  /#  /#  / ##',
  d: '## /# #/# #/# #/## ',
  e: '###/#  /## /#  /###',
  f: '###/#  /## /#  /#  ',
  g: ' ###/#   /# ##/#  #/ ###',
  h: '# #/# #/###/# #/# #',
  i: '###/ # / # / # /###',
  j: '  #/  #/  #/# #/ # ',
  k: '# #/# #/## /# #/# #',
  l: '#  /#  /#  /#  /###',
  m: '#   #/## ##/# # #/#   #/#   #',
  n: '#  #/## #/# ##/#  #/#  #',
  o: '###/# #/# #/# #/###',
  p: '###/# #/###/#  /#  ',
  q: '### /# # /# # /# # /####',
  r: '## /# #/## /# #/# #',
  s: '###/#  /###/  #/###',
  t: '###/ # / # / # / # ',
  u: '# #/# #/# #/# #/###',
  v: '# #/# #/# #/# #/ # ',
  w: '#   #/#   #/# # #/## ##/#   #',
  x: '# #/# #/ # /# #/# #',
  y: '# #/# #/ # / # / # ',
  z: '###/  #/ # /#  /###',
  0: '###/# #/# #/# #/###',
  1: ' # /## / # / # /###',
  2: '###/  #/###/#  /###',
  3: '###/  #/ ##/  #/###',
  4: '# #/# #/###/  #/  #',
  5: '###/#  /###/  #/###',
  6: '###/#  /###/# #/###',
  7: '###/  #/  #/  #/  #',
  8: '###/# #/###/# #/###',
  9: '###/# #/###/  #/###',
  '%': '#   #/   # /  #  / #   /#   #',
  '-': '  /  /##/  /  ',
  ' ': ' / / / / ',
};
const letterRows = 5;

/** @returns the largest form that fits, lines separated by an empty row; undefined if none does, or if the font lacks a character */
export function bigLetters(heading: string, width: number, height: number): string[] | undefined {
  const text = heading.toLowerCase();
  if ([...text].some((character) => font[character] === undefined)) return undefined;
  const longestWord = Math.max(...text.split(' ').map((word) => word.length));
  for (const dot of ['██', '█'])
    for (const lines of [[text], wrap(text, longestWord)]) {
      const rows = lines.flatMap((line) => ['', ...dotsOf(line)]).slice(1);
      const drawn = rows.map((row) => row.replace(/./g, (cell) => (cell === '#' ? dot : ' '.repeat(dot.length))));
      if (drawn.length <= height && drawn.every((row) => row.length <= width)) return drawn;
    }
  return undefined;
}

function dotsOf(line: string): string[] {
  return Array.from({ length: letterRows }, (_, row) =>
    [...line].map((character) => font[character]?.split('/')[row]).join(' '),
  );
}
