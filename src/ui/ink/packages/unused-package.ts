/**
 * An empty module that replaces two packages in the bundle. With `signal-exit`, Ink would draw again after the platform has restored the terminal.
 * Ink's developer tools import a package that is not installed, so a user's bundler would fail on our program.
 */
export default () => () => {};
