# sh kubeconfig.sh FILE: puts ca.crt, FILE.crt and FILE.key into FILE.conf
set -e
config="kubectl config --kubeconfig=$1.conf"
{
  $config set-cluster lab --server=https://cp-1:6443 \
    --certificate-authority=ca.crt --embed-certs
  $config set-credentials $1 --client-certificate=$1.crt \
    --client-key=$1.key --embed-certs
  $config set-context lab --cluster=lab --user=$1
  $config use-context lab
} > /dev/null
echo "wrote $1.conf"
