/**
 * Parses a YAML document to a tree of scalars, sequences and mappings, with the errors of Go's parser: `line 3: did not find expected key`.
 * @source vendor/go.yaml.in/yaml/v2/parserc.go
 */
import { withoutByteOrderMark } from '../bytes.ts';
import { YamlError } from './cursor.ts';
import { type TokenKind, YamlTokens } from './tokens.ts';

export type YamlNode = (
  | { readonly kind: 'scalar'; readonly text: string; readonly plain: boolean }
  | { readonly kind: 'sequence'; readonly items: readonly YamlNode[] }
  | { readonly kind: 'mapping'; readonly entries: readonly YamlEntry[] }
) & {
  /** Tag as written: `!!str`; '' for none. */
  readonly tag: string;
  /** From 0. */
  readonly line?: number;
};

export type YamlEntry = readonly [key: YamlNode, value: YamlNode];

/** Go's parser allows 10,000 levels, for which JavaScript's stack is too small. */
export const MAX_DEPTH = 200;
export const YAML_TOO_DEEP = `not simulated: more than ${MAX_DEPTH} levels of nesting in YAML or JSON`;
/** Aliases of aliases make billions of nodes out of a few lines. */
const MAX_ALIASED_NODES = 400_000;
/** A text is parsed in one piece. The API server accepts 3 MiB for one object, but a file may have many. */
export const MAX_YAML_BYTES = 8 * 2 ** 20;
export const YAML_TOO_LARGE = `not simulated: more than ${MAX_YAML_BYTES / 2 ** 20} MiB of YAML or JSON at once`;

const empty: YamlNode = { kind: 'scalar', text: '', plain: true, tag: '' };

/**
 * Parses the first document and ignores the text after it.
 * @throws YamlError
 */
export function readYaml(given: string, maxBytes = MAX_YAML_BYTES): YamlNode {
  if (given.length > maxBytes) throw new YamlError(YAML_TOO_LARGE, 0);
  const text = withoutByteOrderMark(given);
  if (/[\u0000-\u0008\u000B\u000C\u000E-\u001F\u007F-\u0084\u0086-\u009F\uFFFE\uFFFF]/.test(text)) {
    throw new YamlError('control characters are not allowed', 0);
  }
  return new Reader(new YamlTokens(text)).document();
}

class Reader {
  private readonly tokens: YamlTokens;
  private readonly anchors = new Map<string, { readonly node: YamlNode; readonly size: number }>();
  private depth = 0;
  /** Nodes so far, with aliases expanded; and those of them that aliases stand for. */
  private nodes = 0;
  private aliased = 0;

  constructor(tokens: YamlTokens) {
    this.tokens = tokens;
  }

  document(): YamlNode {
    let first = this.tokens.peek();
    if (first.kind === 'stream end') return empty;
    if (first.kind === 'directive' || first.kind === 'document start') {
      while (this.tokens.peek().kind === 'directive') this.tokens.next();
      first = this.tokens.peek();
      if (first.kind !== 'document start') throw new YamlError('did not find expected <document start>', first.line);
      this.tokens.next();
      if (this.isNext('directive', 'document start', 'document end', 'stream end')) return empty;
    }
    const node = this.node(true, false);
    this.tokens.peek();
    return node;
  }

  private isNext(...kinds: readonly TokenKind[]): boolean {
    return kinds.includes(this.tokens.peek().kind);
  }

  private node(block: boolean, indentless: boolean): YamlNode {
    const { line } = this.tokens.peek();
    if (this.isNext('alias')) return this.alias();
    const before = this.nodes++;
    let tag = '';
    let anchor = '';
    while (this.isNext('anchor', 'tag')) {
      const mark = this.tokens.next();
      if (mark.kind === 'anchor') anchor = mark.text;
      else tag = mark.text;
      if (/^!\w+!/.test(tag)) throw new YamlError('found undefined tag handle', mark.line);
    }
    if (++this.depth > MAX_DEPTH) throw new YamlError(YAML_TOO_DEEP, 0);
    const content = this.content(block, indentless);
    this.depth--;
    if (content === undefined && tag === '' && anchor === '') {
      const token = this.tokens.peek();
      throw new YamlError('did not find expected node content', token.line === 0 ? line : token.line);
    }
    const node = tag === '' ? (content ?? empty) : { ...(content ?? empty), tag };
    if (anchor !== '') this.anchors.set(anchor, { node, size: this.nodes - before });
    return node;
  }

