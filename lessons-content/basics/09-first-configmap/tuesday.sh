# Sam sets Tuesday's special.
kubectl patch configmap today -p '{"data":{"SPECIAL":"brownie"}}'
sleep 60
