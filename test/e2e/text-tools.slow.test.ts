/** The build replaces the regular expression engine of the shell's text tools with JavaScript's; they must match like the real tools. */

import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { bin } from '../support/built-program.ts';

const SCRIPT = String.raw`
echo aab | grep -E '(.)\1'
echo aab | sed -E 's/(.)\1/X/'
echo foobar | grep -oP 'foo(?=bar)'
printf 'a1\nb2\n3c\n' | grep -E '^[[:alpha:]][[:digit:]]$'
printf 'a1\nb2\n3c\n' | grep -vc '[[:digit:]]$'
echo 'a.b.c' | sed 's/\./-/g; s/-/+/2'
echo 'one two' | sed -E 's/(\w+) (\w+)/\2 \1/'
echo 'hello' | sed 's/l*/X/g'
echo 'hello' | sed 's/\(l\)\(l\)/[\2\1&]/'
echo 'path/to/x' | sed 's|/|_|g'
echo 'x1y22' | awk '{ n = gsub(/[0-9]+/, "<&>"); print n, $0 }'
echo 'a=b=c' | awk -F= '{ print $3, NF }'
echo 'a1b2' | awk '{ split($0, p, /[0-9]/); print p[1] p[2]; print match($0, /b./), RSTART }'
echo 'Tel: 555-1234, 555-99' | grep -oE '[0-9]{3}-[0-9]{4}|tel'
echo 'A-B' | grep -io 'a-b'
echo 'señor' | sed 's/ñ/(&)/; s/./x/'
printf 'a\nb\nc\n' | sed -n '/b/,$p'
printf 'x  y\n' | sed 's/[[:space:]]\+/ /'
`;

it('find, replace and split like the real tools on this machine', () => {
  const real = execFileSync('bash', ['-c', SCRIPT], { encoding: 'utf8', env: { ...process.env, LC_ALL: 'C.UTF-8' } });
  const ours = execFileSync(process.execPath, [bin, 'shell', '--cluster', 'single', '-c', SCRIPT], {
    encoding: 'utf8',
  });
  expect(ours).toBe(real);
});
