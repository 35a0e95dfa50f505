/** Passwords in files of `htpasswd`. @source apr crypto/apr_md5.c */
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { bytesToBase64, decodeBase64 } from './base64.ts';
import { bytesOf } from './bytes.ts';

export const OTHER_HASHES = 'passwords with this kind of hash; use htpasswd -m or openssl passwd -apr1';

/**
 * Basic authentication.
 * @param users  lines `user:hash`
 * @returns the user that the header `Authorization` proves; false if none; undefined for hashes that are not simulated
 */
export function userOf(header: string | undefined, users: readonly string[]): string | false | undefined {
  const given = /^Basic (.+)$/i.exec(header ?? '')?.[1];
  const [user = '', ...password] = (decodeBase64(given ?? '') ?? '').split(':');
  const hash = users.find((line) => line.startsWith(`${user}:`))?.slice(user.length + 1);
  return given !== undefined && hash !== undefined && isPassword(password.join(':'), hash) && user;
}

/** @returns undefined for kinds of hashes that are not simulated, such as bcrypt */
export function isPassword(password: string, hash: string): boolean | undefined {
  if (hash.startsWith('{SHA}')) return hash === shaHash(password);
  const salt = /^\$apr1\$([^$]*)\$/.exec(hash)?.[1];
  if (salt !== undefined) return hash === apacheHash(password, salt);
  return hash.startsWith('$') ? undefined : hash === password;
}

export function shaHash(password: string): string {
  return `{SHA}${bytesToBase64(sha1(bytesOf(password)))}`;
}

export const LETTERS = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

/** MD5 in a thousand rounds, as `openssl passwd -apr1` computes it. */
export function apacheHash(password: string, salt: string): string {
  const [secret, saltBytes] = [bytesOf(password), bytesOf(salt)];
  const join = (...parts: readonly Uint8Array[]) => Uint8Array.from(parts.flatMap((part) => [...part]));
  const repeated = md5(join(secret, saltBytes, secret));
  const filling = Uint8Array.from(secret, (_, i) => repeated[i % 16] ?? 0);
  const bits: number[] = [];
  for (let rest = secret.length; rest > 0; rest >>= 1) bits.push(rest % 2 === 1 ? 0 : (secret[0] ?? 0));
  let sum = md5(join(secret, bytesOf('$apr1$'), saltBytes, filling, Uint8Array.from(bits)));
  for (let round = 0; round < 1_000; round++) {
    const isOdd = round % 2 === 1;
    sum = md5(
      join(
        isOdd ? secret : sum,
        round % 3 === 0 ? new Uint8Array() : saltBytes,
        round % 7 === 0 ? new Uint8Array() : secret,
        isOdd ? sum : secret,
      ),
    );
  }
  return `$apr1$${salt}$${encode(sum)}`;
}

/** The bytes in their own order, in groups of 24 bits. */
function encode(sum: Uint8Array): string {
  const byte = (index: number) => sum[index] ?? 0;
  const letters = (value: number, count: number) =>
    Array.from({ length: count }, (_, i) => LETTERS[Math.floor(value / 64 ** i) % 64]).join('');
  const groups = [0, 1, 2, 3, 4].map((i) => byte(i) * 65_536 + byte(i + 6) * 256 + byte(i === 4 ? 5 : i + 12));
  return groups.map((group) => letters(group, 4)).join('') + letters(byte(11), 2);
}
