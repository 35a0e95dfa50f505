kubectl get pods --sort-by=.status.podIP -o \
  custom-columns=NAME:.metadata.name,STATUS:.status.phase,NODE:.spec.nodeName,IP:.status.podIP
