// The program exports nothing. Its path is in `exports` so that a test can resolve and start it.
export {};
