/** A text in each language of the lessons. */
export interface LocalizedText {
  readonly en: string;
  readonly es: string;
}
