. local-path-functions.sh
adapted=$(with_volume_folder @MANIFEST@)
@APPLY@
annotate_storage_class
