// The entry point for `require()`. Jest runs this file in a sandbox that cannot load ES modules, so it asks Node's own `require`.
const { getBuiltinModule, version } = require('node:vm').runInThisContext('process');
if (getBuiltinModule === undefined)
  throw new Error(`k8s-descompuesto needs Node 20.19, or 22.3 or newer; this is ${version}`);

const library = getBuiltinModule('node:module').createRequire(__filename)('./import.cjs');
exports.createCluster = library.createCluster;
exports.createIncident = library.createIncident;
