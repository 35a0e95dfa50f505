/** Cuts a long error to the part that matters. `why --json` has the whole text. */

/** One row of a narrow terminal. */
const ROW_LENGTH = 76;
const MAX_LENGTH = 180;
/** A gap is not worth less than this. */
const MIN_CUT = 25;
const HEAD_LENGTH = 90;
const TAIL_LENGTH = 85;
/** A longer word, such as an id, may be cut. */
const MAX_WORD_LENGTH = 40;
const GAP = ' … ';
/** What says why something has failed. A limit of the simulator is kept with its whole sentence. */
const REASON =
  /not simulated.{0,300}|User "[^"]{1,200}" cannot \w+ resource "[^"]{1,100}"|(?:\b\w{1,20} )?(?:denied|forbidden|refused|unauthorized|not found|no such \w+(?: or directory)?|not (?:permitted|allowed)|timed? ?out|exceeded|expired|unknown authority|read-only|no space left|already in use)/gi;

/** In Go, each caller puts its own words and a colon before an error. These only say that the next step has failed. */
const WRAPPER =
  /^(?:rpc error$|Internal error occurred$|(?:failed|unable) to |error (?:during|while) |(?:OCI runtime|runc) \w+ failed$|(?:Get|Head|Post|Put|Patch) "|Back-off pulling image |ErrImagePull$)/i;
/** How containerd and the kubelet name the image of a failed pull. */
const IMAGE = /(?<=(?:image|reference) ")[^"]+/g;
const RPC_CODE = /code = \w+ desc = /g;
/** Without a space before them, parentheses hold the inner error. */
const LONG_ASIDE = /(?<= )\([^()]{40,400}\)/g;

export function shorten(message: string): string {
  const text = message.replaceAll('\n', ' ').trim();
  if (text.length <= ROW_LENGTH) return text;
  const inner = withoutWrappers(text.replace(RPC_CODE, ''));
  return inner.length <= MAX_LENGTH ? inner : withoutMiddle(inner.replace(LONG_ASIDE, '(…)'));
}

/** The last two parts always stay. So does a wrapper that is the only one to name an image, or another value if there is room for it. */
function withoutWrappers(text: string): string {
  const parts = text.split(': ');
  const isWrapper = (part: string, index: number) =>
    index < parts.length - 2 && WRAPPER.test(part) && part.search(REASON) < 0;
  const addsNoValue = (part: string, index: number) => {
    const rest = parts.slice(index + 1).join(': ');
    return Array.from(part.matchAll(/"([^"]+)"| (\/\S+)/g)).every(([, quoted, path]) =>
      rest.includes(quoted ?? path ?? ''),
    );
  };
  const addsNoImage = (part: string, index: number) =>
    (part.match(IMAGE) ?? []).every((image) => parts.slice(index + 1).some((later) => later.includes(image)));
  const without = (isDropped: typeof isWrapper) =>
    parts
      .map((part, index) => (isDropped(part, index) ? '…' : part))
      .join(': ')
      .replace(/(?:…: )+/g, '… ');
  const careful = without((part, index) => isWrapper(part, index) && addsNoValue(part, index));
  return careful.length <= 2 * ROW_LENGTH
    ? careful
    : without((part, index) => isWrapper(part, index) && addsNoImage(part, index));
}

/** Keeps whole words: the beginning, the end, and the reasons and the image in between. */
function withoutMiddle(text: string): string {
  if (text.length <= MAX_LENGTH + MIN_CUT) return text;
  const headEnd = text.lastIndexOf(' ', HEAD_LENGTH);
  const tailStart = text.lastIndexOf(' ', text.length - TAIL_LENGTH) + 1;
  const reasons = [...new Map(Array.from(text.matchAll(REASON), (found) => [found[0], found.index]))].slice(0, 4);
  const kept = [
    { from: 0, to: HEAD_LENGTH - headEnd > MAX_WORD_LENGTH ? HEAD_LENGTH : headEnd },
    ...Array.from(text.matchAll(IMAGE), ({ 0: image, index }) => ({
      from: index - 1,
      to: index + image.length + 1,
    })).slice(0, 1),
    ...reasons.map(([words, from]) => ({ from, to: from + words.length })),
    { from: Math.max(tailStart, text.length - TAIL_LENGTH - MAX_WORD_LENGTH), to: text.length },
  ].sort((one, other) => one.from - other.from);
  let [result, end] = ['', 0];
  for (const { from, to } of kept) {
    result += from > end + GAP.length ? GAP + text.slice(from, to) : text.slice(end, to);
    end = Math.max(end, to);
  }
  return result;
}
