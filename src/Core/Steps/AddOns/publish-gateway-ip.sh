. publish-gateway-ip-function.sh
publish_gateway_ip @ADDRESS@ @METRICS@
