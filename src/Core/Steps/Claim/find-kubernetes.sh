. panel-data-function.sh
if has_panel_data; then echo @PANEL@; exit 0; fi
for f in @PATHS@; do
  if [ -e "$f" ]; then echo "$f"; exit 0; fi
done
