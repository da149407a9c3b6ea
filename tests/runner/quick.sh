# shellcheck shell=bash disable=SC2034,SC2154 # ./test sources the files of this folder, which share the variables that each one lists
# ./test --quick: lints the files that differ from the last commit, builds their projects, and runs the nearest unit tests.

# More classes would not end within five minutes on two cores.
max_classes=6

changed_files() { # Without changes, those of the last commit.
  { git diff --name-only --diff-filter=d HEAD; git ls-files --others --exclude-standard; } | grep . ||
    git show --format= --name-only --diff-filter=d HEAD
}

test_project_of() { # FILE
  case $1 in
    src/Core/* | src/Balancer/* | tests/Fakes/*) echo Core.Tests ;;
    src/*/*) echo "$(cut -d / -f 2 <<< "$1").Tests" ;;
    tests/EndToEnd.*/*) echo EndToEnd.Tests ;;
    tests/*.Tests/*) cut -d / -f 2 <<< "$1" ;;
    *.md) echo Web.Tests ;;
  esac
}

names_of() { # FILE: the words by which tests know it
  local name=${1##*/}
  case $1 in
    *.md) printf '%s\n' DocumentTests ManualTests "$name" ;;
    *.golden) echo GoldenTests ;;
    *.sh) printf '%s\n' GoldenTests ShellGoldenTests "\"${name%.sh}\"" ;;
    */zh-Hans.json) printf '%s\n' TranslationTests PageTextsTests ;;
    *) printf '%s\n' "${name%%.*}Tests" "${name%%.*}" ;;
  esac
}

classes_for() { # PROJECT FILE: first the classes that are named after the file, then those that mention it most, then its neighbors'
  local tests
  mapfile -t tests < <(find "tests/$1" -name '*Tests.cs')
  by_mentions() { grep -cwFf - "${tests[@]}" | grep -v ':0$' | sort -s -t : -k 2,2nr || :; }
  {
    names_of "$2" | sed 's|.*|/&.cs|' | grep -Ff - <(printf '%s\n' "${tests[@]}") || :
    names_of "$2" | by_mentions
    find "$(dirname "$2")" -maxdepth 1 -name '*.cs' -printf '%f\n' | cut -d . -f 1 | by_mentions
  } | sed 's|.*/||; s/\.cs.*//' | awk '!seen[$0]++'
}

check_changed_files() {
  local files sources project
  git rev-parse HEAD &> /dev/null || refuse "--quick asks git what has changed, so it needs a clone."
  mapfile -t files < <(changed_files)
  mapfile -t sources < <(printf '%s\n' "${files[@]}" | grep '\.cs$')
  echo "Checking ${files[*]}"
  [ ${#sources[@]} = 0 ] || run_as_test "line breaks" check_line_breaks "${sources[@]}"
  with_shellcheck check_scripts < <(printf '%s\0' "${files[@]}" test)
  for project in $(for file in "${files[@]}"; do test_project_of "$file"; done | sort -u); do
    run_as_test "build of $project" dotnet build --nologo -v quiet -p:RestoreLockedMode=true "tests/$project"
    if [ "$last_exit_code" = 0 ]; then run_nearest_tests "$project" "${files[@]}"; fi
  done
}

run_nearest_tests() { # PROJECT FILE…
  local file class classes filters=()
  if [ "$1" = EndToEnd.Tests ]; then
    count_skipped "scenarios: run them by name, with sudo ./test --only NAME"
    return
  fi
  for file in "${@:2}"; do
    [ "$(test_project_of "$file")" = "$1" ] || continue
    mapfile -t classes < <(classes_for "$1" "$file")
    [ ${#classes[@]} -gt 0 ] || count_skipped "$file: no class of $1 names it. Run ./test --only unit"
    [ ${#classes[@]} -le $max_classes ] || count_skipped "$file: only $max_classes of its ${#classes[@]} classes. Run ./test --only unit"
    for class in "${classes[@]:0:max_classes}"; do filters+=(-class "*.$class"); done
  done
  [ ${#filters[@]} = 0 ] || run_unit_tests "$1" "${filters[@]}"
}
