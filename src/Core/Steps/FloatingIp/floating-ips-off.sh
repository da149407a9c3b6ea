. environment.sh
. floating-ip-functions.sh
. unit-is-on-function.sh
for name in floating-ip gateway-ip; do
  ! unit_is_on $name || { echo "the unit clusterpanel-$name is on"; exit 0; }
  ! holds_address $name || { echo "this host has the address $(shared_address $name)"; exit 0; }
done
echo right
