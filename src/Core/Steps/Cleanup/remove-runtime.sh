## Deletes the folders of a runtime that the panel has installed, and that nobody else uses.
if [ -e @MARK@ ]; then
  set -- @RUN@
  for path; do detach "$path/"; each_new delete "$path"; done
  for path in @CONTENT@; do
    # What was there before is the data of an earlier installation.
    if existed "$path" || is_mount "$path" || [ ! -e "$path" ]; then continue; fi
    detach "$path"
    if [ -e @MARK@.asked ]; then each_new delete "$path"; else put_aside "$path"; fi
  done
  each_new prune /opt/containerd
  trees="$trees /etc/@RUNTIME@ @DATA@"
fi
