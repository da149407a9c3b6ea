. resolves-function.sh
! command -v bash > /dev/null || resolves @ADDRESS@ || echo silent
