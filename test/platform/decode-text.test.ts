import { expect, it } from 'vitest';
import { decodeText } from '../../src/platform/decode-text.ts';

const text = '# ¿Qué pasó? “€”\nname: año\n';
const utf16 = (content: string) => Buffer.from(content, 'utf16le');
const utf32 = (content: string) => Buffer.from(Uint32Array.from(content, (char) => char.charCodeAt(0)).buffer);

it.each([
  ['UTF-8', Buffer.from(text)],
  ['a byte order mark', Buffer.from(`\uFEFF${text}`)],
  ['two joined files with a mark each', Buffer.from(`\uFEFF${text.replace('\n', '\n\uFEFF')}`)],
  ['CRLF', Buffer.from(text.replaceAll('\n', '\r\n'))],
  ['CR', Buffer.from(text.replaceAll('\n', '\r'))],
  ['UTF-16LE', utf16(`\uFEFF${text.replaceAll('\n', '\r\n')}`)],
  ['UTF-16BE', utf16(`\uFEFF${text}`).swap16()],
  ['UTF-16LE without a mark', utf16(text)],
  ['UTF-16BE without a mark', utf16(text).swap16()],
  ['UTF-32LE', utf32(`\uFEFF${text}`)],
  ['UTF-32BE', utf32(`\uFEFF${text}`).swap32()],
  ['Windows-1252', Buffer.from('# ¿Qué pasó? \x93\x80\x94\nname: año\n', 'latin1')],
  [
    'one line of Windows-1252',
    Buffer.concat([Buffer.from('# ¿Qué pasó? “€”\n'), Buffer.from('name: año\n', 'latin1')]),
  ],
])('a file with %s gives the same text', (_, bytes) => {
  expect(decodeText(bytes)).toBe(text);
});

// Libraries that guess the encoding read these as Japanese, Chinese or Czech.
it.each(['# año\n', 'name: niño\n', '# Él\n', 'n: Íñigo\n'])('the short file %j is read in each encoding', (short) => {
  const marked = `\uFEFF${short}`;
  const files = [
    Buffer.from(short),
    Buffer.from(short, 'latin1'),
    utf16(marked),
    utf16(marked).swap16(),
    utf32(marked),
    utf32(marked).swap32(),
  ];
  expect(files.map(decodeText)).toEqual(files.map(() => short));
});

it('an empty file is empty text, and a carriage return inside a line stays', () => {
  expect(decodeText(new Uint8Array())).toBe('');
  expect(decodeText(Buffer.from('a\rb\n'))).toBe('a\rb\n');
});
