## New images that come from a package or a registry, and their IDs. One that the owner has imported may be the only copy.
ctr -n k8s.io images ls | awk '
  BEGIN {
    while ((getline name < "@IMAGES_BEFORE@") > 0) old[name]
    while ((getline name < "@IMPORTED@") > 0) imported[name]
  }
  NR > 1 { digest[$1] = $3; if ($1 ~ /@sha256:/) pulled[$3] }
  END {
    for (name in digest) {
      if (name ~ /^sha256:/) continue
      ours = (name in imported) || (digest[name] in pulled) || name ~ /^(registry.k8s.io|k8s.gcr.io)\/|\/pause:/
      if (ours && !(name in old)) print name; else stays[digest[name]]
    }
    for (name in digest) if (name ~ /^sha256:/ && !(name in old) && !(digest[name] in stays)) print name
  }'
