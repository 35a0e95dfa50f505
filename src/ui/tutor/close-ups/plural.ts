export const count = (number: number, one: string, many = `${one}s`) => `${number} ${number === 1 ? one : many}`;

/** A Spanish verb in the third person. */
export const verb = (number: number, one: string) => (number === 1 ? one : `${one}n`);
