. etcd-function.sh
@SNAPSHOT@
revision=$(etcd endpoint status -w json | sed -n 's/.*"revision":\([0-9]*\).*/\1/p')
if said=$(limit=@MINUTES@m; etcd compaction --physical "$revision" 2>&1); then
  echo "$said"
else
  # Nothing was written since the last compaction, for example because the database is full.
  case $said in
    *"has been compacted"*) echo "revision $revision is already compacted" ;;
    *) echo "$said" >&2; exit 1 ;;
  esac
fi
