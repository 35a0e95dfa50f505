# A patch for a DaemonSet: no node has this label, so all its pods are removed.
spec:
  template:
    spec:
      nodeSelector:
        runs: nowhere
