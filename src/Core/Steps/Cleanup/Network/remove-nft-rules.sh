## Removes the cluster's rules, chains and tables from nftables.
## Needs cleaning-functions.sh.
## Reads: $work
our_nft_rules > "$work/rules"
[ ! -s "$work/rules" ] || nft -f "$work/rules" || echo "nft could not remove rules" >&2
our_chains | while read -r family name chain; do nft delete chain "$family" "$name" "$chain" || :; done
our_tables | while read -r family name; do nft delete table "$family" "$name" || :; done
