/**
 * Replaces the package `string-width` for Ink, which measures every line in every frame. src/host/dev/bench/README.md has the gain.
 * The lines were fitted with `cells`, so Ink then also agrees with them about every width.
 */
export { cells as default } from '../../words/line.ts';
