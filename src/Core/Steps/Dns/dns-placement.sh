. environment.sh
. dns-placement-functions.sh
placement
