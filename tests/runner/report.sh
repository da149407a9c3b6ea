# shellcheck shell=bash disable=SC2034,SC2154 # ./test sources the files of this folder, which share the variables that each one lists
# Runs commands as tests, and reports their results. These are in files, because jobs in the background add to them.

commit=$(git describe --always --dirty --abbrev=8 --exclude '*' 2> /dev/null) || commit=unknown
last_log='' last_exit_code=0 # of run_logged
counts_file=''               # where a lane counts the results of its present part

count() { echo "$@" >> "${counts_file:-$run_folder/counts}"; } # PASSED FAILED SKIPPED
count_failed() { echo "FAILED: $1" | tee -a "$run_folder/failed"; count 0 1 0; }
count_skipped() { echo "$1" >> "$run_folder/skipped"; count 0 0 1; }
has_failures() { [ -s "$run_folder/failed" ]; }

run_logged() { # NAME COMMAND…
  local began=$SECONDS
  last_log=output/${1// /-}.log last_exit_code=0
  "${@:2}" &> "$last_log" || last_exit_code=$?
  printf '%s\t%s\n' "$1" $((SECONDS - began)) >> "$run_folder/seconds"
}

run_as_test() { # NAME COMMAND…
  run_logged "$@"
  if [ "$last_exit_code" = 0 ]; then
    echo "$1: passed"
    count 1 0 0
  else
    count_failed "$1 ($last_log)"
    print_failures
  fi
}

run_xunit() { # NAME COMMAND…: counts its tests. They end soon, so only code that runs thousands of times is worth compiling again.
  local results=output/$1.xml passed failed skipped
  rm -f "$results"
  TMPDIR=${temporary_folder:-$memory_folder} DOTNET_TC_CallCountThreshold=0x800 run_logged "$@" -result-xml "$results" -noColor
  if [ ! -s "$results" ]; then
    count_failed "$1 exited with $last_exit_code and wrote no results"
    print_failures
    return
  fi
  total() { grep -ao '<assembly [^>]*>' "$results" | sed -n "1s/.* $1=\"\([0-9]*\)\".*/\1/p"; }
  passed=$(total passed) failed=$(($(total failed) + $(total errors))) skipped=$(total skipped)
  count "$passed" $failed "$skipped"
  echo "$1: $passed passed, $failed failed, $skipped skipped"
  sed -n "/\[SKIP\]\$/ { n; s/^ */${1%%-*}: /p }" "$last_log" >> "$run_folder/skipped"
  if [ $failed = 0 ] && [ "$last_exit_code" != 0 ]; then count_failed "$1 exited with $last_exit_code"; fi
  if [ $failed != 0 ] || [ "$last_exit_code" != 0 ]; then print_failures; fi
}

print_failures() { # Those of the last log with their indented reasons, or else its end. Of a page, it omits what all pages have.
  { sed '/- link "Skip to content"/,/- main\|\[FAIL\]\|^[^ ]/ { /- main\|\[FAIL\]\|^[^ ]/!d }' "$last_log" |
    awk '/^[^ ]/ { n = 0 } /^FAIL|\[FAIL\]/ { n = found = 30 } n-- > 0 && !/ at System\./; END { exit !found }' ||
    tail -n 30 "$last_log"; } | cut -c 1-400 | sed -n 1,60p | tee -a "$run_folder/failed"
}

print_summary_and_exit() { # The reasons of failures come last, because CI shows only the end.
  awk -F '\t' '$2 >= 20 { printf "%-36s %5.1f min\n", $1, $2 / 60 }' "$run_folder/seconds"
  [ ! -s "$run_folder/turns" ] || echo "To repeat this run's rotation: sudo ./test --rotation $(paste -s -d , "$run_folder/turns")"
  printf '%-36s %5.1f min\n' "the whole run, on $commit" "$((SECONDS * 100 / 60))e-2"
  awk -v now="$commit" '$4 != "" && $4 != now { n[$4] += $1 } END { for (c in n) print n[c], "of the passes are from commit", c }' \
    "$run_folder/counts"
  sed 's/^/skipped: /' "$run_folder/skipped" | sort | uniq -c
  cat "$run_folder/failed"
  awk '{ p += $1; f += $2; s += $3 } END { printf "%d passed, %d failed, %d skipped\n", p, f, s; exit f > 0 }' "$run_folder/counts"
  exit
}
