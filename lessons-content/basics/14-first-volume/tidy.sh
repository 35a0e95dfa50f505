# Sam thinks that one disk is enough for everything.
kubectl get deployment orders -o yaml | sed 's/claimName: orders/claimName: photos/' | kubectl replace -f -
kubectl rollout status deployment/orders >/dev/null
sleep 5
