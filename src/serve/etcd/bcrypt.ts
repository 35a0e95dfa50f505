/** The password hash bcrypt, at its lowest cost. @source Provos and Mazières, A Future-Adaptable Password Scheme */

const COST = 4;
const SUBKEYS = 18;
/** The subkeys of Blowfish, followed by its four S-boxes. */
const STATE_WORDS = SUBKEYS + 4 * 256;
const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';

type Block = readonly [left: number, right: number];

let initialState: Uint32Array | undefined;

/** @param salt  16 bytes */
export function bcrypt(password: string, salt: Buffer): string {
  initialState ??= digitsOfPi(STATE_WORDS);
  const state = initialState.slice();
  const key = Buffer.from(`${password}\0`);
  expand(state, key, wordsOf(salt));
  for (let round = 0; round < 2 ** COST; round++) for (const each of [key, salt]) expand(state, each, () => 0);
  const hash = Buffer.from('OrpheanBeholderScryDoubt');
  for (let at = 0; at < hash.length; at += 8) {
    let block: Block = [hash.readUInt32BE(at), hash.readUInt32BE(at + 4)];
    for (let round = 0; round < 64; round++) block = encrypt(state, block);
    hash.writeUInt32BE(block[0], at);
    hash.writeUInt32BE(block[1], at + 4);
  }
  return `$2a$0${COST}$${encoded(salt)}${encoded(hash.subarray(0, 23))}`;
}

/** Mixes a key and a salt into the state. */
function expand(state: Uint32Array, key: Buffer, nextSalt: () => number): void {
  const nextKey = wordsOf(key);
  for (let i = 0; i < SUBKEYS; i++) state[i] = state[i]! ^ nextKey();
  let block: Block = [0, 0];
  for (let i = 0; i < STATE_WORDS; i += 2) {
    block = encrypt(state, [block[0] ^ nextSalt(), block[1] ^ nextSalt()]);
    state.set(block, i);
  }
}

/** Blowfish. */
function encrypt(state: Uint32Array, [left, right]: Block): Block {
  const box = (index: number) => state[SUBKEYS + index * 256 + ((left >>> (24 - 8 * index)) & 0xff)]!;
  for (let round = 0; round < 16; round++) {
    left ^= state[round]!;
    [left, right] = [right ^ (((box(0) + box(1)) ^ box(2)) + box(3)), left];
  }
  return [(right ^ state[17]!) >>> 0, (left ^ state[16]!) >>> 0];
}

/** Reads the bytes as 32-bit words, starting again at their end. */
function wordsOf(bytes: Buffer): () => number {
  let at = 0;
  return () => [0, 1, 2, 3].reduce((word) => (word << 8) | bytes[at++ % bytes.length]!, 0);
}

/** The first words of pi's fraction, by Machin's formula. They are Blowfish's initial state. */
function digitsOfPi(count: number): Uint32Array {
  const spareBits = 64n;
  const one = 1n << (BigInt(count * 32) + spareBits);
  const arctangent = (inverse: bigint) => {
    let sum = 0n;
    for (let power = one / inverse, odd = 1n; power !== 0n; power /= -inverse * inverse, odd += 2n) sum += power / odd;
    return sum;
  };
  const hex = ((16n * arctangent(5n) - 4n * arctangent(239n)) >> spareBits).toString(16).slice(1);
  return Uint32Array.from(hex.match(/.{8}/g) ?? [], (word) => Number.parseInt(word, 16));
}

/** Base64 without padding, in bcrypt's own alphabet. */
function encoded(bytes: Buffer): string {
  return Array.from(bytes.toString('base64url'), (letter) => `./${ALPHABET}`[`${ALPHABET}-_`.indexOf(letter)]).join('');
}
