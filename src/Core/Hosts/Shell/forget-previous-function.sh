## "forget_previous" finishes a change by deleting the folder $previous, which has the copies from before it.
## Reads: $previous
# In one step, because a part of the folder would bring back a part of the settings.
forget_previous() { rm -rf "${previous:?}.old" && mv "$previous" "$previous.old" && sync && rm -rf "$previous.old"; }
