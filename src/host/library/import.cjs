// Loads the library for `require.cjs`, outside of Jest's sandbox. Node 22 can `require` an ES module only from 22.12 on.
exports.createCluster = async (options) => (await import('./library.js')).createCluster(options);
exports.createIncident = async (options) => (await import('./library.js')).createIncident(options);