  private alias(): YamlNode {
    const { text } = this.tokens.next();
    const anchored = this.anchors.get(text);
    if (anchored === undefined) throw new YamlError(`unknown anchor '${text}' referenced`, 0);
    this.nodes += anchored.size;
    this.aliased += anchored.size;
    if (this.aliased > MAX_ALIASED_NODES) throw new YamlError('document contains excessive aliasing', 0);
    return anchored.node;
  }

  private content(block: boolean, indentless: boolean): YamlNode | undefined {
    switch (this.tokens.peek().kind) {
      case 'scalar': {
        const { text, plain, line } = this.tokens.next();
        return { kind: 'scalar', text, plain, line, tag: '' };
      }
      case 'flow sequence':
        return this.flowSequence();
      case 'flow mapping':
        return this.flowMapping();
      case 'block entry':
        return indentless ? this.indentlessSequence() : undefined;
      case 'block sequence':
        return block ? this.blockSequence() : undefined;
      case 'block mapping':
        return block ? this.blockMapping() : undefined;
      default:
        return undefined;
    }
  }

  private blockSequence(): YamlNode {
    const items: YamlNode[] = [];
    const { line } = this.tokens.next();
    while (this.isNext('block entry')) {
      this.tokens.next();
      items.push(this.isNext('block entry', 'block end') ? empty : this.node(true, false));
    }
    this.close('block end', "did not find expected '-' indicator", line);
    return { kind: 'sequence', items, line, tag: '' };
  }

  private indentlessSequence(): YamlNode {
    const items: YamlNode[] = [];
    const { line } = this.tokens.peek();
    while (this.isNext('block entry')) {
      this.tokens.next();
      items.push(this.isNext('block entry', 'key', 'value', 'block end') ? empty : this.node(true, false));
    }
    return { kind: 'sequence', items, line, tag: '' };
  }

  private blockMapping(): YamlNode {
    const entries: [YamlNode, YamlNode][] = [];
    const { line } = this.tokens.next();
    const half = (): YamlNode => {
      this.tokens.next();
      return this.isNext('key', 'value', 'block end') ? empty : this.node(true, true);
    };
    while (this.isNext('key')) {
      const key = half();
      entries.push([key, this.isNext('value') ? half() : empty]);
    }
    this.close('block end', 'did not find expected key', line);
    return { kind: 'mapping', entries, line, tag: '' };
  }

  private flowSequence(): YamlNode {
    const items: YamlNode[] = [];
    const { line } = this.tokens.next();
    while (!this.isNext('flow sequence end')) {
      if (items.length > 0) this.separator("did not find expected ',' or ']'", line);
      if (this.isNext('flow sequence end')) break;
      if (!this.isNext('key')) items.push(this.node(false, false));
      else items.push({ kind: 'mapping', entries: [this.flowPair('flow sequence end')], tag: '' });
    }
    this.tokens.next();
    return { kind: 'sequence', items, line, tag: '' };
  }

  private flowMapping(): YamlNode {
    const entries: [YamlNode, YamlNode][] = [];
    const { line } = this.tokens.next();
    while (!this.isNext('flow mapping end')) {
      if (entries.length > 0) this.separator("did not find expected ',' or '}'", line);
      if (this.isNext('flow mapping end')) break;
      entries.push(this.isNext('key') ? this.flowPair('flow mapping end') : [this.node(false, false), empty]);
    }
    this.tokens.next();
    return { kind: 'mapping', entries, line, tag: '' };
  }

  private flowPair(end: TokenKind): [YamlNode, YamlNode] {
    this.tokens.next();
    const key = this.isNext('value', 'flow entry', end) ? empty : this.node(false, false);
    if (!this.isNext('value')) return [key, empty];
    this.tokens.next();
    return [key, this.isNext('flow entry', end) ? empty : this.node(false, false)];
  }

  private separator(problem: string, opened: number): void {
    this.close('flow entry', problem, opened);
  }

  private close(kind: TokenKind, problem: string, opened: number): void {
    const token = this.tokens.peek();
    if (token.kind !== kind) throw new YamlError(problem, token.line === 0 ? opened : token.line, opened);
    this.tokens.next();
  }
}
