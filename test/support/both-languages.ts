/** The same text in English and in Spanish. */
export const both = (text: string) => ({ en: text, es: text });
