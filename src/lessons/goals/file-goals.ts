/** Checks the goals about files: answers, settings and manifests. */
import { fileOn } from '../../sim/cluster/observe/machines.ts';
import type { World } from '../../sim/cluster/world.ts';
import { encodeBase64 } from '../../sim/lib/base64.ts';
import { baseName, normalPath } from '../../sim/lib/paths.ts';
import type { PredicateOf } from '../format/task/goal.ts';
import type { Lack } from '../format/task/predicate-result.ts';
import { absence } from './absence.ts';
import { isTarget, viewOf } from './cluster-view.ts';
import { explainAnswer, explainMissingFile } from './explanations/files.ts';
import { explainMismatch } from './explanations/mismatch.ts';
import { excerpt, explain, lack, nothing, plainText, type Sentence } from './lack.ts';
import { isApplied, readManifest } from './manifest-file.ts';
import { mismatchWords } from './mismatch-sentences.ts';
import { named, nameOfTarget, titleOf } from './names.ts';
import { isLike, mismatchOf } from './object-pattern.ts';
import { isSameQuantity, shortImage } from './spellings.ts';
import type { Words } from './words-en.ts';

export function unmetAnswer(world: World, { host, path, words: wanted, areNames }: PredicateOf<'answer'>) {
  const content = fileOn(world.kernel.state, host, normalPath(path));
  const seen = areNames
    ? (content?.match(/[^\s,]+/g) ?? []).map((name) => name.replace(/^[a-z\d.]+\//, '')).sort()
    : (content?.match(/\S+/g) ?? []);
  const ordered = areNames ? [...wanted].sort() : wanted;
  if (seen.length === ordered.length && ordered.every((word, index) => isSameWord(seen[index] ?? '', word)))
    return undefined;
  if (content === undefined)
    return explain(
      lack((words) => words.noFile(path, host)),
      explainMissingFile(world, host, path),
    );
  return explain(
    lack((words) => (seen.length === 0 ? words.emptyFile(path) : words.wrongAnswer(path, excerpt(content)))),
    explainAnswer(path, content, seen, ordered),
  );
}

export function missingFile(world: World, host: string, path: string): Lack {
  return explain(
    lack(nothing, (words) => words.noFile(path, host)),
    explainMissingFile(world, host, path),
  );
}

/** The wanted word shows whether it is a path, a quantity or an image. */
function isSameWord(seen: string, wanted: string): boolean {
  if (wanted.startsWith('/')) return seen.startsWith('/') && normalPath(seen) === normalPath(wanted);
  if (/^[\d.]+(m|[KMGT]i)$/.test(wanted)) return isSameQuantity(seen, wanted);
  return seen === wanted || (/^[a-z][\w./-]*:[\w.-]+$/.test(wanted) && shortImage(seen) === shortImage(wanted));
}

export function unmetFile(world: World, { host, path, has, lacks }: PredicateOf<'file'>): Lack | undefined {
  const content = fileOn(world.kernel.state, host, normalPath(path));
  if (content === undefined) return missingFile(world, host, path);
  const active = has.includes('#') ? content : content.replace(/(^|[ \t])#.*/gm, '');
  // A goal may be about the same file on several machines.
  const file = host === 'laptop' ? path : `${host}:${path}`;
  const isYaml = /\.ya?ml$/.test(path);
  if (active.includes(has) || plainSettings(active, isYaml).includes(plainSettings(has, isYaml)))
    return leftOver(file, content, lacks);
  const setting = plainText(has, 60);
  if (setting === undefined) return lack(nothing);
  if (content.includes(has)) return lack(nothing, (words) => words.commentedOut(file, setting));
  return lack(nothing, nothing, (words) => words.fileLacks(file, setting));
}

/** Removes the quotes, spaces and slashes that do not change a setting. In YAML, quotes after `=` belong to the value. */
function plainSettings(text: string, isYaml: boolean): string {
  const spaced = text
    .replace(/[ \t]+/g, ' ')
    .replace(/ ?\r?\n/g, '\n')
    .replace(/(?<=\w)\/{2,}/g, '/');
  if (isYaml) return spaced.replace(/(?<=^|[\s[,{])(["'])([^"'\n]*)\1/g, '$2');
  return spaced
    .replace(/["']/g, '')
    .replace(/ ?([=:]) ?/g, '$1')
    .replace(/(--[\w-]+) (?=[\w/])/g, '$1=');
}

/** A password in a comment, or in base64, is still in the file. */
function leftOver(path: string, content: string, unwanted: string | undefined): Lack | undefined {
  if (unwanted === undefined) return undefined;
  const forms = [unwanted, encodeBase64(unwanted), encodeBase64(`${unwanted}\n`)];
  const left = forms.find((form) => content.includes(form));
  if (left === undefined) return undefined;
  const line = content.slice(0, content.indexOf(left)).split('\n').length;
  return lack(nothing, (words) => words.fileStillHas(path, line, excerpt(left)));
}

export function unmetManifest(world: World, predicate: PredicateOf<'manifest'>): Lack | undefined {
  const { host, path, target, pattern, applied, lacks } = predicate;
  const content = fileOn(world.kernel.state, host, normalPath(path));
  if (content === undefined) return missingFile(world, host, path);
  const [cluster, name] = [viewOf(world), baseName(path)];
  const all = readManifest(content, cluster);
  if (typeof all === 'string') return lack(nothing, (words) => words.rejected(name, excerpt(all, 100)));
  // Of two documents for one object, the last one wins.
  const file = all.findLast(({ object }) => isTarget(object, target));
  if (file === undefined) {
    const wanted = nameOfTarget(target, cluster);
    const others = all.map(({ object }) => titleOf(object));
    const ofKind = others.filter(({ kind }) => kind === wanted.kind);
    const closest = ofKind.find((other) => other.name === wanted.name) ?? ofKind[0] ?? others[0];
    return lack(nothing, (words) => words.notInFile(name, wanted, closest));
  }
  const mismatch = mismatchOf(file.object, pattern, cluster);
  const live = cluster.named(target);
  if (mismatch) {
    const [found, compared] = mismatchWords(named('file', name), mismatch);
    // Some mismatches have no sentence. The goal would then stay open beside a repaired cluster, and give no reason.
    const fallback: Sentence =
      applied && live && isLike(live, pattern, cluster) ? (words) => words.onlyInCluster(name) : nothing;
    const orFallback = (sentence: Sentence) => (words: Words) => sentence(words) || fallback(words);
    return explain(
      lack(nothing, orFallback(found), compared && orFallback(compared)),
      explainMismatch(named('file', name), mismatch),
    );
  }
  const left = leftOver(name, content, lacks);
  if (left || !applied) return left;
  const notApplied: Sentence = (words) => words.notApplied(name);
  if (live === undefined) {
    const missing = absence(cluster, target);
    return missing.found ? missing : lack(nothing, notApplied);
  }
  return isApplied(file, live, cluster) && isLike(live, pattern, cluster) ? undefined : lack(nothing, notApplied);
}
