/** The options of `-m statistic`, which depend on each other. */
import type { StatisticMatch } from './iptables-rule.ts';
import { RuleError } from './iptables-values.ts';

const OPTIONS = ['--mode', '--probability', '--every', '--packet'];
const LARGEST = 0xffffffff;

/** Collects the options of one match. */
export class StatisticOptions {
  readonly #given = new Set<string>();
  #isNth = false;
  #probability = 1;
  #every = 0;
  #packet = 0;
  #not = false;

  /** @returns false for an option of another match */
  take(option: string, not: boolean, value: () => string): boolean {
    if (!OPTIONS.includes(option)) return false;
    const text = value();
    if (this.#given.has(option)) throw optionError(option, 'can only be used once.');
    if (not && (option === '--mode' || option === '--packet')) throw optionError(option, 'cannot be inverted.');
    this.#given.add(option);
    this.#not ||= not;
    if (option === '--probability') this.#probability = probabilityOf(text);
    else if (option === '--every') this.#every = integerOf(option, text, 1);
    else if (option === '--packet') this.#packet = integerOf(option, text, 0);
    else if (text === 'nth' || text === 'random') this.#isNth = text === 'nth';
    else throw new RuleError(`Bad mode "${text}"`);
    return true;
  }

  /** Checks the options against each other, in the order of iptables 1.8.9. */
  toMatch(): StatisticMatch {
    const [hasMode, hasProbability, hasEvery, hasPacket] = OPTIONS.map((option) => this.#given.has(option));
    const [every, packet, not] = [this.#every, this.#packet, this.#not];
    if (!this.#isNth && !hasProbability) throw new RuleError('--probability must be specified when using random mode');
    if (this.#isNth && !hasEvery && !hasPacket)
      throw new RuleError('--every and --packet must be specified when using nth mode');
    if (this.#isNth && hasEvery && packet >= every) throw new RuleError('the --packet p must be 0 <= p <= n-1');
    if (!hasMode) throw optionError('--mode', 'must be specified');
    if (hasProbability && (hasEvery || hasPacket))
      throw optionError('--probability', `cannot be used together with "${hasEvery ? '--every' : '--packet'}".`);
    if (hasEvery && !hasPacket) throw optionError('--every', 'also requires "--packet".');
    if (hasPacket && !hasEvery) throw optionError('--packet', 'also requires "--every".');
    return this.#isNth
      ? { match: 'statistic', probability: 1 / every, not, nth: { every, packet } }
      : { match: 'statistic', probability: this.#probability, not };
  }
}

function optionError(option: string, problem: string): RuleError {
  return new RuleError(`statistic: option "${option}" ${problem}\n`);
}

function rangeError(option: string, least: number, most: number): RuleError {
  return new RuleError(`statistic: bad value for option "${option}", or out of range (${least}-${most}).\n`);
}

function probabilityOf(text: string): number {
  const probability = Number(text);
  if (!(probability >= 0 && probability <= 1)) throw rangeError('--probability', 0, 1);
  // The kernel stores it in 31 bits.
  return Math.round(probability * 0x80000000) / 0x80000000;
}

function integerOf(option: string, text: string, least: number): number {
  const value = /^(0[xX][\da-fA-F]+|\d+)$/.test(text) ? Number(text) : Number.NaN;
  if (!(value >= least && value <= LARGEST)) throw rangeError(option, least, LARGEST);
  return value;
}
