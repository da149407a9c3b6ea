# shellcheck shell=bash disable=SC2034,SC2154 # ./test sources the files of this folder, which share the variables that each one lists
# The options of ./test, and what they select.

mode=daily     # daily, quick, release or full
only=''        # the arguments of --only, each after a blank
named_tests=() # those of them that are scenarios, as Class.Method
rotation='' resume=no shard=1/1 upstream=''

refuse() { echo "test: $1" >&2; exit 2; }

read_options() {
  while [ $# -gt 0 ]; do
    case $1 in
      -h | --help) sed -n '2,/^set /s/^# \{0,1\}//p' test; exit ;;
      --quick | --release | --full)
        [ $mode = daily ] || [ "--$mode" = "$1" ] || refuse "Choose either --$mode or $1."
        mode=${1#--} ;;
      --resume) resume=yes ;;
      --shard)
        [[ ${2:-} =~ ^[1-9][0-9]*/[1-9][0-9]*$ ]] && [ "${2%/*}" -le "${2#*/}" ] ||
          refuse "--shard takes the number of this machine and the count of all, such as 2/4."
        shard=$2
        shift ;;
      --upstream)
        [[ ${2:-} =~ ^(1\.[0-9]+(\.[0-9]+)?|all)$ ]] || refuse "--upstream takes a version of Kubernetes, such as 1.34, or all."
        upstream=$2 only="$only Upstream" named_tests+=(Upstream.)
        shift ;;
      --rotation) rotation=${2:?--rotation takes the list that a run has printed}; shift ;;
      --only) select_part "${2:?--only takes a part}"; shift ;;
      *) refuse "Unknown option \"$1\". ./test --help lists all options." ;;
    esac
    shift
  done
  [ $resume = no ] || [ "$mode" = full ] || refuse "--resume continues a run of --full. Add that option."
  [ "$shard" = 1/1 ] || [ "$mode" = full ] || refuse "--shard divides a run of --full. Add that option."
  if [[ $mode =~ quick|release ]] && [ -n "$only$rotation" ]; then
    refuse "--$mode chooses its tests itself. Leave out --only, --rotation and --upstream."
  fi
}

select_part() {
  local class method
  only="$only $1"
  if [[ $1 =~ ^(format|unit|container|package|contract|e2e|full)$ ]]; then return; fi
  IFS=. read -r class method <<< "$1"
  grep -qrs --include="${class%Tests}Tests.cs" "public .*Task $method" tests/EndToEnd.Tests ||
    IFS=. read -r class method < <(awk -v name="${class%Tests}.$method" 'index($1, name) == 1 { print $2 }' tests/earlier-names) ||
    refuse "\"$1\" is neither a part nor a test in tests/EndToEnd.Tests. ./test --help lists the parts."
  named_tests+=("${class%Tests}.$method")
}

is_selected() { # 'PART|PART…'
  if [ -n "$only" ]; then [[ "$only " =~ \ ($1)\  ]]; else [ "$1" != full ] || [ "$mode" = full ]; fi
}
is_selected_with_lab() { [ -z "$no_lab" ] && is_selected "$1"; }
needs_hosts() { is_selected_with_lab 'package|contract|e2e|full|[A-Z][^ ]*' || { [ "$mode" = full ] && is_selected_with_lab container; }; }
