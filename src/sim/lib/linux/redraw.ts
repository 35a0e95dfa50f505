/** Marks where a program such as `watch` draws its screen anew. Like the marks of paged output, real terminals ignore it. */
export const REDRAW = '\x1b]7369\x07';
