(
@TEST@
) 2> /dev/null | while read -r line; do printf 'part @PART@ @NODE@ %.300s\n' "$line"; done &
