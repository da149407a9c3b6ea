. old-add-ons-function.sh
old_add_ons || :
