// The entry point for `require()`. Jest runs this file in a sandbox whose `require` cannot load ES modules, so it asks Node's own.
const { createRequire } = require('node:vm').runInThisContext('process').getBuiltinModule('node:module');

exports.createCluster = createRequire(__filename)('./library.js').createCluster;
