## Decides about a runtime that the panel has installed. Without its mark, it is the owner's from now on.
@USERS_FUNCTION@
if [ -e @MARK@ ]; then
  # One that does not respond may have others' data, unless an earlier attempt has asked it.
  if users=$(@RUNTIME@_users 2> /dev/null); then : > @MARK@.asked; fi
  if [ "$users" ]; then
    echo "@RUNTIME@ stays, because of $(echo "$users" | sed -n 1p)"
    listed kept | grep -E '@FILES@' >> /var/lib/clusterpanel/spared || :
    report_kept runtime @DATA@
    rm @MARK@
  else
@STOP@
  fi
fi
