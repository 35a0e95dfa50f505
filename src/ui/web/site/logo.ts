/** A heptagon that is broken in two, as polygons in a square of 32. */
export const logo: readonly (readonly (readonly [x: number, y: number])[])[] = [
  [
    [15, 1],
    [11, 12.5],
    [17.5, 17.5],
    [13, 30],
    [8.5, 30],
    [0.5, 19.5],
    [3.5, 6.5],
  ],
  [
    [18, 2],
    [28.5, 7.5],
    [31.5, 20.5],
    [23.5, 31],
    [16, 31],
    [21.5, 16.5],
    [14.8, 11.5],
  ],
];
