## Other programs replace kube-proxy, and not all of them serve the host. A pod that is missing has a finding of its own.
case $(status_of http://127.0.0.1:10256/healthz) in
  closed) ;;
  silent | 5??) echo unhealthy ;;
  *)
    ## Without its rules, IPVS leaves the address to any program on port 443, which has another certificate.
    case $(status_of https://@ADDRESS@/version --cacert /etc/kubernetes/pki/ca.crt) in
      silent | closed) echo unanswered @ADDRESS@ ;;
    esac ;;
esac
