/**
 * AWK Interpreter Types
 */

/** The object is input that looks like a number, or the value of a variable that was never set. */
export type AwkValue = string | number | { text: string; number: number };

/**
 * File system interface for AWK file operations
 */
export interface AwkFileSystem {
  readFile: (path: string) => Promise<string>;
  writeFile: (path: string, content: string) => Promise<void>;
  appendFile: (path: string, content: string) => Promise<void>;
  resolvePath: (cwd: string, path: string) => string;
}
