#!/bin/sh
case $1 in
  random-uuid) exec node -p "crypto.randomBytes(16).toString('base64url').replace(/^-/, 'A')" ;;
  format)
    echo 'kafka-storage.sh format: not needed, a node makes its directory at the first start; CLUSTER_ID names the cluster'
    for word; do
      case $word in --add-scram | --add-scram=* | -S)
        echo 'kafka-storage.sh format: --add-scram creates no user here; set MOLDAU_ADD_SCRAM for the first start of the node' >&2
        break ;;
      esac
    done ;;
  *) echo "kafka-storage.sh $1: not known here; there are random-uuid format" >&2; exit 64 ;;
esac
