## "pod_words FILE" and "kubelet_words FILE" print a line for each start of a static pod or of kubelet that has logged since FILE was
## written: the program, the start and its last words, separated by tabs. "configuration_error COUNT" reads such lines, and prints the
## error if COUNT starts of a program have ended with the same one.
## $last_words is the part of an awk program that finds those words.
## Sets: $last_words
. static-pod-names-functions.sh
# The last words are the line with which a program gives up, which its usage or a stack trace can follow. Old programs do not mark it:
# it is then their last line, and not in the format of their log.
last_words='
  function see(start, line) {
    gsub(/\t/, " ", line)
    if (start in fatal) {
      if (words[start] ~ /=<$/) words[start] = words[start] line
      return
    }
    if (line ~ /^([Ee]rror: |panic: |F[0-9]+ |flag provided but not defined|invalid .* for (flag )?-)|^[-0-9]+ [0-9:.]+ C [|] / ||
      line ~ /^(fatal error|SIG[A-Z]+): |"Failed to start (ContainerManager|cAdvisor)"/ ||
      line ~ /"command failed"|"level":"(fatal|panic)"|verify(ing)? flags|"Failed to [a-z]+ kubelet|"Error starting controllers"/) {
      fatal[start] = 1
    } else if (line ~ /^([IWE][0-9]+ |[0-9{[ ]|raft[0-9]|Flag .* deprecated)/) line = ""
    else if (line == "") return
    sub(/^[EF][0-9]+ [^]]*\] |^[-0-9]+ [0-9:.]+ . [|] /, "", line)
    gsub(/"ts":[^,]*,|,"stacktrace":"[^"]*"/, "", line)
    words[start] = line
  }
  function logged(line) {
    if (sub(/^[{]"log":"/, "", line)) {
      sub(/(\\n)?","stream":.*/, "", line)
      gsub(/\\"/, "\"", line)
    } else sub(/^[^ ]+ std(out|err) [FP] /, "", line)
    return line
  }
  END { for (start in words) print start "\t" words[start] }'
# Reads the files, because not every host has crictl. With Docker, they are links to JSON.
## It runs every second while a control plane starts, so it starts few processes.
pod_words() (
  newer_than=$1
  set --
  for of_node in $(static_pods ''); do
    for program in etcd kube-apiserver kube-controller-manager kube-scheduler; do
      set -- "$@" /var/log/pods/kube-system_"$program$of_node"_*/"$program"/*.log
    done
  done
  find -L "$@" -newer "$newer_than" 2>/dev/null | log_words
)
log_words() {
  awk "$last_words"'
    {
      parts = split($0, path, "/")
      # A program that logs more has accepted its configuration.
      for (count = 0; count < 2000 && (getline line < $0) > 0; count++) see(path[parts - 1] "\t" $0, logged(line))
      close($0)
    }'
}
kubelet_words() {
  # kubelet exits every few seconds until kubeadm has configured it.
  [ -e /var/lib/kubelet/config.yaml ] || return 0
  kubelet_words_since "$(stat -c %Y "$1" /var/lib/kubelet/config.yaml | sort -n | tail -n 1)"
}
kubelet_words_since() {
  journalctl -u kubelet --since "@$1" --no-pager -q 2>/dev/null |
    awk "$last_words"'match($0, / kubelet\[[0-9]+\]: /) { see("kubelet\t" substr($0, RSTART, RLENGTH), substr($0, RSTART + RLENGTH)) }'
}
configuration_error() {
  awk -F '\t' -v needed="$1" '
    { words = tolower($3) }
    # What time can cure: another program is slow or has not started, or kubeadm has not written a file yet.
    words ~ /dial (tcp|unix)|connection re|timed out|timeout exceeded|(i\/o|handshake) timeout|deadline exceeded|context canceled/ ||
      words ~ /rpc error|etcdserver|election lost|poststarthook|is forbidden|unauthorized|configmap|already in use|no space left/ ||
      words ~ /runtime error|docker daemon|\/sys\/fs\/cgroup|not yet valid/ { next }
    $1 == "kubelet" && words ~ /(kubelet\.conf|kubelet\/config\.yaml|kubernetes\/pki\/ca\.crt|current\.pem): no such file/ { next }
    words ~ /flag|--[a-z]|invalid|unknown|unrecognized|unsupported|not supported|feature.gate|configuration|config file|must |required/ ||
      words ~ /pars(e|ing)|decod(e|ing)|unmarshal|no such file|is a directory|permission denied|read-only file|pem data/ {
      if (++starts[$1, $3] == needed && !found++) print "[ERROR " $1 "]: exited " needed " times with the same error: " $3
    }'
}
