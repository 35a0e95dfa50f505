# Sets Wednesday's special.
kubectl patch configmap today -p '{"data":{"SPECIAL":"flan"}}'
