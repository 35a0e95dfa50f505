/**
 * Replaces two packages that must not run. With `signal-exit`, Ink would draw again after the platform has restored the terminal. Its developer tools
 * import a package that is not installed, which stops whoever bundles our program again.
 */
export default () => () => {};
