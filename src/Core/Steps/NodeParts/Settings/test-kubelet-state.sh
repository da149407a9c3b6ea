. damaged-state-function.sh
for file in $(damaged_state); do echo "damaged $file"; done
