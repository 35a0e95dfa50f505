/** Finds where slides end, and takes out their settings and the hidden slides. Other separators become rules. */
import { blockAt } from '../code-blocks.ts';
import { RULE } from '../markdown-lines.ts';
import type { PublicLine } from '../notes/comments.ts';
import type { Mark } from '../notes/directives.ts';
import type { Report } from './report.ts';
import { instructionOf } from './tool-comments.ts';

interface Slide {
  readonly lines: PublicLine[];
  /** The number of the line that hides it. */
  hiddenAt?: number;
}

type NumberedLine = Pick<PublicLine, 'number' | 'text'>;

/** Unlike `---`, it never underlines the line above it. */
const PLAIN_RULE = '***';
/** A rule with spaces, and the vertical slides of reveal.js. */
const OTHER_SEPARATOR = /^(?:([-*_])(?: \1){2,}|vvv)$/;
/** Of remark, and of Pandoc. */
const PAUSE = /^(?:--|\. \. \.)$/;
/** @source https://sli.dev/custom/#frontmatter */
const SLIDEV_FIELD =
  /^(?:layout|class|transition|src|hide|disabled|clicks|clicksStart|level|title|background|image|hideInToc|zoom|routeAlias|preload|dragPos|theme|cluster):/;
/** remark writes them at the top of a slide, without a second rule. */
const REMARK_FIELD = /^(?:class|name|layout|template|count|exclude|background-[a-z]+): \S/;
const YAML_LINE = /^(?:[\w$-]+:(?: |$)|[\s#]|- |$)/;
const FIELD = /^([\w-]+): *["']?(.*?)["']?(?: +#.*)?$/;

/** @param frontMatter  the lines above these. Slidev reads the settings of the first slide from them */
export function withoutSettings(
  source: readonly PublicLine[],
  frontMatter: readonly string[],
  report: Report,
): PublicLine[] {
  const texts = source.map(({ text }) => text);
  const first: Slide = { lines: [] };
  const slides = [first];
  const ofFirst = frontMatter.flatMap((text, at) => (text.startsWith('cluster:') ? [] : { number: at + 1, text }));
  honour(ofFirst, first, report);
  let at = takeRemarkFields(source, 0, first, report);
  for (let line = source[at]; line; line = source[at]) {
    const slide = slides.at(-1) ?? first;
    const settingsEnd = endOfSettings(texts, at);
    const isRule = settingsEnd !== undefined || isSeparator(texts, at);
    const taken = source.slice(at, (settingsEnd ?? blockAt(texts, at)?.end ?? at) + 1);
    const isEnded = !isRule && addLines(taken, slide, report);
    at += taken.length;
    if (!isRule && !isEnded) continue;
    const isPlain = settingsEnd === undefined && RULE.test(line.text) && !/^\s*[!<:{]/.test(texts[at - 2] ?? '');
    const text = isPlain ? line.text : PLAIN_RULE;
    const next: Slide = { lines: [] };
    slides.push(next);
    addLines([{ ...line, text, marks: isRule ? line.marks : [] }], next, report);
    if (settingsEnd === undefined) at = takeRemarkFields(source, at, next, report);
    else if (taken.some((each) => SLIDEV_FIELD.test(each.text))) honour(taken, next, report);
    else report.note(line.number + 1, (words) => words.unknownSettings);
  }
  for (const { hiddenAt } of slides) if (hiddenAt) report.hidden(hiddenAt, (words) => words.hiddenSlide);
  return slides.flatMap(({ hiddenAt, lines }) => (hiddenAt ? [] : lines));
}

function isSeparator(texts: readonly string[], at: number): boolean {
  const text = texts[at] ?? '';
  const isUnderline = text.includes('-') && /^[^\s>|*+#!<:{`~-]/.test(texts[at - 1] ?? '') && !texts[at - 2];
  return OTHER_SEPARATOR.test(text) || (RULE.test(text) && !isUnderline);
}

/** @returns the index of the second rule, if the line with this index is a rule that opens the YAML of a slide */
function endOfSettings(texts: readonly string[], at: number): number | undefined {
  if (texts[at] !== '---' || !/^(?:[a-z][\w-]*:(?: |$)|# )/.test(texts[at + 1] ?? '')) return undefined;
  let end = at + 1;
  while (end < texts.length && texts[end] !== '---' && YAML_LINE.test(texts[end] ?? '')) end++;
  if (texts[end] !== '---') return undefined;
  const inner = texts.slice(at + 1, end);
  const isOnlyFields = inner.every((text) => /^(?:(?!notes?:)[a-z][\w-]*:| )/.test(text));
  // A slide of remark or Marp may look like YAML with comments, but it has empty lines around its heading, or a list.
  const isSlide = inner.some(
    (text, index) => /^- /.test(text) || (text.startsWith('#') && !/^(?:#|[\w-]+:)/.test(inner[index + 1] ?? '')),
  );
  return isOnlyFields || (!isSlide && inner.some((text) => SLIDEV_FIELD.test(text))) ? end : undefined;
}

/** @returns the index of the first line below them */
function takeRemarkFields(source: readonly PublicLine[], from: number, slide: Slide, report: Report): number {
  const start = source[from]?.text === '' && source[from]?.marks.length === 0 ? from + 1 : from;
  let end = start;
  while (REMARK_FIELD.test(source[end]?.text ?? '')) end++;
  honour(source.slice(start, end), slide, report);
  return end > start ? end : from;
}

function honour(settings: readonly NumberedLine[], slide: Slide, report: Report): void {
  const hasLayout = (name: string) => settings.some(({ text }) => text.startsWith('layout:') && text.includes(name));
  for (const { number, text } of settings) {
    const [, name = '', value = ''] = FIELD.exec(text) ?? [];
    if (['hide', 'disabled', 'exclude'].includes(name) && value === 'true') slide.hiddenAt = number;
    else if (name === 'src') report.warning(number, (words) => words.included('src'));
    else if (name === 'cluster') report.warning(number, (words) => words.lateCluster);
    else if (name === 'url' && hasLayout('iframe')) report.note(number, (words) => words.leftOut('iframe'));
    else if (name === 'image' && value !== '' && hasLayout('image'))
      slide.lines.push({ number, text: `![](<${value}>)`, marks: [] }, { number, text: '', marks: [] });
  }
}

/**
 * Adds a line or a block, without the comments that are meant for another tool.
 * @returns whether one of those ends the slide
 */
function addLines(lines: readonly PublicLine[], slide: Slide, report: Report): boolean {
  let endsSlide = false;
  for (const { marks, number, outline, text } of lines) {
    const kept = marks.flatMap((mark): Mark[] => {
      if (mark.kind !== 'note') return [mark];
      const instruction = instructionOf(mark.text);
      if (instruction.kind === 'note') return [instruction];
      if (instruction.kind === 'endsSlide') endsSlide = true;
      else if (instruction.kind === 'hidesSlide') slide.hiddenAt = number;
      else if (instruction.kind === 'pause') report.pause(number, '<!-- pause -->');
      else if (instruction.kind === 'include') report.warning(number, (words) => words.included('include'));
      else if (instruction.kind === 'background') report.note(number, (words) => words.leftOut('data-background'));
      return [];
    });
    const isPause = lines.length === 1 && PAUSE.test(text);
    if (isPause) report.pause(number, text);
    slide.lines.push({ number, text: isPause ? '' : text, marks: kept, outline });
  }
  return endsSlide;
}
