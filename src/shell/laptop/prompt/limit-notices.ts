/** Tells the user, once, of each limit of the simulator that a command has met out of sight. Nobody would look for it in a log. */
import {
  limitsIn,
  type MetLimit,
  placeOfLimit,
  settingsByComponent,
  textOfLimit,
} from '../../../sim/cluster/observe/limits/met-limits.ts';
import { unenforcedPolicies } from '../../../sim/cluster/observe/limits/unenforced-policies.ts';
import { type Way, waysOf } from '../../../sim/cluster/observe/requests/ways.ts';
import type { KernelState } from '../../../sim/kernel/state.ts';
import { limitIn, NOT_SIMULATED_PREFIX } from '../../../sim/lib/limit.ts';
import { limitsEnglish } from '../../why/steps/limits/words-en.ts';
import { limitsSpanish } from '../../why/steps/limits/words-es.ts';
import type { SessionMemory } from '../context/session-memory.ts';
import type { Gateway } from '../gateway/gateway.ts';
import { cleanText } from '../text/clean-text.ts';

/** After one command. */
const MAX_NOTICES = 5;
/** Of a sentence that ends within a word. In a shorter one, that word may be another. */
const LONG_ENOUGH = 60;
const MAX_REMEMBERED = 1_000;

export class LimitNotices {
  readonly #gateway: Gateway;
  readonly #memory: SessionMemory;
  /** Sentences that the user has seen, or has typed. */
  readonly #seen = new Set<string>();
  /** The limits of the world that need no notice any more. */
  readonly #known = new Set<string>();
  #isAtLineStart = true;
  #toldAtUs = 0;

  constructor(gateway: Gateway, memory: SessionMemory) {
    this.#gateway = gateway;
    this.#memory = memory;
    this.skipEarlier();
  }

  /** What has been met so far is not the user's doing. Settings are still told, since they come from the user's cluster file. */
  skipEarlier(): void {
    for (const limit of this.#gateway.world.kernel.state.limits.values())
      if (limit.setting === undefined) this.#known.add(keyOf(limit));
  }

  /** Takes note of what the screen shows. */
  printed(text: string): void {
    if (text !== '') this.#isAtLineStart = text.endsWith('\n');
    if (!text.includes(NOT_SIMULATED_PREFIX)) return;
    for (const sentence of text.split('\n').flatMap((line) => limitIn(line) ?? []))
      if (sentence.length > NOT_SIMULATED_PREFIX.length) this.#seen.add(sentence);
    for (const oldest of this.#seen) if (this.#seen.size > MAX_REMEMBERED) this.#seen.delete(oldest);
  }

  /** Call it after a command. @param typed  its text, whose own words are no limits */
  tell(print: (text: string) => void, typed: string): void {
    const { state } = this.#gateway.world.kernel;
    const words = { en: limitsEnglish, es: limitsSpanish }[this.#memory.language()];
    const met = [...limitsIn(state), ...unenforcedPolicies(state, this.#newWays(state))];
    const fresh = met.filter((limit) => !this.#known.has(keyOf(limit)));
    for (const limit of fresh) this.#known.add(keyOf(limit));
    const settings = settingsByComponent(fresh).map(({ part, what, isFatal }) =>
      words.settingsNotSimulated({ component: part, settings: what, isFatal }),
    );
    for (const { text, setting } of fresh) if (setting !== undefined) this.#seen.add(text);
    const inWorld = fresh
      .filter(({ text, isExpected }) => isExpected !== true && this.#isNew(text))
      .map((limit) => words.limitMet({ place: placeOfLimit(limit), sentence: textOfLimit(state, limit) }));
    const inShell = this.#memory.limits
      .splice(0)
      .filter(({ text }) => !typed.includes(text) && this.#isNew(text))
      .map(({ host, text }) => words.limitMet({ place: host, sentence: text }));
    const others = [...inWorld, ...inShell];
    const more = others.length > MAX_NOTICES ? [words.moreLimits({ count: others.length - MAX_NOTICES })] : [];
    const lines = [...settings, ...others.slice(0, MAX_NOTICES), ...more];
    if (lines.length > 0) print(cleanText(`${this.#isAtLineStart ? '' : '\n'}${lines.join('\n')}\n`));
  }

  /** The requests since the last command. */
  #newWays(state: KernelState): readonly Way[] {
    const sinceUs = this.#toldAtUs;
    this.#toldAtUs = state.now;
    const hasNew = (state.recording.roots.at(-1)?.at ?? -1) >= sinceUs;
    return hasNew ? waysOf(state).filter(({ at }) => at >= sinceUs) : [];
  }

  /** True only once. The screen may have shown the sentence cut off, or with more after it. */
  #isNew(text: string): boolean {
    const begins = (long: string, short: string) =>
      long.startsWith(short) && (short.length >= LONG_ENOUGH || !/^[\w-]/.test(long.slice(short.length)));
    if ([...this.#seen].some((seen) => begins(seen, text) || begins(text, seen))) return false;
    this.#seen.add(text);
    return true;
  }
}

function keyOf(limit: MetLimit): string {
  return `${limit.setting?.program ?? placeOfLimit(limit)} ${limit.text}`;
}
