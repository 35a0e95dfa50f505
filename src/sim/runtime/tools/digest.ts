/** Checksums and encodings: md5sum, sha256sum, base64, cksum. */

import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { base64ToBytes, bytesToBase64 } from '../../api/base64.ts';
import { bytesOf, textOf } from '../../api/bytes.ts';
import { steadyRegex } from '../../api/regex/steady-regex.ts';
import { write } from '../shell/streams.ts';
import type { Run } from '../shell/task.ts';
import type { Tool } from '../shell/tool.ts';
import { linesOf } from './filter.ts';
import { fail, readOptions } from './options.ts';
import { readWithZeros } from './sizes.ts';
import { onlyFiles, whole } from './whole-input.ts';

function hex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

function checksum(tool: string, digest: (bytes: Uint8Array) => Uint8Array): Tool {
  return whole(
    (run, args) => {
      const options = readOptions(run, tool, args, { letters: 'cswb', long: { check: 'c', status: 's', quiet: 's' } });
      return typeof options === 'number'
        ? options
        : { files: options.rest, checks: options.has('c'), isQuiet: options.has('s') };
    },
    (run, { checks, isQuiet }, text, file) => {
      if (!checks) {
        write(run, `${hex(digest(bytesOf(text)))}  ${file}\n`);
        return 0;
      }
      let wrong = 0;
      for (const line of linesOf(text)) {
        const [sum = '', name = ''] = line.split(/ [ *]/);
        const content = readWithZeros(run, name);
        const isRight = content !== undefined && hex(digest(bytesOf(content))) === sum;
        if (!isRight) wrong++;
        if (!isQuiet) write(run, `${name}: ${isRight ? 'OK' : 'FAILED'}\n`);
      }
      return wrong === 0
        ? 0
        : fail(run, `${tool}: WARNING: ${wrong} of ${linesOf(text).length} computed checksums did NOT match`);
    },
  );
}

const base64 = whole(
  (run, args) => {
    const options = readOptions(run, 'base64', args, { letters: 'dw:i', long: { decode: 'd', wrap: 'w' } });
    if (typeof options === 'number') return options;
    return { files: options.rest, decodes: options.has('d'), width: Number(options.get('w') ?? 76) };
  },
  (run, { decodes, width }, text) => {
    if (decodes) {
      // Characters outside of the base64 alphabet are ignored; a truncated end is an error.
      const [given = ''] = /^[^=]*={0,2}/.exec(text.replace(/[^\w+/=]/g, ''))!;
      const bytes = base64ToBytes(given.slice(0, given.length - (given.length % 4)));
      if (bytes !== undefined) write(run, textOf(bytes));
      return given.length % 4 === 0 ? 0 : fail(run, 'base64: truncated input');
    }
    const encoded = bytesToBase64(bytesOf(text));
    write(run, width === 0 ? encoded : encoded.replace(steadyRegex(`.{1,${width}}`, 'g'), '$&\n'));
    return 0;
  },
);

const cksum = whole(onlyFiles('cksum'), (run, _state, text, file) => {
  const bytes = bytesOf(text);
  let crc = 0;
  const step = (byte: number) => {
    crc ^= byte << 24;
    for (let bit = 0; bit < 8; bit++) crc = crc & 0x80000000 ? (crc << 1) ^ 0x04c11db7 : crc << 1;
  };
  for (const byte of bytes) step(byte);
  for (let { length } = bytes; length > 0; length = Math.floor(length / 256)) step(length & 255);
  write(run, `${~crc >>> 0} ${bytes.length}${file === '-' ? '' : ` ${file}`}\n`);
  return 0;
});

const strings = whole(
  (run, args) => {
    const options = readOptions(run, 'strings', args, { letters: 'n:a', others: 'fot' });
    return typeof options === 'number' ? options : { files: options.rest, least: Number(options.get('n') ?? 4) || 4 };
  },
  (run: Run, { least }, text) => {
    for (const [piece] of text.matchAll(steadyRegex(`[\x20-\x7e\t]{${least},}`, 'g'))) write(run, `${piece}\n`);
    return 0;
  },
);

export const DIGEST_TOOLS: Readonly<Record<string, Tool>> = {
  base64,
  cksum,
  md5sum: checksum('md5sum', md5),
  sha1sum: checksum('sha1sum', sha1),
  sha256sum: checksum('sha256sum', sha256),
  sha512sum: checksum('sha512sum', sha512),
  strings,
};
