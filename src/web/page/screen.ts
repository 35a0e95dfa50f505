/** What the page needs from either of its screens: the terminal, or the plain text for screen readers. */
export interface Screen {
  size(): { readonly width: number; readonly height: number };
  write(text: string): void;
  /** Only plain text has a prompt of its own. */
  prompt?(text: string): void;
  paste(text: string): void;
  focus(): void;
}
