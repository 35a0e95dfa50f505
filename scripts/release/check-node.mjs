// The scripts in this folder are TypeScript, which an older Node would refuse with a stack trace.
if (!process.features.typescript) {
  console.error(`This script needs Node 22.18 or later, and this is Node ${process.versions.node}.`);
  process.exit(2);
}
