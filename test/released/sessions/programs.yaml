{workers: 2, addons: {prometheus: true}}
