export interface OptionSyntax {
  /** Letters that take a value. */
  valued: string;
  /** Letters whose optional value is in the same word, such as sed's `-i.bak`. */
  attached?: string;
  /** The letter for each long option that takes a value. */
  long?: Record<string, string>;
  /** The letter for which a bare number stands, such as grep's `-3`. */
  number?: string;
  /** Options end at the first operand, as for a command that runs another. */
  isInOrder?: boolean;
}

/** Rewrites options as getopt reads them, with each option and each value in a word of its own: `-iA3` becomes `-i -A 3`. */
export function splitOptions(args: string[], syntax: OptionSyntax): string[] {
  const { valued, attached = "", long = {}, number, isInOrder } = syntax;
  const rest = [...args];
  const words: string[] = [];
  const takeValue = (letter: string, value: string | undefined) => {
    if (attached.includes(letter)) words.push(`-${letter}${value ?? ""}`);
    else words.push(`-${letter}`, ...(value === undefined ? rest.splice(0, 1) : [value]));
  };
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, name = "", value] = /^--([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    const [, letter, more] = /^-([^-])(.*)$/s.exec(word) ?? [];
    if (word === "--" || (isInOrder && !word.startsWith("-")))
      return [...words, word, ...rest];
    if (Object.hasOwn(long, name)) takeValue(long[name], value);
    else if (letter === undefined) words.push(word);
    else if (number && /^-\d+$/.test(word)) takeValue(number, word.slice(1));
    else if (`${valued}${attached}`.includes(letter))
      takeValue(letter, more || undefined);
    else {
      words.push(`-${letter}`);
      if (more) rest.unshift(`-${more}`);
    }
  }
  return words;
}
